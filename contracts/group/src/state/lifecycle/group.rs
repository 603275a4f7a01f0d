//! The group's own record, and the checks for whether the group may act.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Storage};
use folkmoot_api::founding::VOTERS_WAIT;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::error::{ContractError, FoundingError, InvitationError};
use crate::msg::Height;
use crate::state::querier;
use crate::state::seats::{batches, registry};
use crate::state::table::Single;

const GROUP: Single<Group> = Single::new("i");

/// The group's name and life cycle.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub struct Group {
    pub name: String,
    /// The account that may complete the founding.
    pub founder: Addr,
    /// When the founding was completed, in Unix seconds.
    pub founded_at: Option<u64>,
    /// Caches two facts that nothing can undo: no outside admin can change the group's code, and the group has stopped
    /// waiting for its founding members.
    pub sealed: bool,
    /// When the group ends, in Unix seconds. Copied from the current charter.
    #[serde(default)]
    pub sunset: Option<u64>,
    /// When the contract was instantiated, in Unix seconds.
    #[serde(default)]
    pub created_at: u64,
    /// How many member groups and delegates a federation, or a joint group that waits, was founded for.
    #[serde(default)]
    pub founding_voters: Option<u32>,
    /// Whether the group has stopped waiting for its founding voters. It doesn't wait again if some of them leave.
    #[serde(default)]
    pub has_voters: bool,
    /// When a joint group that isn't a federation stops waiting for its founding voters, in Unix seconds.
    #[serde(default)]
    pub wait_until: Option<u64>,
}

impl Group {
    /// Loads the record.
    pub fn load(storage: &dyn Storage) -> Self {
        GROUP.load(storage)
    }

    pub fn save(&self, storage: &mut dyn Storage) {
        GROUP.save(storage, self);
    }

    /// Whether the group's sunset has passed.
    #[must_use]
    pub fn is_past_sunset(&self, env: &Env) -> bool {
        let now = env.block.time.seconds();
        self.sunset.is_some_and(|sunset| now >= sunset)
    }

    /// Caps a deadline at the group's sunset.
    #[must_use]
    pub fn cap_at_sunset(&self, deadline: u64) -> u64 {
        self.sunset.map_or(deadline, |sunset| deadline.min(sunset))
    }

    /// Checks that the group is still before its sunset.
    ///
    /// # Errors
    /// The sunset has passed.
    pub fn check_before_sunset(&self, env: &Env) -> Result<(), ContractError> {
        match self.sunset {
            Some(sunset) if self.is_past_sunset(env) => Err(FoundingError::Over {
                name: self.name.clone(),
                sunset,
                now: env.block.time.seconds(),
            }
            .into()),
            _ => Ok(()),
        }
    }

    /// Loads the group and checks that it may open proposals, accept coins and form links.
    ///
    /// # Errors
    /// The group is not founded, has an outside admin, is waiting for its founding members, or is past its sunset.
    pub fn require_active_and_seal(deps: &mut DepsMut, env: &Env) -> Result<Self, ContractError> {
        let mut group = Self::load(deps.storage);
        if group.founded_at.is_none() {
            return Err(FoundingError::NotFounded { name: group.name }.into());
        }
        if !group.sealed {
            check_no_outside_admin(deps.as_ref(), env)?;
            batches::check_not_waiting_for_founders(deps.storage, env)?;
            group.sealed = true;
            group.save(deps.storage);
        }
        group.check_before_sunset(env)?;
        Ok(group)
    }

    /// Like [`Self::require_active_and_seal`], and also waits for the founding voters. They join by forming links, which therefore
    /// can't wait for them.
    pub(crate) fn require_active_with_founding_voters(
        deps: &mut DepsMut,
        env: &Env,
    ) -> Result<Self, ContractError> {
        let mut group = Self::require_active_and_seal(deps, env)?;
        if let Some(count) = group.founding_voters
            && !group.has_voters
        {
            // A member who joined in this block can't vote on a proposal that opens in it.
            let claimed = registry::totals_at(deps.storage, Height(env.block.height))
                .all
                .seats;
            if let Some(until) = group.end_of_wait_for_voters(claimed, env.block.time.seconds()) {
                return Err(InvitationError::Waiting {
                    claimed,
                    count,
                    until,
                }
                .into());
            }
            group.has_voters = true;
            group.save(deps.storage);
        }
        Ok(group)
    }

    /// Returns the time until which a group with `joined` voters waits for more, if it is still waiting.
    pub(crate) fn end_of_wait_for_voters(&self, joined: u32, now: u64) -> Option<u64> {
        let latest = VOTERS_WAIT.after(self.founded_at?);
        let until = self.wait_until.unwrap_or(latest).min(latest);
        let is_short = !self.has_voters && joined <= self.founding_voters? / 2;
        (is_short && now < until).then_some(until)
    }
}

/// Checks on chain that the contract is its own admin or has no admin.
pub(crate) fn check_no_outside_admin(deps: Deps, env: &Env) -> Result<(), ContractError> {
    let info = querier::contract_info(&deps.querier, &env.contract.address)?;
    match info.admin {
        Some(admin) if admin != env.contract.address => Err(FoundingError::Unsealed {
            admin: admin.into(),
        }
        .into()),
        _ => Ok(()),
    }
}
