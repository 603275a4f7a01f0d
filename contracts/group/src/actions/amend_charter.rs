//! The action that amends the charter, and the check that the overseers guarding the rules have reviewed a change.

use cosmwasm_std::{DepsMut, Env, Storage};
use folkmoot_rules::HouseWord;

use crate::action::Action;
use crate::charter::{CharterSpec, LaterStage, Refer};
use crate::error::{ContractError, HouseError, SeatError};
use crate::events::Event;
use crate::msg::{Height, ProposalId};
use crate::seats::weights;
use crate::state::bylaws::{secrecy, settings};
use crate::state::charter::Charter;
use crate::state::charter::agreed::{agreed_or_offered_periods, agreed_periods, check_version};
use crate::state::charter::charter_store::{charter_in_force, save_next_version};
use crate::state::lifecycle::group::Group;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::load_terms;
use crate::state::response::Response;
use crate::state::roles::appointments;
use crate::state::seats::registry::find_seat;

/// Checks that a change to the rules or the code has passed every overseer that currently guards them, in a review at
/// least as strict as the current one. A guard also applies to proposals that opened before it was added.
pub(crate) fn check_overseers_reviewed_change(
    storage: &dyn Storage,
    id: ProposalId,
    actions: &[Action],
) -> Result<(), ContractError> {
    if !actions.iter().any(Action::touches_rules) {
        return Ok(());
    }
    let (current, charter) = charter_in_force(storage);
    for action in actions {
        if let Action::AmendCharter { version, .. } = action {
            check_version(*version, current)?;
        }
    }
    let guards = charter.spec().guards_of(actions, &agreed_periods(storage));
    if guards.is_empty() {
        return Ok(());
    }
    let proposal = proposal_store::load(storage, id)?;
    let stages = load_terms(storage, &proposal)?.stages;
    let own = stages.iter().filter_map(|stage| match stage {
        LaterStage::Refer(refer) => Some(refer),
        LaterStage::Delay { .. } => None,
    });
    let reviews = proposal.reviews();
    let result_of = |index: usize| reviews.get(index).and_then(|facts| facts.word);
    // A review that was skipped because the overseer had been released doesn't count, even if that group is an overseer again.
    let was_reviewed = |index| !matches!(result_of(index), Some(HouseWord::Released { .. }));
    let passed: Vec<&Refer> = own
        .enumerate()
        .filter_map(|(index, own)| was_reviewed(index).then_some(own))
        .collect();
    for guard in guards {
        if !passed.iter().any(|own| own.keeps(&guard)) {
            return Err(HouseError::Unguarded {
                proposal: id,
                house: guard.house,
            }
            .into());
        }
    }
    Ok(())
}

/// Action: replaces the charter, unless another amendment came first. Open proposals keep the rules they opened under.
pub(crate) fn amend_charter(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    version: u32,
    spec: CharterSpec,
) -> Result<Response, ContractError> {
    let (current, before) = charter_in_force(deps.storage);
    check_version(version, current)?;
    let after = Charter::validate(spec, deps.api, &agreed_or_offered_periods(deps.storage))?;
    after
        .spec()
        .can_begin(env.block.time.seconds(), env.contract.address.as_str())?;
    let mut group = Group::load(deps.storage);
    if group.sunset != after.spec().sunset {
        group.sunset = after.spec().sunset;
        group.save(deps.storage);
    }
    for account in &after.spec().group_accounts {
        let held = find_seat(deps.storage, account);
        if held.is_some_and(|(_, seat)| seat.acts(account, env.block.time.seconds())) {
            return Err(SeatError::GroupAccount {
                account: account.clone(),
            }
            .into());
        }
    }
    let (old, new) = (before.spec(), after.spec());
    let bylaws = settings::load(deps.storage).bylaws;
    let could_vote =
        secrecy::check_secrecy_under_charter(deps.storage, old, bylaws.as_ref()).is_ok();
    appointments::update_roles_after_charter_change(deps.storage, env, old, new);
    if weights::changes_weighting(old, new) {
        weights::recompute_all_weights(deps.storage, env, new)?;
    }
    // A group that already can't vote in secret must stay free to change its rules.
    if could_vote {
        secrecy::check_secrecy_under_charter(deps.storage, new, bylaws.as_ref())?;
    }
    let version = save_next_version(deps.storage, Height(env.block.height), after);
    Ok(response.add_event(Event::CharterAmended { version }))
}
