//! Fetches and reads the chain of a partner on another site.

use std::collections::BTreeSet;
use std::fmt::Display;
use std::time::Duration;

use clap::Args;
use cosmwasm_std::Event;
use folkmoot_localnet::Replay;
use folkmoot_outbound::{GuardedClient, Limits, Policy, StatusCode};

use super::failure::Failure;
use super::receipt;
use crate::runtime;

/// A site allows ten minutes for the download of its chain.
const EXPORT_LIMITS: Limits = Limits {
    time: Duration::from_secs(600),
    bytes: 1_000_000_000,
};

/// Where to find a partner's chain.
#[derive(Args, Debug)]
#[command(next_help_heading = "Votes of partners on other sites")]
pub struct PartnerArgs {
    /// Download the partner's chain from this site, which may be at a private address. By default, from the site in the file
    #[arg(long, value_name = "URL", conflicts_with_all = ["chain", "group"])]
    partner_site: Option<String>,
    /// Ask this node, if the partner is on a network of validators
    #[arg(long, value_name = "URL", conflicts_with_all = ["chain", "group", "partner_site"])]
    pub partner_node: Option<String>,
}

/// Replays the chain of the site that a file names, or of `--partner-site`, and keeps the block at `height`.
pub fn download(site: &str, args: &PartnerArgs, height: u64) -> Result<Replay, Failure> {
    // The partner chose the address in the file, so only an address that the user names may be private.
    let client = GuardedClient::new(Policy::default().allowing(&args.partner_site));
    let site = args.partner_site.as_deref().unwrap_or(site);
    let site = site.trim_end_matches('/');
    let url = format!("{site}/chain/export");
    let runtime = runtime::build().map_err(download_failed)?;
    let response = runtime.block_on(client.with_limits(EXPORT_LIMITS).get(&url));
    let response = response.map_err(download_failed)?;
    let reason = match response.status {
        StatusCode::OK => {
            let replay = receipt::replay(response.body.as_slice(), &BTreeSet::from([height]));
            return replay.map_err(|error| {
                Failure::Invalid(format!("the chain of {site} is invalid: {error}"))
            });
        }
        StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => format!(
            "{site} gives its chain only to members. Ask one of them for the export, and add it with --chain"
        ),
        StatusCode::NOT_FOUND => {
            format!(
                "{site} has no chain of its own. Name a node of its network with --partner-node"
            )
        }
        status => {
            return Err(download_failed(format!(
                "{site} answered with status {status}"
            )));
        }
    };
    Err(Failure::NotChecked(reason))
}

fn download_failed(error: impl Display) -> Failure {
    Failure::NotChecked(format!(
        "its chain can't be downloaded: {error}. Try again later, name the site with --partner-site (which may be a \
         private address), or add its export with --chain"
    ))
}

pub fn node_failed(error: impl Display) -> Failure {
    Failure::NotChecked(format!(
        "the node can't be asked: {error}. Try again later, or name another with --partner-node"
    ))
}

/// Returns the events of one block. Fails if the replay is of another chain, or ends before that block.
pub fn events_at<'a>(
    replay: &'a Replay,
    chain_id: &str,
    height: u64,
) -> Result<&'a [Event], Failure> {
    if replay.chain_id != chain_id {
        return Err(Failure::NotChecked(format!(
            "the export is of chain {}, not of {chain_id}. Add the partner's own export with --chain",
            replay.chain_id
        )));
    }
    if replay.hidden_transactions.is_some() {
        return Err(Failure::NotChecked(
            "its site has members-only groups, so this export can't be replayed. Ask somebody who may read every group \
             there for the export, and add it with --chain"
                .to_owned(),
        ));
    }
    if replay.height < height {
        return Err(Failure::Invalid(format!(
            "the export ends at block {}, before the vote's block {height}. If the export is newer than the vote, its site \
             forged the vote, or lost it in a restore",
            replay.height
        )));
    }
    let block = replay.blocks.get(&height);
    Ok(block.map_or(&[][..], |block| &block.events))
}

pub fn is_from(event: &Event, kind: &str, contract: &str) -> bool {
    event.ty.strip_prefix("wasm-") == Some(kind) && has(event, "_contract_address", contract)
}

pub fn has(event: &Event, key: &str, value: &str) -> bool {
    let mut attributes = event.attributes.iter();
    attributes.any(|attribute| attribute.key == key && attribute.value == value)
}
