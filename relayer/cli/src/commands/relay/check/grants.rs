//! Checks whether the fee granter pays for an account, up to what amount, and until when.

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
    AllowedMsgAllowance, BasicAllowance, PeriodicAllowance,
};
use cosmos_sdk_proto::cosmwasm::wasm::v1::MsgExecuteContract;
use cosmos_sdk_proto::prost::{Message, Name};
use folkmoot_chain::Client;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::KeyName;
use folkmoot_daemon::config::Config;

use super::budget::votes;
use crate::commands::doctor::report::Check;
use crate::display;

/// The check warns about a grant that expires within this many seconds.
const EXPIRY_WARNING: u64 = 14 * 86_400;

/// The limits of a fee allowance.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Limits {
    /// The spending limit in the fee denomination, or `None` if only the granter's balance limits it.
    pub amount: Option<u128>,
    /// Whether the limit resets periodically.
    pub is_periodic: bool,
    /// The expiry, in Unix seconds.
    ends: Option<u64>,
    /// Whether the allowance is restricted to messages other than contract calls.
    pub excludes_calls: bool,
}

/// Checks the allowance that `granter` has given to a key's account.
pub async fn check(
    config: &Config,
    client: &Client,
    granter: &str,
    (key, address): (&KeyName, &str),
) -> Check {
    let denom = config.fees.gas_price.denom();
    let fix = format!(
        "if `folkmoot deploy` set up this relayer, run it again; otherwise grant it: `wasmd tx feegrant grant {granter} {address}`, or the same with the chain's own program"
    );
    let limits = match client.fee_allowance(granter, address).await {
        Ok(Some(allowance)) => limits(&allowance, denom),
        Ok(None) => {
            let found = format!("{granter} does not pay the fees of {key}, {address}");
            return Check::broken("fee grant", found, fix);
        }
        Err(error) => return Check::broken("fee grant", error.to_string(), "check the node"),
    };
    let Some(limits) = limits else {
        let found =
            format!("{granter} pays for {key}, {address}, with an unknown type of allowance");
        return Check::warning(
            "fee grant",
            found,
            "inspect it with the chain's own program",
        );
    };
    assess(
        config,
        &limits,
        format!("{granter} pays for {key}, {address}"),
        fix,
    )
}

fn assess(config: &Config, limits: &Limits, who: String, fix: String) -> Check {
    let denom = config.fees.gas_price.denom();
    let mut found = who;
    let budget = limits.amount.and_then(|amount| votes(config, amount));
    let (enough, needed) = match limits.amount.zip(budget) {
        None => (true, 0),
        Some((amount, (votes, needed))) => {
            let again = if limits.is_periodic {
                " per period"
            } else {
                ""
            };
            found.push_str(&format!(
                ", up to {amount} {denom}{again}: enough to submit {votes} group votes"
            ));
            (
                amount >= needed || (limits.is_periodic && votes > 0),
                needed,
            )
        }
    };
    let now = SystemClock.now();
    if let Some(ends) = limits.ends {
        found.push_str(&format!(", until {}", display::instant(ends)));
        if ends <= now {
            return Check::broken("fee grant", found, fix);
        }
    }
    if limits.excludes_calls {
        found.push_str(", but not for contract calls");
        return Check::broken("fee grant", found, fix);
    }
    if !enough {
        return Check::warning(
            "fee grant",
            found,
            format!("{fix}, of {needed} {denom} or more"),
        );
    }
    if limits
        .ends
        .is_some_and(|ends| ends <= now.saturating_add(EXPIRY_WARNING))
    {
        return Check::warning("fee grant", found, fix);
    }
    Check::ok("fee grant", found)
}

/// Decodes one of the Cosmos SDK's standard allowances. Returns `None` for any other type.
pub fn limits(allowance: &Any, denom: &str) -> Option<Limits> {
    let (kind, bytes) = (&allowance.type_url, allowance.value.as_slice());
    if *kind == BasicAllowance::type_url() {
        return Some(basic(&BasicAllowance::decode(bytes).ok()?, denom));
    }
    if *kind == PeriodicAllowance::type_url() {
        let periodic = PeriodicAllowance::decode(bytes).ok()?;
        let all = basic(&periodic.basic.unwrap_or_default(), denom);
        let limit = amount(&periodic.period_spend_limit, denom);
        return Some(Limits {
            amount: Some(all.amount.map_or(limit, |most| most.min(limit))),
            is_periodic: all.amount.is_none_or(|most| most > limit),
            ..all
        });
    }
    if *kind == AllowedMsgAllowance::type_url() {
        let allowed = AllowedMsgAllowance::decode(bytes).ok()?;
        let call = MsgExecuteContract::type_url();
        return Some(Limits {
            excludes_calls: !allowed.allowed_messages.contains(&call),
            ..limits(&allowed.allowance?, denom)?
        });
    }
    None
}

fn basic(allowance: &BasicAllowance, denom: &str) -> Limits {
    let ends = allowance.expiration.as_ref();
    let has_limit = !allowance.spend_limit.is_empty();
    Limits {
        amount: has_limit.then(|| amount(&allowance.spend_limit, denom)),
        ends: ends.and_then(|ends| u64::try_from(ends.seconds).ok()),
        ..Limits::default()
    }
}

fn amount(coins: &[cosmos_sdk_proto::cosmos::base::v1beta1::Coin], denom: &str) -> u128 {
    let found = coins.iter().find(|coin| coin.denom == denom);
    found.and_then(|coin| coin.amount.parse().ok()).unwrap_or(0)
}
