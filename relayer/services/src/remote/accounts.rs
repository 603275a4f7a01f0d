//! Shares the confirmed bank accounts of a joint group's partners, which can owe each other shares and refunds.

use std::hash::{DefaultHasher, Hash, Hasher};

use folkmoot_api::msg::LinkSide;
use folkmoot_rules::visible;
use sqlx::AnyConnection;

use super::addresses::local_address;
use super::items::{Item, SharedAccount, to_json};
use super::marks::has_held;
use super::scope::Scope;
use super::summary;
use crate::books::MAX_DETAILS;
use crate::books::bank_account::{self, Published};
use crate::books::late_money;
use crate::database::Database;
use crate::membership::has_joined;
use crate::register::Registers;

pub(super) const KEY: &str = "account/";

/// Returns the key and the JSON of each account. Without joint books, a member group gets only the account for its dues.
pub(super) async fn to_send(
    db: &Database,
    registers: &Registers,
    scope: &Scope<'_>,
) -> sqlx::Result<Vec<(String, String)>> {
    let joint = match scope.proxy.side {
        LinkSide::Above if can_owe(db, registers, scope).await? => scope.shared.clone(),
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
        let published = bank_account::published(db, group, scope.chain.now.at).await?;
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

/// Whether a partner can have to transfer money. After leaving, that is an unpaid share, money that it held,
/// or its fraction of a late cost.
async fn can_owe(db: &Database, registers: &Registers, scope: &Scope<'_>) -> sqlx::Result<bool> {
    if scope.until == 0 {
        return Ok(false);
    }
    let books = scope.local.joint_books();
    let owes_share = books.is_some_and(|books| {
        books
            .due
            .iter()
            .any(|due| due.group == scope.proxy.address())
    });
    let mut debts = scope.local.history.settlements().debts.iter();
    let owes_refund = debts.any(|debt| debt.debtor == scope.proxy.address());
    if !scope.is_former() || owes_share || owes_refund || has_held(scope, scope.local) {
        return Ok(true);
    }
    let claims = late_money::claims(db, registers, scope.chain, scope.local).await?;
    Ok(claims
        .iter()
        .any(|claim| claim.debtor == scope.proxy.address()))
}

/// Returns a number that changes whenever the items do, which the passing of time can cause.
pub(super) async fn version(
    db: &Database,
    registers: &Registers,
    scope: &Scope<'_>,
) -> sqlx::Result<i64> {
    let items = to_send(db, registers, scope).await?;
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
