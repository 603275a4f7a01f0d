//! Who runs the new network: equal voting power for each validator, independent of the site's coin.
//!
//! The validators are written into the staking module's state. Genesis transactions would need a second round with
//! every cooperative, because above height 1 the SDK checks their signatures against real account numbers.

use cosmwasm_std::Coin;
use serde_json::{Value, json};

use super::GenesisError;
use super::template::Template;
use super::validators::Validator;

/// The staking denomination. All of it is bonded at genesis and there is no inflation, so none is for sale.
const POWER_DENOM: &str = "upower";
const STAKE: u128 = 1_000_000_000;
/// The denomination of governance deposits. Only validators hold it, so only they can propose changes to the network.
const DEPOSIT_DENOM: &str = "udeposit";
const MIN_DEPOSIT: u128 = 1_000_000;
const DEPOSITS_PER_VALIDATOR: u128 = 1_000;
const ZERO: &str = "0.000000000000000000";

/// The module account that holds the stakes until the staking module bonds them, before the first block.
pub(super) const POOL: &str = "not_bonded_tokens_pool";

/// The balance of [`POOL`].
pub(super) fn total_stake(validators: &[Validator]) -> Coin {
    Coin::new(STAKE * validators.len() as u128, POWER_DENOM)
}

/// The coins that each validator's account receives.
pub(super) fn deposit_allowance() -> Coin {
    Coin::new(MIN_DEPOSIT * DEPOSITS_PER_VALIDATOR, DEPOSIT_DENOM)
}

/// Writes the validators, and the parameters that keep their voting power equal.
pub(super) fn write(
    template: &mut Template,
    validators: &[Validator],
    genesis_time: &str,
) -> Result<(), GenesisError> {
    let deposit = |amount: u128| json!([Coin::new(amount, DEPOSIT_DENOM)]);
    let records = validators.iter().map(|one| record(one, genesis_time));
    let delegations = validators.iter().map(self_delegation);
    template.set_all([
        ("staking/validators", records.collect()),
        ("staking/delegations", delegations.collect()),
        ("staking/params/bond_denom", POWER_DENOM.into()),
        ("mint/params/mint_denom", POWER_DENOM.into()),
        ("mint/params/inflation_max", ZERO.into()),
        ("mint/params/inflation_min", ZERO.into()),
        ("mint/params/inflation_rate_change", ZERO.into()),
        ("mint/minter/inflation", ZERO.into()),
        // A validator that is offline is still jailed, but returns with its full power.
        ("slashing/params/slash_fraction_downtime", ZERO.into()),
        ("gov/params/min_deposit", deposit(MIN_DEPOSIT)),
        ("gov/params/expedited_min_deposit", deposit(5 * MIN_DEPOSIT)),
    ])
}

fn record(validator: &Validator, genesis_time: &str) -> Value {
    json!({
        "operator_address": validator.operator_address,
        "consensus_pubkey": {"@type": "/cosmos.crypto.ed25519.PubKey", "key": validator.key},
        "status": "BOND_STATUS_UNBONDED",
        "tokens": STAKE.to_string(),
        "delegator_shares": STAKE.to_string(),
        "description": {"moniker": validator.name},
        "unbonding_time": "1970-01-01T00:00:00Z",
        "commission": {
            "commission_rates": {"rate": ZERO, "max_rate": ZERO, "max_change_rate": ZERO},
            "update_time": genesis_time,
        },
        "min_self_delegation": "1",
    })
}

fn self_delegation(validator: &Validator) -> Value {
    json!({
        "delegator_address": validator.account,
        "validator_address": validator.operator_address,
        "shares": STAKE.to_string(),
    })
}
