//! Decides who may create a group.

use super::founders::require_no_suspended_group;
use super::links::{self, ANYBODY, Link};
use crate::base::context::Context;
use crate::base::error::Error;

#[derive(Debug)]
pub enum Permission {
    /// The site's settings let the caller create any number of groups.
    Standing,
    Link(Link),
}

/// Checks a link's secret, or else the setting `founders`. A used link still admits the key that used it, so that an
/// interrupted request can be repeated. It can't create a different group.
pub async fn authorize(
    cx: Context<'_>,
    founders: &[String],
    secret: Option<&str>,
) -> Result<Permission, Error> {
    let is_caller = |key: &str| cx.caller.wallet() == Some(key);
    require_no_suspended_group(cx).await?;
    let Some(secret) = secret else {
        let wallet = cx.caller.wallet().unwrap_or_default();
        let is_listed = founders
            .iter()
            .any(|entry| entry == ANYBODY || is_caller(entry));
        return if is_listed && !cx.registers.restrictions.is_revoked(wallet) {
            Ok(Permission::Standing)
        } else {
            Err(Error::forbidden("not-a-founder"))
        };
    };
    links::find(cx.db, secret)
        .await?
        .filter(|link| {
            cx.clock < link.expires_at && (link.group.is_empty() || is_caller(&link.wallet))
        })
        .map(Permission::Link)
        .ok_or_else(links::unusable)
}
