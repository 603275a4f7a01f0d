//! The partners' capital accounts in [joint books](crate::joint_books). Internal, and not part of the supported API.
//!
//! A partner's **account** is its opening figure, plus its approved shares, plus its fraction of the income less the
//! costs. Its **part** is the same amount, except that a negative account counts as 0 and the others bear the deficit.
//! A change of partners ends a **period**, whose parts become the next opening figures.
//!
//! The contract settles with these functions, so a site gets an exact preview by calling them on a copy.

mod parts;
mod settlement;

use cosmwasm_std::Uint128;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::joint_books::JointBooks;

pub use parts::Part;
pub use settlement::{Debt, Refund, unaccepted};

/// How long an ended period waits for its entries and for a handover.
pub const ENTRY_WAIT_SECONDS: u64 = 30 * 86_400;
/// How long an ended period waits for a payment that had passed.
pub const PAYMENT_WAIT_SECONDS: u64 = 120 * 86_400;

/// The way in which a partner's account ends.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Exit {
    /// The partner left, or the end date passed.
    Left,
    /// The others removed the partner.
    Removed,
    /// The partners decided to close the venture.
    Closed,
}

/// One partner's account during one period.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct Account {
    /// The partner's seat in the joint group.
    pub seat: SeatId,
    /// The partner's address.
    pub group: String,
    /// Its number in the ratio. If all partners have 0, the ratio is equal.
    pub weight: Uint128,
    /// Its part at the end of the previous period.
    pub opening: Uint128,
    /// The shares that it approved in this period, whether or not it has paid them.
    pub shares: Uint128,
    /// All the shares that it has approved and not got back. A capped refund is at most this.
    pub put_in: Uint128,
    /// Whether its next share is all or part of its first, and so adds to its weight.
    pub awaits_first_share: bool,
    /// Whether this is only the amount that the cap withheld from a removed partner. The group can spend that money
    /// once the partners' parts are used up. Whatever remains is paid when the reserves are shared out.
    pub is_withheld: bool,
    /// Set if the account ends with this period.
    pub exit: Option<Exit>,
}

impl Account {
    fn new(seat: SeatId, group: &str) -> Self {
        Self {
            seat,
            group: group.into(),
            weight: Uint128::zero(),
            opening: Uint128::zero(),
            shares: Uint128::zero(),
            put_in: Uint128::zero(),
            awaits_first_share: false,
            is_withheld: false,
            exit: None,
        }
    }

    /// Whether this is the account of a partner that carries on after the period.
    #[must_use]
    pub const fn stays(&self) -> bool {
        !self.is_withheld && self.exit.is_none()
    }

    fn is_of(&self, partner: &str) -> bool {
        !self.is_withheld && self.group == partner
    }
}

/// A payment that has passed, and has not been executed.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct PassedPayment {
    /// The joint group's proposal.
    pub proposal: ProposalId,
    /// The total that it takes from the books.
    pub amount: Uint128,
}

/// The time between two changes of partners.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct Period {
    /// In the order in which the partners joined.
    pub accounts: Vec<Account>,
    /// The sum of the accounts. It counts unpaid shares and passed payments, but no waiting entry.
    pub total: Uint128,
    /// When the period ended, in Unix seconds. Once it is shared out, this is when late income was last recorded.
    pub ended_at: Option<u64>,
    /// Whether the partners that leave get at most what they put in.
    pub is_capped: bool,
    /// The references of its waiting entries. In a `period_settled` event, these entries were dropped.
    pub entries: Vec<String>,
    /// Its payments that are waiting to be executed.
    pub payments: Vec<PassedPayment>,
    /// In the last period of closed books, how much of the total has been shared out.
    pub shared_out: Option<Uint128>,
}

impl Period {
    /// Returns the account of a group that was a partner in this period.
    #[must_use]
    pub fn partner(&self, group: &str) -> Option<&Account> {
        self.accounts.iter().find(|account| account.is_of(group))
    }
}

/// The accounts of a joint group's partners.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct Accounts {
    /// Whether the books started without shares. The ratio is then equal, and refunds are capped.
    pub keeps_reserves: bool,
    /// The address that gets the reserves if the venture ends without a decision to close it. It is set, and refunds
    /// are capped, under oversight and where people vote. People keep the reserves, so it is then the group's own address.
    pub heir: Option<String>,
    /// The periods that have ended and are waiting to be settled, oldest first.
    pub waiting: Vec<Period>,
    /// The open period, or the last one if the books are closed.
    pub current: Period,
}

impl Accounts {
    /// Opens the accounts of new books, or of books from before contract 0.4.2. `unspent` is the balance without the
    /// passed payments. Each partner opens with the refund that the earlier contract would have paid.
    #[must_use]
    pub fn open(books: &JointBooks, unspent: u128) -> Self {
        let mut has_shares = unspent == 0 && !books.due.is_empty();
        for partner in &books.partners {
            has_shares |=
                !partner.paid_in.is_zero() || unspent == 0 && !partner.requested.is_zero();
        }
        let mut current = Period::default();
        for (partner, refund) in books.partners.iter().zip(books.split(unspent)) {
            let mut account = Account::new(partner.seat, &partner.group);
            account.opening = refund.into();
            account.shares = books.unpaid(&partner.group);
            account.put_in = partner.paid_in.saturating_add(account.shares);
            if has_shares {
                account.weight = account.put_in;
                account.awaits_first_share =
                    account.put_in.is_zero() && !partner.requested.is_zero();
            }
            current.accounts.push(account);
        }
        current.total = current.capital();
        Self {
            keeps_reserves: !has_shares,
            heir: None,
            waiting: Vec::new(),
            current,
        }
    }

    /// Returns the period that is settled next.
    #[must_use]
    pub fn oldest(&self) -> &Period {
        self.waiting.first().unwrap_or(&self.current)
    }

    /// Returns a waiting period by its position, or the current one for any later position.
    pub fn period_mut(&mut self, index: usize) -> &mut Period {
        self.waiting.get_mut(index).unwrap_or(&mut self.current)
    }

    /// Ends the current period at a Unix time, with the accounts of these seats. The next period starts if a partner stays.
    pub fn end_period(&mut self, leavers: &[SeatId], exit: Exit, now: u64) {
        let period = &mut self.current;
        for account in &mut period.accounts {
            account.exit = leavers.contains(&account.seat).then_some(exit);
        }
        let staying = period.accounts.iter().filter(|account| account.stays());
        let staying = staying.count();
        // A sole partner could pay the reserves to itself, so it gains none by removing the others.
        let keeps_reserves = self.keeps_reserves && staying > usize::from(exit == Exit::Removed);
        period.is_capped = exit != Exit::Closed && (keeps_reserves || self.heir.is_some());
        period.ended_at = Some(now);
        let shares_reserves = staying == 0 || !period.is_capped && !leavers.is_empty();
        let mut next = Period::default();
        for account in &mut period.accounts {
            if account.is_withheld && shares_reserves {
                account.exit = Some(Exit::Closed);
            }
            let mut carried = Account::new(account.seat, &account.group);
            carried.is_withheld = !account.stays();
            if account.stays() {
                carried.weight = account.weight;
                carried.put_in = account.put_in;
                carried.awaits_first_share = account.awaits_first_share;
            }
            if account.exit.is_none() || period.is_capped && exit == Exit::Removed {
                next.accounts.push(carried);
            }
        }
        if staying > 0 {
            self.waiting.push(std::mem::replace(period, next));
            self.carry_forward();
        }
    }

    /// Starts a period with one more partner.
    pub fn join(&mut self, seat: SeatId, group: &str, now: u64) {
        self.end_period(&[], Exit::Left, now);
        let mut account = Account::new(seat, group);
        account.awaits_first_share = !self.keeps_reserves;
        self.current.accounts.push(account);
    }

    /// Credits a whole share to the partner that approved it.
    pub fn approve(&mut self, group: &str, amount: Uint128, now: u64) {
        self.approve_part(group, amount, true, now);
    }

    /// Internal. Credits all or part of a requested share. A first share changes the ratio, so each part starts a period.
    #[doc(hidden)]
    pub fn approve_part(&mut self, group: &str, amount: Uint128, is_last_part: bool, now: u64) {
        let is_first = self.current.partner(group).is_some_and(|account| {
            account.awaits_first_share || !self.keeps_reserves && account.weight.is_zero()
        });
        if is_first {
            self.end_period(&[], Exit::Left, now);
        }
        for account in &mut self.current.accounts {
            if account.is_of(group) {
                if is_first {
                    add(&mut account.weight, amount);
                    account.awaits_first_share = !is_last_part;
                }
                add(&mut account.shares, amount);
                add(&mut account.put_in, amount);
                add(&mut self.current.total, amount);
            }
        }
    }

    /// Updates the opening figures after the total of a waiting period has changed.
    pub fn carry_forward(&mut self) {
        for index in 0..self.waiting.len() {
            let parts = self.period_mut(index).parts();
            self.period_mut(index.saturating_add(1)).open_with(&parts);
        }
    }
}

/// Adds to an amount, up to the maximum. One copy of this 128-bit arithmetic keeps the wasm small.
#[inline(never)]
pub fn add(sum: &mut Uint128, amount: Uint128) {
    *sum = sum.saturating_add(amount);
}

/// Takes as much of an amount as a sum has, and returns what it took.
#[inline(never)]
pub fn take(sum: &mut Uint128, amount: Uint128) -> Uint128 {
    let taken = amount.min(*sum);
    *sum = sum.saturating_sub(taken);
    taken
}
