//! The relayer's clock, with the outages that a site's own chain would report.

use std::ops::Range;
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use folkmoot_chain::clock::{Clock, ManualClock, Uptime};

#[derive(Debug)]
pub struct ClockWithOutages {
    clock: Arc<ManualClock>,
    uptime: Mutex<Uptime>,
}

impl ClockWithOutages {
    pub fn new(clock: Arc<ManualClock>) -> Self {
        let uptime = Mutex::default();
        Self { clock, uptime }
    }

    /// Makes this period, in Unix seconds, the site's only outage.
    pub fn set_outage(&self, outage: Range<u64>) {
        self.uptime.lock().unwrap().outages = std::iter::once(outage).collect();
    }
}

impl Clock for ClockWithOutages {
    fn now(&self) -> u64 {
        self.clock.now()
    }

    fn sleep(&self, duration: Duration) -> Pin<Box<dyn Future<Output = ()> + Send + '_>> {
        self.clock.sleep(duration)
    }

    fn uptime(&self) -> Uptime {
        self.uptime.lock().unwrap().clone()
    }
}
