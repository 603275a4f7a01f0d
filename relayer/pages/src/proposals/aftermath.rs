//! Shows the steps after a vote: waiting periods, reviews, objections and amendments.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::charter::LaterStage;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_services::deciding::prediction::predict;
use folkmoot_services::oversight::is_linked;
use folkmoot_words::say;

use super::tables;
use crate::describe::diff::Version;
use crate::describe::{diff, status};
use crate::oversight::house::Review;
use crate::request::RequestContext;
use crate::ui::{Page, Sentence, Table};

#[derive(Template)]
#[template(path = "screens/aftermath.html")]
pub(super) struct Aftermath<'a> {
    req: &'a RequestContext,
    heading: String,
    stages: Vec<Stage>,
    objections: Table,
    versions: Vec<Version>,
}

/// A waiting period or a review.
struct Stage {
    summary: String,
    /// The rule of a review. The group's rules have its exact wording.
    rule: Option<String>,
    /// The review, once it has begun.
    review: Option<Review>,
}

impl askama::filters::HtmlSafe for Aftermath<'_> {}

impl<'a> Aftermath<'a> {
    pub(super) fn of(page: &mut Page<'a>, group: &Group, proposal: &Proposal) -> Self {
        let (req, words, view) = (page.req, &page.req.words, &proposal.view);
        let stages = view.stages.iter().map(|stage| match &stage.stage {
            LaterStage::Delay { duration } => {
                let time = words.time(*duration);
                Stage {
                    summary: say!(words, "stage-delay", time = time),
                    rule: None,
                    review: None,
                }
            }
            LaterStage::Refer(refer) => {
                let review = req.model.group(&refer.house).and_then(|house| {
                    let notice = house.notice(group.address(), view.proposal)?;
                    Some(Review::new(req, house, notice))
                });
                let name = req.group_link(&refer.house).text;
                let is_skipped = review.is_none() && !is_linked(group, &refer.house);
                let was_held = view.status == Status::Lapsed && stage.begun.is_some();
                let key = match &review {
                    _ if was_held && !is_linked(group, &refer.house) => {
                        "oversight-ended-unanswered"
                    }
                    Some(_) => "reviewed-by",
                    None if is_skipped => "oversight-skipped",
                    None => "oversight-reviews-if-passed",
                };
                Stage {
                    summary: say!(words, key, group = name),
                    rule: (!is_skipped)
                        .then(|| Sentence::folded(words, words.refer(refer).join(" ")).text),
                    review,
                }
            }
        });
        Self {
            req,
            heading: if status::is_reviewed(proposal) {
                req.t("review-heading")
            } else {
                req.t("after-the-vote")
            },
            stages: stages.chain(missed_review(req, group, proposal)).collect(),
            objections: tables::objections(page, group, proposal),
            versions: diff::versions(words, group, proposal),
        }
    }
}

/// Explains why a payment has no review, although the same one would get a review today.
fn missed_review(req: &RequestContext, team: &Group, proposal: &Proposal) -> Option<Stage> {
    let view = &proposal.view;
    let actions = &proposal.content.actions;
    let pays = actions
        .iter()
        .any(|action| matches!(action, Action::Spend { .. }));
    let has_review = (view.stages.iter()).any(|stage| matches!(stage.stage, LaterStage::Refer(_)));
    let has_failed = view.status.is_final() && view.status != Status::Executed;
    if !pays || has_review || has_failed || team.remote().is_some() {
        return None;
    }
    let rule = proposal
        .applied_rule()
        .and_then(|rule| rule.chosen.as_deref());
    let today = predict(team, actions, rule, req.now())?.procedure;
    let review = today
        .refers()
        .find(|review| is_linked(team, &review.house))?;
    let overseer = req.group_link(&review.house).text;
    Some(Stage {
        summary: say!(req.words, "oversight-proposed-earlier", group = overseer),
        rule: None,
        review: None,
    })
}
