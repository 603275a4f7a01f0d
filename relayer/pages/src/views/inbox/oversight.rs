//! The concerns and answers that the members of an oversight group should know of.

use folkmoot_api::msg::{ConcernView, SeatView};
use folkmoot_journal::{Group, Notice};
use folkmoot_words::say;

use super::item::Item;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

/// An item lasts as long as the review, so that a member can still act on it.
pub(super) fn items(req: &RequestContext, overseer: &Group, own: &SeatView) -> Vec<Item> {
    let open = overseer
        .state
        .notices
        .iter()
        .filter(|notice| notice.is_open());
    let items = open.flat_map(|notice| {
        [
            concern(req, overseer, own, notice),
            answer(req, overseer, notice),
        ]
    });
    items.flatten().collect()
}

fn standing_concerns(notice: &Notice) -> impl Iterator<Item = &ConcernView> {
    notice.concerns.iter().filter(|concern| !concern.withdrawn)
}

/// Asks a member with a vote to look at their colleagues' concerns, unless they have raised one themselves.
fn concern(
    req: &RequestContext,
    overseer: &Group,
    own: &SeatView,
    notice: &Notice,
) -> Option<Item> {
    let has_spoken = notice
        .concerns
        .iter()
        .any(|concern| concern.seat == own.seat);
    if has_spoken || !own.standing.is_core() {
        return None;
    }
    let latest = standing_concerns(notice).max_by_key(|concern| concern.at)?;
    let view = &notice.view;
    let link = Link {
        label: say!(
            req.words,
            "oversight-concern-raised",
            name = req.member_name(overseer, latest.seat),
            title = say!(req.words, "quoted", text = req.notice_title(view))
        ),
        href: paths::below(overseer.address(), "house"),
    };
    let key = format!(
        "todo/concern/{}/{}/{}/{}",
        overseer.address(),
        view.group,
        view.proposal,
        latest.seat
    );
    let mut item = Item::titled_task(req, overseer, key, link);
    item.since = Some(latest.at);
    item.until = view.ends.at;
    let time = req.instant(view.ends.at).text;
    item.card
        .details
        .push(say!(req.words, "oversight-until", time = time));
    Some(item)
}

fn answer(req: &RequestContext, overseer: &Group, notice: &Notice) -> Option<Item> {
    let count = standing_concerns(notice)
        .filter(|concern| concern.answer.is_some())
        .count();
    let view = &notice.view;
    (count > 0).then(|| {
        let link = Link {
            label: say!(
                req.words,
                "oversight-concern-answered",
                group = req.group_link(&view.group).text,
                title = say!(req.words, "quoted", text = req.notice_title(view))
            ),
            href: paths::below(overseer.address(), "house"),
        };
        let key = format!(
            "todo/answered/{}/{}/{}/{count}",
            overseer.address(),
            view.group,
            view.proposal
        );
        Item::titled_task(req, overseer, key, link)
    })
}
