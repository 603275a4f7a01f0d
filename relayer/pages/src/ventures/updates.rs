//! The tasks and news about a plan, for the inbox and mail.

use folkmoot_protocol::site_api::ventures::{PartnerState, PlanStage};
use folkmoot_services::ventures::{self, INVITER, Plan, Progress};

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

/// Returns the updates for the members of the partner with the number `own`.
pub(crate) fn updates(req: &RequestContext, plan: &Plan, own: usize) -> Vec<Update> {
    let progress = Progress::of(plan, &req.chain);
    let update = |what, key: String, about: &[usize], happened_at| {
        let names = about
            .iter()
            .map(|number| req.words.foreign(plan.name_of(&req.chain, *number)));
        let label = format!(
            "{} ({})",
            req.words.foreign(&plan.name),
            req.words.list(names)
        );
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
        let what = match progress.stage {
            PlanStage::Started if plan.is_admission() => "plan-admitted",
            PlanStage::Started => "plan-started",
            _ => "plan-called-off",
        };
        return Vec::from_iter(
            progress
                .ended_at
                .map(|at| update(what, String::new(), &others, Some(at))),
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
            if can_act && has_members && progress.can_propose(own) {
                all.push(update("plan-propose", key, &others, None));
            }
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
