//! Asks a proposer to repeat an office's decision that an election or a rule change has cancelled.

use folkmoot_api::msg::{Origin, SeatView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Seconds;

use crate::base::notices::notice::Notice;
use crate::base::notices::reader::Reader;
use crate::base::paths;
use crate::base::proposal_content::repetition;
use crate::signing::deciding::cancelled::was_cancelled;

/// How long the task outlasts the cancelled proposal.
const KEPT_FOR: Seconds = Seconds::days(28);

/// The task ends once somebody repeats the proposal, or its proposer withdraws it.
pub(super) fn tasks(reader: Reader<'_>, group: &Group, own: &SeatView) -> Vec<Notice> {
    let is_due = |proposal: &&Proposal| {
        proposal.view.origin == Origin::Own { seat: own.seat }
            && was_cancelled(group, proposal)
            && repetition(group, proposal).is_none()
    };
    let task = |proposal: &Proposal| {
        let about = reader.quoted_title(group, proposal);
        let path = paths::proposal(group.address(), proposal.view.proposal);
        Notice::need(reader.cx, group, "propose-again", "", about, path)
    };
    if group.offices().is_empty() {
        return Vec::new();
    }
    let recent = group.changed_since(reader.cx.now().saturating_sub(KEPT_FOR.0));
    recent.filter(is_due).map(task).collect()
}
