//! The value of a group's shares in joint ventures on a day.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use jiff::civil::Date;

use super::classification::Classifier;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::balances::load::balances_of;
use crate::books::balances::parts;
use crate::books::common::category::Category;
use crate::books::common::custody::joint_groups;
use crate::books::common::input::date_of;
use crate::books::common::types::{AccountingPeriod, CapitalAccount};
use crate::books::history::amounts::{total, units};
use crate::books::history::{movements, periods};
use crate::books::ledger::index::{self, around, signed};

pub(super) async fn all<'a>(
    cx: Context<'a>,
    partner: &Group,
    denom: &str,
    day: Date,
) -> Result<Vec<(&'a Group, i64)>, Error> {
    let ventures: Vec<&Group> = joint_groups(cx.chain).collect();
    let mut all = Vec::new();
    for joint in ventures {
        let Some(seat) = joint.state.seats.last_of(partner.address()) else {
            continue;
        };
        let has_left = seat.left_at.is_some_and(|at| date_of(cx, at) <= day);
        let is_waiting = awaits_refund(cx, joint, seat.seat, day);
        if (has_left && !is_waiting) || joint.joint_books().is_none_or(|books| books.denom != denom)
        {
            continue;
        }
        let Some(summary) = parts::summary(cx, joint).await? else {
            continue;
        };
        let share = Share {
            cx,
            partner,
            joint,
            denom,
            day,
        };
        let has_ended =
            |period: &&AccountingPeriod| period.ended_at.is_some_and(|at| date_of(cx, at) <= day);
        let mut periods = summary.periods.iter();
        let period = if is_waiting {
            periods.rfind(|period| has_ended(period) && share.account(period).is_some())
        } else {
            periods.find(|period| !has_ended(period))
        };
        if let Some(period) = period {
            all.push((joint, share.within(period).await?));
        } else if summary.periods.is_empty() {
            // A contract before 0.4.2 keeps no accounts, so only today's refund is known.
            let own = summary
                .partners
                .iter()
                .find(|other| other.group.address == partner.address());
            let refund = own.map_or(0, |own| units(&Coin::new(own.refund, denom)));
            all.push((
                joint,
                refund.saturating_sub(share.paid_later(u64::MAX)).max(0),
            ));
        }
    }
    Ok(all)
}

/// Whether a partner had left by the end of a day, and its period wasn't settled yet.
fn awaits_refund(cx: Context<'_>, joint: &Group, seat: SeatId, day: Date) -> bool {
    let settlements = joint.history.settlements().periods.iter();
    let settled = settlements.map(|settled| (&settled.period, Some(settled.at)));
    let unsettled = periods::live(joint).filter(|period| period.shared_out.is_none());
    let mut all = settled.chain(unsettled.map(|period| (period, None)));
    let last = all.find(|(period, _)| {
        let mut accounts = period.accounts.iter();
        accounts.any(|account| account.seat == seat && account.exit.is_some())
    });
    let is_past = |at: Option<u64>| at.is_some_and(|at| date_of(cx, at) <= day);
    last.is_some_and(|(period, settled_at)| is_past(period.ended_at) && !is_past(settled_at))
}

#[derive(Clone, Copy)]
struct Share<'a> {
    cx: Context<'a>,
    partner: &'a Group,
    joint: &'a Group,
    denom: &'a str,
    day: Date,
}

impl Share<'_> {
    fn account(self, period: &AccountingPeriod) -> Option<&CapitalAccount> {
        let mut accounts = period.accounts.iter();
        accounts.find(|account| account.group.address == self.partner.address())
    }

    /// Takes the partner's part at the period's end, and undoes the shares, income and costs after the day.
    async fn within(self, period: &AccountingPeriod) -> Result<i64, Error> {
        let Some(own) = self.account(period) else {
            return Ok(0);
        };
        let end = period.ended_at.unwrap_or(u64::MAX);
        let result = self.later_result(end).await?;
        let ratios = total(period.accounts.iter().map(|account| account.ratio)).max(1);
        let own_result = i128::from(result) * i128::from(own.ratio) / i128::from(ratios);
        let later = self
            .paid_later(end)
            .min(own.shares)
            .saturating_add(own_result.try_into().unwrap_or(result));
        Ok(own.part.saturating_sub(later).max(0))
    }

    fn is_later(self, at: u64, end: u64) -> bool {
        at <= end && date_of(self.cx, at) > self.day
    }

    fn paid_later(self, end: u64) -> i64 {
        let positions = movements::positions_to(self.cx, self.partner, self.joint.address());
        let payments = positions
            .iter()
            .map(|position| movements::at(self.partner, position.index));
        total(
            payments
                .filter(|payment| self.is_later(payment.at, end))
                .map(|payment| units(&payment.coin)),
        )
    }

    async fn later_result(self, end: u64) -> Result<i64, Error> {
        let classifier = Classifier::load(self.cx, self.joint).await?;
        let (_, lines) = index::during(
            self.cx,
            self.joint,
            self.denom,
            &around(self.day, Date::MAX),
        );
        let mut seen = Vec::new();
        let mut amounts = Vec::new();
        for line in lines
            .iter()
            .filter(|line| self.is_later(line.movement.at, end))
        {
            seen.push((
                date_of(self.cx, line.movement.at).to_string(),
                signed(&line.movement),
            ));
            let parts = classifier.parts(line).into_iter();
            let own = parts.filter(|part| part.category != Category::Partners);
            amounts.extend(own.map(|part| part.amount));
        }
        // A former partner can't read the entries that were recorded after it left, but its balance lists their dates.
        for item in &balances_of(self.cx, self.joint).await?.items {
            let mut partners = item.ratio.iter();
            let is_own = partners.any(|(group, _)| group == self.partner.address());
            let at = self.cx.words.read_date(&item.date);
            if !(is_own && item.counts() && at.is_some_and(|at| self.is_later(at, end))) {
                continue;
            }
            let line = seen
                .iter()
                .position(|(date, amount)| *date == item.date && *amount == item.amount);
            match line {
                Some(place) => drop(seen.swap_remove(place)),
                None => amounts.push(item.amount),
            }
        }
        Ok(total(amounts))
    }
}
