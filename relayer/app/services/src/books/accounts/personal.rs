//! Exports a member's account, and erases its reasons. The lines name her only by number, and their amounts stay.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use sqlx::AnyConnection;

use super::views;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::account_lines::line::{Event, Line};
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::store;
use crate::books::account_lines::types::AccountLine;

pub(crate) async fn export_lines(
    cx: Context<'_>,
    group: &Group,
    seat: SeatId,
) -> Result<Vec<AccountLine>, Error> {
    let ledger = load(cx, group, Purpose::Balances).await?;
    Ok(views::lines(cx, group, &ledger, seat))
}

/// Keeps the reason of a correction for everybody. That of a split payment goes from all its parts, as it may name her.
pub(crate) async fn erase_reasons(
    db: &mut AnyConnection,
    group: &Group,
    own: &[SeatId],
) -> Result<(), Error> {
    let lines = store::lines(&mut *db, group.address()).await?;
    let numbers = with_reason(&lines, own);
    for number in numbers {
        store::clear_reason(db, group.address(), number).await?;
    }
    Ok(())
}

fn with_reason(lines: &[Line], own: &[SeatId]) -> Vec<u32> {
    let is_own = |line: &Line| match &line.event {
        Event::Requested { concerns, .. } => concerns.iter().any(|account| own.contains(account)),
        _ => line.accounts().nth(1).is_none() && own.iter().any(|account| line.covers(*account)),
    };
    let credits = lines
        .iter()
        .filter(|line| matches!(line.event, Event::Credit(_)) && is_own(line));
    let credits: Vec<_> = credits.map(|line| &line.event).collect();
    let own_lines = lines.iter().filter(|line| is_own(line));
    let numbers: Vec<_> = own_lines.map(|line| line.number).collect();
    let discards_own = |line: &Line| {
        line.discarded()
            .is_some_and(|request| numbers.contains(&request))
    };
    let found = lines.iter().filter(|line| {
        !line.reason.is_empty()
            && (is_own(line) || discards_own(line) || credits.contains(&&line.event))
    });
    found.map(|line| line.number).collect()
}
