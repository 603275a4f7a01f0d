//! Spaces the requests to a node, and finds the node's rate limit.
//!
//! The rate is unlimited, or the configured one, until the node refuses a request. Each refusal then lowers the rate by a
//! share, and each request that had to wait raises it a little. The rate therefore stays just below the node's limit.

use std::num::NonZeroU32;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::{Instant, sleep_until};

/// Widens the spacing for a configured limit, because requests don't arrive as evenly as they are sent.
const MARGIN: f64 = 1.2;
/// The requests per second after the first refusal. Public nodes commonly allow between 5 and 25.
const FIRST_GUESS: f64 = 20.0;
/// Refusals never lower the rate below this many requests per second.
const MIN_RATE: f64 = 1.0;
/// The share of the rate that remains after a refusal.
const SLOWDOWN: f64 = 0.7;
/// The requests per second that each waiting request adds. A busy client thus gains 1% a second.
const SPEEDUP: f64 = 0.01;

#[derive(Debug)]
pub(super) struct Throttle {
    /// The configured requests per second, or infinity.
    max_rate: f64,
    state: Mutex<State>,
}

#[derive(Debug)]
struct State {
    /// The current requests per second, or infinity.
    rate: f64,
    /// The earliest time for the next request.
    next: Instant,
    slowed_at: Option<Instant>,
}

impl Throttle {
    pub(super) fn new(max_per_second: Option<NonZeroU32>) -> Self {
        let max_rate = max_per_second.map_or(f64::INFINITY, |max| f64::from(max.get()) / MARGIN);
        let state = State {
            rate: max_rate,
            next: Instant::now(),
            slowed_at: None,
        };
        Self {
            max_rate,
            state: Mutex::new(state),
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Waits until a request may be sent, and returns that instant.
    ///
    /// The next interval starts then, so requests that were delayed together aren't sent in a burst. There is no queue,
    /// because a future that is no longer polled would keep its place in it.
    pub(super) async fn wait(&self) -> Instant {
        let mut has_waited = false;
        loop {
            let until = {
                let mut state = self.state();
                let now = Instant::now();
                if state.next <= now {
                    // An idle client learns nothing about the limit, so it keeps its rate.
                    if has_waited {
                        state.rate = (state.rate + SPEEDUP).min(self.max_rate);
                    }
                    state.next = now + Duration::from_secs_f64(state.rate.recip());
                    return now;
                }
                state.next
            };
            sleep_until(until).await;
            has_waited = true;
        }
    }

    /// Pauses all requests and lowers the rate, because the node refused a request that was sent at `sent_at`. Returns
    /// whether this is the node's first refusal.
    pub(super) fn slow_down(&self, sent_at: Instant, pause: Duration) -> bool {
        let mut state = self.state();
        let now = Instant::now();
        state.next = state.next.max(now + pause);
        let is_first = state.slowed_at.is_none();
        // Requests that were refused together lower the rate only once.
        if state.slowed_at.is_none_or(|slowed_at| slowed_at < sent_at) {
            state.rate = if state.rate.is_infinite() {
                FIRST_GUESS
            } else {
                (state.rate * SLOWDOWN).max(MIN_RATE).min(state.rate)
            };
            state.slowed_at = Some(now);
        }
        is_first
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;
    use std::collections::VecDeque;

    use futures::FutureExt;
    use futures::future::join_all;

    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    /// Sends 800 requests, 16 at a time, to a node that accepts `limit` in any second. Returns the seconds that they
    /// take on the paused clock.
    async fn seconds_for_800_requests(throttle: &Throttle, limit: usize) -> f64 {
        let accepted = RefCell::new(VecDeque::<Instant>::new());
        let is_accepted = |now: Instant| {
            let mut accepted = accepted.borrow_mut();
            accepted.retain(|earlier| now - *earlier < SECOND);
            let has_room = accepted.len() < limit;
            if has_room {
                accepted.push_back(now);
            }
            has_room
        };
        let send_50 = async |_| {
            let mut remaining = 50;
            while remaining > 0 {
                let sent_at = throttle.wait().await;
                if is_accepted(sent_at) {
                    remaining -= 1;
                } else {
                    throttle.slow_down(sent_at, SECOND);
                }
            }
        };
        let start = Instant::now();
        join_all((0..16).map(send_50)).await;
        start.elapsed().as_secs_f64()
    }

    #[tokio::test(start_paused = true)]
    async fn an_unknown_limit_costs_at_most_half_as_much_time_again() {
        for limit in [2_u16, 5, 10, 25] {
            let seconds = seconds_for_800_requests(&Throttle::new(None), limit.into()).await;
            let needed = 800.0 / f64::from(limit);
            assert!(seconds <= 1.5 * needed, "{seconds} s at {limit} a second");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_node_without_a_limit_is_never_waited_for() {
        let seconds = seconds_for_800_requests(&Throttle::new(None), usize::MAX).await;
        assert_eq!(seconds, 0.0);
    }

    #[tokio::test(start_paused = true)]
    async fn the_rate_recovers_up_to_the_configured_limit() {
        let throttle = Throttle::new(NonZeroU32::new(6));
        throttle.slow_down(throttle.wait().await, SECOND);
        assert!(throttle.state().rate < 4.0);
        seconds_for_800_requests(&throttle, usize::MAX).await;
        assert_eq!(throttle.state().rate, 5.0);
    }

    #[tokio::test(start_paused = true)]
    async fn a_refused_burst_pauses_as_told_and_lowers_the_rate_once() {
        let throttle = Throttle::new(None);
        let burst = join_all((0..16).map(|_| throttle.wait())).await;
        for sent_at in &burst {
            throttle.slow_down(*sent_at, 3 * SECOND);
        }
        assert_eq!(throttle.state().rate, FIRST_GUESS);
        assert_eq!(throttle.wait().await - burst[0], 3 * SECOND);
    }

    #[tokio::test]
    async fn requests_never_exceed_the_configured_limit() {
        let spacing = Throttle::new(NonZeroU32::new(1_000));
        spacing.wait().await;
        let mut put_aside = Box::pin(spacing.wait());
        let at_once = put_aside.as_mut().now_or_never();
        let all = join_all((0..50).map(|_| spacing.wait()));
        let busy = async {
            // Block the thread, as an overloaded machine would, so that no request is sent meanwhile.
            std::thread::sleep(Duration::from_millis(10));
        };
        let (mut left, ()) = tokio::join!(all, busy);
        left.push(match at_once {
            Some(at) => at,
            None => put_aside.await,
        });
        left.sort_unstable();
        for pair in left.windows(2) {
            assert!(pair[1] - pair[0] >= Duration::from_micros(1_200));
        }
    }
}
