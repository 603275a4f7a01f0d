//! Gives a new subgroup the privacy and the currency of the group that founded it.
//!
//! The proposal has references in place of the members' names, which wait in the founding group's register. Once the
//! subgroup exists, the names move to its own register. No copy stays behind, so a member can erase theirs.

use folkmoot_api::action::Action;
use folkmoot_api::msg::SubgroupView;
use folkmoot_journal::{Group, Model};
use folkmoot_protocol::reference::Reference;

use super::cache::Registers;
use super::store::{self, Profile};
use crate::base::database::Database;
use crate::base::error::Error;

/// Creates the registers of new subgroups. Uses the database only if a subgroup with private names has no register.
pub async fn inherit_privacy(
    registers: &Registers,
    db: &Database,
    chain: &Model,
) -> Result<(), Error> {
    let profiles = registers.profiles();
    for (address, profile) in profiles.iter() {
        let Some(parent) = chain.group(address) else {
            continue;
        };
        for subgroup in &parent.state.about.subgroups {
            if profiles.contains_key(&subgroup.group) && !registers.is_missing(&subgroup.group) {
                continue;
            }
            let mut names = private_names(parent, subgroup);
            if !names.is_empty() {
                // After a move to another host, the names are in the subgroup's own archive instead.
                let register = registers.load(db, address).await?;
                names.retain(|(_, name)| register.stored(*name).is_some());
            }
            if !names.is_empty() {
                create_register(db, profile, subgroup, &names).await?;
                registers.refresh(db).await?;
            }
        }
    }
    Ok(())
}

/// Returns the seat number and reference of each private name that a subgroup was proposed with. The names of the
/// parent's own seats are left out, because the parent still needs them.
fn private_names(parent: &Group, subgroup: &SubgroupView) -> Vec<(u32, Reference)> {
    let proposal = parent.proposal(subgroup.proposal);
    let mut actions = proposal.iter().flat_map(|one| &one.content.actions);
    let seats = actions.find_map(|action| match action {
        Action::FoundSubgroup(spec) if spec.name == subgroup.name => Some(&spec.seats),
        _ => None,
    });
    let names = (1..)
        .zip(seats.into_iter().flatten())
        .filter_map(|(number, seat)| {
            let name = Reference::parse(&seat.name)?;
            let mut own = parent.state.seats.iter();
            own.all(|own| own.name != seat.name)
                .then_some((number, name))
        });
    names.collect()
}

/// Safe to run twice, as two concurrent requests may.
async fn create_register(
    db: &Database,
    parent: &Profile,
    subgroup: &SubgroupView,
    names: &[(u32, Reference)],
) -> Result<(), Error> {
    let profile = Profile {
        group: subgroup.group.clone(),
        privacy: parent.privacy,
        currency: parent.currency.clone(),
        ..Profile::default()
    };
    let mut transaction = db.begin_write().await?;
    profile.replace(transaction.connection()).await?;
    for (seat, name) in names {
        let connection = transaction.connection();
        store::move_name(connection, *name, &parent.group, &subgroup.group, *seat).await?;
    }
    store::invalidate(transaction.connection(), &parent.group).await?;
    Ok(transaction.commit().await?)
}
