//! The section of the People tab with a group's committees, and a committee's own budget.

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_services::committees::{self, can_be_topped_up, has_ended, parent_of};
use folkmoot_words::say;

use crate::request::RequestContext;
use crate::ui::{Chip, Link, ProposalCard, Tone};

/// The most committees that are listed. The export of the group's links has them all.
const MAX_LISTED: usize = 20;

#[derive(Template)]
#[template(path = "components/committees.html")]
pub(crate) struct Committees {
    heading: String,
    cards: Vec<ProposalCard>,
    actions: Vec<Link>,
}

impl askama::filters::HtmlSafe for Committees {}

impl Committees {
    pub(crate) fn of(req: &RequestContext, group: &Group) -> Self {
        let now = req.now();
        let mut all: Vec<_> = committees::of(&req.chain, group).collect();
        all.sort_by_key(|committee| has_ended(committee, now));
        let kinds = [
            ("committee", parent_of(&req.chain, group).is_none()),
            (
                "top-up",
                group.joint_books().is_none()
                    && all.iter().any(|committee| can_be_topped_up(committee, now)),
            ),
        ];
        let offered = kinds
            .into_iter()
            .filter(|(_, applies)| *applies && !has_ended(group, now));
        Self {
            heading: req.t("committees"),
            cards: all
                .into_iter()
                .take(MAX_LISTED)
                .map(|committee| card(req, committee))
                .collect(),
            actions: offered
                .filter_map(|(kind, _)| req.offer(group, kind, &[]))
                .map(Link::from)
                .collect(),
        }
    }
}

/// Says whose money a committee spends, and how much is left.
pub(crate) fn own_budget(req: &RequestContext, committee: &Group) -> Option<String> {
    let parent = req.group_label(parent_of(&req.chain, committee)?);
    let budget = budget(req, committee)?;
    Some(say!(
        req.words,
        "committee-own-budget",
        budget = budget,
        group = parent
    ))
}

/// Says how much of a committee's budget is left. Once the rest has been returned, the budget is what was spent.
fn budget(req: &RequestContext, committee: &Group) -> Option<String> {
    let received = &committee.budget()?.received;
    let left = Coin::new(
        committee.common_fund(&received.denom),
        received.denom.as_str(),
    );
    let is_settled = has_ended(committee, req.now()) && left.amount.is_zero();
    let round_end = parent_of(&req.chain, committee)
        .and_then(|parent| committees::round_end(parent, committee, req.now()));
    let sums = say!(
        req.words,
        if is_settled {
            "committee-spent"
        } else {
            "committee-left"
        },
        left = req.words.money(&left),
        total = req.words.money(received)
    );
    Some(match round_end.filter(|_| !is_settled) {
        Some(end) => say!(
            req.words,
            "committee-until-round-ends",
            budget = sums,
            day = req.words.full_date(end)
        ),
        None => sums,
    })
}

fn card(req: &RequestContext, committee: &Group) -> ProposalCard {
    let now = req.now();
    let is_over = has_ended(committee, now);
    let end = committee
        .state
        .about
        .charter
        .charter
        .sunset
        .filter(|_| !is_over);
    let end = end.map(|at| say!(req.words, "until", at = req.words.day(at, now)));
    let summary = budget(req, committee).unwrap_or_else(|| req.t("relation-founded"));
    ProposalCard {
        avatar: Some(req.group_avatar(committee)),
        details: [summary].into_iter().chain(end).collect(),
        chip: is_over.then(|| Chip::new(req.t("committee-ended"), Tone::Neutral)),
        ..ProposalCard::new(req.group_link(committee.address()).into())
    }
}
