//! Polls the database for the operator's requests to retry, skip or replay, which `folkmoot relay` writes there.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_plan::{Job, JobTracker, Key, Progress};
use folkmoot_store::{ChangeDetector, StoreError};
use futures::future::BoxFuture;
use tracing::{Instrument, debug, info};

use crate::context::Context;
use crate::settings::Settings;
use crate::tasks::statement_span;

/// How often to check whether the database has changed.
const INTERVAL: Duration = Duration::from_secs(1);
/// The most due jobs read in one poll.
const PAGE: u32 = 500;

#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct OperatorRequest {
    /// Jobs to retry now, although this process considers them closed or backing off.
    pub retry: Vec<Key>,
    /// The height to read again from.
    pub replay: Option<u64>,
}

pub(super) struct OperatorRequests {
    context: Context,
    database: ChangeDetector,
    /// The timer for the next poll, or `None` while a poll is due.
    poll_timer: Option<BoxFuture<'static, ()>>,
    /// Jobs that the configuration skips, without their chain ID. `skipped` has the full keys from the database.
    configured: BTreeSet<String>,
    skipped: BTreeSet<String>,
}

impl OperatorRequests {
    pub(super) fn new(context: Context, settings: &Settings) -> Self {
        Self {
            database: ChangeDetector::new(settings.database.clone()),
            poll_timer: Some(poll_timer(&context)),
            context,
            configured: settings.skip.clone(),
            skipped: BTreeSet::new(),
        }
    }

    pub(super) fn skips(&self, job: &Job) -> bool {
        let key = job.key(self.context.client.chain_id());
        let (short, long) = (key.without_chain(), key.to_string());
        self.configured.contains(&short) || self.skipped.contains(&long)
    }

    /// Waits for the next request, which may never come. `saved` is the cursor as this process last wrote it. This is
    /// cancel-safe.
    pub(super) async fn next(&mut self, tracker: &JobTracker, saved: u64) -> OperatorRequest {
        loop {
            while let Some(timer) = &mut self.poll_timer {
                timer.as_mut().await;
                let is_due = self.database.may_have_changed();
                self.poll_timer = (!is_due).then(|| poll_timer(&self.context));
            }
            let polling = self.poll(tracker, saved);
            let found = polling.instrument(statement_span("operator")).await;
            self.poll_timer = Some(poll_timer(&self.context));
            match found {
                Ok(Some(request)) => return request,
                Ok(None) => {}
                Err(error) => debug!(%error, "can't read the job records"),
            }
        }
    }

    /// Returns what has changed since the last poll, if anything.
    pub(super) async fn poll(
        &mut self,
        tracker: &JobTracker,
        saved: u64,
    ) -> Result<Option<OperatorRequest>, StoreError> {
        let now = self.context.clock.now();
        let mut store = self.context.store.read_latest().await?;
        let due = store.jobs().due(now, PAGE).await?;
        let skipped = store.skips().list().await?;
        let cursor = store
            .cursor()
            .next_height(self.context.client.chain_id())
            .await?;
        store.cancel().await?;
        let keys = due.iter().filter_map(|job| job.key.parse().ok());
        let request = OperatorRequest {
            retry: keys.filter(|key| waits(tracker, key, now)).collect(),
            replay: cursor.filter(|cursor| *cursor < saved),
        };
        let skipped: BTreeSet<String> = skipped.into_iter().collect();
        let is_news = skipped != self.skipped;
        if is_news {
            info!(
                skipped = skipped.len(),
                "the operator changed which jobs are skipped"
            );
            self.skipped = skipped;
        }
        Ok((is_news || request != OperatorRequest::default()).then_some(request))
    }
}

fn poll_timer(context: &Context) -> BoxFuture<'static, ()> {
    let clock = Arc::clone(&context.clock);
    Box::pin(async move { clock.next_poll(INTERVAL).await })
}

/// Whether this process wouldn't run the job now by itself.
fn waits(tracker: &JobTracker, key: &Key, now: u64) -> bool {
    match tracker.progress(key) {
        None | Some(Progress::Running) => false,
        Some(Progress::BackingOff { until, .. } | Progress::Stuck { until, .. }) => until > now,
        Some(Progress::Done { .. } | Progress::GivenUp { .. }) => true,
    }
}
