//! The two steps of a site's one-time setup link: its address and mail, then its first founder.

use std::sync::Arc;

use axum::http::StatusCode;
use folkmoot_words::say;

use crate::host::{Host, MailSettings};
use crate::intake::Refusal;
use crate::respond::{Answer, Reply};
use crate::signing::require_sign_in;
use crate::told::{Mail, MailError};
use crate::ui::{Control, Form, Page};
use crate::visit::Visit;

/// The longest mail setting, in bytes.
const MAX_SETTING: usize = 500;

fn host(visit: &Visit) -> Result<&Arc<dyn Host>, Refusal> {
    let host = visit.site.host.get();
    let host = host.ok_or_else(|| Refusal::missing("no-such-path"))?;
    match host.is_setup_token(visit.segment("token")) {
        true => Ok(host),
        false => Err(Refusal::missing("setup-link")),
    }
}

fn refused(reason: String) -> Refusal {
    Refusal::new(StatusCode::CONFLICT, "refused").because(reason)
}

pub(crate) fn address(visit: &Visit) -> Reply {
    let (host, words) = (host(visit)?, &visit.words);
    let mut page = Page::named(visit, "setup");
    let mut form = Form::new(visit, "setup");
    form.preset("public-url", &visit.site.settings.origin);
    let url = form.field("public-url", Control::Line(Vec::new()), |typed| {
        let url = host.read_address(typed);
        url.ok_or_else(|| say!(words, "fault-public-url"))
    });
    let mail = form.optional(mail);
    if let Some(url) = form.taken(url) {
        match host.configure(&url, mail) {
            Ok(()) => {
                // Show a link instead of redirecting, because the address may need a proxy that isn't set up yet.
                let next = format!("{url}/setup/{}/founder", visit.segment("token"));
                page.text(say!(words, "setup-saved", url = url));
                page.buttons([visit.link("setup-continue", next)]);
                page.say("setup-unreachable");
                return page.done();
            }
            Err(reason) => page.refusal(&refused(reason)),
        }
    }
    page.say("setup-address");
    page.form(form);
    page.done()
}

fn mail(form: &mut Form<'_>) -> Option<MailSettings> {
    let words = &form.visit.words;
    let server = form.line("mail-server", MAX_SETTING);
    let from = form.line("mail-from", MAX_SETTING);
    if server.is_none() && from.is_none() {
        return None;
    }
    let (server, from) = (server.unwrap_or_default(), from.unwrap_or_default());
    match Mail::new(&server, &from) {
        Ok(_) => return Some(MailSettings { server, from }),
        Err(MailError::Server) => form.fault("mail-server", say!(words, "fault-mail-server")),
        Err(MailError::Sender) => form.fault("mail-from", say!(words, "fault-mail-from")),
    }
    None
}

pub(crate) fn founder(visit: &Visit) -> Reply {
    let (host, token) = (host(visit)?, visit.segment("token"));
    if host.public_url().is_none() {
        return Ok(Answer::at(format!("/setup/{token}")));
    }
    let mut page = Page::named(visit, "setup");
    page.say("setup-founder");
    if let Some(wallet) = require_sign_in(&mut page) {
        let form = Form::new(visit, "finish-setup");
        if form.is_sent() {
            let finished = host.finish_setup(token, wallet).map_err(refused);
            page.attempt(finished.map(|()| Answer::at("/found/group")));
        }
        page.form(form);
    }
    page.done()
}
