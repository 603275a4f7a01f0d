//! Admits the host, and lets the holder of a one-use link become the host.

use folkmoot_services::hosting;

use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::ui::{Buttons, Form, FormScreen, Notice, Page};

/// Returns whether the visitor is the host. If not, the page is complete, and says how to get in.
pub(crate) async fn admit(page: &mut Page<'_>) -> Result<bool, Refusal> {
    let req = page.req;
    if require_sign_in(page).await.is_none() {
        page.lead = Some(req.t("problem-host-only"));
        return Ok(false);
    }
    let is_host = req.services().is_host().await?;
    if !is_host {
        page.refusal(&Refusal::forbidden("host-only"));
        let link = req.link("choose-wallet", paths::wallet(req.local_url()));
        let buttons = Buttons::new([link]);
        page.notice(Notice::Prompt(req.t("host-other-key"), buttons, None));
    }
    Ok(is_host)
}

pub(crate) async fn use_link(req: &RequestContext) -> Reply {
    let secret = req.segment("secret");
    hosting::check_link(req.services(), secret).await?;
    let mut page = Page::named(req, "become-host");
    if require_sign_in(&mut page).await.is_none() {
        page.lead = Some(req.t("host-link-sign-in"));
        return page.finish();
    }
    let form = Form::new(req, "become-host");
    if form.is_sent() {
        let used = hosting::use_link(req.services(), secret).await;
        page.redirect_after(used.map(|()| paths::HOST));
    }
    let screen = FormScreen::new(form).intro([req.t("host-link-signed-in")]);
    screen.show_on(&mut page);
    page.finish()
}
