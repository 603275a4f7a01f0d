//! `folkmoot group wind-up`.

use clap::Args;
use folkmoot_api::limits::MAX_RETURNED_CONTRIBUTIONS;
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
    /// How many contributions returned to their givers, if the group was still waiting for its voters.
    returned: usize,
    #[serde(skip)]
    has_inheritance: bool,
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
    let events = sent.events().iter();
    let returned = events
        .filter(|event| event.kind == "wasm-contribution_returned")
        .count();
    output.print(&WoundUp {
        returned,
        has_inheritance: (sent.events().iter())
            .any(|event| event.kind == "wasm-common_fund_bequeathed"),
        group: args.group,
        name,
        transaction: Transaction::from(&sent),
    })
}

impl Report for WoundUp {
    fn words(&self) -> String {
        let is = self.transaction.tense("would be", "is");
        let mut lines = Vec::new();
        if self.returned > 0 {
            let contributions = display::count(self.returned as u64, "contribution");
            lines.push(format!("This returns {contributions} to the givers."));
        }
        lines.push(if self.returned >= MAX_RETURNED_CONTRIBUTIONS as usize {
            "That is the most for one transaction. Run the command again for any others.".to_owned()
        } else if self.has_inheritance {
            format!(
                "The money that {} has left after its debts {is} due to its heir. A relayer pays it, and so can anybody else.",
                display::line(&self.name)
            )
        } else {
            format!("{} {is} wound up, and nothing goes to an heir.", display::line(&self.name))
        });
        lines.push(self.transaction.words());
        lines.join("\n")
    }
}
