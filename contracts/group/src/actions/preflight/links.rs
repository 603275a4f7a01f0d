//! Predicts obstacles for actions that create or use links.

use folkmoot_rules::Seconds;

use crate::action::Action;
use crate::actions::preflight::{
    Obstacle, Preflight, PreflightResult, no_link_error, permanent_obstacle, to_temporary_obstacle,
};
use crate::error::LinkError;
use crate::json::binary;
use crate::links::overseers::{check_charter_fits_link, check_room_for_link};
use crate::msg::{Hindrance, LinkSide};
use crate::state::links::uplinks;
use crate::state::optimistic_approval::review_store;

impl Preflight<'_> {
    /// Checks that this group is linked to the parent group. An offer only warns, because it may be accepted before
    /// execution.
    pub(crate) fn check_linked_to_parent(&self, group: &str) -> PreflightResult {
        let link = uplinks::load(self.deps.storage, group);
        let link = link.ok_or_else(|| permanent_obstacle(no_link_error(group)))?;
        match link.since_height {
            Some(_) => Ok(()),
            None => Err(to_temporary_obstacle(Hindrance::Link)(LinkError::Offered {
                group: group.into(),
            })),
        }
    }

    pub(crate) fn check_can_join(
        &self,
        index: usize,
        group: &str,
        lead_time: Seconds,
    ) -> PreflightResult {
        let leaves =
            |action: &Action| matches!(action, Action::Leave { group: left } if left == group);
        let joins = |action: &Action| matches!(action, Action::Join { group: joined, .. } if joined == group);
        let linked = uplinks::load(self.deps.storage, group);
        let linked = linked.is_some() || self.actions_before(index).any(joins);
        if linked && !self.actions_before(index).any(leaves) {
            return Err(link_exists_obstacle(group));
        }
        let needed = self.current_charter().spec().lead_time();
        if lead_time < needed && !self.amends_charter() {
            return Err(to_temporary_obstacle(Hindrance::Rules)(
                LinkError::LeadTime { lead_time, needed },
            ));
        }
        self.check_group_is_trusted(group)
    }

    /// Checks an action that appoints an overseer or makes this group one.
    pub(crate) fn check_new_review_link(
        &self,
        index: usize,
        group: &str,
        action: &Action,
    ) -> PreflightResult {
        // `==` on actions would add the comparison of every type inside them to the wasm.
        let json = binary(action);
        let twice = self
            .actions_before(index)
            .any(|other| binary(other) == json);
        if twice || self.has_review_link(group, action) {
            return Err(link_exists_obstacle(group));
        }
        self.check_group_is_trusted(group)?;
        let (other_side, response_time) = match action {
            Action::AppointHouse { response_time, .. } => (LinkSide::House, *response_time),
            Action::BecomeHouse { response_time, .. } => (LinkSide::Reviewed, *response_time),
            _ => return Ok(()),
        };
        check_room_for_link(self.deps.storage, other_side)
            .map_err(to_temporary_obstacle(Hindrance::Full))?;
        if self.amends_charter() {
            return Ok(());
        }
        check_charter_fits_link(self.deps.storage, other_side, group, response_time)
            .map_err(to_temporary_obstacle(Hindrance::Rules))
    }

    fn has_review_link(&self, group: &str, action: &Action) -> bool {
        let storage = self.deps.storage;
        let is_overseer = matches!(action, Action::BecomeHouse { .. });
        if is_overseer {
            review_store::load_reviewed(storage, group).is_some()
        } else {
            review_store::load_overseer(storage, group).is_some()
        }
    }
}

fn link_exists_obstacle(group: &str) -> Obstacle {
    to_temporary_obstacle(Hindrance::Link)(LinkError::Exists {
        group: group.into(),
    })
}
