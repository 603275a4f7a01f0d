//! The page on which the secretary chooses where replies to the group's mail go.

use folkmoot_mail::public_address;
use folkmoot_services::permissions::Operation;
use folkmoot_services::subscriptions::contact;

use crate::request::{Reply, RequestContext};
use crate::signing::author::require_author;
use crate::ui::{Control, Form, FormScreen, Page};

pub(crate) async fn edit(req: &RequestContext) -> Reply {
    let cx = req.services();
    let group = req.group()?;
    let mut page = Page::named(req, "reply-address");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    cx.require(group, Operation::DownloadRegister)?;
    let mut form = Form::new(req, "reply-address");
    let current = contact::reply_address(cx.db, group.address()).await?;
    form.preset("reply-address", current.unwrap_or_default());
    let read = |text: &str| public_address(text).ok_or_else(|| req.t("fault-invitee-email"));
    let address =
        form.optional(|form| form.field("reply-address", Control::Line(Vec::new()), read));
    if let Some(address) = form.submitted(Some(address)) {
        let address = address.map(|address| address.to_string());
        contact::set_reply_address(cx, group, address.as_deref()).await?;
        page.success(req.t(match address {
            Some(_) => "reply-address-saved",
            None => "reply-address-removed",
        }));
    }
    FormScreen::new(form)
        .intro([req.t("about-reply-address")])
        .show_on(&mut page);
    page.finish()
}
