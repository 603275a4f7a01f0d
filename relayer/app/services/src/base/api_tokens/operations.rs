//! Creates, lists, revokes and checks tokens.

use folkmoot_detail::detail;
use folkmoot_journal::{Group, Model};
use folkmoot_rules::{Seconds, visible};

use super::grant::{Grant, Validity};
use super::routes::{ApiToken, CreatedApiToken, NewApiToken};
use super::store::{self, StoredToken};
use crate::base::context::{Caller, Context};
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::membership::{Membership, all_memberships};
use crate::base::permissions::Operation;
use crate::base::secret::{id_of, random_token};

/// Lets people and secret scanners recognise a token that has leaked.
const PREFIX: &str = "folkmoot_token_";
pub const DEFAULT_DAYS: u32 = 90;
pub const MAX_DAYS: u32 = 366;
/// In bytes.
pub const MAX_NAME: usize = 100;
/// The most tokens of one key, in all groups together.
const MAX_TOKENS: usize = 20;

/// Whether a credential has the form of a token, and not that of a session.
pub fn is_token(secret: &str) -> bool {
    secret.starts_with(PREFIX)
}

/// Returns what a token allows, or `None` if it is unknown or has ended.
pub async fn authenticate(
    db: &Database,
    chain: &Model,
    secret: &str,
    clock: u64,
) -> Result<Option<Grant>, Error> {
    let Some(token) = store::by_hash(db, &id_of(secret)).await? else {
        return Ok(None);
    };
    match validity(&token, chain, clock) {
        Validity::Valid => Ok(Some(token.grant)),
        Validity::Ended => Ok(None),
        Validity::Unknown => Err(Error::try_later()),
    }
}

/// Returns the membership that a new token would depend on, if the caller may create one.
pub fn require_creator<'a>(cx: Context<'a>, group: &Group) -> Result<Membership<'a>, Error> {
    cx.require(group, Operation::CreateToken)?;
    session_wallet(cx)?;
    let membership = cx.membership_in(group)?;
    // A partner's member has that role in a joint group even while their own seat is frozen.
    cx.require(membership.home, Operation::CreateToken)?;
    Ok(membership)
}

/// Returns the groups for which the caller may create a token, nearest first.
pub fn groups(cx: Context<'_>) -> Vec<&Group> {
    let memberships = all_memberships(cx.model, cx.caller.wallet().unwrap_or_default());
    let groups = memberships.iter().map(Membership::group);
    groups
        .filter(|group| require_creator(cx, group).is_ok())
        .collect()
}

pub async fn create(
    cx: Context<'_>,
    group: &Group,
    input: NewApiToken,
) -> Result<CreatedApiToken, Error> {
    let membership = require_creator(cx, group)?;
    let wallet = session_wallet(cx)?;
    let days = input.days.unwrap_or(DEFAULT_DAYS);
    check_days(days)?;
    check_name(&input.name)?;
    let secret = format!("{PREFIX}{}", random_token());
    let token = StoredToken {
        hash: id_of(&secret),
        name: input.name,
        grant: Grant::new(
            cx.chain,
            wallet,
            &membership,
            input.access.unwrap_or_default(),
        ),
        created_at: cx.clock,
        expires_at: Seconds::days(days).after(cx.clock),
    };
    let mut transaction = cx.db.begin_write().await?;
    let own = store::of_wallet(transaction.connection(), wallet).await?;
    let count = own.iter().filter(|token| !has_ended(cx, token)).count();
    if count >= MAX_TOKENS {
        let detail = detail!("token-limit", limit = MAX_TOKENS, count);
        return Err(Error::conflict("too-many-tokens").because(detail));
    }
    store::insert(transaction.connection(), &token).await?;
    transaction.commit().await?;
    Ok(CreatedApiToken {
        secret,
        token: describe(cx, &token),
    })
}

/// Returns the tokens of the caller's key that haven't ended, newest first.
pub async fn list(cx: Context<'_>) -> Result<Vec<ApiToken>, Error> {
    let own = own_tokens(cx).await?;
    let current = own.iter().filter(|token| !has_ended(cx, token));
    Ok(current.map(|token| describe(cx, token)).collect())
}

pub async fn revoke(cx: Context<'_>, id: &str) -> Result<(), Error> {
    let own = own_tokens(cx).await?;
    let token = own.iter().find(|token| token.id() == id);
    let token = token.ok_or_else(|| Error::missing("token-unknown"))?;
    Ok(store::delete(cx.db, token).await?)
}

/// Deletes the tokens that have ended. They are refused even before that.
pub async fn prune(db: &Database, chain: &Model, clock: u64) -> Result<(), Error> {
    for token in store::all(db).await? {
        if validity(&token, chain, clock) == Validity::Ended {
            store::delete(db, &token).await?;
        }
    }
    Ok(())
}

fn session_wallet(cx: Context<'_>) -> Result<&str, Error> {
    match cx.caller {
        Caller::Wallet(wallet) => Ok(wallet),
        Caller::Token { .. } => Err(Error::forbidden("session-required")),
        Caller::Anonymous => Err(Error::members_only()),
    }
}

async fn own_tokens(cx: Context<'_>) -> Result<Vec<StoredToken>, Error> {
    let wallet = session_wallet(cx)?;
    let mut db = cx.db.readers().acquire().await?;
    Ok(store::of_wallet(&mut db, wallet).await?)
}

fn validity(token: &StoredToken, chain: &Model, clock: u64) -> Validity {
    if clock < token.expires_at {
        token.grant.validity(chain)
    } else {
        Validity::Ended
    }
}

fn has_ended(cx: Context<'_>, token: &StoredToken) -> bool {
    validity(token, cx.chain, cx.clock) == Validity::Ended
}

fn describe(cx: Context<'_>, token: &StoredToken) -> ApiToken {
    let group = &token.grant.group;
    ApiToken {
        id: token.id().to_owned(),
        name: token.name.clone(),
        group: group.clone(),
        group_name: cx.chain.group(group).map_or("", Group::name).to_owned(),
        access: token.grant.access,
        created_at: token.created_at,
        expires_at: token.expires_at,
    }
}

fn check_days(days: u32) -> Result<(), Error> {
    if (1..=MAX_DAYS).contains(&days) {
        return Ok(());
    }
    let detail = detail!("days-out-of-range", limit = MAX_DAYS, days);
    Err(Error::invalid("refused").because(detail))
}

fn check_name(name: &str) -> Result<(), Error> {
    let bytes = name.len();
    let detail = if bytes > MAX_NAME {
        detail!("token-name-too-long", bytes, limit = MAX_NAME)
    } else if name.trim().is_empty() || visible(name, false) != name {
        detail!("token-name-not-one-line")
    } else {
        return Ok(());
    };
    Err(Error::invalid("refused").because(detail))
}
