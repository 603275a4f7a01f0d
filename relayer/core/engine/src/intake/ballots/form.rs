//! Builds the message to sign for a vote.

use folkmoot_api::msg::SignedBallot;
use folkmoot_protocol::intake::{BallotForm, BallotRequest, Problem};
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_store::{Ballot, StoreError};
use serde::Deserialize;

use super::body::wallet_of;
use super::checked::next_revision;
use super::validator::BallotValidator;
use crate::Context;
use crate::intake::signable::Signable;
use crate::intake::{Intake, problems};

/// An expiry within this many seconds of the deadline counts as a default, not as a deliberately early one.
const SPARE: u64 = 60;

/// Returns a ballot that only lacks its signature.
pub(in crate::intake) async fn fill(
    intake: &Intake,
    group: &str,
    proposal: ProposalId,
    request: &BallotRequest,
) -> Result<BallotForm, Problem> {
    let wallet = wallet_of(request.wallet.clone())?.key().to_owned();
    let validator = BallotValidator::open(intake, group, proposal).await?;
    validator.check_open()?;
    let (seat, signatures) = validator.seat(&[&wallet])?;
    let seat = seat.seat;
    let next = validator.next_revision(seat).await?;
    let waiting = pending(&intake.context, group, proposal, seat).await;
    let waiting = waiting.map_err(problems::store_error)?;
    let ballot = SignedBallot {
        choice: request.choice,
        reason: request.reason.clone(),
        revision: next_revision(next, &waiting),
        expires: request
            .expires
            .unwrap_or_else(|| default_expiry(&waiting, validator.proposal.deadline)),
        signatures: Vec::new(),
    };
    let text = validator.text(&ballot)?;
    let fields = validator.fields(&ballot)?;
    let signable = Signable {
        digest: fields.eip712_digest(),
        text,
        typed_data: fields.typed_data(),
    };
    Ok(BallotForm {
        message: signable.into(),
        chain: intake.context.client.chain_id().to_owned(),
        group_name: validator.group_name().to_owned(),
        title: validator.proposal.title.clone(),
        content_hash: validator.proposal.content_hash.clone(),
        seat,
        signatures,
        wallet,
        choice: Some(ballot.choice),
        revision: ballot.revision,
        expires: ballot.expires,
        reason: ballot.reason,
    })
}

/// Returns the seat's ballots that aren't on chain yet.
async fn pending(
    context: &Context,
    group: &str,
    proposal: ProposalId,
    seat: SeatId,
) -> Result<Vec<Ballot>, StoreError> {
    let mut store = context.store.read_latest().await?;
    let waiting = store
        .ballots()
        .waiting_of_seat(group, proposal.0, seat.0.into())
        .await?;
    store.cancel().await?;
    Ok(waiting)
}

/// Returns the default expiry: the deadline, or one second before a pending ballot that this one would replace. A
/// member who changes their vote twice within a block then signs a third ballot, not the first again.
fn default_expiry(waiting: &[Ballot], deadline: u64) -> u64 {
    let ends = waiting
        .iter()
        .filter_map(|ballot| SignedBallot::deserialize(&ballot.payload).ok())
        .map(|ballot| ballot.expires);
    let usual = ends.filter(|end| deadline.saturating_sub(*end) < SPARE);
    let before = usual.min().map(|end| end.saturating_sub(1));
    before.unwrap_or(deadline).min(deadline)
}
