//! The part of the host's page about founders and their links.

use askama::Template;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_services::founding::links::{Link, short_id};
use folkmoot_services::hosting::{Admin, Founder};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Form, Page};

#[derive(Template)]
#[template(path = "screens/host_founders.html")]
pub(super) struct Founders<'v> {
    req: &'v RequestContext,
    form: Form<'v>,
    /// Set only in the response to the form that created the link.
    new_link: Option<String>,
    links: Vec<Row>,
    founders: Vec<Row>,
}

impl askama::filters::HtmlSafe for Founders<'_> {}

struct Row {
    /// A link's hash, or a founder's key.
    id: String,
    name: String,
    details: String,
    is_revoked: bool,
}

/// Handles the section's forms, and returns it.
pub(super) async fn section<'v>(
    page: &mut Page<'v>,
    admin: Admin<'_>,
) -> Result<Founders<'v>, Refusal> {
    let req = page.req;
    let listed = req.site.listed_founders();
    let id = req.form_value("id");
    let changed = match req.form_value("form") {
        "revoke-founder-link" => Some(admin.revoke_link(id).await),
        "revoke-founder" => Some(admin.revoke_founder(&listed, id).await),
        "restore-founder" => Some(admin.restore_founder(id).await),
        _ => None,
    };
    if let Some(changed) = changed {
        page.redirect_after(changed.map(|()| paths::HOST));
    }
    let mut form = Form::new(req, "create-founder-link");
    let label = form.optional(|form| form.line("link-for", MAX_NAME));
    page.check(&form);
    let mut new_link = None;
    if let Some(label) = form.submitted(Some(label.unwrap_or_default())) {
        let path = admin.create_link(&label).await?;
        new_link = Some(format!("{}{path}", req.site.settings.origin));
        form.replace_value("link-for", String::new());
    }
    let links = admin.waiting_links().await?.into_iter();
    let founders = admin.founders(&listed).into_iter();
    Ok(Founders {
        req,
        form,
        new_link,
        links: links.map(|link| link_row(req, link)).collect(),
        founders: founders.map(|one| founder_row(req, one)).collect(),
    })
}

fn link_row(req: &RequestContext, link: Link) -> Row {
    let words = &req.words;
    let day = words.full_date(link.expires_at);
    Row {
        name: match link.label.as_str() {
            "" => say!(words, "host-link-unnamed", id = short_id(&link.hash)),
            label => words.foreign(label),
        },
        details: say!(words, "host-link-until", day = day),
        id: link.hash,
        is_revoked: false,
    }
}

fn founder_row(req: &RequestContext, founder: Founder) -> Row {
    let words = &req.words;
    let groups = words.list(founder.groups.iter().map(|name| words.foreign(name)));
    let name = if req.signed_in() == Some(founder.key.as_str()) {
        req.t("host-founder-you")
    } else if founder.groups.is_empty() {
        req.t("host-founder-no-group")
    } else {
        say!(words, "host-founder-of", groups = groups)
    };
    Row {
        name,
        details: if founder.revoked {
            req.t("host-founder-revoked")
        } else {
            req.t("host-founder-active")
        },
        id: founder.key,
        is_revoked: founder.revoked,
    }
}
