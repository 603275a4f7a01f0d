//! The page behind the link in each mail to a member who hasn't signed in.

use std::sync::Arc;

use askama::Template;
use folkmoot_runtime::Site;
use folkmoot_services::Error;
use folkmoot_services::subscriptions::listed::Addressee;
use folkmoot_words::{Words, say};

use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page};

#[derive(Template)]
#[template(path = "screens/listed_mail.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    about: String,
    switch: Form<'a>,
    sign_in: Option<Form<'a>>,
}

pub(super) async fn show(req: &RequestContext) -> Reply {
    let cx = req.services();
    let mut member = Addressee::of_token(cx, req.segment("token")).await?;
    if member.has_signed_in {
        return Ok(Answer::redirect("/notifications"));
    }
    let title = say!(
        req.words,
        "letter-settings",
        group = req.words.foreign(member.group.name())
    );
    let mut page = Page::new(req, title.clone());
    let sign_in = Form::new(req, "letter-sign-in");
    let stop = Form::new(req, "stop-mail");
    let resume = Form::new(req, "letter-resume");
    if stop.is_sent() || resume.is_sent() {
        member.set_mail_stopped(cx, stop.is_sent()).await?;
    }
    if sign_in.is_sent() && member.is_member {
        member.ask_to_sign_in(cx).await?;
        page.success(req.t("letter-sign-in-asked"));
    }
    if resume.is_sent() || sign_in.is_sent() {
        req.site
            .mailer
            .edited_groups
            .note_address(member.group.address());
    }
    let (about, switch) = if member.has_stopped_mail {
        (req.t("letter-mail-off"), resume)
    } else {
        (req.t("letter-mail-on"), stop)
    };
    let sign_in = (member.is_member && !sign_in.is_sent()).then_some(sign_in);
    page.screen(&Screen {
        req,
        title,
        about,
        switch,
        sign_in,
    });
    page.finish()
}

pub(super) async fn stop(site: &Arc<Site>, token: &str) -> Result<(), Error> {
    let visit = site.public_visit(&Words::default());
    let mut member = Addressee::of_token(visit.context(), token).await?;
    member.set_mail_stopped(visit.context(), true).await
}
