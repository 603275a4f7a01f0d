//! A debt between two partners that no contract records, and the key under which its transfers are stored.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use crate::books::history::key::{CLAIM, Key};

/// The third word of a key's suffix.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// The account holder pays a partner's balance.
    Refund,
    /// A partner pays its balance back to the account holder.
    Return,
    /// An account holder enters its own gain or loss, which needs no transfer.
    Own,
    /// The treasurers confirm a debt that the upgrade created.
    Upgrade,
}

impl Purpose {
    const fn name(self) -> &'static str {
        match self {
            Self::Refund => "refund",
            Self::Return => "return",
            Self::Own => "own",
            Self::Upgrade => "upgrade",
        }
    }

    /// Returns `None` for a claim that release 0.1.2 made for one entry.
    pub(crate) fn of(suffix: &str) -> Option<Self> {
        let name = suffix.split('.').nth(2)?;
        let all = [Self::Refund, Self::Return, Self::Own, Self::Upgrade];
        all.into_iter().find(|purpose| purpose.name() == name)
    }
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Claim {
    pub(crate) debtor: String,
    pub(crate) creditor: String,
    pub(crate) height: u64,
    /// The amount in the key. It is 0 unless release 0.1.2 made the claim, or it was made for a site of that release.
    pub(crate) fixed_amount: i64,
    /// `claim.DEBTOR.PURPOSE.NUMBER`. It names the debtor by its seat, which is the same on every site.
    pub(crate) suffix: String,
    /// The amount that should move in all.
    pub(crate) due: i64,
    /// When it arose, in Unix seconds.
    pub(crate) at: u64,
    /// Whether it is the claim that follows its partner's balance. Any other keeps what was transferred for it.
    pub(crate) is_current: bool,
}

impl Claim {
    /// An heir has no seat, and is named by 0.
    pub(crate) fn new(
        joint: &Group,
        debtor: &str,
        creditor: &str,
        purpose: Purpose,
        number: usize,
    ) -> Self {
        let seats = joint.state.seats.with_key(debtor);
        let seat = seats.first().map_or(0, |seat| seat.seat.0);
        Self {
            debtor: debtor.to_owned(),
            creditor: creditor.to_owned(),
            suffix: format!("{CLAIM}.{seat}.{}.{number}", purpose.name()),
            ..Self::default()
        }
    }

    pub(crate) fn parse(joint: &Group, key: &str) -> Option<Self> {
        let key = Key::parse(key)?;
        let suffix = key.suffix?;
        let seat = suffix.strip_prefix(CLAIM)?.split('.').nth(1)?;
        let debtor = match seat.parse().ok()? {
            0 => joint.accounts()?.heir.clone()?,
            seat => joint.state.seats.get(SeatId(seat))?.holder.keys().concat(),
        };
        Some(Self {
            debtor,
            creditor: key.payee.to_owned(),
            height: key.height,
            fixed_amount: key.units(),
            suffix: suffix.to_owned(),
            ..Self::default()
        })
    }

    pub(crate) fn key(&self) -> String {
        let key = Key {
            payee: &self.creditor,
            height: self.height,
            proposal: None,
            amount: self.fixed_amount.unsigned_abs().into(),
            suffix: Some(&self.suffix),
        };
        key.to_string()
    }

    pub(crate) fn purpose(&self) -> Option<Purpose> {
        Purpose::of(&self.suffix)
    }

    pub(crate) fn moves_money(&self) -> bool {
        self.debtor != self.creditor && self.purpose() != Some(Purpose::Upgrade)
    }

    pub(crate) fn involves(&self, group: &str) -> bool {
        self.debtor == group || self.creditor == group
    }

    /// Returns the party that acts as account holder.
    pub(crate) fn holder(&self) -> Option<&str> {
        match self.purpose()? {
            Purpose::Refund => Some(&self.debtor),
            Purpose::Return => Some(&self.creditor),
            Purpose::Own | Purpose::Upgrade => None,
        }
    }

    /// Returns the party whose balance it is.
    pub(crate) fn partner(&self) -> Option<&str> {
        if self.holder()? == self.debtor {
            Some(&self.creditor)
        } else {
            Some(&self.debtor)
        }
    }

    /// Whether a party pays or receives its own money. A present or former account holder moves the venture's.
    pub(crate) fn is_own_money_of(&self, joint: &Group, group: &str) -> bool {
        let mut changes = joint.history.holder_changes().iter();
        let has_held = changes.any(|change| change.from == group);
        self.holder()
            .is_none_or(|holder| holder != group && !has_held)
    }
}

/// Whether a partner owes the claim or the refund with this key directly to another partner.
pub(crate) fn is_debtor(joint: &Group, key: &Key<'_>, partner: &str) -> bool {
    let seats = joint.state.seats.with_key(partner);
    let suffix = key.suffix.unwrap_or_default();
    let mut debts = joint.history.settlements().debts.iter();
    seats
        .iter()
        .any(|seat| suffix.starts_with(&format!("{CLAIM}.{}.", seat.seat.0)))
        || debts.any(|debt| {
            debt.debtor == partner
                && debt.creditor == key.payee
                && debt.height == key.height
                && debt.amount.amount == key.amount
        })
}
