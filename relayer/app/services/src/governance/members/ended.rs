//! The members who still have a seat although their membership has ended: their notices, and the removal of their seats.

use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_ACTIONS;
use folkmoot_api::msg::{ProposalSpec, Text};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::checks::require_reader;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Delivery, Kind, Notice, RECENT};
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::base::register::members::{MemberList, has_ended};
use crate::signing::deciding::offices::is_outdated;

/// The seats that await removal, without those that a proposal would remove already.
#[derive(Debug, Default)]
pub struct Removal {
    /// As many as one proposal can have. The others follow in the next removal.
    pub actions: Vec<Action>,
    /// One for each action, ready for display.
    pub names: Vec<String>,
    /// They are left out until they hold no role, because the proposal would also be their recall.
    pub officers: Vec<SeatId>,
}

impl Removal {
    pub fn proposal(self, cx: Context<'_>) -> Result<ProposalSpec, Error> {
        if self.actions.is_empty() {
            return Err(Error::conflict("nobody-to-remove"));
        }
        Ok(ProposalSpec {
            title: say!(cx.words, "ended-removal-title"),
            text: Text::None,
            actions: self.actions,
            parties: Vec::new(),
        })
    }
}

pub fn pending_removal(cx: Context<'_>, group: &Group) -> Result<Removal, Error> {
    let list = require_reader(cx, group)?;
    let mut removal = Removal::default();
    for entry in list.awaiting_removal() {
        let seat = entry.account;
        let action = Action::RemoveSeat { seat };
        let is_proposed = group
            .unfinished()
            .any(|proposal| !is_outdated(proposal) && proposal.content.actions.contains(&action));
        if is_proposed {
            continue;
        }
        let mut roles = group.state.about.roles.iter();
        if roles.any(|role| role.holders.iter().any(|holder| holder.seat == seat)) {
            removal.officers.push(seat);
        } else if removal.actions.len() < MAX_ACTIONS {
            removal.actions.push(action);
            removal.names.push(list.label(cx.words, seat));
        }
    }
    Ok(removal)
}

/// Tells the caller that her membership has ended, and the list's keeper who has come back lately.
pub(super) fn notices(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let own = cx.member_of(group)?.seat;
    let address = group.address();
    let list = MemberList::of(cx, group);
    let mut all = Vec::new();
    if let Some(at) = list.get(own).and_then(|entry| entry.left_at) {
        let key = format!("membership/{address}/ended/{at}");
        let title = say!(cx.words, "ended-own-notice");
        let notice = Notice::update(cx, group, key, title, paths::seat(address, own), at);
        let mut notice = notice.urgent(say!(cx.words, "ended-own-subject"));
        notice.mail.delivery = Delivery::Always;
        all.push(notice);
    }
    for (seat, at) in list.returns() {
        if seat != own && cx.now() < RECENT.after(at) && cx.may(group, Operation::DownloadRegister)
        {
            let key = format!("membership/{address}/{seat}/resumed/{at}");
            let title = say!(cx.words, "ended-resumed", name = list.label(cx.words, seat));
            let mut notice = Notice::update(cx, group, key, title, paths::seat(address, seat), at);
            // A ballot can cause it, and the mailer then checks only the voter.
            notice.mail.delivery = Delivery::Never;
            all.push(notice);
        }
    }
    Ok(all)
}

/// Keeps only the notices that protect the caller's vote, in each group that has ended her membership.
pub(crate) fn drop_routine_notices(cx: Context<'_>, notices: &mut Vec<Notice>) {
    let Some(wallet) = cx.caller.wallet() else {
        return;
    };
    for (group, seat) in cx.chain.seats_of(wallet) {
        if has_ended(cx, group, seat.seat) {
            notices.retain(|notice| {
                notice.group.as_deref() != Some(group.address())
                    || is_essential(group, seat.seat, notice)
            });
        }
    }
}

/// Meetings, appointments that could pass without her objection, and everything about her own seat.
fn is_essential(group: &Group, seat: SeatId, notice: &Notice) -> bool {
    let address = group.address();
    let proposal = match &notice.mail.proposal {
        Some((home, id)) if home == address => group.proposal(*id),
        _ => None,
    };
    matches!(notice.kind, Kind::Meeting | Kind::Cancellation)
        || notice.key.starts_with("todo/nomination")
        || notice.path == paths::seat(address, seat)
        || notice.path == paths::RECOVER
        || proposal.is_some_and(|proposal| appoints(proposal) || concerns(proposal, seat))
}

fn appoints(proposal: &Proposal) -> bool {
    let mut actions = proposal.content.actions.iter();
    proposal.is_undecided()
        && !proposal.view.electorate_kind.is_office()
        && actions.any(|action| matches!(action, Action::Appoint { .. }))
}

fn concerns(proposal: &Proposal, seat: SeatId) -> bool {
    let mut actions = proposal.content.actions.iter();
    actions.any(|action| action.seat() == Some(seat))
}
