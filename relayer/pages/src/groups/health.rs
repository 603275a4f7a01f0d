//! The health page: whether a group reaches decisions, and how concentrated its power is.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use askama::Template;
use cosmwasm_std::{Coin, Uint128};
use folkmoot_api::charter::{Basis, ElectorateKind};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{
    Electorate, Outcome, Rule, SeatId, Seconds, Status, Tally, UNITS_PER_WEIGHT, early_outcome,
    outcome,
};
use folkmoot_words::{Words, least, say};

use crate::books::Payment;
use crate::money::{ledger, treasury};
use crate::proposals;
use crate::request::{Reply, RequestContext};
use crate::site::seat_summary::SeatSummary;
use crate::ui::{Facts, Page, Table, Text};

#[derive(Template)]
#[template(path = "screens/health.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    participation: [Table; 3],
    power: [Table; 2],
    /// The addresses of the largest payees.
    payees: Facts,
    money: [Table; 2],
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let liquidity = treasury::read_liquidity(req, group).await?;
    let mut page = Page::named(req, "health");
    let at_risk = group
        .unfinished()
        .filter(|proposal| is_near_deadlock(proposal, req.now()));
    let mut payees = Facts::default();
    let screen = Screen {
        req,
        participation: [
            proposals::list::table(&mut page, "deadlock", group, at_risk),
            months(&mut page, group),
            delays(&mut page, group),
        ],
        power: [
            majorities(&mut page, group),
            concentration(&mut page, group, &mut payees),
        ],
        payees,
        money: [
            treasury::liquidity(&mut page, group, &liquidity),
            treasury::calendar(&mut page, group),
        ],
    };
    page.has_verify_fold = !screen.payees.0.is_empty();
    page.screen(&screen);
    page.finish()
}

fn months(page: &mut Page<'_>, group: &Group) -> Table {
    let req = page.req;
    let words = &page.req.words;
    let receipts = group
        .decided_since(0)
        .rev()
        .filter_map(|proposal| proposal.receipt.as_ref());
    let (times, outcomes): (Vec<u64>, Vec<Outcome>) = receipts
        .map(|receipt| (receipt.decided_at, receipt.outcome))
        .unzip();
    // Months depend on the reader's time zone. A binary search finds each boundary without formatting every date.
    let mut months = Vec::new();
    let mut start = 0;
    while let Some(latest) = times.get(start) {
        let month = words.month(*latest);
        let end = start + 1 + times[start + 1..].partition_point(|at| words.month(*at) == month);
        months.push((month, &outcomes[start..end]));
        start = end;
    }
    page.table(
        "months",
        ["month", "decisions", "quorum-rate", "rejection-rate"],
        months,
        |(month, all)| {
            let rate = |is_it: fn(&&Outcome) -> bool| {
                share(
                    words,
                    all.iter().filter(is_it).count() as u128,
                    all.len() as u128,
                )
            };
            [
                req.month(&month),
                Text::of(all.len()),
                rate(|outcome| **outcome != Outcome::NoQuorum),
                rate(|outcome| matches!(outcome, Outcome::Rejected | Outcome::Blocked)),
            ]
        },
    )
}

/// Shows how few members could decide under each procedure.
fn majorities(page: &mut Page<'_>, group: &Group) -> Table {
    let req = page.req;
    let words = &req.words;
    let rounds = group
        .state
        .about
        .charter
        .charter
        .procedures
        .iter()
        .filter_map(|procedure| Some((procedure, procedure.round()?)));
    page.table(
        "fewest",
        ["procedure", "members", "fewest-quorum", "fewest-pass"],
        rounds,
        |(procedure, round)| {
            let weights = weights(req, group, &procedure.electorate);
            let [quorum, pass] =
                fewest(&round.rule, &weights).map(|count| count.map(Text::of).unwrap_or_default());
            [
                Text::from(words.foreign(&procedure.name))
                    .shown_as(words.preset_label(&procedure.name)),
                Text::of(weights.values().sum::<u32>()),
                quorum,
                pass,
            ]
        },
    )
}

/// Shows how long each of the group's results took to reach the joint group.
fn delays(page: &mut Page<'_>, group: &Group) -> Table {
    let req = page.req;
    let words = &page.req.words;
    let carried = group
        .rolled_up()
        .rev()
        .filter_map(|proposal| Some((proposal, proposal.view.roll_up.as_ref()?.at)));
    page.table(
        "delays",
        ["proposal", "when", "delay"],
        carried,
        |(mirror, at)| {
            let last = group
                .ballots(mirror)
                .iter()
                .map(|ballot| ballot.at)
                .max()
                .filter(|_| at < mirror.view.deadline);
            let delay = at.saturating_sub(last.unwrap_or(mirror.view.deadline));
            [
                req.proposal_link(group, mirror),
                req.instant(at),
                Text::from(words.time(Seconds(delay))).valued(delay.to_string()),
            ]
        },
    )
}

/// Whether a proposal is blocked, or is tied or short of its quorum in the last quarter of its voting period.
fn is_near_deadlock(proposal: &Proposal, now: u64) -> bool {
    if !crate::describe::status::has_tally(proposal) {
        return false;
    }
    let view = &proposal.view;
    let is_late =
        view.deadline.saturating_sub(now) <= view.deadline.saturating_sub(view.opened_at) / 4;
    match (
        view.status,
        outcome(&view.rule, &view.electorate, &view.tally),
    ) {
        (Status::Resolving { .. }, _) | (Status::Open, Outcome::Blocked) => true,
        (Status::Open, Outcome::NoQuorum) => is_late,
        (Status::Open, Outcome::Rejected) => {
            is_late && view.tally.weight.yes == view.tally.weight.no
        }
        _ => false,
    }
}

/// The number of seats that have each weight.
type Weights = BTreeMap<u64, u32>;

pub fn count_weights(all: impl IntoIterator<Item = u64>) -> Weights {
    let mut weights = Weights::new();
    for weight in all.into_iter().filter(|weight| *weight > 0) {
        *weights.entry(weight).or_default() += 1;
    }
    weights
}

/// Whether each voting member has one vote, so that the group's totals say all about the weights.
fn has_equal_votes(group: &Group) -> bool {
    let about = &group.state.about;
    let Electorate { weight, seats } = about.group.electorate;
    about.charter.charter.weighting.basis == Basis::Equal && weight == u64::from(seats)
}

fn seat_summary(req: &RequestContext, group: &Group) -> Arc<SeatSummary> {
    let on_chain = req.chain.groups.get(group.address());
    let summary = on_chain.map(|group| SeatSummary::of(&req.site, group));
    summary.unwrap_or_default()
}

fn weights(req: &RequestContext, group: &Group, electorate: &ElectorateKind) -> Weights {
    let about = &group.state.about;
    let seats = &group.state.seats;
    match electorate {
        ElectorateKind::CoreSeats if has_equal_votes(group) => {
            Weights::from([(1, about.group.electorate.seats)])
        }
        ElectorateKind::CoreSeats => seat_summary(req, group).weights.clone(),
        ElectorateKind::GroupSeats => count_weights(seats.held_by_groups().map(|seat| seat.weight)),
        ElectorateKind::Representatives => count_weights(about.representatives.iter().map(|_| 1)),
        ElectorateKind::Role(name) => {
            let roles = about.roles.iter().filter(|role| role.role.name == *name);
            count_weights(roles.flat_map(|role| &role.holders).map(|_| 1))
        }
    }
}

/// Returns the total weight of this many of the largest seats.
fn weight_of_largest(weights: &Weights, mut count: u32) -> u64 {
    let mut sum = 0_u64;
    for (weight, seats) in weights.iter().rev() {
        let taken = count.min(*seats);
        sum = sum.saturating_add(weight.saturating_mul(taken.into()));
        count -= taken;
    }
    sum
}

/// Returns the least count from 1 to `most` that is enough. Every greater count must be enough too.
fn least_count(most: u32, is_enough: impl Fn(u32) -> bool) -> Option<u32> {
    let holds = |count: u128| count > 0 && u32::try_from(count).is_ok_and(&is_enough);
    let count = holds(most.into()).then(|| least(most.into(), holds))?;
    count.try_into().ok()
}

/// Returns how many of the largest seats can reach the quorum, and how many can pass a proposal however the others
/// vote.
pub fn fewest(rule: &Rule, weights: &Weights) -> [Option<u32>; 2] {
    let seats = weights.values().sum();
    let electorate = Electorate {
        weight: weight_of_largest(weights, seats),
        seats,
    };
    let yes_from = |count: u32| {
        let mut tally = Tally {
            proposer_yes: true,
            ..Tally::default()
        };
        tally.seats.yes = count.into();
        tally.weight.yes = u128::from(weight_of_largest(weights, count)) * UNITS_PER_WEIGHT;
        tally
    };
    let so_far = |count| outcome(rule, &electorate, &yes_from(count));
    let passes = |count| match rule {
        Rule::Threshold(_) => early_outcome(rule, &electorate, &yes_from(count)) == Outcome::Passed,
        Rule::Consent(rule) => {
            so_far(count) == Outcome::Passed && seats - count <= rule.passes_over(seats)
        }
    };
    [
        least_count(seats, |count| so_far(count) != Outcome::NoQuorum),
        least_count(seats, passes),
    ]
}

/// Returns the first of the seats with the most votes, its votes, and those of all seats.
fn most_votes(req: &RequestContext, group: &Group) -> Option<(SeatId, u128, u128)> {
    if has_equal_votes(group) {
        let first = group.state.seats.held().find(|seat| seat.weight > 0)?;
        let all = group.state.about.group.electorate.weight;
        return Some((first.seat, 1, all.into()));
    }
    let summary = seat_summary(req, group);
    let (seat, most) = summary.heaviest?;
    let all = weight_of_largest(&summary.weights, u32::MAX);
    Some((seat, most.into(), all.into()))
}

/// Shows who has the largest share of the weight, roles, stakes and payments.
fn concentration(page: &mut Page<'_>, group: &Group, payees: &mut Facts) -> Table {
    let req = page.req;
    let words = &page.req.words;
    let state = &group.state;
    let of_seats = |what: String, parts: Vec<(SeatId, u128)>| {
        largest(parts).map(|(seat, part, all)| (what, req.member_cell(group, seat), part, all))
    };
    let holders = state
        .about
        .roles
        .iter()
        .flat_map(|role| &role.holders)
        .map(|holder| &holder.seat);
    let mut rows = vec![
        most_votes(req, group).map(|(seat, part, all)| {
            let what = say!(words, "col-weight");
            (what, req.member_cell(group, seat), part, all)
        }),
        of_seats(
            say!(words, "page-roles"),
            holders
                .chain(&state.about.representatives)
                .map(|seat| (*seat, 1))
                .collect(),
        ),
    ];
    for Coin { denom, .. } in state.treasury.sums.iter().map(|sum| &sum.balance) {
        let stakes = state.treasury.stakes.iter().filter_map(|(seat, stakes)| {
            let stake = stakes.iter().find(|stake| stake.denom == *denom)?;
            let share = stake.committed.as_ref().map(|part| part.share);
            let own = stake.free.saturating_add(share.unwrap_or_default());
            Some((*seat, own.u128()))
        });
        rows.push(of_seats(
            say!(words, "stakes-in", denom = words.denomination(denom)),
            stakes.collect(),
        ));
        let paid = group.history.movements.iter().filter(|movement| {
            // A payment from an allowance has no proposal.
            movement.coin.denom == *denom
                && (movement.proposal.is_some() || movement.cause == "coins_paid")
        });
        let paid = largest(paid.filter_map(|movement| {
            let amount = Uint128::try_from(movement.coin.amount).ok()?.u128();
            Some((Payee::at(req, group, &movement.other), amount))
        }));
        rows.push(paid.map(|(payee, part, all)| {
            let what = say!(words, "payments-in", denom = words.denomination(denom));
            let name = match payee {
                Payee::InBooks(name) => name.into(),
                Payee::Account(address) => {
                    payees.0.push((what.clone(), Text::code(address)));
                    let (_, name) = ledger::party(req, group, address);
                    req.address_link(group, address).shown_as(name)
                }
            };
            (what, name, part, all)
        }));
    }
    page.table(
        "concentration",
        ["what", "largest", "of-all"],
        rows.into_iter().flatten(),
        |(what, who, part, all)| [what.into(), who, share(words, part, all)],
    )
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Payee<'a> {
    /// Each payment from the books has an address of its own, so only the name tells whose payments belong together.
    InBooks(String),
    Account(&'a str),
}

impl<'a> Payee<'a> {
    fn at(req: &RequestContext, group: &Group, address: &'a str) -> Self {
        match Payment::find(req.services(), group, address) {
            Some(payment) => Self::InBooks(payment.payee.name(req.services(), group)),
            None => Self::Account(address),
        }
    }
}

fn share(words: &Words, part: u128, whole: u128) -> Text {
    Text::from(words.percentage(part, whole))
}

/// Sums the parts by key. Returns the key with the largest sum, that sum, and the total.
fn largest<K: Ord>(parts: impl IntoIterator<Item = (K, u128)>) -> Option<(K, u128, u128)> {
    let mut sums = BTreeMap::<K, u128>::new();
    let mut all = 0_u128;
    for (whose, part) in parts {
        sums.entry(whose)
            .and_modify(|sum| *sum = sum.saturating_add(part))
            .or_insert(part);
        all = all.saturating_add(part);
    }
    let (whose, sum) = sums.into_iter().min_by_key(|(_, sum)| Reverse(*sum))?;
    (all > 0).then_some((whose, sum, all))
}
