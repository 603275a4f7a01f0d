//! Wizards for creating groups: a form, a review of the plan, and then the creation. The relayer's account creates the
//! group and pays for it. A founder has no more power in the group than any other member.

mod coop_rows;
mod draft;
mod founder_link;
mod group;
mod group_fields;
mod joint;
mod officer_rows;
pub(crate) mod officers;
mod own_row;
mod partner;
mod partnership;
mod people;
mod redirect;
mod review;
mod screen;
mod stage;
mod summary;

use askama::Template;
use folkmoot_api::msg::InstantiateMsg;
use folkmoot_services::founding::Planned;

use crate::error::Refusal;
use crate::paths;
use crate::register::{Privacy, Profile};
use crate::request::{Answer, Reply, RequestContext, Submission};
use crate::ui::{Buttons, Facts, Form, Icon, Page, Rules};

pub(crate) use group::group;
pub(crate) use joint::joint;
pub(crate) use partnership::partnership;

/// Where a founder arrives who isn't a member of the members-only groups that they have created.
const CREATED_FOR_OTHERS: &str = "/found?created=for-others";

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
    /// Says whether a joint group waits for its founding groups.
    wait: Option<String>,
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
    if req.query_param("created") == "for-others" {
        page.success(req.t("created-for-others"));
    }
    let kinds = [
        ("group", Icon::Members),
        ("joint", Icon::Joint),
        ("partnership", Icon::Eye),
    ];
    page.screen(&Menu { req, kinds });
    page.finish()
}

/// Returns the signed-in wallet if it may create groups. Otherwise the page says what the visitor can do.
async fn founder<'v>(page: &mut Page<'v>) -> Result<Option<&'v str>, Refusal> {
    let permission = founder_link::admit(page).await?;
    Ok(permission.and(page.req.signed_in()))
}

/// Shows the plan for a group and its new partners.
async fn plan(
    req: &RequestContext,
    group: InstantiateMsg,
    privacy: Privacy,
    partners: &[&Planned],
) -> Reply {
    let sponsor = req.site.sponsor().await?;
    let profile = Profile {
        privacy,
        ..Profile::default()
    };
    let last = Planned::new(req.services(), sponsor, &req.csrf, group, profile)?;
    let next = paths::below(&last.address()?, "invitations?founded=yes");
    let all = [partners, &[&last]].concat();
    let wait = if !last.founding.has_voting_group() {
        None
    } else if req.site.code.is_current(last.founding.code.id).await? {
        Some(req.t("plan-waits-for-groups"))
    } else {
        Some(req.t("plan-cannot-wait"))
    };
    let plan = Plan {
        wait,
        back: Some(Submission::of(req).edit_button(req, "change")),
        ..Plan::new(req, &all)
    };
    plan.review(&all, next, &[&last.address()?]).await
}

impl<'a> Plan<'a> {
    fn new(req: &'a RequestContext, all: &[&Planned]) -> Self {
        let words = &req.words;
        let groups = all.iter().map(|one| PlannedGroup {
            name: words.foreign(&one.founding.group.name),
            members: words.list(one.names.iter().map(|name| words.foreign(name))),
            rules: Rules::new(words, &one.founding.group.charter),
            details: one.founding.in_words(words),
        });
        let without_heir = all.iter().filter(|one| one.founding.heir().is_none());
        Self {
            req,
            sides: Facts::default(),
            alternatives: Buttons::default(),
            groups: groups.collect(),
            wait: None,
            without_heir: words
                .list(without_heir.map(|one| words.foreign(&one.founding.group.name))),
            confirm: Submission::of(req).confirm_button(req, "found"),
            back: None,
        }
    }

    /// Shows the plan. Once it is confirmed, creates the groups and redirects to `next`, which shows the groups `shown`.
    async fn review(self, all: &[&Planned], next: String, shown: &[&str]) -> Reply {
        let mut page = Page::named(self.req, "plan");
        if is_confirmed(self.req) {
            let created = async {
                found(self.req, all).await?;
                let may_follow = may_read(self.req, shown).await?;
                Ok(Answer::redirect(if may_follow {
                    &next
                } else {
                    CREATED_FOR_OTHERS
                }))
            };
            page.attempt(created.await);
        }
        page.member_notices();
        page.screen(&self);
        page.finish()
    }
}

/// Whether the founder can open groups that may have just been created.
async fn may_read(req: &RequestContext, groups: &[&str]) -> Result<bool, Refusal> {
    let (site, wallet) = (&req.site, req.services().wallet()?);
    let chain = site.model_with_levels().await?;
    let readable = site.registers.readable_by(&site.db, &chain, wallet).await?;
    let is_open = |group| site.registers.privacy_of(&chain, group) != Privacy::Members;
    Ok(groups
        .iter()
        .all(|group| is_open(group) || readable.contains_key(*group)))
}

fn is_confirmed(req: &RequestContext) -> bool {
    req.form_value("button") == "found"
}

/// Creates the groups in order, because a group must exist before it can hold a seat.
async fn found(req: &RequestContext, all: &[&Planned]) -> Result<(), Refusal> {
    for one in all {
        let mut transaction = req.site.db.begin_write().await?;
        one.store_register(req.services(), transaction.connection())
            .await?;
        transaction.commit().await?;
        req.site.registers.refresh(&req.site.db).await?;
        req.site.found(&one.founding).await?;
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
