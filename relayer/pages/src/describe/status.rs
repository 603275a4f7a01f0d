//! Describes a vote's progress where the group's own status and tally would mislead.
//!
//! The group calls a proposal open during its notice and its count, has no tally of a secret ballot until the count, and
//! records the ballots in an election as Yes or No.

use folkmoot_api::ballot_box::VoteStage;
use folkmoot_api::charter::LaterStage;
use folkmoot_api::limits::MAX_OPEN_NOTICES;
use folkmoot_journal::{BoxBallotSummary, Group, Proposal};
use folkmoot_rules::{Choice, Rule, SeatId, Status};
use folkmoot_services::books::has_payments;
use folkmoot_services::deciding::offices::is_outdated;
pub(crate) use folkmoot_services::groups::progress::{
    election, has_tally, is_secret, result, stage, turnout,
};
pub(crate) use folkmoot_services::groups::reviews::deadline;
pub(crate) use folkmoot_services::groups::reviews::{has_lapsed_unreviewed, has_vetoed};
pub(crate) use folkmoot_services::groups::wording::{
    abstains, abstains_after, abstention, is_outvoted, kind, may_propose, opens_at, outcome,
    own_vote,
};
use folkmoot_services::groups::{interruptions, reviews, state};
use folkmoot_services::off_chain::OffChain;
use folkmoot_services::remote::held_by;
use folkmoot_words::{Words, say};

use crate::request::RequestContext;
use crate::ui::{Bar, Chip, Icon, Meter, Text, Tone};

pub(crate) fn is_voting(proposal: &Proposal) -> bool {
    proposal.view.status == Status::Open
        && !proposal.is_in_notice()
        && proposal.until() == Some(proposal.closes_at())
}

/// A proposal that is withdrawn or outdated has no receipt either.
pub(super) fn may_yet_pass(proposal: &Proposal) -> bool {
    proposal.receipt.is_none() && !proposal.view.status.is_final() && !is_outdated(proposal)
}

/// Whether no ballot can make a difference, although the chain may still accept one.
pub(crate) fn is_moot(req: &RequestContext, group: &Group, proposal: &Proposal) -> bool {
    req.model.is_called_off(group, proposal) || is_outdated_vote(proposal)
}

/// Whether a seat has yet to vote, and its vote can still make a difference.
pub(crate) fn asks(req: &RequestContext, group: &Group, proposal: &Proposal, seat: SeatId) -> bool {
    proposal.waits_for(seat)
        && !req.model.is_needless(group, proposal)
        && !is_outdated_vote(proposal)
}

fn is_outdated_vote(proposal: &Proposal) -> bool {
    proposal.view.status == Status::Open && is_outdated(proposal)
}

/// Whether a proposal is still under way. An outdated vote, or a group's vote on a withdrawn joint proposal, is open
/// only on the chain.
pub(crate) fn is_open(req: &RequestContext, group: &Group, proposal: &Proposal) -> bool {
    proposal.until().is_some()
        && !req.chain.is_called_off(group, proposal)
        && !is_outdated_vote(proposal)
}

/// Returns the result bars. Without a tally there is only the turnout, and during the notice period nothing.
pub(crate) fn meters(words: &Words, proposal: &Proposal) -> Vec<Meter> {
    if has_tally(proposal) {
        return Meter::all(words, proposal);
    }
    if proposal.is_in_notice() {
        return Vec::new();
    }
    let (voted, all) = (
        turnout(proposal),
        u128::from(proposal.view.electorate.seats),
    );
    let question = proposal.box_vote().and_then(|vote| vote.question.as_ref());
    let needed = match (question, &proposal.view.rule) {
        (Some(question), _) => Some(question.min_ballots.into()),
        (None, Rule::Threshold(rule)) => Some(share_of(all, rule.quorum)),
        (None, _) => None,
    };
    let bar = Bar::new(&[("abstain", voted)], all);
    let (needs, bar) = match needed {
        Some(needed) => (
            Meter::minimum(words, voted, needed),
            bar.with_mark(needed, all),
        ),
        None => (String::new(), bar),
    };
    let label = say!(words, "meter-turnout-members", part = voted, all = all);
    vec![Meter { label, needs, bar }]
}

/// Returns the fewest of `all` that make up a share, and at least 1.
pub(crate) fn share_of(all: u128, share: folkmoot_rules::Ratio) -> u128 {
    (all * u128::from(share.numerator()))
        .div_ceil(share.denominator().into())
        .max(1)
}

/// Whether a review has ended a decision that the group had made.
pub(crate) fn is_stopped(proposal: &Proposal) -> bool {
    matches!(proposal.view.status, Status::Vetoed | Status::Lapsed)
}

/// Whether the contract lets the proposer withdraw a proposal.
pub(crate) fn can_be_withdrawn(proposal: &Proposal) -> bool {
    let is_resolving = matches!(proposal.view.status, Status::Resolving { .. });
    let is_appeal = (proposal.applied_rule()).is_some_and(|rule| rule.appeal_of.is_some());
    let is_veto = proposal.content.veto().is_some();
    let must_finish = proposal.uses_box() || (proposal.amends().is_some() && !is_resolving);
    (is_resolving || proposal.view.status == Status::Open)
        && !is_appeal
        && !is_veto
        && (proposal.is_in_notice() || !must_finish)
}

/// Whether a decision has gone to an oversight group.
pub(crate) fn is_reviewed(proposal: &Proposal) -> bool {
    let mut stages = proposal.view.stages.iter();
    stages.any(|stage| stage.begun.is_some() && matches!(stage.stage, LaterStage::Refer(_)))
}

/// Says why a decision's review hasn't begun.
pub(crate) fn why_unsent(
    req: &RequestContext,
    team: &Group,
    decision: &Proposal,
) -> Option<String> {
    reviews::unsent(&decision.view)?;
    Some(if reviews::waits_for_place(team, decision) {
        say!(
            req.words,
            "review-waits-for-place",
            count = MAX_OPEN_NOTICES
        )
    } else {
        req.t("review-being-sent")
    })
}

/// Names the oversight group on another site that a decision waits for.
pub(crate) fn waiting_for(req: &RequestContext, proposal: &Proposal) -> Option<String> {
    let group = req.group_link(held_by(proposal)?).text;
    Some(say!(req.words, "remote-waiting-for", group = group))
}

pub(crate) fn is_cut_short(req: &RequestContext, group: &Group, proposal: &Proposal) -> bool {
    interruptions::is_cut_short(&req.services().off_chain.uptime, group, proposal)
}

/// Shows a decision's state. Call [`state::load`] first, unless the decision can't be an executed payment.
pub(crate) fn chip(req: &RequestContext, group: &Group, proposal: &Proposal) -> Chip {
    let state = state::of(req.services(), group, proposal);
    Chip::new(state.label, state.tone.into())
}

/// Like [`chip`], for a table. Exports keep the contract's name for the status.
pub(crate) fn cell(req: &RequestContext, group: &Group, proposal: &Proposal) -> Text {
    let state = state::of(req.services(), group, proposal);
    Text::state(state.label, state.tone.into(), proposal.view.status)
}

/// Words the state for minutes and notices. It leaves out the transfer, so it is the same for every reader.
pub(crate) fn on_record(req: &RequestContext, group: &Group, proposal: &Proposal) -> String {
    let cx = req.services();
    let sources = state::Sources {
        off_chain: &OffChain::new(cx.off_chain.uptime.clone()),
        ..state::Sources::of(cx)
    };
    sources.state(group, proposal).label
}

pub(crate) fn kind_chip(req: &RequestContext, proposal: &Proposal) -> Option<Chip> {
    let icon = if is_secret(proposal) {
        Icon::Lock
    } else {
        Icon::Members
    };
    Some(Chip::new(kind(&req.words, proposal)?, Tone::Info).with_icon(icon))
}

/// Names a step in a proposal's history.
pub(crate) fn step(req: &RequestContext, group: &Group, proposal: &Proposal, kind: &str) -> String {
    if let ("consensus_reached" | "proposal_rejected", Some(vote)) = (kind, own_vote(proposal)) {
        return req.words.term("own-vote", vote);
    }
    match kind {
        "consensus_reached" if may_propose(proposal) => req.t("outcome-may-propose"),
        "consensus_reached" if election(proposal).is_some() => req.t("step-election-counted"),
        "consensus_reached" if is_reviewed(proposal) => req.t("step-agreed"),
        "proposal_rejected" if stage(proposal) == Some(VoteStage::NotCounted) => {
            req.t("outcome-not-counted")
        }
        "proposal_rejected" if abstains(proposal) => req.t("outcome-abstained"),
        "proposal_executed" if is_outvoted(group, proposal) => req.t("amendment-outcome-outvoted"),
        // The bank transfer is a step of its own.
        "proposal_executed" if has_payments(group, proposal) => req.t("payment-booked"),
        _ => req.words.term("step", kind),
    }
}

pub(crate) fn names(req: &RequestContext, group: &Group, seats: &[SeatId]) -> String {
    req.words
        .list(seats.iter().map(|seat| req.member_name(group, *seat)))
}

/// Says what anybody can see of a ballot in the box.
pub(crate) fn ballot(req: &RequestContext, group: &Group, ballot: &BoxBallotSummary) -> String {
    let vote = match ballot.candidates.as_deref() {
        None => req.t("vote-kind-secret"),
        Some([]) => req.t("ballot-blank"),
        Some(seats) => names(req, group, seats),
    };
    if ballot.cast_by == ballot.seat {
        return vote;
    }
    say!(
        req.words,
        "ballot-by-proxy",
        vote = vote,
        name = req.member_name(group, ballot.cast_by)
    )
}

/// Says who has no vote because the proposal is about them.
pub(crate) fn recusal(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<String> {
    let name = req.member_name(group, proposal.formalities()?.recused?);
    Some(say!(req.words, "member-is-recused", name = name))
}

/// Returns the number of voters who made each choice, if there is a tally.
pub(crate) fn counts(proposal: &Proposal) -> Vec<(Choice, u128)> {
    if !has_tally(proposal) {
        return Vec::new();
    }
    let seats = &proposal.view.tally.seats;
    let count = |choice| match choice {
        Choice::Yes => seats.yes,
        Choice::No => seats.no,
        Choice::Abstain => seats.abstain,
        Choice::StandAside => seats.stand_aside,
        Choice::Block => seats.block,
    };
    let choices = proposal.view.ballot_options.choices().iter();
    choices.map(|choice| (*choice, count(*choice))).collect()
}

/// Returns the CSS class that colours a choice.
pub(crate) const fn class_of(choice: Choice) -> &'static str {
    match choice {
        Choice::Yes => "yes",
        Choice::No | Choice::Block => "no",
        Choice::Abstain | Choice::StandAside => "abstain",
    }
}

pub(crate) fn count_label(
    words: &Words,
    proposal: &Proposal,
    choice: Choice,
    count: u128,
) -> String {
    let choice = words.choice(choice, proposal.view.ballot_options);
    format!("{choice}: {count}")
}

/// Returns the CSS class and the count of each choice, if there is a tally.
pub(crate) fn choice_counts(
    req: &RequestContext,
    proposal: &Proposal,
) -> Vec<(&'static str, String)> {
    let entry = |(choice, count)| {
        let label = count_label(&req.words, proposal, choice, count);
        (class_of(choice), label)
    };
    counts(proposal).into_iter().map(entry).collect()
}
