//! `folkmoot treasury dues`.

use clap::Args;
use cosmwasm_std::Coin;
use folkmoot_journal::{Dues, dues};
use folkmoot_words::{Words, say};
use serde::Serialize;

use super::movements::{missing, read_history};
use crate::args::ChainArgs;
use crate::output::{Report, bold, print_stderr, warn};
use crate::private_texts::csv;
use crate::{CliError, Output, display, parse};

const COLUMNS: [&str; 9] = [
    "seat",
    "name",
    "paid",
    "short",
    "denomination",
    "last_paid",
    "paid_minor_units",
    "short_minor_units",
    "last_paid_utc",
];

/// Show who has paid their dues for a period, and who still owes
#[derive(Args, Debug)]
#[command(
    after_help = "Donations to the common fund from a member's own wallets count as dues. Stakes and deposits don't.\nDonations from anyone else are listed separately.\n\nExample:\n  folkmoot treasury dues wasm1… 10EUR --from 2027-01-01 --until 2027-01-31\n  folkmoot treasury dues wasm1… 1200ustake --from 2027-01-01 --csv > dues.csv"
)]
pub struct DuesArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The amount that each member owes for the whole period
    #[arg(value_parser = parse::coin)]
    amount: Coin,
    /// The first day of the period
    #[arg(long, value_name = "DAY", value_parser = parse::start_of_day)]
    from: u64,
    /// The last day of the period [default: no end]
    #[arg(long, value_name = "DAY", value_parser = parse::end_of_day)]
    until: Option<u64>,
    /// Print CSV, for a spreadsheet
    #[arg(long)]
    csv: bool,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Serialize)]
struct DuesReport<'a> {
    group: &'a str,
    group_name: &'a str,
    amount: Coin,
    /// The start of the period, in Unix seconds.
    from: u64,
    /// The end of the period, exclusive.
    until: Option<u64>,
    #[serde(flatten)]
    dues: Dues<'a>,
    /// The height up to which the node has no blocks.
    missing_to: Option<u64>,
    #[serde(skip)]
    named: Words,
}

pub async fn run(args: DuesArgs, output: &mut Output) -> Result<(), CliError> {
    let period = args.from..args.until.unwrap_or(u64::MAX);
    if period.is_empty() {
        return Err(CliError::refused(format!(
            "the period begins at {} and ends at {}: --until must not be before --from",
            display::instant(period.start),
            display::instant(period.end.saturating_sub(1))
        )));
    }
    let (group, named) = read_history(&args.chain, &args.group).await?;
    let (seats, history) = (&group.state.seats, &group.history);
    let denom = &args.amount.denom;
    if history.movements.iter().all(|one| one.coin.denom != *denom) && !output.is_json() {
        print_stderr(&format!(
            "The group has never received {denom}. If that is a currency's name, define it in FOLKMOOT_DENOMINATIONS."
        ));
    }
    let report = DuesReport {
        group: group.address(),
        group_name: group.name(),
        dues: dues(seats, &history.movements, &args.amount, &period),
        amount: args.amount,
        from: args.from,
        until: args.until,
        missing_to: history.missing_to,
        named,
    };
    if !args.csv {
        return output.print(&report);
    }
    output.line(report.csv().trim_end())?;
    let missing_to = history.missing_to;
    missing_to.map_or(Ok(()), |height| Err(CliError::Failed(missing(height))))
}

impl DuesReport<'_> {
    fn csv(&self) -> String {
        let (words, denom) = (&self.named, &self.amount.denom);
        let rows = self.dues.seats.iter().map(|due| {
            [
                due.seat.to_string(),
                display::line(due.name),
                words.amount(due.paid, denom),
                words.amount(due.short, denom),
                words.denomination(denom),
                due.last_paid_at.map(display::instant).unwrap_or_default(),
                due.paid.to_string(),
                due.short.to_string(),
                due.last_paid_at
                    .map(folkmoot_words::spreadsheet_time)
                    .unwrap_or_default(),
            ]
        });
        csv(COLUMNS, rows)
    }
}

impl Report for DuesReport<'_> {
    fn words(&self) -> String {
        let (words, dues) = (&self.named, &self.dues);
        let coin = |units| words.coin(&Coin::new(units, &self.amount.denom));
        let last = self
            .until
            .map(|end| display::instant(end.saturating_sub(1)));
        let mut lines = vec![bold(&format!(
            "Dues of {} from {} until {}",
            display::line(self.group_name),
            display::instant(self.from),
            last.as_deref().unwrap_or("now")
        ))];
        lines.extend(self.missing_to.map(|height| warn(&missing(height))));
        lines.extend(dues.seats.iter().map(|due| {
            let paid = format!("  member {}: paid {}", words.seat(due.seat), coin(due.paid));
            if due.short.is_zero() {
                paid
            } else {
                format!("{paid}, {}", warn(&format!("{} short", coin(due.short))))
            }
        }));
        lines.push(say!(
            words,
            "dues-sum",
            paid = dues.settled(),
            all = dues.seats.len(),
            amount = words.coin(&self.amount),
            short = coin(dues.short())
        ));
        if !dues.from_others.is_empty() {
            lines.push(bold(&say!(words, "table-dues-others")));
        }
        lines.extend(dues.from_others.iter().map(|one| {
            let (when, who) = (words.instant(one.at), words.address(&one.other));
            format!("  {when}  {} from {who}", words.coin(&one.coin))
        }));
        lines.join("\n")
    }
}
