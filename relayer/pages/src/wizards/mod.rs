//! Wizards for creating groups: a form, a review of the plan, and then the creation. The relayer's account creates the
//! group and pays for it. A founder has no more power in the group than any other member.

mod group;
mod group_fields;
mod invitations;
mod joint;
mod partner;
mod partnership;

use axum::http::StatusCode;
use folkmoot_api::msg::InstantiateMsg;
use folkmoot_founding::Founding;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext, Submission};
use crate::signing::require_sign_in;
use crate::ui::{Block, Form, Page};
use crate::views::charter::explain;

pub(crate) use group::group;
pub(crate) use invitations::invitations;
pub(crate) use joint::joint;
pub(crate) use partnership::partnership;

/// An entry in the list of founders that lets every wallet create groups.
pub const ANYBODY: &str = "anybody";

/// Confirms a plan and makes the site the default heir. No page has this button, but programs may send it.
const FOUND_FOR_SITE: &str = "found-for-site";

/// Lists the wizards.
pub(crate) fn menu(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "found");
    page.cards(["group", "joint", "partnership"], |page, kind| {
        page.buttons([req.link(&format!("page-found-{kind}"), format!("/found/{kind}"))]);
        page.say(&format!("about-found-{kind}"));
    });
    page.say("who-pays");
    page.finish()
}

/// Returns the signed-in wallet if it may create groups. Without a session, it adds the sign-in form and returns
/// `None`.
async fn founder<'v>(page: &mut Page<'v>) -> Result<Option<&'v str>, Refusal> {
    let (founders, wallet) = (page.req.site.founders(), require_sign_in(page).await);
    match founders
        .iter()
        .any(|one| one == ANYBODY || wallet.is_none_or(|wallet| one == wallet))
    {
        true => Ok(wallet),
        false => Err(Refusal::forbidden("not-a-founder")),
    }
}

/// Plans a group's creation. The same input gives the same address, so resubmitting never creates a duplicate.
async fn founding(
    req: &RequestContext,
    wallet: &str,
    mut group: InstantiateMsg,
) -> Result<Founding, Refusal> {
    let (founder, code) = req.site.intake.founder().await?;
    group.charter.group_accounts = vec![founder.clone()];
    // The contract's default heir is the account that creates the group, which belongs to the site.
    let leaves_to_site =
        req.form_value("button") == FOUND_FOR_SITE && req.site.host.get().is_none();
    if group.charter.heir.is_none() && !leaves_to_site {
        group.charter.heir = folkmoot_words::nobody(&req.site.settings.prefix);
    }
    Ok(Founding {
        salt: serde_json::json!([wallet, group]).to_string(),
        group,
        founder,
        code,
        deposit: Vec::new(),
    })
}

fn address(founding: &Founding) -> Result<String, Refusal> {
    founding
        .address()
        .map_err(|error| Refusal::new(StatusCode::CONFLICT, "refused").because(error))
}

/// Shows the plan for a group and its new partners.
async fn plan(
    req: &RequestContext,
    wallet: &str,
    group: InstantiateMsg,
    partners: &[&Founding],
) -> Reply {
    let last = founding(req, wallet, group).await?;
    let next = paths::below(&address(&last)?, "invitations?founded=yes");
    let (page, all) = (Page::named(req, "plan"), [partners, &[&last]].concat());
    review_plan(
        page,
        &all,
        next,
        Some(Submission::of(req).edit_button(req, "change")),
    )
    .await
}

/// Shows the plan for review, with an optional Back button. Once it is confirmed, creates the groups and redirects to
/// `next`.
async fn review_plan<'v>(
    mut page: Page<'v>,
    all: &[&Founding],
    next: String,
    back: Option<Form<'v>>,
) -> Reply {
    let req = page.req;
    if is_confirmed(req) {
        match found(req, all).await {
            Ok(()) => return Ok(Answer::redirect(next)),
            Err(refusal) => page.refusal(&refusal),
        }
    }
    page.member_notices();
    for one in all {
        page.list(one.in_words(&req.words));
        if named_heir(one).is_none() {
            page.warning(say!(req.words, "no-heir"));
        }
    }
    page.say("who-pays");
    page.form(Submission::of(req).confirm_button(req, "found"));
    if let Some(back) = back {
        page.form(back);
    }
    for one in all {
        page.add(Block::Heading(req.words.quoted(&one.group.name).into()));
        page.cards([one], |page, one| explain(page, &one.group.charter, None));
    }
    page.finish()
}

fn is_confirmed(req: &RequestContext) -> bool {
    ["found", FOUND_FOR_SITE].contains(&req.form_value("button"))
}

fn named_heir(founding: &Founding) -> Option<&str> {
    let heir = founding.group.charter.heir.as_deref();
    heir.filter(|heir| !folkmoot_words::is_nobody(heir))
}

/// Creates the groups in order, because a group must exist before it can hold a seat.
async fn found(req: &RequestContext, all: &[&Founding]) -> Result<(), Refusal> {
    for one in all {
        req.site.intake.found(one).await?;
        req.site.model_with(&address(one)?).await;
    }
    Ok(())
}

/// Lets the visitor choose an existing group or plan a new one. Both lead to `back`, with the address or the plan's
/// token appended.
fn choose_or_found(page: &mut Page<'_>, preset: &str, back: &str) {
    let req = page.req;
    let found = req.link(
        "found-one-for-it",
        paths::with("/found/group", &[("preset", preset), ("back", back)]),
    );
    page.buttons([found]);
    let mut form = Form::new(req, "choose-group");
    let chosen = form.group_among(
        req.model
            .groups
            .keys()
            .filter(|address| !back.contains(*address)),
    );
    if let Some(address) = form.submitted(chosen) {
        page.attempt(Ok(Answer::redirect(format!("{back}{address}"))));
    }
    page.form(form);
}
