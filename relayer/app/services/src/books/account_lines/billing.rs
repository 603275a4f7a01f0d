//! Works out the charges that have fallen due. They follow from the group's history, so it doesn't matter how late they
//! are written.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use folkmoot_api::action::Action;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Status};
use jiff::civil::Date;

use super::ledger::{Charge, Ledger};
use super::line::{Batch, Event, Line};
use super::period::{Offset, Period};
use super::rates::{Rates, Stretch};
use super::types::DuesRate;
use crate::base::membership::{has_joined, stands_for_coop};
use crate::base::register::members::Entry;

/// Each stretch that has begun, with those of its periods that may be uncharged.
type Schedule<'a> = Vec<(Stretch<'a>, Vec<(Period, i64)>)>;

/// The Unix time of each change of a member's standing, and whether they then had a vote. Oldest first.
type Standings = BTreeMap<SeatId, Vec<(u64, bool)>>;

pub(crate) struct Billing<'a> {
    group: &'a Group,
    ledger: &'a Ledger,
    rates: &'a Rates,
    offset: Offset,
    now: u64,
    standings: Standings,
}

/// Credits a charge for a day and those after it.
pub(crate) fn cut(batch: &mut Batch, account: SeatId, charge: &mut Charge, day: Date) {
    let first = charge.period.first;
    let from = day.max(first);
    if from < charge.period.end {
        let credit = charge.period.part_from(from, charge.amount);
        batch.add(
            account,
            Event::Overlap { first, from },
            credit.saturating_neg(),
        );
        charge.amount -= credit;
        charge.period.end = from;
    }
}

/// Returns what is left to charge of a period, apart from the days for which the member has an agreed amount.
fn without_agreed(whole: Period, amount: i64, charges: &[Charge]) -> (Period, i64) {
    let (mut rest, mut left) = (whole, amount);
    for charge in charges {
        if !charge.is_agreed && charge.period.first == whole.first {
            // It has been charged already.
            return (whole, amount);
        }
        let first = charge.period.first.max(rest.first);
        let end = charge.period.end.min(whole.end);
        if charge.is_agreed && first < end {
            left -= whole.part_from(first, amount) - whole.part_from(end, amount);
            if first == rest.first {
                rest.first = end;
            }
        }
    }
    (rest, left)
}

fn amount_for(schedule: &Schedule<'_>, wanted: Period) -> Option<i64> {
    let mut periods = schedule.iter().flat_map(|(_, periods)| periods);
    let (_, amount) = periods.find(|(period, _)| *period == wanted)?;
    Some(*amount)
}

fn standings(group: &Group) -> Standings {
    let mut all = Standings::new();
    for proposal in group.proposals() {
        for action in &proposal.content.actions {
            if let Action::ChangeSeat {
                seat,
                standing: Some(standing),
                ..
            } = action
                && proposal.view.status == Status::Executed
                && proposal.mirrors().is_none()
                && let Some(timeline) = group.timeline(proposal.view.proposal)
                && let Some(step) = timeline
                    .steps
                    .iter()
                    .rfind(|step| step.kind == "proposal_executed")
            {
                all.entry(*seat)
                    .or_default()
                    .push((step.at, standing.is_core()));
            }
        }
    }
    for changes in all.values_mut() {
        changes.sort_unstable();
    }
    all
}

impl<'a> Billing<'a> {
    pub(crate) fn new(
        group: &'a Group,
        ledger: &'a Ledger,
        rates: &'a Rates,
        offset: Offset,
        now: u64,
    ) -> Self {
        let standings = if rates.usual().iter().any(|rate| rate.voters_only) {
            standings(group)
        } else {
            Standings::new()
        };
        Self {
            group,
            ledger,
            rates,
            offset,
            now,
            standings,
        }
    }

    fn without_seats(&self) -> impl Iterator<Item = SeatId> {
        let list = &self.ledger.list;
        list.members.iter().chain(&list.former).copied()
    }

    fn has_moved(&self, account: SeatId) -> bool {
        self.ledger.succession.has_moved(account)
            || self.ledger.list.detached.contains_key(&account)
    }

    fn entry(&self, account: SeatId) -> Option<Entry<'a>> {
        self.ledger.list.entry(self.group, account)
    }

    /// Returns the members from a number on, and the other accounts that can begin to owe dues during a day.
    fn accounts(&self, first: SeatId) -> BTreeSet<SeatId> {
        let seats = &self.group.state.seats;
        let members = seats.starting_at(first).chain(seats.held_by_groups());
        let mut all: BTreeSet<_> = members.map(|seat| seat.seat).collect();
        all.extend(self.standings.keys().copied());
        if first == SeatId(0) {
            all.extend(self.rates.with_own());
            all.extend(self.without_seats());
        }
        all.retain(|account| !self.has_moved(*account));
        all
    }

    /// Returns the missing charges. The members before `first` have been billed today.
    pub(crate) fn due(&self, first: SeatId) -> Vec<Line> {
        let since = self.ledger.billed_at.unwrap_or(self.now).min(self.now);
        let mut schedules = BTreeMap::new();
        let mut batch = Batch::default();
        for account in self.accounts(first) {
            let key = self.rates.key(account);
            let schedule = schedules
                .entry(key)
                .or_insert_with(|| self.schedule(key, since));
            self.bill(
                &mut batch,
                account,
                self.ledger.charges(account),
                schedule,
                since,
            );
        }
        batch.into_lines(self.now)
    }

    /// Returns the credits and charges that follow from replacing the ledger's rates. A corrected usual rate undoes no
    /// waiver, and only ever lowers the charges of somebody who has left.
    pub(crate) fn after_change(&self, only: Option<SeatId>) -> Vec<Line> {
        let today = self.offset.day_of(self.now);
        let mut schedules = BTreeMap::new();
        let mut credits = Batch::default();
        let mut new = Batch::default();
        let mut accounts = BTreeSet::from_iter(only);
        if only.is_none() {
            accounts.extend(self.group.state.seats.iter().map(|seat| seat.seat));
            accounts.extend(self.without_seats());
            accounts.retain(|account| !self.has_moved(*account));
        }
        for account in accounts {
            let key = self.rates.key(account);
            let changed = schedules.entry(key).or_insert_with(|| {
                let day = self.rates.first_difference(&self.ledger.rates, key)?;
                (day <= today).then(|| (day, self.schedule(key, self.offset.start_of(day))))
            });
            let Some((day, schedule)) = changed else {
                continue;
            };
            let mut charges = self.ledger.charges(account);
            let has_left = only.is_none() && self.left_at(account) <= self.now;
            for charge in &mut charges {
                let period = charge.period;
                match amount_for(schedule, period) {
                    _ if charge.is_agreed && only.is_none() => {}
                    Some(_) if charge.is_own && only.is_none() => {}
                    Some(amount) if has_left && amount < charge.amount => {
                        let event = Event::Changed {
                            period,
                            is_own: false,
                        };
                        credits.add(account, event, amount - charge.amount);
                    }
                    _ if has_left => {}
                    _ => cut(&mut credits, account, charge, *day),
                }
            }
            if has_left {
                continue;
            }
            self.bill(
                &mut new,
                account,
                charges,
                schedule,
                self.offset.start_of(*day),
            );
        }
        [credits.into_lines(self.now), new.into_lines(self.now)].concat()
    }

    fn schedule(&self, key: Option<SeatId>, since: u64) -> Schedule<'a> {
        let today = self.offset.day_of(self.now);
        let since = self.offset.day_of(since);
        let mut schedule = Schedule::new();
        for stretch in self.rates.stretches(key) {
            if stretch.days.first <= today && stretch.days.end > since {
                let begun = stretch
                    .charges()
                    .take_while(|(period, _)| period.first <= today);
                schedule.push((
                    stretch,
                    begun.filter(|(period, _)| period.end > since).collect(),
                ));
            }
        }
        schedule
    }

    fn bill(
        &self,
        batch: &mut Batch,
        account: SeatId,
        mut charges: Vec<Charge>,
        schedule: &Schedule<'_>,
        since: u64,
    ) {
        let left_at = self.left_at(account);
        let today = self.offset.day_of(self.now);
        for (stretch, periods) in schedule {
            let from = stretch.days.first;
            if (since + 1..left_at).contains(&self.offset.start_of(from)) {
                for charge in charges.iter_mut().filter(|charge| {
                    charge.period.first < from && (stretch.is_own || !charge.is_agreed)
                }) {
                    cut(batch, account, charge, from);
                }
            }
            for &(whole, amount) in periods {
                let (period, amount) = if stretch.is_own {
                    (whole, amount)
                } else {
                    without_agreed(whole, amount, &charges)
                };
                if period.first > today || period.first >= whole.end.min(stretch.days.end) {
                    continue;
                }
                let start = self.offset.start_of(period.first).max(since);
                let end = self.offset.start_of(period.end.min(stretch.days.end));
                let is_charged = charges.iter().any(|charge| {
                    charge.period.first == period.first && charge.period.end > period.first
                });
                let was_charged = charges
                    .iter()
                    .any(|charge| charge.period.end == period.first);
                if !is_charged
                    && start < left_at
                    && self.owes(account, stretch, start..end, was_charged)
                    && (stretch.is_own || !self.was_charged_before_leaving(account, period))
                {
                    let is_own = stretch.is_own;
                    batch.add(account, Event::Charge { period, is_own }, amount);
                    charges.push(Charge {
                        period,
                        amount,
                        is_own,
                        is_agreed: false,
                    });
                }
            }
        }
    }

    /// Somebody who leaves and comes back gets a new account, but owes a period only once.
    fn was_charged_before_leaving(&self, account: SeatId, period: Period) -> bool {
        let seats = &self.group.state.seats;
        let keys = seats
            .get(account)
            .map(|seat| seat.holder.keys())
            .unwrap_or_default();
        let all = keys.into_iter().flat_map(|key| seats.with_key(key));
        all.filter(|seat| seat.seat < account)
            .flat_map(|seat| self.ledger.charges(seat.seat))
            .any(|charge| charge.period == period)
    }

    /// Returns the Unix time at which a membership or an invitation ends.
    fn left_at(&self, account: SeatId) -> u64 {
        // A co-op stays a member while it waits for its next delegate.
        let is_member = self
            .entry(account)
            .is_some_and(|entry| entry.is_member() && entry.seat.is_none());
        if let Some(batch) = self
            .ledger
            .succession
            .invitation(account)
            .filter(|_| !is_member)
        {
            return batch.until;
        }
        let Some(entry) = self.entry(account) else {
            return 0;
        };
        if entry.has_been_member() {
            entry.left_at.unwrap_or(u64::MAX)
        } else {
            entry.invited_until(self.group)
        }
    }

    /// Returns what somebody without a seat would have been charged for past periods, had she been a member since she was
    /// invited.
    pub(crate) fn missed(&self, account: SeatId) -> i64 {
        let Some((entry, billed_at)) = self.entry(account).zip(self.ledger.billed_at) else {
            return 0;
        };
        let mut total = 0_i64;
        for (stretch, periods) in self.schedule(self.rates.key(account), entry.since) {
            // Her own rate is charged anyway for the time since the last billing.
            let until = if stretch.is_own { billed_at } else { self.now };
            let applies =
                stretch.is_own || stretch.rate.is_some_and(|rate| self.covers(rate, &entry));
            for (period, amount) in periods.into_iter().filter(|_| applies) {
                let end = period.end.min(stretch.days.end);
                let time = self.offset.start_of(period.first)..self.offset.start_of(end);
                if time.end <= until && !self.has_charge_in(account, &time) {
                    total = total.saturating_add(amount - period.part_from(end, amount));
                }
            }
        }
        total
    }

    /// Whether a usual rate applies to a member without a seat.
    fn covers(&self, rate: &DuesRate, entry: &Entry<'_>) -> bool {
        entry.standing.is_core() || !(rate.voters_only || self.group.is_federation())
    }

    fn has_charge_in(&self, account: SeatId, time: &Range<u64>) -> bool {
        self.ledger.charges(account).iter().any(|charge| {
            self.offset.start_of(charge.period.first) < time.end
                && time.start < self.offset.start_of(charge.period.end)
        })
    }

    /// Somebody who joins during a period owes the whole of it. A member's own rate also applies before they joined.
    fn owes(
        &self,
        account: SeatId,
        stretch: &Stretch<'_>,
        time: Range<u64>,
        was_charged: bool,
    ) -> bool {
        let Some((entry, rate)) = self.entry(account).zip(stretch.rate) else {
            return stretch.is_own;
        };
        if entry.was_ended_throughout(&time) {
            return false;
        }
        if stretch.is_own {
            let was_away = entry.periods.len() > 1
                && entry.since < time.end
                && !entry.was_member_during(&time);
            return !was_away;
        }
        // Release 0.1.2 charged founding members before the list had them. A corrected rate replaces those charges.
        let was_member = entry.was_member_during(&time)
            || entry.is_from_older_list && self.has_charge_in(account, &time);
        let Some(seat) = entry.seat else {
            return was_member && entry.has_been_member() && self.covers(rate, &entry);
        };
        if self.group.is_federation() {
            let first = self.entry(self.ledger.succession.first(account));
            return first.unwrap_or(entry).since < time.end && stands_for_coop(self.group, seat);
        }
        was_member
            && (!seat.holder.is_group() || rate.groups_too && has_joined(seat))
            && (!rate.voters_only || self.has_voted(seat, &time, was_charged))
    }

    fn has_voted(&self, seat: &SeatView, time: &Range<u64>, was_charged: bool) -> bool {
        let Some(changes) = self.standings.get(&seat.seat) else {
            return seat.standing.is_core();
        };
        let at_start = match changes.iter().rfind(|(at, _)| *at <= time.start) {
            Some((_, votes)) => *votes,
            // The chain doesn't keep the first standing. The previous period's charge shows it.
            None => was_charged && changes.first().is_some_and(|(_, votes)| !votes),
        };
        at_start
            || changes
                .iter()
                .any(|(at, votes)| *votes && time.contains(at))
    }
}
