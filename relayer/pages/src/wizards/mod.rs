//! Founding without a programmer: questions, the whole plan, a group. The relayer's account founds it and pays; a founder has
//! no more say in a group than any member.

mod group;
mod invitations;
mod joint;
mod partnership;

use axum::http::StatusCode;
use folkmoot_api::msg::InstantiateMsg;
use folkmoot_founding::Founding;
use folkmoot_words::say;

pub(crate) use group::group;
pub(crate) use invitations::invitations;
pub(crate) use joint::PRESETS;
pub(crate) use joint::joint;
pub(crate) use partnership::partnership;

use crate::intake::Refusal;
use crate::paths;
use crate::respond::{Answer, Reply};
use crate::signing::require_sign_in;
use crate::ui::{Filled, Form, Page};
use crate::views::group::explain;
use crate::visit::Visit;

/// Among the founders, it lets everybody found.
pub const ANYBODY: &str = "anybody";

/// What can be founded.
pub(crate) fn menu(visit: &Visit) -> Reply {
    let mut page = Page::named(visit, "found");
    page.cards(["group", "joint", "partnership"], |page, kind| {
        page.buttons([visit.link(&format!("page-found-{kind}"), format!("/found/{kind}"))]);
        page.say(&format!("about-found-{kind}"));
    });
    page.say("who-pays");
    page.done()
}

/// The wallet that founds; none while the page asks it to sign in.
fn founder<'v>(page: &mut Page<'v>) -> Result<Option<&'v str>, Refusal> {
    let (founders, wallet) = (&page.visit.site.settings.founders, require_sign_in(page));
    match founders
        .iter()
        .any(|one| one == ANYBODY || wallet.is_none_or(|wallet| one == wallet))
    {
        true => Ok(wallet),
        false => Err(Refusal::forbidden("not-a-founder")),
    }
}

/// Shows all that would be done; does it once that is confirmed. The same wish has the same address, so nothing is founded twice.
async fn plan(visit: &Visit, wallet: &str, mut group: InstantiateMsg) -> Reply {
    let (founder, code) = visit.site.intake.founder().await?;
    group.charter.group_accounts = vec![founder.clone()];
    let founding = Founding {
        salt: serde_json::json!([wallet, group]).to_string(),
        group,
        founder,
        code,
        deposit: Vec::new(),
    };
    let address = founding
        .address()
        .map_err(|error| Refusal::new(StatusCode::CONFLICT, "refused").because(error))?;
    let mut page = Page::named(visit, "plan");
    if visit.sent("button") == "found" {
        let next = match visit.asked("back") {
            "" => paths::below(&address, "invitations"),
            back => format!("{back}{address}"),
        };
        match visit.site.intake.found(&founding).await {
            Ok(()) => {
                visit.site.model_with(&address).await;
                return Ok(Answer::at(next));
            }
            Err(refusal) => page.refusal(&refusal),
        }
    }
    page.list(founding.in_words(&visit.words));
    page.say("who-pays");
    if founding.group.charter.heir.is_none() {
        page.warning(say!(visit.words, "no-heir"));
    }
    page.form(Filled::of(visit).confirmed(visit, "found"));
    page.form(Filled::of(visit).again(visit, "change"));
    explain(&mut page, &founding.group.charter, None);
    page.done()
}

/// A group of this site, or a new one: either way the visitor comes back with its address behind `back`.
fn choose_or_found(page: &mut Page<'_>, preset: &str, back: &str) {
    let visit = page.visit;
    let found = visit.link(
        "found-one-for-it",
        paths::with("/found/group", &[("preset", preset), ("back", back)]),
    );
    page.buttons([found]);
    let mut form = Form::new(visit, "choose-group");
    let chosen = form.group_among(
        visit
            .model
            .groups
            .keys()
            .filter(|address| !back.contains(*address)),
    );
    if let Some(address) = form.taken(chosen) {
        page.attempt(Ok(Answer::at(format!("{back}{address}"))));
    }
    page.form(form);
}
