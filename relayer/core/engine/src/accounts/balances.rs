//! Polls the gas price, and the balances and grants of the accounts that pay fees.

use std::convert::Infallible;
use std::time::Duration;

use folkmoot_chain::{ChainError, FeeMarket};
use folkmoot_store::StoreError;
use tokio_util::sync::CancellationToken;
use tracing::debug;

use crate::context::Context;

const INTERVAL: Duration = Duration::from_secs(10);
/// Seconds between gas price queries. A rise in between is noticed when a fee is rejected.
const PRICE_INTERVAL: u64 = 60;
/// On a chain that reports no price, a price that a rejected fee has shown is kept for up to this many seconds.
const LEARNED_PRICE_LASTS: u64 = 3_600;
/// The most accounts queried in one poll.
const MAX_PER_POLL: usize = 20;

/// Initialises the fee metrics with the totals from earlier runs.
pub(crate) async fn restore_totals(context: &Context) -> Result<(), StoreError> {
    let mut store = context.store.read().await?;
    let totals = store.payments().totals().await?;
    store.cancel().await?;
    for spent in totals {
        let (group, kind) = (&spent.group, &spent.kind);
        context.metrics.spent(group, kind, spent.amount);
    }
    Ok(())
}

/// Polls until `stop` is cancelled.
pub(crate) async fn watch(context: Context, stop: CancellationToken) -> Result<(), Infallible> {
    let mut market = FeeMarket::new(context.client.clone(), context.accounts.denom());
    let watching = async {
        let mut priced_at: Option<u64> = None;
        let mut replaced_at = context.clock.now();
        loop {
            let now = context.clock.now();
            let is_known = priced_at.is_some_and(|at| now.abs_diff(at) < PRICE_INTERVAL);
            if !is_known {
                match market.price().await {
                    Ok(price) => {
                        let prices = context.accounts.prices();
                        // No fee is offered while the price is too high, so only forgetting it shows that it has fallen.
                        if price.is_some()
                            || prices.current().is_err()
                            || now.abs_diff(replaced_at) >= LEARNED_PRICE_LASTS
                        {
                            prices.hear(price);
                            replaced_at = now;
                        }
                        priced_at = Some(now);
                    }
                    Err(error) => debug!(%error, "can't read the gas price"),
                }
            }
            let price = context.accounts.tariff_at_any_price().price;
            context.metrics.set_gas_price(&price);
            let payers = context.accounts.payers();
            let mut any_failed = false;
            for address in payers.next_to_query(MAX_PER_POLL) {
                if let Err(error) = poll(&context, &address).await {
                    debug!(address, %error, "can't read the account's balance or grant");
                    any_failed = true;
                }
            }
            // At startup, query all accounts without pausing.
            if any_failed || payers.are_known() {
                context.clock.next_poll(INTERVAL).await;
            }
        }
    };
    stop.run_until_cancelled(watching).await;
    Ok(())
}

/// Refreshes an account's grant if it has a granter, and otherwise its balance.
async fn poll(context: &Context, address: &str) -> Result<(), ChainError> {
    let client = &context.client;
    let accounts = &context.accounts;
    let denom = accounts.denom();
    if let Some(granter) = accounts.granter_of(address) {
        let grant = client.fee_grant(&granter, address, denom).await?;
        accounts.payers().set_grant(address, grant);
    } else {
        let amount = client.balance(address, denom).await?;
        accounts.payers().set_balance(address, amount);
        context.metrics.balance(address, denom, amount);
    }
    Ok(())
}
