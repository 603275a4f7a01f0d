//! Whether a group's tellers can still count.

use super::recovery::changed_holder_since;
use crate::model::Group;

impl Group {
    /// Whether enough tellers are still members to count a vote. The new holder of a teller's seat has no code.
    pub fn has_tellers(&self) -> bool {
        let Some((state, tellers)) = self
            .bylaws()
            .and_then(|state| Some((state, state.tellers.as_ref()?)))
        else {
            return false;
        };
        let mut steps = self
            .timeline(state.appointed_by)
            .into_iter()
            .flat_map(|timeline| &timeline.steps);
        let appointed = steps
            .rfind(|step| step.kind == "proposal_executed")
            .map_or(u64::MAX, |step| step.height);
        let members = tellers
            .seats
            .iter()
            .filter_map(|seat| self.state.seats.get(*seat));
        let present = members.filter(|member| {
            member.left_at.is_none() && !changed_holder_since(self, member.seat, appointed)
        });
        present.count() >= usize::from(tellers.threshold)
    }
}
