//! `folkmoot demand-secrecy`.

use clap::Args;
use folkmoot_api::ballot_box::Request;

use crate::args::{ActingArgs, ProposalArgs};
use crate::ballot_box::sender::send_request;
use crate::{CliError, Output};

/// Demand a secret ballot on a proposal, during its notice period
#[derive(Args, Debug)]
#[command(
    after_help = "Your demand is public. The vote becomes secret once as many members have demanded it as the bylaws require.\n\nExample:\n  folkmoot demand-secrecy wasm1… 3"
)]
pub struct DemandArgs {
    #[command(flatten)]
    on: ProposalArgs,
    #[command(flatten)]
    sign: ActingArgs,
}

pub async fn run(args: DemandArgs, output: &mut Output) -> Result<(), CliError> {
    send_request(&args.sign, &args.on, Request::DemandSecrecy, output).await
}
