//! Groups that were founded on this relayer's pages. The chain knows which they are: its carrier created them.

use std::convert::Infallible;
use std::time::Duration;

use folkmoot_chain::clock::Backoff;
use folkmoot_pages::Pages;
use tokio_util::sync::CancellationToken;
use tracing::warn;

use super::{Bell, RelayError};
use crate::duty::Context;

/// From one look to the next: a founding may get into a block after its page has given up.
const PAUSE: Duration = Duration::from_secs(600);
/// From one round of mail to the next.
const MAIL: Duration = Duration::from_secs(60);

/// Works for all of them, until it is told to stop.
pub(super) async fn watch(
    context: Context,
    bell: Bell,
    stop: CancellationToken,
) -> Result<(), Infallible> {
    let watching = async {
        let mut waits = Backoff::new(Duration::from_secs(1), PAUSE);
        loop {
            let found = host_all(&context, &bell).await.inspect_err(
                |error| warn!(%error, "the groups that were founded here are not known"),
            );
            context
                .clock
                .sleep(found.map_or_else(|_| waits.step(), |()| PAUSE))
                .await;
        }
    };
    stop.run_until_cancelled(watching).await;
    Ok(())
}

async fn host_all(context: &Context, bell: &Bell) -> Result<(), RelayError> {
    if let Some(carrier) = context.accounts.carrier() {
        for group in context
            .client
            .contracts_by_creator(carrier.address())
            .await?
        {
            bell.host(context, &group).await?;
        }
    }
    Ok(())
}

/// Has the pages' mail sent, until it is told to stop.
pub(super) async fn mail(
    context: Context,
    pages: Pages,
    stop: CancellationToken,
) -> Result<(), Infallible> {
    let sending = async {
        loop {
            context.clock.sleep(MAIL).await;
            pages.send_mail().await;
        }
    };
    stop.run_until_cancelled(sending).await;
    Ok(())
}
