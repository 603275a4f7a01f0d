//! Reads the computer's two clocks.

use std::process::Command;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use folkmoot_chain::clock::Clock;

/// Both clocks at one moment, in seconds.
#[derive(Debug, Clone, Copy)]
pub struct Reading {
    /// The Unix time, which anybody can set.
    pub wall: u64,
    /// Can't be set, and keeps counting while the computer sleeps.
    pub since_boot: u64,
}

/// The clocks to read instead of the operating system's. Only tests set them.
#[derive(Debug)]
pub(crate) struct Sources {
    pub wall: Option<Arc<dyn Clock>>,
    pub since_boot: Option<Arc<dyn Clock>>,
}

impl Sources {
    /// Returns the time since 1970. An earlier time reads as 0.
    pub(super) fn wall(&self) -> Duration {
        match &self.wall {
            Some(clock) => Duration::from_secs(clock.now()),
            None => SystemTime::now()
                .duration_since(UNIX_EPOCH)
                .unwrap_or_default(),
        }
    }

    pub(super) fn since_boot(&self) -> u64 {
        let injected = self.since_boot.as_ref();
        injected.map_or_else(since_boot, |clock| clock.now())
    }

    /// Whether a time server confirms the wall clock. This blocks while it runs a program.
    pub(super) fn is_synchronised(&self) -> bool {
        self.wall.is_none() && is_system_clock_synchronised()
    }
}

/// Asks systemd for the kernel's flag, which every NTP client sets. The service's `ProtectClock` forbids reading it directly.
pub(super) fn is_system_clock_synchronised() -> bool {
    let mut command = Command::new("timedatectl");
    command.args(["show", "--property=NTPSynchronized", "--value"]);
    command
        .output()
        .is_ok_and(|output| output.stdout.trim_ascii() == b"yes")
}

/// `Instant` stops during sleep on Linux and macOS. Linux's `CLOCK_BOOTTIME` and macOS's `CLOCK_MONOTONIC` don't.
#[cfg(unix)]
fn since_boot() -> u64 {
    use rustix::time::{ClockId, clock_gettime};

    #[cfg(any(target_os = "linux", target_os = "android"))]
    let clock = ClockId::Boottime;
    #[cfg(not(any(target_os = "linux", target_os = "android")))]
    let clock = ClockId::Monotonic;
    clock_gettime(clock).tv_sec.unsigned_abs()
}

/// On Windows, `Instant` reads the performance counter, which includes sleep and hibernation.
#[cfg(not(unix))]
fn since_boot() -> u64 {
    use std::sync::LazyLock;
    use std::time::Instant;

    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    START.elapsed().as_secs()
}
