//! Keeps the names of a private group's new subgroup off the chain. See [`crate::subgroups`] for what happens next.

use folkmoot_api::action::Action;
use folkmoot_journal::Group;

use crate::error::Refusal;
use crate::register::{PrivateText, Reference, TextKind};
use crate::request::RequestContext;

/// Replaces the names with references, and stores them in the register of the group that decides.
pub(super) async fn seal_names(
    req: &RequestContext,
    group: &Group,
    actions: &mut [Action],
) -> Result<(), Refusal> {
    if !req.profile(group).privacy.hides_names() {
        return Ok(());
    }
    let mut names = Vec::new();
    for action in actions {
        let Action::FoundSubgroup(subgroup) = action else {
            continue;
        };
        for seat in &mut subgroup.seats {
            // A reworded proposal already has references.
            if !seat.holder.is_group() && Reference::parse(&seat.name).is_none() {
                let name = PrivateText::new(TextKind::Name, std::mem::take(&mut seat.name));
                seat.name = name.reference().to_string();
                names.push(name);
            }
        }
    }
    if names.is_empty() {
        return Ok(());
    }
    if !req.readable.contains_key(group.address()) {
        return Err(Refusal::members_only());
    }
    req.keep_private(group.address(), &names).await
}
