//! Prepares an existing chain for the demo.

use clap::Args;
use folkmoot_chain::{Client, Node};
use folkmoot_stories::{ChainConfig, Story, TimeScale};
use rand::RngCore;
use rand::rngs::OsRng;

use crate::args::SignerArgs;
use crate::chain::code::{CodeArgs, ensure_stored, find};
use crate::chain::permissions::check_can_create;
use crate::chain::session::Session;
use crate::{CliError, display, input};

/// The number of random bytes that distinguish two runs on the same chain.
const RUN_ID_BYTES: usize = 8;

/// A chain that is there already.
#[derive(Args, Debug)]
pub struct ChainChoiceArgs {
    /// The RPC address of a chain node. If you give several, the next is used when one fails
    #[arg(long, value_name = "URL", value_delimiter = ',')]
    node: Vec<String>,
    /// Story seconds per second on the chain [default: 8640, a day in ten seconds; 1 if the chain's clock can be moved]
    #[arg(long, value_name = "N", requires = "node")]
    time_scale: Option<TimeScale>,
    /// Move the chain's clock forward without asking, even if the chain has other groups
    #[arg(long, requires = "node")]
    yes: bool,
    /// The chain's address prefix
    #[arg(long, env = "FOLKMOOT_PREFIX", default_value = "wasm", hide = true)]
    prefix: String,
    #[command(flatten)]
    code: CodeArgs,
    #[command(flatten)]
    signer: SignerArgs,
}

impl ChainChoiceArgs {
    pub(super) fn is_built_in(&self) -> bool {
        self.node.is_empty()
    }

    /// Checks the funds and uploads the group contract's code. Returns `None` if no node was given.
    pub async fn open(&self, story: &Story) -> Result<Option<ChainConfig>, CliError> {
        if self.node.is_empty() {
            return Ok(None);
        }
        let purse = self.signer.signer()?;
        let client = Client::connect_any(&self.node).await?;
        if !self.yes && client.status().await?.is_embedded {
            confirm_time_travel(&client).await?;
        }
        let config = self.signer.writer(&client, &self.prefix).await?;
        let gas_price = config.gas_price.clone();
        let session = Session::with(client, purse.clone(), config)?;
        let mut chain_config = ChainConfig {
            nodes: self.node.clone(),
            purse,
            prefix: self.prefix.clone(),
            denom: self.signer.denom.clone(),
            gas_price,
            code_id: 0,
            time: self.time_scale,
            edition: edition()?,
        };
        check_funds(&session, &chain_config, story).await?;
        let code = find(&session, &self.code).await?;
        check_can_create(&session.client, &session.address, &code).await?;
        chain_config.code_id = ensure_stored(&session, code).await?.id;
        Ok(Some(chain_config))
    }
}

/// The story moves an embedded chain's time forward by weeks, which ends every open vote on it.
async fn confirm_time_travel(client: &Client) -> Result<(), CliError> {
    let groups = folkmoot_founding::all_groups(client).await?.len();
    if groups == 0 {
        return Ok(());
    }
    let warning = format!(
        "chain {} already has {}, and the demo would move its time forward by weeks, ending their open votes",
        client.chain_id(),
        display::count(groups as u128, "group")
    );
    if !input::confirm(&format!("Warning: {warning}. Continue?"))? {
        return Err(CliError::refused(format!(
            "{warning}: use another chain, or add --yes"
        )));
    }
    Ok(())
}

/// Checks that the signing account can pay for the whole story.
async fn check_funds(
    session: &Session,
    chain_config: &ChainConfig,
    story: &Story,
) -> Result<(), CliError> {
    let (address, denom) = (&session.address, &chain_config.denom);
    let held = session.client.balance(address, denom).await?;
    let needed = chain_config.cost(story);
    if held >= needed {
        return Ok(());
    }
    Err(CliError::refused(format!(
        "{address} has {held}{denom}, but the story needs up to {needed}{denom}, mostly to fund its characters' \
         accounts"
    )))
}

fn edition() -> Result<String, CliError> {
    let mut bytes = [0; RUN_ID_BYTES];
    let made = OsRng.try_fill_bytes(&mut bytes);
    made.map_err(|error| CliError::other("can't generate a random number", error))?;
    Ok(hex::encode(bytes))
}
