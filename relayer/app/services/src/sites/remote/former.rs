//! After a group has left, sends it only the lines of the books that concern it.

use std::collections::HashMap;

use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::msg::{LinkSide, SeatView};
use folkmoot_journal::{BooksHistory, Group, HolderChange, Movement};
use folkmoot_protocol::links::Stage;

use super::items::Item;
use super::marks::has_held;
use super::scope::Scope;
use crate::base::database::Database;
use crate::base::membership::has_joined;
use crate::base::secret::id_of;
use crate::books::history::key::Key;
use crate::books::{ENTRY, movements_for, names_partner};
use crate::links::json::{from_json, to_json};

/// Starts the version of a summary that is kept in `sent_items`. A space and the summary's JSON follow the version.
pub(super) const LAST_VERSION: &str = "last-";

/// Whether another partner's entry is for a payment that the former partner reads. It may have had to make that payment,
/// and would otherwise never learn that the money arrived.
pub(super) fn finishes_payment(scope: &Scope<'_>, payee: &Group, entry: &Movement) -> bool {
    let joint = scope.local;
    let Some((payer, key)) = Key::of_entry(&entry.other, payee.address(), entry.coin.amount) else {
        return false;
    };
    if scope.proxy.side != LinkSide::Above || scope.until == 0 || payer != joint.address() {
        return false;
    }
    let shown = movements_for(joint, scope.reader, scope.until);
    let mut payments = shown
        .into_iter()
        .map(|index| &joint.history.movements[index]);
    payments.any(|payment| payment.height == key.height && payment.other == key.payee)
}

/// Returns a joint group's books as the link's partner may read them, which is all of them while it takes part.
pub(super) fn books(scope: &Scope<'_>, joint: &Group) -> BooksHistory {
    let history = &joint.history;
    let partner = scope.proxy.address();
    let until = scope.until;
    let mut books = BooksHistory {
        shares_requested_height: history.shares_requested_height(),
        ..BooksHistory::default()
    };
    if until == 0 {
        return books;
    }
    let shown = movements_for(joint, scope.reader, until);
    for index in &shown {
        let movement = &history.movements[*index];
        // The debts travel in another item. Until it arrives, the holder must not see a refund that another partner owes.
        let cause = match movement.cause.as_str() {
            Movement::DEBT_ASSIGNED if movement.other == partner && !has_held(scope, joint) => {
                Movement::PARTNER_SETTLED
            }
            Movement::DEBT_ASSIGNED if !movement.is_incoming => ENTRY,
            cause => cause,
        };
        books.movements.push(Movement {
            tx: None,
            cause: cause.to_owned(),
            balance: movement.balance.filter(|_| movement.at <= until),
            ..movement.clone()
        });
    }
    for recorded in history.entries() {
        if recorded.at <= until || names_partner(scope.reader, &recorded.entry.reference) {
            books.entries.push(recorded.clone());
        }
    }
    for change in history.holder_changes() {
        if reads_change(scope, change) {
            let mut shared = change.clone();
            shared.movements_before =
                shown.partition_point(|index| *index < change.movements_before);
            books.holder_changes.push(shared);
        }
    }
    books
}

fn reads_change(scope: &Scope<'_>, change: &HolderChange) -> bool {
    change.at <= scope.until || change.from == scope.reader
}

/// Returns a venture's partners as they were at a departure.
pub(super) fn seats(departure: &Scope<'_>) -> Vec<SeatView> {
    let seats = departure.local.state.seats.of_groups();
    let earlier = seats.filter(|seat| has_joined(seat) && seat.since < departure.until);
    let mut all: Vec<_> = earlier.cloned().collect();
    for seat in &mut all {
        seat.left_at = seat.left_at.filter(|at| *at <= departure.until);
    }
    all
}

/// Returns a venture's joint books with only the leaver's figures, and with the last account holder that it knows.
pub(super) fn joint_books(departure: &Scope<'_>) -> Option<JointBooks> {
    let reader = departure.reader;
    let mut books = departure.local.joint_books()?.clone();
    books.partners.retain(|partner| partner.group == reader);
    books.due.retain(|due| due.group == reader);
    books
        .handovers
        .retain(|handover| handover.from == reader || handover.to == reader);
    let mut changes = departure.local.history.holder_changes().iter();
    if let Some(hidden) = changes.find(|change| !reads_change(departure, change)) {
        books.account_holder.clone_from(&hidden.from);
    }
    Some(books)
}

/// The summaries as they were when a link ended, by key. They are kept so that the partner can't fetch a later state.
pub(super) struct LastSummaries(HashMap<String, String>);

impl LastSummaries {
    pub(super) async fn load(db: &Database, scope: &Scope<'_>) -> sqlx::Result<Self> {
        let mut kept = HashMap::new();
        if scope.is_former() || has_left(scope) {
            let query = sqlx::query_as("SELECT item, hash FROM sent_items WHERE proxy = $1");
            let query = query.bind(scope.proxy.address());
            let rows: Vec<(String, String)> = query.fetch_all(db.readers()).await?;
            for (key, hash) in rows {
                kept.extend(hash.split_once(' ').map(|(_, json)| (key, json.to_owned())));
            }
        }
        Ok(Self(kept))
    }

    /// Returns what `sent_items` stores for a summary: its hash, or else its last version with the JSON.
    pub(super) fn version(&self, scope: &Scope<'_>, key: &str, current: &str) -> String {
        // A group that has left still reports its votes and payments in the joint group, which may be under way.
        let is_frozen = scope.is_former() || (has_left(scope) && key.starts_with("group/"));
        if !is_frozen {
            return id_of(current);
        }
        // These summaries already leave out the later lines that don't concern the partner.
        let is_filtered = |group: &str| group == scope.local.address() || !scope.shares(group);
        let is_joint_books = scope.proxy.side == LinkSide::Above
            && key.strip_prefix("books/").is_some_and(is_filtered);
        let json = match self.0.get(key).filter(|_| !is_joint_books) {
            Some(kept) => with_own_debts(scope, kept).unwrap_or_else(|| kept.clone()),
            None => current.to_owned(),
        };
        format!("{LAST_VERSION}{} {json}", id_of(&json))
    }
}

/// Whether the link's own group has left its joint group.
fn has_left(scope: &Scope<'_>) -> bool {
    scope.proxy.side == LinkSide::Below && scope.proxy.stage == Stage::Ended
}

/// Updates the former partner's unpaid shares and handovers in the joint group's summary. Returns `None` for any other.
fn with_own_debts(scope: &Scope<'_>, kept: &str) -> Option<String> {
    let Item::Group(mut summary) = from_json::<Item>(kept)? else {
        return None;
    };
    if summary.about.group.address != scope.local.address() {
        return None;
    }
    let partner = scope.proxy.address();
    let current = scope.local.joint_books()?;
    let books = summary.joint_books.as_mut()?;
    books.due.retain(|due| due.group != partner);
    books.due.extend(
        current
            .due
            .iter()
            .filter(|due| due.group == partner)
            .cloned(),
    );
    let is_own = |from: &str, to: &str| from == partner || to == partner;
    books
        .handovers
        .retain(|handover| !is_own(&handover.from, &handover.to));
    let own = current
        .handovers
        .iter()
        .filter(|handover| is_own(&handover.from, &handover.to));
    books.handovers.extend(own.cloned());
    if books.account_holder == partner {
        books.account_holder.clone_from(&current.account_holder);
    }
    Some(to_json(&Item::Group(summary)))
}
