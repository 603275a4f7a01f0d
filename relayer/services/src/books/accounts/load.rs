//! Brings a group's ledger up to date, and writes the lines that have fallen due. It checks no permission.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use serde::de::IgnoredAny;

use super::billing::Billing;
use super::cache::Cached;
use super::effects::Effects;
use super::ledger::Ledger;
use super::line::{Event, Line};
use super::opening::{self, ReleasedPlan};
use super::types::Fund;
use super::{reading, store};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::people::invited;
use crate::base::people::succession::Succession;
use crate::base::register::{Reference, Register};
use crate::books::common::access::denom;
use crate::books::common::second_member::Endorsements;
use crate::books::common::store::Setting;
use crate::books::ledger::movements::{self, positioned};
use crate::books::obligations::transfers;

/// How often the lines are computed again because another process has written first.
const MAX_CONFLICTS: usize = 5;

impl Cached {
    /// Whether anything that has been added up has changed since.
    fn is_outdated(&self, group: &Group, register: &Arc<Register>) -> bool {
        let (count, last) = &self.read;
        if movements::get(group, count.wrapping_sub(1)) != last.as_ref() {
            return true;
        }
        let has_arrived =
            |reference: &Reference| register.record::<IgnoredAny>(*reference).is_some();
        if !self.register.ptr_eq(&Arc::downgrade(register)) && self.missing.iter().any(has_arrived)
        {
            return true;
        }
        if self.has_billed_seats(group) {
            return false;
        }
        let mut claims = BTreeMap::new();
        self.ledger.succession != Succession::of(group)
            || self.ledger.aliases.iter().any(|(number, account)| {
                let (batch, place) = invited::invitation(*number).unwrap_or_default();
                let claims = claims.entry(batch).or_insert_with(|| group.claims(batch));
                claims.get(&place).unwrap_or(number) != account
            })
    }

    fn has_billed_seats(&self, group: &Group) -> bool {
        self.seats.ptr_eq(&Arc::downgrade(&group.state.seats))
    }

    fn read_movements(&mut self, group: &Group, register: &Arc<Register>) {
        let count = movements::count(group);
        for (movement, position) in positioned(group, self.read.0..count) {
            if movement.coin.denom != self.denom {
                continue;
            }
            let ledger = Arc::make_mut(&mut self.ledger);
            let reading = reading::read(group, register, position);
            self.missing.extend(reading.missing);
            if let Some(id) = &reading.reverses {
                ledger.reverse(id);
            }
            for item in reading.items {
                ledger.add_item(group, item);
            }
        }
        self.read = (count, movements::before(group, count).last().cloned());
        self.register = Arc::downgrade(register);
    }

    /// Adds the new rows and movements. A request with an older view of the chain leaves the movements alone.
    async fn refresh(
        &mut self,
        cx: Context<'_>,
        group: &Group,
        revision: i64,
    ) -> Result<(), Error> {
        let address = group.address();
        let denom = denom(cx, group).unwrap_or_default();
        let register = match cx.readable.get(address) {
            Some(register) => Arc::clone(register),
            None => cx.registers.load_settled(cx.db, cx.chain, address).await?,
        };
        let payer = store::payer(address);
        let mut rows = Vec::new();
        if revision > self.ledger.revision {
            rows =
                transfers::changed(cx.db.readers(), &payer, self.ledger.revision, revision).await?;
        }
        let is_rewritten = revision < self.ledger.revision
            || rows
                .first()
                .is_some_and(|row| row.number < self.ledger.next_number());
        let is_current = cx.chain.position >= self.position;
        if is_rewritten || denom != self.denom || is_current && self.is_outdated(group, &register) {
            rows = transfers::changed(cx.db.readers(), &payer, 0, revision).await?;
            *self = Self {
                denom,
                ..Self::default()
            };
            Arc::make_mut(&mut self.ledger).succession = Succession::of(group);
        }
        if revision != self.ledger.revision {
            let ledger = Arc::make_mut(&mut self.ledger);
            ledger.revision = revision;
            for line in rows.iter().filter_map(Line::from_row) {
                ledger.add_line(group, line);
            }
        }
        if cx.chain.position >= self.position {
            self.position = cx.chain.position;
            self.read_movements(group, &register);
        }
        Ok(())
    }

    fn due_charges(&mut self, group: &Group, now: u64) -> Vec<Line> {
        let ledger = &self.ledger;
        let today = ledger.offset.day_of(now);
        let first = match self.billed.filter(|(day, _)| *day == today) {
            Some(_) if self.has_billed_seats(group) => return Vec::new(),
            Some((_, next)) => next,
            None => {
                self.next_check = 0;
                SeatId(0)
            }
        };
        if ledger.has_dues() {
            let mut lines =
                Billing::new(group, ledger, &ledger.rates, ledger.offset, now).due(first);
            if !lines.is_empty() {
                lines.push(Line::new(Event::Billed(ledger.offset), now));
                return lines;
            }
        }
        let last = group.state.seats.iter().next_back();
        self.billed = Some((today, last.map_or(SeatId(0), |seat| seat.seat.next())));
        self.seats = Arc::downgrade(&group.state.seats);
        Vec::new()
    }

    /// Returns the lines of the first waiting correction that has been agreed. It lapses if it no longer fits the books.
    async fn agreed_correction(
        &mut self,
        cx: Context<'_>,
        group: &Group,
    ) -> Result<Vec<Line>, Error> {
        if cx.now() < self.next_check {
            return Ok(Vec::new());
        }
        let ledger: &Ledger = &self.ledger;
        let mut next_check = u64::MAX;
        for index in ledger.waiting.values() {
            let request = &ledger.lines[*index];
            let endorsements = Endorsements::load(cx, group, &request.subject()).await?;
            if let Event::Requested { change, .. } = &request.event
                && endorsements.is_agreed()
            {
                let effects = Effects { cx, group, ledger }.of(change, request.by, &request.reason);
                let answer = Event::Answered {
                    request: request.number,
                    is_applied: effects.is_ok(),
                };
                let mut lines = effects.unwrap_or_default();
                lines.push(Line::new(answer, cx.now()).for_account(request.by));
                return Ok(lines);
            }
            next_check = next_check.min(endorsements.agreed_at().unwrap_or(u64::MAX));
        }
        self.next_check = next_check;
        Ok(Vec::new())
    }

    async fn due_lines(&mut self, cx: Context<'_>, group: &Group) -> Result<Vec<Line>, Error> {
        if !self.ledger.has_dues() {
            let plan: Option<ReleasedPlan> = Setting::Dues.load(cx.db, group.address()).await?;
            if let Some(plan) = plan {
                return Ok(opening::migrate(cx, group, &self.ledger, &plan));
            }
        }
        if cx.chain.position < self.position {
            return Ok(Vec::new());
        }
        let charges = self.due_charges(group, cx.now());
        match charges.is_empty() {
            true => self.agreed_correction(cx, group).await,
            false => Ok(charges),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    /// Gives an empty ledger for a group without dues or share capital, and reads none of its books.
    Balances,
    Payments,
    /// Applies the corrections that have just been agreed, and fails if a due line can't be written.
    Change,
}

async fn update(cx: Context<'_>, group: &Group, purpose: Purpose) -> Result<Arc<Ledger>, Error> {
    let address = group.address();
    let slot = cx.ledgers().accounts.of(group);
    let mut cached = slot.lock().await;
    if purpose == Purpose::Change {
        cached.next_check = 0;
    }
    let mut conflicts = 0;
    while conflicts < MAX_CONFLICTS {
        let known = cached.ledger.revision;
        let revision = transfers::latest_revision(cx.db, &store::payer(address), known).await?;
        if revision == 0
            && purpose == Purpose::Balances
            && !store::has_released_plan(cx.db, address).await?
        {
            return Ok(Arc::default());
        }
        cached.refresh(cx, group, revision).await?;
        let lines = cached.due_lines(cx, group).await?;
        if lines.is_empty() {
            return Ok(Arc::clone(&cached.ledger));
        }
        match store::append(cx.db, address, &cached.ledger, &lines).await {
            Ok(is_stored) => conflicts += usize::from(!is_stored),
            Err(error) if purpose == Purpose::Change => return Err(error.into()),
            // Members can still read while the database refuses writes. The next request tries again.
            Err(error) => {
                tracing::warn!(%error, group = address, "dues couldn't be written");
                let mut unsaved = Ledger::clone(&cached.ledger);
                for line in lines {
                    unsaved.add_line(group, line);
                }
                return Ok(Arc::new(unsaved));
            }
        }
    }
    Err(Error::try_later())
}

pub(super) async fn load(
    cx: Context<'_>,
    group: &Group,
    purpose: Purpose,
) -> Result<Arc<Ledger>, Error> {
    Box::pin(update(cx, group.on_chain(), purpose)).await
}

/// Returns the share capital in each item of the books, by its movement's index and its place. A repayment is negative.
pub(in crate::books) async fn capital_in(
    cx: Context<'_>,
    group: &Group,
) -> Result<HashMap<(usize, usize), i64>, Error> {
    let ledger = load(cx, group, Purpose::Balances).await?;
    let mut all: HashMap<_, i64> = HashMap::new();
    for index in &ledger.capital_items {
        let item = &ledger.items[*index];
        for part in ledger.parts(item) {
            if part.fund == Fund::Capital {
                let sum = all.entry(item.position).or_default();
                *sum = sum.saturating_add(part.amount);
            }
        }
    }
    Ok(all)
}
