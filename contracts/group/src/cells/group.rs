//! The group's own record, and the checks for whether the group may act.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, StdResult, Storage};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::error::{ContractError, FoundingError};
use crate::querier;
use crate::seats::batches;
use crate::table::Single;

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
}

impl Group {
    /// Loads the record.
    ///
    /// # Errors
    /// Fails only if storage is corrupt.
    pub fn load(storage: &dyn Storage) -> StdResult<Self> {
        GROUP.load(storage)
    }

    pub fn save(&self, storage: &mut dyn Storage) {
        GROUP.save(storage, self);
    }

    /// Whether the group's sunset has passed.
    #[must_use]
    pub fn is_over(&self, env: &Env) -> bool {
        let now = env.block.time.seconds();
        self.sunset.is_some_and(|sunset| now >= sunset)
    }

    /// Caps a deadline at the group's sunset.
    #[must_use]
    pub fn ends_before(&self, deadline: u64) -> u64 {
        self.sunset.map_or(deadline, |sunset| deadline.min(sunset))
    }

    /// Checks that the group is still before its sunset.
    ///
    /// # Errors
    /// The sunset has passed.
    pub fn must_last(&self, env: &Env) -> Result<(), ContractError> {
        match self.sunset {
            Some(sunset) if self.is_over(env) => Err(FoundingError::Over {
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
    pub fn ready(deps: &mut DepsMut, env: &Env) -> Result<Self, ContractError> {
        let mut group = Self::load(deps.storage)?;
        if group.founded_at.is_none() {
            return Err(FoundingError::NotFounded { name: group.name }.into());
        }
        if !group.sealed {
            check_sealed(deps.as_ref(), env)?;
            batches::check_founders_joined(deps.storage, env)?;
            group.sealed = true;
            group.save(deps.storage);
        }
        group.must_last(env)?;
        Ok(group)
    }
}

/// Checks on chain that the contract is its own admin or has no admin.
pub(crate) fn check_sealed(deps: Deps, env: &Env) -> Result<(), ContractError> {
    let info = querier::contract_info(&deps.querier, &env.contract.address)?;
    match info.admin {
        Some(admin) if admin != env.contract.address => Err(FoundingError::Unsealed {
            admin: admin.into(),
        }
        .into()),
        _ => Ok(()),
    }
}
