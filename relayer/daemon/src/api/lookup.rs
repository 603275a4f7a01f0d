//! What a request is about: a followed group, and its proposals, each asked for once a block.

use std::sync::Arc;

use axum::http::StatusCode;
use folkmoot_chain::ChainError;
use folkmoot_group::msg::ProposalView;
use folkmoot_rules::ProposalId;

use super::{Problem, Shared};
use crate::relay::Roll;

/// Proposals behind the newest that was read which the node is asked for: they may have been opened since.
const AHEAD: u64 = 16;

/// Who sits in a group, if it is followed.
pub(super) async fn followed(shared: &Shared, group: &str) -> Result<Arc<Roll>, Problem> {
    if shared.context.pulse.follows(group) {
        return match shared.context.rolls.of(group) {
            Some(roll) => Ok(roll),
            None => first_roll(shared, group).await,
        };
    }
    let now = shared.context.pulse.now();
    if !now.started {
        return Err(Problem::starting());
    }
    if now.unread.contains_key(group) {
        return Err(Problem::unreadable(group));
    }
    let detail = format!("this relayer does not follow a group {group}");
    let title = "The group is not followed here";
    Err(missing("group-not-followed", title, detail).with("group", group))
}

/// The roll of a group that the relayer is about to read for the first time.
async fn first_roll(shared: &Shared, group: &str) -> Result<Arc<Roll>, Problem> {
    let roll = async {
        let contract = shared.context.contract(group);
        let (view, seats) = tokio::try_join!(contract.group(), contract.seats())?;
        Ok(Arc::new(Roll::of(&view, seats)))
    };
    let height = shared.context.pulse.moment().next_height;
    let question = format!("roll {group}");
    Ok(shared.recent.ask(height, question, roll).await?)
}

/// A proposal of a followed group.
pub(super) async fn proposal(
    shared: &Shared,
    roll: &Roll,
    group: &str,
    proposal: ProposalId,
) -> Result<ProposalView, Problem> {
    let unknown = || {
        let detail = format!("group {group} has no proposal {proposal}");
        missing("proposal-unknown", "No such proposal", detail).with("proposal", proposal.0)
    };
    if proposal.0 > roll.newest.0.saturating_add(AHEAD) {
        return Err(unknown());
    }
    // numbers have no gaps: the first that is missing answers for all behind it
    for before in roll.newest.0.saturating_add(1)..proposal.0 {
        view(shared, group, ProposalId(before))
            .await?
            .ok_or_else(unknown)?;
    }
    view(shared, group, proposal).await?.ok_or_else(unknown)
}

async fn view(
    shared: &Shared,
    group: &str,
    proposal: ProposalId,
) -> Result<Option<ProposalView>, ChainError> {
    let view = async {
        match shared.context.contract(group).proposal(proposal).await {
            Ok(view) => Ok(Some(view)),
            Err(ChainError::Refused { .. }) => Ok(None),
            Err(error) => Err(error),
        }
    };
    let question = format!("proposal {group}/{proposal}");
    let height = shared.context.pulse.moment().next_height;
    shared.recent.ask(height, question, view).await
}

fn missing(slug: &str, title: &'static str, detail: String) -> Problem {
    Problem::new(StatusCode::NOT_FOUND, slug, title, detail)
}
