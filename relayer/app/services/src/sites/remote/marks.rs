//! Tells a site of release 0.1.1 which of a joint group's payments have been made in full, and stores its marks.

use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::LinkSide;
use folkmoot_journal::Group;
use sqlx::AnyConnection;

use super::items::{Item, PaidMark, Place};
use super::scope::Scope;
use crate::base::database::Database;
use crate::base::secret::id_of;
use crate::books::bank_transfers::transfers::{Transfer, TransferKind, concerning, marks};
use crate::links::addresses::{local_address, partner_address, replace_in_text};
use crate::links::json::to_json;

/// In bytes. A key has an address and three numbers.
pub(super) const MAX_KEY: usize = 256;

/// Returns the groups whose payments concern a link.
pub(super) fn groups<'m>(scope: &Scope<'m>) -> Vec<&'m Group> {
    match scope.proxy.side {
        LinkSide::Above => scope.shared.clone(),
        LinkSide::Below => scope.written_in(),
        LinkSide::House | LinkSide::Reviewed => Vec::new(),
    }
}

/// Returns the key and the JSON of each mark.
pub(super) async fn to_send(
    db: &Database,
    scope: &Scope<'_>,
) -> sqlx::Result<Vec<(String, String)>> {
    let mut all = Vec::new();
    for group in groups(scope) {
        let rows = concerning(db, group.address()).await?;
        for row in marks(group.address(), &rows) {
            let is_echo = !row.is_local() && scope.is_received(group) && !relays(scope);
            if is_echo || row.at >= scope.until {
                continue;
            }
            let mut payment = row.key;
            let key = format!("paid/{}", id_of(&format!("{} {payment}", group.address())));
            if scope.is_received(group) {
                let replace = |word: &str| partner_address(scope.chain, scope.proxy, word);
                payment = replace_in_text(&payment, &replace);
            }
            let mark = PaidMark {
                group: scope.place(group),
                payment,
                reference: row.reference,
                at: row.at,
                cancelled: row.kind == TransferKind::Cancelled,
            };
            all.push((key, to_json(&Item::Paid(mark))));
        }
    }
    Ok(all)
}

/// Whether the link's own group may have its account holder on yet another site.
fn relays(scope: &Scope<'_>) -> bool {
    scope.local.joint_books().is_some()
}

/// Whether a partner holds a joint group's money, or has held it. It may do so through the link's own group.
pub(super) fn has_held(scope: &Scope<'_>, joint: &Group) -> bool {
    let holds = |holder: &str, joint: &Group| {
        let mut changes = joint.history.holder_changes().iter();
        let books = joint.joint_books();
        books.is_some_and(|books| books.account_holder == holder)
            || changes.any(|change| change.from == holder)
    };
    let mut between = scope.shared.iter();
    holds(scope.proxy.address(), scope.local)
        && (joint.address() == scope.local.address()
            || between.any(|holder| holds(holder.address(), joint)))
}

/// Stores a partner's mark. Returns false if it is refused.
pub(super) async fn store(
    db: &mut AnyConnection,
    scope: &Scope<'_>,
    mark: PaidMark,
) -> sqlx::Result<bool> {
    let is_valid = mark.payment.len() <= MAX_KEY
        && mark.reference.chars().count() <= MAX_NAME
        && ![&mark.payment, &mark.reference]
            .iter()
            .any(|text| text.contains('\0'));
    let address = match &mark.group {
        Place::Receiver(venture) if !scope.shares(venture) => {
            scope.shares_books(venture).then(|| venture.clone())
        }
        place => scope.writable(place),
    };
    let Some(address) = address.filter(|_| is_valid) else {
        return Ok(false);
    };
    let payment = match mark.group {
        Place::Sender(_) => replace_in_text(&mark.payment, &|word: &str| {
            let local = local_address(scope.proxy, word);
            scope.chain.group(&local).map(|_| local)
        }),
        Place::Receiver(_) => match scope.chain.group(&address) {
            Some(joint) if has_held(scope, joint) => mark.payment,
            _ => return Ok(false),
        },
    };
    let at = mark.at.min(scope.chain.now.at);
    let row = Transfer {
        reference: mark.reference,
        ..Transfer::mark(&address, &payment, mark.cancelled, at)
    };
    row.insert_mark(db).await?;
    Ok(true)
}
