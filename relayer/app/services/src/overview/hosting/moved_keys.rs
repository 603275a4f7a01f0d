//! Tracks which members have signed in since the site's address changed.
//!
//! The chain doesn't know a passkey's host name, and a voting card looks like a passkey but works anywhere. So only using
//! a key at the new address shows that a member has moved.

use std::collections::HashSet;

use folkmoot_api::msg::SeatView;
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_journal::{Group, Model};
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use serde::Serialize;

use crate::base::addresses::Addresses;
use crate::base::admin::Admin;
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::group_names::host_of;
use crate::base::notices::notice::Notice;
use crate::base::paths;
use crate::forum::subscriptions::{held_seats, mail};

/// The members of one group who would be locked out if the former address ended now.
#[derive(Debug, Serialize)]
pub struct NotMoved {
    pub group: String,
    pub name: String,
    /// The host can't read a private group's names.
    pub seats: Vec<SeatId>,
}

impl Admin<'_> {
    /// Lists the groups in which somebody hasn't signed in at `origin`.
    pub async fn not_moved(self, origin: &str) -> Result<Vec<NotMoved>, Error> {
        let select = sqlx::query_scalar("SELECT wallet FROM moved_keys WHERE origin = $1");
        let moved: Vec<String> = select.bind(origin).fetch_all(self.db.readers()).await?;
        let moved = HashSet::from_iter(moved);
        let mut all = Vec::new();
        for group in self.chain.groups.values() {
            let held = group.state.seats.held();
            let late = held.filter(|seat| !can_sign(seat, &moved));
            let seats: Vec<_> = late.map(|seat| seat.seat).collect();
            if !seats.is_empty() {
                all.push(NotMoved {
                    group: group.address().to_owned(),
                    name: group.name().to_owned(),
                    seats,
                });
            }
        }
        Ok(all)
    }
}

fn can_sign(seat: &SeatView, moved: &HashSet<String>) -> bool {
    let Holder::Keys {
        wallets,
        signatures,
    } = &seat.holder
    else {
        return true;
    };
    let works =
        |wallet: &&Wallet| !matches!(wallet, Wallet::Passkey(_)) || moved.contains(wallet.key());
    wallets.iter().filter(works).count() >= usize::from(*signatures)
}

fn current_move(cx: Context<'_>) -> Option<&Addresses> {
    let addresses = cx.registers.addresses.as_ref()?;
    addresses.is_moving().then_some(addresses)
}

/// Returns the addresses of a site that has had another, even if the host has ended that one.
fn changed_addresses(cx: Context<'_>) -> Option<&Addresses> {
    let addresses = cx.registers.addresses.as_ref()?;
    (addresses.is_moving() || !addresses.ended.is_empty()).then_some(addresses)
}

async fn has_moved(db: &Database, wallet: &str, origin: &str) -> Result<bool, sqlx::Error> {
    let select = sqlx::query("SELECT wallet FROM moved_keys WHERE wallet = $1 AND origin = $2");
    let select = select.bind(wallet).bind(origin);
    Ok(select.fetch_optional(db.readers()).await?.is_some())
}

pub async fn has_anybody_moved(db: &Database, origin: &str) -> Result<bool, sqlx::Error> {
    let select = sqlx::query("SELECT wallet FROM moved_keys WHERE origin = $1 LIMIT 1");
    Ok(select
        .bind(origin)
        .fetch_optional(db.readers())
        .await?
        .is_some())
}

/// Whether a seat's `wallets`, oldest first, include a usable one besides the key `own`. After a change of address,
/// an older passkey counts only once it has signed in at the current address.
pub async fn has_spare_key(cx: Context<'_>, wallets: &[Wallet], own: &str) -> Result<bool, Error> {
    let is_newest = wallets.last().is_some_and(|newest| newest.key() == own);
    let Some(addresses) = changed_addresses(cx).filter(|_| is_newest) else {
        return Ok(wallets.len() > 1);
    };
    for other in wallets {
        if other.key() == own {
            continue;
        }
        let is_passkey = matches!(other, Wallet::Passkey(_));
        if !is_passkey || has_moved(cx.db, other.key(), &addresses.current).await? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Records that the caller is signed in at the current address. It does nothing for a stranger, or if the site has
/// never moved.
pub async fn record_visit(cx: Context<'_>) -> Result<(), Error> {
    let Some((addresses, wallet)) = changed_addresses(cx).zip(cx.caller.wallet()) else {
        return Ok(());
    };
    let is_member = cx.chain.seats_of(wallet).next().is_some();
    if is_member && !has_moved(cx.db, wallet, &addresses.current).await? {
        let insert = sqlx::query(
            "INSERT INTO moved_keys (wallet, origin) VALUES ($1, $2) ON CONFLICT (wallet) DO UPDATE SET origin = $2",
        );
        let insert = insert.bind(wallet).bind(addresses.current.as_str());
        insert.execute(cx.db.writer()).await?;
    }
    if addresses.is_moving() {
        take_over_mail(cx, wallet, &addresses.current).await?;
    }
    Ok(())
}

/// Moves a subscription from a passkey that the member can no longer sign in with, so that they can still change it.
async fn take_over_mail(cx: Context<'_>, wallet: &str, origin: &str) -> Result<(), Error> {
    let replaced = replaced_passkeys(cx.chain, wallet);
    if replaced.is_empty() || mail::of_wallet(cx.db, wallet).await?.is_some() {
        return Ok(());
    }
    for key in replaced {
        let Some(subscription) = mail::of_wallet(cx.db, key).await? else {
            continue;
        };
        // A founder can give a stranger's key a seat, but can't subscribe it to that group.
        let is_own = held_seats(cx.chain, key)
            .any(|(group, _)| subscription.groups.includes(group.address()));
        if is_own && !has_moved(cx.db, key, origin).await? {
            return subscription.move_to(cx.db, wallet).await;
        }
    }
    Ok(())
}

/// Returns the other passkeys for all of whose seats `wallet` can sign alone.
fn replaced_passkeys<'m>(chain: &'m Model, wallet: &str) -> Vec<&'m str> {
    let mut keys = Vec::new();
    for (_, seat) in held_seats(chain, wallet) {
        if let Holder::Keys { wallets, .. } = &seat.holder {
            let passkeys = wallets
                .iter()
                .filter(|other| matches!(other, Wallet::Passkey(_)));
            keys.extend(passkeys.map(Wallet::key));
        }
    }
    let signs_alone = |seat: &SeatView| {
        matches!(seat.holder, Holder::Keys { signatures: 1, .. })
            && seat.holder.keys().contains(&wallet)
    };
    keys.retain(|key| *key != wallet && held_seats(chain, key).all(|(_, seat)| signs_alone(seat)));
    keys
}

/// Returns the task of moving a passkey. It reaches the member by mail, because they can't sign in yet.
pub(crate) async fn move_task(
    cx: Context<'_>,
    group: &Group,
    seat: &SeatView,
) -> Result<Option<Notice>, Error> {
    let Some(addresses) = current_move(cx) else {
        return Ok(None);
    };
    let mut moved = HashSet::new();
    for key in seat.holder.keys() {
        if has_moved(cx.db, key, &addresses.current).await? {
            moved.insert(key.to_owned());
        }
    }
    if can_sign(seat, &moved) {
        return Ok(None);
    }
    let host = host_of(&addresses.current);
    // The key names no group, so a member of several gets one task.
    let key = format!("todo/new-address/{host}");
    let title = say!(cx.words, "moved-task", host = host);
    let path = paths::NEW_ADDRESS.to_owned();
    Ok(Some(Notice::task(cx, group, key, title, path)))
}
