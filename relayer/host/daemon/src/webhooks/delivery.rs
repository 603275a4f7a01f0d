//! Empties one webhook's queue in order, and pauses after a failure.

use std::time::Duration;

use folkmoot_chain::clock::Backoff;
use folkmoot_engine::Context;
use folkmoot_outbound::{GuardedClient, StatusCode};
use folkmoot_rules::Seconds;
use folkmoot_store::{StoreError, WebhookRecord, WebhookStore};
use tracing::{info, warn};

use super::endpoint::Endpoint;
use crate::config::Secret;

/// An event that is older than this is no longer sent.
pub(super) const MAX_AGE: Seconds = Seconds::days(30);
/// A round waits for every webhook, so a slow receiver with a long queue must leave the rest for later.
const SECONDS_PER_ROUND: u64 = 5;
const FIRST_PAUSE: Duration = Duration::from_secs(5);
const LONGEST_PAUSE: Duration = Duration::from_secs(15 * 60);
/// The receiver objects to the event itself, so another attempt would only hold up the later events.
const REFUSALS: [StatusCode; 3] = [
    StatusCode::BAD_REQUEST,
    StatusCode::PAYLOAD_TOO_LARGE,
    StatusCode::UNPROCESSABLE_ENTITY,
];

pub(super) struct Delivery {
    pub url: Secret,
    backoff: Backoff,
    /// In Unix seconds.
    not_before: u64,
}

impl Delivery {
    pub(super) fn new(url: Secret) -> Self {
        Self {
            url,
            backoff: Backoff::new(FIRST_PAUSE, LONGEST_PAUSE),
            not_before: 0,
        }
    }

    pub(super) async fn send_waiting(
        &mut self,
        context: &Context,
        client: &GuardedClient,
        store: &WebhookStore,
        record: &mut WebhookRecord,
    ) -> Result<(), StoreError> {
        let clock = &context.clock;
        let until = clock.now() + SECONDS_PER_ROUND;
        while (self.not_before..until).contains(&clock.now())
            && let Some(event) = store.next(&record.group).await?
        {
            if MAX_AGE.after(event.happened_at) < context.stamp() {
                store.finish(&event.id).await?;
                continue;
            }
            let answer = match Endpoint::of(&self.url) {
                Ok(endpoint) => {
                    let sent = endpoint.send(client, &event, clock.now()).await;
                    sent.map_err(|error| error.to_string())
                }
                Err(error) => Err(error.to_string()),
            };
            let is_final = answer
                .as_ref()
                .is_ok_and(|status| status.is_success() || REFUSALS.contains(status));
            if is_final {
                store.finish(&event.id).await?;
                self.backoff.reset();
            } else {
                self.not_before = clock.now() + self.backoff.step().as_secs();
            }
            let failure = match answer {
                Ok(status) if status.is_success() => None,
                Ok(status) => Some(format!("the receiver answered with status {status}")),
                Err(error) => Some(error),
            };
            report(store, record, failure).await?;
        }
        Ok(())
    }
}

/// Stores and logs a change between failing and working.
pub(super) async fn report(
    store: &WebhookStore,
    record: &mut WebhookRecord,
    failure: Option<String>,
) -> Result<(), StoreError> {
    if record.failure == failure {
        return Ok(());
    }
    let group = &record.group;
    store.set_failure(group, failure.as_deref()).await?;
    match &failure {
        Some(failure) => warn!(group, "can't notify the group: {failure}"),
        None => info!(group, "the group's webhook works again"),
    }
    record.failure = failure;
    Ok(())
}
