//! The proposals that start at a linked group: leaving it, paying it, or ending oversight.

use folkmoot_api::msg::{HouseView, LinkState};
use folkmoot_journal::Group;
use folkmoot_services::committees;
use folkmoot_services::remote::{self, LinkNews};

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Buttons;

/// `other` is the address of the linked group.
pub(super) fn of(req: &RequestContext, group: &Group, other: &str) -> Buttons {
    let about = &group.state.about;
    let mut kinds = Vec::new();
    if let Some(link) = about.uplinks.iter().find(|link| link.group == other) {
        // Coins don't cross sites.
        if link.state == LinkState::Linked && group.proxy(other).is_none() {
            kinds.extend(["stake", "pledge", "take-stake"]);
        }
        kinds.push("leave-group");
    }
    let mut overseers = about.houses.iter();
    if overseers.any(|link| link.group == other && can_be_dismissed(req, link)) {
        kinds.push("dismiss-house");
    }
    if about.reviewed.iter().any(|link| link.group == other) {
        kinds.push("end-review");
    }
    let kinds = kinds.into_iter();
    let proposals = kinds.filter_map(|kind| req.offer(group, kind, &[("group", other)]));
    let federation = req
        .model
        .group(other)
        .filter(|other| other.is_federation() && req.belongs_to(other));
    let membership = federation.map(|_| {
        req.link(
            "federation-our-membership",
            paths::below(other, "federation"),
        )
    });
    Buttons::new(membership.into_iter().chain(proposals))
}

/// A team can withdraw a request, but can't dismiss an oversight group that is still able to decide.
fn can_be_dismissed(req: &RequestContext, link: &HouseView) -> bool {
    let overseer = req.chain.group(&link.group);
    let proxy = req.chain.proxy(&link.group);
    let news = proxy.map(|proxy| remote::news(proxy, req.now()));
    let is_silent = news
        .iter()
        .flatten()
        .any(|news| matches!(news, LinkNews::Silent(_)));
    let has_ended = |overseer: &Group| {
        let is_known = overseer.remote().is_none_or(|remote| remote.is_described);
        is_known && committees::has_ended(overseer, req.now())
    };
    link.state != LinkState::Linked || is_silent || overseer.is_none_or(has_ended)
}
