//! The steps that a proposal has taken, and those that are still to come.

use folkmoot_api::charter::LaterStage;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_words::say;

use crate::request::RequestContext;
use crate::ui::{Progress, Timeline};

pub(super) fn of(req: &RequestContext, group: &Group, proposal: &Proposal) -> Timeline {
    let (words, view) = (&req.words, &proposal.view);
    let when = |at| words.moment(at, req.now());
    let past = group
        .timeline(view.proposal)
        .into_iter()
        .flat_map(|one| &one.steps);
    let past = past.map(|step| (Progress::Done, words.term("step", step.kind), when(step.at)));
    let mut steps: Vec<_> = past.collect();
    if let Some(until) = proposal.until() {
        steps.push((
            Progress::Now,
            words.term("next", view.status.as_str()),
            when(until),
        ));
    }
    if view.status.is_final() && view.status != Status::Passed {
        return Timeline(steps);
    }
    let mut later = |label: String, detail: String| steps.push((Progress::Later, label, detail));
    for stage in view.stages.iter().filter(|stage| stage.begun.is_none()) {
        match &stage.stage {
            LaterStage::Delay { duration } => later(req.t("later-delay"), words.time(*duration)),
            LaterStage::Refer(refer) => {
                later(req.t("later-review"), req.group_link(&refer.house).text)
            }
        }
    }
    match &view.origin {
        Origin::Mirror { deadline, .. } | Origin::Review { deadline, .. }
            if view.roll_up.is_none() =>
        {
            later(
                req.t("later-roll-up"),
                say!(words, "later-by", at = when(*deadline)),
            );
        }
        _ if proposal.content.actions.is_empty() => {}
        _ => later(req.t("later-execution"), req.t("later-automatic")),
    }
    Timeline(steps)
}
