//! The rules that a form edits, and what it needs to know about their group.

use folkmoot_api::charter::Basis;
use folkmoot_journal::Group;
use folkmoot_services::rules::{Edit, Rulebook, VoterCount, has_earlier_contract};

use crate::request::RequestContext;

pub(crate) struct Draft<'a> {
    /// With the member's earlier edits.
    pub(crate) rules: Rulebook,
    pub(crate) denom: String,
    /// The number of voters.
    pub(crate) members: u32,
    /// `None` while the group is being founded.
    pub(crate) group: Option<&'a Group>,
}

impl<'a> Draft<'a> {
    pub(crate) fn of(req: &RequestContext, group: &'a Group) -> Self {
        Self {
            rules: Rulebook::of(group),
            denom: req.usual_denom(group),
            members: group.state.about.group.electorate.seats,
            group: Some(group),
        }
    }

    /// Returns other rules of this group after the edits, and the names of edited parts that don't exist.
    pub(crate) fn apply(&self, base: &Rulebook, edits: &[Edit]) -> (Rulebook, Vec<String>) {
        match self.group {
            Some(_) => base.edited(edits),
            None => base.edited_at_founding(edits),
        }
    }

    pub(crate) const fn voter_count(&self) -> VoterCount {
        match self.group {
            Some(_) => VoterCount::SignedIn(self.members),
            None => VoterCount::Listed(self.members),
        }
    }

    /// Whether the group must update its software before it can have an early handover, or "Any two directors".
    pub(crate) fn needs_update(&self) -> bool {
        self.group.is_some_and(has_earlier_contract)
    }

    pub(crate) fn has_equal_votes(&self) -> bool {
        self.rules.charter.weighting.basis == Basis::Equal
    }

    /// Whether the group can hold elections and vote at meetings, which member groups can't take part in.
    pub(crate) fn has_only_people(&self) -> bool {
        match self.group {
            Some(group) => {
                group.remote().is_none() && group.state.about.group.group_electorate.seats == 0
            }
            None => self.rules.bylaws.is_some() || self.rules.meetings.is_some(),
        }
    }
}
