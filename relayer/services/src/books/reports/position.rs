//! What a group has, is owed and owes at the end of a year.

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Movement};
use folkmoot_words::say;
use jiff::civil::Date;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::bank_position::BankPosition;
use super::venture_share;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::accounts::{Credits, Fund, balances_elsewhere};
use crate::books::common::amounts::{total, units};
use crate::books::common::category::ReportRow;
use crate::books::common::custody::is_same;
use crate::books::common::input::date_of;
use crate::books::common::names::quoted;
use crate::books::ledger::index::{around, signed};
use crate::books::ledger::movements;
use crate::books::obligations::list as obligations;
use crate::books::obligations::payment_selection::Selection;
use crate::books::obligations::transfers::Transfer;
use crate::books::obligations::types::Role;

/// Amounts are in the currency's smallest unit. The books know nothing of equipment, stock or loans.
#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ReportPosition")]
pub struct Position {
    /// The year's last day, or today if that is earlier.
    pub day: String,
    pub has: Vec<ReportRow>,
    pub is_owed: Vec<ReportRow>,
    /// Without the share capital.
    pub owes: Vec<ReportRow>,
    /// `has` and `is_owed`, less `owes`.
    pub net: i64,
    /// All the members' shares, including those from before the books began.
    pub share_capital: i64,
}

fn add(rows: &mut Vec<ReportRow>, label: String, amount: i64) {
    match rows.iter_mut().find(|row| row.label == label) {
        Some(row) => row.amount = row.amount.saturating_add(amount),
        None if amount != 0 => rows.push(ReportRow { label, amount }),
        None => {}
    }
}

fn sum(rows: &[ReportRow]) -> i64 {
    total(rows.iter().map(|row| row.amount))
}

/// `bank` is `None` for a group whose money is in another group's account.
pub(super) async fn on(
    cx: Context<'_>,
    group: &Group,
    denom: &str,
    last: Date,
    closing_balance: i64,
    bank: Option<&BankPosition>,
) -> Result<Position, Error> {
    let readable = &cx.readable.including_former();
    let cx = Context { readable, ..cx };
    let words = cx.words;
    let day = last.min(date_of(cx, cx.now()));
    let mut position = Position {
        day: day.to_string(),
        ..Position::default()
    };
    let unpaid = position.add_obligations(cx, group, denom, day).await?;
    if let Some(bank) = bank {
        add(
            &mut position.has,
            say!(words, "position-bank"),
            bank.expected_balance,
        );
        let others_unpaid = bank.unpaid.saturating_sub(unpaid);
        add(
            &mut position.owes,
            say!(words, "report-held"),
            bank.held.saturating_add(others_unpaid),
        );
    } else {
        add(
            &mut position.has,
            say!(words, "position-with-holder"),
            closing_balance.saturating_add(unpaid),
        );
    }
    for (joint, amount) in venture_share::all(cx, group, denom, day).await? {
        add(
            &mut position.has,
            say!(words, "position-share", group = quoted(cx, joint)),
            amount,
        );
    }
    position.add_accounts(cx, group, last).await?;
    add(
        &mut position.owes,
        say!(words, "position-stakes"),
        stakes(cx, group, denom, day),
    );
    position.net = sum(&position.has)
        .saturating_add(sum(&position.is_owed))
        .saturating_sub(sum(&position.owes));
    Ok(position)
}

impl Position {
    /// A negative amount is one that the group owes.
    fn add_claim(&mut self, label: String, amount: i64) {
        let rows = if amount > 0 {
            &mut self.is_owed
        } else {
            &mut self.owes
        };
        add(rows, label, amount.saturating_abs());
    }

    /// Returns the total of the payments that had left the group's books, but not the bank.
    async fn add_obligations(
        &mut self,
        cx: Context<'_>,
        group: &Group,
        denom: &str,
        day: Date,
    ) -> Result<i64, Error> {
        let mut selection = Selection::during(around(day, day));
        let mut unpaid = 0_i64;
        for obligation in obligations::list(cx, group, &mut selection).await? {
            if obligation.amount.denom != denom || date_of(cx, obligation.at) > day {
                continue;
            }
            for side in obligation
                .sides
                .iter()
                .filter(|side| side.belongs_to(group))
            {
                // A joint group's books already count the money that is on its way to a new account holder.
                if obligation.handover.is_some() && side.role == Role::Payee {
                    continue;
                }
                let later = side.rows.iter().filter(|row| date_of(cx, row.at) > day);
                let owed = side.owed().saturating_add(total(later.map(Transfer::paid)));
                // A correction takes a former partner's balance out of the joint books before it is paid.
                let is_set_aside = side.role == Role::Payer
                    && obligation.is_balance
                    && is_same(side.group, obligation.payer);
                if !is_same(side.group, group) {
                    if is_set_aside {
                        add(&mut self.owes, say!(cx.words, "report-held"), owed.max(0));
                    }
                    continue;
                }
                if is_set_aside || side.role == Role::Payer && obligation.position.is_some() {
                    unpaid = unpaid.saturating_add(owed.max(0));
                }
                let label = match obligation
                    .sides
                    .iter()
                    .find(|other| other.role != side.role)
                {
                    Some(other) => quoted(cx, other.group),
                    None if side.role == Role::Payer && owed > 0 => say!(cx.words, "report-unpaid"),
                    None => say!(cx.words, "position-overpaid"),
                };
                self.add_claim(label, side.signed(owed));
            }
        }
        Ok(unpaid)
    }

    async fn add_accounts(
        &mut self,
        cx: Context<'_>,
        group: &Group,
        day: Date,
    ) -> Result<(), Error> {
        let words = cx.words;
        let credits = Credits::load(cx, group).await?;
        self.share_capital = total(credits.balances_on(Fund::Capital, day).into_values());
        let debts = credits.balances_on(Fund::Dues, day);
        let arrears = total(debts.values().copied().filter(|debt| *debt > 0));
        let advances = total(debts.values().copied().filter(|debt| *debt < 0));
        self.add_claim(say!(words, "position-arrears"), arrears);
        self.add_claim(say!(words, "position-advances"), advances);
        for (parent, debt) in balances_elsewhere(cx, group, Fund::Dues, day).await? {
            self.add_claim(
                say!(words, "position-dues", group = quoted(cx, parent)),
                debt.saturating_neg(),
            );
        }
        for (parent, capital) in balances_elsewhere(cx, group, Fund::Capital, day).await? {
            add(
                &mut self.has,
                say!(words, "position-share", group = quoted(cx, parent)),
                capital,
            );
        }
        Ok(())
    }
}

/// Returns the members' unspent stakes. It undoes the later movements, because the contract has only today's total.
fn stakes(cx: Context<'_>, group: &Group, denom: &str, day: Date) -> i64 {
    let mut sums = group.state.treasury.sums.iter();
    let current = sums
        .find(|sum| sum.balance.denom == denom)
        .map(|sum| [&sum.free_stakes, &sum.pools, &sum.claims]);
    let later = movements::newest_first(group)
        .map(|(_, movement)| movement)
        .take_while(|movement| date_of(cx, movement.at) > day);
    let changes = later
        .filter(|movement| movement.coin.denom == denom && moves_stakes(group, movement))
        .map(signed);
    total(current.into_iter().flatten().map(units))
        .saturating_sub(total(changes))
        .max(0)
}

fn moves_stakes(group: &Group, movement: &Movement) -> bool {
    let proposal = movement.proposal.and_then(|id| group.proposal(id));
    let mut actions = proposal
        .into_iter()
        .flat_map(|proposal| &proposal.content.actions);
    matches!(movement.cause.as_str(), Movement::STAKE_RECEIVED | Movement::STAKE_RETURNED | Movement::CLAIM_PAID)
        || actions.any(|action| matches!(action, Action::Spend { to, cycle: Some(_), .. } if *to == movement.other))
}
