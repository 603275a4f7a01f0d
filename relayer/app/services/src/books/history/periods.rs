//! Looks up a joint group's periods, and the debts that their settlements left.

use cosmwasm_std::{Uint128, Uint256};
use folkmoot_api::accounts::{Account, Period, unaccepted};
use folkmoot_api::action::Action;
use folkmoot_journal::{DirectDebt, DirectDebtKind, Group, RecordedEntry};
use folkmoot_rules::SeatId;

use super::amounts::{signed, total, units};

/// Oldest first.
pub(crate) fn settled(joint: &Group) -> impl Iterator<Item = &Period> {
    let all = joint.history.settlements().periods.iter();
    all.map(|settled| &settled.period)
}

/// Returns the waiting periods, and then the open one or the last one of closed books.
pub(crate) fn live(joint: &Group) -> impl Iterator<Item = &Period> {
    let accounts = joint.accounts().into_iter();
    accounts.flat_map(|accounts| accounts.waiting.iter().chain([&accounts.current]))
}

/// Returns the period of a waiting entry, if that period has ended.
pub(crate) fn of_entry<'g>(joint: &'g Group, reference: &str) -> Option<&'g Period> {
    live(joint).find(|period| {
        period.ended_at.is_some() && period.entries.iter().any(|other| other == reference)
    })
}

/// Whether the books are closed, and the last partners' refunds are final.
pub(crate) fn is_shared_out(joint: &Group) -> bool {
    joint
        .accounts()
        .is_some_and(|accounts| accounts.current.shared_out.is_some())
}

/// If an entry is a cost from after the last refunds, returns the position of their period. Such a cost never changes
/// the balance, even if another partner confirms it.
pub(crate) fn of_late_cost(joint: &Group, recorded: &RecordedEntry) -> Option<usize> {
    let mut all = joint.history.settlements().periods.iter();
    let last = all.rposition(|settled| {
        settled.height < recorded.height && !settled.period.accounts.iter().any(Account::stays)
    });
    last.filter(|_| recorded.entry.reversal && is_shared_out(joint))
}

/// Whether the account holder has left and hasn't been settled with. New entries and payments must wait for that.
pub fn awaits_holder(joint: &Group) -> bool {
    let Some((books, accounts)) = joint.joint_books().zip(joint.accounts()) else {
        return false;
    };
    let mut holders = accounts
        .waiting
        .iter()
        .filter_map(|period| period.partner(&books.account_holder));
    holders.any(|holder| holder.exit.is_some())
}

/// Sums one kind of debt that has arisen from the share or handover with this reference.
pub(crate) fn debts_under(joint: &Group, reference: &str, kind: DirectDebtKind) -> i64 {
    let debts = joint.history.settlements().debts.iter();
    let own = debts.filter(|debt| debt.kind == kind && debt.reference == reference);
    total(own.map(|debt| units(&debt.amount)))
}

/// Returns the debt that pays the refund at this position among the movements.
pub(crate) fn debt_for(joint: &Group, index: usize) -> Option<&DirectDebt> {
    let mut debts = joint.history.settlements().debts.iter();
    debts.find(|debt| debt.refund == Some(index))
}

/// Returns the unspent money, without former partners' parts and without a handover that hasn't arrived.
pub(crate) fn spendable(group: &Group, denom: &str) -> Uint256 {
    let unspent = unspent(group, denom);
    let Some((books, accounts)) = group.joint_books().zip(group.accounts()) else {
        return unspent;
    };
    let mut reserved = accounts.reserved(books).saturating_add(unaccepted(books));
    // `unspent` has deducted these already.
    for payment in accounts.waiting.iter().flat_map(|period| &period.payments) {
        reserved = reserved.saturating_sub(payment.amount);
    }
    unspent.saturating_sub(reserved.into())
}

/// Returns the balance after the payments that have passed. Like the contract, it skips any that the balance can't cover.
pub(crate) fn unspent(joint: &Group, denom: &str) -> Uint256 {
    let mut left = joint.common_fund(denom);
    for proposal in joint.approved().collect::<Vec<_>>().into_iter().rev() {
        let actions = proposal.content.actions.iter();
        let coins = actions
            .filter(|action| action.cycle().is_none())
            .flat_map(Action::coins);
        let amounts = coins
            .filter(|coin| coin.denom == denom)
            .map(|coin| coin.amount);
        let total = amounts.fold(Uint256::zero(), Uint256::saturating_add);
        left = left.checked_sub(total).unwrap_or(left);
    }
    left
}

const fn greatest_common_divisor(first: i64, second: i64) -> i64 {
    match second {
        0 => first,
        _ => greatest_common_divisor(second, first % second),
    }
}

/// Returns the ratio in its smallest numbers, in the order of the accounts.
pub(crate) fn ratio(period: &Period) -> Vec<i64> {
    let weights = period.accounts.iter().map(|account| signed(account.weight));
    let divisor = weights.fold(0, greatest_common_divisor);
    let numbers = period.accounts.iter().map(|account| {
        signed(account.weight)
            .checked_div(divisor)
            .unwrap_or(i64::from(!account.is_withheld))
    });
    numbers.collect()
}

/// Returns the numerator and denominator of the fraction that a group would get by joining with a first share.
pub(crate) fn newcomer_fraction(
    joint: &Group,
    newcomer: &str,
    share: Uint128,
) -> Option<(i64, i64)> {
    let mut accounts = joint.accounts()?.clone();
    if accounts.current.partner(newcomer).is_some() {
        return None;
    }
    // Neither the seat nor the time affects the ratio.
    accounts.join(SeatId(u32::MAX), newcomer, 0);
    accounts.approve(newcomer, share, 0);
    let numbers = ratio(&accounts.current);
    let own = *numbers.last()?;
    Some((own, total(numbers)))
}
