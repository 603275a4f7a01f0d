//! Finds out whether a partner has turned down a request to pay in.

use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_rules::Status;

/// Returns when a partner's latest proposal to pay into a joint group opened, if that proposal was turned down.
pub(crate) fn refused_share_at(partner: &Group, joint: &str) -> Option<u64> {
    if let Some(remote) = partner.remote() {
        return remote.refused_share_at;
    }
    let pays = |action: &Action| matches!(action, Action::PayShare { group, .. } if group == joint);
    let mut newest_first = partner.proposals().rev();
    let latest = newest_first.find(|proposal| proposal.content.actions.iter().any(pays))?;
    let is_refused = matches!(
        latest.view.status,
        Status::Rejected | Status::Blocked | Status::Vetoed
    );
    is_refused.then_some(latest.view.opened_at)
}
