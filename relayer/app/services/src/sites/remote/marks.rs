//! Stores a partner's marks that a joint group's payments have been made in full.
//!
//! A payment that was marked in release 0.1.1 has no transfers, so a mark is the only way to learn of it.

use folkmoot_api::limits::MAX_NAME;
use folkmoot_journal::Group;
use sqlx::AnyConnection;

use super::items::{PaidMark, Place};
use super::scope::Scope;
use crate::books::bank_transfers::transfers::Transfer;
use crate::links::addresses::{local_address, replace_in_text};

/// In bytes. A key has an address and three numbers.
pub(super) const MAX_KEY: usize = 256;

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
