//! The tasks of the list's keeper and of the second member.

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::changes::settle;
use super::ended;
use super::views::lost_names;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::Notice;
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::base::register::members::MemberList;

pub(crate) async fn notices(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    if !cx.may(group, Operation::ReadInvitations) {
        return Ok(Vec::new());
    }
    let task = |what: &str, id: &str, count: usize| {
        let about = say!(cx.words, "count-people", count = count);
        let path = paths::below(group.address(), "member-list");
        Notice::need(cx, group, what, id, about, path)
    };
    let mut all = Vec::new();
    let pending = settle(cx, group).await?;
    for request in pending.iter().filter(|request| request.may_confirm) {
        all.push(task(
            "confirm-list-changes",
            &request.id,
            request.changes.len(),
        ));
    }
    if pending.is_empty() && cx.may(group, Operation::DownloadRegister) {
        let unconfirmed = MemberList::of(cx, group).counts().unconfirmed;
        let count = unconfirmed + lost_names(cx, group).await?.len();
        all.extend((count > 0).then(|| task("check-member-list", "", count)));
    }
    all.extend(ended::notices(cx, group)?);
    Ok(all)
}
