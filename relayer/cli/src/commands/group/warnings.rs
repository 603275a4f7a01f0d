//! Warns a voter where a member's money would go, of conflicting rule changes, and of bylaws that name an unknown ballot box.

use folkmoot_api::action::Action;
use folkmoot_api::msg::ProposalView;
use folkmoot_embedded::BALLOT_BOX_WASM;
use folkmoot_founding::StandardBox;

use super::context::GroupContext;
use crate::CliError;
use crate::chain::conflicts;
use crate::chain::reader::Reader;
use crate::commands::bylaws::UNKNOWN_BOX;
use crate::output::{print_stderr, sanitize};

/// Prints the warnings of `group show --proposal` on stderr. A failure to read them is reported, and doesn't stop the vote.
pub async fn warn_voter(reader: &Reader<'_>, view: &ProposalView) {
    let warnings = read(reader, view).await.unwrap_or_else(|error| {
        vec![format!(
            "Warning: could not check whether this proposal affects a member's money: {error}"
        )]
    });
    for warning in warnings {
        print_stderr(&sanitize(&warning));
    }
}

async fn read(reader: &Reader<'_>, view: &ProposalView) -> Result<Vec<String>, CliError> {
    let mut warnings = Vec::new();
    // Most proposals touch no seat, and don't need the whole group to be read.
    if !view.origin.is_mirror() {
        let actions = reader.content(view.proposal).await?.actions;
        warnings = conflicts::warnings(reader, Some(view.proposal), &actions).await?;
        for action in &actions {
            if let Some(ballot_box) = action.ballot_box() {
                let standard = StandardBox::new(BALLOT_BOX_WASM);
                let is_known = standard.runs_at(reader.client(), ballot_box).await?;
                warnings.extend((!is_known).then(|| UNKNOWN_BOX.to_owned()));
            }
        }
        let affects_money = |action: &Action| {
            matches!(
                action,
                Action::RemoveSeat { .. } | Action::ChangeSeat { .. } | Action::Join { .. }
            )
        };
        if !actions.iter().any(affects_money) {
            return Ok(warnings);
        }
    }
    let around = GroupContext::read(reader, Some(view.proposal)).await?;
    let model = &around.model;
    let original = model
        .group(reader.address())
        .and_then(|group| model.original(group, group.proposal(view.proposal)?));
    let Some((home, proposal)) = original else {
        return Ok(warnings);
    };
    warnings.extend(around.money_warnings(home.address(), &proposal.content.actions));
    Ok(warnings)
}
