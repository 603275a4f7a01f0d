//! Shares the private texts that the shared items and statements refer to. Members' names, reasons and dues never cross.

use std::collections::{BTreeSet, HashMap, HashSet};

use folkmoot_api::msg::{ExecuteMsg, LinkSide};
use folkmoot_journal::Group;
use sqlx::AnyConnection;

use super::items::{Item, Place, SharedText, TEXT_KEY};
use super::scope::Scope;
use super::summary::Summary;
use crate::base::database::Database;
use crate::base::file_store::receipts::Body;
use crate::base::register::{PrivateText, Reference, TextKind, add_texts, references_in};
use crate::books::{is_payee_seat, names_payer};
use crate::links::json::to_json;

/// In characters.
const SALT_LENGTH: usize = 32;

/// A text to send. Its body is read only when it is sent, because a receipt is large.
#[derive(Clone)]
pub(super) struct TextToSend {
    register: String,
    place: Place,
    hash: String,
    kind: TextKind,
}

impl TextToSend {
    pub(super) fn key(&self) -> String {
        format!("{TEXT_KEY}{}", self.hash)
    }

    pub(super) fn is_receipt(&self) -> bool {
        self.kind == TextKind::File
    }

    /// Returns the item's JSON, or `None` if the text has just been erased.
    pub(super) async fn load(&self, db: &Database) -> sqlx::Result<Option<String>> {
        let query = sqlx::query_as(
            "SELECT kind, salt, at FROM private_texts WHERE grp = $1 AND hash = $2 AND hidden = 0",
        );
        let query = query.bind(&self.register).bind(&self.hash);
        let row: Option<(String, String, i64)> = query.fetch_optional(db.readers()).await?;
        let body = Body::load(db, &self.register, &self.hash).await?;
        Ok(row.zip(body).map(|((kind, salt, at), body)| {
            to_json(&Item::Text(SharedText {
                group: self.place.clone(),
                kind,
                salt,
                body: body.into_text(),
                at: at.cast_unsigned(),
            }))
        }))
    }
}

/// Returns the texts of the shared groups, and those that this site's members wrote for the partner.
pub(super) async fn to_send(
    db: &Database,
    scope: &Scope<'_>,
    summaries: &[Summary],
) -> sqlx::Result<Vec<TextToSend>> {
    let query = sqlx::query_scalar(
        "SELECT item FROM received_items WHERE proxy = $1 AND item LIKE 'text/%'",
    );
    let received: Vec<String> = query
        .bind(scope.proxy.address())
        .fetch_all(db.readers())
        .await?;
    let received = HashSet::<String>::from_iter(received);
    let wanted = shared_references(scope, summaries);
    let mut shared = Vec::new();
    for departure in scope.departures() {
        let ventures = &departure.shared;
        shared.extend(find(db, scope, ventures, wanted.clone(), departure.until).await?);
    }
    shared.extend(find(db, scope, &scope.shared, wanted, scope.until).await?);
    let written = written_references(scope);
    let written_in = scope.written_in();
    let written = find(db, scope, &written_in, written, i64::MAX.cast_unsigned()).await?;
    let mut all = Vec::new();
    // A restored partner gets its own texts back, except those that its members can erase. Receipts are large, so they
    // go back only after a restore.
    let was_restored = scope.proxy.position.partner_restores > 0;
    for (text, is_personal) in shared {
        let goes_back = !is_personal && (was_restored || !text.is_receipt());
        if goes_back || !received.contains(&text.key()) {
            all.push(text);
        }
    }
    all.extend(written.into_iter().map(|(text, _)| text));
    // Members can vote once a title has arrived, so the payee must be there by then.
    all.sort_by_key(|text| text.kind != TextKind::Record);
    Ok(all)
}

fn shared_references(scope: &Scope<'_>, summaries: &[Summary]) -> Vec<Reference> {
    let with_texts = summaries.iter().filter(|summary| summary.has_texts);
    let mut found: Vec<_> = with_texts
        .flat_map(|summary| references_in(&summary.json))
        .collect();
    for request in &scope.proxy.requests {
        if let ExecuteMsg::TakeAnswer { text, .. } = &request.message {
            found.extend(Reference::parse(text));
        }
    }
    found
}

/// A proposal's texts cross only once the group has sent it, and not while its members vote on sending it.
fn written_references(scope: &Scope<'_>) -> Vec<Reference> {
    let mut found = Vec::new();
    for request in &scope.proxy.requests {
        if let ExecuteMsg::Propose { .. }
        | ExecuteMsg::Amend { .. }
        | ExecuteMsg::PartnerEntry { .. } = request.message
        {
            found.extend(references_in(&to_json(&request.message)));
        }
    }
    let notices = scope.local.state.notices.iter();
    let of_partner = notices.filter(|notice| notice.view.group == scope.proxy.address());
    for concern in of_partner.flat_map(|notice| &notice.concerns) {
        found.extend(Reference::parse(&concern.text));
    }
    found
}

/// Looks references up in some registers, and follows those inside records. Also says whether each text is personal.
async fn find(
    db: &Database,
    scope: &Scope<'_>,
    groups: &[&Group],
    mut wanted: Vec<Reference>,
    until: u64,
) -> sqlx::Result<Vec<(TextToSend, bool)>> {
    if wanted.is_empty() {
        return Ok(Vec::new());
    }
    let mut stored = HashMap::new();
    for group in groups {
        let query = sqlx::query_as(
            "SELECT hash, kind, CASE WHEN kind = 'record' THEN body ELSE '' END FROM private_texts \
             WHERE grp = $1 AND hidden = 0 AND kind IN ('text', 'record', 'file') AND at < $2",
        );
        let query = query.bind(group.address()).bind(until.cast_signed());
        let rows: Vec<(String, String, String)> = query.fetch_all(db.readers()).await?;
        for (hash, kind, record) in rows {
            stored.insert(hash, (*group, TextKind::parse(&kind), record));
        }
    }
    let mut seen = BTreeSet::new();
    let mut found = Vec::new();
    while let Some(reference) = wanted.pop() {
        let hash = reference.hex();
        let Some((group, kind, record)) = stored.get(&hash) else {
            continue;
        };
        if seen.insert(hash.clone()) && !is_payee_seat(record) && !names_payer(group, record) {
            wanted.extend(references_in(record));
            let text = TextToSend {
                register: group.address().to_owned(),
                place: scope.place(group),
                hash,
                kind: *kind,
            };
            found.push((text, is_personal(scope, *kind, record)));
        }
    }
    Ok(found)
}

/// Whether a text from the partner is one that its author can erase: a payee's name, or a concern about a decision.
fn is_personal(scope: &Scope<'_>, kind: TextKind, body: &str) -> bool {
    match kind {
        TextKind::Record => body.starts_with('"'),
        TextKind::Text => scope.proxy.side == LinkSide::Reviewed,
        TextKind::Name | TextKind::Reason | TextKind::File => false,
    }
}

/// Stores a partner's text. Returns `None` if it is refused, and otherwise the register from which the partner may
/// erase it again. That is empty for a text that belongs to the group's record, or that was here already.
pub(super) async fn store(
    db: &mut AnyConnection,
    scope: &Scope<'_>,
    key: &str,
    text: SharedText,
) -> sqlx::Result<Option<String>> {
    let kind = TextKind::parse(&text.kind);
    let hash = Reference::of(&text.salt, &text.body).hex();
    let is_valid = matches!(kind, TextKind::Text | TextKind::Record | TextKind::File)
        && key.strip_prefix(TEXT_KEY) == Some(hash.as_str())
        && is_whole_salt(&text.salt)
        && !text.body.contains('\0');
    let Some(register) = scope.writable(&text.group).filter(|_| is_valid) else {
        return Ok(None);
    };
    let query = sqlx::query("SELECT hash FROM private_texts WHERE grp = $1 AND hash = $2");
    let query = query.bind(&register).bind(&hash);
    if query.fetch_optional(&mut *db).await?.is_some() {
        return Ok(Some(String::new()));
    }
    let is_erasable = is_personal(scope, kind, &text.body);
    // The time decides what a former partner reads, so only the site that shares the group sets it.
    let at = match text.group {
        Place::Sender(_) => text.at.min(scope.chain.now.at),
        Place::Receiver(_) => scope.chain.now.at,
    };
    let private = PrivateText::received(kind, text.salt, text.body);
    add_texts(db, &register, &[private], at).await?;
    Ok(Some(if is_erasable { register } else { String::new() }))
}

/// The hash covers the salt and the text without a separator. With a salt of any length, a site could move the start of a
/// text into the salt, and show each partner another ending of it.
fn is_whole_salt(salt: &str) -> bool {
    salt.len() == SALT_LENGTH && salt.bytes().all(|byte| byte.is_ascii_graphic())
}

pub(super) async fn erase(db: &mut AnyConnection, register: &str, key: &str) -> sqlx::Result<()> {
    let hash = key.strip_prefix(TEXT_KEY).unwrap_or_default();
    let query = sqlx::query("DELETE FROM private_texts WHERE grp = $1 AND hash = $2");
    query.bind(register).bind(hash).execute(&mut *db).await?;
    add_texts(db, register, &[], 0).await
}
