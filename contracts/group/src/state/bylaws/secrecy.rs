//! Checks that a secret ballot could be held and counted.

use cosmwasm_std::Storage;
use folkmoot_api::bylaws::{Bylaws, BylawsView};
use folkmoot_rules::BallotOptions;

use crate::action::{ActionKind, Bill};
use crate::charter::{CharterSpec, Covers, Delegating, ElectorateKind, Round};
use crate::error::{BylawsError, ContractError, SecrecyNeed};
use crate::limits::MIN_SECRET_BALLOTS;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::proposals::proposal::Proposal;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::load_terms;
use crate::state::seats::{delegations, registry};
use crate::state::treasury::stakes::changed_person_since;

/// Returns what a secret ballot needs but lacks, apart from tellers and equal votes.
pub(crate) const fn missing_requirement(
    options: BallotOptions,
    voters: u32,
) -> Option<SecrecyNeed> {
    match options {
        BallotOptions::Vote if voters >= MIN_SECRET_BALLOTS => None,
        BallotOptions::Vote => Some(SecrecyNeed::Voters),
        _ => Some(SecrecyNeed::ThresholdRule),
    }
}

/// Whether four people could cast most of the ballots with the proxies that hold at a time, in Unix seconds. A count needs
/// five people, so the minority could then demand secrecy, and stop the decision by staying away.
#[inline(never)]
pub(crate) fn few_proxy_holders_have_majority(
    storage: &dyn Storage,
    at: u64,
    proposal: &Proposal,
) -> Result<bool, ContractError> {
    const TOO_FEW: u32 = MIN_SECRET_BALLOTS - 1;
    let harmless = (proposal.electorate().seats / 2).saturating_sub(TOO_FEW);
    let max_proxies = proposal
        .formalities()
        .map_or(0, |formalities| formalities.max_proxies);
    if max_proxies.saturating_mul(TOO_FEW) <= harmless {
        return Ok(false);
    }
    let terms = load_terms(storage, proposal)?;
    let mut proxies: u32 = 0;
    // One page bounds the work, and has enough proxies to decide this for 200 voters.
    for (seat, delegation) in delegations::list(storage, None, Some(u32::MAX)) {
        if delegation.covers(delegation.to, &terms.name, at)
            && proposal.weight_of(storage, seat, registry::load(storage, seat)?.as_ref()) > 0
        {
            proxies = proxies.saturating_add(1);
        }
    }
    Ok(proxies > harmless && terms.delegation != Delegating::Nowhere)
}

/// Whether enough of the current tellers are still members. The new holder of a teller's seat has no code.
pub(crate) fn has_enough_tellers(
    storage: &dyn Storage,
    state: &BylawsView,
) -> Result<bool, ContractError> {
    let Some(tellers) = &state.tellers else {
        return Ok(false);
    };
    let appointed = proposal_store::load(storage, state.appointed_by)?.height_of_latest_step();
    let mut missing = tellers.threshold;
    for seat in &tellers.seats {
        let is_gone = registry::load(storage, *seat)?.has_left()
            || changed_person_since(storage, *seat, appointed);
        missing = missing.saturating_sub((!is_gone).into());
        if missing == 0 {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Refuses bylaws that make more decisions secret if the group couldn't vote on them. Secret elections are always
/// allowed, because a decision can fill the same offices.
pub(crate) fn check_new_secrecy_is_feasible(
    storage: &dyn Storage,
    state: &BylawsView,
    next: &Bylaws,
) -> Result<(), ContractError> {
    let (_, charter) = charter_in_force(storage);
    let before = state.bylaws.as_ref();
    check_secrecy_under_procedures(storage, charter.spec(), before, next)?;
    // The group's own proposals can wait for tellers, but a joint decision doesn't. The first bylaws are exempt,
    // because the key ceremony needs their ballot box.
    if let Some(old) = before.filter(|old| next.secret_upstream && !old.secret_upstream)
        && !(state.key_ready
            && old.ballot_box == next.ballot_box
            && has_enough_tellers(storage, state)?)
    {
        return Err(BylawsError::UnableToVote {
            needs: SecrecyNeed::Tellers,
        }
        .into());
    }
    Ok(())
}

/// Checks that the group could hold all its secret ballots under a charter.
pub(crate) fn check_secrecy_under_charter(
    storage: &dyn Storage,
    charter: &CharterSpec,
    bylaws: Option<&Bylaws>,
) -> Result<(), ContractError> {
    bylaws.map_or(Ok(()), |bylaws| {
        check_secrecy_under_procedures(storage, charter, None, bylaws)
    })
}

/// Checks the procedures for the decisions that are secret under `next`, but not under `before`.
fn check_secrecy_under_procedures(
    storage: &dyn Storage,
    charter: &CharterSpec,
    before: Option<&Bylaws>,
    next: &Bylaws,
) -> Result<(), ContractError> {
    let totals = registry::totals(storage);
    let check = |round: &Round, electorate: &ElectorateKind| {
        let is_equal = totals.groups.seats == 0 && totals.all.weight == u64::from(totals.all.seats);
        if !is_equal && !electorate.is_office() {
            return Err(BylawsError::Unequal);
        }
        let places = match electorate {
            ElectorateKind::Role(name) => charter.role(name).map_or(0, |role| role.places),
            _ => u32::MAX,
        };
        match missing_requirement(round.rule.ballot_options(), totals.all.seats.min(places)) {
            Some(needs) => Err(BylawsError::UnableToVote { needs }),
            None => Ok(()),
        }
    };
    if next.secret_upstream && !before.is_some_and(|old| old.secret_upstream) {
        check(&charter.upstream.round, &ElectorateKind::CoreSeats)?;
    }
    for kind in &next.secret_for {
        if before.is_some_and(|old| old.secret_for.contains(kind)) {
            continue;
        }
        let usual = charter
            .procedure_for(Some(*kind), &Bill::default())
            .map(|(index, _)| index);
        for (index, procedure) in charter.procedures.iter().enumerate() {
            let decides = usual == Some(index)
                || (*kind == ActionKind::Spend
                    && matches!(procedure.covers, Covers::SpendsAbove(_)));
            if decides && let Some(round) = procedure.round() {
                check(round, &procedure.electorate)?;
            }
        }
    }
    Ok(())
}
