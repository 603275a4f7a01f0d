//! The host's page for closing the chain to strangers.

use super::access::admit;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, FormScreen, Page};

pub(crate) async fn close(req: &RequestContext) -> Reply {
    let host = req.site.host.get();
    let host = host.ok_or_else(|| Refusal::missing("no-such-path"))?;
    let mut page = Page::named(req, "close-chain");
    if !admit(&mut page).await? {
        return page.finish();
    }
    let form = Form::new(req, "close-chain");
    if form.is_sent() {
        host.close_chain().map_err(Refusal::refused)?;
    }
    // There is no redirect, because the server restarts now.
    if host.is_chain_closed() {
        page.success(req.t("host-chain-closed"));
        return page.finish();
    }
    let intro = [req.t("hint-chain"), req.t("close-chain-effects")];
    FormScreen::new(form).intro(intro).show_on(&mut page);
    page.finish()
}
