//! The part of the money screen that shows the funding round, the stakes that are waiting, and each member's money.

use askama::Template;
use cosmwasm_std::{Coin, Uint128, Uint256};
use folkmoot_api::books::denom;
use folkmoot_api::msg::StakeView;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::books::funding::{self, FundingRound, FundingSummary, WaitingStake};
use folkmoot_words::say;

use super::own::OwnCard;
use super::steps::waiting_form;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Bar, Buttons, Form, Link, Page, Pager};

#[derive(Template)]
#[template(path = "screens/funding.html")]
pub(crate) struct Funding<'a> {
    req: &'a RequestContext,
    round: Option<Round>,
    /// A sentence about the money for the next round, and the link that starts it.
    next_round: Option<(String, Option<Link>)>,
    waiting: Vec<Waiting<'a>>,
    waiting_pager: Pager,
    holders: Vec<Holder>,
    holders_pager: Pager,
    own: Option<OwnCard>,
}

impl askama::filters::HtmlSafe for Funding<'_> {}

struct Round {
    name: String,
    ends: String,
    bar: Bar,
    /// Each part's CSS class and description.
    key: Vec<(&'static str, String)>,
    about: String,
}

struct Waiting<'a> {
    heading: String,
    note: String,
    is_own_task: bool,
    form: Option<Form<'a>>,
    buttons: Buttons,
}

struct Holder {
    avatar: Avatar,
    name: String,
    detail: String,
    amount: String,
}

impl<'a> Funding<'a> {
    /// Returns `None` if no member has money in the books, or the visitor may not read them.
    pub(crate) async fn new(page: &mut Page<'a>, group: &Group) -> Option<Self> {
        let req = page.req;
        let summary = funding::summary(req.services(), group).ok()?;
        let treasury = &group.state.treasury;
        if treasury.stakes.is_empty() && summary.waiting.is_empty() && summary.round.is_none() {
            return None;
        }
        let own = funding::own_money(req.services(), group.address())
            .await
            .ok();
        let denom = denom(&summary.currency);
        let stakes = treasury.stakes.iter().filter_map(|(seat, stakes)| {
            Some((*seat, stakes.iter().find(|stake| stake.denom == denom)?))
        });
        let (holders, holders_pager) = page.paginate_lazily("members-money", stakes);
        let own = own.filter(|own| {
            !own.total().is_zero() || !own.waiting.is_zero() || own.in_round.is_some()
        });
        let (waiting, waiting_pager) =
            page.paginate_cards("waiting-stakes", summary.waiting.iter().collect::<Vec<_>>());
        Some(Self {
            req,
            round: summary
                .round
                .as_ref()
                .map(|round| Round::new(req, round, &denom)),
            next_round: next_round(req, group, &summary, &denom),
            waiting: waiting
                .into_iter()
                .map(|stake| Waiting::new(req, group, stake))
                .collect(),
            waiting_pager,
            holders: holders
                .into_iter()
                .map(|(seat, stake)| Holder::new(req, group, seat, stake))
                .collect(),
            holders_pager,
            own: own.map(|own| OwnCard::new(req, group, &own)),
        })
    }
}

fn next_round(
    req: &RequestContext,
    group: &Group,
    summary: &FundingSummary,
    denom: &str,
) -> Option<(String, Option<Link>)> {
    let waiting = summary
        .waiting
        .iter()
        .filter(|stake| stake.joins_round && stake.money.currency == summary.currency);
    let total = waiting.fold(summary.next_round, |sum, stake| {
        sum.saturating_add(stake.commit)
    });
    let amount = req.words.money(&Coin::new(total, denom));
    let href = paths::below(group.address(), "funding/round");
    let link = summary
        .may_start_round
        .then(|| req.nav_link("page-funding-round", href));
    (!total.is_zero()).then(|| (say!(req.words, "funding-next-round", amount = amount), link))
}

impl Round {
    fn new(req: &RequestContext, round: &FundingRound, denom: &str) -> Self {
        let words = &req.words;
        let money = |amount: Uint256| words.money(&Coin::new(amount, denom));
        let units = |amount: Uint256| Uint128::try_from(amount).unwrap_or(Uint128::MAX).u128();
        let mut key = vec![(
            "yes",
            say!(words, "funding-spent", amount = money(round.spent)),
        )];
        if !round.approved.is_zero() {
            key.push((
                "abstain",
                say!(words, "funding-approved", amount = money(round.approved)),
            ));
        }
        let parts = [
            ("yes", units(round.spent)),
            ("abstain", units(round.approved)),
        ];
        Self {
            name: say!(words, "budget-of-cycle", cycle = round.number),
            ends: say!(
                words,
                "funding-ends",
                day = words.day(round.ends_at, req.now())
            ),
            bar: Bar::new(&parts, units(round.committed)),
            key,
            about: say!(
                words,
                "funding-of-committed",
                amount = money(round.committed)
            ),
        }
    }
}

impl<'a> Waiting<'a> {
    fn new(req: &'a RequestContext, group: &Group, stake: &WaitingStake) -> Self {
        let address = group.address();
        let member = stake.member.to_string();
        let accept = paths::with(
            &paths::below(address, "funding/accept"),
            &[("member", &member)],
        );
        let links = [
            (stake.may_propose && stake.needs_decision)
                .then(|| req.link("books-put-to-vote", accept)),
            stake
                .proposal
                .map(|id| req.link("to-the-proposal", paths::proposal(address, id))),
        ];
        Self {
            heading: stake.heading.clone(),
            note: stake.note.clone(),
            is_own_task: stake.may_confirm && stake.proposal.is_none(),
            form: waiting_form(req, group, stake),
            buttons: Buttons::new(links.into_iter().flatten()),
        }
    }
}

impl Holder {
    fn new(req: &RequestContext, group: &Group, seat: SeatId, stake: &StakeView) -> Self {
        let words = &req.words;
        let money = |amount: Uint128| words.money(&Coin::new(amount, &stake.denom));
        let committed = stake
            .committed
            .as_ref()
            .map(|part| part.pledge)
            .unwrap_or_default();
        let parts = [
            ("funding-part-committed", committed),
            ("funding-part-next", stake.pledged),
            (
                "funding-part-free",
                stake.free.saturating_sub(stake.pledged),
            ),
        ];
        let parts = parts.into_iter().filter(|(_, amount)| !amount.is_zero());
        let parts = parts.map(|(key, amount)| say!(words, key, amount = money(amount)));
        let (avatar, link) = req.person(group, seat);
        Self {
            avatar,
            name: link.label,
            detail: parts.collect::<Vec<_>>().join(" · "),
            amount: money(stake.free.saturating_add(committed)),
        }
    }
}
