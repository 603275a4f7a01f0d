//! The rules that a form edits, and what it needs to know about their group.

use folkmoot_api::charter::Basis;
use folkmoot_journal::Group;
use folkmoot_services::rules::Rulebook;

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
