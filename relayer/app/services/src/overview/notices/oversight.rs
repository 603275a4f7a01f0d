//! The concerns and answers that the members of an oversight group should know of.

use folkmoot_api::msg::{ConcernView, SeatView};
use folkmoot_journal::{Group, Notice as Review};
use folkmoot_words::say;

use crate::base::member_names::member_name;
use crate::base::notices::notice::Notice;
use crate::base::notices::reader::Reader;
use crate::base::{group_names, paths};

/// A notice lasts as long as the review, so that a member can still act on it.
pub(super) fn notices(reader: Reader<'_>, overseer: &Group, own: &SeatView) -> Vec<Notice> {
    let open = overseer
        .state
        .notices
        .iter()
        .filter(|review| review.is_open());
    let found = open.flat_map(|review| {
        [
            concern(reader, overseer, own, review),
            answer(reader, overseer, review),
        ]
    });
    found.flatten().collect()
}

fn standing_concerns(review: &Review) -> impl Iterator<Item = &ConcernView> {
    review.concerns.iter().filter(|concern| !concern.withdrawn)
}

/// Asks a member with a vote to look at their colleagues' concerns, unless they have raised one themselves.
fn concern(
    reader: Reader<'_>,
    overseer: &Group,
    own: &SeatView,
    review: &Review,
) -> Option<Notice> {
    let cx = reader.cx;
    let has_spoken = review
        .concerns
        .iter()
        .any(|concern| concern.seat == own.seat);
    if has_spoken || !own.standing.is_core() {
        return None;
    }
    let latest = standing_concerns(review).max_by_key(|concern| concern.at)?;
    let view = &review.view;
    let title = say!(
        cx.words,
        "oversight-concern-raised",
        name = member_name(cx.words, overseer, latest.seat),
        title = say!(cx.words, "quoted", text = title_of(reader, review))
    );
    let path = paths::below(overseer.address(), "house");
    let key = format!(
        "todo/concern/{}/{}/{}/{}",
        overseer.address(),
        view.group,
        view.proposal,
        latest.seat
    );
    let mut notice = Notice::task(cx, overseer, key, title, path);
    notice.since = Some(latest.at);
    notice.until = Some(view.ends.at);
    let at = cx.words.full_moment(view.ends.at);
    notice
        .mail
        .facts
        .push(say!(cx.words, "mail-deadline", at = at));
    notice.mail.proposal = Some((view.group.clone(), view.proposal));
    let time = cx.words.moment(view.ends.at, cx.now());
    notice
        .details
        .push(say!(cx.words, "oversight-until", time = time));
    Some(notice)
}

fn answer(reader: Reader<'_>, overseer: &Group, review: &Review) -> Option<Notice> {
    let cx = reader.cx;
    let count = standing_concerns(review)
        .filter(|concern| concern.answer.is_some())
        .count();
    let view = &review.view;
    (count > 0).then(|| {
        let team = match cx.chain.group(&view.group) {
            Some(team) => group_names::label(cx.chain, cx.words, team),
            None => view.group.clone(),
        };
        let title = say!(
            cx.words,
            "oversight-concern-answered",
            group = team,
            title = say!(cx.words, "quoted", text = title_of(reader, review))
        );
        let path = paths::below(overseer.address(), "house");
        let key = format!(
            "todo/answered/{}/{}/{}/{count}",
            overseer.address(),
            view.group,
            view.proposal
        );
        let mut notice = Notice::task(cx, overseer, key, title, path);
        notice.mail.proposal = Some((view.group.clone(), view.proposal));
        notice
    })
}

fn title_of(reader: Reader<'_>, review: &Review) -> String {
    let view = &review.view;
    let team = reader.cx.model.group(&view.group);
    let title = team.and_then(|team| Some(reader.title(team, team.proposal(view.proposal)?)));
    title.unwrap_or_else(|| reader.cx.words.foreign(&view.title))
}
