//! Checks the vote of a partner on another site against that partner's own chain.

use std::path::Path;

use cosmwasm_std::Event;
use folkmoot_chain::Client;
use folkmoot_localnet::Replay;
use folkmoot_protocol::links::fingerprint;
use folkmoot_protocol::links::proxy::events::STORED;
use folkmoot_protocol::links::proxy::msg::{ProxyQuery, Sent};
use folkmoot_protocol::links::proxy::statement::hash;
use folkmoot_services::trust::record::{self, Support, describe};
use folkmoot_services::trust::signed::{PartnerVote, Vote, VoteKind, voter};
use serde::Deserialize;

use super::failure::Failure;
use super::partner_chain::{PartnerArgs, download, events_at, has, is_from, node_failed};
use super::repeated_fields;
use crate::{display, runtime};

/// Reads a partner's vote. Returns `None` for any other file.
pub fn read(path: &Path) -> Option<Result<PartnerVote, String>> {
    let text = folkmoot_input::read_file(path).ok()?;
    let file: serde_json::Value = serde_json::from_slice(text.as_bytes()).ok()?;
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
) -> Result<String, Failure> {
    let vote = file.check_signature()?;
    let party = voter(&file.terms);
    let link_id = file.terms.link_id().map_err(|error| error.to_string())?;
    let act = match vote.kind {
        VoteKind::Joint | VoteKind::Ratification => format!("voted {} on", describe(&vote.ballot)),
        VoteKind::Veto => "vetoed".to_owned(),
        VoteKind::NoVeto => return Err("the statement is not a vote".to_owned().into()),
    };
    let claim = display::line(&format!(
        "{} {act} proposal {}, over the connection with the code {}",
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
        Err(reason) => return Err(Failure::Invalid(reason).about(&claim)),
    };
    let chain = match (export, &args.partner_node) {
        (Some(export), _) => check_replay(file, &vote, export),
        (None, Some(node)) => ask_node(file, node),
        (None, None) => download(&file.site, args, vote.height)
            .and_then(|export| check_replay(file, &vote, &export)),
    };
    match chain {
        Ok(found) => Ok(format!("{claim}.\n{record}\n{found}")),
        Err(failure) => Err(failure.about(&claim)),
    }
}

/// The replay runs the real contracts, so a statement in it came from the group's members.
fn check_replay(file: &PartnerVote, vote: &Vote, replay: &Replay) -> Result<String, Failure> {
    let party = voter(&file.terms);
    let (chain_id, proxy, group) = (&party.chain_id, &party.proxy, &party.group);
    let height = vote.height;
    let events = events_at(replay, chain_id, height)?;
    let statement = hash(&file.vote.statement).to_hex();
    let is_stored = |event: &Event| is_from(event, STORED, proxy) && has(event, "hash", &statement);
    let is_cast = |event: &Event| {
        let has_effect = match vote.kind {
            VoteKind::Veto => is_from(event, "veto_delivered", group),
            _ => is_from(event, "rolled_up", group) && has(event, "verdict", "counted"),
        };
        has_effect && has(event, "group", proxy)
    };
    if !events.iter().any(is_stored) || !events.iter().any(is_cast) {
        return Err(Failure::missing_vote(height));
    }
    Ok(format!(
        "Its members cast this vote in block {height} of chain {chain_id}, whose {} transactions replay.",
        replay.transactions
    ))
}

/// The validators have checked the transactions, so this trusts the node's answer.
fn ask_node(file: &PartnerVote, node: &str) -> Result<String, Failure> {
    #[derive(Deserialize)]
    struct Numbered {
        number: u64,
    }
    let numbered: Numbered = serde_json::from_slice(file.vote.statement.as_bytes())
        .map_err(|error| error.to_string())?;
    let query = ProxyQuery::Statements {
        start_after: Some(numbered.number.saturating_sub(1)),
        limit: Some(1),
    };
    let proxy = &voter(&file.terms).proxy;
    let runtime = runtime::build().map_err(node_failed)?;
    let stored = runtime.block_on(async {
        let client = Client::connect(node).await?;
        client.smart::<_, Vec<Sent>>(proxy, &query).await
    });
    let stored = stored.map_err(node_failed)?;
    if !stored
        .iter()
        .any(|sent| sent.statement == file.vote.statement)
    {
        return Err(Failure::Invalid(
            "its chain has no such vote. Its site forged the vote".to_owned(),
        ));
    }
    Ok("The node confirms that the group's proxy stored this vote.".to_owned())
}
