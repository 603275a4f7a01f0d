//! One item of the inbox, and the ways to build it.

use folkmoot_journal::{Group, InboxItem, Matter, RecoveryNeed, Topic};
use folkmoot_words::{Words, say};

use crate::elections::status;
use crate::request::RequestContext;
use crate::ui::{Link, ProposalCard, Text};
use crate::views::cards;
use crate::{paths, recovery};

pub(crate) struct Item {
    pub(crate) kind: Kind,
    /// Stays the same for as long as the item exists, so that it is mailed only once.
    pub(crate) key: String,
    /// The address of the member's own group, even for an item of a joint group. Shared resources belong to none.
    pub(crate) group: Option<String>,
    /// When the item arose, in Unix seconds, if that is known.
    pub(crate) since: Option<u64>,
    /// The deadline, or the start of a booking or a meeting, in Unix seconds.
    pub(crate) until: u64,
    /// One line for mail and feeds. It never quotes a comment.
    pub(crate) headline: String,
    pub(crate) card: ProposalCard,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Vote,
    /// Anything else that needs an answer.
    Task,
    /// A reply, a mention, or a comment on the member's proposal.
    Comment,
    /// One of the member's own bookings, which needs nothing from them.
    Booking,
    /// A meeting that hasn't begun.
    Meeting,
    /// Something that happened lately and needs no answer, such as a joint result.
    Update,
}

impl Item {
    /// Builds an item that needs no answer. The link's label says what happened at the Unix time `at`.
    pub(crate) fn update(
        req: &RequestContext,
        group: &Group,
        key: String,
        link: Link,
        at: u64,
    ) -> Self {
        let name = req.words.foreign(group.name());
        Self {
            kind: Kind::Update,
            key,
            group: Some(group.address().to_owned()),
            since: Some(at),
            until: u64::MAX,
            headline: format!("{name}: {}", link.label),
            card: ProposalCard {
                avatar: Some(req.group_avatar(group)),
                details: vec![name, req.words.day(at, req.now())],
                ..ProposalCard::new(link)
            },
        }
    }

    /// Builds a task without a deadline. The link's label says what the member should do.
    pub(crate) fn titled_task(
        req: &RequestContext,
        group: &Group,
        key: String,
        link: Link,
    ) -> Self {
        let mut item = Self::update(req, group, key, link, req.now());
        item.kind = Kind::Task;
        item.since = None;
        item.card.details.truncate(1);
        item.card.action = Some(req.t("inbox-review"));
        item
    }

    /// Builds a task in a group. `what` names its kind, and `about` its subject.
    pub(crate) fn task(
        req: &RequestContext,
        group: &Group,
        what: &str,
        about: Link,
        deadline: Option<u64>,
    ) -> Self {
        let (words, name) = (&req.words, req.words.foreign(group.name()));
        let headline = say!(
            words,
            deadline.map_or("digest-line-open", |_| "digest-line"),
            group = name.as_str(),
            what = words.term("need", what),
            about = about.label.as_str(),
            at = deadline.map(|at| words.full_moment(at)).unwrap_or_default()
        );
        Self {
            kind: Kind::Task,
            key: format!("todo/{what}{}/{}", about.href, deadline.unwrap_or(0)),
            group: Some(group.address().to_owned()),
            since: None,
            until: deadline.unwrap_or(u64::MAX),
            headline,
            card: ProposalCard {
                avatar: Some(req.group_avatar(group)),
                details: vec![name],
                action: Some(req.t("inbox-review")),
                ..ProposalCard::new(about)
            },
        }
    }

    /// Builds a task without a deadline. `key` tells it from others that link to the same page.
    pub(crate) fn chore(
        req: &RequestContext,
        group: &Group,
        what: &str,
        key: &str,
        about: Link,
    ) -> Self {
        let mut item = Self::task(req, group, what, about, None);
        item.key = format!("{}/{key}", item.key);
        let about = std::mem::replace(&mut item.card.title.label, req.words.term("need", what));
        item.card.details.push(about);
        item
    }

    pub(super) fn on_chain(req: &RequestContext, need: &InboxItem<'_>) -> Self {
        let (words, deadline) = (&req.words, need.deadline(req.now()));
        let Text { text, href, .. } = subject(words, need);
        let label = match need.proposal() {
            Some(one) => text.replace(
                &words.foreign(&one.view.title),
                &req.proposal_title(need.group, one),
            ),
            None => text,
        };
        let about = Link { label, href };
        let mut item = Self::task(req, need.group, need.topic.as_str(), about, deadline);
        item.key = format!("{}/{}", item.key, need.subject());
        item.until = need.until;
        let (card, deadline) = (
            &mut item.card,
            deadline.map(|at| words.moment(at, req.now())),
        );
        if let Topic::Matter(Matter::Vote(proposal)) = need.topic {
            // The news announces a notice period but not its end, so such a vote is mailed like a task.
            item.kind = match proposal.formalities() {
                Some(found) if found.opens_at > proposal.view.opened_at => Kind::Task,
                _ => Kind::Vote,
            };
            card.title.label = req.proposal_title(need.group, proposal);
            card.details.extend(cards::stage(req, proposal));
            card.details.extend(status::kind(req, proposal));
            (card.details).extend(deadline.map(|at| say!(words, "closes", at = at)));
            card.action = Some(req.t("cast-vote"));
        } else {
            card.action = Some(req.t(match need.topic {
                Topic::Count(_) => "inbox-count",
                Topic::Candidacy(_) => "inbox-answer",
                Topic::KeyStep(_) => "wizard-continue",
                _ => "inbox-review",
            }));
            let what = words.term("need", need.topic.as_str());
            (card.details).push(std::mem::replace(&mut card.title.label, what));
            (card.details).extend(deadline.map(|at| say!(words, "until", at = at)));
        }
        item
    }
}

/// Returns an inbox item's subject, linked to the page where the member can deal with it.
pub(crate) fn subject(words: &Words, need: &InboxItem<'_>) -> Text {
    let group = need.group.address();
    let path = match (need.proposal(), need.topic) {
        (_, Topic::Count(one)) => format!("{}/count", paths::proposal(group, one.view.proposal)),
        (_, Topic::KeyStep(_)) => paths::below(group, "tellers"),
        (Some(one), _) => paths::proposal(group, one.view.proposal),
        (_, Topic::Matter(Matter::Notice(_))) => paths::below(group, "house"),
        (_, Topic::Matter(Matter::Nomination(_))) => paths::below(group, "roles"),
        (_, Topic::Recovery(RecoveryNeed::Complete(_))) => recovery::lost::PATH.to_owned(),
        _ => paths::seat(group, need.seat),
    };
    // A new key means nothing to a member. Their page has the details.
    let about = match (need.topic, need.group.state.seats.get(need.seat)) {
        (Topic::Recovery(_) | Topic::Approval(_) | Topic::Offer(_), Some(seat)) => {
            seat.name.clone()
        }
        _ => need.subject(),
    };
    Text::link(words.foreign(&about), path)
}
