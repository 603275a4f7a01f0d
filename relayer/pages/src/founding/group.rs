//! The wizard for a group of people: the group, its people and its money.
//!
//! It stores nothing. Each step's form carries the other steps' answers in hidden fields.

use axum::http::StatusCode;
use folkmoot_services::founding::{NewGroup, Permission};
use folkmoot_services::rules::Rulebook;

use super::draft::{Complete, Draft};
use super::redirect::redirect;
use super::review::Review;
use super::screen::Screen;
use super::stage::{Mode, Stage};
use super::summary::Summary;
use super::{founder_link, partner};
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::rules::editor;
use crate::rules::table::RulesTable;
use crate::ui::{Form, Page};

pub(crate) async fn group(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "found");
    let Some(permission) = founder_link::admit(&mut page).await? else {
        return page.finish();
    };
    let mode = Mode {
        is_partner: matches!(permission, Permission::Standing)
            && req.query_param("back").starts_with("/found/"),
    };
    let mut form = Form::new(req, mode.form_id()).prefilled();
    let draft = Draft::read(&mut form, mode);
    let voters = draft.as_ref().map_or(0, Draft::voter_count);
    let (group, complete) = draft.map_or((None, None), |draft| (Some(draft.group), draft.complete));
    let complete = complete.as_ref();
    if let Some(draft) = complete.filter(|_| editor::is_open(req)) {
        let founding = editor::Founding {
            base: draft.base.clone(),
            denom: draft
                .denom
                .clone()
                .unwrap_or_else(|| req.site.settings.denom.clone()),
            members: voters,
        };
        return editor::at_founding(page, founding);
    }
    let review = complete.and_then(|draft| review(&form, draft));
    let needs_review = review
        .as_ref()
        .is_some_and(|review| review.fingerprint() != req.form_value("reviewed"));
    let (stage, shows_errors) = Stage::next(&form, needs_review);
    if shows_errors {
        page.check(&form);
    }
    let is_reviewed = review.is_some() && !needs_review;
    let review = review.filter(|_| stage == Stage::People);
    let mut summary = None;
    if stage == Stage::Money {
        let group = group.ok_or_else(|| Refusal::new(StatusCode::UNPROCESSABLE_ENTITY, "form"))?;
        summary = Some(conclude(&mut page, &form, (group, complete), mode, &permission).await?);
    }
    if summary.is_some() && !is_reviewed {
        page.member_notices();
    }
    page.screen(&Screen {
        req,
        form,
        mode,
        stage,
        shows_errors,
        review,
        rules: complete
            .filter(|_| summary.is_some())
            .map(|draft| RulesTable::new(req, &draft.rules, voters)),
        summary,
    });
    page.finish()
}

/// Returns `None` until the list can be read.
fn review<'a>(form: &Form<'a>, draft: &'a Complete) -> Option<Review<'a>> {
    let is_read = ["own-name", "own-email", "members", "privacy"]
        .iter()
        .all(|name| form.error_of(name).is_empty());
    (is_read && !draft.members.all.is_empty()).then_some(Review {
        req: form.req,
        draft,
    })
}

/// A host on a network may still found groups with an earlier contract. They start without the early handover.
async fn fit_to_contract(
    page: &mut Page<'_>,
    rules: &Rulebook,
    code: u64,
) -> Result<Rulebook, Refusal> {
    let req = page.req;
    let mut rules = rules.clone();
    if !rules.needs_current_contract() || req.site.code.is_current(code).await? {
        return Ok(rules);
    }
    rules.set_handover(false);
    if rules.needs_current_contract() {
        return Err(Refusal::conflict("founding-needs-update"));
    }
    page.warning(req.t("wizard-no-handover"));
    Ok(rules)
}

/// Builds the summary, and creates the group if the founder has confirmed it.
async fn conclude(
    page: &mut Page<'_>,
    form: &Form<'_>,
    (group, complete): (NewGroup, Option<&Complete>),
    mode: Mode,
    permission: &Permission,
) -> Result<Summary, Refusal> {
    let req = page.req;
    let cx = req.services();
    let mut summary = Summary::of(form, &group, cx.wallet()?);
    match complete {
        Some(draft) => {
            summary.add_officers_and_totals(req, draft);
            summary.add_special_rules(&req.words, &group, draft);
        }
        None => summary.add_voting(&req.words, &group.group.charter),
    }
    if !form.errors().is_empty() {
        return Ok(summary);
    }
    let sponsor = req.site.sponsor().await?;
    // With this browser's CSRF token as the seed, sending the form twice creates one group.
    let sealed = match complete {
        Some(draft) => {
            let rules = fit_to_contract(page, &draft.rules, sponsor.code.id).await?;
            group.seal_with(cx, sponsor, &req.csrf, draft.setup(&rules))?
        }
        None => group.seal(cx, sponsor, &req.csrf)?,
    };
    if mode.is_partner && Stage::sent(req) == Stage::Money {
        page.attempt(partner::add(req, &sealed.planned).await);
    }
    if !mode.is_partner && super::is_confirmed(req) {
        let created = req
            .create_group(&sealed, permission)
            .await
            .map_err(Refusal::from);
        let invites = sealed.invitations().is_some();
        page.attempt(created.map(|created| redirect(req, &created, invites)));
    }
    summary.add_plan(req, &sealed.planned.founding);
    Ok(summary)
}
