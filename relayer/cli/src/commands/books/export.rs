//! `folkmoot books export`.

use folkmoot_services::books::routes::LEDGER;
use folkmoot_services::books::{Category, LEDGER_COLUMNS, LedgerRow};
use folkmoot_words::csv_with_columns;
use serde_json::Value;

use crate::output::sanitize;
use crate::signing::web_app::WebApp;
use crate::{CliError, Output, display};

/// Only CSV has these, for spreadsheets whose locale would misread a decimal point.
const MINOR_UNIT_COLUMNS: [&str; 2] = ["in_minor_units", "out_minor_units"];
const CATEGORY: &str = "category";

pub async fn run(app: &WebApp, group: &str, output: &mut Output) -> Result<(), CliError> {
    let rows = app.list(&LEDGER, &[group]).await?;
    let rows: Vec<_> = rows.into_iter().flat_map(LedgerRow::split).collect();
    if output.is_json() {
        return rows.iter().try_for_each(|(row, category)| {
            let mut object: Value = LEDGER_COLUMNS.into_iter().zip(cells(row)).collect();
            if let Some(category) = category {
                object[CATEGORY] = category.as_str().into();
            }
            output.object(&object)
        });
    }
    let columns = LEDGER_COLUMNS
        .into_iter()
        .chain(MINOR_UNIT_COLUMNS)
        .chain([CATEGORY]);
    let rows = rows.iter().map(|(row, category)| {
        let category = category.map_or("", Category::as_str).to_owned();
        let minor_units = in_and_out(row, row.money.amount.to_string());
        cells(row)
            .into_iter()
            .chain(minor_units)
            .chain([category])
            .collect()
    });
    let text = csv_with_columns(columns.map(str::to_owned).collect(), rows);
    let text = sanitize(text.trim_start_matches('\u{feff}').trim_end());
    // The byte order mark tells a spreadsheet that this is UTF-8.
    output.line(&format!("\u{feff}{text}"))
}

fn in_and_out(row: &LedgerRow, amount: String) -> [String; 2] {
    if row.is_incoming {
        [amount, String::new()]
    } else {
        [String::new(), amount]
    }
}

fn cells(row: &LedgerRow) -> [String; LEDGER_COLUMNS.len()] {
    let words = display::locale();
    let coin = row.money.coin();
    let [received, paid] = in_and_out(row, words.amount(coin.amount, &coin.denom));
    [
        row.date.clone(),
        row.kind.as_str().to_owned(),
        row.party.clone(),
        row.description.clone(),
        received,
        paid,
        words.denomination(&coin.denom),
        row.paid_on.clone().unwrap_or_default(),
        row.bank_reference.clone(),
        row.proposal.map(|id| id.to_string()).unwrap_or_default(),
    ]
}
