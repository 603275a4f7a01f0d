//! Everything that is waiting for a member, nearest deadline first.

use folkmoot_api::action::Action;
use folkmoot_api::msg::LinkState;
use folkmoot_journal::{Group, InboxItem, Matter, Topic};
use folkmoot_words::{Words, say};

use super::cards;
use crate::discussion::polls;
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Link, ProposalCard, Text};

/// Returns the chain's items and invitations to joint groups, and polls too if the member is signed in.
pub(super) async fn all(
    req: &RequestContext,
    items: &[InboxItem<'_>],
) -> Result<Vec<ProposalCard>, Refusal> {
    let mut all: Vec<_> = items
        .iter()
        .map(|item| (item.until, item_card(req, item)))
        .collect();
    for (group, seat) in req.seats() {
        all.extend(invitations(req, group).map(|card| (u64::MAX, card)));
        if req.signed_in().is_none() {
            continue;
        }
        for (label, href, until) in polls::unanswered(req, group, seat.seat).await? {
            let closes = say!(req.words, "closes", at = req.words.moment(until, req.now()));
            all.push((
                until,
                card(
                    req,
                    group,
                    Link { label, href },
                    vec![closes],
                    "inbox-answer",
                ),
            ));
        }
    }
    all.sort_by_key(|(until, _)| *until);
    Ok(all.into_iter().map(|(_, card)| card).collect())
}

fn card(
    req: &RequestContext,
    group: &Group,
    title: Link,
    details: Vec<String>,
    action: &str,
) -> ProposalCard {
    ProposalCard {
        avatar: Some(Avatar::group(group.name())),
        title,
        details: [vec![req.words.foreign(group.name())], details].concat(),
        bar: None,
        chip: None,
        action: Some(req.t(action)),
    }
}

fn item_card(req: &RequestContext, item: &InboxItem<'_>) -> ProposalCard {
    let (words, Text { text, href, .. }) = (&req.words, subject(&req.words, item));
    let deadline = item
        .deadline(req.now())
        .map(|at| words.moment(at, req.now()));
    if let Topic::Matter(Matter::Vote(proposal)) = item.topic {
        let label = words.foreign(&proposal.view.title);
        let closes = deadline.map(|at| say!(words, "closes", at = at));
        let details = cards::stage(req, proposal).into_iter().chain(closes);
        return card(
            req,
            item.group,
            Link { label, href },
            details.collect(),
            "cast-vote",
        );
    }
    let label = words.term("need", item.topic.as_str());
    let until = deadline.map(|at| say!(words, "until", at = at));
    let details = [text].into_iter().chain(until).collect();
    card(
        req,
        item.group,
        Link { label, href },
        details,
        "inbox-review",
    )
}

/// Returns the offers of a place in a joint group, until somebody proposes to accept them.
fn invitations<'a>(
    req: &'a RequestContext,
    group: &'a Group,
) -> impl Iterator<Item = ProposalCard> {
    let is_proposed = move |above: &Group| {
        let pending = group.proposals().filter(|one| !one.view.status.is_final());
        let mut actions = pending.flat_map(|one| &one.content.actions);
        actions
            .any(|action| matches!(action, Action::Join { group, .. } if group == above.address()))
    };
    let offers = req.model.seats_of(group.address());
    let offers = offers.filter(move |(above, seat)| {
        seat.left_at.is_none() && seat.link == Some(LinkState::Offered) && !is_proposed(above)
    });
    offers.map(move |(above, _)| {
        let title = Link {
            label: say!(
                req.words,
                "inbox-invitation",
                group = req.words.foreign(above.name())
            ),
            href: paths::below(above.address(), "invitations"),
        };
        card(req, group, title, Vec::new(), "inbox-review")
    })
}

/// Returns an inbox item's subject, linked to the page where the member can deal with it.
pub(crate) fn subject(words: &Words, need: &InboxItem<'_>) -> Text {
    let group = need.group.address();
    let path = match (need.proposal(), need.topic) {
        (Some(one), _) => paths::proposal(group, one.view.proposal),
        (_, Topic::Matter(Matter::Notice(_))) => paths::below(group, "house"),
        (_, Topic::Matter(Matter::Nomination(_))) => paths::below(group, "roles"),
        _ => paths::seat(group, need.seat),
    };
    Text::link(words.foreign(&need.subject()), path)
}
