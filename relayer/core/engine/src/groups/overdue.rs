//! Remembers the proposals with a job that may have missed its deadline, until the scheduler has checked them.

use folkmoot_rules::ProposalId;

use super::GroupCache;

impl GroupCache {
    /// Returns the finished proposals to check, with their groups' addresses. They are saved with the cache, so a
    /// restart loses none.
    pub(crate) fn overdue(&self) -> Vec<(String, ProposalId)> {
        let mut all = Vec::new();
        for (group, known) in &self.groups {
            all.extend(known.overdue.iter().map(|id| (group.clone(), *id)));
        }
        all
    }

    pub(crate) fn mark_checked(&mut self, group: &str, proposal: ProposalId) {
        if let Some(known) = self.groups.get_mut(group)
            && known.overdue.remove(&proposal)
        {
            self.saved.learn(group);
        }
    }
}
