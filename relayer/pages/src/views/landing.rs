//! The home page for a visitor who is in no group.

use super::groups;
use crate::request::{Reply, RequestContext};
use crate::ui::Page;

pub(crate) fn show(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "home");
    page.say("welcome");
    let playground = req.site.playground.get();
    let playground = playground.map(|_| req.link("try-a-vote", "/playground"));
    page.buttons(
        playground
            .into_iter()
            .chain([req.link("choose-wallet", "/wallet")]),
    );
    groups::export(&mut page);
    page.finish()
}
