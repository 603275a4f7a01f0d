//! Decides whether to believe the wall clock. Times are in Unix seconds, and nothing here reads a clock or a file.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

use super::sources::Reading;

/// How far the wall clock may move against the time that has really passed, in seconds. Corrections by NTP are smaller.
pub const MAX_JUMP: u64 = 15 * 60;
/// The longest time after the last block that is believed without a time server or the host, in seconds.
pub const MAX_GAP: u64 = 86_400;

/// Why the wall clock isn't believed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Doubt {
    /// It jumped while the site was running.
    Jump,
    /// It jumped forward to this time before the last restart, and hasn't been set back.
    EarlierJump(u64),
    /// It is so far after the last block that a wrong date could end votes.
    LongGap,
}

impl Doubt {
    /// Checks the wall clock when nothing is known about the time that has passed since the last block.
    pub fn at_start(wall: u64, last_block: u64, jumped_to: Option<u64>) -> Option<Self> {
        match jumped_to {
            Some(jumped_to) if wall >= jumped_to => Some(Self::EarlierJump(jumped_to)),
            _ => (wall.saturating_sub(last_block) > MAX_GAP).then_some(Self::LongGap),
        }
    }
}

#[derive(Debug)]
pub struct Guard {
    /// The last reading that was believed. If none was, the last block's time stands in for the wall clock.
    anchor: Reading,
    doubt: Option<Doubt>,
}

impl Guard {
    pub fn start(now: Reading, last_block: u64, doubt: Option<Doubt>) -> Self {
        let wall = doubt.map_or(now.wall, |_| last_block);
        let anchor = Reading { wall, ..now };
        Self { anchor, doubt }
    }

    pub fn doubt(&self) -> Option<Doubt> {
        self.doubt
    }

    /// Returns the last time that was believed, plus the time that has really passed since.
    pub(super) fn expected(&self, now: Reading) -> u64 {
        let passed = now.since_boot.saturating_sub(self.anchor.since_boot);
        self.anchor.wall.saturating_add(passed)
    }

    pub fn observe(&mut self, now: Reading, last_block: u64) {
        let expected = self.expected(now);
        // A computer without a battery starts with an old date, which NTP then corrects.
        let was_behind = expected.saturating_add(MAX_JUMP) < last_block && now.wall > expected;
        self.doubt = match self.doubt {
            Some(Doubt::EarlierJump(to)) => Doubt::at_start(now.wall, last_block, Some(to)),
            Some(Doubt::LongGap) => Doubt::at_start(now.wall, last_block, None),
            _ if now.wall.abs_diff(expected) <= MAX_JUMP => None,
            _ if was_behind => Doubt::at_start(now.wall, last_block, None),
            _ => Some(Doubt::Jump),
        };
        if self.doubt.is_none() {
            self.anchor = now;
        }
    }

    pub(super) fn believe(&mut self, now: Reading) {
        self.anchor = now;
        self.doubt = None;
    }
}
