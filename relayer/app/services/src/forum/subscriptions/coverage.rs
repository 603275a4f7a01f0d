//! The groups that a member's mail, calendar and feed report on.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::{Group, Model};

use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::notices::notice::Notice;
use crate::links::overseers::overseers;

/// The addresses of groups, separated by spaces. It starts with the groups that a member had when subscribing, and grows
/// only when they ask for that, found a group or use a mailed invitation. That is because a founder can add
/// a stranger to a group.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Coverage(pub(super) String);

impl From<String> for Coverage {
    fn from(addresses: String) -> Self {
        Self(addresses)
    }
}

impl Coverage {
    /// Covers the groups in which a wallet has a seat now.
    pub fn of_wallet(model: &Model, wallet: &str) -> Self {
        let groups = held_seats(model, wallet).map(|(group, _)| group.address());
        Self(groups.collect::<Vec<_>>().join(" "))
    }

    pub fn includes(&self, group: &str) -> bool {
        self.addresses().any(|address| address == group)
    }

    /// Like [`Self::includes`], but also covers the committees of these groups and the teams that they oversee. A member
    /// gets a seat there by a decision of their own group.
    pub fn covers(&self, model: &Model, address: &str) -> bool {
        self.includes(address)
            || model.group(address).is_some_and(|group| {
                let mut overseers = overseers(model, group).into_iter();
                self.includes(&group.state.about.group.founder)
                    || overseers.any(|overseer| self.includes(overseer.address()))
            })
    }

    /// Whether a notice belongs to a covered group, or to none.
    pub fn covers_notice(&self, model: &Model, notice: &Notice) -> bool {
        let group = notice.group.as_ref();
        group.is_none_or(|group| self.covers(model, group))
    }

    pub(super) fn addresses(&self) -> impl Iterator<Item = &str> {
        self.0.split(' ')
    }
}

/// Returns the seats that a wallet currently holds.
pub(crate) fn held_seats<'a>(
    model: &'a Model,
    wallet: &str,
) -> impl Iterator<Item = (&'a Group, &'a SeatView)> {
    model
        .seats_of(wallet)
        .filter(|(_, seat)| seat.left_at.is_none())
}

/// Returns the caller's wallet, if they are a member of any group or the site's host.
pub fn subscriber(cx: Context<'_>) -> Result<&str, Error> {
    let wallet = cx.wallet()?;
    let is_member = held_seats(cx.model, wallet).next().is_some();
    (is_member || cx.registers.restrictions.names_host(wallet))
        .then_some(wallet)
        .ok_or_else(|| Error::forbidden("not-a-member"))
}

/// Returns the caller's groups that their mail or their calendar doesn't cover yet.
pub async fn uncovered(cx: Context<'_>) -> Result<Vec<&Group>, Error> {
    let wallet = subscriber(cx)?;
    let stored: Vec<String> = sqlx::query_scalar(
        "SELECT groups FROM subscriptions WHERE wallet = $1 UNION SELECT groups FROM calendars WHERE wallet = $1",
    )
    .bind(wallet)
    .fetch_all(cx.db.writer())
    .await?;
    let stored: Vec<_> = stored.into_iter().map(Coverage).collect();
    let mut groups: Vec<_> = held_seats(cx.model, wallet)
        .map(|(group, _)| group)
        .collect();
    groups.retain(|group| {
        stored
            .iter()
            .any(|coverage| !coverage.covers(cx.model, group.address()))
    });
    Ok(groups)
}

/// Adds one of the caller's own groups to their mail, calendar and feed.
pub async fn cover(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    cx.member_of(group)?;
    let wallet = cx.wallet()?;
    extend(cx.db, Table::Subscriptions, wallet, group.address()).await?;
    extend(cx.db, Table::Calendars, wallet, group.address()).await
}

pub(super) enum Table {
    Subscriptions,
    Calendars,
}

/// Adds a group to a wallet's row, unless it is there already.
pub(super) async fn extend(
    db: &Database,
    table: Table,
    wallet: &str,
    group: &str,
) -> Result<(), Error> {
    let start = match table {
        Table::Subscriptions => "UPDATE subscriptions SET needs_check = 1,",
        Table::Calendars => "UPDATE calendars SET",
    };
    let update = format!(
        "{start} groups = groups || ' ' || $1 WHERE wallet = $2 AND ' ' || groups || ' ' NOT LIKE $3"
    );
    sqlx::query(sqlx::AssertSqlSafe(update))
        .bind(group)
        .bind(wallet)
        .bind(format!("% {group} %"))
        .execute(db.writer())
        .await?;
    Ok(())
}
