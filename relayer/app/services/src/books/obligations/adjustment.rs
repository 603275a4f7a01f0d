//! The record of a payment that only brings the books to the bank.

use folkmoot_journal::Group;
use folkmoot_words::say;
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::base::register::Reference;
use crate::books::bank_transfers::types::Role;
use crate::books::ledger::records::Payment;

#[derive(Serialize, Deserialize)]
pub(crate) struct Adjustment {
    #[serde(flatten)]
    pub(crate) payment: Payment,
    /// The side that gives up an amount: a payer that has paid too much, or a payee that has received too little.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) waived_by: Option<Role>,
}

/// Says what a payment to this address does, if it is a write-off or approves a higher invoice.
pub fn describe_adjustment(
    cx: Context<'_>,
    group: &Group,
    address: &str,
    amount: &str,
) -> Option<String> {
    let record: Adjustment = cx.record(group.address(), Reference::from_address(address)?)?;
    Some(match record.waived_by? {
        Role::Payer => say!(
            cx.words,
            "adjustment-excess",
            amount = amount,
            name = record.payment.payee.name(cx, group)
        ),
        Role::Payee => say!(cx.words, "adjustment-write-off", amount = amount),
    })
}
