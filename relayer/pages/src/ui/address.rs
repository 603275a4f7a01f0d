//! Notices about the site's own address.

use folkmoot_services::addresses::is_loopback;
use folkmoot_services::group_names::host_of;
use folkmoot_words::say;

use super::notice::Notice;
use super::page::Page;
use super::text::Buttons;
use crate::paths;
use crate::request::RequestContext;

impl RequestContext {
    /// Returns a warning if the site's links open only on its own computer.
    pub(crate) fn local_link_warning(&self) -> Option<String> {
        let origin = self.site.settings.origin.as_str();
        let is_demo = self.site.demo.is_some();
        (is_loopback(origin) && !is_demo).then(|| say!(self.words, "links-are-local", url = origin))
    }
}

/// Call this on every page that mails or shows a link for other people.
pub(crate) fn warn_if_local(page: &mut Page<'_>) {
    if let Some(warning) = page.req.local_link_warning() {
        page.warning(warning);
    }
}

/// Tells a visitor at a new address why their passkey isn't offered there.
pub(crate) fn announce_move(page: &mut Page<'_>) {
    let req = page.req;
    if req.sent_to().is_misaddressed() {
        let origin = req.site.settings.origin.as_str();
        page.warning(say!(req.words, "moved-wrong-name", url = origin));
        return;
    }
    let Some(former) = req.site.former_addresses().first() else {
        return;
    };
    let is_member = req.signed_in().is_some() && !req.seats().is_empty();
    let has_just_moved = !req.query_param("moved").is_empty();
    if is_member || has_just_moved || req.sent_to().earlier_address().is_some() {
        return;
    }
    let text = say!(req.words, "moved-notice", host = host_of(former));
    let link = req.link("moved-start", paths::NEW_ADDRESS);
    page.notice(Notice::Warning(text, Buttons::new([link])));
}
