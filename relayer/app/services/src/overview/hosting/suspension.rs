//! Suspends a group together with its subgroups, and lifts the suspension.

use folkmoot_journal::Model;

use crate::base::admin::Admin;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::restrictions::Restrictions;

impl Admin<'_> {
    /// A subgroup that was suspended with its parent now stays suspended until the host lifts its own suspension.
    pub async fn suspend(self, address: &str) -> Result<(), Error> {
        let insert = sqlx::query(
            "INSERT INTO suspended_groups (grp, cause) VALUES ($1, $1) ON CONFLICT (grp) DO UPDATE SET cause = $1",
        );
        let insert = insert.bind(self.group(address)?.address());
        insert.execute(self.db.writer()).await?;
        Ok(suspend_subgroups(self.db, &self.registers.restrictions, self.chain).await?)
    }

    /// Does nothing if the group isn't suspended.
    pub async fn lift_suspension(self, address: &str) -> Result<(), Error> {
        let restrictions = &self.registers.restrictions;
        if restrictions.is_dropped(address) {
            return Err(Error::conflict("group-dropped"));
        }
        let is_suspended_parent = |parent: &String| {
            let parent = self.chain.group(parent);
            let mut subgroups = parent.iter().flat_map(|one| &one.state.about.subgroups);
            subgroups.any(|subgroup| subgroup.group == address)
        };
        if restrictions.causes().keys().any(is_suspended_parent) {
            return Err(Error::conflict("parent-suspended"));
        }
        let delete = sqlx::query("DELETE FROM suspended_groups WHERE cause = $1");
        delete.bind(address).execute(self.db.writer()).await?;
        Ok(suspend_subgroups(self.db, restrictions, self.chain).await?)
    }
}

/// Refreshes `restrictions`, and suspends the subgroups of suspended groups at any depth. A decision that had already
/// passed can still create one.
pub async fn suspend_subgroups(
    db: &Database,
    restrictions: &Restrictions,
    chain: &Model,
) -> Result<(), sqlx::Error> {
    loop {
        restrictions.refresh(db).await?;
        let causes = restrictions.causes();
        let mut missing = Vec::new();
        for parent in causes.keys().filter_map(|address| chain.group(address)) {
            for subgroup in &parent.state.about.subgroups {
                if !causes.contains_key(&subgroup.group) {
                    missing.push((subgroup.group.as_str(), parent.address()));
                }
            }
        }
        if missing.is_empty() {
            return Ok(());
        }
        for (subgroup, parent) in missing {
            // This inserts nothing if the parent's suspension has just been lifted.
            let insert = sqlx::query(
                "INSERT INTO suspended_groups (grp, cause) SELECT $1, cause FROM suspended_groups WHERE grp = $2 \
                 ON CONFLICT DO NOTHING",
            );
            let insert = insert.bind(subgroup).bind(parent);
            insert.execute(db.writer()).await?;
        }
    }
}
