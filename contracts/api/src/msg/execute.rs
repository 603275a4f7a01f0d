//! The messages that change a group, each with who may send it.

use cosmwasm_std::{Coin, HexBinary, Uint128};
use folkmoot_rules::Choice;
use folkmoot_wire::{Decode, Encode, Permissions};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    Claimant, ConfirmOfficers, Handshake, HouseSays, LinkSide, MirrorSpec, NoticeSpec, ProposalId,
    ProposalSpec, ProposeUnder, RecoveryPlan, Resolution, SeatId, SeatSpec, SetUp, SignalSpec,
    SignedBallot, SignedOrder, Verdict,
};
use crate::ballot_box::Request;
use crate::books::Entry;
use crate::bylaws::Bylaws;
use crate::funding::StakeEntry;
use crate::invitation::{BatchSpec, InvitationClaim};
use crate::joint_books::{BooksTerms, EntryStep};
use crate::meetings::MeetingSpec;
use crate::wallet::Wallet;

/// A request to change the group's state. Only `contribute`, `stake`, `stake_for` and a proposal's deposit take coins.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Permissions, Clone, Debug, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ExecuteMsg {
    /// Adds initial members without a vote. Only the founder can send it, and only before the group is founded.
    #[permission(Founder)]
    AddSeats {
        /// At most 200 per message.
        seats: Vec<SeatSpec>,
    },
    /// Marks the group as founded, so that proposals can open from the next block. Only the founder can send it, once.
    #[permission(Founder)]
    Found {},
    /// Opens a proposal. The procedure sets who can send it: by default any core seat, including a member group's contract.
    /// Attach coins only if the procedure requires a deposit from the sender.
    #[permission(Proposer)]
    Propose {
        /// The title, text and actions. The actions select the procedure.
        proposal: ProposalSpec,
    },
    /// Withdraws a proposal that is still undecided. Only the proposer can send it. A veto can't be withdrawn.
    #[permission(Proposer)]
    Withdraw {
        /// The number of an open or resolving proposal.
        proposal: ProposalId,
    },
    /// Replaces a blocked proposal with a new version and restarts the vote. Only the proposer can send it.
    #[permission(Proposer)]
    Amend {
        /// The number of a resolving proposal. A proposal has at most 3 versions.
        proposal: ProposalId,
        /// The complete new version. It must fall under the same procedure and name the same parties.
        spec: ProposalSpec,
    },
    /// Ends the sender's own objection. The proposal is decided when the last objection ends. A member group sends it too,
    /// by the action `withdraw_objection`.
    #[permission(VotingSeat)]
    ResolveObjection {
        /// The number of a resolving proposal.
        proposal: ProposalId,
        /// Determines whether the sender's block becomes Abstain or Yes.
        resolution: Resolution,
    },
    /// Casts the sender's ballot. The sender must be in the electorate, as a contract or a seat that needs one signature.
    #[permission(VotingSeat)]
    Vote {
        /// The number of an open proposal.
        proposal: ProposalId,
        /// One of the choices in the proposal's `ballot_options`.
        choice: Choice,
        /// A public explanation of at most 1,000 bytes. Required for a block.
        #[serde(default)]
        reason: Option<String>,
    },
    /// Submits ballots that were signed off chain. Anyone can send it. Each ballot succeeds or fails separately.
    #[permission(Anybody)]
    CastBallots {
        /// The number of the proposal that all the ballots are for.
        proposal: ProposalId,
        /// 1 to 100 ballots. The response data has one result for each, in the same order.
        ballots: Vec<SignedBallot>,
    },
    /// Submits orders that seats signed off chain. Anyone can send it. Each succeeds or fails separately, as events report.
    #[permission(Anybody)]
    CarryOrders {
        /// At most 100 per message.
        orders: Vec<SignedOrder>,
    },
    /// Internal: runs one order from `carry_orders`. Only the contract itself can send it.
    #[permission(Itself)]
    PerformOrder {
        /// The order as submitted, with its signatures.
        order: SignedOrder,
    },
    /// Opens a vote (a mirror) in each member group. Anyone can send it, during the first half of the relay buffer.
    #[permission(Anybody)]
    FanOut {
        /// The number of an open proposal in this group.
        proposal: ProposalId,
        /// The group seats to ask, at most 30. Default: the next 30 that haven't been asked.
        #[serde(default)]
        seats: Option<Vec<SeatId>>,
    },
    /// Opens this group's vote (a mirror) on a joint proposal. A linked parent group sends it during `fan_out`.
    #[permission(OtherGroup)]
    OpenMirror(MirrorSpec),
    /// Casts this group's vote in the parent group. Anyone can send it. The result records whether a group account did.
    #[permission(Anybody)]
    RollUp {
        /// The number of a decided mirror in this group.
        mirror: ProposalId,
    },
    /// Records a member group's vote. The linked member group sends it during `roll_up`.
    #[permission(OtherGroup)]
    CountSignal(SignalSpec),
    /// Counts the missing ballots of departed members as not cast, so that the vote can finish early. Anyone can send it.
    #[permission(Anybody)]
    CountAbsent {
        /// The number of an open proposal.
        proposal: ProposalId,
        /// At most 30 seats that have ended without voting.
        seats: Vec<SeatId>,
    },
    /// Ends a decided vote before its deadline, or starts resolving if everyone has voted and blocks remain. Anyone can send it.
    #[permission(Anybody)]
    MoveOn {
        /// The number of an open proposal.
        proposal: ProposalId,
    },
    /// Executes a passed proposal, once. Anyone can send it. A failed execution is recorded and can be retried.
    #[permission(Anybody)]
    Execute {
        /// The number of a proposal whose status is `passed` or `execution_failed`.
        proposal: ProposalId,
    },
    /// Internal: runs a proposal's actions atomically during `execute`. Only the contract itself can send it.
    #[permission(Itself)]
    PerformActions {
        /// The number of the proposal being executed.
        proposal: ProposalId,
    },
    /// Opens a proposal in a parent group on this group's behalf. Only a representative can send it.
    #[permission(Representative)]
    ProposeUpstream {
        /// The parent group's address.
        group: String,
        /// The title, text and actions, to be decided under the parent group's rules.
        proposal: ProposalSpec,
    },
    /// Amends a blocked proposal that a representative opened in a parent group. Any representative can send it.
    #[permission(Representative)]
    AmendUpstream {
        /// The parent group's address.
        group: String,
        /// The proposal's number in the parent group.
        proposal: ProposalId,
        /// The complete new version.
        spec: ProposalSpec,
    },
    /// Withdraws an undecided proposal that a representative opened in a parent group. Any representative can send it. A
    /// proposal opened by a decision can be withdrawn only by another decision.
    #[permission(Representative)]
    WithdrawUpstream {
        /// The parent group's address.
        group: String,
        /// The proposal's number in the parent group.
        proposal: ProposalId,
    },
    /// Gives the attached coins to the common fund. Anyone can send it. While a new group waits for its voters, the coins stay
    /// the sender's, who gets them back by leaving, or when the group is wound up.
    #[permission(Anybody)]
    Contribute {},
    /// Adds the attached coins to the sender's stake, which remains the sender's property. A seat of any standing can send it.
    #[permission(AnySeat)]
    Stake {},
    /// Adds the attached coins to a seat's stake. Anyone can send it. The coins become that seat's property.
    #[permission(Anybody)]
    StakeFor {
        /// Must have a payout address. Others can add a denomination that the group doesn't use only while the seat has fewer than 5.
        seat: SeatId,
    },
    /// Pays free stake back to the sender's payout address immediately. Any seat can send it.
    #[permission(AnySeat)]
    TakeStake {
        /// At most the free stake. A pledge that exceeds the remaining stake is reduced to match.
        amount: Coin,
    },
    /// Sets how much of the sender's free stake goes into the next funding cycle of that denomination. Any seat can send it.
    #[permission(AnySeat)]
    Pledge {
        /// The new total, which replaces any earlier pledge. 0 cancels the pledge.
        amount: Coin,
    },
    /// Turns a seat's share of an ended funding cycle into a claim, which `pay_claim` then pays. Anyone can send it.
    /// In joint books, it settles the periods that are due, whichever seat it names.
    #[permission(Anybody)]
    Settle {
        /// The number of a seat that pledged to the cycle.
        seat: SeatId,
        /// The cycle's denomination.
        denom: String,
    },
    /// Pays one claimant everything that the group owes them in one denomination. Anyone can send it.
    #[permission(Anybody)]
    PayClaim {
        /// The seat or address to pay, as listed by the `claims` query.
        claimant: Claimant,
        /// Claims in other denominations need separate messages.
        denom: String,
    },
    /// Changes the payout address of the sender's seat once the charter's `key_notice` has passed. Any of its wallets can send it.
    #[permission(KeysSeat)]
    NamePayOut {
        /// Any address on this chain except the group's own. It replaces any pending change.
        address: String,
    },
    /// Cancels a pending change of the payout address. Any wallet of the seat can send it.
    #[permission(KeysSeat)]
    KeepPayOut {},
    /// Internal: checks after an execution that the balance still covers what is owed to others. Only the contract can send it.
    #[permission(Itself)]
    CheckFunds {
        /// The denominations that the execution paid out.
        denoms: Vec<String>,
    },
    /// Turns the common fund into a claim of the heir. Anyone can send it, repeatedly, once the group has passed its sunset or
    /// lost its last voting seat, or after a year if it never could decide. A group that is still waiting for its voters first
    /// returns up to 30 contributions with each message. A committee also accepts it when a funding cycle ends,
    /// and then returns the rest of its budget from that cycle.
    #[permission(Anybody)]
    WindUp {
        /// At most 30 denominations. Default: the denominations that the `treasury` query shows.
        #[serde(default)]
        denoms: Vec<String>,
    },
    /// Returns this group's free stake in a parent group to the common fund. Anyone can send it once this group has ended.
    #[permission(Anybody)]
    TakeBack {
        /// The parent group's address.
        group: String,
        /// At most this group's free stake in the parent group.
        amount: Coin,
    },
    /// Ends the sender's membership immediately and turns its stake into a claim. Any seat except a member group can send it.
    #[permission(OwnSeat)]
    Leave {},
    /// Recounts a member group's core seats. Anyone can send it. An increase needs a second call after `weight_notice`.
    #[permission(Anybody)]
    RefreshWeight {
        /// The seat of a linked member group. A decrease in its weight applies immediately.
        seat: SeatId,
    },
    /// Invites a wallet to the sender's seat, or cancels that wallet's pending removal. Any wallet of the seat can send it.
    #[permission(KeysSeat)]
    AddWallet {
        /// Joins the seat once it sends `confirm_wallet`. A seat has at most 10 wallets, including invited ones.
        wallet: Wallet,
    },
    /// Accepts an invitation from `add_wallet`, so that the sender can act for the seat. Only the invited wallet can send it.
    #[permission(Anybody)]
    ConfirmWallet {
        /// The number of the seat that invited the sender.
        seat: SeatId,
    },
    /// Removes a wallet from the sender's seat once the charter's `key_notice` has passed. Any wallet of the seat can send it.
    #[permission(KeysSeat)]
    DropWallet {
        /// The sender's own wallet, or one that was only invited, is removed immediately.
        wallet: Wallet,
    },
    /// Cancels the pending removal of a wallet. Any wallet of the seat can send it.
    #[permission(KeysSeat)]
    KeepWallet {
        /// A wallet listed in the seat's `dropping`.
        wallet: Wallet,
    },
    /// Offers or completes a membership or oversight link. The other group sends it when it executes its decision to link.
    #[permission(OtherGroup)]
    Link(Handshake),
    /// Turns a proposal's deposit into a claim of the depositor, which `pay_claim` then pays. Anyone can send it.
    #[permission(Anybody)]
    ReturnDeposit {
        /// The number of a proposal that has ended, with any outcome.
        proposal: ProposalId,
    },
    /// Nominates a member for a role that is filled by acclamation. Any core seat can send it.
    #[permission(CoreSeat)]
    Nominate {
        /// The role's name in the charter.
        role: String,
        /// The nominee's seat number.
        seat: SeatId,
    },
    /// Stops a nomination by objecting before its window ends. Any core seat can send it.
    #[permission(CoreSeat)]
    ObjectNomination {
        /// The role's name in the charter.
        role: String,
        /// The nominee's seat number.
        seat: SeatId,
        /// A public explanation of 1 to 1,000 bytes.
        reason: String,
    },
    /// Gives the role to a nominee once the window has ended without an objection. Anyone can send it.
    #[permission(Anybody)]
    Acclaim {
        /// The role's name in the charter.
        role: String,
        /// The nominee's seat number.
        seat: SeatId,
    },
    /// Gives a vacant place in a rotating role to the next core seat in order of seat number. Anyone can send it.
    #[permission(Anybody)]
    Rotate {
        /// The role's name in the charter.
        role: String,
    },
    /// Gives up the sender's role or apprenticeship, declines its nomination, or passes its turn in a rotation.
    #[permission(OwnSeat)]
    Resign {
        /// The role's name. Omit it to resign as a representative.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        role: Option<String>,
    },
    /// Sets, replaces or ends the sender's delegation, for proposals that open from the next block. Any core seat except a
    /// member group can send it. The sender's own ballot always overrides the delegate's.
    #[permission(OwnSeat)]
    Delegate {
        /// The delegate's seat in this group, which can't be a member group's. Omit it to end the delegation.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        to: Option<SeatId>,
        /// The procedures covered, by name. `upstream` means votes on joint decisions, and `*` all others. Default: `*`.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        procedures: Vec<String>,
        /// When the delegation ends, in Unix seconds, at most 366 days ahead. Required if `to` is set.
        #[serde(default)]
        until: u64,
    },
    /// Pays from the common fund without a vote, within a role's allowance. Only a holder of the role can send it.
    #[permission(OwnSeat)]
    SpendAllowance {
        /// The role's name in the charter, or `shared~costs` for a treasurer who pays a partner within the group's limit.
        role: String,
        /// The recipient's address.
        to: String,
        /// Above 0, in the allowance's denomination, and at most what is left for the current period.
        amount: Coin,
        /// A public explanation of the payment, of 1 to 1,000 bytes.
        reason: String,
    },
    /// Ends a link. The other group sends it when it executes its decision to end the link.
    #[permission(OtherGroup)]
    Unlink {
        /// The sender's side of the link to end. Other links between the two groups remain.
        sender: LinkSide,
    },
    /// Sends a decision to the oversight group of its current stage, as a notice or for ratification. Anyone can send it.
    #[permission(Anybody)]
    Refer {
        /// The proposal's number. For a rescinded proposal, the oversight groups are notified again that the review is over.
        proposal: ProposalId,
    },
    /// Records a decision for this oversight group to review, or opens a mirror to ratify it. The reviewed group sends it.
    #[permission(OtherGroup)]
    TakeNotice(NoticeSpec),
    /// Closes the notice of a decision that won't be executed. The reviewed group sends it when it rescinds the decision.
    #[permission(OtherGroup)]
    DropNotice {
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// Records an oversight group's response to a referred proposal. Only that oversight group can send it.
    #[permission(OtherGroup)]
    HearHouse {
        /// The number of the referred proposal in this group.
        proposal: ProposalId,
        /// An extension, a hold, a release, a veto or the result of a ratification vote.
        says: HouseSays,
    },
    /// Publishes a concern about a decision under review. Any core seat of this oversight group can send it during the window.
    #[permission(CoreSeat)]
    RaiseConcern {
        /// The reviewed group's address.
        group: String,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
        /// 1 to 2,000 bytes. A seat can have one active concern per decision.
        text: String,
    },
    /// Withdraws the sender's own concern about a decision.
    #[permission(OwnSeat)]
    WithdrawConcern {
        /// The reviewed group's address.
        group: String,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// Records the answer to a concern. The reviewed group sends it when it executes an `answer_concern` action.
    #[permission(OtherGroup)]
    TakeAnswer {
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
        /// The seat in this group that raised the concern.
        seat: SeatId,
        /// 1 to 2,000 bytes. It replaces any earlier answer.
        text: String,
    },
    /// Notifies the reviewed group that a veto failed, which releases the hold on its decision. Anyone can send it.
    #[permission(Anybody)]
    ReportVeto {
        /// The number of the failed veto proposal in this group.
        proposal: ProposalId,
    },
    /// Notifies another group again that a link has ended, if the first attempt failed. If this group has ended, also ends its
    /// remaining links with that group, as a member, parent or oversight group. Anyone can send it.
    #[permission(Anybody)]
    LetGo {
        /// The other group's address.
        group: String,
    },
    /// Replaces the guardians and recovery code of the sender's seat after a notice period of at least 7 days. Any
    /// wallet of the seat can send it.
    #[permission(KeysSeat)]
    SetRecoveryPlan {
        /// The complete new plan, including the parts that don't change.
        plan: RecoveryPlan,
    },
    /// Cancels a pending change of the recovery plan. Any wallet of the seat can send it.
    #[permission(KeysSeat)]
    KeepRecoveryPlan {},
    /// Approves a new wallet for another member. Enough matching approvals start the recovery. A guardian of that seat
    /// can send it, and so can any core seat if the group has at most 10 besides the member's.
    #[permission(OwnSeat)]
    ApproveRecovery {
        /// The number of the seat whose wallets are lost or stolen.
        seat: SeatId,
        /// The member's new wallet. All approvals must name the same one, and each lasts 7 days.
        wallet: Wallet,
    },
    /// Starts recovering a seat, or ends a recovery that the named wallet contests. Only the recovery code's key can send it.
    #[permission(Anybody)]
    RecoverWithCode {
        /// The number of the seat whose wallets are lost or stolen.
        seat: SeatId,
        /// The wallet that replaces all of the seat's wallets after the notice period.
        wallet: Wallet,
    },
    /// Stops a recovery of the sender's seat until a decision settles it. Any wallet of the seat can send it.
    #[permission(KeysSeat)]
    ContestRecovery {},
    /// Replaces all of a seat's wallets with the new one after the notice period. Only the new wallet can send it.
    #[permission(Anybody)]
    CompleteRecovery {
        /// The number of the seat being recovered.
        seat: SeatId,
    },
    /// Cancels a signed order of the sender's seat that hasn't been executed. Any wallet of the seat can send it.
    #[permission(KeysSeat)]
    CancelOrder {
        /// The nonce in the order's `number` field.
        number: u64,
        /// The order's expiry, in Unix seconds. Together with `number`, it identifies the order.
        expires: u64,
    },
    /// Internal: rechecks an order after the earlier orders in its batch have run. Only the contract can send it.
    #[permission(Itself)]
    RetryOrder {
        /// The order's index in the batch, starting at 0.
        index: u32,
        /// The order as submitted, with its signatures.
        order: SignedOrder,
    },
    /// Approves the invitations of the founding members. Only the founder can send it, once, before the group is founded.
    #[permission(Founder)]
    InviteFounders {
        /// Its inviter must already have a seat.
        invitations: BatchSpec,
        /// Until more than half have joined, the group opens no proposal before this time. In Unix seconds, within 90 days.
        wait_until: u64,
    },
    /// Approves a batch of invitations for 90 days, without a decision. Only a holder of the role `membership-officer` can send it.
    #[permission(OwnSeat)]
    Invite(BatchSpec),
    /// Replaces all unclaimed invitations of a batch, to send, resend or revoke some. Only its inviter can send it.
    #[permission(OwnSeat)]
    IssueInvitations {
        /// The number of the batch.
        batch: u32,
        /// The batch's current `revision`, so that a delayed message can't bring revoked invitations back.
        revision: u32,
        /// The Merkle root of the invitations that work from now on. Empty to revoke them all.
        root: HexBinary,
    },
    /// Gives a seat to the wallet that an invitation's key has signed for. Anyone can send it.
    #[permission(Anybody)]
    ClaimInvitation(Box<InvitationClaim>),
    /// Records income or a reversal in the books. A treasurer can send it, or any core member while there is none.
    #[permission(OwnSeat)]
    RecordEntry(Entry),
    /// Applies an entry, given exactly as recorded, to the balance. Any core seat but the recorder's can send it,
    /// and so can a federation's other officers.
    #[permission(CoreSeat)]
    ConfirmEntry(Entry),
    /// Removes a recorded entry that hasn't been confirmed. Any core seat can send it, and so can a federation's officers.
    #[permission(CoreSeat)]
    DiscardEntry(Entry),
    /// Sets the group's first bylaws. Only the founder can send it, and only before the group is founded.
    #[permission(Founder)]
    SetBylaws(Box<Bylaws>),
    /// Forwards a voter's or teller's request to the ballot box.
    #[permission(VotingSeat)]
    BallotBox {
        /// The number of the election or secret ballot, or of the proposal that appointed the tellers.
        proposal: ProposalId,
        /// The step that the member takes.
        request: Request,
    },
    /// Makes the group a joint venture with books, which starts once every member group has joined and approved its share.
    /// Only the founder can send it, after adding the seats and before the group is founded.
    #[permission(Founder)]
    SetVentureTerms {
        /// The currency, the account holder and the first shares.
        terms: BooksTerms,
        /// The deadline for all partners to agree, in Unix seconds, at most 366 days ahead.
        agree_by: u64,
    },
    /// Ends a joint venture that didn't start by its deadline, or that a partner refused, and returns all shares. Anyone can
    /// send it.
    #[permission(Anybody)]
    CallOffVenture {
        /// Before the deadline: a partner's seat, and its proposal to join that was rejected, blocked or vetoed.
        #[serde(default)]
        refusal: Option<(SeatId, ProposalId)>,
    },
    /// Takes a step in a joint group's books for this group. A treasurer can send it, or any core member while there is none.
    #[permission(OwnSeat)]
    JointEntry {
        /// The joint group's address. The account holder of a joint group can add the address of that group's parent.
        path: Vec<String>,
        /// Whether to record, confirm or discard the entry.
        step: EntryStep,
        /// The new entry, or a waiting one exactly as recorded.
        entry: Entry,
    },
    /// Delivers a `joint_entry` from a member group.
    #[permission(OtherGroup)]
    PartnerEntry {
        /// The groups to pass the step on to. Empty if it is for this group's books.
        path: Vec<String>,
        /// As in `joint_entry`.
        step: EntryStep,
        /// As in `joint_entry`.
        entry: Entry,
    },
    /// Reports that a member group has executed `pay_share`, with the entry that will confirm the money.
    #[permission(OtherGroup)]
    PromiseShare(Entry),
    /// Returns a share that was never transferred to this group's books. Only the joint group that was paid can send it.
    #[permission(OtherGroup)]
    ReturnShare {
        /// The reference of the share's entry.
        reference: String,
    },
    /// Records money that a member has paid in as a stake in the books. The owner can send it. So can a treasurer, which
    /// also confirms it.
    #[permission(OwnSeat)]
    RecordStake {
        /// The owner, who must have no other stake waiting. It can't be a member group.
        seat: SeatId,
        /// Above 0 and below 2^64, in a denomination such as `books~EUR`.
        amount: Coin,
        /// The part of the amount to pledge for the next cycle. It must be 0 unless the owner sends the message.
        pledge: Uint128,
    },
    /// Confirms that a stake has arrived, which starts a week's notice. A treasurer other than the owner can send it, or any
    /// other core member if the owner is a treasurer or there is none.
    #[permission(OwnSeat)]
    ConfirmStake(StakeEntry),
    /// Makes a waiting stake, and any that replaces it, depend on an `accept_stake` decision. Any seat can send it.
    #[permission(AnySeat)]
    ContestStake {
        /// The stake's owner.
        seat: SeatId,
    },
    /// Removes a waiting stake. Its owner or its recorder can send it.
    #[permission(OwnSeat)]
    DiscardStake {
        /// The stake's owner.
        seat: SeatId,
    },
    /// Adds a confirmed stake to the books after its notice, unless its currency determines weights. Anyone can send it.
    #[permission(Anybody)]
    CountStake {
        /// The stake's owner, who gets a claim instead if they have left.
        seat: SeatId,
    },
    /// Adds a payment between a group and its committee to the payee's books. Only the payer's contract can send it.
    #[permission(OtherGroup)]
    ReceiveBudget {
        /// The amount that has left the payer's books.
        amount: Coin,
    },
    /// Replaces the verdict on a vote that this group has cast. Only the contract that asked for the vote can send it.
    #[permission(OtherGroup)]
    CorrectVerdict {
        /// The mirror's proposal number in this group.
        mirror: ProposalId,
        /// The verdict that the group on the other site gave.
        verdict: Verdict,
    },
    /// Opens a proposal that is voted on at a meeting. It stays open for its procedure's period afterwards, unless its rule
    /// has a quorum and the meeting meets the group's rules for meetings. The same senders as for `propose` can send it.
    #[permission(Proposer)]
    ProposeMotion {
        /// As in `propose`. It can't be a veto or a rescission, or be decided by member groups.
        proposal: ProposalSpec,
        /// It must leave any notice that the bylaws require.
        meeting: MeetingSpec,
    },
    /// Moves the votes on motions and their amendments to a later time. Only their organiser can send it.
    #[permission(OwnSeat)]
    PostponeMotions {
        /// 1 to 30 motions whose meeting hasn't started voting.
        motions: Vec<ProposalId>,
        /// When voting opens, in Unix seconds: later than before, and at least 3 days ahead. It lasts as long as before.
        opens_at: u64,
    },
    /// Withdraws motions and their amendments because their meeting is cancelled. Only their organiser can send it.
    #[permission(OwnSeat)]
    CancelMotions {
        /// 1 to 30 motions whose meeting hasn't started voting.
        motions: Vec<ProposalId>,
    },
    /// Gives a new group its settings, and reserves its first offices. Only the founder can send it, once, after
    /// `invite_founders` and `set_bylaws` and before `found`.
    #[permission(Founder)]
    SetUp(Box<SetUp>),
    /// States that these seats belong to the people for whom offices are reserved. A founding voter can send it.
    #[permission(OwnSeat)]
    ConfirmOfficers(ConfirmOfficers),
    /// Opens a proposal under one of the group's special rules. The same senders as for `propose` can send it, or a
    /// representative if it names a parent group.
    #[permission(Proposer)]
    ProposeUnder(ProposeUnder),
    /// From a delegate in a federation: offers a group the sender's vote. The sender's seat ends when that group joins.
    /// The new seat gets the sender's standing and weight.
    #[permission(OwnSeat)]
    OfferSeat(SeatSpec),
    /// In a federation: gives a delegate's seat to her successor. The seat keeps its number, account and votes. Her offices,
    /// delegations, wallets and recovery plan end. From the delegate, it applies at once. From two elected officers, it
    /// starts a recovery, which the delegate can contest. Officers can hand over one seat at a time.
    #[permission(OwnSeat)]
    HandOver {
        /// The number of the delegate's seat.
        seat: SeatId,
        /// The successor's wallet, which must have no seat here. Both officers must name the same one within 7 days.
        wallet: Wallet,
    },
}
