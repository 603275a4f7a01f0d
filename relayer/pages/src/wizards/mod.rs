//! Wizards for creating groups: a form, a review of the plan, and then the creation. The relayer's account creates the
//! group and pays for it. A founder has no more power in the group than any other member.

mod group;
mod group_fields;
mod joint;
mod new_group;
mod partner;
mod partnership;

use askama::Template;
use axum::http::StatusCode;
use folkmoot_api::msg::InstantiateMsg;
use folkmoot_founding::Founding;

use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext, Submission};
use crate::signing::require_sign_in;
use crate::ui::{Buttons, Facts, Form, Icon, Page, Rules};

pub(crate) use group::group;
pub(crate) use joint::joint;
pub(crate) use partnership::partnership;

/// Confirms a plan and makes the site the default heir. No page has this button, but programs may send it.
const FOUND_FOR_SITE: &str = "found-for-site";

#[derive(Template)]
#[template(path = "screens/wizards.html")]
struct Menu<'a> {
    req: &'a RequestContext,
    /// The last segment of each wizard's path, and its icon.
    kinds: [(&'static str, Icon); 3],
}

/// The summary of the groups that are about to be created.
#[derive(Template)]
#[template(path = "screens/plan.html")]
struct Plan<'a> {
    req: &'a RequestContext,
    /// The two sides of a partnership.
    sides: Facts,
    /// Links for choosing other sides.
    alternatives: Buttons,
    groups: Vec<PlannedGroup>,
    /// Names the groups that have no heir.
    without_heir: String,
    confirm: Form<'a>,
    back: Option<Form<'a>>,
}

struct PlannedGroup {
    name: String,
    members: String,
    rules: Rules,
    /// The plan with its addresses.
    details: Vec<String>,
}

/// Offers an existing group, or a new one.
#[derive(Template)]
#[template(path = "components/group_chooser.html")]
struct GroupChooser<'a> {
    req: &'a RequestContext,
    form: Form<'a>,
    new_group: String,
}

impl askama::filters::HtmlSafe for GroupChooser<'_> {}

/// Lists the wizards.
pub(crate) fn menu(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "found");
    let kinds = [
        ("group", Icon::Members),
        ("joint", Icon::Joint),
        ("partnership", Icon::Eye),
    ];
    page.screen(&Menu { req, kinds });
    page.finish()
}

/// Returns the signed-in wallet if it may create groups. Without a session, it adds the sign-in form and returns
/// `None`.
async fn founder<'v>(page: &mut Page<'v>) -> Result<Option<&'v str>, Refusal> {
    let wallet = require_sign_in(page).await;
    match wallet.is_none_or(|wallet| page.req.site.may_found(wallet)) {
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
    let all = [partners, &[&last]].concat();
    let plan = Plan {
        back: Some(Submission::of(req).edit_button(req, "change")),
        ..Plan::new(req, &all)
    };
    plan.review(&all, next).await
}

impl<'a> Plan<'a> {
    fn new(req: &'a RequestContext, all: &[&Founding]) -> Self {
        let words = &req.words;
        let groups = all.iter().map(|one| PlannedGroup {
            name: words.foreign(&one.group.name),
            members: words.list(one.group.seats.iter().map(|seat| words.foreign(&seat.name))),
            rules: Rules::new(words, &one.group.charter),
            details: one.in_words(words),
        });
        let without_heir = all.iter().filter(|one| named_heir(one).is_none());
        Self {
            req,
            sides: Facts::default(),
            alternatives: Buttons::default(),
            groups: groups.collect(),
            without_heir: words.list(without_heir.map(|one| words.foreign(&one.group.name))),
            confirm: Submission::of(req).confirm_button(req, "found"),
            back: None,
        }
    }

    /// Shows the plan. Once it is confirmed, creates the groups and redirects to `next`.
    async fn review(self, all: &[&Founding], next: String) -> Reply {
        let mut page = Page::named(self.req, "plan");
        if is_confirmed(self.req) {
            page.attempt(found(self.req, all).await.map(|()| Answer::redirect(next)));
        }
        page.member_notices();
        page.screen(&self);
        page.finish()
    }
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
fn choose_or_found<'a>(page: &mut Page<'a>, preset: &str, back: &str) -> GroupChooser<'a> {
    let req = page.req;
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
    page.check(&form);
    GroupChooser {
        req,
        form,
        new_group: paths::with("/found/group", &[("preset", preset), ("back", back)]),
    }
}
