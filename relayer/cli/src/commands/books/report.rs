//! `folkmoot books report`.

use clap::Args;
use folkmoot_services::books::routes::REPORT;
use folkmoot_services::books::{ReportQuery, YearReport};

use super::amounts::price;
use crate::output::{Report, indent};
use crate::signing::web_app::{OnSite, WebApp};
use crate::{CliError, Output, display};

/// Show a year's income and spending
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot books report wasm1… --year 2027")]
pub struct ReportArgs {
    #[command(flatten)]
    site: OnSite,
    /// The year in which the twelve months begin [default: the current one]
    #[arg(long)]
    year: Option<i16>,
    /// The first month of the financial year, from 1 to 12 [default: the treasurer's choice, or 1]
    #[arg(long, value_name = "MONTH")]
    first_month: Option<i8>,
}

pub async fn run(args: &ReportArgs, output: &mut Output) -> Result<(), CliError> {
    let query = ReportQuery {
        year: args.year,
        first_month: args.first_month,
    };
    let work = async |app: &WebApp| app.call(&REPORT, &[&args.site.group], &query).await;
    args.site.report(output, work).await
}

impl Report for YearReport {
    fn words(&self) -> String {
        let line = |label: &str, amount: i64| {
            format!(
                "{}: {}",
                display::line(label),
                price(amount, &self.currency)
            )
        };
        let mut lines = vec![
            display::line(&format!("From {} to {}", self.first_day, self.last_day)),
            line("Opening balance", self.opening_balance),
        ];
        for (label, total, rows) in [
            ("Income", self.income, &self.income_by_source),
            ("Spending", self.spending, &self.spending_by_payee),
        ] {
            lines.push(line(label, total));
            for row in rows {
                lines.push(indent(&line(&row.label, row.amount)));
                let titles = row.purposes.iter().map(|purpose| &purpose.title);
                lines.extend(titles.map(|title| indent(&indent(&display::line(title)))));
            }
        }
        if self.members_money != 0 {
            lines.push(line("Members' own money", self.members_money));
        }
        lines.extend(
            self.share_capital
                .map(|amount| indent(&line("Share capital", amount))),
        );
        lines.push(line("Closing balance", self.closing_balance));
        if let Some(bank) = &self.bank {
            for (label, amount) in [
                ("Approved but not yet paid", bank.unpaid),
                ("Held for joint groups and committees", bank.held),
                (
                    "Other transfers and corrections in progress",
                    bank.in_transit,
                ),
            ] {
                lines.extend((amount != 0).then(|| indent(&line(label, amount))));
            }
            lines.push(line("The bank should have", bank.expected_balance));
            lines.extend(
                bank.statement
                    .iter()
                    .map(|check| display::line(&check.summary)),
            );
        }
        lines.join("\n")
    }
}
