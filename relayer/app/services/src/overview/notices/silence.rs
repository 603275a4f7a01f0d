//! Tells members that a partner or its site has stopped answering, long before they can end the link for that.

use folkmoot_journal::{Group, Proxy};
use folkmoot_protocol::links::Stage;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::notices::notice::Notice;
use crate::base::{group_names, paths};
use crate::governance::ventures::silence::{self, SilentPartner, WARN_AFTER};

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
        // Votes on the other site can close meanwhile.
        Some(Notice::update(cx, group, key, title.clone(), path, at).urgent(title))
    });
    for silence in silence::lasting(group, u64::MAX) {
        cx.note_deadline(WARN_AFTER.after(silence.since));
    }
    let partners = silence::partners(cx, group).into_iter();
    notices
        .chain(partners.filter_map(|partner| of_partner(cx, group, partner)))
        .collect()
}

/// Members on every site hear of a silent partner after 14 days, and again once it can be removed.
fn of_partner(cx: Context<'_>, joint: &Group, partner: SilentPartner) -> Option<Notice> {
    let address = joint.state.seats.get(partner.seat)?.holder.keys().concat();
    let site_notice = joint
        .proxy(&address)
        .and_then(|proxy| silent_since(cx, proxy));
    let at = if cx.has_reached(partner.removable_from) {
        partner.removable_from
    } else if site_notice.is_some() {
        return None;
    } else {
        WARN_AFTER.after(partner.since)
    };
    let key = format!("silent-partner/{}/{}/{at}", joint.address(), partner.seat);
    let path = paths::group(joint.address());
    Some(Notice::update(
        cx,
        joint,
        key,
        partner.explain(cx, joint),
        path,
        at,
    ))
}

/// Returns the Unix time at which a link's other site was last heard from, if that is long ago.
pub(super) fn silent_since(cx: Context<'_>, proxy: &Proxy) -> Option<u64> {
    let link = cx.links?.status(proxy.address())?;
    let since = link.last_heard.max(proxy.position.last_heard)?;
    // After this site's own outage, the other site isn't silent until a call to it has failed.
    let is_failing = link.stage == Stage::Linked && link.fault.is_some();
    (is_failing && WARN_AFTER.after(since) <= cx.current_time()).then_some(since)
}
