//! Announces a meeting's results once its minutes are signed.

use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Delivery, Notice, RECENT};
use crate::forum::meetings::{self, Meeting, room};
use crate::overview::letters::result_lines;

/// How many of the latest members' meetings are checked for newly signed minutes.
const ANNOUNCED_MEETINGS: usize = 5;

/// `called` are all of the group's meetings.
pub(super) async fn notices(
    cx: Context<'_>,
    group: &Group,
    called: &[Meeting],
) -> Result<Vec<Notice>, Error> {
    let past: Vec<_> = called
        .iter()
        .rev()
        .filter(|meeting| meeting.has_begun(cx) && meeting.office().is_none())
        .take(ANNOUNCED_MEETINGS)
        .collect();
    let mut all = Vec::new();
    for meeting in past {
        all.extend(announcement(cx, group, meeting).await?);
    }
    Ok(all)
}

async fn announcement(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
) -> Result<Option<Notice>, Error> {
    let signed = meetings::results(cx, group, meeting).await?;
    let Some(results) = signed.filter(|signed| cx.now() < RECENT.after(signed.signed_at)) else {
        return Ok(None);
    };
    let lines = result_lines(cx, group, &results).await?;
    let title = cx.words.foreign(&meeting.title);
    let title = say!(cx.words, "room-results-of", title = title);
    let path = room::results_path(group, meeting);
    let mut notice = Notice::update(cx, group, results.key, title, path, results.signed_at);
    notice.mail.delivery = Delivery::Always;
    notice.mail.facts = lines;
    Ok(Some(notice))
}
