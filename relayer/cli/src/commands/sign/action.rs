//! The options of `folkmoot sign order` that select the action.

use std::path::PathBuf;

use clap::Args;
use folkmoot_api::msg::{ExecuteMsg, ProposalId, SeatId};
use folkmoot_api::wallet::Wallet;

use crate::signing::file::{FileError, name_of};
use crate::{CliError, input, parse};

/// What the seat does.
#[derive(Args, Debug)]
#[group(required = true, multiple = false)]
pub struct ActArgs {
    /// Any action in the contract's JSON format, such as {"resign":{"role":"clerk"}}
    #[arg(long, value_name = "JSON")]
    act: Option<String>,
    /// Read the action from this JSON file, for example if it is a long proposal
    #[arg(long, value_name = "FILE")]
    act_file: Option<PathBuf>,
    /// Withdraw this proposal
    #[arg(long, value_name = "PROPOSAL")]
    withdraw: Option<ProposalId>,
    /// Leave the group
    #[arg(long)]
    leave: bool,
    /// Invite this wallet to act for the member
    #[arg(long, value_name = "WALLET", value_parser = parse::wallet)]
    add_wallet: Option<Wallet>,
    /// Sign with the invited wallet to accept this member's invitation
    #[arg(long, value_name = "SEAT")]
    confirm_wallet: Option<SeatId>,
    /// Remove this wallet from the member's wallets
    #[arg(long, value_name = "WALLET", value_parser = parse::wallet)]
    drop_wallet: Option<Wallet>,
}

impl ActArgs {
    /// Builds the message. Fails if it can't be parsed, or isn't allowed in an order.
    pub fn act(self) -> Result<ExecuteMsg, CliError> {
        let act = if let Some(text) = self.act {
            input::parse_json(&text)
                .map_err(|error| CliError::refused(format!("action {text:?}: {error}")))?
        } else if let Some(path) = self.act_file {
            input::read_json(&path, "member action")?
        } else if let Some(proposal) = self.withdraw {
            ExecuteMsg::Withdraw { proposal }
        } else if let Some(wallet) = self.add_wallet {
            ExecuteMsg::AddWallet { wallet }
        } else if let Some(seat) = self.confirm_wallet {
            ExecuteMsg::ConfirmWallet { seat }
        } else if let Some(wallet) = self.drop_wallet {
            ExecuteMsg::DropWallet { wallet }
        } else {
            ExecuteMsg::Leave {}
        };
        match act.ordered() {
            Some(_) => Ok(act),
            None => Err(CliError::refused(
                FileError::NotAnAct(name_of(&act)).to_string(),
            )),
        }
    }
}
