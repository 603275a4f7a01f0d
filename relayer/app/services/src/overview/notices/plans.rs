//! The tasks and news about a plan for a venture or for oversight.

use folkmoot_journal::Group;
use folkmoot_protocol::site_api::ventures::{OversightSide, PartnerState, PlanStage};

use super::admissions::waits_for_founders;
use crate::base::context::Context;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::governance::ventures::{self, Progress, Sides};
use crate::links::overseers::ReviewState;
use crate::links::ventures::plan::{INVITER, Plan};

pub(super) fn notices(cx: Context<'_>, group: &Group, plans: &[Plan]) -> Vec<Notice> {
    let mut all = Vec::new();
    for plan in plans {
        if let Some(own) = plan.number_of(group.address()) {
            all.extend(of_plan(cx, group, plan, own));
        }
    }
    all.retain(|notice| notice.since.is_none_or(|at| RECENT.after(at) > cx.now()));
    all
}

fn request(plan: &Plan, own: usize) -> &'static str {
    match plan.side_of(own) {
        None if own == INVITER && plan.delegate().is_some() => "offer-seat",
        None => "plan-propose",
        Some(OversightSide::Team) => "oversight-appoint",
        Some(OversightSide::Overseer) => "oversight-oversee",
    }
}

/// Returns `None` for oversight that both groups agreed to, if its reviews aren't running.
fn outcome(cx: Context<'_>, plan: &Plan, own: usize, stage: PlanStage) -> Option<&'static str> {
    match (stage, Sides::of(plan, cx.chain)) {
        (PlanStage::Started, Some(sides)) => {
            (sides.state() == Some(ReviewState::Running)).then_some("oversight-started")
        }
        (PlanStage::Started, None) if plan.is_admission() && own != INVITER => Some("plan-joined"),
        (PlanStage::Started, None) if plan.is_admission() => Some("plan-admitted"),
        (PlanStage::Started, None) => Some("plan-started"),
        _ => Some("plan-called-off"),
    }
}

/// Names a plan, and the partners that a notice is about.
fn label(cx: Context<'_>, plan: &Plan, about: &[usize]) -> String {
    let title = ventures::title(cx.words, cx.chain, plan);
    // A joint group that invites a further partner has the plan's own name.
    if plan.oversight.is_some() || (plan.is_admission() && about == [INVITER]) {
        return title;
    }
    let names = about
        .iter()
        .map(|number| cx.words.foreign(plan.name_of(cx.chain, *number)));
    format!("{title} ({})", cx.words.list(names))
}

/// Returns the notices for the members of the partner with the number `own`.
fn of_plan(cx: Context<'_>, home: &Group, plan: &Plan, own: usize) -> Vec<Notice> {
    let progress = Progress::of(plan, cx.chain);
    let update = |what: &str, key: String, about: &[usize], happened_at: Option<u64>| {
        let label = label(cx, plan, about);
        let path = paths::plan(&plan.id);
        let Some(at) = happened_at else {
            return Notice::need(cx, home, what, &key, label, path);
        };
        let key = format!("{what}{path}/{key}");
        let news = cx.words.term("need", what);
        let title = format!("{news}: {label}");
        Notice::update(cx, home, key, title, path, at.min(cx.now()))
    };
    let others: Vec<_> = (0..plan.partners.len())
        .filter(|number| *number != own)
        .collect();
    if !progress.is_open() {
        let news = outcome(cx, plan, own, progress.stage).zip(progress.ended_at);
        let Some((what, at)) = news else {
            return Vec::new();
        };
        let mut notice = update(what, String::new(), &others, Some(at));
        let refusal = ventures::refused_by(cx.words, cx.chain, plan, &progress);
        notice.details.extend(refusal);
        return vec![notice];
    }
    let mut all = Vec::new();
    cx.note_deadline(plan.deadline);
    let can_act = ventures::own_numbers(cx, plan).contains(&own);
    for (number, (partner, reached)) in plan.partners.iter().zip(&progress.partners).enumerate() {
        let key = format!(
            "{number}/{}/{}",
            partner.links_issued,
            reached.proposal.unwrap_or_default()
        );
        cx.note_deadline(partner.link_expires);
        let group = plan.group_of(cx.chain, number);
        let proposal = group.and_then(|group| group.proposal(reached.proposal?));
        if number == own {
            let has_members = group.is_some_and(|group| !waits_for_founders(cx, group));
            if !(can_act && has_members && progress.can_propose(own)) {
                continue;
            }
            let what = match reached.state {
                PartnerState::Failed => "plan-failed",
                _ => request(plan, own),
            };
            all.push(update(what, key, &others, None));
        } else if let (PartnerState::Voting, Some(proposal)) = (reached.state, proposal) {
            all.push(update(
                "plan-voting",
                key,
                &[number],
                Some(proposal.view.opened_at),
            ));
        } else if own == INVITER && can_act && reached.state == PartnerState::NoLink {
            all.push(update("plan-link", key, &[number], None));
        } else if own == INVITER && partner.answered_at.is_some() && proposal.is_none() {
            all.push(update("plan-answered", key, &[number], partner.answered_at));
        }
    }
    all
}
