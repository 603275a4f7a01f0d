//! `folkmoot books cancel`.

use clap::Args;
use folkmoot_api::action::Action;
use folkmoot_services::books::Status;
use folkmoot_services::books::routes::{self, BooksItemId, BooksStep};

use super::prepared::{self, action_for, unexpected};
use super::status;
use crate::args::ActingArgs;
use crate::chain::session::Session;
use crate::signing::web_app::WebApp;
use crate::{CliError, Output, display, parse};

/// Cancel an approved payment to you, or propose to cancel any other
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot books cancel wasm1… wasm1…-812-4-4280")]
pub struct CancelArgs {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The payment's ID, as `books status` prints it
    id: String,
    /// Put it to a vote
    #[arg(long)]
    propose: bool,
    /// As the treasurer, put the money of a cancelled payment back into the books
    #[arg(long, conflicts_with = "propose")]
    put_back: bool,
    #[command(flatten)]
    sign: ActingArgs,
}

impl CancelArgs {
    fn not_waiting(&self) -> CliError {
        CliError::refused(format!(
            "no payment {:?} is waiting for that: `folkmoot books status` lists the payments",
            self.id
        ))
    }
}

pub async fn run(args: &CancelArgs, output: &mut Output) -> Result<(), CliError> {
    let site = (&args.sign).into();
    let read = async |app: &WebApp| app.call(&routes::STATUS, &[&args.group], &()).await;
    let books = WebApp::with(&site, read).await?;
    if args.propose {
        return propose(args, &books, output).await;
    }
    if args.put_back {
        return put_back(args, &books, output).await;
    }
    let payment = books.to_pay.iter().find(|payment| payment.id == args.id);
    let payment = payment.ok_or_else(|| args.not_waiting())?;
    if !payment.may_cancel {
        return Err(CliError::refused(
            "only its payee can cancel a payment alone: add --propose to put it to a vote",
        ));
    }
    if args.sign.sign.dry_run {
        let heading = format!("You would cancel: {}", display::line(&payment.heading));
        return output.print(&prepared::untried(&args.group, heading));
    }
    let input = BooksItemId {
        id: args.id.clone(),
    };
    let cancel = async |app: &WebApp| {
        app.call(&routes::CANCEL_OWN, &[&args.group], &input)
            .await?;
        status::read(app, &args.group).await
    };
    output.print(&WebApp::with(&site, cancel).await?)
}

async fn propose(args: &CancelArgs, books: &Status, output: &mut Output) -> Result<(), CliError> {
    let due = books
        .to_pay
        .iter()
        .map(|payment| (&payment.id, &payment.payer.address, &payment.money));
    let cancelled = books
        .to_return
        .iter()
        .map(|payment| (&payment.id, &payment.books, &payment.money));
    let found = due.chain(cancelled).find(|(id, ..)| **id == args.id);
    let (_, payer, money) = found.ok_or_else(|| args.not_waiting())?;
    let session = Session::acting(&args.sign).await?;
    let input = BooksStep {
        id: args.id.clone(),
        dry_run: session.dry_run,
    };
    let work = async |app: &WebApp| {
        app.call(&routes::PROPOSE_CANCELLATION, &[&args.group], &input)
            .await
    };
    let proposal = WebApp::with(&(&args.sign).into(), work).await?;
    match action_for(&proposal, payer) {
        Some(Action::CancelPayment(cancellation))
            if cancellation.amount == money.coin()
                && args.id.starts_with(&cancellation.payment) => {}
        _ => return Err(unexpected()),
    }
    output.print(&prepared::send(&session, &proposal.group, proposal.act).await?)
}

async fn put_back(args: &CancelArgs, books: &Status, output: &mut Output) -> Result<(), CliError> {
    let payment = books.to_return.iter().find(|payment| payment.id == args.id);
    let payment = payment.ok_or_else(|| args.not_waiting())?;
    if args.sign.sign.dry_run {
        let heading = format!("You would put back: {}", display::line(&payment.heading));
        return output.print(&prepared::untried(&args.group, heading));
    }
    let input = BooksItemId {
        id: args.id.clone(),
    };
    let work = async |app: &WebApp| {
        app.call(&routes::RETURN_PAYMENT, &[&args.group], &input)
            .await
    };
    let entry = WebApp::with(&(&args.sign).into(), work).await?;
    let amount = payment.money.coin();
    output.print(&prepared::record(&args.sign, entry, &payment.books, (&amount, false)).await?)
}
