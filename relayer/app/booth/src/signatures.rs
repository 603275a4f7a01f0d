//! Rebuilds the order that cast a secret ballot, and verifies its signatures.

use cosmwasm_std::Binary;
use folkmoot_api::ballot_box::{Request, SecretQuestion};
use folkmoot_api::limits::MAX_WALLETS;
use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::{compact, signer};
use folkmoot_rules::wallet_formats::MAX_DETAILS;
use folkmoot_rules::{OrderFields, Proof, check_proof};
use sha2::{Digest, Sha256};

use crate::curves::PortableCurves;
use crate::member::is_same_wallet;
use crate::record::{Evidence, Record, RecordedBallot};

/// Checks that the named wallets signed the ballot, but not whom they belong to.
pub(crate) fn check(
    record: &Record,
    asked: &SecretQuestion,
    cast: &RecordedBallot,
    evidence: &Evidence,
    ballot: Binary,
) -> Result<(), String> {
    let (proposal, seat, revision) = (asked.proposal, cast.seat, cast.revision);
    // `SignedOrder::act_json` gives the same text, but would add an encoder for every message to the browser's download.
    let act = format!(
        r#"{{"ballot_box":{{"proposal":{proposal},"request":{{"secret_vote":{{"ballot":"{ballot}","revision":{revision},"seat":{seat}}}}}}}}}"#
    );
    let content_hash = asked.content_hash.as_slice().try_into();
    let fields = OrderFields {
        chain: &asked.chain,
        group: &asked.group,
        group_name: &record.group_name,
        seat: cast.cast_by,
        act: Request::SecretVote {
            seat,
            revision,
            ballot,
        }
        .words(),
        details: if act.len() > MAX_DETAILS { "" } else { &act },
        subject: &record.title,
        content_hash: content_hash.map_err(|_| "the content hash must have 32 bytes")?,
        act_hash: Sha256::digest(&act).into(),
        number: evidence
            .number
            .parse()
            .map_err(|_| "its nonce must be a 64-bit number")?,
        expires: evidence.expires,
    };
    let chain = record.chain.as_str();
    match check_all(&fields, &evidence.signatures) {
        Err(_) if chain != asked.chain => check_all(
            &OrderFields { chain, ..fields },
            &evidence.signatures,
        )
        .map_err(|reason| {
            format!(
                "{reason} on chain {}, where voting began, or on {chain}, where the group is now",
                asked.chain
            )
        }),
        verdict => verdict,
    }
}

fn check_all(fields: &OrderFields, signatures: &[WalletSignature]) -> Result<(), String> {
    if !(1..=MAX_WALLETS).contains(&signatures.len()) {
        return Err(format!(
            "it needs 1 to {MAX_WALLETS} signatures, but has {}",
            signatures.len()
        ));
    }
    let (typed, text) = (fields.eip712_digest(), fields.text());
    for (index, signed) in signatures.iter().enumerate() {
        if signatures[..index]
            .iter()
            .any(|other| is_same_wallet(&other.wallet, &signed.wallet))
        {
            return Err("a wallet signed it twice".into());
        }
        let key = signed.wallet.key().to_ascii_lowercase();
        let bytes = compact(&key);
        let signer = signer(&signed.wallet, &key, &bytes).ok_or("it names a malformed wallet")?;
        Proof::parse(&signer, &signed.signature)
            .and_then(|proof| check_proof(&PortableCurves, &signer, &proof, &typed, &text))
            .map_err(|_| format!("wallet {key} did not sign it"))?;
    }
    Ok(())
}
