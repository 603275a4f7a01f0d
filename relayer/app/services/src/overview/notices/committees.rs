//! Tells a member that they are on a new committee, and the group that a committee has ended.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::{committees, group_names, paths};

pub(super) fn notices(cx: Context<'_>, parent: &Group, own: &SeatView) -> Vec<Notice> {
    let now = cx.now();
    let recent = now.saturating_sub(RECENT.0).max(own.since)..=now;
    let mut all = Vec::new();
    for committee in committees::of(cx.chain, parent) {
        let joined_at = cx.member_of(committee).ok().map(|seat| seat.since);
        let ended_at = committee.state.about.charter.charter.sunset;
        cx.note_deadline(ended_at);
        let events = [
            ("committee-joined", joined_at, committee),
            ("committee-has-ended", ended_at, parent),
        ];
        for (message, at, page) in events {
            let Some(at) = at.filter(|at| recent.contains(at)) else {
                continue;
            };
            let name = group_names::label(cx.chain, cx.words, committee);
            let title = say!(cx.words, message, group = name);
            let path = paths::group(page.address());
            let key = format!("update/{}/{message}/{at}", committee.address());
            all.push(Notice::update(cx, parent, key, title, path, at));
        }
    }
    all
}
