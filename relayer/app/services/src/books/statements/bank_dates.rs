//! The days on which the bank made the transactions that its statements matched. A treasurer may record them weeks later.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::Transfer;
use crate::books::bank_transfers::types::Role;
use crate::books::common::input::date_of;
use crate::books::common::names::short_id;
use crate::books::obligations::obligation::Obligation;

/// The bank's day, such as `2027-01-31`, by the ID of each transaction that the books date differently.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct BankDates(pub(super) BTreeMap<String, String>);

impl BankDates {
    pub(super) fn get(&self, id: &str) -> Option<Date> {
        self.0.get(id)?.parse().ok()
    }

    /// Returns the bank's day, or else the recorded one.
    pub(crate) fn of_transfer(
        &self,
        cx: Context<'_>,
        obligation: &Obligation<'_>,
        side: &Side<'_>,
        row: &Transfer,
    ) -> Date {
        let id = short_id(&transfer_source(obligation, side, row.number));
        self.get(&id).unwrap_or_else(|| date_of(cx, row.at))
    }
}

/// Identifies a transfer in the books. Stored matches quote it, so a side's first transfer has no number.
pub(super) fn transfer_source(obligation: &Obligation<'_>, side: &Side<'_>, number: u32) -> String {
    let source = match (side.role, obligation.position, &obligation.between) {
        _ if obligation.handover.is_some() => {
            format!("handover {} {}", obligation.at, obligation.amount)
        }
        (Role::Payer, Some(position), _) => {
            format!("{} {}", obligation.payer.address(), position.index)
        }
        (Role::Payee, _, Some(between)) => between.entry.reference.clone(),
        _ => obligation.id(),
    };
    match number {
        0 => source,
        _ => format!("{source} {number}"),
    }
}
