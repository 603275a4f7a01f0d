//! `folkmoot books statement`.

use clap::{Args, Subcommand};
use cosmwasm_std::Coin;
use folkmoot_api::books::denom;
use folkmoot_api::msg::SeatId;
use folkmoot_services::books::routes::{CORRECT_READING, RECORD_ROWS, STATEMENT, UPDATE_ROW};
use folkmoot_services::books::{
    Correction, RowChange, RowSelection, RowState, RowUpdate, StatementRow, StatementView,
};

use super::amounts::price;
use super::prepared;
use crate::args::ActingArgs;
use crate::output::{Report, indent, print_stderr, warn};
use crate::signing::web_app::{OnSite, WebApp};
use crate::{CliError, Output, display, parse};

/// As the treasurer, work through the statement that `books import` has read
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot books statement show wasm1…")]
pub struct StatementArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Show how the file was read, and each row with its ID
    #[command(after_help = "Example:\n  folkmoot books statement show wasm1…")]
    Show(OnSite),
    /// Answer a question about the file, or correct its columns. The site remembers this for the bank's next file
    #[command(
        after_help = "Example:\n  folkmoot books statement read wasm1… --columns date,description,amount"
    )]
    Read(ReadArgs),
    /// Match a row, leave it out, or give it a payer
    #[command(
        after_help = "Example:\n  folkmoot books statement row wasm1… 5f0c9a7be214 --payer 3"
    )]
    Row(RowArgs),
    /// Record new rows as one entry, for a second member to confirm
    #[command(after_help = "Example:\n  folkmoot books statement record wasm1…")]
    Record(Box<RecordArgs>),
}

#[derive(Args, Debug)]
struct ReadArgs {
    #[command(flatten)]
    site: OnSite,
    /// One of the answers that the question offers
    #[arg(long, required_unless_present_any = ["columns", "date_order", "signs", "money_out", "forget"])]
    answer: Option<String>,
    /// The earlier answer to change, by the ID that `books statement show` prints
    #[arg(long, value_name = "ID", requires = "answer")]
    question: Option<String>,
    /// Forget every answer about such files, and start again
    #[arg(long)]
    forget: bool,
    /// What each column holds, from the left: date, amount, money-in, money-out, direction, fee, balance, currency, status, party, description, account or ignored
    #[arg(long, value_name = "ROLES", value_delimiter = ',')]
    columns: Option<Vec<String>>,
    /// How to read a date such as 03/04/27
    #[arg(long, value_parser = ["day-first", "month-first", "year-first"])]
    date_order: Option<String>,
    /// What a positive amount means
    #[arg(long, value_parser = ["positive-is-in", "positive-is-out", "mixed"])]
    signs: Option<String>,
    /// After the answer `mixed`, the rows whose money went out. The others are income
    #[arg(long, value_name = "IDS", value_delimiter = ',')]
    money_out: Option<Vec<String>>,
}

#[derive(Args, Debug)]
struct RowArgs {
    #[command(flatten)]
    site: OnSite,
    /// The row's ID, as `books statement show` prints it
    id: String,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Args, Debug)]
#[group(required = true, multiple = false)]
struct ChangeArgs {
    /// Credit it to this member's dues
    #[arg(long, value_name = "SEAT")]
    payer: Option<SeatId>,
    /// Credit it to nobody's dues
    #[arg(long)]
    no_payer: bool,
    /// It is what the question suggests
    #[arg(long)]
    same: bool,
    /// It is the sum of the entries with these IDs
    #[arg(long, value_name = "IDS", value_delimiter = ',')]
    matches: Option<Vec<String>>,
    /// It isn't in the books yet
    #[arg(long)]
    new: bool,
    /// Don't record it
    #[arg(long)]
    leave_out: bool,
    /// Take back an earlier answer
    #[arg(long)]
    reset: bool,
}

impl ChangeArgs {
    fn change(&self) -> RowChange {
        match self {
            Self {
                matches: Some(ids), ..
            } => RowChange::Matches(ids.clone()),
            Self { same: true, .. } => RowChange::Same,
            Self { new: true, .. } => RowChange::New,
            Self {
                leave_out: true, ..
            } => RowChange::LeaveOut,
            Self { reset: true, .. } => RowChange::Reset,
            Self { no_payer: true, .. } => RowChange::Payer(None),
            Self { payer, .. } => RowChange::Payer(*payer),
        }
    }
}

#[derive(Args, Debug)]
struct RecordArgs {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The rows' IDs [default: all new income]
    rows: Vec<String>,
    /// The rows are bank charges or direct debits
    #[arg(long, requires = "rows")]
    charges: bool,
    #[command(flatten)]
    sign: ActingArgs,
}

pub async fn run(args: StatementArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Show(site) => {
            let work = async |app: &WebApp| app.call(&STATEMENT, &[&site.group], &()).await;
            site.report(output, work).await
        }
        Command::Read(ReadArgs {
            site,
            answer,
            question,
            forget,
            columns,
            date_order,
            signs,
            money_out,
        }) => {
            let correction = Correction {
                answer,
                question,
                forget,
                roles: columns,
                date_order,
                signs,
                money_out,
            };
            let work = async |app: &WebApp| {
                app.call(&CORRECT_READING, &[&site.group], &correction)
                    .await
            };
            site.report(output, work).await
        }
        Command::Row(RowArgs { site, id, change }) => {
            let update = RowUpdate {
                id,
                change: change.change(),
            };
            let work = async |app: &WebApp| app.call(&UPDATE_ROW, &[&site.group], &update).await;
            site.report(output, work).await
        }
        Command::Record(args) => record(&args, output).await,
    }
}

async fn record(args: &RecordArgs, output: &mut Output) -> Result<(), CliError> {
    let site = (&args.sign).into();
    let read = async |app: &WebApp| app.call(&STATEMENT, &[&args.group], &()).await;
    let view = WebApp::with(&site, read).await?;
    let new = view.rows.iter().filter(|row| {
        matches!(row.state, RowState::New | RowState::OpeningBalance)
            && (row.amount < 0) == args.charges
            && (args.rows.is_empty() || args.rows.contains(&row.id))
    });
    for row in new.clone().filter(|row| row.suggested_payer.is_some()) {
        print_stderr(&format!(
            "{}{}: a name alone credits nobody. Once it is recorded, say whose it is under Dues on the site.",
            warn("warning: "),
            display::line(&row.heading)
        ));
    }
    let total: u128 = new.map(|row| u128::from(row.amount.unsigned_abs())).sum();
    let total = Coin::new(total, denom(&view.currency));
    if args.sign.sign.dry_run {
        let heading = format!("You would record {}.", display::locale().money(&total));
        return output.print(&prepared::untried(&args.group, heading));
    }
    let selection = RowSelection {
        rows: Some(args.rows.clone()).filter(|rows| !rows.is_empty()),
        except: Vec::new(),
        charges: args.charges,
        books: None,
    };
    let work = async |app: &WebApp| app.call(&RECORD_ROWS, &[&args.group], &selection).await;
    let entry = WebApp::with(&site, work).await?;
    output.print(&prepared::record(&args.sign, entry, &args.group, (&total, args.charges)).await?)
}

/// Says what the site understood of the file, or what it needs to know.
pub fn reading(view: &StatementView) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(totals) = &view.totals {
        let money = |units: i64| price(units, &view.currency);
        lines.push(format!(
            "From {} to {}: {} in, and {} out.",
            totals.first_day,
            totals.last_day,
            money(totals.money_in),
            money(totals.money_out)
        ));
        if let Some((opening, closing)) = totals.opening_balance.zip(totals.closing_balance) {
            lines.push(format!(
                "The balance went from {} to {}.",
                money(opening),
                money(closing)
            ));
        }
    }
    if !view.columns.is_empty() {
        let columns = view
            .columns
            .iter()
            .map(|column| format!("{} ({})", column.name, column.role));
        lines.push(format!(
            "Columns: {}",
            columns.collect::<Vec<_>>().join(", ")
        ));
    }
    for answer in &view.answers {
        let options: Vec<_> = answer
            .options
            .iter()
            .map(|option| option.id.as_str())
            .collect();
        lines.push(format!(
            "{} {} (change it with --question {} --answer {})",
            answer.text,
            answer.chosen,
            answer.id,
            options.join("|")
        ));
    }
    lines.extend(view.left_out.iter().chain(&view.warnings).cloned());
    if let Some(question) = &view.question {
        lines.push(question.text.clone());
        lines.push("Answer with `folkmoot books statement read` and one of these:".to_owned());
        let options = question.options.iter();
        lines.extend(options.map(|option| format!("--answer {}: {}", option.id, option.label)));
        if !question.rows.is_empty() {
            lines.push("--money-out: the IDs of the rows whose money went out".to_owned());
        }
        lines.extend(question.rows.iter().map(|row| {
            let amount = price(row.amount, &view.currency);
            format!("{}: {amount} · {} · {}", row.id, row.description, row.date)
        }));
        if !view.columns.is_empty() {
            lines.push("--columns: say what each column holds".to_owned());
        }
    }
    lines.iter().map(|line| display::line(line)).collect()
}

fn suggestion(row: &StatementRow) -> Option<String> {
    let payer = row.suggested_payer?;
    Some(display::line(&format!(
        "A name alone credits nobody. If these are the dues of member {payer}, run \
         `folkmoot books statement row GROUP {} --payer {payer}`.",
        row.id
    )))
}

impl Report for StatementView {
    fn words(&self) -> String {
        let mut lines = reading(self);
        for row in &self.rows {
            let state = match row.state {
                RowState::Matched if row.obligation.is_some() => "Expected, but not recorded yet",
                RowState::Matched => "In the books",
                RowState::Question => "May be in the books (answer --same or --new)",
                RowState::New if row.amount < 0 => "New payment",
                RowState::New | RowState::OpeningBalance => "New income",
                RowState::LeftOut => "Left out",
            };
            lines.push(display::line(&format!(
                "{} {state}: {}",
                row.id, row.heading
            )));
            lines.extend(suggestion(row).map(|advice| indent(&advice)));
            lines.extend(
                row.entries
                    .iter()
                    .map(|entry| indent(&display::line(&entry.heading))),
            );
        }
        for entry in &self.open_entries {
            lines.push(display::line(&format!(
                "{} Only in the books: {}",
                entry.id, entry.heading
            )));
        }
        lines.extend(
            self.comparison
                .iter()
                .map(|comparison| display::line(&comparison.summary)),
        );
        if lines.is_empty() {
            lines.push("No statement has been imported.".to_owned());
        }
        lines.join("\n")
    }
}
