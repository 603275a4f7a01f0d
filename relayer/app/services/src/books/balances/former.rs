//! The books of a venture as a group that has left it reads them. They are its evidence for what it is owed.

use folkmoot_journal::Group;
use folkmoot_protocol::site_api::Route;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::load::balances_of;
use super::parts;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::has_joined;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::permissions::Operation;
use crate::books::common::types::{AccountingPeriod, Money};
use crate::books::history::movements::movements_for;
use crate::books::ledger::lines::{Line, itemise};
use crate::books::ledger::position::LinePosition;

pub const LEDGER: Route<PageQuery, Paged<FormerLine>> = Route::get(
    "/api/v1/groups/{group}/books/former/{id}",
    "formerVentureLedger",
    "List the income and payments of a venture that the group has left, given the venture's address",
);

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct FormerLine {
    /// In Unix seconds.
    pub at: u64,
    pub is_incoming: bool,
    /// The payer's or payee's name, or else their address.
    pub party: String,
    pub description: String,
    #[serde(flatten)]
    pub money: Money,
}

/// Returns the lines up to the group's departure and the later ones that concern it, oldest first.
pub fn ledger(cx: Context<'_>, group: &Group, venture: &str) -> Result<Vec<FormerLine>, Error> {
    Ok(lines(cx, group, venture)?.into_iter().map(row).collect())
}

/// Returns the accounts of the periods in which the group was a partner.
pub async fn periods(
    cx: Context<'_>,
    group: &Group,
    venture: &str,
) -> Result<Vec<AccountingPeriod>, Error> {
    cx.require(group, Operation::ReadBooks)?;
    let joint = cx
        .chain
        .group(venture)
        .ok_or_else(|| Error::missing("no-books"))?;
    let balances = balances_of(cx, joint).await?;
    Ok(parts::history(cx, joint, &balances, |period| {
        period.partner(group.address()).is_some()
    }))
}

pub fn ledger_page(
    cx: Context<'_>,
    group: &Group,
    venture: &str,
    query: &PageQuery,
) -> Result<Paged<FormerLine>, Error> {
    let all = lines(cx, group, venture)?.into_iter();
    let page = PageRequest::<LinePosition>::new(query)?;
    let rest = all.filter(|line| Some(LinePosition::of(line)) > page.after);
    Ok(page.take(rest, LinePosition::of).map(row))
}

fn lines<'a>(cx: Context<'a>, group: &Group, venture: &str) -> Result<Vec<Line<'a>>, Error> {
    cx.require(group, Operation::ReadBooks)?;
    let missing = || Error::missing("no-books");
    let joint = cx.chain.group(venture).ok_or_else(missing)?;
    let denom = &joint.joint_books().ok_or_else(missing)?.denom;
    let seats = joint.state.seats.with_key(group.address());
    let seat = seats.iter().rfind(|seat| has_joined(seat));
    let left_at = seat.and_then(|seat| seat.left_at).ok_or_else(missing)?;
    let shown = movements_for(joint, group.address(), left_at);
    let readable = &cx.readable.including_former();
    let mut lines = itemise(Context { readable, ..cx }, joint);
    // A copy has only what its site chose to send, and that site's clock may differ.
    let is_copy = joint.remote().is_some();
    lines.retain(|line| {
        line.movement.coin.denom == *denom
            && (is_copy || shown.binary_search(&line.position.index).is_ok())
    });
    Ok(lines)
}

fn row(line: Line<'_>) -> FormerLine {
    let movement = line.movement.as_ref();
    FormerLine {
        at: movement.at,
        is_incoming: movement.is_incoming,
        party: line.party.unwrap_or_else(|| movement.other.clone()),
        description: line.description.unwrap_or_default(),
        money: (&movement.coin).into(),
    }
}

/// Returns the ventures with books that a group has left.
pub fn ventures<'a>(cx: Context<'a>, group: &Group) -> Vec<&'a Group> {
    let mut found = Vec::new();
    for (joint, seat) in cx.chain.seats_of(group.address()) {
        let has_left = has_joined(seat) && joint.state.seats.of(group.address()).is_none();
        let is_listed = found
            .iter()
            .any(|other: &&Group| other.address() == joint.address());
        if has_left && joint.joint_books().is_some() && !is_listed {
            found.push(joint);
        }
    }
    found
}
