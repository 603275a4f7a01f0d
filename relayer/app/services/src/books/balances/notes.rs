//! Sentences and notices about balances, for pages that are about something else.

use folkmoot_journal::{Group, RecordedEntry};
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use super::load::{balances_of, preview};
use super::origins::{OriginKind, Origins};
use super::sides::coin;
use super::types::{Balances, DatedItem, Outcome, Standing};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::books::common::names::{partner_named, quoted};
use crate::books::history::amounts::{signed, total};
use crate::books::history::timeline::{Timeline, has_balances, partners_of};

/// A vote names the entries that were discarded within this time.
const RECENT_DISCARD: Seconds = Seconds::days(90);

/// Returns the path of the page on which a group reads its balance with a venture.
pub fn path(home: &Group, venture: &str) -> String {
    paths::below(home.address(), &format!("books/balances/{venture}"))
}

pub(crate) fn name(cx: Context<'_>, joint: &Group, partner: &str) -> String {
    cx.words.quoted(&partner_named(cx, joint, partner).name)
}

/// Leaves out the sign.
pub(crate) fn money(cx: Context<'_>, joint: &Group, amount: i64) -> String {
    cx.words.money(&coin(cx, joint, amount))
}

/// Such as `“Hikers” 2/3 and “Swimmers” 1/3`.
pub(crate) fn fractions(cx: Context<'_>, joint: &Group, ratio: &[(String, i64)]) -> String {
    let sum = total(ratio.iter().map(|(_, number)| *number));
    let sharing = ratio.iter().filter(|(_, number)| *number > 0);
    cx.words
        .list(sharing.map(|(group, number)| format!("{} {number}/{sum}", name(cx, joint, group))))
}

/// Tells the confirmer of a waiting entry whose parts it changes, unless those are simply the current partners'.
pub(crate) fn on_entry(cx: Context<'_>, joint: &Group, recorded: &RecordedEntry) -> Vec<String> {
    let mut all = Vec::new();
    let Some(register) = cx
        .readable
        .get(joint.address())
        .filter(|_| has_balances(joint))
    else {
        return all;
    };
    let timeline = Timeline::of(joint);
    for origin in Origins::new(cx.chain, joint, register, &timeline).of(recorded) {
        let period = timeline.period_of(origin.at, recorded);
        if origin.kind == OriginKind::Correction {
            all.push(say!(cx.words, "balance-entry-is-correction"));
        } else if period < timeline.counted_in(recorded) {
            all.push(say!(
                cx.words,
                "balance-entry-is-late",
                amount = money(cx, joint, origin.amount),
                fractions = fractions(cx, joint, &partners_of(&timeline.periods[period].period))
            ));
        }
    }
    all
}

/// Describes an entry that never counted.
pub(crate) fn on_uncounted(cx: Context<'_>, joint: &Group, item: &DatedItem) -> Option<String> {
    let words = cx.words;
    let (message, reason) = match &item.outcome {
        Outcome::Discarded { reason } if reason.is_empty() => ("balance-discarded", ""),
        Outcome::Discarded { reason } => ("balance-discarded-because", reason.as_str()),
        Outcome::Lapsed => ("balance-lapsed", ""),
        Outcome::Late | Outcome::PaidAfterClosing { .. } => return None,
    };
    Some(say!(
        words,
        message,
        amount = money(cx, joint, item.amount),
        text = words.quoted(&item.description),
        day = words.full_date(words.read_date(&item.date).unwrap_or(item.recorded_at)),
        reason = words.quoted(reason)
    ))
}

pub(crate) fn on_old_claims(cx: Context<'_>, joint: &Group, standing: &Standing) -> Option<String> {
    let message = match standing.deferred {
        0 => return None,
        1.. => "balance-deferred-received",
        _ => "balance-deferred-paid",
    };
    Some(say!(
        cx.words,
        message,
        group = name(cx, joint, &standing.group),
        amount = money(cx, joint, standing.deferred)
    ))
}

/// Describes a debt that only the upgrade created.
pub(crate) fn on_unconfirmed(
    cx: Context<'_>,
    joint: &Group,
    balances: &Balances,
    group: &str,
) -> Option<String> {
    let amount = balances.standing(group)?.unconfirmed;
    let message = match amount {
        0 => return None,
        1.. => "balance-unconfirmed-more",
        _ => "balance-unconfirmed-less",
    };
    Some(say!(
        cx.words,
        message,
        group = name(cx, joint, group),
        amount = money(cx, joint, amount)
    ))
}

/// Says what the figures in a vote to join, leave or close leave out.
pub(crate) fn before_change(cx: Context<'_>, joint: &Group) -> Vec<String> {
    let words = cx.words;
    let Some(books) = joint.joint_books().filter(|_| has_balances(joint)) else {
        return Vec::new();
    };
    let mut all = vec![say!(
        words,
        "balance-update-first",
        group = name(cx, joint, &books.account_holder)
    )];
    for (larger, seat) in cx.chain.seats_of(joint.address()) {
        let own = larger
            .accounts()
            .and_then(|accounts| accounts.current.partner(joint.address()));
        if let Some(own) =
            own.filter(|own| own.seat == seat.seat && own.stays() && !own.put_in.is_zero())
        {
            all.push(say!(
                words,
                "balance-nested-share",
                venture = quoted(cx, larger),
                amount = money(cx, joint, signed(own.put_in))
            ));
        }
    }
    let balances = preview(cx, joint);
    let recent = balances
        .items
        .iter()
        .filter(|item| RECENT_DISCARD.after(item.recorded_at) > cx.now());
    all.extend(recent.filter_map(|item| on_uncounted(cx, joint, item)));
    all.extend(
        balances
            .partners
            .iter()
            .filter_map(|standing| on_old_claims(cx, joint, standing)),
    );
    all
}

/// Tells a partner's members why the upgrade has changed their figures.
pub(crate) async fn after_upgrade(
    cx: Context<'_>,
    home: &Group,
    joint: &Group,
) -> Result<Option<Notice>, Error> {
    let balances = balances_of(cx, joint).await?;
    let upgraded_at = balances
        .standing(home.address())
        .and_then(|standing| standing.upgraded_at);
    Ok(upgraded_at
        .filter(|at| RECENT.after(*at) > cx.now())
        .map(|at| {
            let key = format!("balance-changed/{}/{}", joint.address(), home.address());
            let title = say!(cx.words, "balance-upgraded", venture = quoted(cx, joint));
            let mut notice = Notice::update(cx, home, key, title, path(home, joint.address()), at);
            let reason = say!(cx.words, "balance-upgraded-why");
            notice.headline = format!("{}. {reason}", notice.headline);
            notice.details.push(reason);
            notice
        }))
}
