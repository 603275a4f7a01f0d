//! `folkmoot group call-off`.

use clap::Args;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{ProposalId, SeatId};
use serde::Serialize;

use crate::args::SignArgs;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::output::Report;
use crate::{CliError, Output, parse};

/// Call off a joint venture that was refused or has expired, and return all shares
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot group call-off wasm1… --partner 2 --proposal 7")]
pub struct CallOffArgs {
    /// The joint venture's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// Before the deadline: the member number of a partner that refused
    #[arg(long, value_name = "NUMBER", requires = "proposal")]
    partner: Option<u32>,
    /// That partner's proposal to join
    #[arg(long, value_name = "NUMBER", requires = "partner")]
    proposal: Option<u64>,
    #[command(flatten)]
    sign: SignArgs,
}

#[derive(Debug, Serialize)]
struct CalledOff {
    group: String,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: CallOffArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::open(&args.sign).await?;
    let refusal = args.partner.map(SeatId).zip(args.proposal.map(ProposalId));
    let sent = session
        .act(&args.group, ExecuteMsg::CallOffVenture { refusal })
        .await?;
    output.print(&CalledOff {
        group: args.group,
        transaction: Transaction::from(&sent),
    })
}

impl Report for CalledOff {
    fn words(&self) -> String {
        let is = self.transaction.tense("would be", "is");
        format!(
            "The joint venture {is} called off, and each share {is} back in its partner's books.\n{}",
            self.transaction.words()
        )
    }
}
