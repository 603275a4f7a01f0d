//! Lists and revokes the keys that may create groups, and manages founders' links.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_rules::Seconds;
use serde::Serialize;
use sqlx::AnyConnection;

use super::links::{self, ANYBODY, Link, PARTNERS};
use crate::base::admin::Admin;
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::secret::random_token;

/// A key that the site's settings let create any number of groups, or that the host has revoked.
#[derive(Debug, Serialize)]
pub struct Founder {
    pub key: String,
    /// The names of the groups in which the key has a seat. They are the host's only clue to its owner.
    pub groups: Vec<String>,
    pub revoked: bool,
}

impl Admin<'_> {
    /// `listed` is the setting `founders`.
    pub fn founders(self, listed: &[String]) -> Vec<Founder> {
        let revoked = self.registers.restrictions.revoked();
        let mut keys: BTreeSet<_> = listed.iter().chain(&revoked).collect();
        keys.retain(|key| *key != ANYBODY && *key != PARTNERS);
        let founder = |key: &String| {
            let seats = self.chain.seats_of(key);
            let held = seats.filter(|(_, seat)| seat.left_at.is_none());
            Founder {
                key: key.clone(),
                groups: held.map(|(group, _)| group.name().to_owned()).collect(),
                revoked: revoked.contains(key),
            }
        };
        keys.into_iter().map(founder).collect()
    }

    /// The key's groups go on. It can create another only with a founder's link.
    pub async fn revoke_founder(self, listed: &[String], key: &str) -> Result<(), Error> {
        let is_known = self.founders(listed).iter().any(|one| one.key == key);
        if !is_known && !listed.iter().any(|entry| entry == ANYBODY) {
            return Err(Error::missing("founder-unknown"));
        }
        let insert =
            sqlx::query("INSERT INTO revoked_founders (wallet) VALUES ($1) ON CONFLICT DO NOTHING");
        insert.bind(key).execute(self.db.writer()).await?;
        self.refresh().await
    }

    /// Undoes [`Self::revoke_founder`]. It makes nobody a founder who wasn't one.
    pub async fn restore_founder(self, key: &str) -> Result<(), Error> {
        let delete = sqlx::query("DELETE FROM revoked_founders WHERE wallet = $1");
        let deleted = delete.bind(key).execute(self.db.writer()).await?;
        match deleted.rows_affected() {
            0 => Err(Error::missing("founder-unknown")),
            _ => self.refresh().await,
        }
    }

    /// Returns the founders' links that can still be used.
    pub async fn waiting_links(self) -> Result<Vec<Link>, Error> {
        let mut all = links::list(self.db).await?;
        all.retain(|link| link.is_usable(self.clock));
        Ok(all)
    }

    /// Returns the new link's path, which can't be shown again.
    pub async fn create_link(self, label: &str) -> Result<String, Error> {
        let secret = random_token();
        let expires = Seconds::days(links::DEFAULT_DAYS.into()).after(self.clock);
        links::grant(self.db, &secret, label, expires).await?;
        Ok(format!("{}{secret}", links::PATH))
    }

    pub async fn revoke_link(self, hash: &str) -> Result<(), Error> {
        if !links::withdraw(self.db, hash).await? {
            return Err(Error::conflict("founder-link-gone"));
        }
        Ok(())
    }
}

pub(crate) async fn record_founder(
    db: &mut AnyConnection,
    group: &str,
    wallet: &str,
) -> Result<(), sqlx::Error> {
    let insert = sqlx::query(
        "INSERT INTO group_founders (grp, wallet) VALUES ($1, $2) ON CONFLICT DO NOTHING",
    );
    insert.bind(group).bind(wallet).execute(db).await.map(drop)
}

/// Returns the groups that the host has suspended, each with its founder's key if the site knows it.
async fn suspended_with_founders(
    db: &Database,
) -> Result<BTreeMap<String, Option<String>>, sqlx::Error> {
    let select = sqlx::query_as(
        "SELECT suspended_groups.grp, coalesce(wallet, '') FROM suspended_groups \
         LEFT JOIN group_founders ON group_founders.grp = suspended_groups.grp WHERE cause = suspended_groups.grp",
    );
    let rows: Vec<(String, String)> = select.fetch_all(db.readers()).await?;
    let known = |(group, key): (String, String)| (group, Some(key).filter(|key| !key.is_empty()));
    Ok(rows.into_iter().map(known).collect())
}

/// Refuses the founder of a suspended group, unless they are the host. If the site doesn't know who created the group,
/// every member counts as its founder.
pub(crate) async fn require_no_suspended_group(cx: Context<'_>) -> Result<(), Error> {
    let Some(wallet) = cx.caller.wallet() else {
        return Ok(());
    };
    let suspended = suspended_with_founders(cx.db).await?;
    let is_founder = suspended.iter().any(|(address, founder)| match founder {
        Some(key) => key == wallet,
        None => {
            let group = cx.chain.group(address);
            group.is_some_and(|group| group.state.seats.last_of(wallet).is_some())
        }
    });
    if is_founder && !cx.is_host().await? {
        return Err(Error::forbidden("founder-suspended"));
    }
    Ok(())
}
