//! Offers mail about the groups that a member hears nothing from, until they answer.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use super::coverage::held_seats;
use super::devices;
use super::mail::{Subscription, of_wallet};
use super::mailed::{self, Mailed};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Delivery, Kind, Notice};
use crate::base::people::invitee::Invitee;

/// Joining adds the group to a subscription only after the chain has the seat.
const JOINING_TIME: Seconds = Seconds::minutes(10);

/// Returns the caller's groups that send them no mail, except those whose mail they have stopped or declined. Without
/// a subscription, these are only the groups that have invited them at an email address.
pub async fn omitted_groups(cx: Context<'_>) -> Result<Vec<&Group>, Error> {
    let subscription = devices::subscription(cx).await?;
    let mut groups = Vec::new();
    for (group, seat) in unanswered(cx, subscription.as_ref()).await? {
        if subscription.is_some() || has_invited_address(cx, group, seat).await? {
            groups.push(group);
        }
    }
    Ok(groups)
}

/// Ends the offers for all of the caller's present groups. They can still add a group in their settings.
pub async fn decline(cx: Context<'_>) -> Result<(), Error> {
    for group in omitted_groups(cx).await? {
        mailed::record_opt_out(cx.db, cx.wallet()?, group.address()).await?;
    }
    Ok(())
}

/// Returns the offers to mail. A group that the caller joined before subscribing gets none, because they may have
/// stopped its mail. Nor does a group that added them without an invitation.
pub async fn notices(cx: Context<'_>, to: &Subscription) -> Result<Vec<Notice>, Error> {
    let mut all = devices::warnings(cx, to).await?;
    for (group, seat) in unanswered(cx, Some(to)).await? {
        if to.since <= Some(seat.since.cast_signed())
            && cx.has_reached(JOINING_TIME.after(seat.since))
            && has_invited_address(cx, group, seat).await?
        {
            let key = format!("offer/{}", group.address());
            let title = say!(
                cx.words,
                "mail-offer",
                group = cx.words.foreign(group.name())
            );
            all.push(offer(key, title));
        }
    }
    // Mail follows only a device that the member has added. It doesn't follow a recovery, because a thief may have entered its address.
    for address in to.groups.addresses() {
        if let Some(group) = cx.chain.group(address)
            && group.state.seats.last_of(&to.wallet).is_none()
        {
            let title = say!(
                cx.words,
                "mail-key-gone",
                group = cx.words.foreign(group.name())
            );
            all.push(offer(format!("key-gone/{address}"), title));
        }
    }
    Ok(all)
}

fn offer(key: String, title: String) -> Notice {
    let mut notice = Notice::new(Kind::Reminder, key, title, "/notifications".to_owned());
    notice.mail.delivery = Delivery::Always;
    notice
}

async fn unanswered<'a>(
    cx: Context<'a>,
    subscription: Option<&Subscription>,
) -> Result<Vec<(&'a Group, &'a SeatView)>, Error> {
    let wallet = cx.wallet()?;
    let mut seats: Vec<_> = held_seats(cx.model, wallet).collect();
    if let Some(subscription) = subscription.filter(|found| found.since.is_some()) {
        seats.retain(|(group, _)| !subscription.groups.covers(cx.model, group.address()));
    }
    let mut open = Vec::new();
    for (group, seat) in seats {
        if !has_answered(cx, group.address(), seat).await? {
            open.push((group, seat));
        }
    }
    Ok(open)
}

/// Whether any of a seat's keys gets the group's mail, or has opted out of it.
async fn has_answered(cx: Context<'_>, group: &str, seat: &SeatView) -> Result<bool, Error> {
    for key in seat.holder.keys() {
        let subscription = of_wallet(cx.db, key).await?;
        if subscription
            .is_some_and(|found| found.since.is_some() && found.groups.covers(cx.model, group))
            || Mailed::load(cx.db, key).await?.has_opted_out_of(group)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

async fn has_invited_address(
    cx: Context<'_>,
    group: &Group,
    seat: &SeatView,
) -> Result<bool, Error> {
    let invitee = Invitee::of_seat(cx.db, group, seat.seat).await?;
    Ok(invitee.is_some_and(|invitee| !invitee.email.is_empty()))
}
