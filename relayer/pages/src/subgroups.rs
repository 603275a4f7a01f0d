//! Gives a new subgroup the privacy of the group that founded it.
//!
//! The proposal has references in place of the members' names, which wait in the founding group's register. Once the
//! subgroup exists, the names move to its own register. No copy stays behind, so a member can erase theirs.

use folkmoot_api::action::Action;
use folkmoot_api::msg::SubgroupView;
use folkmoot_journal::{Group, Model};

use crate::database::Database;
use crate::error::Refusal;
use crate::register::{Profile, Reference, Registers, add_texts};

/// Creates the registers of new subgroups. Uses the database only if a subgroup with private names has no register.
pub(crate) async fn inherit_privacy(
    registers: &Registers,
    db: &Database,
    chain: &Model,
) -> Result<(), Refusal> {
    let profiles = registers.profiles();
    for (address, profile) in profiles.iter() {
        let Some(parent) = chain.group(address) else {
            continue;
        };
        for subgroup in &parent.state.about.subgroups {
            if profiles.contains_key(&subgroup.group) {
                continue;
            }
            let mut names = private_names(parent, subgroup);
            if !names.is_empty() {
                // After a move to another host, the names are in the subgroup's own archive instead.
                let register = registers.load(db, address).await?;
                names.retain(|(_, name)| !register.name(&name.to_string()).is_empty());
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
) -> Result<(), Refusal> {
    let profile = Profile {
        group: subgroup.group.clone(),
        privacy: parent.privacy,
        ..Profile::default()
    };
    let mut transaction = db.begin_write().await?;
    profile.create(transaction.connection()).await?;
    for (seat, name) in names {
        sqlx::query("UPDATE private_texts SET grp = $1, seat = $2 WHERE grp = $3 AND hash = $4 AND kind = 'name'")
            .bind(&subgroup.group)
            .bind(i64::from(*seat))
            .bind(&parent.group)
            .bind(name.hex())
            .execute(transaction.connection())
            .await?;
    }
    // Raises the parent's version, so that cached copies of its register are dropped.
    add_texts(transaction.connection(), &parent.group, &[], subgroup.at).await?;
    Ok(transaction.commit().await?)
}
