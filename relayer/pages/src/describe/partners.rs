//! Warnings about a joint group's silent partners, its voting days, and a partner's last representative.

use folkmoot_api::action::Action;
use folkmoot_api::changes::{ProcedureSetting, RuleChange};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::ventures::{silence, voting_time};
use folkmoot_words::say;

use crate::request::RequestContext;
use crate::ui::{Buttons, Notice, Page, Text};

/// The kind of proposal form that removes silent partners.
pub(crate) const REMOVE_SILENT: &str = "remove-silent";

pub(super) fn warn_of_silence(page: &mut Page<'_>, joint: &Group) {
    let req = page.req;
    let cx = req.services();
    let removable = silence::removable(cx, joint);
    for partner in silence::partners(cx, joint) {
        // An earlier proposal to remove the partner still needs its vote.
        let removal = Action::RemoveSeat { seat: partner.seat };
        let is_proposed = joint.unfinished().any(|proposal| {
            proposal.view.opened_at >= partner.removable_from
                && proposal.content.actions.contains(&removal)
        });
        let is_offered = removable.contains(&partner.seat) && !is_proposed;
        let form = is_offered.then(|| req.propose_link(joint, REMOVE_SILENT, &[]));
        page.notice(Notice::Warning(
            partner.explain(cx, joint),
            Buttons::new(form),
        ));
    }
}

/// Returns a warning if a partner would have no representative without this member.
pub(crate) fn last_representative(
    req: &RequestContext,
    group: &Group,
    seat: SeatId,
) -> Option<String> {
    let about = &group.state.about;
    let is_last = about.representatives == [seat] && !about.uplinks.is_empty();
    is_last.then(|| {
        say!(
            req.words,
            "last-representative",
            name = req.member_name(group, seat)
        )
    })
}

/// Returns what voters should know about these actions besides their wording.
pub(super) fn notes(req: &RequestContext, group: &Group, actions: &[Action]) -> Vec<Text> {
    let mut notes = Vec::new();
    if silence::is_removal(req.services(), group, actions) {
        notes.push(req.t("about-remove-silent"));
    }
    match actions {
        [
            Action::RemoveSeat { seat }
            | Action::Release {
                seat, role: None, ..
            },
        ] => {
            notes.extend(last_representative(req, group, *seat));
        }
        [Action::ChangeRules { changes, .. }] => {
            notes.extend(
                changes
                    .iter()
                    .find_map(|change| members_period(req, group, change)),
            );
        }
        _ => {}
    }
    notes.into_iter().map(Text::from).collect()
}

fn members_period(req: &RequestContext, joint: &Group, change: &RuleChange) -> Option<String> {
    let RuleChange::Procedure {
        set: ProcedureSetting::Period(period),
        ..
    } = change
    else {
        return None;
    };
    let time = voting_time::for_members(*period, voting_time::relaying(&req.chain, joint))?;
    Some(say!(
        req.words,
        "members-period-note",
        time = req.words.time(time)
    ))
}
