//! The actions that a proposal can contain. They are typed, so that a client can describe their effect before the vote.

mod bill;
mod error;
mod ground;
mod kind;
mod refusal;
mod seat;

use cosmwasm_std::{Binary, Coin, HexBinary};
use folkmoot_rules::{ProposalId, SeatId, Seconds};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::books::{Cancellation, Entry};
use crate::bylaws::{Bylaws, Election, Tellers};
use crate::changes::{Bylaw, BylawChange, RuleChange, merge_bylaws};
use crate::charter::CharterSpec;
use crate::document::DocumentSpec;
use crate::funding::StakeEntry;
use crate::invitation::BatchSpec;
use crate::joint_books::{BooksTerms, ShareRequest};
use crate::meetings::MeetingRules;
use crate::msg::{ProposalSpec, SeatSpec, Standing, SubgroupSpec};
use crate::wallet::{Holder, Wallet};

pub use bill::Bill;
pub use error::ActionError;
pub use ground::Ground;
pub use kind::ActionKind;

/// One step that a proposal performs when it is executed. A proposal's actions either all succeed or all fail.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Action {
    /// Pays coins from the common fund or from a funding cycle's pool.
    Spend {
        /// The recipient's address, which can't be this group's own.
        to: String,
        /// 1 to 10 coins, each above 0 and in a different denomination.
        amount: Vec<Coin>,
        /// The number of the running cycle that pays, in the coins' denomination. Default: the common fund pays.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        cycle: Option<u32>,
    },
    /// Gives coins to another group's common fund, from this group's common fund or a funding cycle's pool. Money in the
    /// books can be given only to a subgroup, as its budget.
    Contribute {
        /// The receiving group's address. It must run code that this group trusts. If the only other action is an earlier
        /// `found_subgroup`, then `subgroup~new` names that subgroup.
        group: String,
        /// 1 to 10 coins, each above 0 and in a different denomination.
        amount: Vec<Coin>,
        /// The number of the running cycle that pays, in the coins' denomination. Default: the common fund pays.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        cycle: Option<u32>,
    },
    /// Stakes coins from the common fund in a parent group. `take_stake` gets them back.
    Stake {
        /// The address of a parent group in which this group has a seat.
        group: String,
        /// 1 to 10 coins, each above 0 and in a different denomination.
        amount: Vec<Coin>,
    },
    /// Sets how much of this group's free stake in a parent group goes into the next cycle there. Counts as spending.
    Pledge {
        /// The address of a parent group in which this group has a seat.
        group: String,
        /// The new total, which replaces any earlier pledge. 0 cancels the pledge.
        amount: Coin,
    },
    /// Returns free stake from a parent group to this group's common fund.
    TakeStake {
        /// The address of a parent group in which this group has a seat.
        group: String,
        /// Above 0, and at most this group's free stake in the parent group.
        amount: Coin,
    },
    /// Adds a member. A member group takes its seat only once it has also executed `join`.
    AdmitSeat {
        /// The new member, whose holder must not already have a seat in this group.
        seat: SeatSpec,
    },
    /// Removes a member, whose stake becomes a claim. Skipped if the seat has ended, or a decision has since given it away.
    RemoveSeat {
        /// The seat's number.
        seat: SeatId,
    },
    /// Changes a seat. Omitted fields keep their values. Skipped if the seat has ended.
    ChangeSeat {
        /// The seat's number.
        seat: SeatId,
        /// The seat's current `revision`. The action fails if another decision changes the seat first.
        revision: u32,
        /// A new display name: one line of 1 to 100 bytes.
        #[serde(default)]
        name: Option<String>,
        /// A new standing. Only core seats vote.
        #[serde(default)]
        standing: Option<Standing>,
        /// A new `keys` or `contract` holder; not allowed for a group's seat. Stakes and claims stay with the previous holder.
        #[serde(default)]
        holder: Option<Holder>,
        /// A new weight from 1 to 10^12, used under `fixed` weighting.
        #[serde(default)]
        weight: Option<u64>,
    },
    /// Joins a parent group. The link is complete once that group has also admitted this one.
    Join {
        /// The parent group's address.
        group: String,
        /// The longest time that this group may take to decide a mirror, in seconds. Both groups must name the same value.
        lead_time: Seconds,
    },
    /// Leaves a parent group, or withdraws an offer to join it.
    Leave {
        /// The parent group's address.
        group: String,
    },
    /// Replaces the whole charter. Open proposals keep the rules that they opened under.
    AmendCharter {
        /// The current charter version. The action fails if another amendment is executed first.
        version: u32,
        /// The complete new charter, including the parts that don't change.
        charter: Box<CharterSpec>,
    },
    /// Appoints a member to a role or as a representative. A representative proposes in parent groups, but never votes for the group.
    Appoint {
        /// The appointee's seat number.
        seat: SeatId,
        /// The name of a role in the charter, which a seat of any standing can hold. Omit it to appoint a representative.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        role: Option<String>,
        /// If true, appoints an apprentice, who has none of the role's powers. Requires `role`. Default: false.
        #[serde(default, skip_serializing_if = "core::ops::Not::not")]
        apprentice: bool,
    },
    /// Ends a member's role, apprenticeship or appointment as a representative.
    Release {
        /// The seat number of the member to release.
        seat: SeatId,
        /// The name of the role that the member holds or is an apprentice in. Omit it to release a representative.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        role: Option<String>,
    },
    /// Opens a proposal in a parent group on this group's behalf.
    ProposeUpstream {
        /// The address of a parent group in which this group has a seat.
        group: String,
        /// The title, text and actions, to be decided under the parent group's rules.
        proposal: Box<ProposalSpec>,
    },
    /// Withdraws this group's undecided proposal in a parent group, whether a representative or a decision opened it.
    WithdrawUpstream {
        /// The address of a parent group in which this group has a seat.
        group: String,
        /// The proposal's number in the parent group.
        proposal: ProposalId,
    },
    /// Cancels a passed proposal before it is executed. Must be the only action, and is decided by that proposal's procedure.
    /// It can also cancel a motion that is waiting for its meeting, which the charter's last procedure decides.
    Rescind {
        /// The number of the proposal to cancel.
        proposal: ProposalId,
    },
    /// Opens a funding cycle with all current pledges in one denomination. The pledged coins are locked until the cycle ends.
    OpenCycle {
        /// Must have at least one pledge, and no running cycle.
        denom: String,
        /// When the cycle ends, in Unix seconds, at most 366 days ahead. It can't be changed later.
        ends_at: u64,
    },
    /// Migrates the group to another version of the contract. Every oversight group in the charter must ratify it.
    Upgrade {
        /// The ID under which the new code is stored on this chain.
        code_id: u64,
    },
    /// Sends an execute message to another contract, with this group as the sender.
    Call {
        /// The contract's address, which can't be this group or a linked group.
        contract: String,
        /// The JSON message, encoded in base64.
        msg: Binary,
        /// At most 10 coins to attach, paid from the common fund. They count as spending. Default: none.
        #[serde(default)]
        funds: Vec<Coin>,
    },
    /// Records a document as the next version of its kind.
    AdoptDocument(Box<DocumentSpec>),
    /// Creates a group that runs the same code and is its own admin, so this group has no special power over it.
    FoundSubgroup(Box<SubgroupSpec>),
    /// Appoints an oversight group (a house) to review decisions. The link is complete once that group has executed `become_house`.
    AppointHouse {
        /// The oversight group's address.
        group: String,
        /// The minimum time that it gets for each review, in seconds. Both groups must name the same value.
        response_time: Seconds,
    },
    /// Withdraws an offer to an oversight group, or ends the link. Ending it fails unless that group has no voting seats left
    /// or has ended.
    DismissHouse {
        /// The oversight group's address.
        group: String,
    },
    /// Agrees to be another group's oversight group. The link is complete once that group has executed `appoint_house`.
    BecomeHouse {
        /// The reviewed group's address.
        group: String,
        /// The longest time that this group may take to decide a veto or ratification, in seconds. Both groups must agree on it.
        response_time: Seconds,
    },
    /// Stops overseeing a group, or withdraws the offer to do so.
    EndReview {
        /// The reviewed group's address.
        group: String,
    },
    /// Publishes this group's answer to a concern that a member of an oversight group raised.
    AnswerConcern {
        /// The oversight group's address.
        house: String,
        /// The number of the proposal in this group that the concern is about.
        proposal: ProposalId,
        /// The seat in the oversight group that raised the concern.
        seat: SeatId,
        /// 1 to 2,000 bytes.
        text: String,
    },
    /// Stops a decision of a group that this group oversees. Must be the only action. Opening the veto proposal puts the
    /// decision on hold immediately, and the veto can't be withdrawn or amended.
    Veto {
        /// The reviewed group's address.
        group: String,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
        /// The reason for the veto, which the reviewed group receives.
        ground: Ground,
    },
    /// Starts recovering a seat for the same person. Stake, weight, roles and delegations stay with the seat.
    RecoverSeat {
        /// The number of the seat whose wallets are lost or stolen.
        seat: SeatId,
        /// The wallet that replaces all of the seat's wallets after the notice period.
        wallet: Wallet,
    },
    /// Settles a contested recovery, or ends a pending one.
    SettleRecovery {
        /// The number of the seat being recovered.
        seat: SeatId,
        /// The wallet that gets the seat. Omit it to end the recovery and keep the seat's current wallets.
        #[serde(default)]
        wallet: Option<Wallet>,
    },
    /// Approves a batch of invitations for 90 days. Each person who claims one becomes a member without another vote.
    Invite(BatchSpec),
    /// Ends a batch of invitations. The people who have already joined stay.
    CancelInvitations {
        /// The number of the batch.
        batch: u32,
    },
    /// Replaces the group's bylaws, unless they change after it is proposed. Open proposals keep theirs.
    /// Without other actions, it is decided by an open vote.
    AdoptBylaws(Box<Bylaws>),
    /// Replaces the tellers, who then hold a key ceremony. Without other actions, it is decided by an open vote.
    AppointTellers(Tellers),
    /// Makes the proposal an election, whose winners take office. Must be the only action, and needs bylaws.
    Elect(Box<Election>),
    /// Puts money from this group's books into a joint group's. On leaving, this group is owed its part of the unspent money.
    PayShare {
        /// The address of a parent group, or of the group that this proposal joins.
        group: String,
        /// In the joint group's currency, and at most the amount that it has asked this group for.
        amount: Coin,
    },
    /// Starts the books of a joint group. In running books, terms without shares change the account holder.
    StartBooks(Box<BooksTerms>),
    /// Asks partners to put in more, in place of any earlier request. A request for a first share is separate from the
    /// others. Each partner decides on its own `pay_share`.
    RequestShares {
        /// The denomination of the joint books.
        denom: String,
        /// The amount for each partner. An empty list withdraws all earlier requests.
        shares: Vec<ShareRequest>,
    },
    /// Confirms a waiting entry in the books of a joint group that has only one partner left.
    ConfirmEntry(Box<Entry>),
    /// Ends the links with all partners, at most 20, and refunds their parts of the joint books.
    CloseVenture {},
    /// Changes named rules of the charter, and keeps the others as they are when it is executed. The result must be valid.
    ChangeRules {
        /// The charter version that the changes were written on. The action fails if one of its rules has since got another value.
        version: u32,
        /// 1 to 100 changes, applied in order.
        changes: Vec<RuleChange>,
    },
    /// Changes 1 to 100 named bylaws, and keeps the others. Without other actions, it is decided by an open vote.
    ChangeBylaws(Vec<BylawChange>),
    /// Adds a waiting stake to the books at once, even a contested one. An office can't decide it. Skipped if the stake is no
    /// longer waiting.
    AcceptStake(Box<StakeEntry>),
    /// Cancels a payment from the books that hasn't been transferred, and returns its amount to them. An office can't decide it.
    /// In joint books and a committee's, the amount returns only by an entry of the group that has the bank account.
    CancelPayment(Box<Cancellation>),
    /// Rewords a motion. Must be the only action. The motion's voters decide it by the motion's rule, as voting opens.
    AmendMotion {
        /// The number of a motion whose meeting hasn't started voting. Each voter can suggest one amendment to it.
        motion: ProposalId,
        /// The complete new version. It can leave out actions and lower amounts, but adds no action or payee.
        wording: Box<ProposalSpec>,
    },
    /// Lets voting on motions close with their meeting, or ends that if null.
    SetMeetingRules(Option<MeetingRules>),
    /// Reserves a place in a role for somebody whom this proposal invites. That person takes office after joining, once two
    /// earlier members have sent `confirm_officers`. An office can't decide it. Skipped if the invitation was skipped.
    AppointInvited {
        /// The name of a role in the charter, whose powers must be limited.
        role: String,
        /// The `list` of the nearest `invite` before this action.
        list: HexBinary,
        /// The index of the person's invitation in that list.
        index: u32,
    },
    /// Withdraws the block that this group's vote cast in a parent group, while that proposal is resolving. The group then
    /// abstains. Skipped if the proposal has failed, or the group has been asked about it again.
    WithdrawObjection {
        /// The number, in this group, of the mirror whose result was the block.
        mirror: ProposalId,
    },
}

impl Action {
    /// Builds an action that makes the seat's holder a representative.
    #[must_use]
    pub fn appoint(seat: impl Into<SeatId>) -> Self {
        let seat = seat.into();
        Self::Appoint {
            seat,
            role: None,
            apprentice: false,
        }
    }

    /// Builds an action that ends a representative's appointment.
    #[must_use]
    pub fn release(seat: impl Into<SeatId>) -> Self {
        let seat = seat.into();
        Self::Release { seat, role: None }
    }

    /// Returns the kind that selects the procedure, or `None` for an action that uses its target's procedure.
    #[must_use]
    pub const fn kind(&self) -> Option<ActionKind> {
        Some(match self {
            Self::Spend { .. }
            | Self::Contribute { .. }
            | Self::Stake { .. }
            | Self::PayShare { .. }
            | Self::Pledge { .. } => ActionKind::Spend,
            Self::Call { funds, .. } if !funds.is_empty() => ActionKind::Spend,
            Self::Call { .. } => ActionKind::Call,
            Self::FoundSubgroup(subgroup) if !subgroup.funds.is_empty() => ActionKind::Spend,
            Self::FoundSubgroup(_) => ActionKind::Subgroups,
            Self::AdoptDocument(document) => crate::reserved::decided_as(&document.kind),
            Self::AdmitSeat { .. }
            | Self::RemoveSeat { .. }
            | Self::ChangeSeat { .. }
            | Self::RecoverSeat { .. }
            | Self::SettleRecovery { .. }
            | Self::Appoint { .. }
            | Self::Release { .. }
            | Self::Invite(_)
            | Self::AppointInvited { .. }
            | Self::AppointTellers(_)
            | Self::Elect(_)
            | Self::CloseVenture {}
            | Self::CancelInvitations { .. } => ActionKind::Seats,
            Self::Join { .. }
            | Self::Leave { .. }
            | Self::AppointHouse { .. }
            | Self::DismissHouse { .. }
            | Self::BecomeHouse { .. }
            | Self::EndReview { .. } => ActionKind::Links,
            Self::AnswerConcern { .. } => ActionKind::Concerns,
            Self::Veto { .. } => ActionKind::Veto,
            Self::AmendCharter { .. }
            | Self::AdoptBylaws(_)
            | Self::ChangeRules { .. }
            | Self::SetMeetingRules(_)
            | Self::ChangeBylaws(_) => ActionKind::AmendCharter,
            Self::ProposeUpstream { .. }
            | Self::WithdrawUpstream { .. }
            | Self::WithdrawObjection { .. } => ActionKind::ProposeUpstream,
            Self::OpenCycle { .. }
            | Self::TakeStake { .. }
            | Self::AcceptStake(_)
            | Self::CancelPayment(_)
            | Self::StartBooks(_)
            | Self::RequestShares { .. }
            | Self::ConfirmEntry(_) => ActionKind::Cycles,
            Self::Upgrade { .. } => ActionKind::Upgrade,
            Self::Rescind { .. } | Self::AmendMotion { .. } => return None,
        })
    }

    /// Returns true if the action changes the charter, the bylaws or the code, which every oversight group must review.
    #[must_use]
    pub const fn touches_rules(&self) -> bool {
        self.changes_charter()
            || self.changes_bylaws()
            || matches!(self, Self::Upgrade { .. } | Self::SetMeetingRules(_))
    }

    /// Returns true if the action replaces the charter or changes part of it.
    #[must_use]
    pub const fn changes_charter(&self) -> bool {
        matches!(self, Self::AmendCharter { .. } | Self::ChangeRules { .. })
    }

    /// Internal. Returns true if the action changes the charter's `trusted_code`, and nothing else.
    #[doc(hidden)]
    #[must_use]
    pub fn only_trusts_code(&self) -> bool {
        matches!(self, Self::ChangeRules { changes, .. } if matches!(changes[..], [RuleChange::TrustedCode(_)]))
    }

    /// Returns true if the action replaces the bylaws or changes part of them.
    #[must_use]
    pub const fn changes_bylaws(&self) -> bool {
        matches!(self, Self::AdoptBylaws(_) | Self::ChangeBylaws(_))
    }

    /// Internal: returns the bylaws that the action would put in force, if it changes them and fits the current ones.
    #[doc(hidden)]
    #[must_use]
    pub fn bylaws_after(&self, current: Option<&Bylaws>) -> Option<Bylaws> {
        match self {
            Self::AdoptBylaws(bylaws) => Some(Bylaws::clone(bylaws)),
            Self::ChangeBylaws(changes) => merge_bylaws(current?.clone(), changes).ok(),
            _ => None,
        }
    }

    /// Internal: returns the address of the ballot box that the action would put in force.
    #[doc(hidden)]
    #[must_use]
    pub fn ballot_box(&self) -> Option<&str> {
        match self {
            Self::AdoptBylaws(bylaws) => Some(&bylaws.ballot_box),
            Self::ChangeBylaws(changes) => {
                changes.iter().rev().find_map(|change| match &change.to {
                    Bylaw::BallotBox(address) => Some(address.as_str()),
                    _ => None,
                })
            }
            _ => None,
        }
    }

    /// Returns the funding cycle that pays for the action, if it names one.
    #[must_use]
    pub const fn cycle(&self) -> Option<u32> {
        match self {
            Self::Spend { cycle, .. } | Self::Contribute { cycle, .. } => *cycle,
            _ => None,
        }
    }

    /// Returns the coins that count as spending when the procedure is chosen.
    #[must_use]
    pub fn coins(&self) -> &[Coin] {
        match self {
            Self::Spend { amount, .. }
            | Self::Contribute { amount, .. }
            | Self::Stake { amount, .. } => amount,
            // A pledge counts as spending, because it commits staked coins to another group's decisions.
            Self::Pledge { amount, .. } if !amount.amount.is_zero() => std::slice::from_ref(amount),
            Self::PayShare { amount, .. } => std::slice::from_ref(amount),
            Self::Call { funds, .. } => funds,
            Self::FoundSubgroup(subgroup) => &subgroup.funds,
            _ => &[],
        }
    }
}
