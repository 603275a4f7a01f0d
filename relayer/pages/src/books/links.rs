//! Links into the books, for other pages.

use folkmoot_journal::Group;
use folkmoot_services::books::{self, ReceiptFile, TaskKind};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Link, Text};

pub(crate) fn receipt_link(req: &RequestContext, group: &str, file: &ReceiptFile) -> Text {
    let path = paths::below(group, &format!("payments/receipts/{}", file.id));
    let label = say!(
        req.words,
        "receipt-file",
        name = req.words.foreign(&file.name)
    );
    Text::link(label, paths::with(&path, &[("name", &file.name)]))
}

/// Returns the visitor's tasks as a member of a group, each with its kind and a key.
pub(crate) async fn tasks(
    req: &RequestContext,
    home: &Group,
) -> Result<Vec<(&'static str, String, Link)>, Refusal> {
    let tasks = books::tasks(req.services(), home).await?;
    let links = tasks.into_iter().map(|task| {
        let is_joint = task.group.address() != home.address();
        let page = match task.kind {
            TaskKind::BankDetails => "bank-details",
            _ if is_joint => "treasury",
            _ => "books",
        };
        let href = paths::below(task.group.address(), page);
        let label = match is_joint {
            true => format!("{} · {}", task.label, req.words.foreign(task.group.name())),
            false => task.label,
        };
        (task.kind.as_str(), task.key, Link { label, href })
    });
    Ok(links.collect())
}
