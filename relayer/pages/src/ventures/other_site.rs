//! The steps that take a partner's link from the inviting site to the invited group's own site.

use askama::Template;
use folkmoot_services::group_names::host_of;
use folkmoot_services::ventures::{self, origin_of};
use folkmoot_words::say;

use super::components;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::ui::{Control, Form, FormScreen, Link, Page};

pub(crate) const PASTE_PATH: &str = "/ventures/answer";

#[derive(Template)]
#[template(path = "screens/venture_step.html")]
struct Step {
    heading: String,
    paragraphs: Vec<String>,
    next: Option<Link>,
}

/// Adds a field for a site's address, and returns that site's origin.
pub(super) fn site_field(form: &mut Form<'_>, name: &'static str) -> Option<String> {
    let words = &form.req.words;
    form.field(name, Control::Line(Vec::new()), |typed| {
        origin_of(typed).map_err(|error| Refusal::from(error).sentence(words))
    })
}

/// Asks a link's holder for their own site. A form can't redirect to another site, so the answer is a page with a link.
pub(super) async fn ask_for_site<'a>(page: &mut Page<'a>) -> Form<'a> {
    let req = page.req;
    let mut form = Form::new(req, "other-site");
    form.post_to(req.uri.path().to_owned());
    let site = site_field(&mut form, "own-site");
    if let Some(site) = form.submitted(site) {
        let secret = req.segment("token");
        let next = ventures::refer_to_site(req.services(), &*req.site, secret, &site).await;
        page.attempt(match next {
            Ok(href) => referral(req, &site, href),
            Err(error) => Err(error.into()),
        });
    }
    page.check(&form);
    form
}

fn referral(req: &RequestContext, site: &str, href: String) -> Reply {
    let heading = req.t("pairing-continue");
    let mut page = Page::new(req, heading.clone());
    page.screen(&Step {
        heading,
        paragraphs: vec![req.t("pairing-stay-home")],
        next: Some(Link {
            label: say!(req.words, "pairing-go-to", site = host_of(site)),
            href,
        }),
    });
    page.finish()
}

/// Receives a member who was sent here by the inviting site. It takes a click, because this site then calls that one.
pub(super) async fn arrive(req: &RequestContext) -> Reply {
    let site = origin_of(req.query_param("from"))?;
    let title = say!(req.words, "pairing-arrived", site = host_of(&site));
    let mut page = Page::new(req, title);
    if require_sign_in(&mut page).await.is_none() {
        return page.finish();
    }
    let form = Form::new(req, "open-invitation");
    if form.is_sent() {
        let link = format!("{site}/partner/{}", req.segment("token"));
        page.attempt(open(req, &link).await);
    }
    let screen = FormScreen::new(form).intro([req.t("pairing-open-about")]);
    screen.show_on(&mut page);
    page.finish()
}

/// Takes a link that the member can't open, because only their own site is reachable.
pub(crate) async fn paste(req: &RequestContext) -> Reply {
    let mut page = Page::new(req, req.t("pairing-paste"));
    if require_sign_in(&mut page).await.is_none() {
        return page.finish();
    }
    let mut form = Form::new(req, "open-invitation");
    let link = form.field("partner-link", Control::Line(Vec::new()), |typed| {
        let checked = ventures::split_link(typed).map(|_| typed.to_owned());
        checked.map_err(|error| Refusal::from(error).sentence(&req.words))
    });
    if let Some(link) = form.submitted(link) {
        page.attempt(open(req, &link).await);
    }
    let screen = FormScreen::new(form).intro([req.t("pairing-open-about")]);
    screen.show_on(&mut page);
    page.finish()
}

async fn open(req: &RequestContext, link: &str) -> Reply {
    let secret = ventures::open_link(req.services(), &*req.site, link).await?;
    Ok(Answer::redirect(format!("/partner/{secret}")))
}

/// Shown in place of an invitation until the two sites have reached each other.
pub(super) fn wait(req: &RequestContext) -> Reply {
    let heading = req.t("pairing-waiting");
    let mut page = Page::new(req, heading.clone());
    let own = host_of(&req.site.settings.origin);
    let step = Step {
        heading,
        paragraphs: vec![
            req.t("pairing-updates"),
            say!(req.words, "pairing-give-address", site = own),
        ],
        next: None,
    };
    components::show(&mut page, &step, true);
    page.finish()
}
