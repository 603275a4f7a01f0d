//! Polls the gas price and the balances of the accounts that pay fees.

use std::convert::Infallible;
use std::time::Duration;

use folkmoot_chain::FeeMarket;
use folkmoot_store::StoreError;
use tokio_util::sync::CancellationToken;
use tracing::debug;

use crate::context::Context;

const INTERVAL: Duration = Duration::from_secs(10);
/// Seconds between gas price queries. A rise in between is noticed when a fee is rejected.
const PRICE_INTERVAL: u64 = 60;
/// The most balances queried in one poll.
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
        loop {
            let now = context.clock.now();
            let is_known = priced_at.is_some_and(|at| now.abs_diff(at) < PRICE_INTERVAL);
            if !is_known {
                match market.price().await {
                    Ok(price) => {
                        context.accounts.prices().hear(price);
                        priced_at = Some(now);
                    }
                    Err(error) => debug!(%error, "can't read the gas price"),
                }
            }
            let price = context.accounts.prices().current();
            context
                .metrics
                .set_gas_price(&price.unwrap_or_else(|too_high| too_high.price));
            let payers = context.accounts.payers();
            let mut any_failed = false;
            for address in payers.next_to_query(MAX_PER_POLL) {
                any_failed |= !poll(&context, &address).await;
            }
            // At startup, query all balances without pausing.
            if any_failed || payers.are_known() {
                context.clock.next_poll(INTERVAL).await;
            }
        }
    };
    stop.run_until_cancelled(watching).await;
    Ok(())
}

/// Refreshes an account's balance. Returns false if the query failed.
async fn poll(context: &Context, address: &str) -> bool {
    let denom = context.accounts.denom();
    match context.client.balance(address, denom).await {
        Ok(amount) => {
            context.accounts.payers().set_balance(address, amount);
            context.metrics.balance(address, denom, amount);
            true
        }
        Err(error) => {
            debug!(address, %error, "can't read the account's balance");
            false
        }
    }
}
