//! A member's data in short-lived values: signing requests, unsent forms, planned groups and sessions.

use std::collections::BTreeMap;

use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::Wallet;
use serde::Deserialize;
use serde_json::Value;
use sqlx::AnyConnection;

use super::subject::Subject;
use super::types::{OwnSession, rfc3339};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::governance::founding::Planned;

type Fields = BTreeMap<String, String>;

/// The parts of a stored signing request that say whose it is, and what was typed.
#[derive(Deserialize)]
struct SigningRequest {
    group: String,
    wallets: Vec<Wallet>,
    signatures: Vec<WalletSignature>,
    submission: Form,
    /// Has the summary that the signer is shown, which names members where the form has their numbers.
    kind: Value,
}

#[derive(Deserialize)]
struct Form {
    /// Identifies the browser that posted an unsent form.
    #[serde(default)]
    browser: String,
    /// The key that was signed in there, if any.
    #[serde(default)]
    wallet: String,
    values: Fields,
}

impl SigningRequest {
    fn is_of(&self, subject: Subject<'_>) -> bool {
        let keys = subject.keys();
        let signed = self.signatures.iter().map(|signature| &signature.wallet);
        let mut signers = self.wallets.iter().chain(signed);
        signers.any(|wallet| keys.contains(&wallet.key()))
    }

    fn mentions(&self, words: &str) -> bool {
        self.submission.mentions(words) || json_has_words(&self.kind, words)
    }
}

/// Returns the ID and the JSON of each value of a kind that contains a text.
async fn values(
    db: &Database,
    kind: &str,
    containing: &str,
) -> sqlx::Result<Vec<(String, String)>> {
    sqlx::query_as(
        "SELECT id, body FROM tokens WHERE kind = $1 AND body LIKE $2 ORDER BY started_at",
    )
    .bind(kind)
    .bind(format!("%{containing}%"))
    .fetch_all(db.readers())
    .await
}

/// Returns the signing requests of all the group's members, with their IDs.
async fn signing_requests(
    db: &Database,
    group: &str,
) -> sqlx::Result<Vec<(String, SigningRequest)>> {
    let mut requests = Vec::new();
    for (id, body) in values(db, "signing", group).await? {
        if let Ok(request) = serde_json::from_slice::<SigningRequest>(body.as_bytes())
            && request.group == group
        {
            requests.push((id, request));
        }
    }
    Ok(requests)
}

/// Returns what the member typed for their own signing requests.
pub(super) async fn signed_forms(db: &Database, subject: Subject<'_>) -> sqlx::Result<Vec<Fields>> {
    let requests = signing_requests(db, subject.address()).await?.into_iter();
    let own = requests.filter(|(_, request)| request.is_of(subject));
    Ok(own.map(|(_, request)| request.submission.values).collect())
}

/// Returns the IDs of the member's own signing requests.
pub(super) async fn own_requests(db: &Database, subject: Subject<'_>) -> sqlx::Result<Vec<String>> {
    let requests = signing_requests(db, subject.address()).await?.into_iter();
    let own = requests.filter(|(_, request)| request.is_of(subject));
    Ok(own.map(|(id, _)| id).collect())
}

pub(super) async fn sessions(cx: Context<'_>, wallet: &str) -> sqlx::Result<Vec<OwnSession>> {
    let mut sessions = Vec::new();
    for (_, body) in values(cx.db, "session", wallet).await? {
        let session: Value = serde_json::from_slice(body.as_bytes()).unwrap_or_default();
        let device = &session["device"];
        if device["wallet"] == wallet {
            sessions.push(OwnSession {
                signed_in: rfc3339(device["signed_in_at"].as_u64().unwrap_or_default()),
                device: device["agent"].clone(),
            });
        }
    }
    Ok(sessions)
}

/// Returns the IDs of the values that are the member's, or that contain one of their names or their email address.
/// Another member whose unsigned request names them has to prepare it again.
pub(super) async fn to_erase(
    db: &Database,
    subject: Subject<'_>,
    names: &[String],
    email: &str,
    browser: Option<&str>,
) -> sqlx::Result<Vec<String>> {
    let mut ids = Vec::new();
    for (id, request) in signing_requests(db, subject.address()).await? {
        let is_named = names.iter().any(|name| request.mentions(name));
        if request.is_of(subject) || is_named || request.mentions(email) {
            ids.push(id);
        }
    }
    // These may be for any group, so a name alone could be somebody else's.
    for (id, body) in values(db, "unsent", "").await? {
        if let Ok(form) = serde_json::from_slice::<Form>(body.as_bytes())
            && (Some(form.browser.as_str()) == browser
                || subject.keys().contains(&form.wallet.as_str())
                || form.mentions(email))
        {
            ids.push(id);
        }
    }
    ids.extend(plans(db, subject.address()).await?);
    Ok(ids)
}

/// Returns the IDs of the plans from which a group was created.
async fn plans(db: &Database, group: &str) -> sqlx::Result<Vec<String>> {
    let mut ids = Vec::new();
    for (id, body) in values(db, "planned-group", "").await? {
        if let Ok(planned) = serde_json::from_slice::<Planned>(body.as_bytes())
            && planned.address().is_ok_and(|address| address == group)
        {
            ids.push(id);
        }
    }
    Ok(ids)
}

/// Returns the IDs of all values that can have a group's names or texts.
pub(crate) async fn of_group(db: &Database, group: &str) -> sqlx::Result<Vec<String>> {
    let mut ids = plans(db, group).await?;
    let requests = signing_requests(db, group).await?;
    ids.extend(requests.into_iter().map(|(id, _)| id));
    let unsent = values(db, "unsent", group).await?;
    ids.extend(unsent.into_iter().map(|(id, _)| id));
    Ok(ids)
}

impl Form {
    fn mentions(&self, words: &str) -> bool {
        self.values.values().any(|value| has_words(value, words))
    }
}

fn json_has_words(json: &Value, words: &str) -> bool {
    match json {
        Value::String(text) => has_words(text, words),
        Value::Array(items) => items.iter().any(|item| json_has_words(item, words)),
        Value::Object(fields) => fields.values().any(|field| json_has_words(field, words)),
        Value::Null | Value::Bool(_) | Value::Number(_) => false,
    }
}

/// Whether a text has some words in any case, and not only as part of longer words.
fn has_words(text: &str, words: &str) -> bool {
    let text = text.to_lowercase();
    let words = words.to_lowercase();
    !words.is_empty()
        && text.match_indices(&words).any(|(start, _)| {
            !text[..start].ends_with(char::is_alphanumeric)
                && !text[start + words.len()..].starts_with(char::is_alphanumeric)
        })
}

pub(crate) async fn erase(db: &mut AnyConnection, ids: &[String]) -> sqlx::Result<()> {
    for id in ids {
        let delete = sqlx::query("DELETE FROM tokens WHERE id = $1").bind(id);
        delete.execute(&mut *db).await?;
    }
    Ok(())
}
