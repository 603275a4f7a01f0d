//! Shares the confirmed bank accounts of a joint group's partners, which can owe each other shares and refunds.

use std::hash::{DefaultHasher, Hash, Hasher};

use folkmoot_api::msg::LinkSide;
use folkmoot_journal::Group;
use folkmoot_rules::visible;
use sqlx::AnyConnection;

use super::items::{Item, SharedAccount};
use super::scope::Scope;
use super::summary;
use crate::base::context::Context;
use crate::base::membership::has_joined;
use crate::base::secret::id_of;
use crate::books::bank_account::{self, Published};
use crate::books::{MAX_DETAILS, has_to_transfer};
use crate::links::addresses::local_address;
use crate::links::json::to_json;

pub(super) const KEY: &str = "account/";

/// Returns the key and the JSON of each account. A former partner learns of a new account only while it owes money.
pub(super) async fn to_send(
    cx: Context<'_>,
    scope: &Scope<'_>,
) -> sqlx::Result<Vec<(String, String)>> {
    let mut all = of_partners(cx, scope).await?;
    for departure in scope.departures() {
        if has_debts(cx, scope, Some(departure.local)).await? {
            all.extend(current(cx, &departure).await?);
        }
    }
    Ok(all)
}

async fn of_partners(cx: Context<'_>, scope: &Scope<'_>) -> sqlx::Result<Vec<(String, String)>> {
    let mut all = current(cx, scope).await?;
    if all.is_empty() || !scope.is_former() {
        return Ok(all);
    }
    let query = sqlx::query_scalar(
        "SELECT hash FROM sent_items WHERE proxy = $1 AND item LIKE 'account/%'",
    );
    let sent: Vec<String> = query
        .bind(scope.proxy.address())
        .fetch_all(cx.db.readers())
        .await?;
    let is_sent = |(_, json): &(String, String)| sent.contains(&id_of(json));
    if !all.iter().all(is_sent) && !still_owes(cx, scope).await? {
        all.retain(is_sent);
    }
    Ok(all)
}

/// Without joint books, a member group gets only the account for its dues.
async fn current(cx: Context<'_>, scope: &Scope<'_>) -> sqlx::Result<Vec<(String, String)>> {
    let joint = match scope.proxy.side {
        LinkSide::Above if scope.until != 0 => scope.shared.clone(),
        LinkSide::Below => scope.written_in(),
        _ => Vec::new(),
    };
    let payees = if joint.iter().any(|group| group.joint_books().is_some()) {
        // A group that was only invited can't be owed anything.
        summary::partners(scope, has_joined)
    } else if scope.proxy.side == LinkSide::Above && !joint.is_empty() {
        vec![scope.local]
    } else {
        Vec::new()
    };
    let mut all = Vec::new();
    for group in payees {
        if group.joint_books().is_some() {
            continue;
        }
        let published = bank_account::published(cx, group).await?;
        if !published.details.is_empty() {
            let account = SharedAccount {
                group: group.address().to_owned(),
                details: published.details,
                changes_at: published.changes_at,
            };
            all.push((
                format!("{KEY}{}", group.address()),
                to_json(&Item::Account(account)),
            ));
        }
    }
    Ok(all)
}

async fn still_owes(cx: Context<'_>, scope: &Scope<'_>) -> sqlx::Result<bool> {
    let address = scope.proxy.address();
    // The joint books know of an unpaid share even if the partner's own payments haven't arrived.
    let books = scope.local.joint_books();
    if books.is_some_and(|books| !books.unpaid(address).is_zero()) {
        return Ok(true);
    }
    has_debts(cx, scope, None).await
}

/// Whether the link's partner has yet to transfer money. `books` limits that to one venture's debts.
async fn has_debts(
    cx: Context<'_>,
    scope: &Scope<'_>,
    books: Option<&Group>,
) -> sqlx::Result<bool> {
    let Some(partner) = cx.chain.group(scope.proxy.address()) else {
        return Ok(false);
    };
    let owes = Box::pin(has_to_transfer(cx, partner, books)).await;
    owes.map_err(|error| {
        sqlx::Error::Protocol(format!("a partner's debts can't be read: {}", error.code))
    })
}

/// Returns a number that changes whenever an account does, which the passing of time can cause.
pub(super) async fn version(cx: Context<'_>, scope: &Scope<'_>) -> sqlx::Result<i64> {
    let mut items = current(cx, scope).await?;
    for departure in scope.departures() {
        items.extend(current(cx, &departure).await?);
    }
    let mut hasher = DefaultHasher::new();
    items.hash(&mut hasher);
    Ok(hasher.finish().cast_signed())
}

/// Returns the copy that a key is about. A partner can say nothing about this site's own group.
fn copy_for(scope: &Scope<'_>, key: &str) -> Option<String> {
    let copy = local_address(scope.proxy, key.strip_prefix(KEY)?);
    (copy != scope.local.address()).then_some(copy)
}

/// Returns false if the account is refused.
pub(super) async fn store(
    db: &mut AnyConnection,
    scope: &Scope<'_>,
    key: &str,
    account: SharedAccount,
) -> sqlx::Result<bool> {
    let details = account.details;
    let is_valid = key.strip_prefix(KEY) == Some(account.group.as_str())
        && details.len() <= MAX_DETAILS
        && visible(&details, true) == details.as_str();
    let Some(copy) = copy_for(scope, key).filter(|_| is_valid) else {
        return Ok(false);
    };
    let published = Published {
        details,
        changes_at: account.changes_at,
        changed_at: None,
    };
    bank_account::receive(db, &copy, published, scope.chain.now.at).await?;
    Ok(true)
}

/// Stops showing an account that its site no longer has, as after a restore.
pub(super) async fn remove(
    db: &mut AnyConnection,
    scope: &Scope<'_>,
    key: &str,
) -> sqlx::Result<()> {
    match copy_for(scope, key) {
        Some(copy) => {
            bank_account::receive(db, &copy, Published::default(), scope.chain.now.at).await
        }
        None => Ok(()),
    }
}
