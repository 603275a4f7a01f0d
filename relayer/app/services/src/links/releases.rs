//! The data that doesn't cross a link because of a site's release or its limits.

use folkmoot_journal::Group;
use folkmoot_protocol::links::{LinkStatus, MINIMUM_RELEASE, Stage};
use folkmoot_words::{Words, say};

use super::status::NOTICE_PERIOD;
use crate::base::context::Context;
use crate::base::notices::notice::Notice;
use crate::base::paths;

/// A reason why the members on one of a link's sites miss something.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Gap {
    /// The other site runs less than the minimum release.
    Outdated,
    Unreadable,
    UnknownStatement,
    NoRoom,
    UnreadableThere,
    NoRoomThere,
}

impl Gap {
    /// Returns a link's gaps, the most important first.
    pub fn of(link: &LinkStatus) -> Vec<Self> {
        // A former partner's site may never be upgraded.
        let is_outdated = link.has_outdated_partner() && link.stage != Stage::Ended;
        let all = [
            is_outdated.then_some(Self::Outdated),
            (link.backlog.unreadable > 0).then_some(Self::Unreadable),
            link.unknown_statement_at.map(|_| Self::UnknownStatement),
            (link.backlog.over_quota > 0).then_some(Self::NoRoom),
            (link.partner_backlog.unreadable > 0 && !is_outdated).then_some(Self::UnreadableThere),
            (link.partner_backlog.over_quota > 0).then_some(Self::NoRoomThere),
        ];
        all.into_iter().flatten().collect()
    }

    const fn key(self) -> &'static str {
        match self {
            Self::Outdated => "remote-gap-outdated",
            Self::Unreadable => "remote-gap-unreadable",
            Self::UnknownStatement => "remote-gap-unknown-statement",
            Self::NoRoom => "remote-gap-no-room",
            Self::UnreadableThere => "remote-gap-unreadable-there",
            Self::NoRoomThere => "remote-gap-no-room-there",
        }
    }

    /// Explains it to members. `partner` is the name of the group on the other site.
    pub fn explain(self, words: &Words, partner: &str) -> String {
        say!(
            words,
            self.key(),
            group = partner,
            minimum = MINIMUM_RELEASE
        )
    }
}

/// Explains what waits, for each of a group's partners whose site runs less than the minimum release.
pub(crate) fn outdated_partners(cx: Context<'_>, group: &Group) -> Vec<String> {
    let mut all = Vec::new();
    for proxy in group.proxies() {
        let link = cx.links.and_then(|links| links.status(proxy.address()));
        if link.is_some_and(|link| Gap::of(&link).contains(&Gap::Outdated)) {
            all.push(Gap::Outdated.explain(cx.words, &cx.words.quoted(&proxy.name)));
        }
    }
    all
}

/// Tells a group's members that this site has begun to miss something from one of the group's links.
pub(crate) fn gap_notices(cx: Context<'_>, group: &Group) -> Vec<Notice> {
    let mut all = Vec::new();
    for proxy in group.proxies() {
        let Some(link) = cx.links.and_then(|links| links.status(proxy.address())) else {
            continue;
        };
        for gap in Gap::of(&link) {
            let since = match gap {
                Gap::Unreadable | Gap::NoRoom => link.backlog.since,
                Gap::UnknownStatement => link.unknown_statement_at,
                Gap::Outdated | Gap::UnreadableThere | Gap::NoRoomThere => None,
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
