//! Keeps the ends of joint ventures current. A refusal happens in a partner's contract, so the venture emits no event.

use super::GroupCache;
use crate::contract::VentureEnd;

impl GroupCache {
    /// Marks the time of a group's next timed job as stale. A step that only pays, such as the return of a committee's
    /// budget, emits no event that would refresh the group.
    pub(crate) fn recheck_timed_job(&mut self, group: &str) {
        if self.followed.contains(group) {
            let stale = self.stale.entry(group.to_owned()).or_default();
            stale.touched.structure = true;
        }
    }

    /// Marks the ventures as stale whose end may have changed.
    pub(super) fn recheck_ventures(&mut self, may_have_changed: impl Fn(&VentureEnd) -> bool) {
        for (group, known) in &mut self.groups {
            if let Some(end) = known
                .venture_end
                .as_mut()
                .filter(|end| may_have_changed(end))
            {
                end.recheck_at = u64::MAX;
                self.stale
                    .entry(group.clone())
                    .or_default()
                    .touched
                    .structure = true;
            }
        }
    }
}
