//! Parses the request body of submitted ballots.

use cosmwasm_std::Binary;
use folkmoot_api::error::BallotError;
use folkmoot_api::limits::MAX_BATCH;
use folkmoot_api::msg::{SignedBallot, WalletSignature};
use folkmoot_api::wallet::Wallet;
use folkmoot_detail::{Detail, detail};
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_rules::{Choice, ethereum_account};
use folkmoot_wallets::{passkey, unchecked_proof};
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Map, Value};

use crate::intake::batch::Batch;
use crate::intake::json::parse_json;
use crate::intake::signatures;

/// The length of a passkey's compressed public key in hexadecimal.
const PASSKEY_DIGITS: usize = 66;

/// A signed ballot, with one wallet's signature or a list of signatures.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Ballot")]
pub struct Written {
    choice: Choice,
    #[serde(default)]
    reason: String,
    revision: u32,
    expires: u64,
    wallet: Option<WrittenWallet>,
    /// The wallet's response: bytes in hexadecimal, or the object that a Cosmos wallet or a passkey returns.
    signature: Option<Answer>,
    /// Instead of `wallet` and `signature`.
    #[serde(default)]
    signatures: Vec<Listed>,
}

/// One of several signatures of a ballot.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "BallotSignature")]
struct Listed {
    wallet: WrittenWallet,
    /// Bytes in base64, bytes in hexadecimal after `0x`, or the object that a Cosmos wallet or a passkey returns.
    signature: Answer,
}

#[derive(Deserialize, JsonSchema)]
#[serde(
    untagged,
    expecting = "a signature as a string, or a wallet's answer as an object"
)]
#[schemars(rename = "WalletAnswer")]
enum Answer {
    Encoded(String),
    Object(Map<String, Value>),
}

/// A wallet, as an address alone or tagged with its kind as in the contract.
#[derive(Deserialize, JsonSchema)]
#[serde(untagged)]
pub(in crate::intake) enum WrittenWallet {
    Address(String),
    Kind(Wallet),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct List {
    ballots: Vec<Value>,
}

/// One ballot, or a batch.
#[derive(JsonSchema)]
#[serde(untagged)]
#[expect(
    missing_docs,
    reason = "comments would be copied into the OpenAPI document"
)]
pub enum Ballots {
    One(Written),
    Several {
        #[schemars(length(min = 1, max = "MOST"))]
        ballots: Vec<Written>,
    },
}

/// The batch limit as a `u32`, which schemas need.
const MOST: u32 = MAX_BATCH as u32;

/// Parses a request body in the form of [`Ballots`].
pub fn parse_ballots(bytes: &[u8]) -> Result<Batch<'_, SignedBallot>, Problem> {
    let body: Value =
        parse_json(bytes).map_err(|error| Problem::malformed(detail!("body-not-json", error)))?;
    if body.get("ballots").is_none() {
        return Ok(Batch::single(bytes, ballot(&body)));
    }
    let batch: List = serde_json::from_value(body)
        .map_err(|error| Problem::malformed(detail!("body-not-ballots", error)))?;
    let found = batch.ballots.len();
    if found == 0 || found > MAX_BATCH {
        let detail = Detail::of_contract(&BallotError::Batch {
            limit: MAX_BATCH,
            found,
        });
        return Err(Problem::new(Code::BatchSize, detail)
            .with("limit", MAX_BATCH)
            .with("found", found));
    }
    Ok(Batch::list(bytes, batch.ballots.iter().map(ballot)))
}

fn ballot(value: &Value) -> Result<SignedBallot, Problem> {
    to_ballot(Deserialize::deserialize(value).map_err(unreadable)?)
}

/// Gives a ballot from this process the same checks as one from a request body.
pub(super) fn from_typed(ballot: SignedBallot) -> Result<SignedBallot, Problem> {
    let signatures = ballot.signatures.into_iter().map(|one| Listed {
        wallet: WrittenWallet::Kind(one.wallet),
        signature: Answer::Encoded(one.signature.to_base64()),
    });
    to_ballot(Written {
        choice: ballot.choice,
        reason: ballot.reason,
        revision: ballot.revision,
        expires: ballot.expires,
        wallet: None,
        signature: None,
        signatures: signatures.collect(),
    })
}

fn to_ballot(written: Written) -> Result<SignedBallot, Problem> {
    signatures::check_limit(written.signatures.len())?;
    let signatures = match (written.wallet, written.signature) {
        (None, None) if !written.signatures.is_empty() => {
            let all = written.signatures.into_iter();
            all.map(|one| signature(one.wallet, one.signature, from_base64))
                .collect::<Result<_, Problem>>()?
        }
        (Some(wallet), Some(answer)) if written.signatures.is_empty() => {
            vec![signature(wallet, answer, from_hex)?]
        }
        _ => {
            let reason = "it has either wallet and signature, or a list of signatures";
            return Err(unreadable(reason));
        }
    };
    Ok(SignedBallot {
        choice: written.choice,
        reason: written.reason,
        revision: written.revision,
        expires: written.expires,
        signatures,
    })
}

fn unreadable(reason: impl Into<Detail>) -> Problem {
    let reason: Detail = reason.into();
    Problem::malformed(detail!("ballot-unreadable", reason))
}

fn signature(
    wallet: WrittenWallet,
    answer: Answer,
    decode: fn(&str) -> Result<Vec<u8>, Problem>,
) -> Result<WalletSignature, Problem> {
    let wallet = match wallet {
        WrittenWallet::Address(text) => wallet_of(text),
        WrittenWallet::Kind(wallet) => checked(wallet),
    };
    let (bytes, wallet) = match answer {
        Answer::Encoded(text) => (decode(&text)?, wallet?),
        Answer::Object(fields) => {
            let wallet = wallet?;
            let bytes = unchecked_proof(&wallet, &fields.into());
            (bytes.map_err(|error| unreadable(error.detail()))?, wallet)
        }
    };
    let signature = bytes.into();
    Ok(WalletSignature { wallet, signature })
}

fn from_hex(text: &str) -> Result<Vec<u8>, Problem> {
    let digits = text.strip_prefix("0x").unwrap_or(text);
    hex::decode(digits).map_err(|_| unreadable(detail!("signature-not-hexadecimal")))
}

/// An Ethereum wallet's `0x…` is often valid base64 too, so hexadecimal is tried first.
fn from_base64(text: &str) -> Result<Vec<u8>, Problem> {
    match text.strip_prefix("0x").map(hex::decode) {
        Some(Ok(bytes)) => Ok(bytes),
        _ => Binary::from_base64(text)
            .map(Into::into)
            .map_err(unreadable),
    }
}

/// Infers a wallet's kind from the form of its address.
///
/// # Errors
/// The Ethereum address is malformed or mistyped, or the passkey's key is invalid.
pub(in crate::intake) fn wallet_of(text: String) -> Result<Wallet, Problem> {
    let is_key = text.len() == PASSKEY_DIGITS && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    if text.starts_with("0x") || text.starts_with("0X") {
        checked(Wallet::Ethereum(text))
    } else if is_key {
        checked(Wallet::Passkey(text))
    } else {
        Ok(Wallet::Cosmos(text))
    }
}

/// Validates a wallet and returns its canonical form.
fn checked(wallet: Wallet) -> Result<Wallet, Problem> {
    let wrong = |reason: Detail| {
        Problem::malformed(detail!("wallet-invalid", wallet = wallet.key(), reason))
    };
    match &wallet {
        Wallet::Ethereum(text) => ethereum_account(&text.replacen("0X", "0x", 1))
            .map(Wallet::Ethereum)
            .map_err(|error| wrong(Detail::of_contract(&error))),
        Wallet::Passkey(text) => passkey(text).map_err(|error| wrong(error.detail())),
        Wallet::Cosmos(_) => Ok(wallet),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_forms_of_a_ballot_are_equal() {
        let short =
            br#"{"wallet":"0X5AAEB6053F3E94C9B9A09F33669435E7EF1BEAED","choice":"yes","revision":1,"expires":5,"signature":"0x0102"}"#;
        let long = br#"{"choice":"yes","reason":"","revision":1,"expires":5,
            "signatures":[{"wallet":{"ethereum":"0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed"},"signature":"AQI="}]}"#;
        let [short, long] = [&short[..], &long[..]].map(|body| {
            let mut batch = parse_ballots(body).unwrap();
            assert!(batch.is_single);
            batch.entries.remove(0).unwrap()
        });
        assert_eq!(short, long);
    }

    #[test]
    fn a_malformed_ballot_names_its_fault() {
        for (body, part) in [
            ("", "not JSON"),
            ("[]", "can't be read"),
            (r#"{"ballots":7}"#, "not a batch"),
            (r#"{"ballots":[]}"#, "1 to 100 ballots, not 0"),
            (
                r#"{"choice":"maybe","revision":1,"expires":5}"#,
                "unknown variant",
            ),
            (
                r#"{"choice":"yes","revision":-1,"expires":5}"#,
                "invalid value",
            ),
            (
                r#"{"choice":"yes","revision":1,"expires":5}"#,
                "either wallet",
            ),
            (
                r#"{"choice":"yes","revision":1,"expires":5,"wallet":"0x1","signature":"zz"}"#,
                "not hexadecimal",
            ),
            (
                r#"{"choice":"yes","revision":1,"expires":5,"wallet":"0x1","signature":"00"}"#,
                "0x and 40 hex digits",
            ),
            (
                r#"{"choice":"yes","revision":1,"expires":5,"wallet":"0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAeD","signature":"00"}"#,
                "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed",
            ),
            (
                r#"{"choice":"yes","revision":1,"expires":5,
                "signatures":[{"wallet":{"ethereum":"0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAeD"},"signature":"AQI="}]}"#,
                "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed",
            ),
            (
                &format!(
                    r#"{{"choice":"yes","revision":1,"expires":5,"wallet":"02{}","signature":"00"}}"#,
                    "f".repeat(64)
                ),
                "not a point of P-256",
            ),
            (
                r#"{"choice":"yes","revision":1,"expires":5,"wallet":"0x1","signature":"00","chain":"x"}"#,
                "unknown field",
            ),
        ] {
            let problem = parse_ballots(body.as_bytes())
                .and_then(|mut batch| batch.entries.remove(0))
                .expect_err(body);
            let text = serde_json::to_string(&problem).unwrap();
            assert!(text.contains(part), "{body}: {text}");
        }
    }
}
