//! The claims that no contract records: those that a site of release 0.1.2 has sent, and a refund from a site that is silent.

use cosmwasm_std::{Coin, Uint128};
use folkmoot_api::accounts::Exit;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::{Group, LateClaim};
use folkmoot_words::say;

use super::load::preview;
use super::parts;
use crate::base::context::Context;
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::Transfers;
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::access::is_running;
use crate::books::common::custody::{bank_of, is_same};
use crate::books::common::names::quoted;
use crate::books::history::amounts::units;
use crate::books::history::key::{CLAIM, Key};
use crate::books::history::periods;
use crate::books::ledger::records::Income;
use crate::books::obligations::obligation::Obligation;

/// How long the venture's site has to answer a departure, in seconds.
const ANSWER_TIME: u64 = 86_400;

pub(crate) fn of<'a>(
    cx: Context<'a>,
    venture: &'a Group,
    transfers: &Transfers,
) -> Vec<Obligation<'a>> {
    let mut all: Vec<_> = of_leaver(cx, venture, transfers).into_iter().collect();
    let old_site = venture.remote().filter(|remote| remote.balances.is_none());
    for claim in old_site.into_iter().flat_map(|remote| &remote.claims) {
        all.push(to_late_money(cx, venture, claim, transfers));
    }
    all
}

fn key_of(claim: &LateClaim) -> String {
    let key = Key {
        payee: &claim.creditor,
        height: claim.height,
        proposal: None,
        amount: claim.amount.amount,
        suffix: Some(&claim.suffix),
    };
    key.to_string()
}

fn to_late_money<'a>(
    cx: Context<'a>,
    venture: &'a Group,
    claim: &LateClaim,
    transfers: &Transfers,
) -> Obligation<'a> {
    let words = cx.words;
    let mut new = Obligation::new(
        ObligationKind::Claim,
        venture,
        key_of(claim),
        claim.amount.clone(),
        claim.at,
    );
    let is_own_cost = claim.debtor == claim.creditor;
    let mut entries = venture.history.entries().iter();
    let bill = entries.find(|recorded| {
        recorded.height == claim.height
            && recorded.entry.amount == claim.whole
            && periods::of_late_cost(venture, recorded).is_some()
    });
    let message = if is_own_cost {
        "parts-cost-of-holder"
    } else if claim.suffix.contains("settlement") {
        "parts-claim-deficit"
    } else if bill.is_some() {
        "parts-claim-bill"
    } else if claim.is_disputed {
        "parts-claim-disputed"
    } else {
        "parts-claim-late"
    };
    let mut sentences = vec![say!(
        words,
        message,
        venture = quoted(cx, venture),
        amount = words.money(&claim.whole)
    )];
    if let Some(record) =
        bill.and_then(|bill| Income::find(cx, venture, &bill.entry.reference, &claim.whole))
    {
        sentences.extend(record.in_words(cx, venture, &claim.whole.denom));
    }
    new.explanation = Some(sentences.join(" "));
    for (role, address) in [(Role::Payer, &claim.debtor), (Role::Payee, &claim.creditor)] {
        // A former partner's site doesn't know the groups that joined later.
        let Some(group) = cx.chain.group(address) else {
            continue;
        };
        let bank = bank_of(cx.chain, group);
        let stored = match role {
            Role::Payer => transfers.side(&new.key, ""),
            Role::Payee => transfers.side(&new.key, bank.address()),
        };
        let mut side = Side::new(cx, role, (group, bank), units(&claim.amount), stored);
        side.booked = 0;
        if is_own_cost {
            // Nobody is owed anything. The books need only follow the bank, unless the treasurer takes the line back.
            side.imply(venture, &new.key, side.due, claim.at);
            side.due = side.paid();
            side.is_ended = true;
            new.sides.push(side);
            break;
        }
        new.sides.push(side);
    }
    new
}

/// The refund of this site's group, which a venture's site should have reported by now.
pub(crate) struct LastKnownRefund<'a> {
    leaver: &'a Group,
    pub(crate) amount: Coin,
    left_at: u64,
}

pub(crate) fn last_known_refund<'a>(
    cx: Context<'a>,
    venture: &Group,
) -> Option<LastKnownRefund<'a>> {
    let books = venture.joint_books().filter(|_| is_running(venture))?;
    let proxy = cx.chain.proxy(venture.address())?;
    let leaver = cx.chain.group(&proxy.own().group)?;
    let mut requests = proxy.requests.iter();
    let farewell = requests.find(|request| matches!(request.message, ExecuteMsg::Unlink { .. }))?;
    let waiting = venture
        .accounts()
        .into_iter()
        .flat_map(|accounts| &accounts.waiting);
    let due_at = waiting
        .filter_map(|period| period.settles_at(books))
        .fold(farewell.at, u64::max);
    if !cx.has_reached(due_at.saturating_add(ANSWER_TIME)) {
        return None;
    }
    let refund = parts::fair_refund(venture, &preview(cx, venture), leaver.address(), Exit::Left);
    (refund > Uint128::zero()).then(|| LastKnownRefund {
        leaver,
        amount: books.coin(refund.u128()),
        left_at: farewell.at,
    })
}

fn of_leaver<'a>(
    cx: Context<'a>,
    venture: &'a Group,
    transfers: &Transfers,
) -> Option<Obligation<'a>> {
    let LastKnownRefund {
        leaver,
        amount,
        left_at,
    } = last_known_refund(cx, venture)?;
    let bank = bank_of(cx.chain, leaver);
    let key = Key {
        payee: leaver.address(),
        height: 0,
        proposal: None,
        amount: amount.amount,
        suffix: Some(CLAIM),
    };
    // The account holder needs no transfer, but its own books lack the amount.
    let (due, booked, message) = if is_same(bank, bank_of(cx.chain, venture)) {
        (0, -units(&amount), "parts-claim-of-holder")
    } else {
        (units(&amount), 0, "transfer-is-claim")
    };
    let mut claim = Obligation::new(
        ObligationKind::Claim,
        venture,
        key.to_string(),
        amount,
        left_at,
    );
    let mut side = Side::new(
        cx,
        Role::Payee,
        (leaver, bank),
        due,
        transfers.side(&claim.key, bank.address()),
    );
    side.booked = booked;
    claim.sides.push(side);
    claim.explanation = Some(say!(cx.words, message));
    Some(claim)
}
