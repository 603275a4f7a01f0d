//! `folkmoot cancel`.

use std::path::PathBuf;

use clap::Args;
use folkmoot_api::msg::{ExecuteMsg, SeatId};
use serde::Serialize;

use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::output::Report;
use crate::signing::file::SignedFile;
use crate::{CliError, Output, display};

/// Cancel an order that you have signed, so that nobody can submit it. For a proposal, use `withdraw`
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot cancel order.json")]
pub struct CancelArgs {
    /// The file with the signed action, as `folkmoot sign` wrote it
    file: PathBuf,
    #[command(flatten)]
    sign: Box<ActingArgs>,
}

#[derive(Debug, Serialize)]
struct Cancelled {
    group: String,
    seat: SeatId,
    number: u64,
    what: String,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: CancelArgs, output: &mut Output) -> Result<(), CliError> {
    let file = SignedFile::read(&args.file)?;
    crate::private_texts::look_in(&file.group);
    let path = args.file.display();
    let order = file.order.as_ref().ok_or_else(|| {
        CliError::refused(format!(
            "{path} does not contain a signed action, and a ballot can't be cancelled"
        ))
    })?;
    let session = Session::acting(&args.sign).await?;
    let chain = session.client.chain_id();
    if file.chain != chain {
        let reason = format!(
            "{path} is for chain {}, but the node is on {chain}",
            file.chain
        );
        return Err(CliError::refused(reason));
    }
    let reader = Reader::new(&session.client, &file.group);
    let own = reader.require_seat(&session.address).await?;
    let (seat, number, expires) = (order.seat, order.number, order.expires);
    if own.seat != seat {
        return Err(CliError::refused(format!(
            "{path} is a signed action of member {seat}, but {} acts for member {}",
            session.address, own.seat
        )));
    }
    let message = ExecuteMsg::CancelOrder { number, expires };
    let sent = session.act(&file.group, message).await?;
    output.print(&Cancelled {
        what: file.words(),
        group: file.group.clone(),
        seat,
        number,
        transaction: Transaction::from(&sent),
    })
}

impl Report for Cancelled {
    fn words(&self) -> String {
        format!(
            "Signed action {} {}. {}\n{}",
            self.number,
            self.transaction.tense("would be cancelled", "is cancelled"),
            display::line(&self.what),
            self.transaction.words()
        )
    }
}
