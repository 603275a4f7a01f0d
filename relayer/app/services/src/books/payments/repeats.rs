//! Points out a request that has the receipt of another one, or its payee and amount. Neither is a reason to refuse it.

use std::collections::HashSet;

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_journal::{Group, Movement};
use folkmoot_words::say;
use sha2::{Digest, Sha256};

use crate::base::context::Context;
use crate::base::register::members;
use crate::books::common::names::quoted;
use crate::books::history::key::key;
use crate::books::history::movements::{self, REPEAT_WINDOW, is_payment, positioned};
use crate::books::ledger::cancellable::is_cancelled;
use crate::books::ledger::records::{Party, Payment};
use crate::signing::deciding::offices;

/// How many of the latest movements are searched, so that a page costs the same in a group of any age.
const MAX_MOVEMENTS: usize = 1_000;

pub(crate) fn digest(receipt: &[u8]) -> String {
    hex::encode(&Sha256::digest(receipt)[..16])
}

/// An open request, or an approved payment.
struct Request {
    receipt_digest: Option<String>,
    /// The same for every request to one member, supplier or group.
    payee_key: String,
    payee: Payee,
    /// The payment's index among the movements, once it has been approved.
    index: Option<usize>,
    /// When it was approved, in Unix seconds. It is now for an open request.
    at: u64,
    description: String,
    amount: Coin,
}

enum Payee {
    Party(Party),
    /// Has the group's name, ready for a sentence.
    Group(String),
}

impl Request {
    /// Returns `None` for a write-off, and for money that a partner puts into its venture.
    fn of(cx: Context<'_>, group: &Group, address: &str, amount: &Coin) -> Option<Self> {
        let mut request = Self {
            receipt_digest: None,
            payee_key: address.to_owned(),
            payee: Payee::Group(String::new()),
            index: None,
            at: cx.now(),
            description: String::new(),
            amount: amount.clone(),
        };
        if let Some(payee) = cx.chain.group(address) {
            request.payee = Payee::Group(quoted(cx, payee));
            return payee.joint_books().is_none().then_some(request);
        }
        let payment = Payment::find(cx, group, address).filter(|payment| !payment.is_write_off)?;
        request.payee_key = party_key(cx, group, &payment.payee);
        request.payee = Payee::Party(payment.payee);
        request.receipt_digest = payment.receipt_digest;
        request.description = payment.description;
        Some(request)
    }

    fn receipt_warning(&self, cx: Context<'_>) -> String {
        say!(
            cx.words,
            self.index
                .map_or("receipt-repeated-open", |_| "receipt-repeated"),
            title = cx.words.quoted(&self.description),
            amount = cx.words.money(&self.amount)
        )
    }

    /// `others` are the earlier payments, oldest first, and then the open requests.
    fn warning(&self, cx: Context<'_>, group: &Group, others: &[Self]) -> Option<String> {
        let has_same_receipt = |other: &&Self| {
            self.receipt_digest.is_some() && other.receipt_digest == self.receipt_digest
        };
        if let Some(other) = others.iter().find(has_same_receipt) {
            return Some(other.receipt_warning(cx));
        }
        let other = others.iter().rfind(|other| {
            other.payee_key == self.payee_key
                && other.amount == self.amount
                && other.at.saturating_add(REPEAT_WINDOW) > self.at
        })?;
        let payee = match &other.payee {
            Payee::Party(party) => party.name(cx, group),
            Payee::Group(name) => name.clone(),
        };
        let amount = cx.words.money(&other.amount);
        Some(match other.index {
            Some(_) => say!(
                cx.words,
                "payment-repeated",
                payee = payee,
                amount = amount,
                day = cx.words.full_date(other.at)
            ),
            None => say!(
                cx.words,
                "payment-repeated-open",
                payee = payee,
                amount = amount
            ),
        })
    }
}

/// Returns a key that is the same for each of a group's payments to one member, supplier, group or account.
pub(super) fn payee_key(cx: Context<'_>, group: &Group, address: &str) -> String {
    let payment = Payment::find(cx, group, address);
    payment.map_or_else(
        || address.to_owned(),
        |payment| party_key(cx, group, &payment.payee),
    )
}

fn party_key(cx: Context<'_>, group: &Group, party: &Party) -> String {
    match party {
        Party::Member(number) => members::account(cx, group, *number).to_string(),
        other => name_key(&other.plain_name(cx, group)),
    }
}

/// Ignores the case, the spaces and the punctuation of a name.
fn name_key(name: &str) -> String {
    let letters = name.chars().filter(|letter| letter.is_alphanumeric());
    format!("name {}", letters.collect::<String>().to_lowercase())
}

/// A group's latest approved payments, oldest first.
pub(crate) struct Approved(Vec<Request>);

impl Approved {
    /// `cancelled` has the keys of the payments that their payees have cancelled.
    pub(crate) fn of(cx: Context<'_>, group: &Group, cancelled: &HashSet<String>) -> Self {
        let count = movements::count(group);
        let latest = count.saturating_sub(MAX_MOVEMENTS)..count;
        let payments = positioned(group, latest).filter(|(movement, _)| {
            is_payment(movement) && movement.cause != Movement::PARTNER_SETTLED
        });
        let requests = payments.filter_map(|(payment, position)| {
            let mut found = Request::of(cx, group, &payment.other, &payment.coin)?;
            found.index = Some(position.index);
            found.at = payment.at;
            let is_void =
                cancelled.contains(&key(payment, position)) || is_cancelled(cx, group, position);
            (!is_void).then_some(found)
        });
        Self(requests.collect())
    }

    /// Warns if the payment with this index repeats an earlier one.
    pub(crate) fn warning(&self, cx: Context<'_>, group: &Group, index: usize) -> Option<String> {
        let found = self
            .0
            .binary_search_by_key(&Some(index), |payment| payment.index);
        let place = found.ok()?;
        self.0[place].warning(cx, group, &self.0[..place])
    }
}

/// Returns the approved payments and the open requests, except for one action of an open proposal.
fn all_except(cx: Context<'_>, group: &Group, own: Option<&Action>) -> Vec<Request> {
    let Approved(mut all) = Approved::of(cx, group, &HashSet::new());
    let actions = offices::pending(group).flat_map(|proposal| &proposal.content.actions);
    let mut actions: Vec<_> = actions.collect();
    // Two proposals can pay one record, so only one copy is the request itself.
    if let Some(place) = actions.iter().position(|action| Some(*action) == own) {
        actions.remove(place);
    }
    all.extend(actions.into_iter().filter_map(|action| match action {
        Action::Spend { to, amount, .. } => Request::of(cx, group, to, amount.first()?),
        _ => None,
    }));
    all
}

/// Warns if a proposed payment repeats an approved one, or another open request.
pub(crate) fn of_request(cx: Context<'_>, group: &Group, action: &Action) -> Option<String> {
    let Action::Spend { to, amount, .. } = action else {
        return None;
    };
    let amount = amount.first().filter(|coin| is_booked(coin))?;
    let request = Request::of(cx, group, to, amount)?;
    request.warning(cx, group, &all_except(cx, group, Some(action)))
}

pub(crate) fn of_receipt(cx: Context<'_>, group: &Group, digest: &str) -> Option<String> {
    let mut all = all_except(cx, group, None).into_iter();
    let other = all.find(|other| other.receipt_digest.as_deref() == Some(digest))?;
    Some(other.receipt_warning(cx))
}
