//! The accounts that a group on another site keeps for one of this site's groups.

use std::collections::BTreeMap;

use folkmoot_api::books::currency;
use folkmoot_journal::Group;
use folkmoot_rules::visible;
use folkmoot_words::Language;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::AnyConnection;

use super::directory::{Directory, own_accounts};
use super::types::{AccountLine, MemberAccount};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::bank_account::pay_to;
use crate::books::common::access::denom;
use crate::books::common::store::Setting;

/// With these limits, no sum of an account's amounts overflows.
const MAX_LINES: usize = 1 << 14;
const MAX_AMOUNT: u64 = 1 << 48;
/// In bytes. ISO 11649 allows 25 characters, which are written in groups of four.
const MAX_REFERENCE: usize = 31;

impl SharedDues {
    /// Replaces the accounts that the copy with this address keeps. Returns false if they are malformed.
    pub(crate) async fn store(&self, db: &mut AnyConnection, copy: &str) -> sqlx::Result<bool> {
        let is_valid = self.0.values().flatten().all(is_valid);
        if is_valid {
            Setting::ReceivedDues.save_in(db, copy, json!(self)).await?;
        }
        Ok(is_valid)
    }
}

fn is_valid(view: &MemberAccount) -> bool {
    let is_day = |day: &str| day.parse::<Date>().is_ok();
    let are_bounded = |amounts: [i64; 2]| {
        amounts
            .iter()
            .all(|amount| amount.unsigned_abs() <= MAX_AMOUNT)
    };
    let is_line =
        |line: &AccountLine| is_day(&line.date) && are_bounded([line.amount, line.balance]);
    view.reference.len() <= MAX_REFERENCE
        && view
            .reference
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || byte == b' ')
        && view.next_day.as_deref().is_none_or(is_day)
        && are_bounded([view.owed, view.capital])
        && view.lines.len() <= MAX_LINES
        && view.lines.iter().all(is_line)
}

/// Returns the accounts as a copy's site has sent them. It checks no permission.
pub(crate) async fn all(cx: Context<'_>, copy: &Group) -> Result<Vec<MemberAccount>, Error> {
    let stored: Option<SharedDues> = Setting::ReceivedDues.load(cx.db, copy.address()).await?;
    let SharedDues(mut by_language) = stored.unwrap_or_default();
    let languages = [cx.words.language, Language::English];
    let found = languages
        .into_iter()
        .find_map(|language| by_language.remove(language.code()));
    Ok(found.unwrap_or_default())
}

/// Returns the accounts of the caller's groups in a copy. The bank details are those that this site watches for changes.
pub(crate) async fn own(cx: Context<'_>, copy: &Group) -> Result<Vec<MemberAccount>, Error> {
    let mut all = all(cx, copy).await?;
    let Some(denom) = denom(cx, copy).filter(|_| !all.is_empty()) else {
        return Ok(Vec::new());
    };
    let own = own_accounts(cx, copy);
    all.retain(|view| own.contains(&view.account));
    all.truncate(own.len());
    let bank = pay_to(cx, copy).await?;
    for view in &mut all {
        view.name = Directory::new(cx, copy).name(view.account);
        currency(&denom)
            .unwrap_or_default()
            .clone_into(&mut view.currency);
        view.bank_details.clone_from(&bank.text);
        view.bank_warning.clone_from(&bank.warning);
        for line in &mut view.lines {
            line.heading = visible(&line.heading, false);
            line.note = line.note.as_deref().map(|note| cx.words.foreign(note));
        }
    }
    Ok(all)
}

/// A member group's accounts, by the code of their language. A group that has joined twice has two.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct SharedDues(pub(crate) BTreeMap<String, Vec<MemberAccount>>);
