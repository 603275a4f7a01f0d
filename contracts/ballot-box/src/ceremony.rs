//! The key ceremony, in which the tellers make a key that none of them holds alone.

use cosmwasm_std::{Binary, Deps, DepsMut, Env};
use folkmoot_api::ballot_box::{Answer, CeremonyView, Forwarded, ceremony_id};
use folkmoot_api::bylaws::Tellers;
use folkmoot_encryption::{Ceremony, JointKey};
use folkmoot_rules::{ProposalId, SeatId};

use crate::error::{BoxError, Result};
use crate::group;
use crate::state::{JOINT_KEYS, KEY_STEPS, Scope, TELLERS};

const COMMIT: u8 = 1;
const DEAL: u8 = 2;

pub fn view(deps: Deps, group: &str, proposal: ProposalId) -> Result<CeremonyView> {
    let scope = Scope::new(group, proposal);
    let stored = TELLERS.load(deps.storage, scope)?;
    let tellers = stored.map_or_else(|| group::tellers(deps, group, proposal), Ok)?;
    let steps = (0..).zip(&tellers.seats).map(|(index, _)| {
        Ok(KEY_STEPS
            .load_at(deps.storage, scope, index)?
            .unwrap_or_default())
    });
    let steps = steps.collect::<Result<_>>()?;
    Ok(CeremonyView { tellers, steps })
}

pub fn teller_index(tellers: &Tellers, seat: SeatId) -> Result<u8> {
    let found = (0..=u8::MAX)
        .zip(&tellers.seats)
        .find(|(_, teller)| **teller == seat);
    found
        .map(|(index, _)| index)
        .ok_or(BoxError::NotATeller(seat))
}

pub fn take_step(
    deps: DepsMut,
    env: &Env,
    group: &str,
    request: &Forwarded,
    step: u8,
    data: &Binary,
) -> Result<Answer> {
    let (proposal, scope) = (request.proposal, Scope::new(group, request.proposal));
    let mut view = view(deps.as_ref(), group, proposal)?;
    let teller = teller_index(&view.tellers, request.sender)?;
    let next = view.next_step().ok_or(BoxError::KeyReady)?;
    if step != next {
        return Err(BoxError::Step { next, found: step });
    }
    let id = ceremony_id(
        env.contract.address.as_str(),
        group,
        proposal,
        &view.tellers,
    );
    let count = u8::try_from(view.tellers.seats.len()).unwrap_or(u8::MAX);
    let ceremony = Ceremony::new(id, count, view.tellers.threshold)?;
    let own = &mut view.steps[usize::from(teller)];
    match (step, own.as_slice()) {
        (_, taken) if taken.len() >= usize::from(step) => {
            return Err(BoxError::Repeated(request.sender));
        }
        (COMMIT, _) => ceremony.check_commitment(data)?,
        (DEAL, [commitment]) => ceremony.check_dealing(teller, commitment, data)?,
        _ => {
            let key = JOINT_KEYS.load(deps.storage, scope)?.unwrap_or_default();
            ceremony.check_confirmation(&JointKey::from_bytes(&key)?, teller, data)?;
        }
    }
    own.push(data.clone());
    if step == COMMIT {
        TELLERS.save(deps.storage, scope, &view.tellers);
    } else if step == DEAL && view.next_step() != Some(DEAL) {
        let key = ceremony.joint_key(&view.data_of(DEAL))?;
        JOINT_KEYS.save(deps.storage, scope, &key.to_bytes().into());
    }
    KEY_STEPS.save_at(
        deps.storage,
        scope,
        teller.into(),
        &view.steps[usize::from(teller)],
    );
    Ok(view
        .next_step()
        .map_or(Answer::KeyReady, |_| Answer::Accepted))
}
