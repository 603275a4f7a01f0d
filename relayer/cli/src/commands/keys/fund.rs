//! `folkmoot keys fund`: sends coins to a key's account.

use clap::Args;
use cosmos_sdk_proto::cosmos::base::v1beta1::Coin as ProtoCoin;
use cosmwasm_std::Coin;
use folkmoot_chain::keystore::KeyKind;
use folkmoot_chain::{Client, send};
use serde::Serialize;

use crate::args::SignArgs;
use crate::chain::code::is_native;
use crate::chain::session::Session;
use crate::chain::test_account;
use crate::chain::transaction::Transaction;
use crate::keystore::address_of;
use crate::output::{Report, bold};
use crate::{CliError, Output, display, parse};

#[derive(Args, Debug)]
pub struct FundArgs {
    /// The name of the key that receives the coins, or an address
    name: String,
    /// The amount to send
    #[arg(value_parser = parse::coin, default_value = "1000000ustake")]
    amount: Coin,
    #[command(flatten)]
    sign: SignArgs,
}

#[derive(Debug, Serialize)]
struct Funded {
    name: String,
    address: String,
    from: String,
    amount: Coin,
    #[serde(flatten)]
    transaction: Transaction,
}

/// Sends the coins. On an embedded chain, a test account pays unless another key is named.
pub async fn run(args: FundArgs, output: &mut Output) -> Result<(), CliError> {
    let FundArgs { name, amount, sign } = args;
    let address = parse::address(&name).or_else(|_| address_of_key(&name, &sign))?;
    parse::check_prefix(&address, &sign.chain.prefix)?;
    let client = Client::connect(&sign.chain.node).await?;
    let is_unnamed = sign.signer.key.as_ref().is_none_or(|payer| payer.is(&name));
    let tester = if is_unnamed && client.codes().await?.iter().any(is_native) {
        test_account::session(client, &sign).await?
    } else {
        None
    };
    let session = match tester {
        Some(session) => session,
        None => Session::open(&sign).await?,
    };
    let coins = ProtoCoin {
        denom: amount.denom.clone(),
        amount: amount.amount.to_string(),
    };
    let sent = session
        .send(vec![send(&session.address, &address, vec![coins])])
        .await?;
    output.print(&Funded {
        transaction: Transaction::from(&sent),
        from: session.address.clone(),
        name,
        address,
        amount,
    })
}

fn address_of_key(name: &str, sign: &SignArgs) -> Result<String, CliError> {
    let keys = sign.signer.keys.list()?;
    let folder = sign.signer.keys.folder()?;
    let key = keys.into_iter().find(|key| key.name.is(name));
    let key = key.ok_or_else(|| {
        CliError::refused(format!("there is no key {name} in {}", folder.display()))
    })?;
    if key.kind == KeyKind::Ethereum {
        return Err(CliError::refused(format!(
            "key {name} is an Ethereum key, so it needs no coins: others submit the messages that it signs"
        )));
    }
    address_of(&key, &sign.chain.prefix)
}

impl Report for Funded {
    fn words(&self) -> String {
        let gets = self.transaction.tense("would receive", "received");
        let amount = display::coins(std::slice::from_ref(&self.amount));
        let mut recipient = bold(self.name.as_str());
        if self.name != self.address {
            recipient = format!("{recipient}, {},", self.address);
        }
        format!(
            "{recipient} {gets} {amount} from {}.\n{}",
            self.from,
            self.transaction.words()
        )
    }
}
