//! Checks the vote of a partner that shares the joint group's site against that site's chain.

use std::path::Path;

use cosmwasm_std::Event;
use folkmoot_api::msg::{Origin, Verdict};
use folkmoot_chain::Client;
use folkmoot_localnet::Replay;
use folkmoot_rules::UpstreamBallot;
use folkmoot_services::trust::reported::ReportedVote;
use serde::Deserialize;

use super::failure::Failure;
use super::partner_chain::{PartnerArgs, download, events_at, has, is_from, node_failed};
use super::repeated_fields;
use crate::chain::reader::Reader;
use crate::{CliError, display, runtime};

const LIMIT: &str = "This check finds the proposal by its number, and doesn't compare its wording or a split vote's shares.";

/// Reads a reported vote. Returns `None` for any other file.
pub fn read(path: &Path) -> Option<Result<ReportedVote, String>> {
    let text = folkmoot_input::read_file(path).ok()?;
    let file: serde_json::Value = serde_json::from_slice(text.as_bytes()).ok()?;
    let vote = ReportedVote::deserialize(file.get("reported_vote")?);
    Some(repeated_fields::check(&text).and(vote.map_err(|error| error.to_string())))
}

/// Returns the height of the block that must have the vote.
pub fn height(path: &Path) -> Option<u64> {
    Some(read(path)?.ok()?.height)
}

/// Returns what the vote says and what confirms it, or what is wrong with it. `export` is the replay of `--chain`.
pub fn check(
    vote: &ReportedVote,
    args: &PartnerArgs,
    export: Option<&Replay>,
) -> Result<String, Failure> {
    let claim = display::line(&format!(
        "{} voted {} on proposal {} of the joint group {}",
        vote.name,
        ballot_word(&vote.ballot),
        vote.proposal,
        vote.joint
    ));
    let chain = match (export, &args.partner_node) {
        (Some(export), _) => check_replay(vote, export),
        (None, Some(node)) => ask_node(vote, node),
        (None, None) => {
            download(&vote.site, args, vote.height).and_then(|export| check_replay(vote, &export))
        }
    };
    match chain {
        Ok(found) => Ok(format!("{claim}.\n{found}\n{LIMIT}")),
        Err(failure) => Err(failure.about(&claim)),
    }
}

/// Returns a vote as the event `rolled_up` words it.
fn ballot_word(ballot: &UpstreamBallot) -> &'static str {
    match ballot {
        UpstreamBallot::Signal(signal) => signal.as_str(),
        UpstreamBallot::Split(_) | UpstreamBallot::SplitAs { .. } => "split",
    }
}

/// The replay runs the real contracts, so the event follows from the members' ballots.
fn check_replay(vote: &ReportedVote, replay: &Replay) -> Result<String, Failure> {
    let (chain_id, height) = (&vote.chain_id, vote.height);
    let is_cast = |event: &Event| {
        is_from(event, "rolled_up", &vote.group)
            && has(event, "group", &vote.joint)
            && has(event, "proposal", &vote.proposal.to_string())
            && has(event, "mirror", &vote.mirror.to_string())
            && has(event, "ballot", ballot_word(&vote.ballot))
            && has(event, "verdict", "counted")
    };
    if !events_at(replay, chain_id, height)?.iter().any(is_cast) {
        return Err(Failure::missing_vote(height));
    }
    Ok(format!(
        "Its members cast this vote in block {height} of chain {chain_id}, whose {} transactions replay.",
        replay.transactions
    ))
}

/// The validators have checked the transactions, so this trusts the node's answer.
fn ask_node(vote: &ReportedVote, node: &str) -> Result<String, Failure> {
    let runtime = runtime::build().map_err(node_failed)?;
    let view = runtime.block_on(async {
        let client = Client::connect(node).await?;
        Reader::new(&client, &vote.group)
            .proposal(vote.mirror)
            .await
    });
    let view = view.map_err(|error: CliError| node_failed(error.chain()))?;
    let is_asked = matches!(
        &view.origin,
        Origin::Mirror { group, proposal, .. } if *group == vote.joint && *proposal == vote.proposal
    );
    let cast = view.roll_up.filter(|cast| cast.verdict == Verdict::Counted);
    if is_asked && cast.is_some_and(|cast| cast.ballot == vote.ballot) {
        Ok("The node confirms that the group cast this vote.".to_owned())
    } else {
        Err(Failure::missing_vote(vote.height))
    }
}
