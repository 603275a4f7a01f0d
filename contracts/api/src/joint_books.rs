//! The [books](crate::books) of a joint group, whose partners are groups and whose money is in one partner's bank account.
//!
//! A **share** is money that a partner puts in. The joint group can spend it, and a partner that leaves gets back its part
//! of whatever is unspent. Money moves between the groups' books as any payment between groups does: the payer's balance
//! falls with a `coins_paid` event, and the payee's rises when it confirms an entry with the [`payment_reference`].

use cosmwasm_std::{Coin, Uint128, Uint256};
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::books::Entry;

/// An amount that a joint group asks one partner to put in.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct ShareRequest {
    /// The address of a group that has a seat in the joint group.
    pub group: String,
    /// In the smallest unit of the books' currency.
    pub amount: Uint128,
}

impl ShareRequest {
    /// Asks the group at this address for an amount in the currency's smallest unit.
    #[must_use]
    pub fn new(group: impl Into<String>, amount: u128) -> Self {
        Self {
            group: group.into(),
            amount: amount.into(),
        }
    }
}

/// The terms on which a joint group starts its books.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct BooksTerms {
    /// A denomination such as `books~EUR`. It can't be changed later.
    pub denom: String,
    /// The address of the partner whose bank account holds the money.
    pub account_holder: String,
    /// The partners' first shares. A partner that isn't listed puts in nothing.
    pub shares: Vec<ShareRequest>,
}

impl BooksTerms {
    /// Builds terms from a denomination such as `books~EUR`, the account holder's address and the first shares.
    #[must_use]
    pub fn new(
        denom: impl Into<String>,
        account_holder: impl Into<String>,
        shares: Vec<ShareRequest>,
    ) -> Self {
        Self {
            denom: denom.into(),
            account_holder: account_holder.into(),
            shares,
        }
    }
}

/// A step that a partner's treasurer takes in a joint group's books.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum EntryStep {
    /// Records the entry, for another partner to confirm.
    Record,
    /// Confirms another partner's entry. One of the two partners must be the account holder.
    Confirm,
    /// Removes a waiting entry.
    Discard,
    /// Confirms, as the new account holder, that the money of a [`Handover`] has arrived.
    AcceptHandover,
}

/// How far a joint group with books has come.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum VentureStage {
    /// Some partners have yet to join and approve their share. The group accepts no proposals or entries.
    Forming {
        /// The deadline for all partners to agree, in Unix seconds.
        agree_by: u64,
    },
    /// All partners have agreed.
    Running {},
    /// A partner refused or the deadline passed, so all shares were cancelled.
    CalledOff {},
    /// The last partners have left. The money is shared out as soon as no entry, payment or handover is waiting.
    Closed {},
}

/// One partner's position in a joint group's books.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct PartnerShare {
    /// The partner's seat in the joint group.
    pub seat: SeatId,
    /// The partner's address.
    pub group: String,
    /// The total of its confirmed shares, less any that were reversed.
    pub paid_in: Uint128,
    /// The amount that it has been asked for and has not approved. It can't put in more than this.
    pub requested: Uint128,
}

impl PartnerShare {
    /// Internal to the contract, and not part of the supported API.
    #[doc(hidden)]
    #[must_use]
    pub const fn new(seat: SeatId, group: String) -> Self {
        Self {
            seat,
            group,
            paid_in: Uint128::zero(),
            requested: Uint128::zero(),
        }
    }
}

/// A share that has left a partner's books, and that the joint group has not confirmed.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct ShareDue {
    /// The partner's address.
    pub group: String,
    /// The entry to record and confirm once the money has been transferred. Its amount is what is still unpaid.
    pub entry: Entry,
}

impl ShareDue {
    /// Internal to the contract, and not part of the supported API.
    #[doc(hidden)]
    #[must_use]
    pub const fn new(group: String, entry: Entry) -> Self {
        Self { group, entry }
    }
}

/// Money that an account holder must transfer to its successor after leaving. It stays in the joint group's balance,
/// but can't be spent until the successor accepts it.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct Handover {
    /// The former account holder's address.
    pub from: String,
    /// Its successor's address.
    pub to: String,
    /// The amount and reference, which the successor repeats in [`EntryStep::AcceptHandover`].
    pub entry: Entry,
}

impl Handover {
    /// Internal to the contract, and not part of the supported API.
    #[doc(hidden)]
    #[must_use]
    pub const fn new(from: String, to: String, entry: Entry) -> Self {
        Self { from, to, entry }
    }
}

/// The state of a joint group's books, apart from the balance and the waiting entries.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct JointBooks {
    /// A denomination such as `books~EUR`.
    pub denom: String,
    /// The address of the partner whose bank account holds the money.
    pub account_holder: String,
    /// Nobody should transfer money before the stage is `running`.
    pub stage: VentureStage,
    /// The current partners, or the last ones once the group has ended. A group that was admitted later appears when it
    /// joins, or at the next request for shares.
    pub partners: Vec<PartnerShare>,
    /// Approved shares that are waiting to be transferred or confirmed, oldest first.
    pub due: Vec<ShareDue>,
    /// Transfers to a new account holder that it has not confirmed.
    pub handovers: Vec<Handover>,
}

impl JointBooks {
    /// Internal to the contract, and not part of the supported API.
    #[doc(hidden)]
    #[must_use]
    pub const fn new(denom: String, account_holder: String, stage: VentureStage) -> Self {
        Self {
            denom,
            account_holder,
            stage,
            partners: Vec::new(),
            due: Vec::new(),
            handovers: Vec::new(),
        }
    }

    /// Divides an amount between the [`partners`](Self::partners), in their order, by what each has paid in.
    #[must_use]
    pub fn split(&self, amount: u128) -> Vec<u128> {
        let weights = self.partners.iter().map(|partner| partner.paid_in.u128());
        split(amount, &weights.collect::<Vec<_>>())
    }

    /// Returns an amount in the books' denomination.
    #[must_use]
    pub fn coin(&self, amount: u128) -> Coin {
        Coin::new(amount, self.denom.as_str())
    }

    /// Internal. Adds up a group's due shares.
    #[doc(hidden)]
    #[must_use]
    pub fn unpaid(&self, group: &str) -> Uint128 {
        let own = self.due.iter().filter(|due| due.group == group);
        own.fold(Uint128::zero(), |sum, due| {
            sum.saturating_add(units(&due.entry.amount))
        })
    }

    /// Internal. Removes the shares and handovers of which nothing is left to pay.
    #[doc(hidden)]
    pub fn drop_paid_debts(&mut self) {
        self.due.retain(|due| !due.entry.amount.amount.is_zero());
        self.handovers
            .retain(|handover| !handover.entry.amount.amount.is_zero());
    }
}

/// Internal. Returns an amount in the books, up to the most that an entry can have.
#[doc(hidden)]
#[inline(never)]
#[must_use]
pub fn units(coin: &Coin) -> Uint128 {
    Uint128::try_from(coin.amount).unwrap_or(Uint128::MAX)
}

/// Returns the reference of the entry that confirms a payment between groups. `proposal` is the payer's, if it had one.
#[must_use]
pub fn payment_reference(payer: &str, height: u64, proposal: Option<ProposalId>) -> String {
    let number = proposal.map_or(0, |id| id.0);
    format!("{payer}/{height}/{number}")
}

/// Divides an amount in proportion to the weights, or equally if they are all 0. The parts add up to the amount: the
/// largest remainders are rounded up, and the earlier of two equal ones first.
///
/// ```
/// assert_eq!(folkmoot_api::joint_books::split(10_000, &[400, 200]), [6_667, 3_333]);
/// ```
#[must_use]
pub fn split(amount: u128, weights: &[u128]) -> Vec<u128> {
    let is_equal = weights.iter().all(|weight| *weight == 0);
    let weights = weights
        .iter()
        .map(|weight| Uint256::from(if is_equal { 1 } else { *weight }));
    let total = weights
        .clone()
        .fold(Uint256::zero(), Uint256::saturating_add);
    let mut left = amount;
    let mut parts = Vec::new();
    for weight in weights {
        let product = weight.saturating_mul(amount.into());
        let quotient = product.checked_div(total).unwrap_or_default();
        let remainder = product.saturating_sub(quotient.saturating_mul(total));
        let part = Uint128::try_from(quotient).unwrap_or_default().u128();
        left = left.saturating_sub(part);
        parts.push((part, remainder));
    }
    for _ in 0..left {
        let largest = parts
            .iter_mut()
            .rev()
            .max_by_key(|(_, remainder)| *remainder);
        let Some((part, remainder)) = largest else {
            break;
        };
        *part = part.saturating_add(1);
        *remainder = Uint256::zero();
    }
    parts.into_iter().map(|(part, _)| part).collect()
}
