//! The entries that a site prepares: those of joint books, transfers between groups, and reversals.

use clap::Args;
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_chain::ChainError;
use folkmoot_services::books::ReversibleIncome;
use folkmoot_services::books::routes::{self, BooksItemId, BooksStep, EntryToDiscard};

use super::prepared::{self, Outcome, entry_for, unexpected};
use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::output::Report;
use crate::signing::web_app::WebApp;
use crate::{CliError, Output, display, parse};

/// Record that your group has paid in a share, or that another group's money has arrived
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot books record-transfer wasm1… 5f0c…")]
pub struct TransferArgs {
    /// Your group or the joint venture, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The transfer's ID, as `books status` prints it
    id: String,
    #[command(flatten)]
    sign: ActingArgs,
}

/// Take back confirmed income or a charge, or list what can be taken back
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot books reverse wasm1…")]
pub struct ReverseArgs {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The income's ID. Leave it out to list the IDs
    id: Option<String>,
    #[command(flatten)]
    sign: ActingArgs,
}

/// Whether a group's books are kept by its partners.
pub async fn is_joint(reader: &Reader<'_>) -> Result<bool, CliError> {
    match reader.with_error::<ChainError>().joint_books().await {
        Err(error) if error.is_unknown_query() => Ok(false),
        answer => Ok(reader.map_error(answer).await?.is_some()),
    }
}

/// Confirms or discards a waiting entry of joint books.
pub async fn settle_jointly(
    session: &Session,
    sign: &ActingArgs,
    group: &str,
    step: EntryStep,
    entry: &Entry,
) -> Result<Outcome, CliError> {
    let work = async |app: &WebApp| {
        let id = entry.reference.clone();
        let dry_run = session.dry_run;
        if step == EntryStep::Confirm {
            return app
                .call(&routes::CONFIRM, &[group], &BooksStep { id, dry_run })
                .await;
        }
        let input = EntryToDiscard {
            id,
            reason: String::new(),
            dry_run,
        };
        app.call(&routes::DISCARD, &[group], &input).await
    };
    let prepared = WebApp::with(&sign.into(), work).await?;
    if entry_for(&prepared, group, step) != Some(entry) {
        return Err(unexpected());
    }
    prepared::send(session, &prepared.group, prepared.act).await
}

pub async fn record_transfer(args: &TransferArgs) -> Result<Outcome, CliError> {
    let session = Session::acting(&args.sign).await?;
    let input = BooksStep {
        id: args.id.clone(),
        dry_run: session.dry_run,
    };
    let work = async |app: &WebApp| {
        let status = app.call(&routes::STATUS, &[&args.group], &()).await?;
        let debt = status.debts.into_iter().find(|debt| debt.id == args.id);
        let handover = status
            .handovers
            .into_iter()
            .find(|handover| handover.id == args.id);
        let is_reversal = debt.as_ref().is_some_and(|debt| debt.is_reversal);
        let booked = handover
            .as_ref()
            .and_then(|handover| handover.booked.clone());
        let (route, step, payee, money) = match (debt, handover) {
            (Some(debt), _) => (
                routes::RECORD_DEBT,
                EntryStep::Record,
                debt.payee,
                debt.money,
            ),
            (None, Some(handover)) => (
                routes::ACCEPT_HANDOVER,
                EntryStep::AcceptHandover,
                handover.venture,
                handover.money,
            ),
            (None, None) => {
                return Err(CliError::refused(format!(
                    "no transfer {:?} is waiting: `folkmoot books status` lists the transfers to record",
                    args.id
                )));
            }
        };
        let prepared = app.call(&route, &[&args.group], &input).await?;
        let entry = entry_for(&prepared, &payee.address, step).ok_or_else(unexpected)?;
        if entry.reversal != is_reversal || entry.amount != booked.as_ref().unwrap_or(&money).coin()
        {
            return Err(unexpected());
        }
        let amount = display::locale().money(&money.coin());
        Ok((
            prepared,
            format!("{amount} for {}", display::line(&payee.name)),
        ))
    };
    let (prepared, transfer) = WebApp::with(&(&args.sign).into(), work).await?;
    let mut outcome = prepared::send(&session, &prepared.group, prepared.act).await?;
    let verb = outcome.transaction.tense("would record", "recorded");
    outcome.heading = Some(format!("You {verb} the transfer of {transfer}."));
    Ok(outcome)
}

pub async fn reverse(args: &ReverseArgs, output: &mut Output) -> Result<(), CliError> {
    let site = (&args.sign).into();
    let list = async |app: &WebApp| app.list(&routes::REVERSIBLE, &[&args.group]).await;
    let all = WebApp::with(&site, list).await?;
    let Some(id) = &args.id else {
        if all.is_empty() && !output.is_json() {
            return output.line("There is no income that you can take back.");
        }
        return all.iter().try_for_each(|income| output.print(income));
    };
    let income = all.iter().find(|income| income.id == *id).ok_or_else(|| {
        CliError::refused(format!(
            "no income {id:?} can be taken back: leave out the ID to list the income that can"
        ))
    })?;
    if args.sign.sign.dry_run {
        let heading = format!("You would take back: {}", display::line(&income.heading));
        return output.print(&prepared::untried(&args.group, heading));
    }
    let session = Session::acting(&args.sign).await?;
    let input = BooksItemId { id: id.clone() };
    let work = async |app: &WebApp| app.call(&routes::REVERSE, &[&args.group], &input).await;
    let prepared = WebApp::with(&site, work).await?;
    let entry = entry_for(&prepared, &args.group, EntryStep::Record)
        .filter(|entry| entry.amount == income.money.coin());
    let amount = display::locale().money(&entry.ok_or_else(unexpected)?.amount);
    let mut outcome = prepared::send(&session, &prepared.group, prepared.act).await?;
    outcome.heading = Some(format!(
        "You recorded a reversal of {amount}. It counts once it is confirmed."
    ));
    output.print(&outcome)
}

impl Report for ReversibleIncome {
    fn words(&self) -> String {
        format!("{}\n  ID: {}", display::line(&self.heading), self.id)
    }
}
