//! Internal. Documents with a reserved name, through which a decision changes a setting of the whole group.
//!
//! Their content is in the title and the link, so every release can read and relay the decision.

use cosmwasm_std::Coin;
use folkmoot_rules::{SeatId, Seconds};
use sha2::{Digest, Sha256};

use crate::action::{Action, ActionKind};
use crate::books;
use crate::charter::Allowance;
use crate::document::{DocumentKind, DocumentSpec};
use crate::limits::MAX_NAME;

/// The document whose title is the group's name. Ballots and orders still sign the founding name.
pub const NAME: &str = "name";
/// Tells a new name from an ordinary document that is called "name".
const NAME_LINK: &str = "folkmoot:name";

/// The document that lets the treasurer pay partners without a vote. Its link is `AMOUNT/CURRENCY/SECONDS`.
/// `spend_allowance` takes this name as its role.
pub const PAYMENT_LIMIT: &str = "shared~costs";

/// The document that makes a group a federation, in which each voting seat stands for a co-op.
pub const FEDERATION: &str = "dues~federation";
/// The link of [`FEDERATION`]. A version with any other link makes the group an ordinary one again.
pub const FEDERATION_LINK: &str = "folkmoot:federation";

/// The document that says which co-op the newcomer in the same decision stands for. Its link is the number of
/// that co-op's account.
const SAME_MEMBER: &str = "same~member";

/// Starts the name of a document that decides on shared resources.
pub const SHARING_PREFIX: &str = "icn:";

/// Returns [`NAME`], [`PAYMENT_LIMIT`] or [`FEDERATION`] for those documents.
#[must_use]
pub const fn setting(kind: &DocumentKind) -> Option<&'static str> {
    match kind {
        DocumentKind::Other(name) if matches!(name.as_bytes(), b"name") => Some(NAME),
        _ if is_payment_limit(kind) => Some(PAYMENT_LIMIT),
        _ if is_federation(kind) => Some(FEDERATION),
        _ => None,
    }
}

/// Whether this is the document [`PAYMENT_LIMIT`].
#[must_use]
pub const fn is_payment_limit(kind: &DocumentKind) -> bool {
    matches!(kind, DocumentKind::Other(name) if matches!(name.as_bytes(), b"shared~costs"))
}

/// Whether a document sets the payment limit, or decides on shared resources.
#[must_use]
pub fn is_about_sharing(kind: &DocumentKind) -> bool {
    is_payment_limit(kind)
        || matches!(kind, DocumentKind::Other(name) if name.starts_with(SHARING_PREFIX))
}

/// Returns the kind of decision that adopts a document.
pub(crate) const fn decided_as(kind: &DocumentKind) -> ActionKind {
    match kind {
        _ if is_payment_limit(kind) => ActionKind::Spend,
        _ if is_federation(kind) => ActionKind::AmendCharter,
        _ if is_same_member(kind) => ActionKind::Seats,
        _ => ActionKind::Documents,
    }
}

fn adopt(name: &str, title: &str, uri: String) -> Action {
    Action::AdoptDocument(Box::new(document(name, title, uri)))
}

fn document(name: &str, title: &str, uri: String) -> DocumentSpec {
    DocumentSpec {
        kind: DocumentKind::Other(name.into()),
        title: title.into(),
        sha256: Sha256::digest([title, "\n", &uri].concat()).to_vec().into(),
        uri,
        answers: Vec::new(),
    }
}

/// Builds the action that renames a group.
#[must_use]
pub fn rename(name: &str) -> Action {
    adopt(NAME, name, NAME_LINK.into())
}

/// Whether a document's title is a new name for the group.
#[must_use]
pub fn is_name(kind: &DocumentKind, title: &str, uri: &str) -> bool {
    uri == NAME_LINK && setting(kind) == Some(NAME) && title.len() <= MAX_NAME
}

/// Builds the action that sets the payment limit, in the currency's smallest unit. An amount of 0 ends it.
#[must_use]
pub fn set_payment_limit(amount: u64, currency: &str, period: Seconds) -> Action {
    let link = format!("{amount}/{currency}/{}", period.0);
    adopt(PAYMENT_LIMIT, "Limit for paying shared costs", link)
}

/// Reads the link of the document [`PAYMENT_LIMIT`]. Returns `None` if it allows nothing.
#[must_use]
pub fn payment_limit(uri: &str) -> Option<Allowance> {
    let mut parts = uri.split('/');
    let amount: u64 = parts.next()?.parse().ok()?;
    let denom = books::denom(parts.next()?);
    let period = Seconds(parts.next()?.parse().ok()?);
    (amount > 0 && period >= Seconds::days(1)).then(|| Allowance {
        amount: Coin::new(amount, denom),
        period,
    })
}

/// Returns the document [`FEDERATION`].
#[must_use]
pub fn federation() -> DocumentSpec {
    document(FEDERATION, "Federation", FEDERATION_LINK.into())
}

/// Builds the action that makes a federation an ordinary group again.
#[must_use]
pub fn end_federation() -> Action {
    adopt(FEDERATION, "Ordinary group", "folkmoot:group".into())
}

/// Whether this is the document [`FEDERATION`].
#[must_use]
pub const fn is_federation(kind: &DocumentKind) -> bool {
    matches!(kind, DocumentKind::Other(name) if matches!(name.as_bytes(), b"dues~federation"))
}

/// Builds the action that gives a co-op's account to the member whom the same decision invites or admits.
#[must_use]
pub fn same_member(account: SeatId) -> Action {
    adopt(
        SAME_MEMBER,
        "The member keeps its account",
        account.to_string(),
    )
}

/// Whether this is the document that [`same_member`] adopts.
#[must_use]
pub const fn is_same_member(kind: &DocumentKind) -> bool {
    matches!(kind, DocumentKind::Other(name) if matches!(name.as_bytes(), b"same~member"))
}

/// Whether this is one of a federation's two reserved documents.
#[must_use]
pub const fn is_about_federation(kind: &DocumentKind) -> bool {
    is_federation(kind) || is_same_member(kind)
}
