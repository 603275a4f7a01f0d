//! A group's contract state, in parts that are read and stored separately.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cosmwasm_std::{Coin, HexBinary};
use folkmoot_api::accounts::Accounts;
use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::{ElectionResult, VoteView};
use folkmoot_api::bylaws::{Formalities, Seating, Tellers};
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::founding::FoundingView;
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::meetings::Motion;
use folkmoot_api::msg::{
    AskView, BallotView, CharterView, ClaimView, ConcernView, ContentView, CycleView,
    DelegationView, DocumentView, GroupView, HouseView, NoticeView, ObjectionState, ObjectionView,
    Origin, ProposalSpec, ProposalView, Receipt, RoleView, StakeView, SubgroupView, TreasurySum,
    UplinkView, VersionView,
};
use folkmoot_api::special_rules::{AppliedRule, OfficeView, SpecialRules};
use folkmoot_rules::{ProposalId, SeatId, Status};
use serde::{Deserialize, Serialize};

use super::bylaws::{BoxBallotSummary, BoxVote, FormalVote, GroupBylaws, Period};
use super::funding::Funding;
use super::remote::home_number;
use super::seats::{SeatSet, Seats, departing_seat};

/// The state of a group's contract. Cloning it is cheap.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct State {
    /// The group's rules, links and roles.
    pub about: Arc<About>,
    /// Current and former members.
    pub seats: Arc<Seats>,
    /// The group's funds.
    pub treasury: Arc<Treasury>,
    pub(crate) bylaws: Option<Arc<GroupBylaws>>,
    pub(crate) governance: Option<Arc<Governance>>,
    pub(crate) books: Arc<Books>,
    /// Other groups' decisions that this group reviews as an oversight group.
    pub notices: Arc<Vec<Notice>>,
    /// The proposals and mirrors, except for unreadable ones.
    pub proposals: BTreeMap<ProposalId, Arc<Proposal>>,
    /// Proposals that can't be decoded, for example because they are of a kind that is newer than this program.
    pub unreadable: Arc<BTreeSet<ProposalId>>,
}

impl State {
    /// Returns the seats that unfinished proposals would remove or hand to another person.
    pub(crate) fn departing_seats(&self) -> BTreeSet<SeatId> {
        let proposals = self.proposals.values();
        let unfinished = proposals.filter(|one| !one.view.status.is_final());
        unfinished
            .flat_map(|one| &one.content.actions)
            .filter_map(departing_seat)
            .filter(|seat| self.seats.get(*seat).is_some())
            .collect()
    }

    /// Returns the proposals that the clock alone can change at this Unix time or later.
    pub(crate) fn unsettled_at(&self, at: u64) -> Vec<ProposalId> {
        let unsettled = self.proposals.values().filter(|one| {
            !one.view.status.is_final()
                || one.view.deadline.max(one.closes_at()) >= at
                || (!one.asks.is_empty() && one.view.ask_until >= at)
        });
        unsettled.map(|one| one.view.proposal).collect()
    }

    /// Stores a proposal that was just read. `None` means that it couldn't be decoded, so the old copy is dropped as
    /// unreliable.
    pub(crate) fn put(&mut self, id: ProposalId, read: Option<Proposal>) {
        let unreadable = Arc::make_mut(&mut self.unreadable);
        match read {
            Some(proposal) => {
                unreadable.remove(&id);
                self.proposals.insert(id, Arc::new(proposal));
            }
            None => {
                unreadable.insert(id);
                self.proposals.remove(&id);
            }
        }
    }
}

/// The rules and offices that the contract stores beside the charter.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Governance {
    pub special_rules: SpecialRules,
    pub offices: Vec<OfficeView>,
    pub founding: FoundingView,
}

/// The contract's records about money that is kept in a bank account.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Books {
    pub joint_books: Option<JointBooks>,
    pub accounts: Option<Accounts>,
    pub funding: Option<Funding>,
}

/// A group's rules, links to other groups, and roles.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct About {
    /// The group's name, address and counters.
    pub group: GroupView,
    /// The charter in force.
    pub charter: CharterView,
    /// The previous charters, oldest first.
    pub earlier_charters: Vec<CharterView>,
    /// The joint groups that it belongs to.
    pub uplinks: Vec<UplinkView>,
    /// The oversight groups that review its decisions.
    pub houses: Vec<HouseView>,
    /// The groups whose decisions it reviews.
    pub reviewed: Vec<HouseView>,
    /// The groups that it founded.
    pub subgroups: Vec<SubgroupView>,
    /// The seats that may make proposals in its joint groups.
    pub representatives: Vec<SeatId>,
    /// The roles, with their holders and nominations.
    pub roles: Vec<RoleView>,
    /// Which seats have delegated their vote, and to whom.
    pub delegations: Vec<DelegationView>,
    /// The latest version of each document.
    pub documents: Vec<DocumentView>,
}

impl About {
    /// Looks up the current or an earlier charter by version.
    pub fn charter_of(&self, version: u32) -> Option<&CharterSpec> {
        self.earlier_charters
            .iter()
            .chain([&self.charter])
            .find(|one| one.version == version)
            .map(|one| &one.charter)
    }
}

/// A group's funds.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Treasury {
    /// The totals for each denomination.
    pub sums: Vec<TreasurySum>,
    /// Only seats that have a stake are listed.
    pub stakes: BTreeMap<SeatId, Vec<StakeView>>,
    /// The cycles of all denominations.
    pub cycles: Vec<CycleView>,
    /// The amounts that the group owes.
    pub claims: Vec<ClaimView>,
}

/// An oversight group's notice of another group's decision.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notice {
    /// The decision under review, and the review's status.
    pub view: NoticeView,
    /// The concerns that seats have raised about it.
    pub concerns: Vec<ConcernView>,
}

impl Notice {
    /// Whether the oversight group can still respond.
    pub fn is_open(&self) -> bool {
        self.view.runs && !self.view.closed
    }
}

/// Everything that a contract stores about a proposal.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Proposal {
    /// The status, rule, deadlines and tally.
    pub view: ProposalView,
    /// The text and actions.
    pub content: ContentView,
    /// The earlier versions, if it was amended.
    pub versions: Vec<VersionView>,
    /// The seats that can vote on it.
    pub electorate: SeatSet,
    /// How it is voted on under bylaws.
    pub(crate) vote: Option<Box<FormalVote>>,
    /// The special rules that apply to it.
    pub(crate) rule: Option<Box<AppliedRule>>,
    /// In order of their seats. Empty if they are archived: see [`Follower::resume`](crate::Follower::resume).
    pub ballots: Vec<BallotView>,
    /// The blocks raised against it, and how each ended.
    pub objections: Vec<ObjectionView>,
    /// The state of the fan-out to each member group.
    pub asks: Vec<AskView>,
    /// Set once the proposal is decided.
    pub receipt: Option<Receipt>,
}

impl Proposal {
    /// Returns a seat's ballot in the round that counts.
    pub fn ballot(&self, seat: SeatId) -> Option<&BallotView> {
        let place = self
            .ballots
            .binary_search_by_key(&seat, |ballot| ballot.seat)
            .ok()?;
        self.ballots.get(place).filter(|ballot| !ballot.lapsed)
    }

    /// Returns the seats in the electorate that have no ballot in the round that counts.
    pub fn silent(&self) -> impl Iterator<Item = SeatId> {
        self.electorate.iter().filter(|seat| !self.has_voted(*seat))
    }

    fn has_voted(&self, seat: SeatId) -> bool {
        self.ballot(seat).is_some() || self.box_ballot(seat).is_some()
    }

    /// Whether voting is open, and this seat can vote but hasn't.
    pub fn waits_for(&self, seat: SeatId) -> bool {
        self.view.status == Status::Open
            && self.period() == Period::Voting
            && self.electorate.contains(seat)
            && !self.has_voted(seat)
    }

    /// Whether this seat has an unresolved objection.
    pub fn has_objection_of(&self, seat: SeatId) -> bool {
        self.objections
            .iter()
            .any(|one| one.seat == seat && one.state == ObjectionState::Raised)
    }

    /// Whether the group is still voting or resolving objections.
    pub fn is_undecided(&self) -> bool {
        matches!(self.view.status, Status::Open | Status::Resolving { .. })
    }

    /// Returns the end of the current stage, in Unix seconds, or `None` once no timed stage remains.
    pub fn until(&self) -> Option<u64> {
        match self.view.status {
            Status::Open if self.period() == Period::Closed => Some(self.view.deadline),
            Status::Open => Some(self.closes_at()),
            Status::Resolving { until }
            | Status::Delayed { until }
            | Status::Referred { until } => Some(until),
            _ => None,
        }
    }

    pub fn has_version(&self, hash: &HexBinary) -> bool {
        let mut earlier = self.versions.iter();
        self.view.content_hash == *hash || earlier.any(|version| version.content_hash == *hash)
    }

    /// For a mirror, returns the group and the proposal that it mirrors.
    pub fn mirrors(&self) -> Option<(&str, ProposalId)> {
        match &self.view.origin {
            Origin::Mirror {
                group, proposal, ..
            }
            | Origin::Review {
                group, proposal, ..
            } => Some((group, home_number(*proposal))),
            Origin::Own { .. } | Origin::Outside { .. } => None,
        }
    }
}

/// Bylaws and the ballot box.
impl Proposal {
    /// Returns what the bylaws require of the proposal, if the group had any when it opened.
    pub fn formalities(&self) -> Option<&Formalities> {
        Some(&self.vote.as_ref()?.formalities)
    }

    /// Whether it is an election or a secret ballot. Its ballots are then in [`Self::box_ballots`].
    pub fn uses_box(&self) -> bool {
        self.formalities().is_some_and(Formalities::uses_box)
    }

    /// Whether the proposal is open, but voting hasn't started.
    pub fn is_in_notice(&self) -> bool {
        self.view.status == Status::Open && self.period() == Period::Notice
    }

    /// Whether the vote had to wait, and has no ballot yet. Its officers, tellers, secrecy and reviews can still change.
    pub(crate) fn awaits_first_ballot(&self) -> bool {
        let has_waited =
            |found: &Formalities| found.opens_at > self.view.opened_at || found.runoff_of.is_some();
        self.view.status == Status::Open
            && self.formalities().is_some_and(has_waited)
            && self.view.tally.seats.present() == 0
            && self.box_ballots().is_empty()
    }

    /// Returns when voting ends, in Unix seconds. A secret ballot's deadline is later, because it includes the count.
    pub fn closes_at(&self) -> u64 {
        let in_box = self.formalities().filter(|found| found.uses_box());
        in_box.map_or(self.view.deadline, |found| found.closes_at)
    }

    /// Returns the state of an election, a secret ballot or a possible demand for one, unless the box can't be read.
    pub fn box_vote(&self) -> Option<&VoteView> {
        Some(&self.in_box()?.view)
    }

    /// Returns each seat's latest ballot in the box, in seat order.
    pub fn box_ballots(&self) -> &[BoxBallotSummary] {
        self.in_box().map_or(&[], |vote| &vote.ballots)
    }

    /// Returns a seat's latest ballot in the box, which its delegate may have cast.
    pub fn box_ballot(&self, seat: SeatId) -> Option<&BoxBallotSummary> {
        let all = self.box_ballots();
        all.get(all.binary_search_by_key(&seat, |one| one.seat).ok()?)
    }

    /// Returns the count of an election. It takes effect only if the proposal passes.
    pub fn election_result(&self) -> Option<&ElectionResult> {
        self.in_box()?.result.as_ref()
    }

    /// Returns who took office in an executed election, if the contract kept a record of it.
    pub fn seating(&self) -> Option<&Seating> {
        self.in_box()?.seating.as_ref()
    }

    /// Returns the meeting and the amendments, if the proposal is a motion.
    pub fn motion(&self) -> Option<&Motion> {
        self.vote.as_ref()?.motion.as_ref()
    }

    /// Returns the motion that the proposal amends, and the suggested wording.
    pub fn amends(&self) -> Option<(ProposalId, &ProposalSpec)> {
        match self.content.actions.as_slice() {
            [Action::AmendMotion { motion, wording }] => Some((*motion, wording)),
            _ => None,
        }
    }

    /// Returns the tellers who count this secret ballot. The group may have appointed others since.
    pub fn tellers(&self) -> Option<&Tellers> {
        self.in_box()?.tellers.as_ref()
    }

    pub(crate) fn in_box(&self) -> Option<&BoxVote> {
        self.vote.as_ref()?.in_box.as_ref()
    }

    fn period(&self) -> Period {
        let vote = self.vote.as_ref();
        vote.map_or(Period::Voting, |vote| vote.period)
    }
}

impl Treasury {
    /// Describes coins that arrived only by plain transfers. The contract doesn't list them, but they are in the common fund.
    pub fn transferred(balance: Coin) -> TreasurySum {
        let none = || Coin::new(0_u128, &balance.denom);
        TreasurySum {
            balance: balance.clone(),
            common_fund: balance.clone(),
            free_stakes: none(),
            pools: none(),
            claims: none(),
            deposits: none(),
            pledged: none(),
            last_cycle: None,
            given: none(),
            paid: none(),
        }
    }
}
