//! Words the tasks in a group's books.

use folkmoot_journal::Group;

use super::notice::Notice;
use crate::books::{self, TaskKind};
use crate::context::Context;
use crate::error::Error;
use crate::paths;

pub(super) async fn tasks(cx: Context<'_>, home: &Group) -> Result<Vec<Notice>, Error> {
    let tasks = books::tasks(cx, home).await?;
    let notices = tasks.into_iter().map(|task| {
        let is_joint = task.group.address() != home.address();
        let page = match task.kind {
            TaskKind::BankDetails => "bank-details",
            TaskKind::PayDues => "dues",
            _ if is_joint => "treasury",
            _ => "books",
        };
        let path = paths::below(task.group.address(), page);
        let about = match is_joint {
            true => format!("{} · {}", task.label, cx.words.foreign(task.group.name())),
            false => task.label,
        };
        Notice::need(cx, home, task.kind.as_str(), &task.key, about, path)
    });
    Ok(notices.collect())
}
