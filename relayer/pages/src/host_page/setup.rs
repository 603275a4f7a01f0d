//! The steps of a site's one-time setup link: its address and mail, its first founder, and her restore code.

use std::sync::Arc;

use folkmoot_runtime::Host;
use folkmoot_services::hosting::{self, Admin};
use folkmoot_services::restore_code::RestoreKey;
use folkmoot_words::say;

use super::restore_code;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::ui::{Buttons, Control, Form, FormScreen, Notice, Page};

fn host(req: &RequestContext) -> Result<&Arc<dyn Host>, Refusal> {
    let host = req.site.host.as_ref();
    let host = host.ok_or_else(|| Refusal::missing("no-such-path"))?;
    if !host.is_setup_token(req.segment("token")) {
        return Err(Refusal::missing("setup-link"));
    }
    Ok(host)
}

pub(crate) async fn address(req: &RequestContext) -> Reply {
    let (host, words) = (host(req)?, &req.words);
    let mut page = Page::named(req, "setup");
    let mut form = Form::new(req, "setup");
    let saved_url = host.public_url();
    let suggests_address = saved_url.is_none() && !form.is_sent();
    let suggested = saved_url.or_else(|| host.read_address(&browser_address(req)?));
    form.preset(
        "public-url",
        suggested.as_ref().unwrap_or(&req.site.settings.origin),
    );
    let url = form.field("public-url", Control::Line(Vec::new()), |typed| {
        let url = host.read_address(typed);
        url.ok_or_else(|| say!(words, "fault-public-url"))
    });
    let mail = super::mail_settings::read(&mut form).await;
    if let Some(url) = form.submitted(url) {
        match host.configure(&url, mail) {
            Ok(()) => {
                // Show a link instead of redirecting, because the address may need a proxy that isn't set up yet.
                let next = format!("{url}/setup/{}/founder", req.segment("token"));
                page.success(say!(words, "setup-saved", url = url));
                let next = Buttons::new([req.link("setup-continue", next)]);
                page.notice(Notice::Prompt(req.t("setup-unreachable"), next, None));
                return page.finish();
            }
            Err(reason) => page.refusal(&Refusal::refused(reason)),
        }
    }
    let mut screen = FormScreen::new(form).intro([req.t("setup-address")]);
    screen.script = suggests_address.then_some("own-address.js");
    screen.show_on(&mut page);
    page.finish()
}

/// Returns the address that the browser opened, as a proxy reports it. Returns `None` for this machine's own addresses.
fn browser_address(req: &RequestContext) -> Option<String> {
    let first = |name: &str| {
        let values = req.headers.get(name)?.to_str().ok()?;
        values.split(',').next().map(str::trim)
    };
    let authority = first("x-forwarded-host").or_else(|| first("host"))?;
    let name = authority.split(':').next()?;
    // A passkey can't belong to an IP address.
    if name == "localhost" || name.starts_with('[') || name.parse::<std::net::Ipv4Addr>().is_ok() {
        return None;
    }
    // Passkeys need HTTPS everywhere but on localhost.
    let scheme = first("x-forwarded-proto").unwrap_or("https");
    Some(format!("{scheme}://{authority}"))
}

pub(crate) async fn founder(req: &RequestContext) -> Reply {
    let (host, token) = (host(req)?, req.segment("token"));
    if host.public_url().is_none() {
        return Ok(Answer::redirect(format!("/setup/{token}")));
    }
    let mut page = Page::named(req, "setup");
    let Some(wallet) = require_sign_in(&mut page).await else {
        page.lead = Some(req.t("setup-founder"));
        return page.finish();
    };
    // Only the first setup of a site names its host. A later link may have been passed on to a founder.
    if host.founders().is_empty() && hosting::awaits_first_host(req.services()).await? {
        let intro = vec![req.t("setup-restore-code"), req.t("restore-code-about")];
        if let Some(key) = restore_code::new_code(&mut page, "finish-setup", intro) {
            page.attempt(finish(req, host.as_ref(), wallet, Some(key)).await);
        }
        return page.finish();
    }
    let form = Form::new(req, "finish-setup");
    if form.is_sent() {
        page.attempt(finish(req, host.as_ref(), wallet, None).await);
    }
    (FormScreen::new(form).intro([req.t("setup-signed-in")])).show_on(&mut page);
    page.finish()
}

/// Only the person who becomes the host has a `key`.
async fn finish(
    req: &RequestContext,
    host: &dyn Host,
    wallet: &str,
    key: Option<RestoreKey>,
) -> Reply {
    host.finish_setup(req.segment("token"), wallet)
        .map_err(Refusal::refused)?;
    if let Some(key) = key {
        hosting::name_first_host(req.services()).await?;
        let admin = Admin::signed_in(req.services()).await?;
        admin.save_restore_key(&key, wallet).await?;
    }
    Ok(Answer::redirect("/found/group"))
}
