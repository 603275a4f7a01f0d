//! `folkmoot books record`, for a group whose site keeps the entry's details.

use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::{ExecuteMsg, SeatId};
use folkmoot_services::books::routes::RECORD_INCOME;
use folkmoot_services::books::{NewIncome, Status};

use super::amounts::units;
use super::prepared::{entry_for, unexpected};
use crate::CliError;
use crate::signing::web_app::WebApp;

/// Stores the payer and the entry's description on the site. Returns the group to sign in, and the message.
pub async fn store(
    app: &WebApp,
    status: &Status,
    group: &str,
    payer: Option<SeatId>,
    entry: &Entry,
) -> Result<(String, ExecuteMsg), CliError> {
    let income = NewIncome {
        amount: units(&entry.amount, status)?,
        description: entry.reference.clone(),
        payer,
        date: None,
        opening: None,
        unrelated: false,
    };
    let prepared = app.call(&RECORD_INCOME, &[group], &income).await?;
    match entry_for(&prepared, group, EntryStep::Record) {
        Some(sealed) if sealed.amount == entry.amount && !sealed.reversal => {
            Ok((prepared.group, prepared.act))
        }
        _ => Err(unexpected()),
    }
}
