//! The money that was owed or held for others at the end of a day. Both tables of the year's report read these figures.

use folkmoot_api::books::currency;
use folkmoot_journal::Group;
use folkmoot_words::say;
use jiff::civil::Date;

use super::rows::Rows;
use super::side_on_day::SideOnDay;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::balances::unbooked;
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::types::Role;
use crate::books::common::access::has_own_account;
use crate::books::common::custody::{bank_at, is_same, with_held};
use crate::books::common::input::date_of;
use crate::books::common::names::quoted;
use crate::books::debts::list as obligations;
use crate::books::history::amounts::total;
use crate::books::history::movements;
use crate::books::ledger::index::{self as ledger_index, around, signed};
use crate::books::ledger::lines;
use crate::books::obligations::obligation::Obligation;
use crate::books::obligations::payment_selection::Selection;
use crate::books::statements::bank_dates::BankDates;

/// Amounts are in the currency's smallest unit.
#[derive(Default)]
pub(super) struct Outstanding {
    /// The group's own payments that were approved and not yet transferred.
    pub(super) unpaid: i64,
    /// The money of joint groups and committees in the group's bank account, including their unpaid payments.
    pub(super) held: i64,
    /// How much more of the group's own money the bank account had than the books.
    pub(super) unbooked: i64,
    pub(super) is_owed: Rows,
    /// Includes `unpaid`, but not `held`.
    pub(super) owes: Rows,
}

impl Outstanding {
    pub(super) async fn on(
        cx: Context<'_>,
        group: &Group,
        denom: &str,
        day: Date,
        dates: &BankDates,
    ) -> Result<Self, Error> {
        let readable = &cx.readable.including_former();
        let cx = Context { readable, ..cx };
        let mut selection = Selection::during(around(day, day));
        let mut found = Self::default();
        for obligation in obligations::list(cx, group, &mut selection).await? {
            if obligation.amount.denom != denom || date_of(cx, obligation.at) > day {
                continue;
            }
            for side in &obligation.sides {
                if !side.belongs_to(group) {
                    continue;
                }
                let dated = SideOnDay::new(cx, &obligation, side, day, dates);
                if is_same(side.group, group) {
                    found.add_own(cx, &obligation, side, &dated);
                } else {
                    found.held = found.held.saturating_add(dated.unbooked);
                }
            }
        }
        if has_own_account(group) {
            for joint in held_on(cx, group, day) {
                let uncorrected = unbooked::on(cx, joint, denom, day).await?;
                found.held = total([found.held, balance_on(cx, joint, denom, day), uncorrected]);
            }
        }
        found.add_shared_costs(cx, group, denom, day).await;
        Ok(found)
    }

    fn add_own(
        &mut self,
        cx: Context<'_>,
        obligation: &Obligation<'_>,
        side: &Side<'_>,
        dated: &SideOnDay,
    ) {
        // A joint group already has the money that is on its way to a new account holder.
        if obligation.handover.is_some() && side.role == Role::Payee {
            return;
        }
        self.unbooked = self.unbooked.saturating_add(dated.unbooked);
        let unpaid = obligation.unpaid(side, dated.owed);
        if let Some(position) = obligation.position.filter(|_| unpaid > 0) {
            let line = lines::payment(cx, obligation.payer, position);
            let purpose = line.purpose(cx, obligation.payer);
            self.unpaid = self.unpaid.saturating_add(unpaid);
            self.owes
                .add(say!(cx.words, "report-unpaid"), unpaid, purpose);
        }
        let other = obligation
            .sides
            .iter()
            .find(|other| other.role != side.role);
        let label = match other {
            Some(other) => quoted(cx, other.group),
            None if side.role == Role::Payer && dated.owed > 0 => {
                say!(cx.words, "position-other-debts")
            }
            None => say!(cx.words, "position-overpaid"),
        };
        let rest = side.signed(dated.owed.saturating_sub(unpaid));
        self.rows_for(rest).add(label, rest.saturating_abs(), None);
    }

    /// Adds the costs of shared resources that aren't in the payer's books yet.
    async fn add_shared_costs(&mut self, cx: Context<'_>, group: &Group, denom: &str, day: Date) {
        let until = cx.words.read_end_of_day(&day.to_string());
        let Some((costs, until)) = cx.shared_costs.zip(until) else {
            return;
        };
        for cost in costs.unapproved(cx.words, group, until).await {
            if currency(denom) == Some(cost.currency.as_str()) {
                let key = match cost.amount {
                    1.. => "position-costs-due",
                    _ => "position-costs-owed",
                };
                let rows = self.rows_for(cost.amount);
                rows.add(
                    say!(cx.words, key),
                    cost.amount.saturating_abs(),
                    cost.purpose,
                );
            }
        }
    }

    /// A negative amount is one that the group owes.
    pub(super) const fn rows_for(&mut self, amount: i64) -> &mut Rows {
        if amount > 0 {
            &mut self.is_owed
        } else {
            &mut self.owes
        }
    }
}

/// Returns the joint groups and committees whose money was in a bank account at the end of a day.
fn held_on<'a>(cx: Context<'a>, bank: &'a Group, day: Date) -> Vec<&'a Group> {
    let mut all = with_held(cx.chain, bank).split_off(1);
    all.retain(|group| {
        let movement = movements::last_while(group, |movement| date_of(cx, movement.at) <= day);
        let mut changes = group.history.holder_changes().iter();
        let change = changes.rfind(|change| date_of(cx, change.at) <= day);
        let height = movement
            .map_or(0, |movement| movement.height)
            .max(change.map_or(0, |change| change.height));
        is_same(bank_at(cx.chain, group, height.saturating_add(1)), bank)
    });
    all
}

fn balance_on(cx: Context<'_>, group: &Group, denom: &str, day: Date) -> i64 {
    let (earlier, mut lines) = ledger_index::during(cx, group, denom, &around(day, day));
    lines.retain(|line| date_of(cx, line.movement.at) <= day);
    earlier.saturating_add(total(lines.iter().map(|line| signed(&line.movement))))
}
