//! Decides how often to reload all groups while blocks can't be read, because only the groups' state then shows what
//! happened.

use folkmoot_chain::ChainError;

/// Up to this many consecutive missed blocks each cause an immediate reload.
const IMMEDIATE_RELOADS: u32 = 3;
/// After that, the seconds between reloads, and the number of groups that adds the same interval again.
const RELOAD_INTERVAL: (u64, usize) = (30, 100);

#[derive(Debug, Default)]
pub(super) struct MissedBlocks {
    /// Consecutive blocks missed.
    missed: u32,
    /// Whether a block was missed since the last reload.
    needs_reload: bool,
    read_at: u64,
    reason: Option<String>,
}

impl MissedBlocks {
    pub(super) fn missed_a_block(&mut self, error: &ChainError) {
        self.missed = self.missed.saturating_add(1);
        self.needs_reload = true;
        self.reason = Some(error.to_string());
    }

    pub(super) fn saw_a_block(&mut self) {
        self.missed = 0;
    }

    /// Returns why blocks can't be read, if the problem persists.
    pub(super) fn reason(&self) -> Option<&str> {
        self.reason
            .as_deref()
            .filter(|_| self.missed > IMMEDIATE_RELOADS)
    }

    /// Returns whether to reload all groups now, and if so records the reload.
    pub(super) fn is_due(&mut self, now: u64, groups: usize) -> bool {
        let hundreds = u64::try_from(groups / RELOAD_INTERVAL.1).unwrap_or(u64::MAX);
        let wait = RELOAD_INTERVAL.0.saturating_mul(hundreds.saturating_add(1));
        let waits = (self.read_at..self.read_at.saturating_add(wait)).contains(&now);
        let is_due = self.needs_reload && (self.missed <= IMMEDIATE_RELOADS || !waits);
        if is_due {
            self.needs_reload = false;
            self.read_at = now;
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_are_read_at_once_for_a_few_blocks_and_at_a_bounded_rate_for_many() {
        let error = ChainError::Decode {
            what: "block 5".to_owned(),
            reason: "an unknown key".to_owned(),
        };
        let mut missed = MissedBlocks::default();
        assert!(!missed.is_due(100, 5));
        let mut readings = 0;
        for now in 100..700 {
            missed.missed_a_block(&error);
            readings += u32::from(missed.is_due(now, 5));
        }
        assert!((20..=24).contains(&readings), "{readings}");
        assert!(missed.reason().unwrap().contains("an unknown key"));
        // The last missed block still causes one reload.
        assert!(missed.is_due(800, 5) && !missed.is_due(900, 5));
        missed.saw_a_block();
        assert_eq!(missed.reason(), None);
        missed.missed_a_block(&error);
        assert!(missed.is_due(900, 1_000));
    }
}
