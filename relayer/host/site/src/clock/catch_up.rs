//! Takes the chain through the deadlines that fell in an outage, so that the relayer does each job in its time.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::{Clock, Pace, SystemClock};
use folkmoot_daemon::relay::Relay;
use folkmoot_localnet::Caller;
use folkmoot_services::health::Level;
use folkmoot_words::Words;
use tracing::{error, info, warn};

use super::site_clock::SiteClock;

const WATCH_INTERVAL: Duration = Duration::from_secs(1);
/// How long the jobs of one deadline may take. A job that never ends must not keep the site in the past.
const STEP_TIMEOUT: Duration = Duration::from_secs(300);

/// Takes the host's confirmation, catches up after sleep or a pause, and logs changes of the clock's health.
pub(crate) async fn watch(
    clock: &Arc<SiteClock>,
    relay: &Relay,
    chain: Option<Caller>,
) -> Infallible {
    let mut logged = Level::Ok;
    loop {
        clock.take_confirmation();
        clock.follow_time_server().await;
        run(clock, relay, chain.as_ref()).await;
        let check = clock.check();
        if check.level != logged {
            logged = check.level;
            let report = check.report(&Words::default());
            match &report.remedy {
                Some(remedy) => error!("{} {remedy}", report.found),
                None => info!("{}", report.found),
            }
        }
        SystemClock.next_poll(WATCH_INTERVAL).await;
    }
}

/// Catches up if there has been an outage. After a failure or a cancellation, the next call continues.
pub(crate) async fn run(clock: &SiteClock, relay: &Relay, chain: Option<&Caller>) {
    if let Some(chain) = chain
        && let Err(error) = step_through_deadlines(clock, relay, chain).await
    {
        warn!(%error, "can't catch up after the outage yet");
    }
}

async fn step_through_deadlines(
    clock: &SiteClock,
    relay: &Relay,
    chain: &Caller,
) -> Result<(), String> {
    while clock.uptime().pace == Pace::CatchingUp {
        // This repeats the last step's block, in case it wasn't stored.
        chain.tick().await?;
        match tokio::time::timeout(STEP_TIMEOUT, relay.settle()).await {
            Ok(settled) => settled.map_err(|error| error.to_string())?,
            Err(_) => warn!("the relayer is still busy; moving on to the next deadline"),
        }
        let present = clock.now();
        let deadline = relay.next_deadline(present).await;
        let deadline = deadline.map_err(|error| error.to_string())?;
        if clock.uptime().pace != Pace::CatchingUp {
            // A pause has held the jobs back.
            break;
        }
        clock.step_to(deadline.unwrap_or(present));
        if deadline.is_none() {
            chain.tick().await?;
            clock.finish_catching_up();
            info!("caught up after an outage");
        }
    }
    Ok(())
}
