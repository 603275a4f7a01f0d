//! The figures of a group's treasury and their exports: balances, stakes, claims and upcoming payments.

use std::collections::BTreeSet;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::is_booked;
use folkmoot_api::msg::{ClaimView, Claimant, TreasurySum};
use folkmoot_journal::{Group, Treasury};
use folkmoot_services::books;
use folkmoot_words::say;

use crate::describe::spending::spending;
use crate::describe::status::deadline;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Page, Table, Text};

const LIQUIDITY: [&str; 5] = ["denomination", "free", "promised", "pools", "on-demand"];
const CALENDAR: [&str; 5] = ["month", "when", "what", "amount", "denomination"];
/// The most denominations to list that arrived only by plain transfers. Anybody can send a new one.
const MAX_TRANSFERRED: usize = 20;

/// An upcoming payment: its time, its reason and its amount.
type Due = (u64, Text, Coin);

/// Offers each of the treasury's tables for download.
pub(crate) async fn export(page: &mut Page<'_>, group: &Group) -> Result<(), Refusal> {
    let req = page.req;
    let words = &page.req.words;
    let columns = [
        "denomination",
        "balance",
        "common-fund",
        "pools",
        "free-stakes",
        "claims",
        "deposits",
    ];
    page.export("sums", columns, &sums(group), |sum| {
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
    // The figures take several queries, so they are read only for the download.
    if req.query_param("table") == "liquidity" {
        let liquidity = read_liquidity(req, group).await?;
        page.export("liquidity", LIQUIDITY, &liquidity, |row| {
            liquidity_row(req, group, row)
        });
    } else if !group.state.treasury.sums.is_empty() {
        page.offer_export("liquidity");
    }
    let due = upcoming(req, group);
    page.export("calendar", CALENDAR, due, |due| calendar_row(req, due));
    export_stakes(page, group);
    export_claims(page, group);
    Ok(())
}

/// Returns the contract's sums, and the denominations that arrived only by plain transfers.
pub(crate) fn sums(group: &Group) -> Vec<TreasurySum> {
    let mut sums = group.state.treasury.sums.clone();
    let listed: BTreeSet<&str> = (group.state.treasury.sums.iter())
        .map(|sum| &*sum.balance.denom)
        .collect();
    let latest = group
        .history
        .latest_movements()
        .filter(|movement| !listed.contains(movement.coin.denom.as_str()));
    let balances =
        latest.filter_map(|movement| Some(Coin::new(movement.balance?, &movement.coin.denom)));
    let balances = balances.filter(|balance| !balance.amount.is_zero());
    sums.extend(balances.take(MAX_TRANSFERRED).map(Treasury::transferred));
    sums
}

/// Returns the most that a new payment can be.
pub(crate) async fn available(
    req: &RequestContext,
    group: &Group,
    sum: &TreasurySum,
) -> Result<Coin, Refusal> {
    let denom = &sum.balance.denom;
    if is_booked(&sum.balance) {
        let available = Box::pin(books::available(req.services(), group, denom)).await?;
        return Ok(available.amount);
    }
    let waiting = books::waiting(group, denom).amount;
    Ok(Coin::new(
        sum.common_fund.amount.saturating_sub(waiting),
        denom,
    ))
}

/// The group's money in one denomination.
pub(crate) struct Liquidity<'g> {
    sum: &'g TreasurySum,
    available: Uint256,
}

pub(crate) async fn read_liquidity<'g>(
    req: &RequestContext,
    group: &'g Group,
) -> Result<Vec<Liquidity<'g>>, Refusal> {
    let mut liquidity = Vec::new();
    for sum in &group.state.treasury.sums {
        let available = available(req, group, sum).await?.amount;
        liquidity.push(Liquidity { sum, available });
    }
    Ok(liquidity)
}

/// Returns a table of the money that is free, and the money that is committed.
pub(crate) fn liquidity(page: &mut Page<'_>, group: &Group, rows: &[Liquidity<'_>]) -> Table {
    let req = page.req;
    page.table("liquidity", LIQUIDITY, rows, |row| {
        liquidity_row(req, group, row)
    })
}

fn liquidity_row(req: &RequestContext, group: &Group, liquidity: &Liquidity<'_>) -> [Text; 5] {
    let sum = liquidity.sum;
    let denom = sum.balance.denom.as_str();
    let promised = books::waiting(group, denom).amount;
    let owed = (sum.free_stakes.amount)
        .saturating_add(sum.claims.amount)
        .saturating_add(sum.deposits.amount);
    let [free, promised, pools, owed] = [liquidity.available, promised, sum.pools.amount, owed]
        .map(|amount| req.amount(&Coin::new(amount, denom)));
    [
        req.words.denomination(denom).into(),
        free,
        promised,
        pools,
        owed,
    ]
}

/// Returns a table of upcoming payments.
pub(crate) fn calendar(page: &mut Page<'_>, group: &Group) -> Table {
    let req = page.req;
    page.table("calendar", CALENDAR, upcoming(req, group), |due| {
        calendar_row(req, due)
    })
}

fn calendar_row(req: &RequestContext, (at, what, coin): Due) -> [Text; 5] {
    let month = req.words.month(at);
    let denom = req.words.denomination(&coin.denom);
    [
        req.month(&month),
        req.when(at),
        what,
        req.amount(&coin),
        denom.into(),
    ]
}

/// Returns the upcoming payments, earliest first.
pub(super) fn upcoming(req: &RequestContext, group: &Group) -> Vec<Due> {
    let words = &req.words;
    let treasury = &group.state.treasury;
    let mut due: Vec<Due> = Vec::new();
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
    for proposal in group.approved() {
        // A payment whose review hasn't begun has no date.
        if proposal.until() != deadline(proposal) {
            continue;
        }
        for ((denom, _), amount) in spending(&proposal.content.actions) {
            due.push((
                proposal.until().unwrap_or(req.now()),
                req.proposal_link(group, proposal),
                Coin::new(amount, denom),
            ));
        }
    }
    due.sort_by_key(|(at, ..)| *at);
    due
}

fn export_stakes(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let words = &page.req.words;
    let treasury = &group.state.treasury;
    page.export(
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
        |round| {
            let denom = words.denomination(&round.pool.denom).into();
            [
                Text::of(round.cycle),
                denom,
                req.instant(round.opened_at),
                req.when(round.ends_at),
                req.amount(&round.pledges),
                req.amount(&round.pool),
            ]
        },
    );
    let stakes = treasury
        .stakes
        .iter()
        .flat_map(|(seat, stakes)| stakes.iter().map(move |stake| (*seat, stake)));
    page.export(
        "stakes",
        ["member", "denomination", "free", "pledged", "share"],
        stakes,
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
}

fn export_claims(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let words = &page.req.words;
    let treasury = &group.state.treasury;
    page.export(
        "claims",
        ["member", "amount", "denomination", "address"],
        &treasury.claims,
        |claim| {
            let to = match &claim.pay_to {
                _ if is_booked(&claim.amount) => Text::default(),
                Some(address) => Text::code(address),
                None => req.action_link(group, "pay-out", &[]),
            };
            [
                claimant(req, group, &claim.claimant),
                req.amount(&claim.amount),
                words.denomination(&claim.amount.denom).into(),
                to,
            ]
        },
    );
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
