//! Members and the wallets that sign for them.

use folkmoot_api::msg::{SeatView, WalletSignature};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_rules::SeatId;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

/// A member as the node reports them now. The chain keeps no history of wallets.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Member {
    /// The member's number in the group.
    pub seat: SeatId,
    /// For display only. Nothing signs it.
    pub name: String,
    /// Empty if a contract holds the seat.
    pub wallets: Vec<Wallet>,
    /// How many of the wallets must sign.
    pub signatures: u8,
}

impl Member {
    /// Whether the signers, who must be distinct, are enough of this member's wallets.
    pub(crate) fn authorises(&self, signatures: &[WalletSignature]) -> bool {
        let is_own = |signer: &Wallet| self.wallets.iter().any(|own| is_same_wallet(own, signer));
        signatures.len() >= usize::from(self.signatures)
            && signatures.iter().all(|one| is_own(&one.wallet))
    }
}

impl From<SeatView> for Member {
    fn from(seat: SeatView) -> Self {
        let (wallets, signatures) = match seat.holder {
            Holder::Keys {
                wallets,
                signatures,
            } => (wallets, signatures),
            Holder::Group { .. } | Holder::Contract { .. } => (Vec::new(), 1),
        };
        Self {
            seat: seat.seat,
            name: seat.name,
            wallets,
            signatures,
        }
    }
}

/// Ignores case, as the contract does.
pub(crate) fn is_same_wallet(one: &Wallet, other: &Wallet) -> bool {
    one.key().eq_ignore_ascii_case(other.key())
}

/// Searches a list that is in seat order.
pub(crate) fn find(members: &[Member], seat: SeatId) -> Option<&Member> {
    members.get(
        members
            .binary_search_by_key(&seat, |member| member.seat)
            .ok()?,
    )
}
