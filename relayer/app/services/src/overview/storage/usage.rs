//! Reports a group's usage to its members, and warns its officers and the host when the quota is nearly used.

use folkmoot_journal::{Group, Model};
use folkmoot_words::{Words, say};

use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::file_store::quota::Usage;
use crate::base::health::Check;
use crate::base::notices::notice::Notice;
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::overview::archive::require_mover;

const CHECK: &str = "storage";

pub async fn usage(cx: Context<'_>, group: &Group) -> Result<Usage, Error> {
    cx.require(group, Operation::ReadDiscussion)?;
    Ok(Usage::of(cx.db.readers(), group.address()).await?)
}

/// Returns a task for the members who can free room, and for the other officers.
pub(crate) async fn notice(cx: Context<'_>, group: &Group) -> Result<Option<Notice>, Error> {
    let is_officer = cx.may(group, Operation::ReadArrears) || require_mover(cx, group).is_ok();
    if !is_officer || group.remote().is_some() {
        return Ok(None);
    }
    let address = group.address();
    let usage = Usage::of(cx.db.readers(), address).await?;
    if !usage.is_nearly_full() {
        return Ok(None);
    }
    let key = format!("storage/{address}/{}", usage.quota_bytes);
    let title = say!(cx.words, "storage-task", percent = usage.percent());
    let path = paths::below(address, "storage");
    Ok(Some(Notice::task(cx, group, key, title, path)))
}

/// Returns the health check. It skips the groups for which `is_suspended` is true, because they can't add files.
pub async fn check(
    db: &Database,
    chain: &Model,
    is_suspended: impl Fn(&str) -> bool,
) -> sqlx::Result<Check> {
    let mut names = Vec::new();
    for (address, usage) in Usage::by_group(db.readers()).await? {
        if usage.is_nearly_full() && !is_suspended(&address) {
            names.extend(
                chain
                    .group(&address)
                    .map(|group| (group.name().to_owned(), usage)),
            );
        }
    }
    if names.is_empty() {
        return Ok(Check::ok(CHECK, |words| say!(words, "storage-health-ok")));
    }
    let found = move |words: &Words| {
        let groups = words.list(
            names
                .iter()
                .map(|(name, usage)| format!("{} ({}%)", words.foreign(name), usage.percent())),
        );
        say!(words, "storage-health-full", groups = groups)
    };
    Ok(Check::warning(CHECK, found, |words| {
        say!(words, "storage-health-remedy")
    }))
}
