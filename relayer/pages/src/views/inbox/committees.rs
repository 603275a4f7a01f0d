//! Tells a member that they are on a new committee, and the group that a committee has ended.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_services::committees;
use folkmoot_services::updates::RECENT;
use folkmoot_words::say;

use super::item::Item;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

pub(super) fn items(req: &RequestContext, parent: &Group, own: &SeatView) -> Vec<Item> {
    let now = req.now();
    let recent = now.saturating_sub(RECENT.0).max(own.since)..=now;
    let mut all = Vec::new();
    for committee in committees::of(&req.chain, parent) {
        let joined_at = req.seat_in(committee).map(|seat| seat.since);
        let ended_at = committee.state.about.charter.charter.sunset;
        let events = [
            ("committee-joined", joined_at, committee),
            ("committee-has-ended", ended_at, parent),
        ];
        for (message, at, page) in events {
            let Some(at) = at.filter(|at| recent.contains(at)) else {
                continue;
            };
            let link = Link {
                label: say!(req.words, message, group = req.group_label(committee)),
                href: paths::group(page.address()),
            };
            let key = format!("update/{}/{message}/{at}", committee.address());
            all.push(Item::update(req, parent, key, link, at));
        }
    }
    all
}
