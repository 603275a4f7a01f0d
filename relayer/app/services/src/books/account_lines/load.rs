//! Brings a group's ledger up to date, and writes the lines that have fallen due. It checks no permission.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use folkmoot_journal::{Group, Movement, Seats};
use folkmoot_rules::SeatId;
use jiff::civil::Date;
use serde::de::IgnoredAny;

use super::billing::Billing;
use super::effects::Effects;
use super::ledger::Ledger;
use super::line::{Event, Line};
use super::listed_amounts::due_drafts;
use super::{newcomers, reading, store};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::people::succession::Succession;
use crate::base::register::members::{ListIndex, MemberList};
use crate::base::register::{Reference, Register};
use crate::books::common::access::denom;
use crate::books::common::second_member::Endorsements;
use crate::books::history::movements::{self, positioned};

/// How often the lines are computed again because another process has written first.
const MAX_CONFLICTS: usize = 5;

impl Cached {
    /// Whether anything that has been added up has changed since.
    fn is_outdated(&self, group: &Group, register: &Arc<Register>, list: &Arc<ListIndex>) -> bool {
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
        let ledger = &self.ledger;
        if Arc::ptr_eq(&ledger.list, list) {
            return false;
        }
        let mut aliases = ledger.aliases.iter();
        ledger.succession != Succession::of(group)
            || ledger.list.detached != list.detached
            || aliases.any(|(number, account)| list.current(*number) != *account)
    }

    /// Everybody is billed again if the list has changed in more than its seats.
    fn follow_list(&mut self, list: Arc<ListIndex>) {
        if !list.has_same_people(&self.ledger.list) {
            self.billed = None;
            Arc::make_mut(&mut self.ledger).derived = Arc::default();
        }
        if !Arc::ptr_eq(&self.ledger.list, &list) {
            Arc::make_mut(&mut self.ledger).list = list;
        }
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
                ledger.add_item(item);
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

        let mut rows = Vec::new();
        if revision > self.ledger.revision {
            rows = store::changed(cx.db.readers(), address, self.ledger.revision, revision).await?;
        }
        let is_rewritten = revision < self.ledger.revision
            || rows
                .first()
                .is_some_and(|row| row.number < self.ledger.next_number());
        let is_current = cx.chain.position >= self.position;
        let list = MemberList::of(cx, group).index;
        if is_rewritten
            || denom != self.denom
            || is_current && self.is_outdated(group, &register, &list)
        {
            rows = store::changed(cx.db.readers(), address, 0, revision).await?;
            *self = Self {
                denom,
                ..Self::default()
            };
            Arc::make_mut(&mut self.ledger).succession = Succession::of(group);
        }
        if cx.chain.position >= self.position {
            self.follow_list(list);
        }
        if revision != self.ledger.revision {
            let (lines, last_unreadable) = store::parse(cx.db, address, &rows).await;
            let ledger = Arc::make_mut(&mut self.ledger);
            ledger.revision = revision;
            ledger.last_unreadable = ledger.last_unreadable.max(last_unreadable);
            for line in lines {
                ledger.add_line(line);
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
            let suspensions = newcomers::suspensions(group, ledger, &lines, now);
            if !suspensions.is_empty() {
                return suspensions;
            }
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
            // The unreadable line may say that the correction has been applied.
            if Some(request.number) < ledger.last_unreadable {
                continue;
            }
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
        if cx.chain.position < self.position {
            return Ok(Vec::new());
        }
        if self.billed.is_none() {
            let drafts = due_drafts(&self.ledger, cx.now());
            if !drafts.is_empty() {
                return Ok(drafts);
            }
        }
        let charges = self.due_charges(group, cx.now());
        if charges.is_empty() {
            self.agreed_correction(cx, group).await
        } else {
            Ok(charges)
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Gives an empty ledger for a group without dues or share capital, and reads none of its books.
    Balances,
    Payments,
    /// Applies the corrections that have just been agreed, and fails if a due line can't be written.
    Change,
}

async fn update(cx: Context<'_>, group: &Group, purpose: Purpose) -> Result<Arc<Ledger>, Error> {
    let address = group.address();
    let slot = cx.caches.get::<AccountsCache>().of(group);
    let mut cached = slot.lock().await;
    if purpose == Purpose::Change {
        cached.next_check = 0;
    }
    let has_listed_figures = !MemberList::of(cx, group).index.figures().is_empty();
    let mut conflicts = 0;
    while conflicts < MAX_CONFLICTS {
        let known = cached.ledger.revision;
        let revision = store::latest_revision(cx.db, address, known).await?;
        if revision == 0 && purpose == Purpose::Balances && !has_listed_figures {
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
                    unsaved.add_line(line);
                }
                return Ok(Arc::new(unsaved));
            }
        }
    }
    Err(Error::try_later())
}

pub(crate) async fn load(
    cx: Context<'_>,
    group: &Group,
    purpose: Purpose,
) -> Result<Arc<Ledger>, Error> {
    Box::pin(update(cx, group.on_chain(), purpose)).await
}

#[derive(Default)]
pub(crate) struct AccountsCache(Mutex<HashMap<String, Arc<tokio::sync::Mutex<Cached>>>>);

impl AccountsCache {
    pub(crate) fn of(&self, group: &Group) -> Arc<tokio::sync::Mutex<Cached>> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(all.entry(group.address().to_owned()).or_default())
    }
}

#[derive(Default)]
pub(crate) struct Cached {
    pub(crate) ledger: Arc<Ledger>,
    pub(crate) denom: String,
    /// The journal's position when the movements were last read.
    pub(crate) position: u64,
    /// The number of movements that have been read, and the last of them.
    pub(crate) read: (usize, Option<Movement>),
    /// The records that the register lacked.
    pub(crate) missing: Vec<Reference>,
    pub(crate) register: Weak<Register>,
    /// The members at the last billing.
    pub(crate) seats: Weak<Seats>,
    /// The day of the last billing, and the number of the next member.
    pub(crate) billed: Option<(Date, SeatId)>,
    /// The Unix time at which the waiting corrections are checked again.
    pub(crate) next_check: u64,
}
