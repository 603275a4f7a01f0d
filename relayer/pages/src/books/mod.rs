//! A group's books: income, requests for payment, the payments that are due, and the bank's statement.
//!
//! The contract keeps the balance and enforces the rules. Names, descriptions and receipts are private [`records`], which
//! the chain refers to by hash.

pub(crate) mod bank_details;
mod debts;
mod income;
mod lines;
mod outstanding;
mod payments;
mod records;
pub(crate) mod request;
pub(crate) mod screen;
mod statement;
mod unpaid;

use folkmoot_api::books::{self, TREASURER_ROLE};
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_words::say;

pub(crate) use lines::{Line, in_force, itemise, latest_lines};
pub(crate) use records::Payment;
pub(crate) use unpaid::Unpaid;

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

impl RequestContext {
    /// Returns the denomination of a group's books, if it keeps any.
    pub(crate) fn books_denom(&self, group: &Group) -> Option<String> {
        let chosen = Some(self.profile(group).currency).filter(|code| !code.is_empty());
        let mut held = group.state.treasury.sums.iter().map(|sum| &sum.balance);
        (chosen.as_deref().map(books::denom))
            .or_else(|| Some(held.find(|coin| books::is_booked(coin))?.denom.clone()))
    }

    /// Returns the denomination in which a group usually counts.
    pub(crate) fn usual_denom(&self, group: &Group) -> String {
        (self.books_denom(group)).unwrap_or_else(|| self.site.settings.denom.clone())
    }
}

fn require_books(req: &RequestContext, group: &Group) -> Result<String, Refusal> {
    req.books_denom(group)
        .ok_or_else(|| Refusal::missing("no-books"))
}

/// Whether a member records income and makes payments: a treasurer, or any core member while there is none.
fn is_keeper(req: &RequestContext, group: &Group, seat: &SeatView) -> bool {
    match group.holders_of(TREASURER_ROLE, req.now()) {
        treasurers if treasurers.is_empty() => seat.standing.is_core(),
        treasurers => treasurers.contains(&seat.seat),
    }
}

/// Returns a member's tasks in the books, each with its kind and a key.
pub(crate) async fn tasks(
    req: &RequestContext,
    group: &Group,
    seat: &SeatView,
) -> Result<Vec<(&'static str, String, Link)>, Refusal> {
    if req.books_denom(group).is_none() {
        return Ok(Vec::new());
    }
    let (words, mut all) = (&req.words, Vec::new());
    let link = |label, page| Link {
        label,
        href: paths::below(group.address(), page),
    };
    let holders = || {
        group
            .state
            .about
            .roles
            .iter()
            .flat_map(|role| &role.holders)
    };
    for one in group
        .history
        .pending_entries()
        .filter(|one| one.seat != seat.seat && seat.standing.is_core())
    {
        // Any core member can confirm, but in a group with officers only they are asked.
        let mut officers = holders()
            .filter(|holder| holder.seat != one.seat)
            .peekable();
        if officers.peek().is_none() || officers.any(|holder| holder.seat == seat.seat) {
            all.push((
                "confirm-entry",
                one.entry.reference.clone(),
                link(words.money(&one.entry.amount), "books"),
            ));
        }
    }
    if is_keeper(req, group, seat) {
        for (key, coin) in outstanding::list(req, group.address()).await? {
            all.push(("pay", key, link(words.money(&coin), "books")));
        }
    }
    if let Some(from) = bank_details::load(req, group, seat).await?.changes_at {
        let label = say!(words, "backup-from", at = words.moment(from, req.now()));
        all.push((
            "bank-details",
            from.to_string(),
            link(label, "bank-details"),
        ));
    }
    Ok(all)
}
