//! Links into the books, for other pages.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::books::{self, ReceiptFile, TaskKind};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Link, Text};

/// A receipt that a page shows as a picture.
#[derive(Template)]
#[template(path = "components/receipt_photo.html")]
pub(crate) struct Photo {
    link: Text,
}

impl askama::filters::HtmlSafe for Photo {}

impl Photo {
    pub(crate) fn of(req: &RequestContext, group: &str, file: &ReceiptFile) -> Option<Self> {
        file.is_photo().then(|| Self {
            link: receipt_link(req, group, file),
        })
    }
}

/// Returns the key, the linked sentence and the Unix time of each recent charge and reversal.
pub(crate) fn announcements(req: &RequestContext, group: &Group) -> Vec<(String, Link, u64)> {
    let all = books::announcements(req.services(), group).into_iter();
    let links = all.map(|announcement| {
        let link = Link {
            label: announcement.sentence,
            href: paths::below(group.address(), "treasury#movements"),
        };
        (announcement.key, link, announcement.at)
    });
    links.collect()
}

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
            TaskKind::PayDues => "dues",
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
