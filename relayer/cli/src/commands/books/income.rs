//! `folkmoot books record --private`.

use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::{ExecuteMsg, SeatId};
use folkmoot_services::books::NewIncome;
use folkmoot_services::books::routes::{RECORD_INCOME, STATUS};
use folkmoot_words::spreadsheet_time;

use super::amounts::{check_amount, units};
use super::prepared::{entry_for, unexpected};
use super::status::page;
use crate::CliError;
use crate::signing::web_app::{WebApp, read_json};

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
            let reference = self.post_form(app, entry).await?;
            let sealed = Entry {
                reference,
                ..entry.clone()
            };
            return Ok((self.group.to_owned(), ExecuteMsg::RecordEntry(sealed)));
        };
        let income = NewIncome {
            amount: units(&entry.amount, &status)?,
            description: entry.reference.clone(),
            payer: self.payer,
            date: None,
        };
        let prepared = app.call(&RECORD_INCOME, &[self.group], &income).await?;
        match entry_for(&prepared, self.group, EntryStep::Record) {
            Some(sealed) if sealed.amount == entry.amount && !sealed.reversal => {
                Ok((prepared.group, prepared.act))
            }
            _ => Err(unexpected()),
        }
    }

    /// Stores them on a site without the REST routes, and returns their reference.
    async fn post_form(&self, app: &WebApp, entry: &Entry) -> Result<String, CliError> {
        let payer = self.payer.map(|seat| seat.to_string()).unwrap_or_default();
        let time = spreadsheet_time(self.at);
        let fields = [
            ("form", "record-income"),
            ("amount", self.amount),
            ("income-for", entry.reference.as_str()),
            ("payer", payer.as_str()),
            ("date", time.split(' ').next().unwrap_or_default()),
        ];
        let path = format!("{}?format=json", page(self.group));
        let stored: Entry = read_json(app.post(&path, &fields, None).await?).await?;
        check_amount(&entry.amount, &[stored.amount])?;
        Ok(stored.reference)
    }
}
