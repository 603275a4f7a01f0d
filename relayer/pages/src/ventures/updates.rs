//! The tasks and news about a plan, for the inbox and mail.

use folkmoot_protocol::site_api::ventures::{OversightSide, PartnerState, PlanStage};
use folkmoot_services::oversight::ReviewState;
use folkmoot_services::ventures::{self, INVITER, Plan, Progress, Sides};

use super::components;
use crate::invitations::waiting_notice;
use crate::request::RequestContext;
use crate::ui::Link;

pub(crate) struct Update {
    /// The catalog key after `need-`.
    pub(crate) what: &'static str,
    /// Tells the update from others of its kind about the same plan.
    pub(crate) key: String,
    pub(crate) link: Link,
    /// When it happened, in Unix seconds. `None` for a task.
    pub(crate) happened_at: Option<u64>,
}

fn request(plan: &Plan, own: usize) -> &'static str {
    match plan.side_of(own) {
        None => "plan-propose",
        Some(OversightSide::Team) => "oversight-appoint",
        Some(OversightSide::Overseer) => "oversight-oversee",
    }
}

/// Returns `None` for oversight that both groups agreed to, if its reviews aren't running.
fn outcome(req: &RequestContext, plan: &Plan, stage: PlanStage) -> Option<&'static str> {
    match (stage, Sides::of(plan, &req.chain)) {
        (PlanStage::Started, Some(sides)) => {
            (sides.state() == Some(ReviewState::Running)).then_some("oversight-started")
        }
        (PlanStage::Started, None) if plan.is_admission() => Some("plan-admitted"),
        (PlanStage::Started, None) => Some("plan-started"),
        _ => Some("plan-called-off"),
    }
}

/// Returns the updates for the members of the partner with the number `own`.
pub(crate) fn updates(req: &RequestContext, plan: &Plan, own: usize) -> Vec<Update> {
    let progress = Progress::of(plan, &req.chain);
    let update = |what, key: String, about: &[usize], happened_at| {
        let names = about
            .iter()
            .map(|number| req.words.foreign(plan.name_of(&req.chain, *number)));
        let title = ventures::title(&req.words, &req.chain, plan);
        let label = match plan.oversight {
            Some(_) => title,
            None => format!("{title} ({})", req.words.list(names)),
        };
        Update {
            what,
            key,
            link: Link {
                label,
                href: components::path(plan),
            },
            happened_at,
        }
    };
    let others = Vec::from_iter((0..plan.partners.len()).filter(|number| *number != own));
    if !progress.is_open() {
        let news = outcome(req, plan, progress.stage).zip(progress.ended_at);
        return Vec::from_iter(
            news.map(|(what, at)| update(what, String::new(), &others, Some(at))),
        );
    }
    let mut all = Vec::new();
    let can_act = ventures::own_numbers(req.services(), plan).contains(&own);
    for (number, (partner, reached)) in plan.partners.iter().zip(&progress.partners).enumerate() {
        let key = format!(
            "{number}/{}/{}",
            partner.links_issued,
            reached.proposal.unwrap_or_default()
        );
        let group = plan.group_of(&req.chain, number);
        let proposal = group.and_then(|group| group.proposal(reached.proposal?));
        if number == own {
            let has_members = group.is_some_and(|group| waiting_notice(req, group).is_none());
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
