//! Proposals as rows of a list.

use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_services::groups::state::Sources;
use folkmoot_services::groups::wording;
use folkmoot_words::say;

use super::{own_votes, status};
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Link, ProposalCard};

pub(crate) fn group_link(req: &RequestContext, group: &Group) -> Link {
    Link {
        label: req.words.foreign(group.name()),
        href: paths::group(group.address()),
    }
}

pub(crate) fn title_link(req: &RequestContext, group: &Group, proposal: &Proposal) -> Link {
    Link {
        label: req.proposal_title(group, proposal),
        href: paths::proposal(group.address(), proposal.view.proposal),
    }
}

/// Builds a row with the proposal's title and status, and the given details.
pub(crate) fn with_details(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    details: Vec<String>,
) -> ProposalCard {
    ProposalCard {
        details,
        chip: Some(status::chip(req, group, proposal)),
        ..ProposalCard::new(title_link(req, group, proposal))
    }
}

/// Builds the row for a list on the proposal's own group's pages.
pub(crate) fn proposal(req: &RequestContext, group: &Group, proposal: &Proposal) -> ProposalCard {
    let (words, view, now) = (&req.words, &proposal.view, req.now());
    let is_moot = status::is_moot(req, group, proposal);
    let own = req.seat_in(group);
    let is_waiting = own.is_some_and(|own| status::asks(req, group, proposal, own.seat));
    let when = match &proposal.receipt {
        _ if is_moot => words.day(view.opened_at, now),
        _ if status::is_voting(proposal) => {
            words.time_left(own_votes::deadline(req, group, proposal), now)
        }
        None if view.status == Status::Open => words.day(proposal.closes_at(), now),
        Some(receipt) => words.day(receipt.decided_at, now),
        None => words.day(view.opened_at, now),
    };
    let (voted, all) = (status::turnout(proposal), view.electorate.seats);
    let progress = match status::opens_at(proposal) {
        Some(at) => vec![say!(words, "opens", at = words.moment(at, now))],
        None => vec![say!(words, "count-voted", part = voted, all = all), when],
    };
    ProposalCard {
        avatar: None,
        title: title_link(req, group, proposal),
        details: wording::joint_stage(words, proposal)
            .into_iter()
            .chain(status::kind(&req.words, proposal))
            .chain(progress)
            .chain(Sources::of(req.services()).joint_progress(group, proposal))
            .collect(),
        bar: (status::meters(words, proposal).into_iter().next())
            .filter(|_| !status::is_stopped(proposal))
            .map(|meter| meter.bar),
        chip: (!is_waiting).then(|| status::chip(req, group, proposal)),
        action: is_waiting.then(|| req.t("cast-vote")),
    }
}

/// Builds the row for a list that has proposals of several groups.
pub(crate) fn proposal_with_group(
    req: &RequestContext,
    group: &Group,
    one: &Proposal,
) -> ProposalCard {
    let mut card = proposal(req, group, one);
    card.avatar = Some(req.group_avatar(group));
    card.details.insert(0, req.words.foreign(group.name()));
    card
}
