//! Makes a site's new groups members-only, unless their creators have chosen otherwise.
//!
//! The site's own forms and routes store a level before they create a group. A transaction or a decision can create one
//! without them. Such a group has its default level as soon as the model shows it, and the level is stored soon after.

use std::sync::Arc;

use folkmoot_journal::Model;

use super::cache::Registers;
use super::privacy::Privacy;
use super::store::Profile;
use crate::base::database::Database;

/// Turns the default on. The first call for a database lets the `existing` groups keep their levels.
pub async fn default_to_members(
    registers: &Registers,
    db: &Database,
    existing: &[String],
) -> sqlx::Result<()> {
    let marker =
        sqlx::query("SELECT value FROM books_settings WHERE grp = '' AND name = 'levels-kept'");
    if marker.fetch_optional(db.readers()).await?.is_none() {
        let mut transaction = db.begin_write().await?;
        for group in existing {
            let profile = Profile {
                group: group.clone(),
                privacy: Privacy::Public,
                ..Profile::default()
            };
            profile.create(transaction.connection()).await?;
        }
        let mark = sqlx::query(
            "INSERT INTO books_settings (grp, name, value) VALUES ('', 'levels-kept', 'true')",
        );
        mark.execute(transaction.connection()).await?;
        transaction.commit().await?;
    }
    registers.refresh(db).await?;
    registers.default_to_members();
    Ok(())
}

/// Stores the levels that groups have by default, so that they keep them in an archive or on a network.
pub async fn store_default_levels(
    registers: &Registers,
    db: &Database,
    chain: &Arc<Model>,
) -> sqlx::Result<()> {
    let defaults = registers.default_levels(chain);
    if defaults.is_empty() {
        return Ok(());
    }
    let mut transaction = db.begin_write().await?;
    for (group, privacy) in defaults {
        let profile = Profile {
            group,
            privacy,
            ..Profile::default()
        };
        profile.create(transaction.connection()).await?;
    }
    transaction.commit().await?;
    registers.refresh(db).await
}
