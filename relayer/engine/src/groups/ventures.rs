//! Keeps the ends of joint ventures current. A refusal happens in a partner's contract, so the venture emits no event.

use folkmoot_plan::EndingVenture;

use super::GroupCache;
use crate::contract::VentureEnd;

impl GroupCache {
    /// Returns the ventures that the planner must end in time.
    pub(crate) fn ventures(&self) -> Vec<EndingVenture> {
        let ending = self.groups.iter().filter_map(|(group, known)| {
            Some(EndingVenture {
                ends_at: known.venture_end.as_ref()?.at,
                group: group.clone(),
            })
        });
        ending.collect()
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
