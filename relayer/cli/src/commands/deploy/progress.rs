//! Finds out from the groups' proposals what has become of each edit, whoever proposed it.

use std::collections::BTreeSet;

use folkmoot_api::action::Action;
use folkmoot_api::changes::apply_rules;
use folkmoot_api::charter::CharterSpec;
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::Status;

use super::chain_state::ChainState;
use super::edit::{Detail, Edit, Key, Value, is_same, is_same_holder};
use super::members::Member;
use super::rules;
use super::snapshot::Snapshot;
use crate::CliError;

/// Removes the edits that have been executed, marks those that have been rejected, and notes unfinished proposals. A
/// proposal that ended without a decision, such as for lack of a quorum, leaves its edits pending.
pub async fn update(
    edits: &mut Vec<Edit>,
    address: &str,
    file: &Snapshot,
    chain: &mut ChainState<'_>,
) -> Result<(), CliError> {
    let mut executed = BTreeSet::new();
    for edit in edits.iter_mut().filter(|edit| !edit.is_rejected) {
        let decider = file.decider(address, &edit.key).to_owned();
        let Some(state) = chain.founded(&decider).await? else {
            continue;
        };
        let mut proposals = chain.proposals(&decider, edit.after).await?;
        proposals.retain(|proposal| {
            let mut actions = proposal.actions.iter();
            actions.any(|action| makes(action, edit, address, file, &state.charter.charter))
        });
        if proposals
            .iter()
            .any(|proposal| proposal.status == Status::Executed)
        {
            executed.insert(edit.key.clone());
        }
        let unfinished = proposals
            .iter()
            .find(|proposal| !proposal.status.is_final());
        edit.proposal = unfinished.map(|proposal| proposal.id);
        match edit.proposal {
            Some(id) => edit.after = edit.after.min(id.0.saturating_sub(1)),
            None => {
                edit.is_rejected = proposals
                    .iter()
                    .any(|proposal| is_rejection(proposal.status))
            }
        }
    }
    edits.retain(|edit| !executed.contains(&edit.key));
    reject_unwanted_oversight(edits);
    Ok(())
}

const fn is_rejection(status: Status) -> bool {
    matches!(
        status,
        Status::Rejected | Status::Blocked | Status::Vetoed | Status::Rescinded
    )
}

/// Oversight needs both groups, so one group's refusal ends the other's edits too.
fn reject_unwanted_oversight(edits: &mut [Edit]) {
    let mut refused = BTreeSet::new();
    for edit in edits.iter().filter(|edit| edit.is_rejected) {
        if let Key::Overseer(address) | Key::Acceptance(address) = &edit.key {
            refused.insert((address.clone(), edit.to.is_some()));
        }
    }
    for edit in edits {
        let is_refused = edit
            .overseer()
            .is_some_and(|address| refused.contains(&(address.to_owned(), edit.to.is_some())));
        edit.is_rejected |= is_refused;
    }
}

/// Whether an action makes an edit of the group at `own`. `charter` is the deciding group's.
fn makes(action: &Action, edit: &Edit, own: &str, file: &Snapshot, charter: &CharterSpec) -> bool {
    let is_removal = edit.to.is_none();
    match (&edit.key, action) {
        (
            Key::Overseer(overseer),
            Action::AppointHouse {
                group,
                response_time,
            },
        ) => group == overseer && edit.to == Some(Value::ResponseTime(*response_time)),
        (Key::Overseer(overseer), Action::DismissHouse { group }) => {
            group == overseer && is_removal
        }
        (
            Key::Acceptance(_),
            Action::BecomeHouse {
                group,
                response_time,
            },
        ) => group == own && edit.to == Some(Value::ResponseTime(*response_time)),
        (Key::Acceptance(_), Action::EndReview { group }) => group == own && is_removal,
        (Key::Rules(key), Action::AmendCharter { charter: next, .. }) => {
            is_same(rules::values(next).get(key), edit.to.as_ref())
        }
        (Key::Rules(key), Action::ChangeRules { changes, .. }) => apply_rules(charter, changes)
            .is_ok_and(|next| is_same(rules::values(&next).get(key), edit.to.as_ref())),
        (Key::Bylaws, Action::AdoptBylaws(_)) => !is_removal,
        (
            Key::Member {
                detail: Detail::Join,
                ..
            },
            Action::Join { group, .. },
        ) => group == own,
        (Key::Member { id, detail }, _) => file
            .member(*id)
            .is_some_and(|member| changes_member(action, member, *detail, is_removal)),
        _ => false,
    }
}

fn changes_member(action: &Action, member: &Member, detail: Detail, is_removal: bool) -> bool {
    let spec = &member.spec;
    let is_own = |seat| member.seat == Some(seat);
    // A private group's site replaces the name with a reference.
    let is_name = |name: &String| *name == spec.name || Reference::parse(name).is_some();
    let fixed_weight = spec.weight.unwrap_or(1);
    match action {
        Action::AdmitSeat { seat } if is_same_holder(&seat.holder, &spec.holder) => match detail {
            Detail::Seat | Detail::Holder => !is_removal,
            Detail::Name => is_name(&seat.name),
            Detail::Standing => seat.standing == spec.standing,
            Detail::Weight => seat.weight.unwrap_or(1) == fixed_weight,
            Detail::Representative | Detail::Join => false,
        },
        Action::ChangeSeat {
            seat,
            name,
            standing,
            holder,
            weight,
            ..
        } if is_own(*seat) => match detail {
            Detail::Name => name.as_ref().is_some_and(is_name),
            Detail::Holder => holder
                .as_ref()
                .is_some_and(|holder| is_same_holder(holder, &spec.holder)),
            Detail::Standing => *standing == Some(spec.standing),
            Detail::Weight => *weight == Some(fixed_weight),
            Detail::Seat | Detail::Representative | Detail::Join => false,
        },
        Action::RemoveSeat { seat } => detail == Detail::Seat && is_removal && is_own(*seat),
        Action::Appoint {
            seat, role: None, ..
        } => detail == Detail::Representative && !is_removal && is_own(*seat),
        Action::Release { seat, role: None } => {
            detail == Detail::Representative && is_removal && is_own(*seat)
        }
        _ => false,
    }
}
