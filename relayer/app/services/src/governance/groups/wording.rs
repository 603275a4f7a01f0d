//! Words a vote's kind and outcome, for pages and notices alike.
//!
//! "Passed" is kept for a whole decision. A partner's own vote on a joint decision is worded as a vote.

use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::VoteStage;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::election::needs_confirmation;
use folkmoot_rules::{Base, Outcome, Rule, Signal, Status, Translation, translate};
use folkmoot_words::{Words, say};

use super::progress::{result, stage};
use crate::base::context::Context;
use crate::signing::deciding::offices::office_of;

/// Returns when voting starts, during the notice period.
pub fn opens_at(proposal: &Proposal) -> Option<u64> {
    let opens_at = proposal.formalities()?.opens_at;
    proposal.is_in_notice().then_some(opens_at)
}

/// Whether a group's vote on a joint decision is an abstention, although the contract calls it rejected.
pub fn abstains(proposal: &Proposal) -> bool {
    proposal.view.status == Status::Rejected && abstains_after(proposal, Outcome::Rejected)
}

/// Like [`abstains`], if the vote ended with this outcome and the current tally.
pub fn abstains_after(proposal: &Proposal, outcome: Outcome) -> bool {
    let view = &proposal.view;
    let Some(Translation::Signal {
        threshold_missed,
        no_quorum,
    }) = view.translation
    else {
        return false;
    };
    outcome == Outcome::Rejected
        && matches!(view.origin, Origin::Mirror { .. })
        && translate(
            &view.rule,
            outcome,
            &view.tally,
            threshold_missed,
            no_quorum,
        ) == Signal::Abstain
}

/// Explains why a group abstains although a majority was in favour.
pub fn abstention(words: &Words, proposal: &Proposal) -> Option<String> {
    if !abstains(proposal) || proposal.view.tally.weight.yes == 0 {
        return None;
    }
    Some(match &proposal.view.rule {
        Rule::Threshold(rule) => {
            let key = match rule.base {
                Base::Cast => "abstains-below-share",
                Base::Eligible => "abstains-below-share-of-all",
            };
            say!(words, key, share = words.required_share(rule))
        }
        Rule::Consent(_) => say!(words, "abstains-without-consent"),
    })
}

/// Names the kind of vote, unless it is the members' open vote on a motion.
pub fn kind(words: &Words, proposal: &Proposal) -> Option<String> {
    if let Some(office) = office_of(proposal) {
        return Some(say!(
            words,
            "vote-kind-office",
            office = words.preset_label(office)
        ));
    }
    let found = proposal.formalities()?;
    let key = match (&found.election, found.secret) {
        _ if found.runoff_of.is_some() => "vote-kind-runoff",
        (Some(_), true) => "vote-kind-secret-election",
        (Some(_), false) => "vote-kind-election",
        (None, true) => "vote-kind-secret",
        (None, false) => return None,
    };
    Some(say!(words, key))
}

/// Returns a vote's outcome that "passed" or "too few voted" would misstate, for records and minutes. Other places show
/// the [state](super::state) of the whole decision.
pub fn outcome(words: &Words, group: &Group, proposal: &Proposal) -> Option<String> {
    if abstains(proposal) {
        return Some(say!(words, "outcome-abstained"));
    }
    if let Some(vote) = own_vote(proposal) {
        return Some(words.term("own-vote", vote));
    }
    if may_propose(proposal) {
        return Some(say!(words, "outcome-may-propose"));
    }
    if proposal.motion().is_some()
        && proposal.view.status == Status::Rescinded
        && proposal.view.outcome != Outcome::Passed
    {
        return Some(words.term("status", Status::Rescinded.as_str()));
    }
    if is_outvoted(group, proposal) {
        return Some(say!(words, "amendment-outcome-outvoted"));
    }
    if stage(proposal)? == VoteStage::NotCounted {
        return Some(say!(words, "outcome-not-counted"));
    }
    let result = result(group, proposal)?;
    let elected = result
        .elected
        .iter()
        .filter_map(|seat| group.state.seats.get(*seat));
    let names = words.list(elected.map(|seat| words.foreign(&seat.name)));
    let key = match (result.elected.is_empty(), result.tied.is_empty()) {
        (false, _) => "outcome-elected",
        (true, false) if needs_confirmation(proposal.box_vote()?, proposal.election_result()?) => {
            "outcome-unconfirmed"
        }
        (true, false) => "outcome-tied",
        (true, true) => "outcome-nobody-elected",
    };
    Some(say!(words, key, names = names))
}

/// Whether an amendment passed, but its motion took another one.
pub fn is_outvoted(group: &Group, proposal: &Proposal) -> bool {
    let adopted = || group.proposal(proposal.amends()?.0)?.motion()?.adopted;
    proposal.view.outcome == Outcome::Passed
        && adopted().is_some_and(|adopted| adopted != proposal.view.proposal)
}

pub fn is_joint(proposal: &Proposal) -> bool {
    proposal.mirrors().is_some() || !proposal.asks.is_empty()
}

/// Names the part that a proposal plays in a joint decision. Both stages have the same title, so this tells them apart.
pub fn joint_stage(words: &Words, proposal: &Proposal) -> Option<String> {
    let mut actions = proposal.content.actions.iter();
    if actions.any(|action| matches!(action, Action::ProposeUpstream { .. })) {
        return Some(say!(words, "stage-permission"));
    }
    is_joint(proposal).then(|| say!(words, "stage-joint"))
}

/// Names a partner's finished vote on a joint decision, unless it abstained or too few voted. The name completes the
/// messages `own-vote-` and `named-vote-`.
pub fn own_vote(proposal: &Proposal) -> Option<&'static str> {
    let view = &proposal.view;
    if !is_partners_vote(proposal) || abstains(proposal) {
        return None;
    }
    // A group that splits its vote casts neither a Yes nor a No.
    let is_split = matches!(view.translation, Some(Translation::Split {}));
    match (proposal.receipt.as_ref()?.outcome, is_split) {
        (Outcome::Passed, false) => Some("yes"),
        (Outcome::Passed, true) => Some("for"),
        (Outcome::Rejected, false) => Some("no"),
        (Outcome::Rejected, true) => Some("against"),
        _ => None,
    }
}

pub fn is_partners_vote(proposal: &Proposal) -> bool {
    matches!(proposal.view.origin, Origin::Mirror { .. })
}

/// Whether a group has agreed to make a joint proposal, which has the same title and is yet to be decided.
pub fn may_propose(proposal: &Proposal) -> bool {
    let outcome = proposal.receipt.as_ref().map(|receipt| receipt.outcome);
    outcome == Some(Outcome::Passed)
        && matches!(
            proposal.content.actions.as_slice(),
            [Action::ProposeUpstream { .. }]
        )
}

/// Returns the joint group and its proposal, if this is a partner's vote on one.
pub(crate) fn joint_decision<'a>(
    cx: Context<'a>,
    group: &'a Group,
    vote: &'a Proposal,
) -> Option<(&'a Group, &'a Proposal)> {
    cx.model
        .original(group, vote)
        .filter(|_| is_partners_vote(vote))
}

/// Names the joint group, so that a mail isn't read as being about the partner's own money or rules.
pub(crate) fn joint_origin(cx: Context<'_>, group: &Group, vote: &Proposal) -> Option<String> {
    let (joint, _) = joint_decision(cx, group, vote)?;
    let name = cx.words.foreign(joint.name());
    Some(say!(cx.words, "joint-decision-of", group = name))
}
