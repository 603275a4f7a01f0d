//! Loads and saves a started venture's books together with its partners' [accounts](folkmoot_api::accounts).
//!
//! The current period's total is derived from the balance on each load, so code that only moves money needs no update
//! here. A waiting period's total changes only through its own entries and payments.

use cosmwasm_std::{Env, Storage, Uint128};
use folkmoot_api::accounts::{Accounts, Exit, add, take, unaccepted};
use folkmoot_api::joint_books::{JointBooks, PartnerShare, VentureStage, units};

use crate::error::ContractError;
use crate::events::VentureEvent;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::joint_books::{books_store, payment_index};
use crate::state::lifecycle::group::Group;
use crate::state::optimistic_approval::review_store;
use crate::state::response::Response;
use crate::state::seats::registry;
use crate::state::table::Single;
use crate::state::treasury::{books, ledger};

const ACCOUNTS: Single<Accounts> = Single::new("(");

/// A running or closed venture during one message.
pub(crate) struct Venture {
    pub books: JointBooks,
    pub accounts: Accounts,
    /// Collects the message's events and calls.
    pub response: Response,
    /// Whether the decision that is being executed is a payment of an ended period.
    pub pays_for_ended_period: bool,
}

/// Query: returns the accounts as they are now.
pub(crate) fn accounts(
    storage: &dyn Storage,
    env: &Env,
) -> Result<Option<Accounts>, ContractError> {
    Ok(Venture::load_refreshed_if_started(storage, env)?.map(|venture| venture.accounts))
}

pub(crate) fn has_accounts(storage: &dyn Storage) -> bool {
    ACCOUNTS.exists(storage)
}

/// Stores the first accounts of a venture that has just started or been upgraded. Call it before a change that must not
/// affect the opening figures.
pub(crate) fn ensure_accounts_exist(
    storage: &mut dyn Storage,
    env: &Env,
) -> Result<(), ContractError> {
    if has_accounts(storage) || books_store::may_load(storage).is_none() {
        return Ok(());
    }
    payment_index::prune_and_list_unfinished(storage, env)?;
    if let Some(venture) = Venture::load_refreshed_if_started(storage, env)? {
        books_store::save_shares_of_books_without_accounts(storage, &venture.books);
        venture.save(storage);
    }
    Ok(())
}

impl Venture {
    /// Returns `None` unless the group has joint books that have started.
    #[inline(never)]
    pub fn load_refreshed_if_started(
        storage: &dyn Storage,
        env: &Env,
    ) -> Result<Option<Box<Self>>, ContractError> {
        let has_started = |books: &JointBooks| {
            matches!(
                books.stage,
                VentureStage::Running {} | VentureStage::Closed {}
            )
        };
        let Some(books) = books_store::may_load(storage).filter(has_started) else {
            return Ok(None);
        };
        let stored = ACCOUNTS.may_load(storage);
        let was_closed_earlier = stored.is_none() && books.stage == VentureStage::Closed {};
        let accounts = match stored {
            Some(accounts) => accounts,
            None => initial_accounts(storage, env)?,
        };
        let mut venture = Box::new(Self {
            books,
            accounts,
            response: Response::new(),
            pays_for_ended_period: false,
        });
        venture.refresh_accounts(storage, env)?;
        if was_closed_earlier {
            let accounts = &mut venture.accounts;
            let seats: Vec<_> = accounts
                .current
                .accounts
                .iter()
                .map(|account| account.seat)
                .collect();
            accounts.heir = None;
            accounts.end_period(&seats, Exit::Closed, env.block.time.seconds());
            accounts.current.shared_out = Some(Uint128::zero());
        }
        Ok(Some(venture))
    }

    /// Loads the venture in order to change it.
    pub fn load_for_update(
        storage: &mut dyn Storage,
        env: &Env,
        response: Response,
    ) -> Result<Box<Self>, ContractError> {
        ensure_accounts_exist(storage, env)?;
        let Some(mut venture) = Self::load_refreshed_if_started(storage, env)? else {
            return Err(books_store::not_running_error(
                books_store::load(storage)?.stage,
            ));
        };
        venture.response = response;
        Ok(venture)
    }

    pub fn save(&self, storage: &mut dyn Storage) {
        books_store::save(storage, &self.books);
        ACCOUNTS.save(storage, &self.accounts);
    }

    /// Leaves the group with ordinary books.
    pub fn remove(storage: &mut dyn Storage) {
        books_store::remove(storage);
        payment_index::remove_index(storage);
        ACCOUNTS.remove(storage);
    }

    #[inline(never)]
    pub fn add_event(&mut self, event: VentureEvent) {
        self.response.events.push(event.into());
    }

    pub fn take_response(&mut self) -> Response {
        std::mem::take(&mut self.response)
    }

    pub fn is_closed(&self) -> bool {
        self.accounts.current.ended_at.is_some()
    }

    /// Whether the others carry on while the money is still with a former partner.
    pub fn account_holder_has_left(&self) -> bool {
        !self.is_closed()
            && self
                .accounts
                .current
                .partner(&self.books.account_holder)
                .is_none()
    }

    pub fn balance(&self, storage: &dyn Storage) -> Uint128 {
        let balance = ledger::books_balance(storage, &self.books.denom);
        Uint128::try_from(balance).unwrap_or(Uint128::MAX)
    }

    /// Returns the part of the balance that the account holder has received.
    pub fn balance_received_by_holder(&self, storage: &dyn Storage) -> Uint128 {
        self.balance(storage)
            .saturating_sub(unaccepted(&self.books))
    }

    /// Returns the position of the period in which a waiting entry was recorded.
    pub fn period_index_of_entry(&self, reference: &String) -> usize {
        let waiting = self.accounts.waiting.iter();
        waiting
            .take_while(|period| !period.entries.contains(reference))
            .count()
    }

    /// Returns the money that the period at this position must leave for refunds, and for earlier payments and charges.
    pub fn reserved_for_earlier_periods(&self, storage: &dyn Storage, index: usize) -> Uint128 {
        if index == 0 {
            return Uint128::zero();
        }
        let mut sum = self.accounts.reserved(&self.books);
        for pending in books::pending_entries(storage) {
            if pending.entry.reversal
                && self.period_index_of_entry(&pending.entry.reference) < index
            {
                add(&mut sum, units(&pending.entry.amount));
            }
        }
        sum
    }

    /// Brings the accounts up to date with the balance, the waiting entries and the proposals.
    #[inline(never)]
    pub fn refresh_accounts(
        &mut self,
        storage: &dyn Storage,
        env: &Env,
    ) -> Result<(), ContractError> {
        self.accounts.current.entries.clear();
        for pending in books::pending_entries(storage) {
            if self.period_index_of_entry(&pending.entry.reference) == self.accounts.waiting.len() {
                self.accounts.current.entries.push(pending.entry.reference);
            }
        }
        self.assign_passed_payments_to_periods(storage, env)?;

        let mut total = self.balance(storage);
        add(
            &mut total,
            self.accounts.current.shared_out.unwrap_or_default(),
        );
        for due in &self.books.due {
            add(&mut total, units(&due.entry.amount));
        }
        take(&mut total, self.total_of_passed_payments());
        for period in &self.accounts.waiting {
            for part in period.parts() {
                take(&mut total, part.refund);
            }
        }
        self.accounts.current.total = total;
        if !self.is_closed() {
            self.accounts.heir = heir_of_reserves(storage, env);
        }
        Ok(())
    }
}

#[inline(never)]
fn initial_accounts(storage: &dyn Storage, env: &Env) -> Result<Accounts, ContractError> {
    let mut joint = books_store::load(storage)?;
    if joint.stage == (VentureStage::Running {}) {
        books_store::add_new_partners(storage, &mut joint);
    }
    books_store::remove_partners_not_joined(storage, &mut joint)?;
    // Earlier contracts kept a former partner's share due while its entry waited. That partner is settled with again.
    for due in &joint.due {
        if !joint
            .partners
            .iter()
            .any(|partner| partner.group == due.group)
        {
            let seat = books_store::current_or_former_seat(storage, &due.group)?;
            joint
                .partners
                .push(PartnerShare::new(seat, due.group.clone()));
        }
    }
    let unspent = books::common_fund_less_passed_payments(storage, env, &joint.denom)?;
    let unspent = Uint128::try_from(unspent).unwrap_or(Uint128::MAX);
    Ok(Accounts::open(&joint, unspent.u128()))
}

/// Returns who gets the reserves, if people or an oversight group have a say in them. A partner can't be that heir,
/// because it would get them without a review.
#[inline(never)]
fn heir_of_reserves(storage: &dyn Storage, env: &Env) -> Option<String> {
    let totals = registry::totals(storage);
    let has_people = totals.all.seats > totals.groups.seats;
    if has_people && !Group::load(storage).is_past_sunset(env) {
        return Some(env.contract.address.to_string());
    }
    let mut houses = review_store::all_overseers(storage).into_iter();
    let overseers = houses.find_map(|(house, link)| link.since_height.and(Some(house)));
    if overseers.is_none() && !has_people {
        return None;
    }
    let named = charter_in_force(storage).1.spec().heir.clone();
    named
        .filter(|heir| {
            overseers.is_none() || books_store::current_or_former_seat(storage, heir).is_err()
        })
        .or(overseers)
}
