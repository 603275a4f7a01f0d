//! The daily limit on the messages that the relayer pays for on behalf of one seat.

use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_rules::SeatId;
use folkmoot_store::DAY;

use crate::metrics::Metrics;
use crate::rate_limit::KeyedLimit;

/// Clones share their counts.
#[derive(Clone)]
pub(super) struct SeatQuota {
    limit: NonZeroU32,
    seats: Arc<KeyedLimit<(String, SeatId)>>,
    metrics: Metrics,
}

impl SeatQuota {
    /// Rejections are counted in `metrics`.
    pub fn new(limit: NonZeroU32, metrics: Metrics) -> Self {
        Self {
            limit,
            seats: Arc::new(KeyedLimit::new(limit, Duration::from_secs(DAY))),
            metrics,
        }
    }

    /// Counts one ballot or order.
    pub fn take(&self, group: &str, seat: SeatId) -> Result<(), Problem> {
        let limit = self.limit;
        self.seats
            .take(&(group.to_owned(), seat), 1)
            .map_err(|wait| {
                self.metrics.refused(Code::TooManyActs.label());
                let detail = detail!("daily-quota", most = limit, seat);
                Problem::new(Code::TooManyActs, detail)
                    .with("limit", limit.get())
                    .after(wait)
            })
    }
}
