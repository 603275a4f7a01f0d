//! The confirmed account as those who owe the group see it, on this site and on its partners' sites.

use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_words::say;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::AnyConnection;

use super::state::{State, write_setting};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::custody::bank_of;
use crate::books::common::names::quoted;
use crate::books::common::store::{read_setting, setting};
use crate::books::common::unreadable;

/// The name of a copy's row in `books_settings`.
const RECEIVED: &str = "received-account";
/// How long payers are told that an account is new.
const NEW_FOR: Seconds = Seconds::days(30);

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Published {
    /// Empty if the group has no confirmed account.
    pub(crate) details: String,
    /// When another account replaces it, in Unix seconds.
    pub(crate) changes_at: Option<u64>,
    /// When it replaced another, as far as this site has seen.
    pub(crate) changed_at: Option<u64>,
}

/// Where to send money that a group is owed.
#[derive(Debug, PartialEq, Eq)]
pub struct PayTo {
    /// The bank details, or a sentence that says whom to ask for them.
    pub text: String,
    pub is_known: bool,
    /// Set shortly before and after a change.
    pub warning: Option<String>,
    /// The Unix time of the change that `warning` is about.
    pub(crate) change_at: Option<u64>,
}

pub(crate) async fn published(cx: Context<'_>, group: &Group) -> sqlx::Result<Published> {
    let db = cx.db;
    if group.remote().is_some() {
        let stored = setting(db, group.address(), RECEIVED).await?;
        let place = format!("books_settings/{RECEIVED}");
        let json = stored.unwrap_or_default();
        let account = unreadable::parse(db, group.address(), &place, &json).await;
        return Ok(account.unwrap_or_default());
    }
    let state = State::read(cx, group).await?;
    let Some(account) = state.current else {
        return Ok(Published::default());
    };
    if !account.is_confirmed(cx, group).await? {
        return Ok(Published::default());
    }
    Ok(Published {
        details: account.details,
        changes_at: state.changes_at,
        changed_at: account.changed_at,
    })
}

fn parse(stored: Option<String>) -> Option<Published> {
    serde_json::from_slice(stored?.as_bytes()).ok()
}

/// Stores the account of a group on another site. This site notes a change itself, whether or not it was announced.
pub(crate) async fn receive(
    db: &mut AnyConnection,
    copy: &str,
    mut account: Published,
    now: u64,
) -> sqlx::Result<()> {
    account.changed_at = match parse(read_setting(&mut *db, copy, RECEIVED).await?) {
        Some(earlier) if earlier.details == account.details => earlier.changed_at,
        Some(_) => Some(now),
        None => None,
    };
    let value = json!(account).to_string();
    write_setting(db, copy, RECEIVED, value).await
}

/// Returns a group's account, or its holder's for a joint group or a committee. Call it only for somebody who owes it.
pub async fn pay_to(cx: Context<'_>, payee: &Group) -> Result<PayTo, Error> {
    let bank = bank_of(cx.chain, payee);
    let account = published(cx, bank).await?;
    if account.details.is_empty() {
        return Ok(PayTo {
            text: say!(cx.words, "group-account-unknown", group = quoted(cx, bank)),
            is_known: false,
            warning: None,
            change_at: None,
        });
    }
    Ok(PayTo {
        warning: change_warning(cx, account.changed_at, account.changes_at),
        change_at: account.changes_at.or(account.changed_at),
        text: account.details,
        is_known: true,
    })
}

pub(super) fn change_warning(
    cx: Context<'_>,
    changed_at: Option<u64>,
    changes_at: Option<u64>,
) -> Option<String> {
    let (key, at) = match changed_at.filter(|at| NEW_FOR.after(*at) > cx.now()) {
        Some(at) => ("group-account-changed", at),
        None => ("group-account-changing", changes_at?),
    };
    Some(say!(cx.words, key, day = cx.words.full_date(at)))
}
