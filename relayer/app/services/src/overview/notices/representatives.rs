//! Asks a partner's members to replace their last representative.

use folkmoot_api::action::Action;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, Status};
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::membership::joint_groups_of;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;

fn appointee(proposal: &Proposal) -> Option<SeatId> {
    proposal
        .content
        .actions
        .iter()
        .find_map(|action| match action {
            Action::Appoint {
                seat, role: None, ..
            } => Some(*seat),
            _ => None,
        })
}

/// A group can do without a representative, so the task ends after two weeks.
pub(super) fn vacancy(cx: Context<'_>, group: &Group, own: &SeatView) -> Option<Notice> {
    if !group.state.about.representatives.is_empty() || !own.standing.is_core() {
        return None;
    }
    joint_groups_of(cx.chain, group).next()?;
    if group
        .unfinished()
        .any(|proposal| appointee(proposal).is_some())
    {
        return None;
    }
    let executed = group
        .proposals()
        .filter(|proposal| proposal.view.status == Status::Executed);
    let departures =
        executed.filter_map(|proposal| group.state.seats.get(appointee(proposal)?)?.left_at);
    let left_at = departures.max().filter(|at| RECENT.after(*at) > cx.now())?;
    let key = format!("representative/{}/{left_at}", group.address());
    let form_title = say!(cx.words, "propose-representative");
    let path = paths::propose(group.address(), "representative", &[("title", &form_title)]);
    let title = say!(cx.words, "representative-has-left");
    Some(Notice::task(cx, group, key, title, path))
}
