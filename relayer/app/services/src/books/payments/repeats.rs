//! Points out a receipt that has been attached to another request.

use std::collections::HashSet;

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_words::say;
use sha2::{Digest, Sha256};

use crate::base::context::Context;
use crate::books::history::key::key;
use crate::books::history::movements::{self, is_payment, positioned};
use crate::books::ledger::cancellable::is_cancelled;
use crate::books::ledger::records::Payment;
use crate::signing::deciding::offices;

/// How many of the latest movements are searched, so that a page costs the same in a group of any age.
const MAX_MOVEMENTS: usize = 1_000;

pub(crate) fn digest(receipt: &[u8]) -> String {
    hex::encode(&Sha256::digest(receipt)[..16])
}

/// A request that has a receipt.
struct Use {
    digest: String,
    /// The hash of the request's record.
    address: String,
    /// The payment's index among the movements, once it has been approved.
    index: Option<usize>,
    description: String,
    amount: Coin,
}

impl Use {
    fn of(cx: Context<'_>, group: &Group, address: &str, amount: &Coin) -> Option<Self> {
        let payment = Payment::find(cx, group, address)?;
        Some(Self {
            digest: payment.receipt_digest?,
            address: address.to_owned(),
            index: None,
            description: payment.description,
            amount: amount.clone(),
        })
    }

    fn warning(&self, cx: Context<'_>) -> String {
        say!(
            cx.words,
            self.index
                .map_or("receipt-repeated-open", |_| "receipt-repeated"),
            title = cx.words.quoted(&self.description),
            amount = cx.words.money(&self.amount)
        )
    }
}

/// The receipts of a group's latest approved payments, oldest first.
pub(crate) struct Receipts(Vec<Use>);

impl Receipts {
    /// `cancelled` has the keys of the payments that their payees have cancelled.
    pub(crate) fn of(cx: Context<'_>, group: &Group, cancelled: &HashSet<String>) -> Self {
        let count = movements::count(group);
        let latest = count.saturating_sub(MAX_MOVEMENTS)..count;
        let payments = positioned(group, latest).filter(|(movement, _)| is_payment(movement));
        let uses = payments.filter_map(|(payment, position)| {
            let mut found = Use::of(cx, group, &payment.other, &payment.coin)?;
            found.index = Some(position.index);
            let is_void =
                cancelled.contains(&key(payment, position)) || is_cancelled(cx, group, position);
            (!is_void).then_some(found)
        });
        Self(uses.collect())
    }

    /// Warns if a payment has the receipt of an earlier one.
    pub(crate) fn of_payment(&self, cx: Context<'_>, index: usize) -> Option<String> {
        let place = self.0.iter().position(|used| used.index == Some(index))?;
        let mut earlier = self.0[..place].iter();
        let first = earlier.find(|used| used.digest == self.0[place].digest)?;
        Some(first.warning(cx))
    }
}

/// Warns if the request with this address has the receipt of an approved payment, or of another open request.
pub(crate) fn of_request(cx: Context<'_>, group: &Group, address: &str) -> Option<String> {
    let digest = Payment::find(cx, group, address)?.receipt_digest?;
    of_receipt(cx, group, &digest, address)
}

/// `address` is that of the receipt's own request, which isn't a repeat while it is open.
pub(crate) fn of_receipt(
    cx: Context<'_>,
    group: &Group,
    digest: &str,
    address: &str,
) -> Option<String> {
    let Receipts(approved) = Receipts::of(cx, group, &HashSet::new());
    let actions = offices::pending(group).flat_map(|proposal| &proposal.content.actions);
    let open = actions.filter_map(|action| match action {
        Action::Spend { to, amount, .. } => Use::of(cx, group, to, amount.first()?),
        _ => None,
    });
    let mut others = approved
        .into_iter()
        .chain(open.filter(|used| used.address != address));
    Some(others.find(|used| used.digest == digest)?.warning(cx))
}
