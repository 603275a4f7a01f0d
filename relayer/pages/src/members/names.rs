//! The form in which a member corrects their own name, and the officers' list of former names.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ProposalSpec, SeatView, Text};
use folkmoot_rules::SeatId;
use folkmoot_services::paging::PageQuery;
use folkmoot_services::permissions::Operation;
use folkmoot_services::personal_data::names::{self, NAME_TAKEN};
use folkmoot_words::say;

use crate::request::{Reply, RequestContext};
use crate::ui::{Form, FormScreen, Link, Page};
use crate::{paths, signing};

const PROPOSE: &str = "propose-name";

pub(crate) async fn correct(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "my-name");
    if signing::require_sign_in(&mut page).await.is_none() {
        return page.finish();
    }
    req.services().require(group, Operation::CorrectOwnName)?;
    let own = req.member_of(group)?;
    let is_public = !req.profile(group).privacy.hides_names();
    let wants_vote = req.form_value("button") == PROPOSE;
    let mut offers_vote = is_public || wants_vote;
    let mut form = Form::new(req, "my-name");
    form.preset("name", &own.name);
    let name = form.member_name();
    match form.submitted(name) {
        Some(name) if wants_vote => {
            page.attempt(signing::propose(req, group, proposal(req, own, name)).await);
        }
        Some(name) => {
            let result = names::correct(req.services(), group, &name).await;
            offers_vote |= result.as_ref().is_err_and(|error| error.code == NAME_TAKEN);
            page.redirect_after(result.map(|()| paths::seat(group.address(), own.seat)));
        }
        None => {}
    }
    if offers_vote {
        form.button(PROPOSE);
    }
    FormScreen::new(form)
        .intro([say!(
            req.words,
            "my-name-about",
            group = req.group_label(group)
        )])
        .intro(is_public.then(|| req.t("my-name-public")))
        .show_on(&mut page);
    page.finish()
}

/// The stored title has no name, because a title can't be erased. Pages add the name.
fn proposal(req: &RequestContext, own: &SeatView, name: String) -> ProposalSpec {
    ProposalSpec {
        title: req.t("propose-change"),
        text: Text::None,
        actions: vec![Action::ChangeSeat {
            seat: own.seat,
            revision: own.revision,
            name: Some(name),
            standing: None,
            holder: None,
            weight: None,
        }],
        parties: Vec::new(),
    }
}

#[derive(Template)]
#[template(path = "screens/former_names.html")]
struct FormerNames<'a> {
    req: &'a RequestContext,
    members: Vec<(Link, String)>,
    more: Option<String>,
}

pub(crate) async fn former(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let words = &req.words;
    let query = PageQuery {
        cursor: Some(req.query_param("after").to_owned()).filter(|after| !after.is_empty()),
        limit: None,
    };
    let found = names::former(req.services(), group, &query).await?;
    let members = found.items.iter().map(|member| {
        let (_, link) = req.person(group, SeatId(member.number));
        let before = words.list(member.former_names.iter().map(|name| words.quoted(name)));
        (link, say!(words, "former-names-before", names = before))
    });
    let members = members.collect();
    let more = found.next.map(|next| format!("?after={next}"));
    let mut page = Page::named(req, "former-names");
    page.screen(&FormerNames { req, members, more });
    page.finish()
}
