//! `folkmoot site links new-epoch`. It is a transaction, so it also works for a relayer on another chain.

use clap::Args;
use folkmoot_chain::execute;
use folkmoot_protocol::links::proxy::msg::ProxyMsg;
use serde::Serialize;

use crate::args::SignArgs;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::output::Report;
use crate::{CliError, Output, parse};

/// Restart a connection that has stopped because this site was rolled back or ran twice
#[derive(Args, Debug)]
#[command(
    after_help = "First make sure that only one copy of the site runs. Sign with one of the group's accounts.\n\nExample:\n  folkmoot site links new-epoch wasm1… --key relayer"
)]
pub struct NewEpochArgs {
    /// The address of the connection's proxy, which `folkmoot doctor` names
    #[arg(value_parser = parse::address)]
    link: String,
    #[command(flatten)]
    sign: SignArgs,
}

#[derive(Serialize)]
struct Started {
    link: String,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: &NewEpochArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::open(&args.sign).await?;
    let link = args.link.clone();
    if !folkmoot_founding::is_proxy(&session.client, &link).await? {
        return Err(CliError::refused(format!(
            "{link} is not a connection's proxy"
        )));
    }
    let message = ProxyMsg::StartEpoch {};
    let call = execute(&session.address, &link, &message, Vec::new())?;
    let transaction = Transaction::from(&session.send(vec![call]).await?);
    output.print(&Started { link, transaction })
}

impl Report for Started {
    fn words(&self) -> String {
        let starts = self.transaction.tense("would start", "has started");
        format!(
            "Connection {} {starts} a new epoch.\n{}",
            self.link,
            self.transaction.words()
        )
    }
}
