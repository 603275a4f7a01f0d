//! The short code that a member reads to their guardians. It stands for a new passkey, and says nothing about who made it.

use axum::http::StatusCode;
use folkmoot_api::limits::OFFER_SECONDS;
use folkmoot_api::wallet::Wallet;
use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::site::token::Expiring;

/// Crockford's base 32, which has no letters that look or sound like digits.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/// Twelve characters are 60 bits of the key's hash. Finding another key with the same code would take 2^60 tries.
const LENGTH: usize = 12;
/// The most codes that one network address can have at a time.
const MAX_PER_CLIENT: i64 = 10;

#[derive(Serialize, Deserialize)]
struct NewKey(Wallet);

impl Expiring for NewKey {
    const KIND: &'static str = "recovery-request";
    const LIFETIME: Seconds = Seconds(OFFER_SECONDS);
}

/// Returns a key's code, such as `7KQ2-M9XD-04TB`.
pub fn short_code(wallet: &Wallet) -> String {
    code_of(&wallet.key().to_ascii_lowercase())
}

/// Returns the start of a text's hash, in characters that are easy to type.
pub(crate) fn code_of(text: &str) -> String {
    let hash = Sha256::digest(text);
    let characters = hash
        .iter()
        .take(LENGTH)
        .map(|byte| ALPHABET[usize::from(byte % 32)]);
    let characters: Vec<u8> = characters.collect();
    characters
        .chunks(4)
        .map(String::from_utf8_lossy)
        .collect::<Vec<_>>()
        .join("-")
}

/// Reads a code as somebody who heard it would type it.
pub fn normalised(typed: &str) -> String {
    let characters = typed.chars().filter(char::is_ascii_alphanumeric);
    let characters = characters.map(|character| match character.to_ascii_uppercase() {
        'O' => '0',
        'I' | 'L' => '1',
        other => other,
    });
    characters.collect()
}

/// Whether a key's code is among those that somebody typed.
pub(crate) fn has_code_of(typed: &str, wallet: &Wallet) -> bool {
    normalised(typed).contains(&normalised(&short_code(wallet)))
}

/// Lets guardians find a key by its code for a week.
pub(super) async fn publish(req: &RequestContext, wallet: &Wallet) -> Result<(), Refusal> {
    let (tokens, now) = (&req.site.tokens, req.clock());
    if tokens.count_from::<NewKey>(req.from, now).await? >= MAX_PER_CLIENT {
        return Err(Refusal::new(
            StatusCode::TOO_MANY_REQUESTS,
            "too-many-recovery-requests",
        ));
    }
    let code = normalised(&short_code(wallet));
    tokens
        .put_as(&code, &NewKey(wallet.clone()), req.from, now)
        .await
}

/// Returns the key that has this code. The code is computed again, so that a changed database can't substitute a key.
pub(crate) async fn find(req: &RequestContext, typed: &str) -> Result<Option<Wallet>, Refusal> {
    let code = normalised(typed);
    let found: Option<NewKey> = req.site.tokens.get(&code, req.clock()).await?;
    Ok(found
        .map(|key| key.0)
        .filter(|wallet| normalised(&short_code(wallet)) == code))
}
