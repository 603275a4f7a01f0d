//! Drafts unsigned orders and ballots from the current state of the chain.

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::{ExecuteMsg, ProposalView, SeatId, Subject};
use folkmoot_engine::next_ballot;
use folkmoot_rules::{Choice, Seconds, Status};
use rand::RngCore;
use rand::rngs::OsRng;

use super::file::{Ballot, Content, Order, SignedFile};
use crate::CliError;
use crate::chain::reader::Reader;
use crate::chain::secrecy::{check_public, open_vote_in};

/// Drafts a seat's order. Its number is random unless `number` is given.
///
/// # Errors
/// Fails if the group, or the proposal or notice that the order is about, can't be read.
pub async fn draft_order(
    reader: &Reader<'_>,
    seat: SeatId,
    act: ExecuteMsg,
    number: Option<u64>,
    good_for: Seconds,
) -> Result<SignedFile, CliError> {
    if let Some(proposal) = open_vote_in(&act) {
        check_public(reader, proposal).await?;
    }
    let (title, content_hash) = subject(reader, &act).await?;
    let payment_format = !act.payments().is_empty() && reader.takes_payment_format().await?;
    let order = Order {
        seat,
        act: Box::new(act),
        content_hash,
        // Stay below 2^53, so that any JSON tool can represent the number.
        number: number.unwrap_or_else(|| OsRng.next_u64() >> 11),
        expires: reader.now().await?.saturating_add(good_for.0),
    };
    let mut file = file(reader, title, Content::Order(order)).await?;
    file.payment_format = payment_format;
    Ok(file)
}

/// Drafts a seat's next ballot. Without `good_for`, it is valid for as long as the proposal accepts ballots.
///
/// # Errors
/// Fails if a query fails, the vote is or may become secret, or the proposal's rule doesn't allow the choice.
pub async fn draft_ballot(
    reader: &Reader<'_>,
    seat: SeatId,
    view: &ProposalView,
    (choice, reason): (Choice, String),
    good_for: Option<Seconds>,
) -> Result<SignedFile, CliError> {
    let proposal = view.proposal;
    check_public(reader, proposal).await?;
    if !view.ballot_options.knows(choice) {
        return Err(CliError::refused(format!(
            "{choice} is not a choice on proposal {proposal}: its rule allows {}",
            view.ballot_options.as_str()
        )));
    }
    let ballot = Ballot {
        proposal,
        content_hash: view.content_hash.clone(),
        choice,
        reason,
        revision: next_ballot(view, reader.ballot(proposal, seat).await?.as_ref()),
        expires: match (good_for, view.status) {
            (Some(period), _) => reader.now().await?.saturating_add(period.0),
            (None, Status::Resolving { until }) => until,
            (None, _) => view.deadline,
        },
    };
    file(reader, view.title.clone(), Content::Ballot(ballot)).await
}

async fn file(
    reader: &Reader<'_>,
    title: String,
    content: Content,
) -> Result<SignedFile, CliError> {
    let place = (reader.address(), reader.group().await?.name);
    Ok(SignedFile::new(
        reader.client().chain_id(),
        place,
        title,
        content,
    ))
}

/// Queries the title and current content hash of the proposal or notice that an action is about.
async fn subject(
    reader: &Reader<'_>,
    act: &ExecuteMsg,
) -> Result<(String, Option<HexBinary>), CliError> {
    let subject = act
        .ordered()
        .map_or(Subject::None, |ordered| ordered.subject);
    Ok(match subject {
        Subject::None => (String::new(), None),
        Subject::New(title) => (title.to_owned(), None),
        Subject::Proposal(id) => {
            let view = reader.proposal(id).await?;
            (view.title, Some(view.content_hash))
        }
        Subject::Notice(group, id) => {
            let notice = reader.notice(group, id).await?.ok_or_else(|| {
                let here = reader.address();
                CliError::refused(format!("{here} has no notice of proposal {id} of {group}"))
            })?;
            (notice.title, Some(notice.content_hash))
        }
        Subject::Above(group, id) => {
            let view = reader.of(group).proposal(id).await?;
            (view.title, Some(view.content_hash))
        }
    })
}
