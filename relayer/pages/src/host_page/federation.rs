//! The host's page for switching links with other sites off, and for blocking a site.

use askama::Template;
use folkmoot_protocol::links::LinkError;

use super::access::admit;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page};

pub(crate) const PATH: &str = "/host/other-sites";
/// In bytes.
const MAX_ADDRESS: usize = 256;

#[derive(Template)]
#[template(path = "screens/host_federation.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    is_enabled: bool,
    switch: Form<'v>,
    block: Form<'v>,
    blocked: Vec<String>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let links = req.site.intake.links();
    let links = links.ok_or_else(|| Refusal::missing("no-such-path"))?;
    let mut page = Page::named(req, "other-sites");
    if !admit(&mut page).await? {
        return page.finish();
    }
    let mut block = Form::new(req, "block-site");
    let site = block.line("blocked-site", MAX_ADDRESS);
    let changed = match (req.form_value("form"), block.submitted(site)) {
        (_, Some(site)) => Some(links.set_blocked(&site, true).await),
        ("unblock-site", _) => Some(links.set_blocked(req.form_value("site"), false).await),
        ("federation-on", _) => Some(links.set_enabled(true).await),
        ("federation-off", _) => Some(links.set_enabled(false).await),
        _ => None,
    };
    if let Some(changed) = changed {
        page.attempt(changed.map(|()| Answer::redirect(PATH)).map_err(explain));
    }
    page.check(&block);
    let policy = links.policy();
    let switch = match policy.enabled {
        true => "federation-off",
        false => "federation-on",
    };
    page.screen(&Screen {
        req,
        is_enabled: policy.enabled,
        switch: Form::new(req, switch),
        block,
        blocked: policy.blocked.into_iter().collect(),
    });
    page.finish()
}

fn explain(error: LinkError) -> Refusal {
    match error {
        LinkError::Local(problem) => (*problem).into(),
        LinkError::SwitchedOff | LinkError::Blocked { .. } => Refusal::conflict("set-in-file"),
        _ => folkmoot_services::Error::invalid("site-address").into(),
    }
}
