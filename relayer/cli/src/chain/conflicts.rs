//! Warns that a change to the rules or bylaws conflicts with another proposal, or can't take effect.

use folkmoot_api::action::Action;
use folkmoot_protocol::changes::RulesInForce;
use folkmoot_rules::{ProposalId, Status};
use folkmoot_words::say;

use crate::chain::reader::Reader;
use crate::{CliError, display};

/// `own` is the proposal that has these actions, once it is open.
pub async fn warnings(
    reader: &Reader<'_>,
    own: Option<ProposalId>,
    actions: &[Action],
) -> Result<Vec<String>, CliError> {
    if !actions
        .iter()
        .any(|action| action.changes_charter() || action.changes_bylaws())
    {
        return Ok(Vec::new());
    }
    let charter = reader.charter().await?;
    let mut earlier = Vec::new();
    for version in 1..charter.version {
        earlier.push(reader.charter_version(Some(version)).await?);
    }
    // A contract that has no bylaws refuses the query.
    let bylaws = reader.bylaws().await.ok().and_then(|view| view.bylaws);
    let contract = reader.group().await?.contract;
    let rules = RulesInForce::new(&charter, &earlier, bylaws.as_ref()).on_contract(&contract);
    let words = display::locale();
    if rules.rules_out(actions) {
        // The contract refuses a new proposal itself, and gives the exact reason.
        return Ok(own
            .map(|_| format!("Warning: {}", say!(words, "change-ruled-out")))
            .into_iter()
            .collect::<Vec<_>>());
    }
    let mut warnings = Vec::new();
    for other in reader.proposals(false).await? {
        let is_pending = !other.status.is_final() && other.status != Status::ExecutionFailed;
        if is_pending
            && !other.origin.is_mirror()
            && own != Some(other.proposal)
            && rules.conflict(actions, &reader.content(other.proposal).await?.actions)
        {
            warnings.push(format!(
                "Warning: {}",
                say!(words, "change-conflicts", number = other.proposal)
            ));
        }
    }
    Ok(warnings)
}
