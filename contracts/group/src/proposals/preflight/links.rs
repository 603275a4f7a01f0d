//! Predicts obstacles for actions that create or use links.

use folkmoot_rules::Seconds;

use crate::action::Action;
use crate::error::LinkError;
use crate::links::overseers::{check_fits, check_room};
use crate::links::uplinks;
use crate::msg::{Hindrance, LinkSide};
use crate::optimistic_approval::review_store;
use crate::proposals::preflight::{Obstacle, Outlook, Seen, never, no_link, today};

impl Outlook<'_> {
    /// Checks that this group is linked to the parent group. An offer only warns, because it may be accepted before
    /// execution.
    pub(crate) fn above(&self, group: &str) -> Seen {
        let link = uplinks::load(self.deps.storage, group).map_err(never)?;
        let link = link.ok_or_else(|| never(no_link(group)))?;
        match link.since_height {
            Some(_) => Ok(()),
            None => Err(today(Hindrance::Link)(LinkError::Offered {
                group: group.into(),
            })),
        }
    }

    pub(crate) fn join(&self, place: usize, group: &str, lead_time: Seconds) -> Seen {
        let leaves =
            |action: &Action| matches!(action, Action::Leave { group: left } if left == group);
        let joins = |action: &Action| matches!(action, Action::Join { group: joined, .. } if joined == group);
        let linked = uplinks::load(self.deps.storage, group).map_err(never)?;
        let linked = linked.is_some() || self.earlier(place).any(joins);
        if linked && !self.earlier(place).any(leaves) {
            return Err(exists(group));
        }
        let needed = self.charter_now()?.spec().lead_time();
        if lead_time < needed && !self.amends() {
            return Err(today(Hindrance::Rules)(LinkError::LeadTime {
                lead_time,
                needed,
            }));
        }
        self.trusted(group)
    }

    /// Checks an action that appoints a house or makes this group one.
    pub(crate) fn house(&self, place: usize, group: &str, action: &Action) -> Seen {
        let twice = self.earlier(place).any(|other| other == action);
        if twice || self.is_linked(group, action)? {
            return Err(exists(group));
        }
        self.trusted(group)?;
        let (side, response_time) = match action {
            Action::AppointHouse { response_time, .. } => (LinkSide::House, *response_time),
            Action::BecomeHouse { response_time, .. } => (LinkSide::Reviewed, *response_time),
            _ => return Ok(()),
        };
        check_room(self.deps.storage, side).map_err(today(Hindrance::Full))?;
        if self.amends() {
            return Ok(());
        }
        check_fits(self.deps.storage, side, group, response_time).map_err(today(Hindrance::Rules))
    }

    fn is_linked(&self, group: &str, action: &Action) -> Result<bool, Obstacle> {
        let storage = self.deps.storage;
        let reviews = matches!(action, Action::BecomeHouse { .. });
        match reviews {
            true => review_store::reviewed(storage, group).map(|found| found.is_some()),
            false => review_store::house(storage, group).map(|found| found.is_some()),
        }
        .map_err(never)
    }
}

fn exists(group: &str) -> Obstacle {
    today(Hindrance::Link)(LinkError::Exists {
        group: group.into(),
    })
}
