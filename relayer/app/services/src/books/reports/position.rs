//! A group's assets and debts at the end of a year.

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Movement};
use folkmoot_words::say;
use jiff::civil::Date;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::bank_position::{BankPosition, held_on};
use super::side_on_day::SideOnDay;
use super::venture_share;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::accounts::{Credits, Fund, balances_elsewhere};
use crate::books::balances::unbooked;
use crate::books::bank_transfers::types::Role;
use crate::books::common::category::ReportRow;
use crate::books::common::custody::is_same;
use crate::books::common::input::date_of;
use crate::books::common::names::quoted;
use crate::books::debts::list as obligations;
use crate::books::history::amounts::{total, units};
use crate::books::history::movements;
use crate::books::ledger::index::{around, signed};
use crate::books::obligations::payment_selection::Selection;
use crate::books::statements::bank_dates::BankDates;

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

/// How much more the bank account has than the books, because of open obligations.
#[derive(Default)]
struct Unbooked {
    own: i64,
    /// For the joint groups and committees whose money the group holds.
    held: i64,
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
    dates: &BankDates,
) -> Result<Position, Error> {
    let readable = &cx.readable.including_former();
    let cx = Context { readable, ..cx };
    let words = cx.words;
    let day = last.min(date_of(cx, cx.now()));
    let mut position = Position {
        day: day.to_string(),
        ..Position::default()
    };
    let unbooked_sums = position
        .add_obligations(cx, group, denom, day, dates)
        .await?;
    if let Some(bank) = bank {
        add(
            &mut position.has,
            say!(words, "position-bank"),
            bank.expected_balance,
        );
        let mut held = bank.held.saturating_add(unbooked_sums.held);
        for joint in held_on(cx, group, day) {
            held = held.saturating_add(unbooked::on(cx, joint, denom, day).await?);
        }
        let label = match held {
            0.. => say!(words, "report-held"),
            _ => say!(words, "position-advanced"),
        };
        position.add_claim(label, held.saturating_neg());
    } else {
        let uncorrected = unbooked::on(cx, group, denom, day).await?;
        let money = total([closing_balance, unbooked_sums.own, uncorrected]);
        match money {
            0.. => add(
                &mut position.has,
                say!(words, "position-with-holder"),
                money,
            ),
            _ => position.add_claim(say!(words, "position-from-holder"), money),
        }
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

    async fn add_obligations(
        &mut self,
        cx: Context<'_>,
        group: &Group,
        denom: &str,
        day: Date,
        dates: &BankDates,
    ) -> Result<Unbooked, Error> {
        let mut selection = Selection::during(around(day, day));
        let mut sums = Unbooked::default();
        for obligation in obligations::list(cx, group, &mut selection).await? {
            if obligation.amount.denom != denom || date_of(cx, obligation.at) > day {
                continue;
            }
            for side in obligation
                .sides
                .iter()
                .filter(|side| side.belongs_to(group))
            {
                let dated = SideOnDay::new(cx, &obligation, side, day, dates);
                if !is_same(side.group, group) {
                    sums.held = sums.held.saturating_add(dated.unbooked);
                    continue;
                }
                // A joint group already has the money that is on its way to a new account holder.
                if obligation.handover.is_some() && side.role == Role::Payee {
                    continue;
                }
                sums.own = sums.own.saturating_add(dated.unbooked);
                let label = match obligation
                    .sides
                    .iter()
                    .find(|other| other.role != side.role)
                {
                    Some(other) => quoted(cx, other.group),
                    None if side.role == Role::Payer && dated.owed > 0 => {
                        say!(cx.words, "report-unpaid")
                    }
                    None => say!(cx.words, "position-overpaid"),
                };
                self.add_claim(label, side.signed(dated.owed));
            }
        }
        Ok(sums)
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
