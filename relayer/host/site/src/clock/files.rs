//! The two files through which a pause outlasts a restart, and a command ends it.

use std::path::PathBuf;

use crate::home::{remove_if_present, write_private};
use crate::{SiteError, SiteHome};

/// A confirmation that is made on a stopped site is valid for this many seconds.
const CONFIRMATION_LIFETIME: u64 = 86_400;

/// The clock's files in a site's home folder. Times are in Unix seconds.
#[derive(Debug)]
pub struct ClockFiles {
    /// Exists during a pause. After a jump forward, it holds the time that the clock jumped to.
    pause: PathBuf,
    /// Holds the time that the host confirmed.
    confirmation: PathBuf,
}

impl ClockFiles {
    /// The files need not exist.
    pub fn of(home: &SiteHome) -> Self {
        Self {
            pause: home.path("clock-paused"),
            confirmation: home.path("clock-confirmed"),
        }
    }

    /// Whether the site is paused, or was when it stopped.
    pub fn is_paused(&self) -> bool {
        self.pause.exists()
    }

    /// Tells the site that `now` is the right time. A running site notices within seconds.
    pub fn confirm(&self, now: u64) -> Result<(), SiteError> {
        write_private(&self.confirmation, now.to_string().as_bytes())
    }

    pub(super) fn has_confirmation(&self) -> bool {
        self.confirmation.exists()
    }

    /// Whether the host confirmed a time that is close to `now`.
    pub(super) fn confirms(&self, now: u64) -> bool {
        let text = std::fs::read_to_string(&self.confirmation).unwrap_or_default();
        let confirmed = text.parse::<u64>();
        confirmed.is_ok_and(|confirmed| confirmed.abs_diff(now) <= CONFIRMATION_LIFETIME)
    }

    pub(super) fn jumped_to(&self) -> Option<u64> {
        std::fs::read_to_string(&self.pause).ok()?.parse().ok()
    }

    /// Also discards any confirmation, which was about an earlier time.
    pub(super) fn record_pause(&self, jumped_to: Option<u64>) -> Result<(), SiteError> {
        remove_if_present(&self.confirmation)?;
        let text = jumped_to.map(|time| time.to_string()).unwrap_or_default();
        write_private(&self.pause, text.as_bytes())
    }

    pub(super) fn clear(&self) -> Result<(), SiteError> {
        remove_if_present(&self.confirmation)?;
        remove_if_present(&self.pause)
    }
}
