//! Spaces the requests to a node, and finds the node's rate limit.
//!
//! The rate is unlimited, or the configured one, until the node refuses a request. Each refusal then lowers the rate by a
//! share, and each request that had to wait raises it a little. The rate therefore stays just below the node's limit.
//!
//! Some gateways block a client for half a minute or more once it exceeds their limit. Finding such a limit by trial would
//! cost many blocks, so the first block sets a low rate, which then rises very slowly.
//!
//! Status 429 is certainly a limit. Status 503 is nginx's default for one, but also means that a node is down. It counts
//! as a limit until it has been the only answer for a few seconds.

use std::num::NonZeroU32;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::{Instant, sleep_until};

use super::lanes::Lane;

/// Widens the spacing for a configured limit, because requests don't arrive as evenly as they are sent.
const MARGIN: f64 = 1.2;
/// The requests per second after the first refusal. Public nodes commonly allow between 5 and 25.
const FIRST_GUESS: f64 = 20.0;
/// Refusals never lower the rate below this many requests per second.
const MIN_RATE: f64 = 1.0;
/// The same for status 503, which a flaky gateway also sends at random. This is enough to follow one-second blocks.
pub(super) const MIN_RATE_AFTER_503: f64 = 4.0;
/// How long a turn is kept for a more urgent request, which may have been cancelled.
const CLAIM_TIMEOUT: Duration = Duration::from_millis(50);
/// A background request overtakes ordinary queries this often. Steady page views would otherwise stop the journal.
const BACKGROUND_INTERVAL: Duration = Duration::from_secs(1);
/// The number of values of [`State::rank`].
const RANKS: usize = 4;
/// The share of the rate that remains after a refusal.
const SLOWDOWN: f64 = 0.7;
/// The requests per second that each waiting request adds. A busy client thus gains 1% a second.
const SPEEDUP: f64 = 0.01;
/// The same after a block.
const SPEEDUP_AFTER_BLOCK: f64 = SPEEDUP / 50.0;
/// The most requests per second after a block.
const RATE_AFTER_BLOCK: f64 = 4.0;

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
    /// When the last block ends or ended, if the node has ever blocked this client.
    blocked_until: Option<Instant>,
    /// For each rank, the value of `next` that a request last waited for.
    claims: [Option<Instant>; RANKS],
    /// When the background lane last had a turn.
    background_at: Instant,
    /// The time of the first 429 since the last accepted request.
    limited_since: Option<Instant>,
    /// The time of the first 503 since the last accepted request, and the rate before it.
    unavailable_since: Option<(Instant, f64)>,
}

impl State {
    /// The lowest rank is served first.
    fn rank(&self, lane: Lane) -> usize {
        match lane {
            Lane::Blocks | Lane::Writes | Lane::Jobs => 0,
            Lane::Background if self.background_at.elapsed() >= BACKGROUND_INTERVAL => 1,
            Lane::Reads => 2,
            Lane::Background => 3,
        }
    }

    fn is_blocked(&self) -> bool {
        (self.blocked_until).is_some_and(|until| Instant::now() < until)
    }

    /// Requests that were refused together lower the rate only once.
    fn lower_rate(&mut self, sent_at: Instant, min_rate: f64) {
        if !self.is_blocked() && self.slowed_at.is_none_or(|slowed_at| slowed_at < sent_at) {
            self.rate = if self.rate.is_infinite() {
                FIRST_GUESS
            } else {
                (self.rate * SLOWDOWN).max(min_rate).min(self.rate)
            };
            self.slowed_at = Some(Instant::now());
        }
    }
}

impl Throttle {
    pub(super) fn new(max_per_second: Option<NonZeroU32>) -> Self {
        let max_rate = max_per_second.map_or(f64::INFINITY, |max| f64::from(max.get()) / MARGIN);
        let state = State {
            rate: max_rate,
            next: Instant::now(),
            slowed_at: None,
            blocked_until: None,
            claims: [None; RANKS],
            background_at: Instant::now(),
            limited_since: None,
            unavailable_since: None,
        };
        Self {
            max_rate,
            state: Mutex::new(state),
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Waits until a request may be sent, and returns that instant. A more urgent lane gets the next turn.
    ///
    /// The next interval starts then, so requests that were delayed together aren't sent in a burst. There is no queue,
    /// because a future that is no longer polled would keep its place in it.
    pub(super) async fn wait(&self, lane: Lane) -> Instant {
        let mut has_waited = false;
        loop {
            let until = {
                let mut state = self.state();
                let now = Instant::now();
                let rank = state.rank(lane);
                let mut turn = state.next;
                if state.claims[..rank].contains(&Some(turn)) {
                    turn += CLAIM_TIMEOUT;
                }
                if turn <= now {
                    // An idle client learns nothing about the limit, so it keeps its rate.
                    if has_waited {
                        let speedup = match state.blocked_until {
                            Some(_) => SPEEDUP_AFTER_BLOCK,
                            None => SPEEDUP,
                        };
                        state.rate = (state.rate + speedup).min(self.max_rate);
                    }
                    state.next = now + Duration::from_secs_f64(state.rate.recip());
                    if lane == Lane::Background {
                        state.background_at = now;
                    }
                    return now;
                }
                state.claims[rank] = Some(state.next);
                turn
            };
            sleep_until(until).await;
            has_waited = true;
        }
    }

    /// Pauses all requests and lowers the rate, because a request that was sent at `sent_at` got status 429.
    pub(super) fn slow_down(&self, sent_at: Instant, pause: Duration) {
        let mut state = self.state();
        let now = Instant::now();
        state.next = state.next.max(now + pause);
        state.limited_since.get_or_insert(now);
        state.lower_rate(sent_at, MIN_RATE);
    }

    /// Lowers the rate once for each block. The caller keeps requests away from the node for its `length`.
    pub(super) fn note_block(&self, length: Duration) {
        let mut state = self.state();
        if !state.is_blocked() {
            state.rate = (state.rate * SLOWDOWN).clamp(MIN_RATE.min(state.rate), RATE_AFTER_BLOCK);
            state.blocked_until = Some(Instant::now() + length);
        }
    }

    /// Like [`Self::slow_down`], for status 503. Once that has been the only answer for `down_after`, the node counts as down: this then
    /// restores the earlier rate, and returns false.
    pub(super) fn slow_down_unless_down(
        &self,
        sent_at: Instant,
        pause: Duration,
        down_after: Duration,
    ) -> bool {
        let mut state = self.state();
        let now = Instant::now();
        match state.unavailable_since {
            Some((since, rate)) if now - since >= down_after => {
                state.rate = rate;
                return false;
            }
            Some(_) => {}
            None => {
                state.unavailable_since = Some((now, state.rate));
                state.lower_rate(sent_at, MIN_RATE_AFTER_503);
            }
        }
        state.next = state.next.max(now + pause);
        true
    }

    /// Records that a request got past the node's limit.
    pub(super) fn accepted(&self) {
        let mut state = self.state();
        state.limited_since = None;
        state.unavailable_since = None;
    }

    /// Returns since when every answer has been status 429.
    pub(super) fn limited_since(&self) -> Option<Instant> {
        self.state().limited_since
    }

    /// Returns the current requests per second, or infinity.
    pub(super) fn rate(&self) -> f64 {
        self.state().rate
    }

    /// Searches for the limit again, because the refusals so far had another cause. That isn't worth another block.
    pub(super) fn start_over(&self) {
        let mut state = self.state();
        if state.blocked_until.is_none() {
            state.rate = FIRST_GUESS.min(self.max_rate);
        }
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
                let sent_at = throttle.wait(Lane::Reads).await;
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
        throttle.slow_down(throttle.wait(Lane::Reads).await, SECOND);
        assert!(throttle.state().rate < 4.0);
        seconds_for_800_requests(&throttle, usize::MAX).await;
        assert_eq!(throttle.state().rate, 5.0);
    }

    #[tokio::test(start_paused = true)]
    async fn a_refused_burst_pauses_as_told_and_lowers_the_rate_once() {
        let throttle = Throttle::new(None);
        let burst = join_all((0..16).map(|_| throttle.wait(Lane::Reads))).await;
        for sent_at in &burst {
            throttle.slow_down(*sent_at, 3 * SECOND);
        }
        assert_eq!(throttle.state().rate, FIRST_GUESS);
        assert_eq!(throttle.wait(Lane::Reads).await - burst[0], 3 * SECOND);
    }

    #[tokio::test(start_paused = true)]
    async fn each_block_lowers_the_rate_once_and_it_stays_low() {
        let throttle = Throttle::new(None);
        for _ in 0..16 {
            throttle.note_block(30 * SECOND);
            throttle.slow_down(throttle.wait(Lane::Reads).await, SECOND);
        }
        throttle.start_over();
        let seconds = seconds_for_800_requests(&throttle, usize::MAX).await;
        assert!((190.0..=205.0).contains(&seconds), "{seconds} s");
        throttle.note_block(30 * SECOND);
        assert!(throttle.rate() < 3.0, "{}", throttle.rate());
    }

    #[tokio::test(start_paused = true)]
    async fn urgent_requests_overtake_those_that_are_waiting() {
        let throttle = Throttle::new(NonZeroU32::new(20));
        throttle.wait(Lane::Reads).await;
        let lanes = [Lane::Background, Lane::Reads, Lane::Jobs].repeat(3);
        let turns = join_all(lanes.iter().map(|lane| throttle.wait(*lane))).await;

        let mut served: Vec<_> = turns.into_iter().zip(lanes).collect();
        served.sort_by_key(|(turn, _)| *turn);
        let served: Vec<Lane> = served.into_iter().map(|(_, lane)| lane).collect();
        assert_eq!(
            served,
            [[Lane::Jobs; 3], [Lane::Reads; 3], [Lane::Background; 3]].concat()
        );
    }

    #[tokio::test(start_paused = true)]
    async fn background_work_gets_turns_among_steady_queries_but_not_among_jobs() {
        for (busy_lane, is_served) in [(Lane::Reads, true), (Lane::Jobs, false)] {
            let throttle = Throttle::new(NonZeroU32::new(10));
            let busy = async {
                for _ in 0..100 {
                    throttle.wait(busy_lane).await;
                }
                Instant::now()
            };
            let (end, turn) = tokio::join!(busy, throttle.wait(Lane::Background));
            assert_eq!(turn < end, is_served, "{busy_lane:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn an_urgent_request_that_is_no_longer_polled_blocks_no_other() {
        let throttle = Throttle::new(NonZeroU32::new(10));
        let start = throttle.wait(Lane::Reads).await;
        let mut put_aside = Box::pin(throttle.wait(Lane::Blocks));
        assert_eq!(put_aside.as_mut().now_or_never(), None);
        assert!(throttle.wait(Lane::Background).await - start < SECOND / 5);
    }

    #[tokio::test(start_paused = true)]
    async fn an_outage_with_status_503_leaves_the_rate_as_it_was() {
        let throttle = Throttle::new(None);
        let start = Instant::now();
        while throttle.slow_down_unless_down(throttle.wait(Lane::Reads).await, SECOND, 3 * SECOND) {
            assert_eq!(throttle.rate().floor(), FIRST_GUESS);
        }
        assert_eq!(start.elapsed(), 3 * SECOND);
        assert!(throttle.rate().is_infinite());
    }

    #[tokio::test]
    async fn requests_never_exceed_the_configured_limit() {
        let spacing = Throttle::new(NonZeroU32::new(1_000));
        spacing.wait(Lane::Reads).await;
        let mut put_aside = Box::pin(spacing.wait(Lane::Reads));
        let at_once = put_aside.as_mut().now_or_never();
        let all = join_all((0..50).map(|_| spacing.wait(Lane::Reads)));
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
