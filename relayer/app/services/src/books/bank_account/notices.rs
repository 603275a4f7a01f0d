//! Announces each stage of an account to every member, and asks for the next step. Mail never has the details.

use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use super::state::{Change, State};
use super::view::require_account;
use super::vote;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::membership::has_joined;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::books::common::custody::joint_groups;

/// A partner's seat dates from its invitation, and its vote to join can take weeks.
const JOINING_TIME: Seconds = Seconds::days(60);

pub(crate) async fn notices(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    if require_account(cx, group).is_err() {
        return Ok(all);
    }
    let state = State::load(cx, group).await?;
    if state.current.is_none() && state.change.is_none() && cx.may(group, Operation::KeepBooks) {
        all.extend(for_partners(cx, group));
    }
    if let Some(account) = &state.current {
        let (message, at) = match account.changed_at {
            Some(at) => ("update-account-changed", at),
            None => ("update-account-set", account.entered_at),
        };
        if RECENT.after(at) > cx.now() {
            let key = format!("{}/current", account.id);
            all.push(update(cx, group, &key, say!(cx.words, message), at));
        }
        if account.changed_at.is_none()
            && account
                .signatures(cx, group)
                .await?
                .asks(cx, account.entered_at)
        {
            all.push(task(cx, group, "need-sign-account", &account.id));
        }
    }
    if let Some(change) = &state.change {
        let account = &change.account;
        let signatures = account.signatures(cx, group).await?;
        let signed_at = change.decided_at.or(signatures.answered_at());
        let news = stage(cx, group, change, signed_at.zip(state.changes_at));
        all.extend(news.map(|news| news.urgent(say!(cx.words, "mail-subject-bank-account"))));
        if change.objection.is_none() && signatures.asks(cx, account.entered_at) {
            all.push(task(cx, group, "need-sign-account", &account.id));
        }
        if change.needs_vote() && cx.may(group, Operation::KeepBooks) {
            let message = match vote::find(group, account) {
                Some(motion) => vote::has_passed(motion).then_some("need-apply-account"),
                None => Some("need-settle-account"),
            };
            all.extend(message.map(|message| task(cx, group, message, &account.id)));
        }
    }
    Ok(all)
}

/// Asks a partner that has just joined or left for its account, to which shares or refunds will be paid.
fn for_partners(cx: Context<'_>, group: &Group) -> Option<Notice> {
    let ventures = joint_groups(cx.chain);
    let seats = ventures.filter_map(|joint| joint.state.seats.last_of(group.address()));
    let at = seats
        .filter(|seat| has_joined(seat))
        .map(|seat| seat.left_at.unwrap_or(seat.since))
        .max()
        .filter(|at| JOINING_TIME.after(*at) > cx.now())?;
    let title = say!(cx.words, "update-enter-account");
    Some(update(cx, group, &format!("missing/{at}"), title, at))
}

/// `period` is the start and end of the change's wait, once that has begun. The notice stays for all of it.
fn stage(
    cx: Context<'_>,
    group: &Group,
    change: &Change,
    period: Option<(u64, u64)>,
) -> Option<Notice> {
    let words = cx.words;
    let account = &change.account;
    if let Some((start, end)) = period {
        let title = say!(words, "update-account-changing", day = words.full_date(end));
        return Some(update(
            cx,
            group,
            &format!("{}/{end}", account.id),
            title,
            start,
        ));
    }
    let (message, seat, at) = match change.objection {
        Some((seat, at)) => ("update-account-objected", seat, at),
        None => (
            "update-account-requested",
            account.entered_by?,
            account.entered_at,
        ),
    };
    let title = say!(words, message, name = member_name(words, group, seat));
    let key = format!("{}/{message}", account.id);
    (RECENT.after(at) > cx.now()).then(|| update(cx, group, &key, title, at))
}

fn update(cx: Context<'_>, group: &Group, key: &str, title: String, at: u64) -> Notice {
    let key = format!("account/{}/{key}", group.address());
    Notice::update(cx, group, key, title, path(group), at)
}

fn task(cx: Context<'_>, group: &Group, message: &str, id: &str) -> Notice {
    let key = format!("account/{}/{id}/{message}", group.address());
    Notice::task(cx, group, key, say!(cx.words, message), path(group))
}

fn path(group: &Group) -> String {
    paths::below(group.address(), "bank-account")
}
