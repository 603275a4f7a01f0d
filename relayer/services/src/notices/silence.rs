//! Tells members that another site has stopped answering, long before they can end the link for that.

use folkmoot_journal::{Group, Proxy};
use folkmoot_protocol::links::Stage;
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use super::notice::Notice;
use crate::context::Context;
use crate::{group_names, paths};

const WARN_AFTER: Seconds = Seconds::days(14);

/// A notice lasts until the other site answers, or the link ends.
pub(super) fn notices(cx: Context<'_>, group: &Group) -> Vec<Notice> {
    let words = cx.words;
    let notices = group.proxies().iter().filter_map(|proxy| {
        let since = silent_since(cx, proxy)?;
        let name = group_names::label(cx.chain, words, cx.chain.group(proxy.address())?);
        let day = words.full_date(since);
        let title = say!(words, "update-silence", group = name, day = day);
        let key = format!("silence/{}/{since}", proxy.address());
        let path = paths::group(group.address());
        let at = WARN_AFTER.after(since).min(cx.now());
        Some(Notice::update(cx, group, key, title, path, at))
    });
    notices.collect()
}

/// Returns the Unix time at which a link's other site was last heard from, if that is long ago.
pub(super) fn silent_since(cx: Context<'_>, proxy: &Proxy) -> Option<u64> {
    let link = cx.links?.status(proxy.address())?;
    let since = link.last_heard.max(proxy.position.last_heard)?;
    // After this site's own outage, the other site isn't silent until a call to it has failed.
    let is_failing = link.stage == Stage::Linked && link.fault.is_some();
    (is_failing && WARN_AFTER.after(since) <= cx.now().max(cx.clock)).then_some(since)
}
