//! `folkmoot group let-go`.

use clap::Args;
use folkmoot_api::msg::ExecuteMsg;
use serde::Serialize;

use crate::args::SignArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::output::Report;
use crate::{CliError, Output, parse};

/// End a link with a group that has closed, or resend the notice that a link has ended
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot group let-go wasm1… wasm1…")]
pub struct LetGoArgs {
    /// The group that ends the link or resends the notice
    #[arg(value_parser = parse::address)]
    group: String,
    /// The group at the other end of the link
    #[arg(value_name = "GROUP", value_parser = parse::address)]
    of: String,
    #[command(flatten)]
    sign: SignArgs,
}

#[derive(Debug, Serialize)]
struct LetGo {
    group: String,
    of: String,
    name: String,
    #[serde(flatten)]
    transaction: Transaction,
}

pub async fn run(args: LetGoArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::open(&args.sign).await?;
    let name = Reader::new(&session.client, &args.group)
        .group()
        .await?
        .name;
    let message = ExecuteMsg::LetGo {
        group: args.of.clone(),
    };
    let sent = session.act(&args.group, message).await?;
    output.print(&LetGo {
        group: args.group,
        of: args.of,
        name,
        transaction: Transaction::from(&sent),
    })
}

impl Report for LetGo {
    fn words(&self) -> String {
        let lets = self.transaction.tense("would end", "ended");
        format!(
            "{} {lets} its link with {}, with a notice to that group.\n{}",
            self.name,
            self.of,
            self.transaction.words()
        )
    }
}
