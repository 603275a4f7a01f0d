//! The task that keeps each unfinished pairing with another site moving.

use std::collections::HashMap;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_services::ventures::{
    advance_answers, call_site, prepare_pairing, unfinished_pairings,
};
use folkmoot_words::Words;
use tokio::task::JoinSet;

use crate::site::Site;

/// How often the task looks for pairings that another process has started. Like all pauses here, it is in seconds.
const SEARCH_INTERVAL: u64 = 30;
/// The bounds of the pause between two steps of a pairing, which grows while nothing happens.
const MIN_PAUSE: u64 = 1;
const MAX_LOCAL_PAUSE: u64 = 10;
const MAX_CALL_PAUSE: u64 = 60;
/// How often the progress of a forwarded answer is reported.
const ANSWER_PAUSE: u64 = 3;
/// A pause is this fraction of the time since the last news.
const PAUSE_DIVISOR: u64 = 20;

struct Schedule {
    /// The hash of the pairing's state at its last step.
    state: String,
    changed_at: u64,
    /// The Unix times at which no call is due. A clock that is set back leaves this range too.
    call_pause: Range<u64>,
}

impl Schedule {
    fn new(state: String, now: u64) -> Self {
        Self {
            state,
            changed_at: now,
            call_pause: now..now,
        }
    }

    fn pause(&self, now: u64, longest: u64) -> u64 {
        (now.saturating_sub(self.changed_at) / PAUSE_DIVISOR).clamp(MIN_PAUSE, longest)
    }
}

/// Exchanges the terms and progress of invitations with other sites.
pub(super) async fn run(site: Arc<Site>) {
    // A pairing is `None` while its step runs. Steps run side by side, so a silent site delays no other.
    let mut schedules: HashMap<String, Option<Schedule>> = HashMap::new();
    let mut steps = JoinSet::new();
    let clock = &site.clock;
    loop {
        let has_answers = site.engine.is_leader() && Box::pin(advance_all_answers(&site)).await;
        let links = if site.engine.is_leader() {
            unfinished(&site).await
        } else {
            Vec::new()
        };
        schedules.retain(|link, schedule| schedule.is_none() || links.contains(link));
        for link in links {
            let entry = schedules.entry(link.clone());
            if let Some(schedule) = entry
                .or_insert_with(|| Some(Schedule::new(String::new(), clock.now())))
                .take()
            {
                steps.spawn(step(Arc::clone(&site), link, schedule));
            }
        }
        let start = clock.now();
        let elapsed = || clock.now().saturating_sub(start);
        let mut pause = if has_answers {
            ANSWER_PAUSE
        } else if steps.is_empty() {
            SEARCH_INTERVAL
        } else {
            MAX_LOCAL_PAUSE
        };
        loop {
            tokio::select! {
                Some(Ok((link, schedule))) = steps.join_next() => {
                    let next = Schedule::pause(&schedule, clock.now(), MAX_LOCAL_PAUSE);
                    pause = pause.min(elapsed() + next);
                    schedules.insert(link, Some(schedule));
                }
                () = site.pairing_news.notified() => break,
                () = clock.sleep(Duration::from_secs(pause.saturating_sub(elapsed()))) => break,
            }
        }
    }
}

async fn unfinished(site: &Arc<Site>) -> Vec<String> {
    let visit = site.public_visit(&Words::default());
    let links = unfinished_pairings(visit.context()).await;
    links.unwrap_or_default()
}

/// Returns true while an answer from a member on another site is unfinished.
async fn advance_all_answers(site: &Arc<Site>) -> bool {
    let visit = site.public_visit(&Words::default());
    let mut has_work = false;
    for group in visit.chain.groups.values() {
        for proxy in group.proxies() {
            let result = advance_answers(visit.context(), &*visit.site, group, proxy).await;
            has_work |= result.unwrap_or_else(|error| {
                tracing::debug!(?error, "a forwarded answer couldn't be handled");
                true
            });
        }
    }
    has_work
}

/// Does what this site can, and calls the other site if there is news or a call is due. A failure waits for the next step.
async fn step(site: Arc<Site>, link: String, mut schedule: Schedule) -> (String, Schedule) {
    let visit = site.public_visit(&Words::default());
    match prepare_pairing(visit.context(), &*visit.site, &link).await {
        Ok(state) if state != schedule.state => schedule = Schedule::new(state, visit.clock()),
        Ok(_) => {}
        Err(error) => tracing::debug!(?error, "a pairing couldn't be prepared"),
    }
    if !schedule.call_pause.contains(&visit.clock()) {
        // The step may have created a venture, which only a newer model has.
        let visit = site.public_visit(&Words::default());
        if let Err(error) = call_site(visit.context(), &*visit.site, &link).await {
            tracing::debug!(?error, "a pairing's other site couldn't be called");
        }
        let now = visit.clock();
        schedule.call_pause = now..now + schedule.pause(now, MAX_CALL_PAUSE);
    }
    (link, schedule)
}
