//! Shows a member who on a batch's list has joined, and whose link works.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_api::invitation::Batch;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::keys::Seed;
use super::mailings::Running;
use super::roster::{Delivery, Entry, Progress};
use super::routes::{BatchCounts, BatchSummary, InvitationStatus, InvitedPerson, PeopleQuery};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::mail::Pause;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::people::invitee::{Invitee, Outcome, raise_version};
use crate::base::permissions::Operation;
use crate::base::query::{Query, simplified};
use crate::base::register::members::{MemberList, Status};

/// A batch that the caller may read, with the state of its links.
pub struct BatchView<'a> {
    pub(super) cx: Context<'a>,
    pub group: &'a Group,
    pub batch: &'a Batch,
    pub is_open: bool,
    /// Whether the caller may send the links, and see the addresses.
    pub may_send: bool,
    pub(super) progress: Arc<Progress>,
    running: Running,
    /// The places of the people who are no longer members.
    ended: Vec<u32>,
}

/// Returns a page of a group's batches, oldest first.
pub fn batches(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<BatchSummary>, Error> {
    cx.require(group, Operation::ReadInvitations)?;
    let page = PageRequest::<u32>::new(query)?;
    let all = group.batches().iter();
    let rest = all.filter(|batch| Some(batch.batch) > page.after);
    let found = page.take(rest, |batch| batch.batch);
    Ok(found.map(|batch| summary(batch, group.is_open(batch, cx.now()))))
}

const fn summary(batch: &Batch, is_open: bool) -> BatchSummary {
    BatchSummary {
        batch: batch.batch,
        inviter: batch.spec.inviter,
        count: batch.spec.count,
        joined: batch.claimed,
        voting: batch.spec.voting,
        until: batch.until,
        is_open,
    }
}

fn find(group: &Group, number: u32) -> Result<&Batch, Error> {
    let found = group.batches().iter().find(|batch| batch.batch == number);
    found.ok_or_else(|| Error::missing("batch-unknown"))
}

/// Returns the proposal to end a batch's unused invitations.
pub fn cancel(cx: Context<'_>, group: &Group, number: u32) -> Result<ExecuteMsg, Error> {
    cx.require(group, Operation::ProposeInvitations)?;
    let batch = find(group, number)?.batch;
    let proposal = ProposalSpec {
        title: say!(cx.words, "propose-cancel-invitations"),
        text: Text::None,
        actions: vec![Action::CancelInvitations { batch }],
        parties: Vec::new(),
    };
    Ok(ExecuteMsg::Propose { proposal })
}

/// Counts the people in an open batch whose invitation was neither mailed nor printed. Unlike a [`BatchView`], it reads
/// no names.
pub(crate) async fn count_undelivered(
    cx: Context<'_>,
    group: &Group,
    batch: &Batch,
) -> Result<usize, Error> {
    if batch.revision == 0 {
        return Ok(batch.spec.count as usize);
    }
    cx.require(group, Operation::ReadInvitations)?;
    let on_chain = cx.chain.groups.get(group.address());
    let on_chain = on_chain.ok_or_else(Error::try_later)?;
    // Read first, as in `BatchView::load`.
    let running = cx.invitations().mailings.running(cx.db, cx.clock).await?;
    let totals = cx.invitations().totals(cx.db, on_chain, batch).await?;
    let is_open = group.is_open(batch, cx.now());
    let ended = MemberList::of(cx, group).ended_places(batch.batch);
    let counts = totals.counts(is_open, cx.now(), &running, &ended);
    if counts.sending > 0 {
        // These can fail at any moment.
        cx.mail_hints.note_deadline(cx.now());
    }
    Ok(counts.undelivered)
}

impl<'a> BatchView<'a> {
    pub async fn load(cx: Context<'a>, group: &'a Group, number: u32) -> Result<Self, Error> {
        cx.require(group, Operation::ReadInvitations)?;
        let batch = find(group, number)?;
        let on_chain = cx.chain.groups.get(group.address());
        let on_chain = on_chain.ok_or_else(Error::try_later)?;
        // Read first, or a mailing that ends in between would leave its last links as not sent.
        let running = cx.invitations().mailings.running(cx.db, cx.clock).await?;
        let resolver = cx.resolver();
        let sort_key = |invitee: &Invitee| simplified(&resolver.shown(&invitee.name));
        let progress = cx.invitations().progress(cx.db, on_chain, batch, sort_key);
        let mut view = Self {
            cx,
            group,
            batch,
            is_open: group.is_open(batch, cx.now()),
            may_send: false,
            progress: progress.await?,
            running,
            ended: MemberList::of(cx, group).ended_places(number),
        };
        view.may_send = view.require_inviter().is_ok();
        Ok(view)
    }

    /// Refuses anybody but the inviter of an open batch whose list this site has.
    pub fn require_inviter(&self) -> Result<(), Error> {
        self.cx.require(self.group, Operation::SendInvitations)?;
        let is_inviter = self.cx.member_of(self.group)?.seat == self.batch.spec.inviter;
        if is_inviter && self.is_open && !self.progress.roster.entries.is_empty() {
            Ok(())
        } else {
            Err(Error::forbidden("cannot-send-invitations"))
        }
    }

    pub const fn summary(&self) -> BatchSummary {
        summary(self.batch, self.is_open)
    }

    pub fn counts(&self) -> BatchCounts {
        self.progress
            .counts(self.is_open, self.cx.now(), &self.running, &self.ended)
    }

    /// Returns why the batch's mail is waiting. Only the inviter is told.
    pub fn pause(&self) -> Option<Pause> {
        let mut entries = self.progress.unclaimed.keys();
        let found = entries.find_map(|entry| entry.link.pause(&self.running));
        found.filter(|_| self.may_send)
    }

    /// Returns the entry of somebody who hasn't joined.
    pub(super) fn unclaimed(&self, place: u32) -> Option<Entry> {
        let entry = self.progress.roster.entries.get(&place).copied();
        entry.filter(|_| !self.progress.claims.contains_key(&place))
    }

    pub(super) fn status(&self, place: u32) -> InvitationStatus {
        if self.ended.contains(&place) {
            return InvitationStatus::Revoked;
        }
        self.unclaimed(place)
            .map_or(InvitationStatus::Joined, |entry| {
                entry
                    .link
                    .status(self.is_open, self.cx.now(), &self.running)
            })
    }

    /// Returns the places of the people whose names match a search, by name. The inviter can also give a whole address.
    pub async fn search(&self, typed: &str) -> Result<Vec<u32>, Error> {
        let mut places = self.progress.roster.by_name.clone();
        let query = Query::new(typed);
        if query.is_empty() {
            return Ok(places);
        }
        let list = self.batch.spec.list.to_hex();
        let resolver = self.cx.resolver();
        let address = typed.trim().to_lowercase();
        let mut invitees = Invitee::of_list(self.cx.db, self.group.address(), &list).await?;
        invitees.retain(|invitee| {
            query.matches(&[&self.name_of(&resolver, invitee)])
                || self.may_send && invitee.email.to_lowercase() == address
        });
        let found: HashSet<u32> = invitees.iter().map(|invitee| invitee.place).collect();
        places.retain(|place| found.contains(place));
        Ok(places)
    }

    /// Returns the rows at some places, in the same order.
    pub(super) async fn invitees(&self, places: &[u32]) -> Result<Vec<Invitee>, Error> {
        let list = self.batch.spec.list.to_hex();
        let rows = Invitee::at_places(self.cx.db, self.group.address(), &list, places).await?;
        let mut rows: HashMap<_, _> = rows.into_iter().map(|row| (row.place, row)).collect();
        Ok(places
            .iter()
            .filter_map(|place| rows.remove(place))
            .collect())
    }

    /// Returns the number of the member at a place, unless that person has signed in or is only invited.
    pub fn listed_member(&self, place: u32) -> Option<SeatId> {
        let list = MemberList::of(self.cx, self.group);
        let entry = list.at_place(self.batch.batch, place)?;
        (entry.is_member() && entry.seat.is_none()).then_some(entry.number)
    }

    /// Returns the entry at a place, unless its person is only invited. Its address then gets more than the invitation,
    /// so only a change to the list can replace it.
    pub fn entry_with_notices(&self, place: u32) -> Option<SeatId> {
        let list = MemberList::of(self.cx, self.group);
        let entry = list.at_place(self.batch.batch, place)?;
        (entry.status != Status::Invited).then_some(entry.number)
    }

    /// Everybody appears under their current name.
    fn name_of(&self, resolver: &crate::base::register::Resolver, invitee: &Invitee) -> String {
        let list = MemberList::of(self.cx, self.group);
        let entry = list.at_place(self.batch.batch, invitee.place);
        if let Some(entry) = entry.filter(|entry| entry.seat.is_none() && !entry.name.is_empty()) {
            return entry.name.to_owned();
        }
        let number = self.progress.claims.get(&invitee.place);
        let number = number.filter(|number| !self.group.successions().contains_key(*number));
        let seat = number.and_then(|number| self.group.state.seats.get(*number));
        resolver.shown(seat.map_or(&invitee.name, |seat| &seat.name))
    }

    /// Returns the people at some places, in the same order.
    pub async fn people(&self, places: &[u32]) -> Result<Vec<InvitedPerson>, Error> {
        let invitees = self.invitees(places).await?;
        let resolver = self.cx.resolver();
        let person = |invitee: Invitee| InvitedPerson {
            place: invitee.place,
            name: self.name_of(&resolver, &invitee),
            status: self.status(invitee.place),
            seat: self.progress.claims.get(&invitee.place).copied(),
            email: self.may_send.then_some(invitee.email),
        };
        Ok(invitees.into_iter().map(person).collect())
    }

    pub async fn page_of_people(&self, query: PeopleQuery) -> Result<Paged<InvitedPerson>, Error> {
        let page = PageRequest::<u32>::new(&PageQuery {
            cursor: query.cursor,
            limit: query.limit,
        })?;
        let places = self.search(&query.search.unwrap_or_default()).await?;
        let mut rest = places.into_iter();
        if let Some(after) = page.after
            && !rest.any(|place| place == after)
        {
            let detail =
                format!("cursor must be the `next` of an earlier page, but is \"{after}\"");
            return Err(Error::invalid("malformed").because(detail));
        }
        let Paged { items, next } = page.take(rest, |place| *place);
        let items = self.people(&items).await?;
        Ok(Paged { items, next })
    }

    /// Returns how many unused links the inviter can print from a seed, and how many of those they haven't opened.
    pub fn count_printable(&self, seed: &Seed) -> (usize, usize) {
        let sheet = seed.sheet();
        let mut printable = 0;
        let mut unopened = 0;
        for (entry, count) in &self.progress.unclaimed {
            if let Some((_, delivery)) = entry.link.on_sheet(sheet).filter(|_| self.may_send) {
                printable += count;
                unopened += count * usize::from(delivery == Delivery::AwaitsPrinting);
            }
        }
        (printable, unopened)
    }

    /// Returns the places of the links that come from a seed, by name, or none once all are used. A used link keeps its
    /// position, so that the sheet's parts don't shift while people join.
    pub fn sheet(&self, seed: &Seed) -> Result<Vec<u32>, Error> {
        self.require_inviter()?;
        let (printable, _) = self.count_printable(seed);
        if printable == 0 {
            return Ok(Vec::new());
        }
        let sheet = seed.sheet();
        let roster = &self.progress.roster;
        let mut places = roster.by_name.clone();
        places.retain(|place| {
            let entry = roster.entries.get(place);
            entry.is_some_and(|entry| entry.link.on_sheet(sheet).is_some())
        });
        Ok(places)
    }

    fn on_sheet(&self, place: u32, sheet: u64) -> Option<(u64, Delivery)> {
        self.unclaimed(place)?.link.on_sheet(sheet)
    }

    /// Returns one part of a [sheet](Self::sheet): each person yet to join, and when their link expires.
    pub async fn slips(&self, seed: &Seed, places: &[u32]) -> Result<Vec<(Invitee, u64)>, Error> {
        self.require_inviter()?;
        let sheet = seed.sheet();
        let slip = |invitee: Invitee| {
            let (expires, _) = self.on_sheet(invitee.place, sheet)?;
            Some((invitee, expires.min(self.batch.until)))
        };
        let invitees = self.invitees(places).await?;
        Ok(invitees.into_iter().filter_map(slip).collect())
    }

    /// Records that the inviter has opened one part of a sheet, because the site can't know whether the links reached
    /// a printer. Opening that part again writes nothing.
    pub async fn record_opened(&self, seed: &Seed, places: &[u32]) -> Result<(), Error> {
        self.require_inviter()?;
        let sheet = seed.sheet();
        let mut unopened = places.to_vec();
        unopened.retain(|place| {
            matches!(
                self.on_sheet(*place, sheet),
                Some((_, Delivery::AwaitsPrinting))
            )
        });
        if unopened.is_empty() {
            return Ok(());
        }
        let invitees = self.invitees(&unopened).await?;
        let keys: Vec<_> = invitees
            .iter()
            .map(|invitee| seed.public_key(invitee.place))
            .collect();
        let mut transaction = self.cx.db.begin_write().await?;
        let db = transaction.connection();
        for (invitee, key) in invitees.iter().zip(&keys) {
            invitee.store_outcome(db, key, Outcome::Printed).await?;
        }
        raise_version(db, self.group.address(), &self.batch.spec.list.to_hex()).await?;
        transaction.commit().await?;
        Ok(())
    }
}
