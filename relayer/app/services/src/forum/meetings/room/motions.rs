//! Finds the proposals that confirm or contradict a room's motions. One proposal can confirm several.

use folkmoot_api::action::Action;
use folkmoot_api::msg::Text;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::SeatId;

use super::follow_up::{FollowUp, Step, has_failed};
use super::matching::{is_same, is_same_payment, resembles, split};
use super::types::{Matter, Outcome, Question};
use crate::base::context::Context;
use crate::base::register::Reference;
use crate::base::register::members::{ListRecord, MemberList};
use crate::signing::deciding::choices::is_vote_on_account;

/// Whether a motion needs a proposal. The books act on the vote about a bank account, and other servers on an agreement,
/// which is a link.
fn is_acted_on(question: &Question) -> bool {
    !question.actions().is_empty()
        || matches!(question.text, Text::Linked { .. })
        || is_vote_on_account(&question.spec())
}

fn is_passed_motion(follow_up: &FollowUp) -> bool {
    let decision = &follow_up.decision;
    decision.outcome == Outcome::Passed && matches!(decision.decided.matter, Matter::Actions(_))
}

/// A meeting's passed motions that need a proposal.
struct Motions<'a> {
    cx: Context<'a>,
    group: &'a Group,
    questions: Vec<&'a Question>,
    /// The winners of the meeting's elections. Their invitations can follow the motions' actions.
    winners: Vec<SeatId>,
}

impl Motions<'_> {
    /// Returns the positions of the motions whose actions make up a proposal's.
    fn in_proposal(&self, proposal: &Proposal) -> Vec<usize> {
        let mut questions = self.questions.iter();
        if let Some(position) = questions.position(|one| is_same(self.group, one, proposal)) {
            return vec![position];
        }
        let actions = proposal.content.actions.as_slice();
        let found = split(&self.questions, actions).or_else(|| {
            let (_, rest) = actions
                .split_last()
                .filter(|(last, _)| self.invites_only_winners(last))?;
            split(&self.questions, rest)
        });
        found.unwrap_or_default()
    }

    fn invites_only_winners(&self, action: &Action) -> bool {
        let Action::Invite(batch) = action else {
            return false;
        };
        let reference = Reference::from_bytes(&batch.list);
        let record =
            reference.and_then(|list| self.cx.record::<ListRecord>(self.group.address(), list));
        let list = MemberList::of(self.cx, self.group);
        let is_winner = |number: SeatId| {
            let mut winners = self.winners.iter();
            winners.any(|winner| list.account(*winner) == list.account(number))
        };
        record.is_some_and(|record| {
            let continued = record.entries_by_place();
            (0..batch.count).all(|place| continued.get(&place).is_some_and(|one| is_winner(*one)))
        })
    }
}

/// Gives each passed motion its steps, and removes the proposals that confirm any from `proposals`.
pub(super) fn add_steps(
    cx: Context<'_>,
    group: &Group,
    follow_ups: &mut [FollowUp],
    proposals: &mut Vec<&Proposal>,
) {
    let winners = follow_ups.iter().flat_map(|one| &one.decision.winners);
    let winners = winners.copied().collect();
    let mut passed = Vec::new();
    for follow_up in follow_ups.iter_mut().filter(|one| is_passed_motion(one)) {
        if is_acted_on(&follow_up.decision.decided) {
            passed.push(follow_up);
        } else {
            follow_up.steps.push(Step::Finished);
        }
    }
    let motions = Motions {
        cx,
        group,
        questions: passed.iter().map(|one| &one.decision.decided).collect(),
        winners,
    };
    let mut confirmations = vec![None; passed.len()];
    let mut failures = vec![None; passed.len()];
    proposals.retain(|proposal| {
        let positions = motions.in_proposal(proposal);
        let mut is_claimed = false;
        for position in positions {
            if has_failed(proposal) {
                failures[position] = Some(Step::of(proposal));
            } else if confirmations[position].is_none() {
                confirmations[position] = Some(Step::of(proposal));
                is_claimed = true;
            }
        }
        !is_claimed
    });
    for ((follow_up, confirmation), failure) in passed.into_iter().zip(confirmations).zip(failures)
    {
        let ready = Step::Ready(follow_up.decision.decided.spec());
        follow_up.steps = match confirmation {
            Some(step) => vec![step],
            None => failure.into_iter().chain([ready]).collect(),
        };
    }
}

/// Compares the motions with the proposals that no meeting has claimed. A new request for a passed payment takes the place of
/// its confirmation, and is removed from `proposals`.
pub(super) fn add_repeats(
    cx: Context<'_>,
    group: &Group,
    since: u64,
    follow_ups: &mut [FollowUp],
    proposals: &mut Vec<&Proposal>,
) {
    for follow_up in follow_ups {
        let question = &follow_up.decision.decided;
        if !matches!(question.matter, Matter::Actions(_)) {
            continue;
        }
        let is_live =
            |proposal: &Proposal| proposal.view.opened_at >= since && !has_failed(proposal);
        if follow_up.decision.outcome == Outcome::Lost {
            let live = proposals.iter().filter(|proposal| is_live(proposal));
            let again = live.filter(|proposal| resembles(cx, group, question, proposal));
            let steps = again.map(|proposal| Step::Contradicted(proposal.view.proposal));
            follow_up.steps.extend(steps);
        } else if follow_up.ready().is_some() {
            let again = proposals.iter().position(|proposal| {
                is_live(proposal) && is_same_payment(cx, group, question, proposal)
            });
            if let Some(position) = again {
                follow_up.steps = vec![Step::of(proposals.remove(position))];
            }
        }
    }
}
