//! Explains a refund that is waiting, is capped, or has changed with an upgrade.

use std::collections::BTreeMap;

use folkmoot_api::accounts::Exit;
use folkmoot_journal::Group;
use folkmoot_words::say;
use serde_json::json;

use super::load::balances_of;
use super::types::Balances;
use super::{former, notes, parts};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::books::common::access::is_running;
use crate::books::common::names::{partner_named, quoted};
use crate::books::common::store::Setting;
use crate::books::history::periods;

/// Says why a leaver of a running joint group wouldn't simply get its part.
pub(crate) fn rule(cx: Context<'_>, joint: &Group) -> Option<String> {
    joint.joint_books().filter(|_| is_running(joint))?;
    let message = match joint.accounts() {
        None => "parts-old-rule",
        Some(accounts) if accounts.heir.is_some() => "parts-capped",
        Some(accounts) if accounts.keeps_reserves => "parts-keeps-reserves",
        Some(_) => return None,
    };
    Some(say!(cx.words, message))
}

/// Returns the notes on a group's own settlements, and on those of the joint groups that it has left.
pub(crate) async fn of(cx: Context<'_>, group: &Group) -> Result<Vec<String>, Error> {
    let balances = balances_of(cx, group).await?;
    let mut all: Vec<_> = rule(cx, group).into_iter().collect();
    all.extend(unsettled(cx, group, &balances, None));
    all.extend(periods::awaits_holder(group).then(|| say!(cx.words, "parts-awaits-holder")));
    for joint in former::ventures(cx, group) {
        let balances = balances_of(cx, joint).await?;
        all.extend(unsettled(cx, joint, &balances, Some(group.address())));
        all.extend(notes::on_unconfirmed(cx, joint, &balances, group.address()));
    }
    Ok(all)
}

/// Describes what one former partner has yet to get, or what all of them have.
fn unsettled(
    cx: Context<'_>,
    joint: &Group,
    balances: &Balances,
    partner: Option<&str>,
) -> Vec<String> {
    let words = cx.words;
    let mut all = Vec::new();
    let Some(books) = joint.joint_books() else {
        return all;
    };
    let mut latest = 0;
    for period in periods::live(joint).filter(|period| period.shared_out.is_none()) {
        latest = latest.max(period.settles_at(books).unwrap_or_default());
        for account in balances
            .fair(period)
            .accounts
            .iter()
            .filter(|account| partner.is_none_or(|own| own == account.group))
        {
            let (message, amount) = match account.exit {
                Some(exit) if !account.is_withheld => (
                    "parts-refund-waits",
                    parts::fair_refund(joint, balances, &account.group, exit),
                ),
                None if account.is_withheld
                    && period.ended_at.is_none()
                    && !account.opening.is_zero() =>
                {
                    ("parts-withheld", account.opening)
                }
                _ => continue,
            };
            all.push(say!(
                words,
                message,
                group = words.quoted(&partner_named(cx, joint, &account.group).name),
                venture = quoted(cx, joint),
                amount = words.money(&books.coin(amount.u128())),
                day = words.full_date(latest)
            ));
        }
    }
    all
}

/// Notifies a partner's members if the capital accounts give it another refund than the earlier contract did.
pub(crate) async fn after_upgrade(
    cx: Context<'_>,
    home: &Group,
    joint: &Group,
) -> Result<Option<Notice>, Error> {
    let words = cx.words;
    // New books open with nothing, so an opening figure in the first period comes from the earlier contract.
    let is_first = joint.history.settlements().ended_heights.is_empty() && is_running(joint);
    let own = joint
        .accounts()
        .and_then(|accounts| accounts.current.partner(home.address()));
    let Some(books) = joint
        .joint_books()
        .filter(|_| is_first && own.is_some_and(|own| !own.opening.is_zero()))
    else {
        return Ok(None);
    };
    let before = parts::old_refund(joint, home.address(), Exit::Left).unwrap_or_default();
    let after = parts::refund(joint, home.address(), Exit::Left);
    if before.abs_diff(after).u128() <= 1 {
        return Ok(None);
    }
    let mut noticed: BTreeMap<String, u64> = Setting::ChangedRefunds
        .load(cx.db, home.address())
        .await?
        .unwrap_or_default();
    let at = noticed.get(joint.address()).copied().unwrap_or(cx.now());
    if noticed.insert(joint.address().to_owned(), at).is_none() {
        Setting::ChangedRefunds
            .save(cx.db, home.address(), json!(noticed))
            .await?;
    }
    let title = say!(
        words,
        "parts-refund-changed",
        before = words.money(&books.coin(before.u128())),
        after = words.money(&books.coin(after.u128()))
    );
    let key = format!("refund-changed/{}/{}", joint.address(), home.address());
    let mut notice = Notice::update(
        cx,
        joint,
        key,
        title,
        paths::below(joint.address(), "treasury"),
        at,
    );
    let reason = rule(cx, joint).unwrap_or_else(|| say!(words, "parts-about"));
    notice.headline = format!("{}. {reason}", notice.headline);
    notice.details.push(reason);
    Ok((RECENT.after(at) > cx.now()).then_some(notice))
}
