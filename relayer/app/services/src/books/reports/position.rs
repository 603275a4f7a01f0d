//! A group's assets and debts at the end of a year.

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Movement};
use folkmoot_words::say;
use jiff::civil::Date;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::bank_position::BankPosition;
use super::outstanding::Outstanding;
use super::rows::Rows;
use super::venture_share;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::accounts::{Credits, Fund, balances_elsewhere};
use crate::books::balances::unbooked;
use crate::books::common::category::ReportRow;
use crate::books::common::input::date_of;
use crate::books::common::names::quoted;
use crate::books::history::amounts::{total, units};
use crate::books::history::movements;
use crate::books::ledger::index::signed;

/// Amounts are in the currency's smallest unit. The books know nothing of equipment, stock or loans.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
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

/// The three tables of a position, while they are added up.
struct Tables {
    has: Rows,
    outstanding: Outstanding,
}

/// `bank` is `None` for a group whose money is in another group's account.
pub(super) async fn on(
    cx: Context<'_>,
    group: &Group,
    denom: &str,
    last: Date,
    closing_balance: i64,
    bank: Option<&BankPosition>,
    outstanding: Outstanding,
) -> Result<Position, Error> {
    let readable = &cx.readable.including_former();
    let cx = Context { readable, ..cx };
    let words = cx.words;
    let day = last.min(date_of(cx, cx.now()));
    let mut tables = Tables {
        has: Rows::default(),
        outstanding,
    };
    if let Some(bank) = bank {
        tables.add_asset(say!(words, "position-bank"), bank.expected_balance);
        let label = match bank.held {
            0.. => say!(words, "report-held"),
            _ => say!(words, "position-advanced"),
        };
        tables.add_claim(label, bank.held.saturating_neg());
    } else {
        let uncorrected = unbooked::on(cx, group, denom, day).await?;
        let money = total([closing_balance, tables.outstanding.unbooked, uncorrected]);
        match money {
            0.. => tables.add_asset(say!(words, "position-with-holder"), money),
            _ => tables.add_claim(say!(words, "position-from-holder"), money),
        }
    }
    for (joint, amount) in venture_share::all(cx, group, denom, day).await? {
        let label = say!(words, "position-share", group = quoted(cx, joint));
        tables.add_asset(label, amount);
    }
    let share_capital = tables.add_accounts(cx, group, last).await?;
    let stakes = stakes(cx, group, denom, day);
    tables.add_claim(say!(words, "position-stakes"), stakes.saturating_neg());
    let Outstanding { is_owed, owes, .. } = tables.outstanding;
    Ok(Position {
        day: day.to_string(),
        net: total([tables.has.total(), is_owed.total()]).saturating_sub(owes.total()),
        has: tables.has.finish(cx),
        is_owed: is_owed.finish(cx),
        owes: owes.finish(cx),
        share_capital,
    })
}

impl Tables {
    fn add_asset(&mut self, label: String, amount: i64) {
        self.has.add(label, amount, None);
    }

    /// A negative amount is one that the group owes.
    fn add_claim(&mut self, label: String, amount: i64) {
        let rows = self.outstanding.rows_for(amount);
        rows.add(label, amount.saturating_abs(), None);
    }

    /// Adds the dues and the shares in other groups, and returns the members' share capital.
    async fn add_accounts(
        &mut self,
        cx: Context<'_>,
        group: &Group,
        day: Date,
    ) -> Result<i64, Error> {
        let words = cx.words;
        let credits = Credits::load(cx, group).await?;
        let debts = credits.balances_on(Fund::Dues, day);
        let arrears = total(debts.values().copied().filter(|debt| *debt > 0));
        let advances = total(debts.values().copied().filter(|debt| *debt < 0));
        self.add_claim(say!(words, "position-arrears"), arrears);
        self.add_claim(say!(words, "position-advances"), advances);
        for (parent, debt) in balances_elsewhere(cx, group, Fund::Dues, day).await? {
            let label = say!(words, "position-dues", group = quoted(cx, parent));
            self.add_claim(label, debt.saturating_neg());
        }
        for (parent, capital) in balances_elsewhere(cx, group, Fund::Capital, day).await? {
            let label = say!(words, "position-share", group = quoted(cx, parent));
            self.add_asset(label, capital);
        }
        let shares = credits.balances_on(Fund::Capital, day);
        Ok(total(shares.into_values()))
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
