//! Recent events between groups that a member should hear of, although they need no answer.

use folkmoot_journal::{Group, News, NewsKind, Proposal};
use folkmoot_rules::Status;
use folkmoot_words::say;

use super::groups::state;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{Membership, group_in_seat, has_joined, stayed_to_the_end};
use crate::base::notices::notice::{Delivery, Notice, RECENT};
use crate::base::notices::reader::Reader;
use crate::base::{group_names, paths};

/// Returns the updates about the group that one of the reader's memberships leads to. The reader may not be able to
/// read the other groups in an event, so an update has only their names.
pub(crate) async fn notices(
    reader: Reader<'_>,
    membership: &Membership<'_>,
) -> Result<Vec<Notice>, Error> {
    let cx = reader.cx;
    let group = membership.group();
    let since = cx.now().saturating_sub(RECENT.0).max(membership.seat.since);
    let mut proposals: Vec<_> = group.changed_since(since).collect();
    proposals.retain(|proposal| proposal.mirrors().is_none());
    if !membership.is_direct() {
        state::load_in(cx, group, &proposals).await?;
    }
    let mut all = Vec::new();
    for proposal in proposals {
        // A group's own members get its results as news.
        let ending = if membership.is_direct() {
            own_veto(reader, group, proposal)
        } else {
            result(reader, group, proposal)
        };
        all.extend(failure(reader, group, proposal).or(ending));
        all.extend(concerns(reader, group, proposal));
    }
    all.extend(departures(cx, group));
    all.retain(|update| update.since >= Some(since));
    Ok(all)
}

/// Identifies an event permanently, through whichever group a member hears of it.
fn key(group: &Group, what: &str, id: impl std::fmt::Display, at: u64) -> String {
    format!("update/{}/{what}/{id}/{at}", group.address())
}

fn name(cx: Context<'_>, group: &Group) -> String {
    group_names::label(cx.chain, cx.words, group)
}

fn of_proposal(
    cx: Context<'_>,
    group: &Group,
    proposal: &Proposal,
    what: &str,
    title: String,
    at: u64,
) -> Notice {
    let id = proposal.view.proposal;
    let path = paths::proposal(group.address(), id);
    let mut notice = Notice::update(cx, group, key(group, what, id, at), title, path, at);
    notice.mail.proposal = Some((group.address().to_owned(), id));
    notice
}

fn result(reader: Reader<'_>, group: &Group, proposal: &Proposal) -> Option<Notice> {
    let cx = reader.cx;
    let view = &proposal.view;
    let (what, at) = match view.status {
        Status::Vetoed | Status::Lapsed | Status::Withdrawn => {
            let last_step = group.timeline(view.proposal)?.steps.last()?;
            (view.status.as_str(), last_step.at)
        }
        _ => ("result", proposal.receipt.as_ref()?.decided_at),
    };
    let title = reader.quoted_title(group, proposal);
    let outcome = state::of(cx, group, proposal).in_full;
    let title = say!(cx.words, "update-result", title = title, outcome = outcome);
    Some(of_proposal(cx, group, proposal, what, title, at))
}

/// Reports that a review has stopped the reader's own group's decision, which she may have marked as read by then.
fn own_veto(reader: Reader<'_>, team: &Group, decision: &Proposal) -> Option<Notice> {
    match decision.view.status {
        Status::Lapsed => result(reader, team, decision),
        Status::Vetoed => {
            // Mail and feeds have the veto as news.
            let mut notice = result(reader, team, decision)?;
            notice.mail.delivery = Delivery::Never;
            let news = News {
                group: team,
                what: NewsKind::Vetoed(decision),
                at: notice.since?,
            };
            notice.key = news.key();
            Some(notice)
        }
        _ => None,
    }
}

/// Reports only the first failure, because the relayer tries again.
fn failure(reader: Reader<'_>, group: &Group, proposal: &Proposal) -> Option<Notice> {
    let view = &proposal.view;
    let mut steps = group.timeline(view.proposal)?.steps.iter();
    let at = steps.find(|step| step.kind == "execution_failed")?.at;
    (view.status != Status::Executed).then(|| {
        let title = reader.quoted_title(group, proposal);
        let title = say!(reader.cx.words, "update-failed", title = title);
        of_proposal(reader.cx, group, proposal, "failed", title, at)
    })
}

fn concerns(reader: Reader<'_>, group: &Group, proposal: &Proposal) -> Vec<Notice> {
    let cx = reader.cx;
    let id = proposal.view.proposal;
    let raised = group.state.about.houses.iter().filter_map(|link| {
        let overseer = cx.model.group(&link.group)?;
        let concerns = overseer.notice(group.address(), id)?.concerns.iter();
        let at = concerns
            .filter(|concern| !concern.withdrawn)
            .map(|concern| concern.at)
            .max()?;
        let title = say!(
            cx.words,
            "update-concern",
            group = name(cx, overseer),
            title = reader.quoted_title(group, proposal)
        );
        // The team can answer only until the review ends.
        Some(of_proposal(cx, group, proposal, "concern", title.clone(), at).urgent(title))
    });
    raised.collect()
}

/// Returns the departures of a group's partners, and its own from joint groups.
fn departures(cx: Context<'_>, group: &Group) -> Vec<Notice> {
    let words = cx.words;
    let partners = group.state.seats.of_groups().map(|seat| (group, seat));
    let mut all = Vec::new();
    for (joint, seat) in partners.chain(cx.chain.seats_of(group.address())) {
        let Some(at) = seat.left_at.filter(|_| has_joined(seat)) else {
            continue;
        };
        let partner = match group_in_seat(cx.chain, seat) {
            Some(partner) => name(cx, partner),
            None => words.foreign(&seat.name),
        };
        let (message, page) = if stayed_to_the_end(joint, seat) {
            ("joint-group-ended", joint)
        } else {
            ("update-departure", group)
        };
        let key = key(joint, "departure", seat.seat, at);
        let title = say!(words, message, partner = partner, group = name(cx, joint));
        let path = paths::group(page.address());
        all.push(Notice::update(cx, group, key, title, path, at));
    }
    all
}
