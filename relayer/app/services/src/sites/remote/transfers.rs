//! Shares each side's bank transfers for the payments into and out of joint groups.

use std::collections::BTreeMap;

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::LinkSide;
use folkmoot_journal::Group;
use sqlx::AnyConnection;

use super::items::{Item, Place, SharedRow, SharedTransfers};
use super::marks::{MAX_KEY, has_held};
use super::scope::Scope;
use crate::base::database::Database;
use crate::base::secret::id_of;
use crate::books::bank_transfers::claim::is_debtor;
use crate::books::bank_transfers::transfers::{
    MAX_ROWS, Transfer, TransferKind, by_side, concerning,
};
use crate::books::history::key::{HANDOVER, Key};
use crate::books::written_off;
use crate::links::addresses::local_address;
use crate::links::json::to_json;

pub(super) const TRANSFERS_KEY: &str = "transfers/";

/// Returns the groups whose payments concern a link.
fn groups<'m>(scope: &Scope<'m>) -> Vec<&'m Group> {
    match scope.proxy.side {
        LinkSide::Above => scope.shared.clone(),
        LinkSide::Below => scope.written_in(),
        LinkSide::House | LinkSide::Reviewed => Vec::new(),
    }
}

/// Returns the key and the JSON of each side.
pub(super) async fn to_send(
    db: &Database,
    scope: &Scope<'_>,
) -> sqlx::Result<BTreeMap<String, String>> {
    let mut all = BTreeMap::new();
    let departures = scope.departures();
    for scope in departures.iter().chain([scope]) {
        for group in groups(scope) {
            let rows = concerning(db, group.address()).await?;
            all.extend(by_side(&rows).filter_map(|side| item(scope, side)));
        }
    }
    Ok(all)
}

fn item(scope: &Scope<'_>, rows: &[Transfer]) -> Option<(String, String)> {
    let proxy = scope.proxy.address();
    let partner = scope.reader;
    let first = rows
        .iter()
        .find(|row| row.is_local() || !["", proxy].contains(&row.source.as_str()))?;
    let key = Key::parse(&first.key)?;
    if scope.hides_payer(&first.payer, key.payee) {
        return None;
    }
    let payer = scope.chain.group(&first.payer)?;
    let payee = scope.chain.group(key.payee);
    let mut changes = payer.history.holder_changes().iter();
    let is_own_handover = key.suffix == Some(HANDOVER)
        && changes.any(|change| change.height == key.height && change.from == partner);
    let concerns_partner = first.payer == partner
        || key.payee == partner
        || is_own_handover
        || is_debtor(payer, &key, partner);
    if scope.until == 0 || (scope.is_former() && !concerns_partner) {
        return None;
    }
    let shared = SharedTransfers {
        payer: scope.place(payer),
        key: first.key.clone(),
        payee: payee.map(|payee| scope.place(payee)),
        receiver: Some(first.receiver.clone()).filter(|bank| !bank.is_empty()),
        rows: rows
            .iter()
            .filter_map(|row| shared_row(row, [Some(payer), payee, scope.chain.group(&row.source)]))
            .collect(),
    };
    let id = id_of(&format!("{} {} {}", first.payer, first.key, first.receiver));
    Some((
        format!("{TRANSFERS_KEY}{id}"),
        to_json(&Item::Transfers(shared)),
    ))
}

/// The partner can't see a group's own books, so it gets a write-off only once that has been decided in one of `books`.
fn shared_row(row: &Transfer, books: [Option<&Group>; 3]) -> Option<SharedRow> {
    let amount = match row.kind {
        TransferKind::Entered | TransferKind::Void => return None,
        TransferKind::WrittenOff if row.is_local() => books
            .into_iter()
            .find_map(|books| written_off(books?, row))?,
        _ => row.amount,
    };
    Some(SharedRow {
        number: row.number,
        kind: row.kind,
        amount,
        at: row.at,
        reference: row.reference.clone(),
    })
}

/// Whether the partner owes a debt in a joint group's books, or has held the money of a group that owes it.
fn pays_debt(scope: &Scope<'_>, joint: &Group, key: &Key<'_>) -> bool {
    let mut held = scope.shared.iter().filter(|group| has_held(scope, group));
    is_debtor(joint, key, scope.proxy.address())
        || held.any(|group| is_debtor(joint, key, group.address()))
}

/// Returns a row with this site's names for the side, if the partner may speak for that side.
fn locate(scope: &Scope<'_>, shared: &SharedTransfers) -> Option<Transfer> {
    let here = |place: &Place| match place {
        Place::Sender(address) => local_address(scope.proxy, address),
        Place::Receiver(address) => address.clone(),
    };
    let own = scope.local.address();
    let payer = here(&shared.payer);
    let payee = shared.payee.as_ref().map(here);
    let mut key = Key::parse(&shared.key)?;
    key.payee = payee.as_deref().unwrap_or(key.payee);
    let receiver = shared
        .receiver
        .as_ref()
        .map(|bank| local_address(scope.proxy, bank));
    let is_allowed = match (&receiver, &shared.payer) {
        (Some(bank), _) if bank == own => false,
        (_, Place::Sender(_)) => payer != own,
        (Some(_), Place::Receiver(_)) => {
            payer == own || scope.shares_books(&payer) || scope.shares_books(key.payee)
        }
        (None, Place::Receiver(_)) => {
            let joint = scope.chain.group(&payer)?;
            scope.shares_books(&payer) && (has_held(scope, joint) || pays_debt(scope, joint, &key))
        }
    };
    let key = key.to_string();
    let is_valid = [&payer, &key]
        .iter()
        .all(|text| text.len() <= MAX_KEY && !text.contains('\0'));
    (is_allowed && is_valid && scope.until != 0).then(|| Transfer {
        receiver: receiver.unwrap_or_default(),
        source: scope.proxy.address().to_owned(),
        ..Transfer::mark(&payer, &key, false, 0)
    })
}

/// Stores a partner's rows. Returns false if they are refused. This site's own rows are never replaced.
pub(super) async fn store(
    db: &mut AnyConnection,
    scope: &Scope<'_>,
    shared: SharedTransfers,
) -> sqlx::Result<bool> {
    let is_valid = shared
        .rows
        .is_sorted_by(|row, next| row.number < next.number)
        && shared.rows.iter().all(|row| {
            row.number <= MAX_ROWS
                && row.reference.len() <= MAX_TITLE
                && !row.reference.contains('\0')
        });
    let Some(side) = locate(scope, &shared).filter(|_| is_valid) else {
        return Ok(false);
    };
    let query = |sql: &'static str| {
        sqlx::query::<sqlx::Any>(sql)
            .bind(side.payer.clone())
            .bind(side.key.clone())
            .bind(side.receiver.clone())
    };
    let others = query(
        "SELECT seat FROM payments_made WHERE grp = $1 AND payment = $2 AND receiver = $3 AND (seat > 0 OR source NOT IN ('', $4))",
    );
    if others
        .bind(&side.source)
        .fetch_optional(&mut *db)
        .await?
        .is_some()
    {
        return Ok(false);
    }
    // The rows stay, because their number tells an older copy of the database from the current one.
    let void = query(
        "UPDATE payments_made SET kind = 'void', revision = (SELECT max(revision) + 1 FROM payments_made WHERE grp = $1) \
         WHERE grp = $1 AND payment = $2 AND receiver = $3",
    );
    void.execute(&mut *db).await?;
    for row in shared.rows {
        let row = Transfer {
            number: row.number,
            kind: row.kind,
            amount: row.amount,
            at: row.at.min(scope.chain.now.at),
            reference: row.reference,
            ..side.clone()
        };
        row.insert(db).await?;
    }
    Ok(true)
}
