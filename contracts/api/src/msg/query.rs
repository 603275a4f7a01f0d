//! The contract's queries.

use folkmoot_rules::Height;
use folkmoot_wire::{Answers, Decode, Encode};
use schemars::JsonSchema;
use schemars::r#gen::SchemaGenerator;
use schemars::schema::{Schema, SchemaObject};
use serde::{Deserialize, Serialize};

use super::{
    AdmissionView, AllowanceSpendView, AskView, BallotView, BooksStep, CharterView, ClaimKey,
    ClaimView, ConcernView, ContentView, CycleView, DelegationView, DocumentView, GroupView,
    HouseView, KeysView, MemberPage, NoDetails, NoticeView, ObjectionRef, ObjectionView,
    PayOutView, ProposalId, ProposalView, Receipt, RoleView, SeatId, SeatView, SeatVoteView,
    StakeView, SubgroupView, TreasurySum, TreasuryView, UplinkView, VersionView, WeightView, cw3,
    cw4,
};
use crate::accounts::Accounts;
use crate::books::PendingEntry;
use crate::bylaws::{BylawsView, Formalities, Seating};
use crate::document::DocumentKind;
use crate::founding::FoundingView;
use crate::funding::{Budget, CycleBudget, PendingStake};
use crate::invitation::Batch;
use crate::joint_books::JointBooks;
use crate::meetings::{MeetingsView, Motion};
use crate::silence::Silence;
use crate::special_rules::{AppliedRule, OfficeView, SpecialRules};

/// A read-only request to a group. Anyone can send one.
///
/// Lists are paginated: `limit` is 30 by default and at most 100. Only the last page is shorter than the limit, so after a full
/// page, pass its last entry as `start_after`.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Answers, Clone, Debug, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum QueryMsg {
    /// Returns the group's name, founder, electorate and contract version: [`GroupView`].
    #[answer(GroupView)]
    Group {},
    /// Returns the current rules or an earlier version: [`CharterView`].
    #[answer(CharterView)]
    Charter {
        /// Starts at 1. Default: the current version.
        #[serde(default)]
        version: Option<u32>,
    },
    /// Returns one seat, even if it has ended: [`SeatView`].
    #[answer(SeatView)]
    Seat {
        /// The seat's number.
        seat: SeatId,
    },
    /// Lists the seats in order of number: `Vec<SeatView>`.
    #[answer(Vec<SeatView>)]
    Seats {
        /// The last seat number of the previous page.
        #[serde(default)]
        start_after: Option<SeatId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Finds the seat that a wallet or contract currently acts for: `Option<SeatView>`.
    #[answer(Option<SeatView>)]
    SeatOf {
        /// An address or a passkey's public key, in upper or lower case.
        holder: String,
    },
    /// Lists the parent groups that this group has joined or offered to join: `Vec<UplinkView>`.
    #[answer(Vec<UplinkView>)]
    Uplinks {
        /// The last group address of the previous page.
        #[serde(default)]
        start_after: Option<String>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Lists all representatives in seat order, without pagination: `Vec<SeatView>`.
    #[answer(Vec<SeatView>)]
    Representatives {},
    /// Lists all roles in the current charter with their holders and nominees, without pagination: `Vec<RoleView>`.
    #[answer(Vec<RoleView>)]
    Roles {},
    /// Lists the payments made from a role's allowance, oldest first: `Vec<AllowanceSpendView>`.
    #[answer(Vec<AllowanceSpendView>)]
    AllowanceSpends {
        /// The role's name in the charter.
        role: String,
        /// The last payment `number` of the previous page.
        #[serde(default)]
        start_after: Option<u64>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Lists the delegations in order of the delegating seat: `Vec<DelegationView>`.
    #[answer(Vec<DelegationView>)]
    Delegations {
        /// The last seat number of the previous page.
        #[serde(default)]
        start_after: Option<SeatId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Returns a proposal's status, rules and tally, without its text and actions: [`ProposalView`].
    #[answer(ProposalView)]
    ProposalView {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// Lists the proposals, including mirrors, in order of number: `Vec<ProposalView>`.
    #[answer(Vec<ProposalView>)]
    Proposals {
        /// The last proposal number of the previous page.
        #[serde(default)]
        start_after: Option<ProposalId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
        /// If true, lists in descending order. Default: false.
        #[serde(default)]
        newest_first: bool,
    },
    /// Returns a proposal's text and actions: [`ContentView`].
    #[answer(ContentView)]
    Content {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// Lists all earlier versions of an amended proposal, oldest first: `Vec<VersionView>`.
    #[answer(Vec<VersionView>)]
    Versions {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// Lists the objections to a proposal, by version and then by seat: `Vec<ObjectionView>`.
    #[answer(Vec<ObjectionView>)]
    Objections {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The version and seat of the last objection on the previous page.
        #[serde(default)]
        start_after: Option<ObjectionRef>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Returns a seat's latest ballot on a proposal, if it has one: `Option<BallotView>`.
    #[answer(Option<BallotView>)]
    Ballot {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The seat's number.
        seat: SeatId,
    },
    /// Lists each seat's latest ballot on a proposal, in seat order: `Vec<BallotView>`.
    #[answer(Vec<BallotView>)]
    Ballots {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The last seat number of the previous page.
        #[serde(default)]
        start_after: Option<SeatId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Returns a seat's weight on a proposal, and the seats that it represents as a delegate: [`WeightView`].
    #[answer(WeightView)]
    Weight {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The seat's number.
        seat: SeatId,
    },
    /// Returns the weight and the latest ballot of several seats on a proposal, in the order given: `Vec<SeatVoteView>`.
    #[answer(Vec<SeatVoteView>)]
    SeatVotes {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The seats' numbers, 100 at most.
        seats: Vec<SeatId>,
    },
    /// Lists the member groups that can vote on a proposal, in seat order, and whether each has been asked: `Vec<AskView>`.
    #[answer(Vec<AskView>)]
    Asks {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The last seat number of the previous page.
        #[serde(default)]
        start_after: Option<SeatId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Finds this group's vote (the mirror) on a parent group's proposal: `Option<ProposalView>`.
    #[answer(Option<ProposalView>)]
    MirrorOf {
        /// The parent group's address.
        group: String,
        /// The proposal's number in the parent group.
        proposal: ProposalId,
    },
    /// Returns the record of a decision. Fails while the vote is open, or if it was withdrawn or superseded: [`Receipt`].
    #[answer(Receipt)]
    Receipt {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// Lists all of this group's oversight groups, including offers, without pagination: `Vec<HouseView>`.
    #[answer(Vec<HouseView>)]
    Houses {},
    /// Lists the groups that this group oversees or has offered to oversee: `Vec<HouseView>`.
    #[answer(Vec<HouseView>)]
    Reviewed {
        /// The last group address of the previous page.
        #[serde(default)]
        start_after: Option<String>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Returns the notice that this oversight group received about a decision: `Option<NoticeView>`.
    #[answer(Option<NoticeView>)]
    Notice {
        /// The reviewed group's address.
        group: String,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// Lists the notices received from one reviewed group, in order of proposal number: `Vec<NoticeView>`.
    #[answer(Vec<NoticeView>)]
    Notices {
        /// The reviewed group's address.
        group: String,
        /// The last proposal number of the previous page.
        #[serde(default)]
        start_after: Option<ProposalId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Lists the concerns about a reviewed group's decision, in seat order: `Vec<ConcernView>`.
    #[answer(Vec<ConcernView>)]
    Concerns {
        /// The reviewed group's address.
        group: String,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
        /// The last seat number of the previous page.
        #[serde(default)]
        start_after: Option<SeatId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Returns the balances of up to 100 denominations, with those that only outsiders gave listed last: [`TreasuryView`].
    #[answer(TreasuryView)]
    Treasury {},
    /// Lists the balances of the denominations that the group itself uses, in order of denomination: `Vec<TreasurySum>`.
    #[answer(Vec<TreasurySum>)]
    Sums {
        /// The last denomination of the previous page.
        #[serde(default)]
        start_after: Option<String>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Lists the balances of denominations that only outsiders gave, with the chain's own first and the rest in order of
    /// arrival: `Vec<TreasurySum>`.
    #[answer(Vec<TreasurySum>)]
    Gifts {
        /// The last denomination of the previous page.
        #[serde(default)]
        start_after: Option<String>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Lists a seat's stake in every denomination, without pagination: `Vec<StakeView>`.
    #[answer(Vec<StakeView>)]
    Stakes {
        /// The seat's number. The seat may have ended.
        seat: SeatId,
    },
    /// Lists the funding cycles of one denomination, oldest first: `Vec<CycleView>`.
    #[answer(Vec<CycleView>)]
    Cycles {
        /// Each denomination has its own sequence of cycles.
        denom: String,
        /// The last cycle number of the previous page.
        #[serde(default)]
        start_after: Option<u32>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Lists the unpaid amounts that the group owes: `Vec<ClaimView>`.
    #[answer(Vec<ClaimView>)]
    Claims {
        /// The claimant and denomination of the last claim on the previous page.
        #[serde(default)]
        start_after: Option<ClaimKey>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Returns a seat's payout address and any pending change: [`PayOutView`].
    #[answer(PayOutView)]
    PayOut {
        /// The seat's number.
        seat: SeatId,
    },
    /// Lists the seats that have used a recovery plan, a recovery or a change of keys, in seat order: `Vec<KeysView>`.
    #[answer(Vec<KeysView>)]
    Keys {
        /// The last seat number of the previous page.
        #[serde(default)]
        start_after: Option<SeatId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Lists the latest version of each adopted document: `Vec<DocumentView>`.
    #[answer(Vec<DocumentView>)]
    Documents {
        /// The last document kind of the previous page.
        #[serde(default)]
        start_after: Option<DocumentKind>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Returns one version of an adopted document: [`DocumentView`].
    #[answer(DocumentView)]
    Document {
        /// The kind under which the document was adopted.
        kind: DocumentKind,
        /// Starts at 1. Default: the latest version.
        #[serde(default)]
        version: Option<u32>,
    },
    /// Lists the versions of a document, oldest first: `Vec<DocumentView>`.
    #[answer(Vec<DocumentView>)]
    DocumentVersions {
        /// The kind under which the document was adopted.
        kind: DocumentKind,
        /// The last version of the previous page.
        #[serde(default)]
        start_after: Option<u32>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Lists the groups that this group created, oldest first: `Vec<SubgroupView>`.
    #[answer(Vec<SubgroupView>)]
    Subgroups {
        /// The last subgroup `number` of the previous page.
        #[serde(default)]
        start_after: Option<u32>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Checks another group against this group's admission conditions: [`AdmissionView`].
    #[answer(AdmissionView)]
    Admission {
        /// The address of the group to check.
        group: String,
    },
    /// cw4: returns the admin, which is the group itself: [`AdminResponse`](super::cw4::AdminResponse).
    #[answer(cw4::AdminResponse)]
    Admin(NoDetails),
    /// cw4: returns the total weight of all members: [`MemberResponse`](super::cw4::MemberResponse).
    #[answer(cw4::MemberResponse)]
    TotalWeight {
        /// Returns the weight at the start of this block. Default: the current weight.
        #[serde(default)]
        at_height: Option<Height>,
    },
    /// cw4: lists one member per seat, in seat order: [`MemberListResponse`](super::cw4::MemberListResponse).
    #[answer(cw4::MemberListResponse)]
    ListMembers(MemberPage),
    /// cw4: returns the weight of an address's seat: [`MemberResponse`](super::cw4::MemberResponse).
    #[answer(cw4::MemberResponse)]
    Member {
        /// Any wallet of the seat, or its contract. With `at_height`, only the address in `list_members` has weight.
        addr: String,
        /// Returns the weight at the start of this block. Default: the current weight.
        #[serde(default)]
        at_height: Option<Height>,
    },
    /// cw4: returns the hooks, of which a group has none: [`HooksResponse`](super::cw4::HooksResponse).
    #[answer(cw4::HooksResponse)]
    Hooks(NoDetails),
    /// cw3: returns the rule of the charter's last procedure: [`ThresholdResponse`](super::cw3::ThresholdResponse).
    #[answer(cw3::ThresholdResponse)]
    Threshold(NoDetails),
    /// cw3: returns one proposal: [`ProposalResponse`](super::cw3::ProposalResponse).
    #[answer(cw3::ProposalResponse)]
    Proposal {
        /// The proposal's number in this group.
        proposal_id: ProposalId,
    },
    /// cw3: lists the proposals, oldest first: [`ProposalListResponse`](super::cw3::ProposalListResponse).
    #[answer(cw3::ProposalListResponse)]
    ListProposals {
        /// The last proposal number of the previous page.
        #[serde(default)]
        start_after: Option<ProposalId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// cw3: lists the proposals, newest first: [`ProposalListResponse`](super::cw3::ProposalListResponse).
    #[answer(cw3::ProposalListResponse)]
    ReverseProposals {
        /// The last proposal number of the previous page.
        #[serde(default)]
        start_before: Option<ProposalId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// cw3: returns a seat's ballot on a proposal: [`VoteResponse`](super::cw3::VoteResponse).
    #[answer(cw3::VoteResponse)]
    Vote {
        /// The proposal's number in this group.
        proposal_id: ProposalId,
        /// Any wallet of the seat, its contract, or the address that cast the ballot.
        voter: String,
    },
    /// cw3: lists a proposal's ballots in seat order: [`VoteListResponse`](super::cw3::VoteListResponse).
    #[answer(cw3::VoteListResponse)]
    ListVotes {
        /// The proposal's number in this group.
        proposal_id: ProposalId,
        /// The last `voter` of the previous page.
        #[serde(default)]
        start_after: Option<String>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// cw3: returns the current weight of an address's seat: [`MemberResponse`](super::cw4::MemberResponse).
    #[answer(cw4::MemberResponse)]
    Voter {
        /// Any wallet of the seat, or its contract.
        address: String,
    },
    /// cw3: lists one voter per seat, like `list_members`: [`VoterListResponse`](super::cw3::VoterListResponse).
    #[answer(cw3::VoterListResponse)]
    ListVoters(MemberPage),
    /// Lists the batches of invitations, oldest first: `Vec<Batch>`.
    #[answer(Vec<Batch>)]
    Invitations {
        /// The last batch number of the previous page.
        #[serde(default)]
        start_after: Option<u32>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Lists the entries in the books that are waiting to be confirmed: `Vec<PendingEntry>`.
    #[answer(Vec<PendingEntry>)]
    PendingEntries {},
    /// Returns the bylaws and the tellers: [`BylawsView`].
    #[answer(BylawsView)]
    Bylaws {},
    /// Returns what the bylaws require of a proposal, or null if it opened without bylaws: `Option<Formalities>`.
    #[answer(Option<Formalities>)]
    Formalities {
        /// The proposal's number.
        proposal: ProposalId,
    },
    /// Returns a joint group's account holder and its partners' shares, or null if it keeps no books: `Option<JointBooks>`.
    #[answer(Option<JointBooks>)]
    JointBooks {},
    /// Returns who took office in an election, or null if it wasn't executed or no record was kept: `Option<Seating>`.
    #[answer(Option<Seating>)]
    Seating {
        /// The proposal's number.
        proposal: ProposalId,
    },
    /// Lists the stakes in the books that don't count yet, in seat order: `Vec<PendingStake>`.
    #[answer(Vec<PendingStake>)]
    PendingStakes {
        /// The owner of the last stake on the previous page.
        #[serde(default)]
        start_after: Option<SeatId>,
        /// The page size: 30 by default, 100 at most. A shorter page is the last.
        #[serde(default)]
        limit: Option<u32>,
    },
    /// Returns a committee's budget, or null if the group isn't a committee with books: `Option<Budget>`.
    #[answer(Option<Budget>)]
    Budget {},
    /// Returns the earliest message that the books are waiting for, if any: `Option<BooksStep>`.
    #[answer(Option<BooksStep>)]
    NextBooksStep {},
    /// Returns the rules for meetings: [`MeetingsView`].
    #[answer(MeetingsView)]
    Meetings {},
    /// Returns a proposal's meeting and amendments, or null if it isn't a motion: `Option<Motion>`.
    #[answer(Option<Motion>)]
    Motion {
        /// The proposal's number.
        proposal: ProposalId,
    },
    /// Returns the oldest budget that one of this group's committees still has from a funding cycle: `Option<CycleBudget>`.
    #[answer(Option<CycleBudget>)]
    CycleBudget {
        /// The committee's address.
        committee: String,
    },
    /// Returns the reserved offices, and what else a new group is waiting for: `FoundingView`.
    #[answer(FoundingView)]
    Founding {},
    /// Lists the member groups that are ignoring joint votes: `Vec<Silence>`.
    #[answer(Vec<Silence>)]
    SilentGroups {},
    /// Returns whether any person cast a ballot, in this group or in a member group: `bool`.
    #[answer(bool)]
    HasBallots {
        /// The proposal's number.
        proposal: ProposalId,
    },
    /// Returns the partners' capital accounts, or null unless joint books have started: `Option<Accounts>`.
    #[answer(Option<Accounts>)]
    Accounts {},
    /// Returns the special rules, which are empty if the group has none: `SpecialRules`.
    #[answer(SpecialRules)]
    SpecialRules {},
    /// Lists each special rule that names an office, with the use of its limits: `Vec<OfficeView>`.
    #[answer(Vec<OfficeView>)]
    Offices {},
    /// Returns how special rules apply to a proposal, or null if only its procedure does: `Option<AppliedRule>`.
    #[answer(Option<AppliedRule>)]
    AppliedRule {
        /// The proposal's number.
        proposal: ProposalId,
    },
    /// Answers several queries from one block, and lists their answers in the same order. If one query fails, the batch
    /// fails with that query's error.
    #[answer(Vec<AnyAnswer>)]
    Batch {
        /// At most 50, none of which is a batch. They share the node's gas limit for one query.
        queries: Vec<QueryMsg>,
    },
}

/// The schema of an entry in the answer to `batch`, whose type depends on its query.
struct AnyAnswer;

impl JsonSchema for AnyAnswer {
    fn schema_name() -> String {
        "AnyAnswer".to_owned()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        SchemaObject::default().into()
    }
}
