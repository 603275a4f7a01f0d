//! Notices about suspended groups.

use folkmoot_journal::Group;
use folkmoot_services::archive::require_mover;
use folkmoot_words::say;

use super::notice::Notice;
use super::text::Buttons;
use crate::paths;
use crate::request::RequestContext;

/// Says that a group is suspended and what its members can still do, or else names its suspended partners.
pub(super) fn notices<'v>(req: &'v RequestContext, group: &Group) -> Vec<Notice<'v>> {
    let restrictions = &req.site.registers.restrictions;
    if restrictions.is_suspended(group.address()) {
        let mut links = vec![req.link("page-my-data", "/my-data")];
        if require_mover(req.services(), group).is_ok() {
            links.push(req.link("suspended-archive", paths::below(group.address(), "move")));
        }
        let text = req.t("suspended-notice");
        return vec![Notice::Warning(text, Buttons::new(links))];
    }
    if !restrictions.has_suspensions() {
        return Vec::new();
    }
    let mut notices = Vec::new();
    for seat in group.state.seats.held_by_groups() {
        let mut addresses = seat.holder.keys().into_iter();
        if addresses.any(|address| restrictions.is_suspended(address)) {
            let name = req.words.foreign(&seat.name);
            let text = say!(req.words, "suspended-partner", name = name);
            notices.push(Notice::Warning(text, Buttons::default()));
        }
    }
    notices
}
