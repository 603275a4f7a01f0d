//! Shares a member's subscription between the [devices that she has added](crate::base::devices).

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::coverage::{held_seats, subscriber};
use super::mail::{self, Subscription};
use crate::base::context::Context;
use crate::base::devices::{self, Progress, paired_keys};
use crate::base::error::Error;
use crate::base::notices::notice::{Delivery, Kind, Notice};
use crate::base::paths;
use crate::base::secret::random_token;

/// Returns the subscription that the caller can change, whether or not it is confirmed.
pub async fn current(cx: Context<'_>) -> Result<Option<Subscription>, Error> {
    subscriber(cx)?;
    subscription(cx).await
}

/// Returns the caller's subscription, or else that of another of her devices.
pub(super) async fn subscription(cx: Context<'_>) -> Result<Option<Subscription>, Error> {
    let wallet = cx.wallet()?;
    if let Some(own) = mail::of_wallet(cx.db, wallet).await? {
        return Ok(Some(own));
    }
    for (group, seat) in held_seats(cx.chain, wallet) {
        if seat.holder.keys().len() == 1 {
            continue;
        }
        for key in paired_keys(cx.db, group, wallet).await? {
            if let Some(other) = mail::of_wallet(cx.db, &key).await?
                && has_same_seats(cx, &other, wallet)
            {
                return Ok(Some(other));
            }
        }
    }
    Ok(None)
}

/// Whether a key may read everything that a subscription reports, and the reverse.
fn has_same_seats(cx: Context<'_>, subscription: &Subscription, key: &str) -> bool {
    let seat = |group: &Group, key: &str| group.state.seats.of(key).map(|seat| seat.seat);
    let addresses = subscription.groups.addresses();
    let mut groups = addresses.filter_map(|address| cx.chain.group(address));
    groups.all(|group| seat(group, key) == seat(group, &subscription.wallet))
}

/// Moves a shared subscription to the caller's key. Call this before adding a group, which the other key may lack.
pub async fn take_over(cx: Context<'_>) -> Result<(), Error> {
    let wallet = cx.wallet()?;
    // The host's warnings go only to the host's key.
    if let Some(shared) = subscription(cx).await?
        && shared.wallet != wallet
        && !cx.registers.restrictions.names_host(&shared.wallet)
    {
        shared.move_to(cx.db, wallet).await?;
    }
    Ok(())
}

/// Passes on the mail of each group that has removed the subscription's key. Returns whether anything changed.
pub async fn pass_on(cx: Context<'_>, subscription: &Subscription) -> Result<bool, Error> {
    let mut has_changed = false;
    for address in subscription.groups.addresses().collect::<Vec<_>>() {
        if let Some(group) = cx.chain.group(address)
            && group.state.seats.last_of(&subscription.wallet).is_none()
            && let Some(key) = paired_keys(cx.db, group, &subscription.wallet).await?.pop()
        {
            move_group(cx, &subscription.wallet, &key, address).await?;
            has_changed = true;
        }
    }
    Ok(has_changed)
}

/// A key with a confirmed subscription keeps its own address and choices. Any other gets a copy with the old token, so
/// that the links in earlier mail still work.
async fn move_group(cx: Context<'_>, from: &str, to: &str, group: &str) -> Result<(), Error> {
    let Some(old) = mail::of_wallet(cx.db, from).await? else {
        return Ok(());
    };
    let remaining = old
        .groups
        .addresses()
        .filter(|other| *other != group)
        .collect::<Vec<_>>()
        .join(" ");
    let mut statements = vec![
        sqlx::query(
            "INSERT INTO mailed (wallet, what, at, under_way) \
             SELECT $1, what, at, under_way FROM mailed WHERE wallet = $2 ON CONFLICT DO NOTHING",
        ).bind(to).bind(from),
        sqlx::query("DELETE FROM subscriptions WHERE wallet = $1 AND since IS NULL").bind(to),
        sqlx::query("UPDATE subscriptions SET token = $1, groups = $2 WHERE wallet = $3")
            .bind(random_token()).bind(remaining.clone()).bind(from),
        sqlx::query(
            "INSERT INTO subscriptions (token, wallet, groups, address, language, zone, is_digest, has_details, since) \
             SELECT $1, $2, $3, address, language, zone, is_digest, has_details, since FROM subscriptions WHERE wallet = $4 \
             ON CONFLICT (wallet) DO UPDATE SET groups = subscriptions.groups || ' ' || $3, needs_check = 1 \
             WHERE subscriptions.groups NOT LIKE '%' || $3 || '%'",
        ).bind(&old.token).bind(to).bind(group).bind(from),
    ];
    if remaining.is_empty() && !cx.registers.restrictions.names_host(from) {
        statements.push(sqlx::query("DELETE FROM subscriptions WHERE wallet = $1").bind(from));
        statements.push(sqlx::query("DELETE FROM mailed WHERE wallet = $1").bind(from));
    }
    let mut transaction = cx.db.begin_write().await?;
    for statement in statements {
        statement.execute(transaction.connection()).await?;
    }
    Ok(transaction.commit().await?)
}

/// Returns one warning for each device that was lately added to the subscriber's seats, in however many groups.
pub(super) async fn warnings(cx: Context<'_>, to: &Subscription) -> Result<Vec<Notice>, Error> {
    let mut all: Vec<Notice> = Vec::new();
    for (group, seat) in held_seats(cx.chain, &to.wallet) {
        let keys = seat.holder.keys();
        if keys.len() == 1 || !to.groups.includes(group.address()) {
            continue;
        }
        for key in keys {
            let id = format!("device-added/{key}");
            let is_new = devices::involving(cx.db, key)
                .await?
                .iter()
                .any(|addition| {
                    addition.wallet == key
                        && addition.is_recent(cx.now())
                        && addition.progress(cx) == Some(Progress::Added)
                });
            if is_new && all.iter().all(|notice| notice.key != id) {
                let title = say!(cx.words, "mail-device-added");
                let mut notice = Notice::new(Kind::Reminder, id, title, paths::DEVICES.to_owned());
                notice.headline = say!(cx.words, "mail-device-added-text");
                notice.mail.delivery = Delivery::Always;
                all.push(notice);
            }
        }
    }
    Ok(all)
}
