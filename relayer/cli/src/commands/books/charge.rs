//! `folkmoot books charge`.

use clap::Args;
use folkmoot_services::books::NewCharge;
use folkmoot_services::books::routes::{RECORD_CHARGE, STATUS};

use super::amounts::{read_amount, units};
use super::prepared;
use crate::args::ActingArgs;
use crate::signing::web_app::WebApp;
use crate::{CliError, Output, display, parse};

/// As the treasurer, record a bank charge or a direct debit
#[derive(Args, Debug)]
#[command(
    after_help = "A second member confirms it, and all members are told.\n\nExample:\n  folkmoot books charge wasm1… 4.50 EUR \"Account fee\""
)]
pub struct ChargeArgs {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The amount, such as 4.50
    amount: String,
    /// The currency's code, such as EUR
    currency: String,
    /// What it is for. Only members can read this
    description: String,
    /// The day on which the bank took it, such as 2027-01-31 [default: today]
    #[arg(long, value_name = "DAY")]
    date: Option<String>,
    #[command(flatten)]
    sign: ActingArgs,
}

pub async fn run(args: &ChargeArgs, output: &mut Output) -> Result<(), CliError> {
    let amount = read_amount(&args.amount, &args.currency)?;
    if args.sign.sign.dry_run {
        let heading = format!(
            "You would record a charge of {}.",
            display::locale().money(&amount)
        );
        return output.print(&prepared::untried(&args.group, heading));
    }
    let work = async |app: &WebApp| {
        let status = app.call(&STATUS, &[&args.group], &()).await?;
        let charge = NewCharge {
            amount: units(&amount, &status)?,
            description: args.description.clone(),
            date: args.date.clone(),
        };
        app.call(&RECORD_CHARGE, &[&args.group], &charge).await
    };
    let entry = WebApp::with(&(&args.sign).into(), work).await?;
    output.print(&prepared::record(&args.sign, entry, &args.group, (&amount, true)).await?)
}
