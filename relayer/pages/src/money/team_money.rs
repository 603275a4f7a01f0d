//! The money of a team on another site, for its overseers. That site sends amounts and dates, but no names.

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_journal::{Group, Movement};
use folkmoot_words::say;

use super::{ledger, treasury};
use crate::describe::other_sites;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Page, Pager, StepChart, Text};

#[derive(Template)]
#[template(path = "screens/team_money.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    balance: String,
    whereabouts: String,
    chart: Option<StepChart>,
    entries: Vec<Entry>,
    pager: Pager,
}

struct Entry {
    reason: Text,
    day: String,
    is_incoming: bool,
    amount: String,
    balance: Option<String>,
}

pub(super) fn show(mut page: Page<'_>, team: &Group) -> Reply {
    let req = page.req;
    let denom = req.usual_denom(team);
    let mut balances: Vec<_> = treasury::sums(team)
        .into_iter()
        .map(|sum| sum.balance)
        .collect();
    balances.retain(|balance| !balance.amount.is_zero());
    if balances.is_empty() {
        balances.push(Coin::new(0_u128, &denom));
    }
    let (shown, pager) = page.paginate_lazily("movements", team.history.movements.iter().rev());
    let entries = shown
        .into_iter()
        .map(|movement| Entry::new(req, team, movement));
    page.screen(&Screen {
        req,
        balance: req
            .words
            .list(balances.iter().map(|balance| req.words.money(balance))),
        whereabouts: other_sites::whereabouts(req, team).unwrap_or_default(),
        chart: ledger::chart(req, team, &denom),
        entries: entries.collect(),
        pager,
    });
    page.finish()
}

impl Entry {
    fn new(req: &RequestContext, team: &Group, movement: &Movement) -> Self {
        let words = &req.words;
        let reason = match movement.proposal.and_then(|id| team.proposal(id)) {
            Some(proposal) => Text::link(
                req.proposal_title(team, proposal),
                paths::proposal(team.address(), proposal.view.proposal),
            ),
            None if movement.is_incoming => req.t("remote-money-in").into(),
            None => req.t("remote-money-out").into(),
        };
        let sign = if movement.is_incoming { '+' } else { '−' };
        let balance = movement.balance.map(|amount| {
            let amount = words.money(&Coin::new(amount, &movement.coin.denom));
            say!(words, "money-balance-after", amount = amount)
        });
        Self {
            reason,
            day: words.day(movement.at, req.now()),
            is_incoming: movement.is_incoming,
            amount: format!("{sign}{}", words.money(&movement.coin)),
            balance,
        }
    }
}
