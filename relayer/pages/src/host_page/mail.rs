//! The host's page for mail.

use askama::Template;

use super::access::admit;
use super::mail_settings::{self, Section};
use crate::request::{Reply, RequestContext};
use crate::ui::{Page, warn_if_local};

pub(super) const PATH: &str = "/host/mail";

#[derive(Template)]
#[template(path = "screens/host_mail.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    mail: Section<'v>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "host-mail");
    if admit(&mut page).await? {
        warn_if_local(&mut page);
        let mail = mail_settings::section(&mut page).await;
        page.screen(&Screen { req, mail });
    }
    page.finish()
}
