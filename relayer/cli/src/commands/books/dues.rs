//! `folkmoot books dues`.

use clap::{Args, Subcommand, ValueEnum};
use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::denom;
use folkmoot_services::books::routes::{ARREARS, OWN_DUES, SET_DUES, STATUS};
use folkmoot_services::books::{
    DuesAccount, DuesRate, Frequency, NewDues, OwnDues, printed_reference,
};
use serde::Serialize;

use super::amounts::{read_amount, units};
use crate::output::Report;
use crate::signing::web_app::{OnSite, WebApp};
use crate::{CliError, Output, display};

/// Set the dues, and see what you owe or who is behind
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot books dues show wasm1…")]
pub struct DuesArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Show what you owe, and the reference for your transfer
    #[command(after_help = "Example:\n  folkmoot books dues show wasm1…")]
    Show(OnSite),
    /// As an officer, list the members who owe dues
    #[command(after_help = "Example:\n  folkmoot books dues behind wasm1…")]
    Behind(OnSite),
    /// As the treasurer, set the dues from a day on
    #[command(
        after_help = "Example:\n  folkmoot books dues set wasm1… 30 EUR --every year --from 2027-01-01"
    )]
    Set(SetArgs),
}

#[derive(Args, Debug)]
struct SetArgs {
    #[command(flatten)]
    site: OnSite,
    /// What each member owes for one period. 0 ends the dues
    amount: String,
    /// The currency's code, such as EUR
    currency: String,
    /// The length of a period
    #[arg(long)]
    every: Period,
    /// The first day on which this amount is due. Earlier periods keep theirs
    #[arg(long, value_name = "DAY")]
    from: String,
    /// Where members send the money [default: as before]
    #[arg(long, value_name = "TEXT")]
    bank_details: Option<String>,
    /// Ask nothing of members without a vote
    #[arg(long)]
    voters_only: bool,
    /// Charge member groups too
    #[arg(long)]
    groups_too: bool,
}

#[derive(ValueEnum, Clone, Copy, Debug)]
enum Period {
    Week,
    TwoWeeks,
    FourWeeks,
    Month,
    Quarter,
    HalfYear,
    Year,
}

#[derive(Serialize)]
struct Arrears {
    currency: String,
    members: Vec<DuesAccount>,
}

pub async fn run(args: DuesArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Show(site) => {
            let work = async |app: &WebApp| app.call(&OWN_DUES, &[&site.group], &()).await;
            site.report(output, work).await
        }
        Command::Behind(site) => {
            let work = async |app: &WebApp| {
                Ok(Arrears {
                    currency: app.call(&OWN_DUES, &[&site.group], &()).await?.currency,
                    members: app.list(&ARREARS, &[&site.group]).await?,
                })
            };
            site.report(output, work).await
        }
        Command::Set(args) => {
            args.site
                .report(output, async |app: &WebApp| set(app, &args).await)
                .await
        }
    }
}

async fn set(app: &WebApp, args: &SetArgs) -> Result<OwnDues, CliError> {
    let group = args.site.group.as_str();
    let amount = read_amount(&args.amount, &args.currency)?;
    let status = app.call(&STATUS, &[group], &()).await?;
    let earlier = app.call(&OWN_DUES, &[group], &()).await?.terms;
    let bank_details = args
        .bank_details
        .clone()
        .or(earlier.map(|terms| terms.bank_details));
    let dues = NewDues {
        rate: DuesRate {
            amount: units(&amount, &status)?,
            every: match args.every {
                Period::Week => Frequency::Week,
                Period::TwoWeeks => Frequency::TwoWeeks,
                Period::FourWeeks => Frequency::FourWeeks,
                Period::Month => Frequency::Month,
                Period::Quarter => Frequency::Quarter,
                Period::HalfYear => Frequency::HalfYear,
                Period::Year => Frequency::Year,
            },
            first_day: args.from.clone(),
            voters_only: args.voters_only,
            groups_too: args.groups_too,
            founders_too: false,
        },
        bank_details: bank_details.unwrap_or_default(),
    };
    app.call(&SET_DUES, &[group], &dues).await
}

fn money(amount: Uint256, currency: &str) -> String {
    display::locale().money(&Coin::new(amount, denom(currency)))
}

impl Report for OwnDues {
    fn words(&self) -> String {
        let Some(terms) = &self.terms else {
            return "No dues are set.".to_owned();
        };
        let mut lines: Vec<_> = terms
            .sentences
            .iter()
            .map(|sentence| display::line(sentence))
            .collect();
        if let Some(own) = &self.own {
            let [owed, paid] = [own.owed, own.paid].map(|amount| money(amount, &self.currency));
            lines.push(format!("You owe {owed}, and have paid {paid}."));
            let reference = printed_reference(&own.reference);
            lines.push(format!("Reference: {}", display::line(&reference)));
        }
        if !terms.bank_details.is_empty() {
            lines.push(format!(
                "Pay to: {}",
                display::line(&terms.bank_details.replace('\n', ", "))
            ));
        }
        lines.extend(terms.bank_warning.as_deref().map(display::line));
        lines.join("\n")
    }
}

impl Report for Arrears {
    fn words(&self) -> String {
        if self.members.is_empty() {
            return "Nobody owes any dues.".to_owned();
        }
        let lines = self.members.iter().map(|account| {
            let owed = money(account.owed, &self.currency);
            format!(
                "{} ({}) owes {owed}.",
                display::line(&account.name),
                account.member
            )
        });
        lines.collect::<Vec<_>>().join("\n")
    }
}
