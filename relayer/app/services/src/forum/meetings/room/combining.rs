//! Puts the results that one vote can decide into one proposal, because a signature can't cover several proposals.

use cosmwasm_std::Uint256;
use folkmoot_api::action::{Action, Bill};
use folkmoot_api::charter::Procedure;
use folkmoot_api::document::DocumentKind;
use folkmoot_api::limits::{MAX_ACTIONS, MAX_CHANGES};
use folkmoot_api::msg::{ProposalSpec, Text};
use folkmoot_api::special_rules::Topic;
use folkmoot_journal::Group;
use folkmoot_protocol::changes::RulesInForce;
use folkmoot_rules::Status;
use folkmoot_words::say;

use super::follow_up::{FollowUp, Step};
use super::types::Question;
use crate::base::context::Context;
use crate::forum::meetings::meeting::Meeting;
use crate::signing::deciding::offices;
use crate::signing::deciding::prediction::predict;
use crate::signing::handover::release;

/// Only results of the same kind share a proposal.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// With a payment among them, a low turnout would keep the losers in office.
    Elections,
    /// An election cancels every other decision of the board that is still waiting.
    BoardAdmissions,
    MembersMotions,
}

struct Batch {
    kind: Kind,
    /// The positions of its results.
    results: Vec<usize>,
    /// The actions of each result. Two elections to one role have the same, which are here once.
    parts: Vec<Vec<Action>>,
}

impl Batch {
    fn actions(&self, more: &[Action]) -> Vec<Action> {
        let mut actions = Vec::new();
        for action in self.parts.iter().flatten().chain(more) {
            if !actions.iter_mut().any(|earlier| absorb(earlier, action)) {
                actions.push(action.clone());
            }
        }
        if self.kind == Kind::Elections {
            actions.sort_by_cached_key(place_in_handover);
            // The winner of several elections is invited once.
            actions.dedup();
        }
        actions
    }

    fn has_room_for(&self, cx: Context<'_>, group: &Group, actions: &[Action]) -> bool {
        let together = self.actions(actions);
        if together.len() > MAX_ACTIONS {
            return false;
        }
        if self.kind == Kind::BoardAdmissions {
            return true;
        }
        // Within one action, a later change would silently replace an earlier one.
        let rules = rules_in_force(group);
        if self.parts.iter().any(|part| rules.conflict(part, actions)) {
            return false;
        }
        let vote = members_vote(cx, group, &together);
        vote.is_some()
            && vote == members_vote(cx, group, actions)
            && vote == members_vote(cx, group, &self.actions(&[]))
            && can_change_rules(group, &together)
            && is_affordable(group, &together)
    }
}

/// Releases come first. Each reserved office must follow the invitation that it names.
fn place_in_handover(action: &Action) -> (Vec<u8>, bool) {
    match action {
        Action::Invite(spec) => (spec.list.to_vec(), false),
        Action::AppointInvited { list, .. } => (list.to_vec(), true),
        _ => (Vec::new(), release(action).is_none()),
    }
}

/// Returns `None` if the contract would refuse to put these actions to one vote.
fn members_vote(cx: Context<'_>, group: &Group, actions: &[Action]) -> Option<Procedure> {
    let bill = Bill::of(actions).ok()?;
    let charter = &group.state.about.charter.charter;
    charter.procedure_indexes(actions, &bill).ok()?;
    Some(predict(group, actions, None, cx.now())?.procedure)
}

/// Adds the changes of `later` to an action of the same kind, because a proposal can change the rules only once, and the
/// bylaws only once. Returns whether it did.
fn absorb(earlier: &mut Action, later: &Action) -> bool {
    match (earlier, later) {
        (
            Action::ChangeRules { version, changes },
            Action::ChangeRules {
                version: other,
                changes: more,
            },
        ) if version == other && changes.len() + more.len() <= MAX_CHANGES => {
            changes.extend_from_slice(more);
            true
        }
        (Action::ChangeBylaws(changes), Action::ChangeBylaws(more))
            if changes.len() + more.len() <= MAX_CHANGES =>
        {
            changes.extend_from_slice(more);
            true
        }
        _ => false,
    }
}

/// A proposal is carried out whole or not at all, so a payment that must wait for money would hold up the others.
fn is_affordable(group: &Group, actions: &[Action]) -> bool {
    let coins = || actions.iter().flat_map(Action::coins);
    coins().all(|coin| {
        let same = coins().filter(|other| other.denom == coin.denom);
        let sum = same.fold(Uint256::zero(), |sum, other| {
            sum.saturating_add(other.amount)
        });
        sum <= group.common_fund(&coin.denom)
    })
}

/// Whether one proposal can make all of these changes to the rules and the bylaws.
fn can_change_rules(group: &Group, actions: &[Action]) -> bool {
    let count = |test: fn(&Action) -> bool| actions.iter().filter(|action| test(action)).count();
    count(Action::changes_charter) <= 1
        && count(Action::changes_bylaws) <= 1
        && !rules_in_force(group).rules_out(actions)
}

fn rules_in_force(group: &Group) -> RulesInForce<'_> {
    let about = &group.state.about;
    let bylaws = group.bylaws().and_then(|state| state.bylaws.as_ref());
    RulesInForce::new(&about.charter, &about.earlier_charters, bylaws)
        .with_special_rules(group.special_rules())
        .on_contract(&about.group.contract)
}

fn only_admits(actions: &[Action]) -> bool {
    let admits = |action: &Action| Topic::of(action) == Some(&Topic::Admit);
    !actions.is_empty() && actions.iter().all(admits)
}

/// Whether a motion needs a proposal of its own, because of its text, its voters or the place of its actions.
fn stands_alone(question: &Question) -> bool {
    let is_special = |action: &Action| match action {
        Action::AdoptDocument(document) => matches!(document.kind, DocumentKind::Other(_)),
        Action::Veto { .. }
        | Action::FoundSubgroup(_)
        | Action::Upgrade { .. }
        | Action::RemoveSeat { .. }
        | Action::ChangeSeat { .. }
        | Action::RecoverSeat { .. }
        | Action::SettleRecovery { .. }
        | Action::Release { .. } => true,
        _ => action.kind().is_none(),
    };
    question.actions().is_empty()
        || question.adopts_own_text()
        || matches!(question.text, Text::Linked { .. })
        || question.actions().iter().any(is_special)
}

/// A result that members may have voted down must not take the others with it again. Elections that only lacked voters
/// stay together.
fn was_opposed(group: &Group, follow_up: &FollowUp) -> bool {
    let failed = follow_up.steps.iter().find_map(|step| match step {
        Step::Failed(id) => group.proposal(*id),
        _ => None,
    });
    failed.is_some_and(|proposal| {
        !follow_up.decision.decided.is_election()
            || !proposal.objections.is_empty()
            || matches!(proposal.view.status, Status::Rejected | Status::Vetoed)
    })
}

/// Returns `None` for a result that is confirmed alone.
fn kind_of(
    cx: Context<'_>,
    group: &Group,
    follow_up: &FollowUp,
    board_admits: bool,
) -> Option<Kind> {
    let question = &follow_up.decision.decided;
    if was_opposed(group, follow_up) || follow_up.is_set_aside {
        None
    } else if question.is_election() {
        Some(Kind::Elections)
    } else if stands_alone(question) {
        None
    } else if !only_admits(question.actions()) {
        (!offices::can_decide(cx, group, question.actions())).then_some(Kind::MembersMotions)
    } else if board_admits {
        Some(Kind::BoardAdmissions)
    } else {
        Some(Kind::MembersMotions)
    }
}

/// Gives the results that are confirmed together the same prepared proposal.
pub(super) fn combine(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    follow_ups: &mut [FollowUp],
) {
    let ready = follow_ups.iter().filter_map(FollowUp::ready);
    let admissions = ready.filter(|spec| only_admits(&spec.actions));
    let admissions: Vec<_> = admissions.flat_map(|spec| spec.actions.clone()).collect();
    let board_admits = !admissions.is_empty() && offices::can_decide(cx, group, &admissions);
    let mut batches: Vec<Batch> = Vec::new();
    for (position, follow_up) in follow_ups.iter().enumerate() {
        let Some(ProposalSpec { actions, .. }) = follow_up.ready() else {
            continue;
        };
        let Some(kind) = kind_of(cx, group, follow_up, board_admits) else {
            continue;
        };
        let is_same_role = |batch: &Batch| kind == Kind::Elections && batch.parts.contains(actions);
        let fitting = batches.iter_mut().find(|batch| {
            batch.kind == kind && (is_same_role(batch) || batch.has_room_for(cx, group, actions))
        });
        match fitting {
            Some(batch) => {
                batch.results.push(position);
                if !is_same_role(batch) {
                    batch.parts.push(actions.clone());
                }
            }
            None => batches.push(Batch {
                kind,
                results: vec![position],
                parts: vec![actions.clone()],
            }),
        }
    }
    for batch in batches.iter().filter(|batch| batch.parts.len() > 1) {
        let spec = spec_of(cx, meeting, batch);
        for position in &batch.results {
            for step in &mut follow_ups[*position].steps {
                if let Step::Ready(own) = step {
                    own.clone_from(&spec);
                }
            }
        }
    }
}

fn spec_of(cx: Context<'_>, meeting: &Meeting, batch: &Batch) -> ProposalSpec {
    let actions = batch.actions(&[]);
    let key = if batch.kind == Kind::Elections {
        "room-title-elections"
    } else if only_admits(&actions) {
        "room-title-admissions"
    } else if actions.iter().all(Action::touches_rules) {
        "room-title-rules"
    } else {
        "room-title-decisions"
    };
    let title = say!(cx.words, key, day = cx.words.full_date(meeting.at));
    ProposalSpec {
        // A title is stored, so it must not have the marks that set a message's arguments apart.
        title: title.replace(['\u{2068}', '\u{2069}'], ""),
        text: Text::None,
        actions,
        parties: Vec::new(),
    }
}
