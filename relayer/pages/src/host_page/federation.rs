//! The host's page for switching links with other sites off, blocking a site, and repairing a link.

use askama::Template;
use folkmoot_protocol::links::{LinkError, LinkFault, LinkStatus, Stage};
use folkmoot_services::link_health;
use folkmoot_words::say;

use super::access::admit;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page};

pub(crate) const PATH: &str = "/host/other-sites";
/// In bytes.
const MAX_ADDRESS: usize = 256;
const NEW_EPOCH: &str = "new-epoch";
const REVOKE: &str = "revoke-site-link";

#[derive(Template)]
#[template(path = "screens/host_federation.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    is_enabled: bool,
    switch: Form<'v>,
    block: Form<'v>,
    blocked: Vec<String>,
    links: Vec<Row<'v>>,
}

struct Row<'v> {
    name: String,
    /// The link's code, the other site, when it was last heard from, and any fault.
    state: String,
    /// Set if this site has signed two histories.
    new_epoch: Option<Form<'v>>,
    revoke: Form<'v>,
}

impl<'v> Row<'v> {
    fn new(req: &'v RequestContext, link: &LinkStatus) -> Self {
        let form = |kind| {
            let mut form = Form::about(req, kind, &link.own().proxy);
            form.hidden_field(kind, &link.own().proxy);
            form
        };
        let words = &req.words;
        Self {
            name: say!(
                words,
                "host-link-between",
                own = words.foreign(&link.own().name),
                partner = words.foreign(&link.partner().name)
            ),
            state: link_health::check(link.clone()).report(words).found,
            new_epoch: (link.fault == Some(LinkFault::OwnConflict)).then(|| form(NEW_EPOCH)),
            revoke: form(REVOKE),
        }
    }
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let links = req.site.links();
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
        (form, _) if form.starts_with(NEW_EPOCH) => {
            Some(links.start_epoch(req.form_value(NEW_EPOCH)).await.map(drop))
        }
        (form, _) if form.starts_with(REVOKE) => Some(links.revoke(req.form_value(REVOKE)).await),
        _ => None,
    };
    if let Some(changed) = changed {
        page.attempt(changed.map(|()| Answer::redirect(PATH)).map_err(explain));
    }
    page.check(&block);
    let policy = links.policy();
    let switch = if policy.enabled {
        "federation-off"
    } else {
        "federation-on"
    };
    let mut statuses = links.statuses();
    statuses.retain(|link| link.stage != Stage::Ended);
    page.screen(&Screen {
        req,
        is_enabled: policy.enabled,
        switch: Form::new(req, switch),
        block,
        blocked: policy.blocked.into_iter().collect(),
        links: statuses.iter().map(|link| Row::new(req, link)).collect(),
    });
    page.finish()
}

fn explain(error: LinkError) -> Refusal {
    match error {
        LinkError::Local(problem) => (*problem).into(),
        LinkError::SwitchedOff | LinkError::Blocked { .. } => Refusal::conflict("set-in-file"),
        LinkError::Address { .. } => folkmoot_services::Error::invalid("site-address").into(),
        _ => Refusal::conflict("link-unchanged"),
    }
}
