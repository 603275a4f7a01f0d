//! Words a decision's state, from its vote, its review, its execution and its bank transfer.
//!
//! Pages, notices, mail, feeds, webhooks and the command line all get their words from [`Sources::state`]. Call [`load`]
//! first for the decisions to show. Without it, a payment from the books is only "passed", and never "done".

use folkmoot_api::ballot_box::VoteStage;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_rules::Status;
use folkmoot_words::{Words, say};

use super::interruptions::{has_lost_votes, is_cut_short};
use super::{progress, reviews, wording};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::group_names;
use crate::base::member_names::member_name;
use crate::base::off_chain::{OffChain, PaymentState};
use crate::books;
use crate::links::status::held_by;
use crate::signing::deciding::offices::is_outdated;

/// The most partners that a sentence names.
const MAX_NAMED: usize = 3;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tone {
    Good,
    Bad,
    /// Something has yet to happen.
    Waiting,
    /// Voting has yet to begin.
    Upcoming,
    Neutral,
}

impl Tone {
    const fn of(status: Status) -> Self {
        match status {
            Status::Passed | Status::Executed => Self::Good,
            Status::ExecutionFailed | Status::Rejected | Status::Blocked | Status::Vetoed => {
                Self::Bad
            }
            _ if status.is_final() => Self::Neutral,
            _ => Self::Waiting,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct State {
    /// A few words, such as "waiting for transfer".
    pub label: String,
    /// For a place that has room for a line: "passed · waiting for transfer", or the names of an election's winners.
    pub in_full: String,
    pub tone: Tone,
    /// Whether the label only names the contract's status.
    pub is_plain: bool,
}

/// Everything that a state depends on. A caller without a [`Context`] supplies its own.
#[derive(Clone, Copy)]
pub struct Sources<'a> {
    pub words: &'a Words,
    /// Every group, as the chain has it.
    pub chain: &'a Model,
    /// The groups that the reader may read.
    pub model: &'a Model,
    pub off_chain: &'a OffChain,
}

/// Reads the transfers of these proposals, and of the joint decisions that they are part of.
pub async fn load(cx: Context<'_>, shown: &[(&Group, &Proposal)]) -> Result<(), Error> {
    let mut decisions = Vec::new();
    for &(group, proposal) in shown {
        decisions.extend(cx.model.original(group, proposal));
    }
    Box::pin(books::load_payment_states(cx, &decisions)).await
}

/// Like [`load`], for proposals of one group.
pub async fn load_in(cx: Context<'_>, group: &Group, shown: &[&Proposal]) -> Result<(), Error> {
    let shown: Vec<_> = shown.iter().map(|proposal| (group, *proposal)).collect();
    load(cx, &shown).await
}

/// Calls [`Sources::state`] with a caller's sources.
pub fn of(cx: Context<'_>, group: &Group, proposal: &Proposal) -> State {
    Sources::of(cx).state(group, proposal)
}

impl<'a> Sources<'a> {
    pub fn of(cx: Context<'a>) -> Self {
        Self {
            words: cx.words,
            chain: cx.chain,
            model: cx.model,
            off_chain: cx.off_chain,
        }
    }

    /// For a partner's vote on a joint decision, this is the state of that vote. See [`Self::joint_progress`].
    pub fn state(self, group: &Group, proposal: &Proposal) -> State {
        let status = proposal.view.status;
        let early = self.before_execution(group, proposal);
        let knows_payments = self.off_chain.payment(group, proposal).is_some()
            || !books::has_payments(group, proposal);
        // "Done" or "cancelled" alone wouldn't say how the vote went.
        let is_past_vote = status == Status::Executed && early.is_none() && knows_payments;
        let special = early.or_else(|| self.of_payment(group, proposal));
        let is_plain = special.is_none();
        let (label, tone) = special
            .unwrap_or_else(|| (self.words.term("status", status.as_str()), Tone::of(status)));
        let has_winners =
            progress::result(group, proposal).is_some_and(|result| !result.elected.is_empty());
        let winners = has_winners.then(|| wording::outcome(self.words, group, proposal));
        let in_full = match winners.flatten() {
            Some(winners) if status == Status::Executed => winners,
            Some(winners) => format!("{winners} · {label}"),
            None if is_past_vote => format!("{} · {label}", self.words.term("status", "passed")),
            None => label.clone(),
        };
        State {
            label,
            in_full,
            tone,
            is_plain,
        }
    }

    /// Returns a label for a vote or a review that the contract's status would misstate.
    fn before_execution(self, group: &Group, proposal: &Proposal) -> Option<(String, Tone)> {
        let words = self.words;
        let status = proposal.view.status;
        if self.chain.is_called_off(group, proposal) {
            return Some((say!(words, "status-withdrawn"), Tone::Neutral));
        }
        if is_cut_short(&self.off_chain.uptime, group, proposal) {
            return Some((say!(words, "status-cut-short"), Tone::Neutral));
        }
        if let Some(address) = held_by(proposal) {
            let overseer = match self.chain.group(address) {
                Some(overseer) => group_names::label(self.chain, words, overseer),
                None => address.to_owned(),
            };
            let label = say!(words, "remote-waiting-for", group = overseer);
            return Some((label, Tone::Waiting));
        }
        if let Some(vote) = wording::own_vote(proposal) {
            return Some((words.term("own-vote", vote), Tone::Neutral));
        }
        let has_ended_well = matches!(status, Status::Passed | Status::Executed);
        let is_election = progress::election(proposal).is_some();
        let (key, tone) = match progress::stage(proposal) {
            Some(VoteStage::Notice) if is_election => ("status-nominating", Tone::Upcoming),
            _ if is_outdated(proposal) => ("board-status-outdated", Tone::Neutral),
            _ if proposal.is_in_notice() => ("status-notice", Tone::Upcoming),
            _ if reviews::unsent(&proposal.view).is_some() => {
                ("status-awaits-review", Tone::Waiting)
            }
            _ if reviews::has_lapsed_unreviewed(&proposal.view) => {
                ("status-unreviewed", Tone::Neutral)
            }
            _ if reviews::has_vetoed(proposal) => ("status-veto-carried", Tone::Bad),
            _ if has_ended_well && wording::may_propose(proposal) => {
                ("outcome-may-propose", Tone::Neutral)
            }
            _ if wording::is_outvoted(group, proposal) => {
                ("amendment-outcome-outvoted", Tone::Neutral)
            }
            _ if wording::abstains(proposal) => ("status-abstained", Tone::Neutral),
            _ if has_lost_votes(self.chain, group, proposal) => {
                ("status-late-votes", Tone::Neutral)
            }
            Some(VoteStage::Counting) => ("status-counting", Tone::Waiting),
            Some(VoteStage::NotCounted) => ("status-not-counted", Tone::Neutral),
            Some(VoteStage::TooFewBallots) => ("status-no_quorum", Tone::Neutral),
            _ if has_ended_well || status == Status::Rejected => {
                // An election without winners is a tie, or has elected nobody.
                progress::result(group, proposal).filter(|result| result.elected.is_empty())?;
                return Some((wording::outcome(words, group, proposal)?, Tone::Neutral));
            }
            _ => return None,
        };
        Some((say!(words, key), tone))
    }

    /// The contract has executed a payment from the books before any money moves.
    fn of_payment(self, group: &Group, decision: &Proposal) -> Option<(String, Tone)> {
        let (key, tone) = match self.off_chain.payment(group, decision) {
            Some(PaymentState::AwaitingTransfer) => ("awaiting-transfer", Tone::Waiting),
            Some(PaymentState::Cancelled) => ("status-rescinded", Tone::Neutral),
            None if books::has_payments(group, decision) => ("status-passed", Tone::Good),
            Some(PaymentState::Paid) | None => return None,
        };
        Some((say!(self.words, key), tone))
    }

    /// For a partner's finished vote, gives the joint decision's state, or names the partners that have yet to vote.
    pub fn joint_progress(self, group: &Group, vote: &Proposal) -> Option<String> {
        if !wording::is_partners_vote(vote) || vote.is_undecided() {
            return None;
        }
        let words = self.words;
        let (joint, decision) = self.model.original(group, vote)?;
        if !decision.is_undecided() {
            let state = self.state(joint, decision);
            return Some(say!(words, "joint-result", outcome = state.in_full));
        }
        let mut awaited: Vec<_> = decision.asks.iter().collect();
        awaited.retain(|ask| ask.group != group.address() && decision.waits_for(ask.seat));
        if !(1..=MAX_NAMED).contains(&awaited.len()) {
            return Some(say!(words, "joint-undecided"));
        }
        let names = awaited
            .iter()
            .map(|ask| member_name(words, joint, ask.seat));
        let names = words.list(names);
        Some(say!(words, "remote-waiting-for", group = names))
    }

    /// Returns the state as one line of text, with the reason for an abstention and any joint decision's progress.
    pub fn line(self, group: &Group, proposal: &Proposal) -> String {
        let own = wording::abstention(self.words, proposal)
            .unwrap_or_else(|| self.state(group, proposal).in_full);
        match self.joint_progress(group, proposal) {
            Some(progress) => format!("{}. {progress}", own.trim_end_matches('.')),
            None => own,
        }
    }
}
