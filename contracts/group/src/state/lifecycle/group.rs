//! The group's own record, and the checks for whether the group may act.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Storage};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::error::{ContractError, FoundingError};
use crate::msg::Height;
use crate::state::lifecycle::voters_wait::VotersWait;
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
    /// When the group ends, in Unix seconds. Copied from the current charter, or set when a waiting group is wound up.
    #[serde(default)]
    pub sunset: Option<u64>,
    /// When the contract was instantiated, in Unix seconds.
    #[serde(default)]
    pub created_at: u64,
    /// The founder's `voters`. See [`Self::federation_voters`].
    #[serde(default)]
    pub founding_voters: Option<u32>,
    /// Whether a contract before 0.5.0 had stopped waiting for the founding voters. Only the migration reads it.
    #[serde(default)]
    pub has_voters: bool,
    /// The founder's `wait_until`, of which 0 means that the group doesn't wait for its voters.
    #[serde(default)]
    pub wait_until: Option<u64>,
    /// Set from the founding of a group that must wait for its voters, until it first acts. Ballots read this record, so the
    /// field doesn't stay longer.
    #[serde(default)]
    pub voters_wait: Option<VotersWait>,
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

    /// Loads the group and checks that it may accept coins and form links, which is how its voters join.
    ///
    /// # Errors
    /// The group is not founded, has an outside admin, is waiting for its founding members, or is past its sunset.
    pub fn require_founded_and_seal(deps: &mut DepsMut, env: &Env) -> Result<Self, ContractError> {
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

    /// Loads the group and checks that it may open proposals, fill offices and spend.
    ///
    /// # Errors
    /// As for [`Self::require_founded_and_seal`], or the group is waiting for its voters.
    pub fn require_active_and_seal(deps: &mut DepsMut, env: &Env) -> Result<Self, ContractError> {
        let mut group = Self::require_founded_and_seal(deps, env)?;
        let Some(wait) = group.voters_wait.take() else {
            return Ok(group);
        };
        // A member who joined in this block can't vote on a proposal that opens in it.
        let height = Height(env.block.height);
        if wait.ended_height.is_none_or(|ended| ended == height) {
            let absent = wait.absent_voters(deps.storage);
            let joined_before = registry::totals_at(deps.storage, height).core;
            return Err(FoundingError::AwaitsVoters {
                joined: joined_before.min(absent.joined.into()),
                voters: absent.voters(),
            }
            .into());
        }
        group.save(deps.storage);
        Ok(group)
    }

    /// Returns the wait for the founding voters, unless enough of them have joined.
    pub(crate) fn current_wait(&self) -> Option<VotersWait> {
        self.voters_wait.filter(|wait| wait.ended_height.is_none())
    }

    /// Returns the number of founding member groups and delegates, if the group was founded as a federation.
    pub(crate) fn federation_voters(&self) -> Option<u32> {
        self.founding_voters.filter(|_| self.wait_until.is_none())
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
