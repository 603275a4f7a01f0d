//! Storage for reviews: this group's overseers, and the records that this group keeps as an overseer of other groups.

use cosmwasm_std::{Order, Storage};
use folkmoot_rules::{Height, Moment, ReviewMode, Seconds};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::limits::{MAX_BARRED, MAX_OPEN_NOTICES};
use crate::msg::{ProposalId, SeatId};
use crate::state::storage::{bound_after, page_size};
use crate::state::table::Table;
use crate::wallet::compact;

const OVERSEERS: Table<&str, OverseerLink> = Table::new("H");
const REVIEWED: Table<&str, ReviewedGroup> = Table::new("J");
const REQUESTS: Table<(&[u8], u64), ReviewRequest> = Table::new("N");
const CONCERNS: Table<(&[u8], u64, u32), Concern> = Table::new("O");
const MISSED_REQUESTS: Table<(u64, u32), Height> = Table::new("K");
const MISSED_RATIFICATIONS: Table<(&[u8], &[u8]), MissedRatifications> = Table::new("Z");

/// A link between an overseer and a group that it reviews, or an offer of such a link.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug)]
pub struct OverseerLink {
    /// The agreed or offered response time.
    pub response_time: Seconds,
    /// The height at which both groups had agreed. `None` for an offer.
    pub since_height: Option<Height>,
}

/// A group that this one reviews as its overseer.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub struct ReviewedGroup {
    pub link: OverseerLink,
    /// The proposals whose review requests were still open at the last check.
    open: Vec<ProposalId>,
    /// The hashes of vetoed content, each with the time until which it is refused, in Unix seconds.
    barred: Vec<([u8; 32], u64)>,
}

/// A review request of a reviewed group's decision.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub struct ReviewRequest {
    /// The kind of review requested.
    pub mode: ReviewMode,
    pub title: String,
    pub content_hash: [u8; 32],
    pub version: u32,
    /// When the review request was accepted.
    pub taken: Moment,
    /// When the review window ends.
    pub ends: Moment,
    /// Whether concerns have extended the window.
    pub extended: bool,
    /// How many concerns are open.
    pub open: u32,
    /// How many seats have raised a concern, including withdrawn ones.
    pub raised: u32,
    /// The mirror that decides on ratification, if the mode needs one.
    pub mirror: Option<ProposalId>,
    /// The veto proposal that holds or held the decision.
    pub veto: Option<ProposalId>,
    /// Whether the review is over: this overseer gave its final answer, or the decision was rescinded.
    pub closed: bool,
}

impl ReviewRequest {
    /// Whether the window is still open. It ends only when both its time and its height have been reached.
    #[must_use]
    pub fn is_window_open(&self, now: Moment) -> bool {
        !self.closed && (now.at < self.ends.at || now.height < self.ends.height)
    }
}

/// A concern about a decision of a reviewed group.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub struct Concern {
    pub text: String,
    /// When the concern was raised, in Unix seconds.
    pub at: u64,
    /// The reviewed group's answer.
    pub answer: Option<String>,
    pub withdrawn: bool,
}

/// How often an overseer has failed to answer a request to ratify the same content.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Copy, Debug)]
pub struct MissedRatifications {
    pub count: u32,
    /// When it last happened, in Unix seconds.
    pub last_at: u64,
    /// The proposal for which it last happened.
    pub last: ProposalId,
}

pub(crate) fn load_overseer(storage: &dyn Storage, group: &str) -> Option<OverseerLink> {
    OVERSEERS.may_load(storage, group)
}

/// Loads the link with an overseer, ignoring offers.
pub(crate) fn load_agreed_overseer(storage: &dyn Storage, group: &str) -> Option<OverseerLink> {
    load_overseer(storage, group).filter(|link| link.since_height.is_some())
}

pub(crate) fn save_overseer(storage: &mut dyn Storage, group: &str, link: OverseerLink) {
    OVERSEERS.save(storage, group, &link);
}

pub(crate) fn remove_overseer(storage: &mut dyn Storage, group: &str) {
    OVERSEERS.remove(storage, group);
}

/// Returns all overseers and offers. Their number is bounded.
pub(crate) fn all_overseers(storage: &dyn Storage) -> Vec<(String, OverseerLink)> {
    OVERSEERS
        .range(storage, None, None, Order::Ascending)
        .collect()
}

pub(crate) fn load_reviewed(storage: &dyn Storage, group: &str) -> Option<ReviewedGroup> {
    REVIEWED.may_load(storage, group)
}

/// Loads a reviewed group, ignoring offers.
pub(crate) fn load_agreed_reviewed(storage: &dyn Storage, group: &str) -> Option<ReviewedGroup> {
    load_reviewed(storage, group).filter(|reviewed| reviewed.link.since_height.is_some())
}

pub(crate) fn save_reviewed(storage: &mut dyn Storage, group: &str, reviewed: &ReviewedGroup) {
    REVIEWED.save(storage, group, reviewed);
}

pub(crate) fn remove_reviewed(storage: &mut dyn Storage, group: &str) {
    REVIEWED.remove(storage, group);
}

/// Returns all reviewed groups and offers. Their number is bounded.
pub(crate) fn all_reviewed(storage: &dyn Storage) -> Vec<(String, ReviewedGroup)> {
    REVIEWED
        .range(storage, None, None, Order::Ascending)
        .collect()
}

pub(crate) fn list_reviewed(
    storage: &dyn Storage,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> Vec<(String, ReviewedGroup)> {
    REVIEWED
        .range(storage, bound_after(start_after), None, Order::Ascending)
        .take(page_size(limit))
        .collect()
}

impl ReviewedGroup {
    /// Creates the record for an offer to review a group.
    pub(crate) const fn new_offer(response_time: Seconds) -> Self {
        Self {
            link: OverseerLink {
                response_time,
                since_height: None,
            },
            open: Vec::new(),
            barred: Vec::new(),
        }
    }

    /// Removes ended review requests and expired bars. Both lists are short.
    pub(crate) fn prune_expired(&mut self, storage: &dyn Storage, group: &str, now: Moment) {
        let mut open = Vec::with_capacity(self.open.len());
        for id in &self.open {
            if load_request(storage, group, *id).is_some_and(|request| request.is_window_open(now))
            {
                open.push(*id);
            }
        }
        self.open = open;
        self.barred.retain(|(_, until)| now.at < *until);
    }

    /// Whether the limit on open review requests is reached.
    pub(crate) const fn has_max_open_requests(&self) -> bool {
        self.open.len() >= MAX_OPEN_NOTICES
    }

    /// Returns the time until which vetoed content is refused, in Unix seconds.
    pub(crate) fn vetoed_until(&self, content_hash: &[u8; 32]) -> Option<u64> {
        let mut barred = self.barred.iter();
        let entry = barred.find(|(hash, _)| hash == content_hash);
        entry.map(|(_, until)| *until)
    }

    pub(crate) fn add_open_request(&mut self, id: ProposalId) {
        self.open.push(id);
    }

    /// Refuses vetoed content until the given time. Drops the oldest bar if the list is full.
    pub(crate) fn bar_vetoed_content(&mut self, content_hash: [u8; 32], until: u64) {
        if self.barred.len() >= MAX_BARRED {
            self.barred.remove(0);
        }
        self.barred.push((content_hash, until));
    }
}

pub(crate) fn load_request(
    storage: &dyn Storage,
    group: &str,
    proposal: ProposalId,
) -> Option<ReviewRequest> {
    REQUESTS.may_load(storage, (&compact(group), proposal.0))
}

pub(crate) fn save_request(
    storage: &mut dyn Storage,
    group: &str,
    proposal: ProposalId,
    request: &ReviewRequest,
) {
    REQUESTS.save(storage, (&compact(group), proposal.0), request);
}

pub(crate) fn list_requests(
    storage: &dyn Storage,
    group: &str,
    start_after: Option<ProposalId>,
    limit: Option<u32>,
) -> Vec<(ProposalId, ReviewRequest)> {
    let group = compact(group);
    REQUESTS
        .range_with_key_prefix(storage, &group, bound_after(start_after))
        .take(page_size(limit))
        .collect()
}

pub(crate) fn load_concern(
    storage: &dyn Storage,
    group: &str,
    proposal: ProposalId,
    seat: SeatId,
) -> Option<Concern> {
    CONCERNS.may_load(storage, (&compact(group), proposal.0, seat.0))
}

pub(crate) fn save_concern(
    storage: &mut dyn Storage,
    group: &str,
    proposal: ProposalId,
    seat: SeatId,
    concern: &Concern,
) {
    CONCERNS.save(storage, (&compact(group), proposal.0, seat.0), concern);
}

pub(crate) fn list_concerns(
    storage: &dyn Storage,
    group: &str,
    proposal: ProposalId,
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> Vec<(SeatId, Concern)> {
    let group = compact(group);
    CONCERNS
        .range_with_key_prefix(storage, (&group, proposal.0), bound_after(start_after))
        .take(page_size(limit))
        .collect()
}

/// Records that an overseer did not answer a review request. Returns whether it also failed in an earlier block,
/// because a single failure may be transient.
pub(crate) fn record_miss_and_report_if_repeat(
    storage: &mut dyn Storage,
    proposal: ProposalId,
    review: u32,
    height: Height,
) -> bool {
    let key = (proposal.0, review);
    let first = MISSED_REQUESTS.may_load(storage, key);
    if first.is_none() {
        MISSED_REQUESTS.save(storage, key, &height);
    }
    first.is_some_and(|first| first < height)
}

pub(crate) fn load_missed_ratifications(
    storage: &dyn Storage,
    house: &str,
    content_hash: &[u8],
) -> Option<MissedRatifications> {
    MISSED_RATIFICATIONS.may_load(storage, (&compact(house), content_hash))
}

pub(crate) fn save_missed_ratifications(
    storage: &mut dyn Storage,
    house: &str,
    content_hash: &[u8],
    missed: MissedRatifications,
) {
    MISSED_RATIFICATIONS.save(storage, (&compact(house), content_hash), &missed);
}

pub(crate) fn clear_missed_ratifications(
    storage: &mut dyn Storage,
    house: &str,
    content_hash: &[u8],
) {
    MISSED_RATIFICATIONS.remove(storage, (&compact(house), content_hash));
}
