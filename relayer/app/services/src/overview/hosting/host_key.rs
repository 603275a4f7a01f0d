//! The host's key, and the one-use link that replaces it. Times are the server's wall clock, in Unix seconds.

use crate::base::context::{Caller, Context};
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::secret::{id_of, random_token};

/// The start of a link's path, which the secret follows.
pub const LINK_PATH: &str = "/host/link/";

pub async fn is_host(db: &Database, wallet: &str) -> Result<bool, sqlx::Error> {
    let found = sqlx::query("SELECT id FROM site_host WHERE wallet = $1 AND wallet != ''");
    let found = found.bind(wallet).fetch_optional(db.readers()).await?;
    Ok(found.is_some())
}

impl Context<'_> {
    /// A script's token never counts, even if the host created it.
    pub async fn is_host(self) -> Result<bool, Error> {
        match self.caller {
            Caller::Wallet(wallet) => Ok(is_host(self.db, wallet).await?),
            Caller::Anonymous | Caller::Token { .. } => Ok(false),
        }
    }

    pub(crate) async fn require_host(self) -> Result<(), Error> {
        if !self.is_host().await? {
            return Err(Error::forbidden("host-only"));
        }
        Ok(())
    }
}

/// Whether the site has no group, and has never had a host.
pub async fn awaits_first_host(cx: Context<'_>) -> Result<bool, Error> {
    if !cx.chain.groups.is_empty() || !cx.registers.profiles().is_empty() {
        return Ok(false);
    }
    let host = sqlx::query("SELECT id FROM site_host").fetch_optional(cx.db.readers());
    Ok(host.await?.is_none())
}

/// Makes the caller the host, if the site [awaits one](awaits_first_host). The caller must have completed the site's
/// first setup.
pub async fn name_first_host(cx: Context<'_>) -> Result<(), Error> {
    if !awaits_first_host(cx).await? {
        return Ok(());
    }
    let insert = sqlx::query(
        "INSERT INTO site_host (id, wallet, link_hash, link_expires_at) VALUES (1, $1, '', 0) ON CONFLICT DO NOTHING",
    );
    insert.bind(cx.wallet()?).execute(cx.db.writer()).await?;
    Ok(cx.registers.restrictions.refresh(cx.db).await?)
}

/// Returns the secret of a new link. The host's key and any earlier link stop working at once, because the key may be
/// on a stolen phone.
pub async fn new_link(db: &Database, expires: u64) -> Result<String, sqlx::Error> {
    let secret = random_token();
    let replace = sqlx::query(
        "INSERT INTO site_host (id, wallet, link_hash, link_expires_at) VALUES (1, '', $1, $2) \
         ON CONFLICT (id) DO UPDATE SET wallet = '', link_hash = $1, link_expires_at = $2",
    );
    let replace = replace.bind(id_of(&secret)).bind(expires.cast_signed());
    replace.execute(db.writer()).await?;
    Ok(secret)
}

/// Like [`new_link`], but the host's key works until the link is used. A change of address may never take effect.
pub async fn new_link_for_move(db: &Database, expires: u64) -> Result<String, sqlx::Error> {
    let secret = random_token();
    let replace = sqlx::query(
        "INSERT INTO site_host (id, wallet, link_hash, link_expires_at) VALUES (1, '', $1, $2) \
         ON CONFLICT (id) DO UPDATE SET link_hash = $1, link_expires_at = $2",
    );
    let replace = replace.bind(id_of(&secret)).bind(expires.cast_signed());
    replace.execute(db.writer()).await?;
    Ok(secret)
}

const fn unusable() -> Error {
    Error::missing("host-link")
}

/// Changes nothing, so a chat app that previews the link does no harm.
pub async fn check_link(cx: Context<'_>, secret: &str) -> Result<(), Error> {
    let select =
        sqlx::query("SELECT id FROM site_host WHERE link_hash = $1 AND link_expires_at > $2");
    let select = select.bind(id_of(secret)).bind(cx.clock.cast_signed());
    let found = select.fetch_optional(cx.db.readers()).await?;
    found.map(drop).ok_or_else(unusable)
}

/// Makes the caller the host. Of two concurrent requests, only one succeeds.
pub async fn use_link(cx: Context<'_>, secret: &str) -> Result<(), Error> {
    let update = sqlx::query(
        "UPDATE site_host SET wallet = $1, link_hash = '' WHERE link_hash = $2 AND link_expires_at > $3",
    )
    .bind(cx.wallet()?)
    .bind(id_of(secret))
    .bind(cx.clock.cast_signed());
    if update.execute(cx.db.writer()).await?.rows_affected() == 0 {
        return Err(unusable());
    }
    super::offsite::pass_code_to(cx.db, cx.wallet()?).await?;
    Ok(cx.registers.restrictions.refresh(cx.db).await?)
}
