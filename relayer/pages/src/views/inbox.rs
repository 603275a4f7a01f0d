//! Everything that concerns a member now. The home page, mail and feeds all show this list.

mod committees;
mod funding;
mod item;
mod oversight;
mod terms;

use std::collections::HashSet;

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::Status;
use folkmoot_services::discussion::attendee;
use folkmoot_services::invitations::{count_undelivered, requests};
use folkmoot_services::meetings;
use folkmoot_services::membership::Membership;
use folkmoot_services::oversight::overseen_by;
use folkmoot_services::permissions::Operation;
use folkmoot_services::updates::RECENT;
use folkmoot_services::ventures::{Plan, current_plans};
use folkmoot_words::say;

use super::{offers, updates};
use crate::discussion::{mentions, minutes, polls};
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Link, ProposalCard};
use crate::{books, commons, invitations, paths, recovery, ventures};

pub(crate) use item::{Item, Kind, subject};

/// Returns the visitor's items, nearest deadline first. Without a session, these are only what the chain shows anybody.
pub(crate) async fn all(req: &RequestContext) -> Result<Vec<Item>, Refusal> {
    let on_chain = (req.wallet.iter()).flat_map(|wallet| req.model.inbox(wallet.key()));
    let mut all: Vec<_> = on_chain.map(|item| Item::on_chain(req, &item)).collect();
    for (group, seat) in req.seats() {
        all.extend(open_nominations(req, group, seat));
        if req.signed_in().is_some() {
            all.extend(terms::items(req, group, seat));
            all.extend(funding::items(req, group, seat));
            all.extend(admissions(req, group, seat).await?);
            all.extend(oversight::items(req, group, seat));
            all.extend(committees::items(req, group, seat));
            if recovery::reminder::is_due(req, group, seat.seat).await? {
                let link = req.nav_link(
                    "backup-was-cleared",
                    paths::below(group.address(), "backup"),
                );
                all.push(Item::chore(req, group, "new-backup", "", link));
            }

            for (what, key, link) in books::tasks(req, group).await? {
                all.push(Item::chore(req, group, what, &key, link));
            }
        }
    }
    all.extend(funding::after_leaving(req).await);
    let plans = match req.signed_in() {
        Some(_) => current_plans(req.services()).await?,
        None => Vec::new(),
    };
    let mut listed = HashSet::new();
    for membership in req.memberships() {
        for mut item in of_membership(req, &membership, &plans).await? {
            item.group = Some(membership.home.address().to_owned());
            all.extend(listed.insert(item.key.clone()).then_some(item));
        }
    }
    for task in commons::todo(req).await {
        let (card, until) = (task.card, task.starts_at.unwrap_or(u64::MAX));
        all.push(Item {
            kind: (card.action.as_ref()).map_or(Kind::Booking, |_| Kind::Task),
            key: task.key,
            group: None,
            since: None,
            until,
            headline: format!("{}: {}", card.title.label, card.details.join(" · ")),
            card,
        });
    }
    all.sort_by_key(|item| item.until);
    Ok(all)
}

/// Returns the items that a group has for its own members and for its partners' members alike.
async fn of_membership(
    req: &RequestContext,
    member: &Membership<'_>,
    plans: &[Plan],
) -> Result<Vec<Item>, Refusal> {
    let group = member.group();
    let mut all = of_plans(req, group, plans);
    for offer in offers::to(req, group, plans) {
        let mut item = Item::task(req, group, offer.kind, offer.link, None);
        item.key = offer.key;
        item.since = offer.since;
        item.card.title.label = offer.title;
        all.push(item);
    }
    for (key, link, at) in updates::of(req, member).await? {
        all.push(Item::update(req, group, key, link, at));
    }
    if req.signed_in().is_some() {
        all.extend(open_polls(req, member).await?);
        all.extend(of_discussion(req, group).await?);
        if member.is_direct() {
            for team in overseen_by(&req.model, group) {
                all.extend(of_discussion(req, team).await?);
            }
        }
    }
    Ok(all)
}

/// Returns the meetings, comments and minutes of a group that the visitor belongs to or oversees.
async fn of_discussion(req: &RequestContext, group: &Group) -> Result<Vec<Item>, Refusal> {
    if attendee(req.services(), group, Operation::ReadDiscussion).is_err() {
        return Ok(Vec::new());
    }
    let mut all = upcoming_meetings(req, group).await?;
    all.extend(comments(req, group).await?);
    for link in minutes::unsigned(req, group).await? {
        all.push(Item::chore(req, group, "sign-minutes", "", link));
    }
    Ok(all)
}

/// Returns the tasks and recent news about the ventures that a group is forming.
fn of_plans(req: &RequestContext, group: &Group, plans: &[Plan]) -> Vec<Item> {
    let updates = plans.iter().filter_map(|plan| {
        Some(ventures::updates(
            req,
            plan,
            plan.number_of(group.address())?,
        ))
    });
    let items = updates.flatten().filter_map(|update| {
        let mut link = update.link;
        let Some(at) = update.happened_at else {
            return Some(Item::chore(req, group, update.what, &update.key, link));
        };
        let key = format!("{}{}/{}", update.what, link.href, update.key);
        link.label = format!("{}: {}", req.words.term("need", update.what), link.label);
        (RECENT.after(at) > req.now())
            .then(|| Item::update(req, group, key, link, at.min(req.now())))
    });
    items.collect()
}

/// Returns the elections that are open for nominations, except those in which the member has been nominated.
fn open_nominations(req: &RequestContext, group: &Group, seat: &SeatView) -> Vec<Item> {
    let open = group
        .unfinished()
        .filter(|one| one.view.status == Status::Open && one.electorate.contains(seat.seat));
    let items = open.filter_map(|proposal| {
        let rules = proposal.formalities()?;
        let mut nominees = proposal
            .box_vote()
            .into_iter()
            .flat_map(|vote| &vote.candidates);
        let is_open =
            rules.election.is_some() && rules.runoff_of.is_none() && req.now() < rules.opens_at;
        if !is_open || nominees.any(|one| one.seat == seat.seat) {
            return None;
        }
        let about = Link {
            label: req.words.foreign(&proposal.view.title),
            href: paths::proposal(group.address(), proposal.view.proposal),
        };
        let mut item = Item::chore(req, group, "candidates", "", about);
        let at = req.words.moment(rules.opens_at, req.now());
        item.card.details.push(say!(req.words, "until", at = at));
        // The news has announced the election, so it isn't mailed again as a task.
        (item.kind, item.until) = (Kind::Vote, rules.opens_at);
        Some(item)
    });
    items.collect()
}

/// Returns the batches that the member has yet to send. The latest inviter also gets requests to join, and the purpose
/// that the group couldn't vote on while it waited for its founding members.
async fn admissions(
    req: &RequestContext,
    group: &Group,
    seat: &SeatView,
) -> Result<Vec<Item>, Refusal> {
    let people = |count: usize, href| Link {
        label: say!(req.words, "count-people", count = count),
        href,
    };
    let own = group
        .batches()
        .iter()
        .filter(|batch| batch.spec.inviter == seat.seat);
    let mut all = Vec::new();
    for batch in own.filter(|batch| group.is_open(batch, req.now())) {
        let count = count_undelivered(req.services(), group, batch).await?;
        if count > 0 {
            let link = people(count, invitations::batch::path(group, batch));
            all.push(Item::chore(req, group, "send-invitations", "", link));
        }
    }
    let inviter = group.batches().last().map(|batch| batch.spec.inviter);
    if let Some(href) =
        invitations::overview::purpose_form(req, group).filter(|_| inviter == Some(seat.seat))
    {
        let label = req.words.foreign(&req.profile(group).purpose);
        all.push(Item::chore(req, group, "purpose", "", Link { label, href }));
    }
    let officers = group.membership_officers(req.now());
    let is_asked = match officers.is_empty() {
        true => inviter.is_none_or(|inviter| inviter == seat.seat) && seat.standing.is_core(),
        false => officers.contains(&seat.seat),
    };
    let may_answer = req.services().may(group, Operation::ManageJoinRequests);
    if is_asked && may_answer && !req.profile(group).request_token.is_empty() {
        let waiting = requests::waiting(req.services(), group).await?;
        let link = people(waiting.len(), paths::below(group.address(), "invitations"));
        all.extend(
            (waiting.first())
                .map(|first| Item::chore(req, group, "join-requests", &first.id, link)),
        );
    }
    Ok(all)
}

async fn open_polls(req: &RequestContext, member: &Membership<'_>) -> Result<Vec<Item>, Refusal> {
    let group = member.group();
    let polls = polls::unanswered(req, group).await?;
    let items = polls.into_iter().map(|poll| {
        let mut item = Item::task(req, group, "poll", poll.link, Some(poll.closes_at));
        let at = req.words.moment(poll.closes_at, req.now());
        item.since = Some(poll.opened_at);
        item.card.details.push(say!(req.words, "closes", at = at));
        item.card.action = Some(req.t("inbox-answer"));
        item
    });
    Ok(items.collect())
}

async fn upcoming_meetings(req: &RequestContext, group: &Group) -> Result<Vec<Item>, Refusal> {
    let words = &req.words;
    let all = meetings::list(req.services(), group).await?;
    let items = all
        .iter()
        .filter(|one| one.is_upcoming(req.services()))
        .map(|one| {
            let (label, href) = (
                words.foreign(&one.title),
                paths::meeting(group.address(), one.id),
            );
            Item {
                kind: Kind::Meeting,
                key: one.notice_key(),
                group: Some(group.address().to_owned()),
                since: Some(one.announced_at),
                until: one.at,
                headline: say!(
                    words,
                    "news-meeting",
                    group = words.foreign(group.name()),
                    title = label.as_str(),
                    at = words.full_moment(one.at)
                ),
                card: ProposalCard {
                    details: vec![words.foreign(group.name())],
                    ..ProposalCard::new(Link { label, href })
                },
            }
        });
    Ok(items.collect())
}

async fn comments(req: &RequestContext, group: &Group) -> Result<Vec<Item>, Refusal> {
    let comments = mentions::addressed_to(req, group).await?;
    let items = comments.iter().map(|comment| {
        let card = comment.card(req);
        Item {
            kind: Kind::Comment,
            key: format!("comment/{}", comment.id()),
            group: Some(group.address().to_owned()),
            since: Some(comment.at()),
            until: u64::MAX,
            headline: say!(
                req.words,
                "news-comment",
                group = req.words.foreign(group.name()),
                name = comment.author(req),
                title = card.title.label.as_str()
            ),
            card,
        }
    });
    Ok(items.collect())
}
