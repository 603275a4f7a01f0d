//! Asks a group's members to correct a majority or a quorum that was probably mistyped.

use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::notices::notice::Notice;
use crate::base::paths;
use crate::governance::rules::LowShare;

pub(super) fn task(cx: Context<'_>, group: &Group) -> Option<Notice> {
    let about = &group.state.about;
    let charter = &about.charter.charter;
    let members = about.group.electorate.seats;
    let found = LowShare::in_rules(charter, &group.special_rules().rules);
    let is_mistyped = found
        .iter()
        .any(|(_, share)| !share.may_be_intended(members));
    if !is_mistyped || charter.sunset.is_some_and(|end| cx.has_reached(end)) {
        return None;
    }
    let key = format!("todo/low-share/{}", group.address());
    let title = say!(cx.words, "rules-low-task");
    let path = paths::below(group.address(), "charter");
    Some(Notice::task(cx, group, key, title, path))
}
