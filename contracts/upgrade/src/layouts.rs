//! The records whose layout differs between versions 2 and 1. Type parameters mark the fields that changed their type.
//!
//! A record omits its trailing zeros. A field that version 1 appended is therefore read from version 2 as zero or `None`.

use cosmwasm_std::Uint256;
use folkmoot_api::msg::Verdict;
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_rules::{Electorate, Ended, HouseWord, Moment, Moved, UpstreamBallot};
use folkmoot_wire::{Decode, Encode};

#[derive(Encode, Decode)]
pub(crate) struct Group {
    name: String,
    founder: String,
    pub founded_at: Option<u64>,
    sealed: bool,
    sunset: Option<u64>,
    /// Appended by version 1.
    pub created_at: u64,
}

#[derive(Encode, Decode)]
pub(crate) struct Totals {
    all: Electorate,
    groups: Electorate,
    core: u64,
    ever: u32,
    changed_height: u64,
    voted: bool,
    /// Appended by version 1: the number of seats that have not ended.
    pub held: u32,
}

/// Unchanged, and decoded only to fill in [`Group`] and [`Totals`].
#[derive(Encode, Decode)]
pub(crate) struct Seat {
    name: String,
    holder: Holder,
    standing: u8,
    weight: u64,
    fixed: u64,
    members: Option<u64>,
    pub since: u64,
    since_height: u64,
    changed_height: u64,
    revision: u32,
    linked: bool,
    announced: Option<(u64, u64)>,
    dropping: Vec<(Wallet, u64)>,
    pub left_at: Option<u64>,
    contributed: Option<u64>,
    delegate: bool,
}

#[derive(Encode, Decode)]
pub(crate) struct Cycle {
    opened_at: u64,
    ends_at: u64,
    amounts: [u128; 4],
    /// Appended by version 1: only pledges made before this height give voting weight.
    pub proposed_height: Option<u64>,
}

/// `Weighs` was the number of the cycle that seats are weighed by, or 0. It is now a flag.
#[derive(Encode, Decode)]
pub(crate) struct Sums<Weighs> {
    given: Uint256,
    paid: Uint256,
    reserved: Option<([u128; 5], u32, Weighs)>,
}

impl Sums<u32> {
    pub(crate) fn upgraded(self) -> Sums<bool> {
        Sums {
            given: self.given,
            paid: self.paid,
            reserved: self
                .reserved
                .map(|(funds, cycles, weighed_by)| (funds, cycles, weighed_by > 0)),
        }
    }
}

#[derive(Encode, Decode)]
pub(crate) struct Holding {
    seat: u32,
    since: u64,
    until: Option<u64>,
    since_height: u64,
}

/// Version 1 adds a flag to each holding: whether rotation or acclamation filled it. `Last` was 0 for nobody.
#[derive(Encode, Decode)]
pub(crate) struct Roster<Held, Last> {
    holdings: Vec<Held>,
    apprentices: Vec<u32>,
    last: Last,
    lost: Vec<(u32, u64)>,
}

impl Roster<Holding, u32> {
    /// Version 2 does not say how a role was filled. Treating each holder as appointed means that nobody is displaced.
    pub(crate) fn upgraded(self) -> Roster<(Holding, bool), Option<u32>> {
        Roster {
            holdings: self.holdings.into_iter().map(|one| (one, false)).collect(),
            apprentices: self.apprentices,
            last: (self.last > 0).then_some(self.last),
            lost: self.lost,
        }
    }
}

#[derive(Encode, Decode)]
struct Nomination {
    seat: u32,
    by: u32,
    times: [u64; 3],
    objection: Option<(u32, String)>,
}

#[derive(Encode, Decode)]
pub(crate) struct AllowanceUse {
    since: u64,
    spent: Uint256,
    spends: u64,
}

/// `Used` was all zeros before the first spend.
#[derive(Encode, Decode)]
pub(crate) struct Desk<Used> {
    nominations: Vec<Nomination>,
    used: Used,
}

impl Desk<AllowanceUse> {
    pub(crate) fn upgraded(self) -> Desk<Option<AllowanceUse>> {
        Desk {
            nominations: self.nominations,
            used: (self.used.spends > 0).then_some(self.used),
        }
    }
}

/// `HeldUntil` was 0 for a review that no veto holds.
#[derive(Encode, Decode)]
pub(crate) struct ProposalState<HeldUntil> {
    progress: Progress,
    reviews: Vec<Review<HeldUntil>>,
    consent: Option<Consent>,
}

#[derive(Encode, Decode)]
struct Progress {
    tally: [u128; 8],
    moved: Option<Moved>,
    ended: Option<Ended>,
    height: Option<u64>,
    by_group_account: bool,
    failed_attempts: u32,
    asked: Electorate,
    roll_up: Option<(UpstreamBallot, Verdict, u64)>,
}

#[derive(Encode, Decode)]
struct Review<HeldUntil> {
    asked: Option<Moment>,
    unanswered: Option<Moment>,
    extension: u64,
    held_until: HeldUntil,
    word: Option<HouseWord>,
    asleep: bool,
}

#[derive(Encode, Decode)]
struct Consent {
    stand_asides_and_blocks: [u128; 4],
    proposer_yes: bool,
    concerned_objections: u32,
    closed_at: Option<u64>,
    resolved_at: Option<u64>,
    fallback: Option<([u128; 8], Electorate)>,
    carried: Vec<[u128; 4]>,
}

impl ProposalState<u64> {
    pub(crate) fn upgraded(self) -> ProposalState<Option<u64>> {
        let reviews = self.reviews.into_iter().map(|review| Review {
            asked: review.asked,
            unanswered: review.unanswered,
            extension: review.extension,
            held_until: (review.held_until > 0).then_some(review.held_until),
            word: review.word,
            asleep: review.asleep,
        });
        ProposalState {
            progress: self.progress,
            reviews: reviews.collect(),
            consent: self.consent,
        }
    }
}
