//! Finds the members whom mail hasn't reached, so that an officer can inform them in another way.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use folkmoot_journal::{Group, Model};
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::AssertSqlSafe;

use super::coverage::Coverage;
use super::listed::{ListMail, Progress};
use super::mailed::rejection_key;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::membership::memberships;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::base::register::members::{MemberList, serving};
use crate::base::secret::id_of;
use crate::forum::discussion::is_own;
use crate::forum::discussion::threads::Thread;
use crate::forum::meetings::Office;

/// The members whom a notice hasn't reached by mail.
#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
pub struct Unreached {
    /// They get no mail about the group, or the mail server has rejected their address.
    pub without_mail: Vec<SeatId>,
    /// The mail server hasn't accepted their notice yet.
    pub waiting: Vec<SeatId>,
    /// For a joint group's notice, the members of the caller's own groups, by each group's address.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub partners: BTreeMap<String, Unreached>,
}

impl Unreached {
    /// Returns the report on the group's own members, and then each partner's.
    pub fn by_group<'a>(
        &'a self,
        model: &'a Model,
        group: &'a Group,
    ) -> Vec<(&'a Group, &'a Self)> {
        let mut all = vec![(group, self)];
        for (address, found) in &self.partners {
            all.extend(model.group(address).map(|partner| (partner, found)));
        }
        all
    }

    /// Adds the members who haven't signed in. Without a `key`, the message isn't mailed to them.
    async fn add_listed(
        &mut self,
        cx: Context<'_>,
        group: &Group,
        key: Option<&str>,
    ) -> Result<(), Error> {
        let mail = ListMail::load(cx.db, group).await?;
        for entry in MemberList::of(cx, group).without_seats() {
            match key.map_or(Progress::NeedsPaper, |key| mail.progress(key, &entry)) {
                Progress::Accepted => {}
                Progress::Waiting => self.waiting.push(entry.number),
                Progress::NeedsPaper => self.without_mail.push(entry.number),
            }
        }
        Ok(())
    }
}

/// Who is mailed a message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Audience {
    Subscribers,
    WholeList,
}

/// Returns the wallets among `wallets` for which no mail server has answered the mail with a key. Lists of wallets come
/// back as one text with spaces, because the driver's cost per row would dominate in a large group.
async fn unfinished(cx: Context<'_>, wallets: &[&str], key: &str) -> sqlx::Result<String> {
    let select = format!(
        "SELECT coalesce(string_agg(value, ' '), '') FROM {} \
         WHERE NOT EXISTS (SELECT 1 FROM mailed WHERE wallet = value AND what = $2 AND under_way IS NULL)",
        cx.db.dialect().json_strings(1)
    );
    sqlx::query_scalar(AssertSqlSafe(select))
        .bind(json!(wallets).to_string())
        .bind(key)
        .fetch_one(cx.db.readers())
        .await
}

/// Returns the wallets whose address the mail server rejected for the mail with a key.
async fn rejected(cx: Context<'_>, key: &str) -> sqlx::Result<HashSet<String>> {
    // The pattern lets the database use its index of rejections.
    let select =
        sqlx::query_scalar("SELECT wallet FROM mailed WHERE what LIKE 'rejected/%' AND what = $1");
    let select = select.bind(rejection_key(key));
    let found: Vec<String> = select.fetch_all(cx.db.readers()).await?;
    Ok(found.into_iter().collect())
}

/// Returns the wallets among `wallets` that had subscribed to a group's mail by a Unix time, as one text with spaces.
async fn subscribed(
    cx: Context<'_>,
    group: &Group,
    wallets: &HashSet<&str>,
    by: u64,
) -> sqlx::Result<String> {
    let select = format!(
        "SELECT groups, string_agg(wallet, ' ') FROM subscriptions \
         WHERE wallet IN (SELECT value FROM {}) AND since <= $2 GROUP BY groups",
        cx.db.dialect().json_strings(1)
    );
    let rows: Vec<(String, String)> = sqlx::query_as(AssertSqlSafe(select))
        .bind(json!(wallets).to_string())
        .bind(by.cast_signed())
        .fetch_all(cx.db.readers())
        .await?;
    let mut covered = Vec::new();
    for (groups, wallets) in rows {
        if Coverage::from(groups).covers(cx.chain, group.address()) {
            covered.push(wallets);
        }
    }
    Ok(covered.join(" "))
}

/// Reports on the notice with a key. Only members who had subscribed by the Unix time `subscribed_by` are due to get it.
async fn unreached(
    cx: Context<'_>,
    group: &Group,
    key: &str,
    subscribed_by: u64,
) -> Result<Unreached, Error> {
    let people = || {
        let seats = group.state.seats.held();
        seats.filter(|seat| !seat.holder.is_group())
    };
    let wallets: Vec<_> = people().flat_map(|person| person.holder.keys()).collect();
    let unfinished = unfinished(cx, &wallets, key).await?;
    let unfinished: HashSet<_> = unfinished.split_whitespace().collect();
    let rejected = rejected(cx, key).await?;
    let subscribed = subscribed(cx, group, &unfinished, subscribed_by).await?;
    let subscribed: HashSet<&str> = subscribed.split_whitespace().collect();
    let mut unreached = Unreached::default();
    for person in people() {
        let mut keys = person.holder.keys();
        keys.retain(|wallet| !rejected.contains(*wallet));
        if keys.iter().any(|wallet| !unfinished.contains(wallet)) {
            continue;
        }
        if keys.iter().any(|wallet| subscribed.contains(wallet)) {
            unreached.waiting.push(person.seat);
        } else {
            unreached.without_mail.push(person.seat);
        }
    }
    Ok(unreached)
}

/// Like [`unreached`], for each group through which the caller belongs to `group`. A caller who isn't responsible for the
/// notice gets only the groups whose secretary they are, or `None`.
pub(crate) async fn for_caller(
    cx: Context<'_>,
    group: &Group,
    key: &str,
    subscribed_by: u64,
    is_responsible: bool,
    audience: Audience,
) -> Result<Option<Unreached>, Error> {
    let Some(wallet) = cx.caller.wallet() else {
        return Ok(None);
    };
    let mut report: Option<Unreached> = None;
    for membership in memberships(cx.model, wallet, group.address()) {
        let home = membership.home;
        let may_ask = is_responsible || acts_as_secretary(cx, home, membership.seat.seat);
        if !may_ask || !cx.caller.covers(home.address()) {
            continue;
        }
        let mut found = unreached(cx, home, key, subscribed_by).await?;
        found
            .add_listed(cx, home, (audience == Audience::WholeList).then_some(key))
            .await?;
        let report = report.get_or_insert_default();
        if membership.is_direct() {
            report.without_mail = found.without_mail;
            report.waiting = found.waiting;
        } else {
            report.partners.insert(home.address().to_owned(), found);
        }
    }
    Ok(report)
}

/// Whether a member is the secretary. Without one, the chair stands in, and then the longest-standing member.
pub(crate) fn acts_as_secretary(cx: Context<'_>, group: &Group, seat: SeatId) -> bool {
    for office in [Office::Secretary, Office::Chair] {
        let holders = serving(cx, group, office.as_str());
        if !holders.is_empty() {
            return holders.contains(&seat);
        }
    }
    let mut seats = group.state.seats.held();
    let first = seats.find(|seat| !seat.holder.is_group());
    first.is_some_and(|first| first.seat == seat)
}

/// Returns `None` unless the thread is a recent announcement, and the caller is its author or the secretary.
pub async fn of_announcement(
    cx: Context<'_>,
    group: &Group,
    thread: &Thread,
) -> Result<Option<Unreached>, Error> {
    let post = &thread.post;
    if !thread.is_announcement() || RECENT.after(post.at) <= cx.clock {
        return Ok(None);
    }
    let audience = if thread.is_for_list() {
        Audience::WholeList
    } else {
        Audience::Subscribers
    };
    let key = thread.notice_key();
    let is_author = is_own(cx, post);
    let Some(mut found) = for_caller(cx, group, &key, post.at, is_author, audience).await? else {
        return Ok(None);
    };
    // Nobody is mailed their own announcement.
    let author = post.author();
    let authors_group = if author.is_direct() {
        Some(&mut found)
    } else {
        found.partners.get_mut(&author.home)
    };
    if let Some(members) = authors_group {
        members.waiting.retain(|seat| *seat != author.seat);
        members.without_mail.retain(|seat| *seat != author.seat);
    }
    // A former member who still has her seat is mailed no announcements.
    for former in MemberList::of(cx, group).awaiting_removal() {
        found.waiting.retain(|seat| *seat != former.account);
        found.without_mail.retain(|seat| *seat != former.account);
    }
    Ok(Some(found))
}

/// A subscriber's wallet, groups and token, and the Unix time at which the mail server rejected their address.
type Rejection = (String, String, String, i64);

/// Returns the whole site's recent rejections, oldest first. They are few, and a round of mail reads them once.
async fn recent_rejections(cx: Context<'_>) -> sqlx::Result<Arc<Vec<Rejection>>> {
    let since = cx.now().saturating_sub(RECENT.0);
    // Confirming another address deletes the rejections, which ends the notice. It also changes the token.
    let select = sqlx::query_as(
        "SELECT s.wallet, s.groups, s.token, m.at FROM mailed m CROSS JOIN subscriptions s \
         WHERE m.what LIKE 'rejected/%' AND m.at > $1 AND s.wallet = m.wallet AND m.at >= s.since ORDER BY m.at",
    );
    let select = select.bind(since.cast_signed());
    let read = async move { select.fetch_all(cx.db.readers()).await.map(Arc::new) };
    let key = format!("rejections/{since}");
    cx.db.cached(key, Box::pin(read)).await
}

/// Reports a rejected address to its member and to the secretary. It never says what the mail was about.
pub(crate) async fn notices(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let own = cx.member_of(group)?.seat;
    let is_secretary = acts_as_secretary(cx, group, own);
    let address = group.address();
    let mut by_member = BTreeMap::new();
    for (wallet, groups, token, at) in recent_rejections(cx).await?.iter() {
        if (is_secretary || cx.caller.wallet() == Some(wallet))
            && let Some(member) = group.state.seats.of(wallet)
            && Coverage::from(groups.clone()).covers(cx.chain, address)
        {
            by_member.insert(member.seat, (id_of(token), at.cast_unsigned()));
        }
    }
    let notices = by_member.into_iter().map(|(seat, (id, at))| {
        if seat == own {
            let title = say!(cx.words, "update-own-mail-rejected");
            let path = "/notifications".to_owned();
            return Notice::update(cx, group, format!("unreached/{id}"), title, path, at);
        }
        let name = member_name(cx.words, group, seat);
        let title = say!(cx.words, "update-mail-rejected", name = name);
        let key = format!("unreached/{address}/{seat}/{id}");
        Notice::update(cx, group, key, title, paths::seat(address, seat), at)
    });
    Ok(notices.collect())
}
