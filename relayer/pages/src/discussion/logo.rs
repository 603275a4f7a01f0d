//! The pages that change and serve a group's logo.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_services::discussion::files::NewFile;
use folkmoot_services::discussion::logos::{self, MAX_BYTES};
use folkmoot_words::say;

use crate::describe::authors::Names;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::author::require_author;
use crate::ui::{Avatar, Form, Page};

#[derive(Template)]
#[template(path = "screens/logo.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    avatar: Avatar,
    /// Says who uploaded the current logo, with the button that removes it.
    current: Option<(String, Form<'a>)>,
    about: String,
    upload: Form<'a>,
}

pub(crate) async fn edit(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let site = &req.site;
    let mut page = Page::named(req, "logo");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let logo = logos::current(&site.db, group).await?;
    let upload = upload_form(&mut page, group, logo.as_ref().map_or(0, |logo| logo.id)).await;
    let mut current = None;
    if let Some(logo) = logo {
        let remove = Form::about(req, "remove-logo", logo.id);
        if remove.is_sent() {
            let removed = logos::remove(req.services(), group, logo.id).await;
            page.redirect_after(removed.map(|()| req.local_url()));
        }
        let name = Names::of(req, group, &[&logo]).await?.full(&logo.author());
        let day = req.words.day(logo.at, req.clock());
        let byline = say!(req.words, "logo-uploaded-by", name = name, day = day);
        current = Some((byline, remove));
    }
    site.logos.refresh(&site.db).await?;
    page.screen(&Screen {
        req,
        avatar: req.group_avatar(group).large(),
        current,
        about: say!(req.words, "about-logo", kilobytes = MAX_BYTES / 1_000),
        upload,
    });
    page.finish()
}

/// Handles an upload, and returns its form. `current` is the ID of the group's logo, or 0 if it has none.
async fn upload_form<'a>(page: &mut Page<'a>, group: &Group, current: i64) -> Form<'a> {
    let req = page.req;
    let mut form = Form::new(req, "attach");
    let name = form.file(MAX_TITLE);
    let seen = form
        .hidden_field("replaces", current)
        .parse()
        .unwrap_or(current);
    if let Some(name) = form.submitted(name) {
        let file = NewFile {
            name: &name,
            content: &req.file,
        };
        let seen = (seen != 0).then_some(seen);
        let replaced = logos::replace(req.services(), group, file, seen).await;
        page.attempt_form(
            &mut form,
            replaced.map(|()| Answer::redirect(req.local_url())),
        );
    }
    page.check(&form);
    form
}

pub(crate) async fn image(req: &RequestContext) -> Reply {
    let image = logos::image(&req.site.db, req.id()?).await?;
    Ok(Answer::Image(image.media_type, image.content))
}
