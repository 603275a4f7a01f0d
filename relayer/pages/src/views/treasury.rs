//! The treasury page: balances, stakes, claims, past movements and upcoming payments.

use std::collections::BTreeSet;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::msg::{ClaimView, Claimant, TreasurySum};
use folkmoot_journal::{Group, Movement, Treasury};
use folkmoot_rules::Outcome;
use folkmoot_words::say;

use super::content::spending;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Block, Figure, Page, Text};

/// The most denominations that get a chart.
const MAX_CHARTS: usize = 3;
/// The most denominations to list that arrived only by plain transfers. Anybody can send a new one.
const MAX_TRANSFERRED: usize = 20;

pub(crate) fn show(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let treasury = &group.state.treasury;
    let mut page = Page::named(req, "treasury");
    page.warn_if_frozen(group);
    page.text(say!(words, "how-to-give", address = group.address()));
    let has_stake = req
        .seat_in(group)
        .is_some_and(|own| treasury.stakes.contains_key(&own.seat));
    let own = ["pledge", "take-stake"]
        .into_iter()
        .filter(|_| has_stake)
        .map(|kind| req.action_link(group, kind, &[]));
    page.buttons(
        ["spend", "spend-several"]
            .map(|kind| req.propose_link(group, kind, &[]))
            .into_iter()
            .chain(["contribute", "stake"].map(|kind| req.action_link(group, kind, &[])))
            .chain(own)
            .chain([req.link("page-dues", paths::below(group.address(), "dues"))]),
    );
    let columns = [
        "denomination",
        "balance",
        "common-fund",
        "pools",
        "free-stakes",
        "claims",
        "deposits",
    ];
    page.table("sums", columns, &sums(group), |sum| {
        let parts = [
            &sum.balance,
            &sum.common_fund,
            &sum.pools,
            &sum.free_stakes,
            &sum.claims,
            &sum.deposits,
        ];
        let [balance, common, pools, stakes, claims, deposits] = parts.map(|part| req.amount(part));
        [
            words.denomination(&sum.balance.denom).into(),
            balance,
            common,
            pools,
            stakes,
            claims,
            deposits,
        ]
    });
    liquidity(&mut page, group);
    super::budgets::table(&mut page, group);
    calendar(&mut page, group);
    stakes(&mut page, group);
    movements(&mut page, group);
    page.finish()
}

/// Returns the contract's sums, and the denominations that arrived only by plain transfers.
pub(super) fn sums(group: &Group) -> Vec<TreasurySum> {
    let mut sums = group.state.treasury.sums.clone();
    let mut listed: BTreeSet<&str> = (group.state.treasury.sums.iter())
        .map(|sum| &*sum.balance.denom)
        .collect();
    let latest = group
        .history
        .movements
        .iter()
        .rev()
        .filter(|one| listed.insert(&one.coin.denom));
    let balances = latest.filter_map(|one| Some(Coin::new(one.balance?, &one.coin.denom)));
    let balances = balances.filter(|balance| !balance.amount.is_zero());
    sums.extend(balances.take(MAX_TRANSFERRED).map(Treasury::transferred));
    sums
}

/// Shows how much of the common fund is committed to proposals that have passed but haven't been executed.
pub(super) fn liquidity(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let pending = group
        .proposals()
        .filter(|one| one.view.outcome == Outcome::Passed && !one.view.status.is_final());
    let promised = spending(pending.flat_map(|one| &one.content.actions));
    page.table(
        "liquidity",
        ["denomination", "free", "promised", "pools", "on-demand"],
        &group.state.treasury.sums,
        |sum| {
            let denom = sum.balance.denom.as_str();
            let promised = promised.get(&(denom, None)).copied().unwrap_or_default();
            let owed = sum
                .free_stakes
                .amount
                .saturating_add(sum.claims.amount)
                .saturating_add(sum.deposits.amount);
            let amounts = [
                sum.common_fund.amount.saturating_sub(promised),
                promised,
                sum.pools.amount,
                owed,
            ];
            let [free, promised, pools, owed] =
                amounts.map(|amount| req.amount(&Coin::new(amount, denom)));
            [
                req.words.denomination(denom).into(),
                free,
                promised,
                pools,
                owed,
            ]
        },
    );
}

/// Lists upcoming payments by date.
pub(super) fn calendar(page: &mut Page<'_>, group: &Group) {
    let (req, words, treasury) = (page.req, &page.req.words, &group.state.treasury);
    let mut due: Vec<(u64, Text, Coin)> = Vec::new();
    for cycle in treasury.cycles.iter().filter(|cycle| !cycle.ended) {
        due.push((
            cycle.ends_at,
            say!(words, "cycle-ends", cycle = cycle.cycle).into(),
            cycle.pool.clone(),
        ));
    }
    for (seat, stakes) in treasury.stakes.iter().filter(|(seat, _)| {
        group
            .state
            .seats
            .get(**seat)
            .is_some_and(|seat| seat.left_at.is_some())
    }) {
        for (denom, part) in stakes
            .iter()
            .filter_map(|stake| Some((&stake.denom, stake.committed.as_ref()?)))
        {
            due.push((
                part.ends_at,
                say!(words, "exit-share", seat = words.seat(*seat)).into(),
                Coin::new(part.share, denom),
            ));
        }
    }
    for one in group
        .proposals()
        .filter(|one| one.view.outcome == Outcome::Passed && !one.view.status.is_final())
    {
        for ((denom, _), amount) in spending(&one.content.actions) {
            due.push((
                one.until().unwrap_or(req.now()),
                req.proposal_link(group, one),
                Coin::new(amount, denom),
            ));
        }
    }
    due.sort_by_key(|(at, ..)| *at);
    page.table(
        "calendar",
        ["month", "when", "what", "amount", "denomination"],
        due,
        |(at, what, coin)| {
            [
                words.month(at).into(),
                req.when(at),
                what,
                req.amount(&coin),
                words.denomination(&coin.denom).into(),
            ]
        },
    );
}

fn stakes(page: &mut Page<'_>, group: &Group) {
    let (req, words, treasury) = (page.req, &page.req.words, &group.state.treasury);
    page.table(
        "cycles",
        [
            "cycle",
            "denomination",
            "since",
            "until",
            "pledged",
            "pools",
        ],
        treasury.cycles.iter().rev(),
        |one| {
            let denom = words.denomination(&one.pool.denom).into();
            [
                Text::of(one.cycle),
                denom,
                req.instant(one.opened_at),
                req.when(one.ends_at),
                req.amount(&one.pledges),
                req.amount(&one.pool),
            ]
        },
    );
    let stakes = treasury
        .stakes
        .iter()
        .flat_map(|(seat, stakes)| stakes.iter().map(move |stake| (*seat, stake)));
    page.table(
        "stakes",
        ["member", "denomination", "free", "pledged", "share"],
        stakes.clone(),
        |(seat, stake)| {
            let share = stake
                .committed
                .as_ref()
                .map(|part| part.share)
                .unwrap_or_default();
            let [free, pledged, share] = [stake.free, stake.pledged, share]
                .map(|amount| req.amount(&Coin::new(amount, &stake.denom)));
            [
                req.seat_link(group, seat),
                words.denomination(&stake.denom).into(),
                free,
                pledged,
                share,
            ]
        },
    );
    let has_ended = stakes
        .filter_map(|(_, stake)| stake.committed.as_ref())
        .any(|part| part.ends_at <= req.now());
    page.buttons(has_ended.then(|| req.action_link(group, "settle", &[])));
    claims(page, group);
}

/// Lists what the group owes.
fn claims(page: &mut Page<'_>, group: &Group) {
    let (req, words, treasury) = (page.req, &page.req.words, &group.state.treasury);
    page.table(
        "claims",
        ["member", "amount", "denomination", "address"],
        &treasury.claims,
        |claim| {
            let to = claim
                .pay_to
                .as_ref()
                .map_or_else(|| req.action_link(group, "pay-out", &[]), Text::code);
            [
                claimant(req, group, &claim.claimant),
                req.amount(&claim.amount),
                words.denomination(&claim.amount.denom).into(),
                to,
            ]
        },
    );
    let can_pay = treasury
        .claims
        .iter()
        .any(|claim| is_payable(req, group, claim));
    page.buttons(can_pay.then(|| req.action_link(group, "pay-claim", &[])));
}

/// The contract refuses to pay a frozen seat, whoever asks.
pub(crate) fn is_payable(req: &RequestContext, group: &Group, claim: &ClaimView) -> bool {
    !matches!(claim.claimant, Claimant::Seat(seat) if group.is_frozen(seat, req.now()))
}

pub(crate) fn claimant(req: &RequestContext, group: &Group, claimant: &Claimant) -> Text {
    match claimant {
        Claimant::Seat(seat) => req.seat_link(group, *seat),
        Claimant::Address(address) => req.address_link(group, address),
    }
}

fn movements(page: &mut Page<'_>, group: &Group) {
    let (req, words, history) = (page.req, &page.req.words, &group.history);
    if let Some(height) = history.missing_to {
        page.warning(say!(words, "history-missing", height = height));
    }
    if history
        .movements
        .iter()
        .any(|one| one.cause == Movement::UNEXPLAINED)
    {
        page.warning(say!(words, "history-unexplained"));
    }
    let columns = ["when", "who", "why", "in", "out", "balance", "denomination"];
    page.table(
        "movements",
        columns,
        history.movements.iter().rev(),
        |one| {
            let cause = if words.knows(&format!("cause-{}", one.cause)) {
                &one.cause
            } else {
                "transfer"
            };
            let proposal = one.proposal.and_then(|id| group.proposal(id));
            let amount = |is_it: bool| {
                if is_it {
                    req.amount(&one.coin)
                } else {
                    Text::default()
                }
            };
            [
                req.instant(one.at),
                req.address_link(group, &one.other),
                proposal.map_or_else(
                    || words.term("cause", cause).into(),
                    |proposal| req.proposal_link(group, proposal),
                ),
                amount(one.is_incoming),
                amount(!one.is_incoming),
                one.balance
                    .map(|amount| req.amount(&Coin::new(amount, &one.coin.denom)))
                    .unwrap_or_default(),
                words.denomination(&one.coin.denom).into(),
            ]
        },
    );
    charts(page, group);
}

/// Charts balances over time, if the history of movements is complete.
fn charts(page: &mut Page<'_>, group: &Group) {
    let (req, words, history) = (page.req, &page.req.words, &group.history);
    let charted = group
        .state
        .treasury
        .sums
        .iter()
        .take(MAX_CHARTS)
        .filter(|_| history.missing_to.is_none());
    for denom in charted
        .map(|sum| &sum.balance.denom)
        .collect::<BTreeSet<_>>()
    {
        let own = history
            .movements
            .iter()
            .filter(|one| one.coin.denom == *denom);
        let levels: Vec<(u64, Uint256)> =
            own.filter_map(|one| Some((one.at, one.balance?))).collect();
        if let Some(((since, _), highest)) = levels
            .first()
            .zip(levels.iter().map(|(_, level)| *level).max())
        {
            let caption = say!(
                words,
                "balance-chart",
                since = words.instant(*since),
                highest = words.coin(&Coin::new(highest, denom))
            );
            let levels: Vec<_> = levels
                .iter()
                .map(|(at, level)| (*at, level.to_string().parse().unwrap_or_default()))
                .collect();
            page.add(Block::Figure(Figure::steps(caption, &levels, req.now())));
        }
    }
}
