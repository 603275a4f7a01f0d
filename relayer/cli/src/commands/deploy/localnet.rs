//! `--localnet`: deploys from a test account of the development chain.

use std::time::Duration;

use folkmoot_chain::{ChainError, Client, Node};

use crate::CliError;
use crate::args::SignArgs;
use crate::chain::session::Session;
use crate::chain::test_account;
use crate::output::print_stderr;

/// How often to connect again, because the command before this one may have started the chain in the background.
const RETRIES: u32 = 20;
const RETRY_INTERVAL: Duration = Duration::from_millis(500);

pub async fn session(sign: &SignArgs) -> Result<Session, CliError> {
    let client = connect(&sign.chain.node).await?;
    if sign.signer.key.is_some() {
        return Session::open(sign).await;
    }
    let refusal = CliError::refused(format!(
        "chain {} at {} has no test accounts: --localnet works only with `folkmoot localnet`, so leave it out and \
         sign with your own key",
        client.chain_id(),
        client.node_host()
    ));
    if !client.status().await?.is_embedded {
        return Err(refusal);
    }
    test_account::session(client, sign).await?.ok_or(refusal)
}

async fn connect(node: &str) -> Result<Client, CliError> {
    for retry in 0..RETRIES {
        match Client::connect(node).await {
            Err(ChainError::NoNode { .. }) => {}
            connected => return Ok(connected?),
        }
        if retry == 0 {
            print_stderr("Waiting for `folkmoot localnet` to start…");
        }
        tokio::time::sleep(RETRY_INTERVAL).await;
    }
    let connected = Client::connect(node).await;
    let advice = "the development chain isn't running, so start it with `folkmoot localnet`";
    connected.map_err(|error| CliError::refused(format!("{advice}: {error}")))
}
