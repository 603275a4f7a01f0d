//! Describes one entry of the list of members.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::register::members::{Entry, MemberList};
use folkmoot_words::say;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Link, ProposalCard};

pub(super) fn path(group: &Group, number: SeatId) -> String {
    paths::below(group.address(), &format!("people/{number}"))
}

/// Says when a member joined the organisation, or else when the list first had her.
fn joined(req: &RequestContext, entry: &Entry<'_>) -> String {
    let words = &req.words;
    let day = match entry.member_since {
        // A day before 1970 has no Unix time.
        Some(day) => words
            .read_date(day)
            .map_or_else(|| day.to_owned(), |at| words.full_date(at)),
        None if entry.seat.is_none() => {
            return say!(
                words,
                "people-listed",
                day = words.day(entry.since, req.now())
            );
        }
        None => words.day(entry.since, req.now()),
    };
    say!(words, "member-joined", day = day)
}

/// A visitor who may not read the list gets the day on which the seat began.
pub(super) fn seat_joined(
    req: &RequestContext,
    list: Option<&MemberList<'_>>,
    seat: &SeatView,
) -> String {
    match list.and_then(|list| list.get(seat.seat)) {
        Some(entry) if entry.account == seat.seat => joined(req, &entry),
        _ => say!(
            req.words,
            "member-joined",
            day = req.words.day(seat.since, req.now())
        ),
    }
}

/// Returns short facts about somebody without a seat.
pub(super) fn facts(req: &RequestContext, entry: &Entry<'_>) -> Vec<String> {
    let words = &req.words;
    if !entry.is_member() {
        let left = entry
            .left_at
            .map(|at| say!(words, "member-left", day = words.day(at, req.now())));
        return left.into_iter().collect();
    }
    let notices = if entry.may_be_mailed() && req.site.outbox.is_enabled() {
        "people-by-email"
    } else {
        "people-on-paper"
    };
    let standing = if entry.is_voter() {
        req.t("people-votes-at-meetings")
    } else {
        words.term("standing", entry.standing.as_str())
    };
    vec![joined(req, entry), req.t(notices), standing]
}

pub(super) fn card(
    req: &RequestContext,
    group: &Group,
    list: &MemberList<'_>,
    entry: &Entry<'_>,
) -> ProposalCard {
    let label = list.label(&req.words, entry.number);
    ProposalCard {
        avatar: Some(Avatar::person(&label)),
        details: facts(req, entry),
        ..ProposalCard::new(Link {
            label,
            href: path(group, entry.number),
        })
    }
}
