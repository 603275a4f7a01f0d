//! Keeps a voter's choice on this device while a vote is secret, or could still become so.
//!
//! The contract would refuse such a ballot too, but only after a node or a relayer had read it.

use folkmoot_api::ballot_box::Request;
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::msg::{ExecuteMsg, ProposalId};

use super::reader::Reader;
use crate::{CliError, display};

/// Returns the proposal on which a message votes without encryption.
pub fn open_vote_in(message: &ExecuteMsg) -> Option<ProposalId> {
    match message {
        ExecuteMsg::Vote { proposal, .. }
        | ExecuteMsg::BallotBox {
            proposal,
            request: Request::Vote { .. },
        } => Some(*proposal),
        _ => None,
    }
}

/// Fails during the notice period. After it, returns the formalities, which no demand can change any more.
pub async fn after_notice(
    reader: &Reader<'_>,
    proposal: ProposalId,
) -> Result<Option<Formalities>, CliError> {
    // Read the time first, or a demand at the last moment could be missed.
    let now = reader.now().await?;
    match reader.formalities(proposal).await? {
        Some(found) if now < found.opens_at => Err(CliError::refused(format!(
            "voting on proposal {proposal} hasn't started: its notice period lasts until {}",
            display::until(found.opens_at, now)
        ))),
        found => Ok(found),
    }
}

/// Fails unless ballots on the proposal are public, and will stay so.
pub async fn check_public(reader: &Reader<'_>, proposal: ProposalId) -> Result<(), CliError> {
    match after_notice(reader, proposal).await? {
        Some(found) if found.secret => Err(CliError::refused(format!(
            "the vote on proposal {proposal} is secret, so your choice was not sent: use `folkmoot {}`, which encrypts it",
            found.election.map_or("vote", |_| "election vote")
        ))),
        _ => Ok(()),
    }
}
