//! `folkmoot books record --private`.

use folkmoot_api::books::Entry;
use folkmoot_api::msg::SeatId;
use folkmoot_words::spreadsheet_time;

use super::request::check_amount;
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
    /// Stores the payer and the entry's description on the site, and returns the reference that stands for them.
    pub async fn store(&self, app: &WebApp, entry: &Entry) -> Result<String, CliError> {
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
