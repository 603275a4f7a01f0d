//! Which release a partner's site runs, and what doesn't cross a link because of a site's release or its limits.

use folkmoot_journal::Group;
use folkmoot_protocol::links::LinkStatus;
use folkmoot_words::{Words, say};

use super::status::NOTICE_PERIOD;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::file_store::quota::Usage;
use crate::base::membership::with_partners_at;
use crate::base::notices::notice::Notice;
use crate::base::paths;

/// The files and receipts that a site of release 0.1.1 takes, in bytes of base64. It skips them once a link has 40 MB,
/// which includes proposals and comments.
const OLD_FILE_LIMIT: u64 = 35_000_000;

fn link_of(cx: Context<'_>, copy: &Group) -> Option<LinkStatus> {
    cx.links?.status(&copy.remote()?.proxy)
}

/// Whether a copy comes through a site of release 0.1.1, which skips newer kinds of item and doesn't report that.
pub fn runs_old_release(cx: Context<'_>, group: &Group) -> bool {
    link_of(cx, group).is_some_and(|link| link.has_old_partner())
}

/// Like [`runs_old_release`], but also true until the site has been heard from. Use it before sending anything new.
pub(crate) fn may_run_old_release(cx: Context<'_>, group: &Group) -> bool {
    link_of(cx, group).is_some_and(|link| link.partner_release.is_none())
}

/// Refuses a file of `bytes` that a partner's site would skip, with the error `code`.
pub(crate) async fn require_room(
    cx: Context<'_>,
    group: &Group,
    bytes: u64,
    code: &'static str,
) -> Result<(), Error> {
    let groups = with_partners_at(cx.chain, group, cx.now());
    if !groups
        .iter()
        .any(|partner| may_run_old_release(cx, partner))
    {
        return Ok(());
    }
    let usage = Usage::of(cx.db.readers(), group.address()).await?;
    let total = (usage.used_bytes + bytes).div_ceil(3) * 4;
    if total > OLD_FILE_LIMIT {
        let detail = format!("{total} > {OLD_FILE_LIMIT}");
        return Err(Error::conflict(code).because(detail));
    }
    Ok(())
}

/// A reason why the members on one of a link's sites miss something.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Gap {
    Unreadable,
    UnknownStatement,
    NoRoom,
    UnreadableThere,
    NoRoomThere,
}

impl Gap {
    /// Returns a link's gaps, this site's first.
    pub fn of(link: &LinkStatus) -> Vec<Self> {
        let all = [
            (link.backlog.unreadable > 0).then_some(Self::Unreadable),
            link.unknown_statement_at.map(|_| Self::UnknownStatement),
            (link.backlog.over_quota > 0).then_some(Self::NoRoom),
            (link.partner_backlog.unreadable > 0).then_some(Self::UnreadableThere),
            (link.partner_backlog.over_quota > 0).then_some(Self::NoRoomThere),
        ];
        all.into_iter().flatten().collect()
    }

    const fn key(self) -> &'static str {
        match self {
            Self::Unreadable => "remote-gap-unreadable",
            Self::UnknownStatement => "remote-gap-unknown-statement",
            Self::NoRoom => "remote-gap-no-room",
            Self::UnreadableThere => "remote-gap-unreadable-there",
            Self::NoRoomThere => "remote-gap-no-room-there",
        }
    }

    /// Explains it to members. `partner` is the name of the group on the other site.
    pub fn explain(self, words: &Words, partner: &str) -> String {
        say!(words, self.key(), group = partner)
    }
}

/// Tells a group's members that this site has begun to miss something from one of the group's links.
pub fn gap_notices(cx: Context<'_>, group: &Group) -> Vec<Notice> {
    let mut all = Vec::new();
    for proxy in group.proxies() {
        let Some(link) = cx.links.and_then(|links| links.status(proxy.address())) else {
            continue;
        };
        for gap in Gap::of(&link) {
            let since = match gap {
                Gap::Unreadable | Gap::NoRoom => link.backlog.since,
                Gap::UnknownStatement => link.unknown_statement_at,
                Gap::UnreadableThere | Gap::NoRoomThere => None,
            };
            let Some(since) = since.filter(|since| NOTICE_PERIOD.after(*since) > cx.now()) else {
                continue;
            };
            let partner = cx.words.quoted(&proxy.name);
            let key = format!("{}/{}/{since}", gap.key(), proxy.address());
            let title = say!(cx.words, "remote-gap-title", group = partner.as_str());
            let path = paths::group(group.address());
            let mut notice = Notice::update(cx, group, key, title, path, since);
            notice.details.push(gap.explain(cx.words, &partner));
            all.push(notice);
        }
    }
    all
}
