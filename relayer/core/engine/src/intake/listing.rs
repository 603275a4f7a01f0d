//! Lists a group's proposals from its contract, for a relayer that keeps no journal.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

use std::sync::Arc;

use folkmoot_api::bylaws::Formalities;
use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::msg::{Origin, ProposalView, QueryMsg};
use folkmoot_chain::{ChainError, from_value_lenient};
use folkmoot_protocol::intake::Problem;
use folkmoot_protocol::reader::BoxReader;
use folkmoot_rules::{ProposalId, Status};
use futures::future::try_join_all;
use serde_json::Value;

use super::{Intake, lookup};

/// The proposals in one query. Every chunk starts after a multiple of this, so all clients share the cached answers.
const CHUNK_SIZE: u32 = 30;
/// The most chunks that one request searches. They hold more than the largest page.
const MAX_CHUNKS: usize = 10;

/// A proposal with the figures that its group's tally lacks.
#[derive(Debug)]
pub struct ListedProposal {
    pub view: ProposalView,
    /// When voting ends, in Unix seconds. A ballot box closes before the proposal's deadline.
    pub closes_at: u64,
    /// The number of members who have voted.
    pub voted: u32,
    /// For a vote on a joint decision, the highest group that decides it, and its proposal.
    pub joint: Option<(String, ProposalView)>,
}

impl Intake {
    /// Returns up to `limit` proposals with numbers below `before`, newest first, and the `before` of the next
    /// page. A page can be short without being the last, because the search for wanted proposals is limited.
    ///
    /// # Errors
    /// The group isn't followed, or the node doesn't answer.
    pub async fn proposals(
        &self,
        group: &str,
        before: Option<ProposalId>,
        limit: usize,
        is_wanted: impl Fn(Status) -> bool,
    ) -> Result<(Vec<ListedProposal>, Option<ProposalId>), Problem> {
        let newest = newest(self, group).await?;
        let highest = before.map_or(newest, |before| before.0.saturating_sub(1).min(newest));
        let mut views = Vec::new();
        let mut next = None;
        let chunks = 0..highest.div_ceil(CHUNK_SIZE.into());
        for number in chunks.rev().take(MAX_CHUNKS) {
            let start_after = number * u64::from(CHUNK_SIZE);
            let chunk = chunk(self, group, ProposalId(start_after)).await?;
            let older = chunk.iter().rev().filter(|view| view.proposal.0 <= highest);
            views.extend(older.filter(|view| is_wanted(view.status)).cloned());
            if views.len() > limit {
                views.truncate(limit);
                next = views.last().map(|view| view.proposal);
                break;
            }
            next = (start_after > 0).then_some(ProposalId(start_after + 1));
        }
        let listed = views.into_iter().map(|view| complete(self, group, view));
        Ok((try_join_all(listed).await?, next))
    }
}

/// Returns the group's highest proposal number. A proxy has no proposals on this chain.
async fn newest(intake: &Intake, group: &str) -> Result<u64, Problem> {
    lookup::followed(intake, group).await?;
    if lookup::is_proxy(intake, group).await? {
        return Ok(0);
    }
    let count = async { Ok(intake.context.contract(group).group().await?.proposals) };
    intake.cached(format!("newest {group}"), count).await
}

/// Returns the proposals after `start_after`, oldest first, without any that are too new for this program to decode.
async fn chunk(
    intake: &Intake,
    group: &str,
    start_after: ProposalId,
) -> Result<Arc<Vec<ProposalView>>, Problem> {
    let views = async {
        let query = QueryMsg::Proposals {
            start_after: Some(start_after),
            limit: Some(CHUNK_SIZE),
            newest_first: false,
        };
        let values: Vec<Value> = intake.context.client.smart(group, &query).await?;
        let known = values
            .into_iter()
            .flat_map(from_value_lenient::<ProposalView>);
        Ok(Arc::new(known.collect::<Vec<_>>()))
    };
    let cache_key = format!("proposals {group}/{start_after}");
    intake.cached(cache_key, views).await
}

async fn complete(
    intake: &Intake,
    group: &str,
    view: ProposalView,
) -> Result<ListedProposal, Problem> {
    let mut closes_at = view.deadline;
    let mut voted = u32::try_from(view.tally.seats.present()).unwrap_or(u32::MAX);
    let formalities = lookup::formalities(intake, group, view.proposal).await?;
    if let Some(formalities) = formalities.filter(Formalities::uses_box) {
        closes_at = formalities.closes_at;
        let in_box = turnout(intake, &formalities.ballot_box, group, view.proposal).await?;
        voted = in_box.unwrap_or(voted);
    }
    let joint = match view.origin {
        Origin::Mirror { .. } => original(intake, &view).await?,
        _ => None,
    };
    Ok(ListedProposal {
        view,
        closes_at,
        voted,
        joint,
    })
}

/// Returns `None` if the box can't be read. Bylaws can name any contract, which must not hide the group's proposals.
async fn turnout(
    intake: &Intake,
    ballot_box: &str,
    group: &str,
    proposal: ProposalId,
) -> Result<Option<u32>, Problem> {
    let turnout = async {
        let reader = BoxReader::new(&intake.context.client, ballot_box, group);
        match reader.vote(proposal).await {
            Ok(vote) => Ok(Some(vote.turnout)),
            Err(ChainError::Refused { .. } | ChainError::Decode { .. }) => Ok(None),
            Err(error) => Err(error),
        }
    };
    let cache_key = format!("turnout {group}/{proposal}");
    intake.cached(cache_key, turnout).await
}

/// Follows a mirror to the original proposal. Returns `None` if a group on the way isn't followed, or is on another site.
async fn original(
    intake: &Intake,
    mirror: &ProposalView,
) -> Result<Option<(String, ProposalView)>, Problem> {
    let mut origin = mirror.origin.clone();
    // An oversight group's mirror adds one step to the levels of a joint proposal.
    for _ in 0..=MAX_DEPTH {
        let (Origin::Mirror {
            group, proposal, ..
        }
        | Origin::Review {
            group, proposal, ..
        }) = origin
        else {
            break;
        };
        if !intake.context.follows(&group) || lookup::is_proxy(intake, &group).await? {
            break;
        }
        let Some(view) = lookup::view(intake, &group, proposal).await? else {
            break;
        };
        if !view.origin.is_mirror() {
            return Ok(Some((group, view)));
        }
        origin = view.origin;
    }
    Ok(None)
}
