//! Whose bank account holds a group's money.
//!
//! An ordinary group has its own account. A joint group uses its account holder's, and that partner may be a joint group too.
//! A committee uses its parent's.

use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_journal::{Group, Model};

use crate::books::history::movements;
use crate::books::history::periods::debt_for;

/// A height after every block, which selects the present account holder.
pub(crate) const NOW: u64 = u64::MAX;

fn current_holder(group: &Group) -> Option<&String> {
    let partner = group.joint_books().map(|books| &books.account_holder);
    partner.or(group.budget().map(|budget| &budget.parent))
}

/// Whether one group is the other's committee.
pub(crate) fn share_budget(group: &Group, other: &Group) -> bool {
    let is_parent = |parent: &Group, committee: &Group| {
        let budget = committee.budget();
        budget.is_some_and(|budget| budget.parent == parent.address())
    };
    is_parent(group, other) || is_parent(other, group)
}

/// Returns the account holder at an address, unless a joint group's is a committee. A subgroup can get a budget after it
/// has become an account holder, and its parent must not then pay for a joint group that it never agreed to.
fn holder_at<'m>(chain: &'m Model, held: &Group, address: &str) -> Option<&'m Group> {
    let holder = chain.group(address);
    holder.filter(|holder| held.joint_books().is_none() || holder.budget().is_none())
}

/// Returns a group, its account holder at a height, and so on down to the group that has the bank account.
pub(crate) fn holders<'m>(
    chain: &'m Model,
    group: &'m Group,
    height: u64,
) -> impl Iterator<Item = &'m Group> {
    let holder_of = move |joint: &&'m Group| {
        let current = current_holder(joint)?;
        let mut changes = joint.history.holder_changes().iter();
        let next = changes.find(|change| change.height >= height);
        holder_at(chain, joint, next.map_or(current, |change| &change.from))
    };
    std::iter::successors(Some(group), holder_of).take(MAX_DEPTH as usize + 1)
}

/// Returns the group whose bank account held a group's money at a height.
pub(crate) fn bank_at<'m>(chain: &'m Model, group: &'m Group, height: u64) -> &'m Group {
    holders(chain, group, height).last().unwrap_or(group)
}

pub(crate) fn bank_of<'m>(chain: &'m Model, group: &'m Group) -> &'m Group {
    bank_at(chain, group, NOW)
}

/// Returns the group whose bank account a movement belongs to. A payment stays with the account holder of its time,
/// unless it is a refund that another partner owes directly.
pub(crate) fn bank_for<'m>(chain: &'m Model, group: &'m Group, index: usize) -> &'m Group {
    let mut changes = group.history.holder_changes().iter();
    let next = changes.find(|change| change.movements_before > index);
    let debtor = debt_for(group, index).map(|debt| &debt.debtor);
    let address = debtor
        .or(next.map(|change| &change.from))
        .or(current_holder(group));
    let holder = address.and_then(|address| holder_at(chain, group, address));
    let height = movements::at(group, index).height;
    holder.map_or(group, |holder| bank_at(chain, holder, height))
}

pub(crate) fn joint_groups(chain: &Model) -> impl Iterator<Item = &Group> {
    let groups = chain.groups.values().map(AsRef::as_ref);
    groups.filter(|group: &&Group| group.joint_books().is_some())
}

/// Returns a group, followed by the joint groups and committees whose money it holds or has held, at any depth.
pub(crate) fn with_held<'m>(chain: &'m Model, group: &'m Group) -> Vec<&'m Group> {
    let mut found = vec![group];
    let mut next = 0;
    while let Some(holder) = found.get(next).copied() {
        let groups = chain.groups.values().map(AsRef::as_ref);
        for joint in groups.filter(|joint: &&Group| has_held(holder, joint)) {
            if !found.iter().any(|known| is_same(known, joint)) {
                found.push(joint);
            }
        }
        next += 1;
    }
    found
}

fn has_held(holder: &Group, joint: &Group) -> bool {
    let current = current_holder(joint);
    let changes = joint.history.holder_changes().iter();
    let mut all = changes.map(|change| &change.from).chain(current);
    all.any(|address| address == holder.address())
}

pub(crate) fn is_same(group: &Group, other: &Group) -> bool {
    group.address() == other.address()
}
