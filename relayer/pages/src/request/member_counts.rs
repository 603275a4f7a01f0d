//! Counts a group's members as the visitor may know them.

use folkmoot_journal::Group;
use folkmoot_services::members;
use folkmoot_words::say;

use super::context::RequestContext;

impl RequestContext {
    /// Only the group's own members learn of those who haven't signed in.
    pub(crate) fn member_count(&self, group: &Group) -> usize {
        let counts = members::counts(self.services(), group);
        counts.map_or(group.state.seats.held_count(), |counts| counts.members)
    }

    /// Says which total a quorum on the site counts, unless every voter has signed in.
    pub(crate) fn quorum_note(&self, group: &Group) -> Option<String> {
        let counts = members::counts(self.services(), group).ok()?;
        (counts.signed_in_voters < counts.voters).then(|| {
            say!(
                self.words,
                "people-quorum",
                count = counts.signed_in_voters,
                all = counts.voters
            )
        })
    }
}
