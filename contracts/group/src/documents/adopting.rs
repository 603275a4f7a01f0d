//! The action that adopts a document.

use cosmwasm_std::{DepsMut, Env, Storage};

use crate::document::{Answer, DocumentSpec};
use crate::error::{ContractError, DocumentError, whose};
use crate::events::Event;
use crate::msg::{Height, ProposalId, SeatId};
use crate::state::documents::document_store;
use crate::state::proposals::proposal_store;
use crate::state::response::Response;
use crate::state::seats::registry;

/// Checks that the adopters may replace the current version of a document.
///
/// A document adopted by the whole group can be replaced only by the whole group. One adopted between parties can be
/// replaced only by the same parties, or by the whole group once a party has left. Parties also can't claim a name
/// while the whole group is deciding on it: a version that they adopted at or after `since_height` doesn't block the
/// group.
///
/// # Errors
/// The document belongs to other adopters.
pub(crate) fn check_may_replace(
    storage: &dyn Storage,
    kind: &str,
    parties: &[SeatId],
    since_height: Height,
) -> Result<(), ContractError> {
    let Some(latest) = document_store::latest_version(storage, kind) else {
        return Ok(());
    };
    let latest = document_store::load(storage, kind, latest)?;
    let owners = latest.parties;
    if owners == parties || (parties.is_empty() && latest.height >= since_height) {
        return Ok(());
    }
    if parties.is_empty() {
        for owner in &owners {
            if registry::load(storage, *owner)?.has_left() {
                return Ok(());
            }
        }
    }
    Err(DocumentError::Owner {
        kind: kind.into(),
        owner: whose(&owners),
        parties: whose(parties),
    }
    .into())
}

/// Action: adopts a document as the next version of its kind.
pub(crate) fn adopt(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    proposal: ProposalId,
    spec: DocumentSpec,
) -> Result<Response, ContractError> {
    let kind = spec.kind.key();
    let decision = proposal_store::load(deps.storage, proposal)?;
    let parties = decision.parties().to_vec();
    check_may_replace(deps.storage, &kind, &parties, decision.opened_height())?;
    Ok(save_new_version(
        deps.storage,
        env,
        response,
        proposal,
        parties,
        spec,
    ))
}

/// Adopts a document of the founder, under proposal 0.
pub(crate) fn adopt_at_founding(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    spec: DocumentSpec,
) -> Result<Response, ContractError> {
    spec.check()?;
    Ok(save_new_version(
        storage,
        env,
        response,
        ProposalId(0),
        Vec::new(),
        spec,
    ))
}

#[inline(never)]
fn save_new_version(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    proposal: ProposalId,
    parties: Vec<SeatId>,
    spec: DocumentSpec,
) -> Response {
    let kind = spec.kind.key();
    let sha256 = spec.sha256.to_hex();
    let pair = |answer: Answer| (answer.requirement, answer.agreement);
    let document = document_store::Document {
        title: spec.title,
        uri: spec.uri,
        sha256: spec.sha256.into(),
        answers: spec.answers.into_iter().map(pair).collect(),
        proposal,
        at: env.block.time.seconds(),
        height: Height(env.block.height),
        parties,
    };
    let version = document_store::save_next_version(storage, &kind, &document);
    response.add_event(Event::DocumentAdopted {
        kind: &kind,
        version,
        sha256: &sha256,
        proposal,
    })
}
