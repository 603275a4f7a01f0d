//! Checks the vote of a partner on another site against that partner's own chain.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use clap::Args;
use cosmwasm_std::Event;
use folkmoot_chain::Client;
use folkmoot_localnet::Replay;
use folkmoot_outbound::{GuardedClient, Limits, Policy, StatusCode};
use folkmoot_protocol::links::proxy::events::STORED;
use folkmoot_protocol::links::proxy::msg::{ProxyQuery, Sent};
use folkmoot_protocol::links::proxy::statement::hash;
use folkmoot_protocol::links::{Party, fingerprint};
use folkmoot_services::trust::record::{self, Support, describe};
use folkmoot_services::trust::signed::{PartnerVote, Vote, VoteKind, voter};
use serde::Deserialize;

use super::{receipt, repeated_fields};
use crate::{display, runtime};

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
    partner_node: Option<String>,
}

/// Reads a partner's vote. Returns `None` for any other file.
pub fn read(path: &Path) -> Option<Result<PartnerVote, String>> {
    let text = folkmoot_input::read_file(path).ok()?.text;
    let file: serde_json::Value = serde_json::from_str(&text).ok()?;
    let vote = PartnerVote::deserialize(file.get("partner_vote")?);
    Some(repeated_fields::check(&text).and(vote.map_err(|error| error.to_string())))
}

/// Returns the height of the block that must have the vote.
pub fn height(path: &Path) -> Option<u64> {
    let file = read(path)?.ok()?;
    Some(
        Vote::read(&file.question, &file.vote.statement)
            .ok()?
            .height,
    )
}

/// Returns what the vote says and what confirms it, or what is wrong with it. `export` is the replay of `--chain`.
pub fn check(
    file: &PartnerVote,
    args: &PartnerArgs,
    export: Option<&Replay>,
) -> Result<String, String> {
    let vote = file.check_signature()?;
    let party = voter(&file.terms);
    let link_id = file.terms.link_id().map_err(|error| error.to_string())?;
    let act = match vote.kind {
        VoteKind::Joint | VoteKind::Ratification => format!("voted {} on", describe(&vote.ballot)),
        VoteKind::Veto => "vetoed".to_owned(),
        VoteKind::NoVeto => return Err("the statement is not a vote".to_owned()),
    };
    let claim = display::line(&format!(
        "{} {act} proposal {}, over the link with the fingerprint {}",
        party.name,
        vote.proposal,
        fingerprint(&link_id)
    ));
    let support = file
        .record
        .as_ref()
        .map(|text| record::check(text, &party.group, &vote));
    let record = match support.transpose() {
        Ok(Some(Support::Ballots)) => "The ballots in its record give this vote.",
        Ok(Some(Support::TotalsOnly)) => "Its record has only totals, which give this vote.",
        Ok(None) => "No record came with it.",
        Err(reason) => return Err(format!("{claim}, but {reason}")),
    };
    let chain = match (export, &args.partner_node) {
        (Some(export), _) => check_replay(file, &vote, export),
        (None, Some(node)) => ask_node(file, node),
        (None, None) => {
            download(file, args, &vote).and_then(|export| check_replay(file, &vote, &export))
        }
    };
    match chain {
        Ok(found) => Ok(format!("{claim}.\n{record}\n{found}")),
        Err(reason) => Err(format!("{claim}, but {reason}")),
    }
}

fn download(file: &PartnerVote, args: &PartnerArgs, vote: &Vote) -> Result<Replay, String> {
    // The partner chose the address in the file, so only an address that the user names may be private.
    let client = GuardedClient::new(Policy::default().allowing(&args.partner_site));
    let site = args
        .partner_site
        .as_ref()
        .unwrap_or(&file.site)
        .trim_end_matches('/');
    let url = format!("{site}/chain/export");
    let runtime = runtime::build().map_err(|error| error.to_string())?;
    let response = runtime.block_on(client.with_limits(EXPORT_LIMITS).get(&url));
    let response = response.map_err(|error| {
        format!("its chain can't be downloaded: {error}. --partner-site names another address")
    })?;
    match response.status {
        StatusCode::OK => {}
        StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => {
            return Err(format!(
                "the chain of {site} is closed, so the vote can't be checked. Ask one of its members for the export, and \
                 add it with --chain"
            ));
        }
        StatusCode::NOT_FOUND => {
            return Err(format!(
                "{site} has no chain of its own. Name a node of its network with --partner-node"
            ));
        }
        status => {
            return Err(format!(
                "{site} answered with status {status} when asked for its chain"
            ));
        }
    }
    let replay = receipt::replay(response.body.as_slice(), &BTreeSet::from([vote.height]));
    replay.map_err(|error| format!("the chain of {site} is invalid: {error}"))
}

/// The replay runs the real contracts, so a statement in it came from the group's members.
fn check_replay(file: &PartnerVote, vote: &Vote, replay: &Replay) -> Result<String, String> {
    let Party {
        chain_id, proxy, ..
    } = voter(&file.terms);
    if replay.chain_id != *chain_id {
        return Err(format!(
            "the export is of chain {}, not of {chain_id}",
            replay.chain_id
        ));
    }
    let height = vote.height;
    let block = replay.blocks.get(&height);
    let events = block.map_or(&[][..], |block| &block.events);
    let statement = hash(&file.vote.statement).to_hex();
    let is_stored = |event: &Event| is_from(event, STORED, proxy) && has(event, "hash", &statement);
    let group = &voter(&file.terms).group;
    let is_cast = |event: &Event| {
        let has_effect = match vote.kind {
            VoteKind::Veto => is_from(event, "veto_delivered", group),
            _ => is_from(event, "rolled_up", group) && has(event, "verdict", "counted"),
        };
        has_effect && has(event, "group", proxy)
    };
    if !events.iter().any(is_stored) || !events.iter().any(is_cast) {
        return Err(format!(
            "its chain has no such vote in block {height}. Its site forged the vote, or lost it in a restore"
        ));
    }
    Ok(format!(
        "Its members cast this vote in block {height} of chain {chain_id}, whose {} transactions replay.",
        replay.transactions
    ))
}

fn is_from(event: &Event, kind: &str, contract: &str) -> bool {
    event.ty.strip_prefix("wasm-") == Some(kind) && has(event, "_contract_address", contract)
}

fn has(event: &Event, key: &str, value: &str) -> bool {
    let mut attributes = event.attributes.iter();
    attributes.any(|attribute| attribute.key == key && attribute.value == value)
}

/// The validators have checked the transactions, so this trusts the node's answer.
fn ask_node(file: &PartnerVote, node: &str) -> Result<String, String> {
    #[derive(Deserialize)]
    struct Numbered {
        number: u64,
    }
    let numbered: Numbered =
        serde_json::from_str(&file.vote.statement).map_err(|error| error.to_string())?;
    let query = ProxyQuery::Statements {
        start_after: Some(numbered.number.saturating_sub(1)),
        limit: Some(1),
    };
    let proxy = &voter(&file.terms).proxy;
    let runtime = runtime::build().map_err(|error| error.to_string())?;
    let stored = runtime.block_on(async {
        let client = Client::connect(node).await?;
        client.smart::<_, Vec<Sent>>(proxy, &query).await
    });
    let stored = stored.map_err(|error| format!("the node can't be asked: {error}"))?;
    match stored
        .iter()
        .any(|sent| sent.statement == file.vote.statement)
    {
        true => Ok("The node confirms that the group's proxy stored this vote.".to_owned()),
        false => Err("its chain has no such vote. Its site forged the vote".to_owned()),
    }
}
