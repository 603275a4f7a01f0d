//! Finds the members to whom income or a new member can give a task. Mail skips the others after those events.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::permissions::{Office, Operation};
use crate::books::denom;
use crate::forum::subscriptions::reach::acts_as_secretary;

pub(super) fn note(cx: Context<'_>, group: &Group, seat: SeatId) {
    if is_officer(cx, group, seat) || handles_entries(cx, group) {
        cx.mail_hints.note_duties();
    }
}

/// Includes inviters, the member whose turn is next, and the members who stand in while an office is vacant.
fn is_officer(cx: Context<'_>, group: &Group, seat: SeatId) -> bool {
    let has_role = group.state.about.roles.iter().any(|role| {
        role.next == Some(seat) || role.holders.iter().any(|holder| holder.seat == seat)
    });
    has_role
        || group
            .batches()
            .iter()
            .any(|batch| batch.spec.inviter == seat)
        || acts_as_secretary(cx, group, seat)
        || cx.may(group, Operation::DownloadRegister)
        || cx.may(group, Operation::ReadArrears)
}

/// Every voter is asked to confirm an entry if no officer besides its recorder can.
fn handles_entries(cx: Context<'_>, group: &Group) -> bool {
    let mut officers = Office::Any.serving(cx, group);
    officers.dedup();
    let may_be_asked = officers.len() < 2 && cx.may(group, Operation::ConfirmEntry);
    denom(cx, group).is_some() && (may_be_asked || cx.may(group, Operation::KeepBooks))
}
