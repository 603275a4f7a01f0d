//! Collects a member's notices from every feature. A new notice needs one line in [`of_seat`] or [`of_group`].

use std::collections::HashSet;

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::{
    admissions, appeals, committees, decisions, discussion, duties, funding, letters, low_shares,
    offers, outdated, oversight, plans, representatives, silence, terms,
};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{Membership, all_memberships};
use crate::base::notices::notice::{Delivery, Notice};
use crate::base::notices::reader::Reader;
use crate::books;
use crate::governance::members::drop_routine_notices;
use crate::governance::updates;
use crate::governance::ventures::current_plans;
use crate::links::overseers::overseen_by;
use crate::links::ventures::plan::Plan;

/// Returns the reader's current notices. Without a session, these are only what the chain shows anybody.
pub async fn all(reader: Reader<'_>) -> Result<Vec<Notice>, Error> {
    let cx = reader.cx;
    let mut memberships = all_memberships(cx.model, reader.wallet);
    memberships.retain(|membership| cx.caller.covers(membership.group().address()));
    memberships.sort_by_key(|membership| (membership.path.len(), membership.group().name()));
    let plans = if reader.is_signed_in() {
        current_plans(cx).await?
    } else {
        Vec::new()
    };
    let mut all = decisions::tasks(reader);
    for membership in &memberships {
        for mut notice in Box::pin(of_membership(reader, membership, &plans)).await? {
            notice.group = Some(membership.home.address().to_owned());
            all.push(notice);
        }
    }
    all.extend(after_leaving(cx).await?);
    drop_routine_notices(cx, &mut all);
    let mut keys = HashSet::new();
    all.retain(|notice| keys.insert(notice.key.clone()));
    Ok(all)
}

async fn of_membership(
    reader: Reader<'_>,
    membership: &Membership<'_>,
    plans: &[Plan],
) -> Result<Vec<Notice>, Error> {
    let cx = reader.cx;
    let group = membership.group();
    let mut all = Box::pin(updates::notices(reader, membership)).await?;
    all.extend(offers::notices(cx, group, plans));
    if membership.is_direct() {
        all.extend(decisions::open_nominations(cx, group, membership.seat));
    }
    if !reader.is_signed_in() {
        return Ok(all);
    }
    if membership.is_direct() {
        all.extend(Box::pin(of_seat(cx, group)).await?);
        all.extend(appeals::notices(reader, group, membership.seat));
        all.extend(outdated::tasks(reader, group, membership.seat));
        all.extend(oversight::notices(reader, group, membership.seat));
        for team in overseen_by(cx.model, group) {
            all.extend(discussion::for_attendee(reader, team).await?);
        }
    }
    all.extend(Box::pin(books::new_debts(cx, group, membership.seat.since)).await?);
    all.extend(plans::notices(cx, group, plans));
    all.extend(Box::pin(of_group(cx, group)).await?);
    all.extend(discussion::for_attendee(reader, group).await?);
    Ok(all)
}

/// Returns the notices that come with the caller's own seat in a group.
async fn of_seat(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let seat = cx.member_of(group)?;
    duties::note(cx, group, seat.seat);
    let mut all = terms::notices(cx, group, seat);
    all.extend(representatives::vacancy(cx, group, seat));
    all.extend(money(cx, funding::notices(cx, group, seat)));
    all.extend(admissions::notices(cx, group, seat).await?);
    all.extend(Box::pin(crate::governance::members::notices(cx, group)).await?);
    all.extend(Box::pin(crate::governance::founding::notices(cx, group)).await?);
    all.extend(Box::pin(crate::governance::federation::votes::task(cx, group)).await?);
    all.extend(Box::pin(books::opening::task(cx, group)).await?);
    all.extend(crate::governance::delegations::notices(cx, group, seat));
    all.extend(crate::forum::subscriptions::reach::notices(cx, group).await?);
    all.extend(crate::overview::hosting::move_task(cx, group, seat).await?);
    all.extend(committees::notices(cx, group, seat));
    all.extend(money(cx, books::tasks(cx, group).await?));
    all.extend(money(cx, books::updates(cx, group).await?));
    all.extend(money(cx, books::accounts::updates(cx, group).await?));
    all.extend(books::bank_account::notices(cx, group).await?);
    all.extend(Box::pin(letters::of_dues(cx, group)).await?);
    books::accounts::note_next_charges(cx, group).await?;
    Ok(all)
}

/// Returns the notices that a group has for its own members and for its partners' members alike.
async fn of_group(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let mut all = discussion::new_topics(cx, group).await?;
    all.extend(discussion::open_polls(cx, group).await?);
    all.extend(money(cx, books::announcements(cx, group).await?));
    all.extend(crate::overview::storage::notice(cx, group).await?);
    all.extend(crate::forum::meetings::demands::notices(cx, group).await?);
    all.extend(silence::notices(cx, group));
    all.extend(low_shares::task(cx, group));
    all.extend(crate::governance::federation::notices(cx, group));
    all.extend(crate::governance::blocks::tasks(cx, group));
    all.extend(crate::links::releases::gap_notices(cx, group));
    Ok(all)
}

/// These can't wait for a summary, because a subscription ends when its member has left every group.
async fn after_leaving(cx: Context<'_>) -> Result<Vec<Notice>, Error> {
    let mut balances = money(cx, funding::after_leaving(cx).await);
    balances.extend(books::accounts::after_leaving(cx).await?);
    let urgent = balances.into_iter().map(|notice| {
        let mut notice = notice.urgent(say!(cx.words, "mail-subject-account"));
        notice.mail.delivery = Delivery::Always;
        notice
    });
    Ok(urgent.collect())
}

/// Keeps the amounts in a feature's updates from subscribers who haven't chosen details.
fn money(cx: Context<'_>, notices: Vec<Notice>) -> Vec<Notice> {
    let marked = notices.into_iter().map(|notice| notice.about_money(cx));
    marked.collect()
}
