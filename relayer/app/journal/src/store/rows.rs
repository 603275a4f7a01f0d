//! Converts a group's state to and from stored rows.
//!
//! Lists that grow with the group have rows of their own, so that a change rewrites only what it affects:
//!
//! | Row | Contents |
//! |---|---|
//! | `seats/3`, `keys/3` | Chunk 3 of the seats, and their recovery plans |
//! | `ballots/7/3`, `box_ballots/7/3` | Those seats' ballots on proposal 7 |
//! | `electorate/7` | The seats that can vote on proposal 7 |
//! | `delegations` | All delegations |
//!
//! The rows only copy the chain. Those of another layout have another stamp, so the group is read again and they are
//! replaced.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;
use std::sync::Arc;

use folkmoot_api::msg::{KeysView, SeatView};
use folkmoot_protocol::seats::{OfSeat, SeatMap, chunk_number};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::seats_row::{FullRow, SeatsRow};
use crate::error::JournalError;
use crate::model::seats::{SeatSet, Seats};
use crate::model::state::{About, Books, Proposal, State};
use crate::store::{Row, Store};

/// The row that records when the others were read.
pub(crate) const STAMP: &str = "stamp/2";
/// The body of a chunk that has lost all its entries. It means the same as a missing row.
pub(crate) const EMPTY_CHUNK: &str = "[]";
const ABOUT: &str = "about";
const DELEGATIONS: &str = "delegations";
const SEATS: &str = "seats";
const KEYS: &str = "keys";
const PROPOSALS: &str = "proposals";
const ELECTORATE: &str = "electorate";
const BALLOTS: &str = "ballots";
const BOX_BALLOTS: &str = "box_ballots";

type Written<T = ()> = Result<T, serde_json::Error>;

/// The point at which a state was read. The state reflects everything up to here, and possibly later changes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Stamp {
    /// The position of the journal's last event.
    pub(crate) position: u64,
    /// The chain time, in Unix seconds.
    pub(crate) at: u64,
}

/// Returns the rows that changed since `before`, or all rows if there is no earlier state.
pub(crate) fn rows(state: &State, before: Option<&State>, stamp: Stamp) -> Written<Vec<Row>> {
    let mut writer = Writer::default();
    writer.part(STAMP, &stamp, None)?;
    writer.about(&state.about, before.map(|old| &old.about))?;
    writer.part(
        SEATS,
        &SeatsRow::of(state),
        before.map(SeatsRow::of).as_ref(),
    )?;
    writer.seats(&state.seats, before.map(|old| &old.seats))?;
    writer.part("treasury", &state.treasury, before.map(|old| &old.treasury))?;
    writer.part("notices", &state.notices, before.map(|old| &old.notices))?;
    let unreadable_before = before.map(|old| &old.unreadable);
    writer.part("unreadable", &state.unreadable, unreadable_before)?;
    for (id, proposal) in &state.proposals {
        writer.proposal(proposal, before.and_then(|old| old.proposals.get(id)))?;
    }
    Ok(writer.rows)
}

/// Collects the rows of the parts that differ from their earlier values.
#[derive(Default)]
struct Writer {
    rows: Vec<Row>,
}

impl Writer {
    fn part<T: Serialize + Eq + ?Sized>(
        &mut self,
        name: &str,
        now: &T,
        before: Option<&T>,
    ) -> Written {
        if before != Some(now) {
            self.rows.push(Row {
                part: name.to_owned(),
                body: serde_json::to_string(now)?,
            });
        }
        Ok(())
    }

    fn about(&mut self, now: &Arc<About>, before: Option<&Arc<About>>) -> Written {
        if before == Some(now) {
            return Ok(());
        }
        let details_before = before.map(|old| without_delegations(old));
        self.part(ABOUT, &without_delegations(now), details_before.as_ref())?;
        self.part(
            DELEGATIONS,
            &now.delegations,
            before.map(|old| &old.delegations),
        )
    }

    fn seats(&mut self, now: &Arc<Seats>, before: Option<&Arc<Seats>>) -> Written {
        if before.is_some_and(|old| Arc::ptr_eq(old, now)) {
            return Ok(());
        }
        self.map(SEATS, now.table.map(), before.map(|old| old.table.map()))?;
        self.map(KEYS, now.keys.map(), before.map(|old| old.keys.map()))
    }

    fn map<T: Serialize + Eq>(
        &mut self,
        name: &str,
        now: &SeatMap<T>,
        before: Option<&SeatMap<T>>,
    ) -> Written {
        for number in now.changed_chunks(before.unwrap_or(&SeatMap::default())) {
            self.part(&format!("{name}/{number}"), now.chunk(number), None)?;
        }
        Ok(())
    }

    fn proposal(&mut self, now: &Arc<Proposal>, before: Option<&Arc<Proposal>>) -> Written {
        if before.is_some_and(|old| Arc::ptr_eq(old, now)) {
            return Ok(());
        }
        let id = now.view.proposal;
        let details_before = before.map(|old| without_lists(old));
        self.part(
            &format!("{PROPOSALS}/{id}"),
            &without_lists(now),
            details_before.as_ref(),
        )?;
        let ranges_before = before.map(|old| &old.electorate.ranges);
        self.part(
            &format!("{ELECTORATE}/{id}"),
            &now.electorate.ranges,
            ranges_before,
        )?;
        let ballots_before = before.map(|old| old.ballots.as_slice()).unwrap_or_default();
        self.list(&format!("{BALLOTS}/{id}"), &now.ballots, ballots_before)?;
        let box_before = before.map(|old| old.box_ballots()).unwrap_or_default();
        self.list(
            &format!("{BOX_BALLOTS}/{id}"),
            now.box_ballots(),
            box_before,
        )
    }

    /// Takes lists that are sorted by seat.
    fn list<T: Serialize + Eq + OfSeat>(&mut self, name: &str, now: &[T], before: &[T]) -> Written {
        let now = chunks_of(now);
        let before = chunks_of(before);
        for number in now.keys().chain(before.keys()).collect::<BTreeSet<_>>() {
            let chunk = now.get(number).copied().unwrap_or_default();
            if before.get(number) != Some(&chunk) {
                self.part(&format!("{name}/{number}"), chunk, None)?;
            }
        }
        Ok(())
    }
}

fn chunks_of<T: OfSeat>(sorted: &[T]) -> BTreeMap<u32, &[T]> {
    let number = |record: &T| chunk_number(record.seat());
    sorted
        .chunk_by(|record, next| number(record) == number(next))
        .filter_map(|chunk| Some((number(chunk.first()?), chunk)))
        .collect()
}

fn without_delegations(about: &About) -> About {
    About {
        group: about.group.clone(),
        charter: about.charter.clone(),
        earlier_charters: about.earlier_charters.clone(),
        uplinks: about.uplinks.clone(),
        houses: about.houses.clone(),
        reviewed: about.reviewed.clone(),
        subgroups: about.subgroups.clone(),
        representatives: about.representatives.clone(),
        roles: about.roles.clone(),
        delegations: Vec::new(),
        documents: about.documents.clone(),
    }
}

fn without_lists(proposal: &Proposal) -> Proposal {
    let mut vote = proposal.vote.clone();
    if let Some(in_box) = vote.as_mut().and_then(|vote| vote.in_box.as_mut()) {
        in_box.ballots.clear();
    }
    Proposal {
        view: proposal.view.clone(),
        content: proposal.content.clone(),
        versions: proposal.versions.clone(),
        electorate: SeatSet { ranges: Vec::new() },
        vote,
        rule: proposal.rule.clone(),
        ballots: Vec::new(),
        objections: proposal.objections.clone(),
        asks: proposal.asks.clone(),
        receipt: proposal.receipt.clone(),
    }
}

/// A state as the store had it.
pub(crate) struct Stored {
    pub(crate) state: State,
    pub(crate) stamp: Stamp,
}

/// Decodes a state. Returns `None` if a row is missing or has another format, and the group is then read again.
///
/// Each proposal goes through `shrink` before the next is parsed, so that a long history is never fully in memory.
pub(crate) fn state(rows: Vec<Row>, mut shrink: impl FnMut(&mut Arc<Proposal>)) -> Option<Stored> {
    let mut parts = Parts::of(rows);
    let stamp = parts.take(STAMP)?;
    let mut proposals = BTreeMap::new();
    for body in parts.take_under(PROPOSALS) {
        let mut proposal = Arc::new(parts.proposal(&body)?);
        shrink(&mut proposal);
        proposals.insert(proposal.view.proposal, proposal);
    }
    let mut row = parts.take::<SeatsRow>(SEATS)?.into_full();
    let state = State {
        about: Arc::new(parts.about()?),
        seats: Arc::new(parts.seats(&mut row)?),
        bylaws: row.bylaws,
        governance: row.governance,
        books: Arc::new(Books {
            joint_books: row.joint_books,
            accounts: row.accounts,
            funding: row.funding,
        }),
        treasury: parts.take("treasury")?,
        notices: parts.take("notices")?,
        proposals,
        unreadable: parts.take("unreadable")?,
    };
    Some(Stored { state, stamp })
}

/// The rows that haven't been decoded yet, by name.
struct Parts(BTreeMap<String, String>);

impl Parts {
    fn of(rows: Vec<Row>) -> Self {
        Self(rows.into_iter().map(|row| (row.part, row.body)).collect())
    }

    fn take<T: DeserializeOwned>(&mut self, name: &str) -> Option<T> {
        serde_json::from_slice(self.0.remove(name)?.as_bytes()).ok()
    }

    /// Replaces `value` if it has a row. Returns `None` if that row can't be decoded.
    fn take_into<T: DeserializeOwned>(&mut self, name: &str, value: &mut T) -> Option<()> {
        if self.0.contains_key(name) {
            *value = self.take(name)?;
        }
        Some(())
    }

    /// Returns the bodies of the rows whose names start with `name/`.
    fn take_under(&mut self, name: &str) -> Vec<String> {
        // `0` is the character after `/`.
        let names = format!("{name}/")..format!("{name}0");
        let found = self.0.extract_if(names, |_, _| true);
        found.map(|(_, body)| body).collect()
    }

    /// Adds the records of a list's chunks to `list`.
    fn take_chunks<T: DeserializeOwned + OfSeat>(
        &mut self,
        name: &str,
        list: &mut Vec<T>,
    ) -> Option<()> {
        for body in self.take_under(name) {
            list.extend(serde_json::from_slice::<Vec<T>>(body.as_bytes()).ok()?);
        }
        list.sort_unstable_by_key(T::seat);
        Some(())
    }

    fn about(&mut self) -> Option<About> {
        let mut about: About = self.take(ABOUT)?;
        self.take_into(DELEGATIONS, &mut about.delegations)?;
        Some(about)
    }

    fn seats(&mut self, row: &mut FullRow) -> Option<Seats> {
        let mut seats = Seats {
            departures: take(&mut row.departures),
            batches: take(&mut row.batches),
            silent: take(&mut row.silent),
            ..Vec::new().into()
        };
        for body in self.take_under(SEATS) {
            for seat in serde_json::from_slice::<Vec<SeatView>>(body.as_bytes()).ok()? {
                seats.table.put(seat);
            }
        }
        for body in self.take_under(KEYS) {
            for keys in serde_json::from_slice::<Vec<KeysView>>(body.as_bytes()).ok()? {
                seats.keys.put(keys);
            }
        }
        Some(seats)
    }

    fn proposal(&mut self, body: &str) -> Option<Proposal> {
        let mut proposal: Proposal = serde_json::from_slice(body.as_bytes()).ok()?;
        let id = proposal.view.proposal;
        self.take_into(
            &format!("{ELECTORATE}/{id}"),
            &mut proposal.electorate.ranges,
        )?;
        self.take_chunks(&format!("{BALLOTS}/{id}"), &mut proposal.ballots)?;
        let vote = proposal.vote.as_mut();
        if let Some(in_box) = vote.and_then(|vote| vote.in_box.as_mut()) {
            self.take_chunks(&format!("{BOX_BALLOTS}/{id}"), &mut in_box.ballots)?;
        }
        Some(proposal)
    }
}

impl About {
    /// Loads a group's details as the journal last stored them, without querying a node. Returns `None` if there are
    /// none.
    ///
    /// # Errors
    /// The database is unreachable.
    pub async fn kept(store: &dyn Store, group: &str) -> Result<Option<Arc<Self>>, JournalError> {
        Ok(Parts::of(store.rows(group).await?).about().map(Arc::new))
    }
}
