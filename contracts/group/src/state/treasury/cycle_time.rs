//! The time against which cycle ends are compared.

use cosmwasm_std::{Env, Storage};
use folkmoot_rules::Moment;

use crate::state::lifecycle::group::Group;
use crate::state::proposals::status::block_moment;

/// Returns the current block's moment, or the maximum time once the group's sunset has passed, because all cycles end
/// with the group.
pub(crate) fn cycle_time(storage: &dyn Storage, env: &Env) -> Moment {
    let now = block_moment(env);
    if Group::load(storage).is_past_sunset(env) {
        Moment {
            at: u64::MAX,
            ..now
        }
    } else {
        now
    }
}
