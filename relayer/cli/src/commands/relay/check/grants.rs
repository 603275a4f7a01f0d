//! Checks whether the fee granter pays for an account, up to what amount, and until when.

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::KeyName;
use folkmoot_chain::{Client, FeeGrant, GasPrice, Node};
use folkmoot_engine::accounts::{Payer, VOTE_GAS};

use super::budget::votes;
use crate::commands::doctor::report::Check;
use crate::display;

/// The check warns about a grant that expires within this many seconds.
const EXPIRY_WARNING: u64 = 14 * 86_400;

/// Checks the allowance that `granter` has given to a key's account.
pub async fn check(
    client: &Client,
    price: &GasPrice,
    granter: &str,
    (key, address): (&KeyName, &str),
) -> Check {
    let advice = |steps: &str| {
        format!(
            "if `folkmoot deploy` set up this relayer, run it again; otherwise {steps} `wasmd tx feegrant grant {granter} {address}`, or the same with the chain's own program"
        )
    };
    let grant = match client.fee_grant(granter, address, price.denom()).await {
        Ok(Some(grant)) => grant,
        Ok(None) => {
            let found = format!("{granter} does not pay the fees of {key}, {address}");
            return Check::broken("fee grant", found, advice("grant it:"));
        }
        Err(error) => return Check::broken("fee grant", error.to_string(), "check the node"),
    };
    let who = format!("{granter} pays for {key}, {address}");
    if grant.is_unknown {
        let found = format!("{who}, with an unknown type of allowance");
        return Check::warning(
            "fee grant",
            found,
            "inspect it with the chain's own program",
        );
    }
    // The chain refuses a second grant to the same account.
    let fix = advice(&format!(
        "run `wasmd tx feegrant revoke {granter} {address}` and then"
    ));
    let chain_time = client.status().await.map_or(0, |status| status.time);
    let now = SystemClock.now().max(chain_time);
    let payer = Payer {
        account: address.to_owned(),
        granter: Some(granter.to_owned()),
        grant: Some(grant),
        // The granter's balance has its own check.
        balance: u128::MAX,
    };
    match payer.check(now, price.fee(VOTE_GAS), "a vote", price.denom()) {
        Ok(()) => assess(&grant, price, now, who, fix),
        Err(shortfall) => Check::broken("fee grant", shortfall.detail, fix),
    }
}

/// Describes a grant that can pay for a vote.
fn assess(
    grant: &FeeGrant,
    price: &GasPrice,
    now: u64,
    mut found: String,
    mut fix: String,
) -> Check {
    let denom = price.denom();
    let available = grant.available(now);
    let mut is_ample = true;
    if let Some((votes, needed)) = votes(price, available).filter(|_| available < u128::MAX) {
        let span = if grant.period.is_some() {
            " in this period"
        } else {
            ""
        };
        found +=
            &format!(", up to {available} {denom}{span}: enough to submit {votes} group votes");
        if grant.total.is_some_and(|total| total < needed) {
            fix += &format!(", for {needed} {denom} or more");
            is_ample = false;
        }
    }
    if let Some(expires) = grant.expires {
        found += &format!(", until {}", display::instant(expires));
        is_ample &= expires > now.saturating_add(EXPIRY_WARNING);
    }
    if is_ample {
        Check::ok("fee grant", found)
    } else {
        Check::warning("fee grant", found, fix)
    }
}
