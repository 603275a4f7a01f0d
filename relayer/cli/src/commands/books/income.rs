//! `folkmoot books record --private`.

use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::{ExecuteMsg, SeatId};
use folkmoot_services::books::NewIncome;
use folkmoot_services::books::routes::{RECORD_INCOME, STATUS};

use super::amounts::{check_amount, units};
use super::prepared::{entry_for, unexpected};
use crate::CliError;
use crate::compat::books::{IncomeForm, record_income};
use crate::signing::sealing::base_message;
use crate::signing::web_app::WebApp;

pub struct Income<'a> {
    pub group: &'a str,
    /// As it was typed.
    pub amount: &'a str,
    pub payer: Option<SeatId>,
    /// In Unix seconds.
    pub at: u64,
}

impl Income<'_> {
    /// Stores the payer and the entry's description on the site. Returns the group to sign in, and the message.
    pub async fn store(
        &self,
        app: &WebApp,
        entry: &Entry,
    ) -> Result<(String, ExecuteMsg), CliError> {
        let Some(status) = app.call_if_supported(&STATUS, &[self.group], &()).await? else {
            let form = IncomeForm {
                amount: self.amount,
                description: &entry.reference,
                payer: self.payer,
                at: self.at,
            };
            let stored = record_income(app, self.group, form).await?;
            check_amount(&entry.amount, &[stored.amount])?;
            let sealed = Entry {
                reference: stored.reference,
                ..entry.clone()
            };
            return Ok((self.group.to_owned(), ExecuteMsg::RecordEntry(sealed)));
        };
        let income = NewIncome {
            amount: units(&entry.amount, &status)?,
            description: entry.reference.clone(),
            payer: self.payer,
            date: None,
            opening: None,
        };
        let prepared = app.call(&RECORD_INCOME, &[self.group], &income).await?;
        match entry_for(&prepared, self.group, EntryStep::Record) {
            Some(sealed) if sealed.amount == entry.amount && !sealed.reversal => {
                Ok((prepared.group, base_message(prepared.act)?))
            }
            _ => Err(unexpected()),
        }
    }
}
