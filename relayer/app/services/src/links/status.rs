//! Describes a link to members: which messages have arrived or are on their way, and when the other site was last heard from.

use folkmoot_api::charter::LaterStage;
use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::msg::{ExecuteMsg, HouseSays, LinkSide, Origin, TextView, Verdict};
use folkmoot_journal::{Group, Model, Proposal, Proxy, ProxyRequest, home_number};
use folkmoot_protocol::links::proxy::limits::SILENCE;
use folkmoot_protocol::links::proxy::statement::Refusal;
use folkmoot_protocol::links::{Answer, LinkFault, Stage};
use folkmoot_rules::{Seconds, Status};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::group_names::host_of;
use crate::base::membership::{group_in_seat, with_partners_at};
use crate::base::register::{Reference, quoted_by};

/// How long members see that a partner was restored, or that it refused something.
pub(crate) const NOTICE_PERIOD: Seconds = Seconds::days(28);
/// A later deadline means that a decision is held without one. It is in the year 9000.
const FAR_FUTURE: u64 = 221_845_392_000;

/// Whether a group is on another site, or has a partner there at any depth, even one that has yet to join.
pub fn spans_sites(chain: &Model, group: &Group) -> bool {
    let groups = with_partners_at(chain, group, chain.now.at);
    groups.into_iter().any(|joint| {
        let seats = joint.state.seats.held_by_groups();
        let mut partners = seats.filter_map(|seat| group_in_seat(chain, seat));
        joint.remote().is_some() || partners.any(|partner| partner.remote().is_some())
    })
}

/// Returns the host name of a remote group's site.
pub fn site_of(cx: Context<'_>, group: &Group) -> Option<String> {
    let remote = group.remote()?;
    let link = cx.links.and_then(|links| links.status(&remote.proxy));
    let current = link
        .filter(|_| !is_relayed(group))
        .map(|link| link.partner_url);
    let url = current.as_deref().unwrap_or(&remote.site);
    Some(host_of(url).to_owned())
}

/// Whether a group is on a third site, of which this site hears only through its partner.
pub fn is_relayed(group: &Group) -> bool {
    let remote = group.remote();
    remote.is_some_and(|remote| remote.home_address != remote.partner_address)
}

/// Whether this site has a page of a group. `section` is the part of its path after the address.
pub fn has_page(chain: &Model, group: &Group, section: &str) -> bool {
    let Some(remote) = group.remote() else {
        return true;
    };
    let side = chain.proxy(&remote.proxy).map(|proxy| proxy.side);
    let is_joint = side == Some(LinkSide::Below);
    match section {
        "" | "about" | "proposals" | "charter" | "feed.atom" | "calendar.ics" => true,
        "treasury" | "meetings" => is_joint || is_overseen_copy(chain, group),
        "seats" | "books" | "report" | "payments" | "propose" | "talk" | "threads" | "polls"
        | "documents" | "federation" | "meeting-demands" => is_joint,
        _ => false,
    }
}

/// Whether a group is a team on another site that one of this site's groups oversees.
pub fn is_overseen_copy(chain: &Model, group: &Group) -> bool {
    let proxy = chain.proxy(group.address());
    proxy.is_some_and(|proxy| proxy.side == LinkSide::House)
}

/// Returns how many seconds ago this site last heard from the site through which a copy comes.
pub fn last_heard(cx: Context<'_>, group: &Group) -> Option<u64> {
    let proxy = cx.chain.proxy(&group.remote()?.proxy)?;
    let link = cx.links.and_then(|links| links.status(proxy.address()));
    let by_sync = link.and_then(|link| link.last_heard);
    let by_sync = by_sync.map(|at| cx.clock.saturating_sub(at));
    let by_statement = proxy.position.last_heard;
    let by_statement = by_statement.map(|at| cx.now().saturating_sub(at));
    by_sync.into_iter().chain(by_statement).min()
}

/// Whether a running link carries nothing now: neither site reaches the other, or this site's host has stopped it.
pub fn is_unreachable(cx: Context<'_>, proxy: &str) -> bool {
    let link = cx.links.and_then(|links| links.status(proxy));
    link.is_some_and(|link| {
        link.stage == Stage::Linked
            && matches!(
                link.fault,
                Some(LinkFault::Unreachable { .. } | LinkFault::SwitchedOff | LinkFault::Blocked)
            )
    })
}

/// How far a group's vote has got.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Delivery {
    /// The other site hasn't answered yet.
    Sent,
    Answered(Verdict),
}

/// Returns `None` until a group has cast its vote. A proxy answers `counted` at once, so the chain's verdict isn't enough.
pub fn delivery(chain: &Model, group: &Group, mirror: &Proposal) -> Option<Delivery> {
    let verdict = mirror.view.roll_up.as_ref()?.verdict;
    let (asker, number) = mirror.mirrors()?;
    if let Some(proxy) = group.proxy(asker) {
        let mut requests = proxy.requests.iter();
        let vote = requests.rfind(|request| carries_vote(request, mirror));
        return Some(match vote.and_then(|vote| vote.answer.as_ref()) {
            Some(answer) => Delivery::Answered(answer.verdict()),
            None if verdict != Verdict::Counted => Delivery::Answered(verdict),
            None => Delivery::Sent,
        });
    }
    // A remote group's own verdict may be provisional too, so its vote counts once the asking group shows it.
    let asker = chain.group(asker).filter(|_| group.remote().is_some());
    let is_missing = asker.is_some_and(|asker| {
        let question = asker.proposal(number);
        let seat = asker.state.seats.last_of(group.address());
        let found = question.zip(seat);
        found.is_some_and(|(question, seat)| asker.ballot(question, seat.seat).is_none())
    });
    Some(match verdict {
        Verdict::Counted if is_missing => Delivery::Sent,
        _ => Delivery::Answered(verdict),
    })
}

fn carries_vote(request: &ProxyRequest, mirror: &Proposal) -> bool {
    match (&request.message, &mirror.view.origin) {
        (ExecuteMsg::CountSignal(vote), _) => vote.mirror == mirror.view.proposal,
        (
            ExecuteMsg::HearHouse { proposal, says },
            Origin::Review {
                proposal: asked, ..
            },
        ) => {
            matches!(says, HouseSays::Ratification(_))
                && *proposal == home_number(*asked)
                && request.at >= mirror.view.opened_at
        }
        _ => false,
    }
}

/// Returns the oversight group on another site whose answer a decision waits for, without a deadline.
pub fn held_by(proposal: &Proposal) -> Option<&str> {
    let current = proposal
        .view
        .stages
        .iter()
        .rfind(|stage| stage.begun.is_some())?;
    match (proposal.view.status, &current.stage) {
        (Status::Referred { until }, LaterStage::Refer(review)) if until > FAR_FUTURE => {
            Some(&review.house)
        }
        _ => None,
    }
}

/// Whether a group is asked to vote on content from another site that hasn't arrived, or doesn't match its hash.
pub fn awaits_content(cx: Context<'_>, group: &Group, proposal: &Proposal) -> bool {
    let found = cx.chain.group(group.address());
    let found = found.and_then(|group| Some((group, group.proposal(proposal.view.proposal)?)));
    let Some((group, proposal)) =
        found.filter(|(group, vote)| comes_from_afar(cx.chain, group, vote))
    else {
        return false;
    };
    let original = cx.chain.original(group, proposal);
    let Some(((home, _), (_, content))) = original.zip(cx.chain.signed_content(group, proposal))
    else {
        return true;
    };
    let description = match &content.text {
        TextView::Stored { text } => Some(text),
        _ => None,
    };
    // A request to propose in a higher group has that proposal's title, which is in the higher group's register.
    let groups = quoted_by(cx.chain, home).into_iter();
    let registers: Vec<_> = groups
        .filter_map(|group| cx.readable.current_or_former(group))
        .collect();
    let texts = description.into_iter().chain([&proposal.view.title]);
    let mut references = texts.filter_map(|text| Reference::parse(text));
    references.any(|reference| {
        registers
            .iter()
            .all(|register| !register.has_text(reference))
    })
}

/// Whether a vote, at any depth, is on a proposal that was made in a group on another site, or by such a group.
fn comes_from_afar<'m>(chain: &'m Model, mut group: &'m Group, mut vote: &'m Proposal) -> bool {
    for _ in 0..=MAX_DEPTH + 1 {
        let Some((address, number)) = vote.mirrors() else {
            return has_remote_proposer(group, vote);
        };
        let Some(asker) = chain.group(address) else {
            return false;
        };
        if asker.remote().is_some() {
            return true;
        }
        let Some(question) = asker.proposal(number) else {
            return false;
        };
        group = asker;
        vote = question;
    }
    false
}

fn has_remote_proposer(group: &Group, proposal: &Proposal) -> bool {
    let Origin::Own { seat } = &proposal.view.origin else {
        return false;
    };
    let proposer = group.state.seats.get(*seat);
    proposer.is_some_and(|seat| {
        seat.holder
            .keys()
            .iter()
            .any(|key| group.proxy(key).is_some())
    })
}

/// Refuses a ballot while [`awaits_content`].
pub fn require_content(cx: Context<'_>, group: &Group, proposal: &Proposal) -> Result<(), Error> {
    if awaits_content(cx, group, proposal) {
        return Err(Error::conflict("content-not-arrived"));
    }
    Ok(())
}

/// Something about a link that its group's members should know.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkNews {
    /// The partner's site was restored from a backup at this Unix time.
    Restored(u64),
    /// The partner has signed two histories.
    Halted,
    /// Nothing has been answered since this Unix time, which is at least 90 days ago.
    Silent(u64),
}

pub fn news(proxy: &Proxy, now: u64) -> Vec<LinkNews> {
    if proxy.stage != Stage::Linked {
        return Vec::new();
    }
    let position = &proxy.position;
    let restored_at = (position.partner_restores > 0).then_some(position.accepted.epoch);
    let restored = restored_at.filter(|at| now < NOTICE_PERIOD.after(*at));
    let silent = (position.unanswered_since).filter(|since| now >= SILENCE.after(*since));
    let all = [
        restored.map(LinkNews::Restored),
        position.halted.then_some(LinkNews::Halted),
        silent.map(LinkNews::Silent),
    ];
    all.into_iter().flatten().collect()
}

/// Something that a group has sent to its joint group on another site, and that hasn't taken effect there.
pub struct Sending<'a> {
    pub kind: SendingKind<'a>,
    /// `None` while it is on its way. The text is the other site's.
    pub refusal: Option<(Refusal, &'a str)>,
}

pub enum SendingKind<'a> {
    /// Has the title as the chain has it.
    Proposal(&'a str),
    Withdrawal,
    Money(&'a cosmwasm_std::Coin),
}

/// Returns what is on its way to a joint group, and what it has refused lately, oldest first.
pub fn sendings(proxy: &Proxy, now: u64) -> Vec<Sending<'_>> {
    if proxy.side != LinkSide::Below {
        return Vec::new();
    }
    let all = proxy.requests.iter().filter_map(|request| {
        let refusal = match &request.answer {
            None => None,
            Some(Answer::Refused { code, reason }) if now < NOTICE_PERIOD.after(request.at) => {
                Some((*code, reason.as_str()))
            }
            Some(_) => return None,
        };
        let kind = match &request.message {
            ExecuteMsg::Propose { proposal: spec } | ExecuteMsg::Amend { spec, .. } => {
                SendingKind::Proposal(&spec.title)
            }
            ExecuteMsg::Withdraw { .. } => SendingKind::Withdrawal,
            ExecuteMsg::PromiseShare(entry) | ExecuteMsg::PartnerEntry { entry, .. } => {
                SendingKind::Money(&entry.amount)
            }
            _ => return None,
        };
        // A former partner's proposals no longer matter, and its members can't read their titles.
        let is_moot = proxy.stage == Stage::Ended && !matches!(kind, SendingKind::Money(_));
        (!is_moot).then_some(Sending { kind, refusal })
    });
    all.collect()
}
