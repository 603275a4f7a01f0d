//! Describes groups on other sites.

use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_api::msg::LinkSide;
use folkmoot_journal::{Group, Proposal, Proxy};
use folkmoot_protocol::links::proxy::statement::Refusal as Reason;
use folkmoot_services::remote::{self, Delivery, Gap, LinkNews, Sending, SendingKind};
use folkmoot_words::say;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Buttons, Notice, Page, Text};

/// A shorter silence is shown as "just now", in seconds.
const JUST_NOW: u64 = 60;
/// The most messages to a joint group that a page lists.
const MAX_SENDINGS: usize = 5;

/// Names a remote group's site, and says when this site last heard from it.
pub(crate) fn whereabouts(req: &RequestContext, group: &Group) -> Option<String> {
    let (cx, words) = (req.services(), &req.words);
    let site = words.foreign(&remote::site_of(cx, group)?);
    let is_unreachable = remote::is_unreachable(cx, &group.remote()?.proxy);
    let whereabouts = match remote::last_heard(cx, group) {
        // This site hears of a third site only through the joint group's.
        _ if remote::is_relayed(group) => say!(words, "remote-on-site", site = site),
        None => say!(words, "remote-never-heard", site = site),
        Some(..JUST_NOW) if is_unreachable => say!(words, "remote-unreachable-now", site = site),
        Some(..JUST_NOW) => say!(words, "remote-heard-now", site = site),
        Some(seconds) => {
            let when = words.distance(0, seconds - seconds % JUST_NOW);
            say!(words, "remote-last-heard", site = site, when = when)
        }
    };
    Some(whereabouts)
}

/// Says what has become of a group's vote on a joint decision. Returns `None` until it has been cast.
pub(crate) fn delivery(req: &RequestContext, group: &Group, mirror: &Proposal) -> Option<String> {
    let words = &req.words;
    let at = words.moment(mirror.view.roll_up.as_ref()?.at, req.now());
    Some(match remote::delivery(&req.chain, group, mirror)? {
        Delivery::Sent => say!(words, "delivery-sent", at = at),
        Delivery::Answered(verdict) => {
            say!(words, format!("delivery-{}", verdict.as_str()), at = at)
        }
    })
}

/// Returns a document's link for this site. An upload or a proposal's text has the link of the site where it was
/// proposed, at which other sites' members can't sign in.
pub(crate) fn document_uri(req: &RequestContext, group: &str, uri: &str) -> String {
    let found = req.chain.group(group);
    let is_shared = found.is_some_and(|group| remote::spans_sites(&req.chain, group));
    let path = uri.split_once("/groups/").filter(|_| is_shared);
    let page = path.map_or("", |(_, path)| {
        path.trim_start_matches(char::is_alphanumeric)
    });
    if page == "#documents" || page.starts_with("/documents/") {
        format!("{}{}{page}", req.site.settings.origin, paths::group(group))
    } else {
        uri.to_owned()
    }
}

/// Adds the notices about a group's links with other sites, for its members. A copy has those of its own link.
pub(crate) fn add_notices(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    if !req.belongs_to(group) {
        return;
    }
    super::partners::warn_of_silence(page, group);
    let own_link = group
        .remote()
        .and_then(|remote| req.chain.proxy(&remote.proxy));
    for proxy in group.proxies().iter().map(Arc::as_ref).chain(own_link) {
        let name = req.group_link(proxy.address()).text;
        if remote::is_unreachable(req.services(), proxy.address()) {
            page.warning(say!(req.words, "remote-unreachable", group = name));
        }
        let links = req.services().links;
        let link = links.and_then(|links| links.status(proxy.address()));
        for gap in link.iter().flat_map(Gap::of) {
            page.warning(gap.explain(&req.words, &name));
        }
        for news in remote::news(proxy, req.now()) {
            add_news(page, proxy, &name, news);
        }
        let sendings = remote::sendings(proxy, req.now());
        for sending in sendings.iter().rev().take(MAX_SENDINGS) {
            page.warning(describe(req, &name, sending));
        }
    }
}

fn add_news(page: &mut Page<'_>, proxy: &Proxy, name: &str, news: LinkNews) {
    let req = page.req;
    let words = &req.words;
    match news {
        LinkNews::Restored(at) => {
            let at = words.full_moment(at);
            page.warning(say!(words, "remote-restored", group = name, at = at));
        }
        LinkNews::Halted => page.warning(say!(words, "remote-halted", group = name)),
        // The warning about silent partners covers this side.
        LinkNews::Silent(_) if proxy.side == LinkSide::Above => {}
        LinkNews::Silent(since) => {
            let day = words.full_date(since);
            let key = match proxy.side {
                LinkSide::Reviewed => "remote-silent-overseer",
                LinkSide::Above | LinkSide::Below | LinkSide::House => "remote-silent",
            };
            let text = say!(words, key, group = name, day = day);
            page.notice(Notice::Warning(
                text,
                Buttons::new(ending_form(req, proxy, name)),
            ));
        }
    }
}

/// Links to the proposal that ends a link, with its title and the other group filled in.
fn ending_form(req: &RequestContext, proxy: &Proxy, name: &str) -> Option<Text> {
    let local = req.model.group(&proxy.own().group)?;
    req.proposer_in(local).ok()?;
    let kind = match proxy.side {
        LinkSide::Below => "leave-group",
        LinkSide::Reviewed => "dismiss-house",
        LinkSide::House => "end-review",
        LinkSide::Above => return None,
    };
    let title = say!(req.words, "remote-end-title", group = name);
    let form = req.propose_link(
        local,
        kind,
        &[("title", &title), ("group", proxy.address())],
    );
    Some(req.link("remote-propose-end", form.href))
}

fn describe(req: &RequestContext, group: &str, sending: &Sending<'_>) -> String {
    let words = &req.words;
    let what = match sending.kind {
        SendingKind::Proposal(title) => {
            let title = words.quoted(&req.resolver().shown(title));
            say!(words, "remote-proposal", title = title)
        }
        SendingKind::Withdrawal => req.t("remote-withdrawal"),
        SendingKind::Money(amount) => say!(words, "remote-entry", amount = words.money(amount)),
    };
    let Some((code, text)) = sending.refusal else {
        return say!(words, "remote-on-its-way", what = what, group = group);
    };
    let reason = match code {
        Reason::ByGroup | Reason::Other => words.foreign(&words.reason_for_members(text).0),
        Reason::Quota => req.t("remote-refused-quota"),
        Reason::Ended => req.t("remote-refused-ended"),
        Reason::Repeated | Reason::FirstVoteStands => req.t("remote-refused-repeated"),
        Reason::UnknownSubject => req.t("remote-refused-unknown"),
        Reason::UnknownBody | Reason::NotAllowed | Reason::Invalid => {
            req.t("remote-refused-invalid")
        }
    };
    say!(
        words,
        "remote-refused",
        what = what,
        group = group,
        reason = reason
    )
}

/// Returns a summary and details for an action whose usual words don't suit a group on another site.
pub(super) fn effect(
    req: &RequestContext,
    own: &str,
    action: &Action,
) -> Option<(String, Vec<Text>)> {
    let words = req.words.within(own);
    match action {
        Action::DismissHouse { group: house } => {
            req.chain.proxy(house)?;
            let proposals = req.model.group(own).into_iter().flat_map(Group::unfinished);
            let held = proposals.filter(|one| remote::held_by(one) == Some(house.as_str()));
            let name = req.group_link(house).text;
            let mut details = vec![Text::from(req.t("remote-held-lapse"))];
            if let Some(team) = req.model.group(own) {
                details.extend(held.map(|one| req.proposal_link(team, one)));
            }
            Some((say!(words, "remote-dismiss", group = name), details))
        }
        Action::WithdrawUpstream { group, proposal } => {
            let withdrawal = Action::WithdrawUpstream {
                group: group.clone(),
                proposal: remote::proposal_of_handle(&req.chain, group, *proposal)?,
            };
            Some((words.action_summary(&withdrawal), Vec::new()))
        }
        _ => None,
    }
}
