//! `folkmoot group wind-up`.

use clap::Args;
use folkmoot_api::msg::ExecuteMsg;
use serde::Serialize;

use crate::args::SignArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::output::Report;
use crate::{CliError, Output, display, parse};

/// Wind up a group that has ended, so that its remaining money can be paid to its heir
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot group wind-up wasm1…")]
pub struct WindUpArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// Wind up only this denomination; may be repeated
    #[arg(long, value_name = "DENOM")]
    coin: Vec<String>,
    #[command(flatten)]
    sign: SignArgs,
}

#[derive(Debug, Serialize)]
struct WoundUp {
    group: String,
    name: String,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: WindUpArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::open(&args.sign).await?;
    let name = Reader::new(&session.client, &args.group)
        .group()
        .await?
        .name;
    let denoms = args.coin;
    let message = ExecuteMsg::WindUp { denoms };
    let sent = session.act(&args.group, message).await?;
    output.print(&WoundUp {
        group: args.group,
        name,
        transaction: Transaction::from(&sent),
    })
}

impl Report for WoundUp {
    fn words(&self) -> String {
        let is = self.transaction.tense("would be", "is");
        format!(
            "The money that {} has left after its debts {is} due to its heir. Anyone can trigger the payment.\n{}",
            display::line(&self.name),
            self.transaction.words()
        )
    }
}
