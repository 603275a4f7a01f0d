//! Test vectors of the link ID, the fingerprint, statements and signatures, for authors of other implementations.

use cosmwasm_std::{HexBinary, StdError};
use folkmoot_api::msg::{ExecuteMsg, Handshake, LinkSide, ProposalId, SignalSpec};
use folkmoot_rules::wallet_formats::adr036_proof;
use folkmoot_rules::{Seconds, Signal, UpstreamBallot, adr036_sign_bytes};
use k256::ecdsa::SigningKey;
use k256::ecdsa::signature::Signer;
use ripemd::Ripemd160;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::error::ProxyError;
use crate::statement::{
    Answer, Body, Profile, Refusal, Signature, SignedStatement, Statement, hash, revocation_text,
};
use crate::terms::{LinkKind, Party, Terms, fingerprint};

/// A key whose secret is the SHA-256 hash of a name, so it is only fit for tests.
#[derive(Clone)]
pub struct TestKey {
    key: SigningKey,
    pub address: String,
}

impl TestKey {
    pub fn new(name: &str) -> Result<Self, ProxyError> {
        let key = SigningKey::from_slice(&Sha256::digest(name)).map_err(StdError::msg)?;
        let public_key = key.verifying_key().to_sec1_bytes();
        let address = address(&Ripemd160::digest(Sha256::digest(public_key)))?;
        Ok(Self { key, address })
    }

    pub fn sign(&self, text: &str) -> Signature {
        let signature: k256::ecdsa::Signature = self
            .key
            .sign(&adr036_sign_bytes(&self.address, text.as_bytes()));
        let public_key = self.key.verifying_key().to_sec1_bytes();
        Signature {
            signer: self.address.clone(),
            proof: adr036_proof(&public_key, &signature.to_bytes()).into(),
        }
    }
}

fn address(bytes: &[u8]) -> Result<String, ProxyError> {
    let prefix = bech32::Hrp::parse_unchecked("wasm");
    Ok(bech32::encode::<bech32::Bech32>(prefix, bytes).map_err(StdError::msg)?)
}

fn party(name: &str) -> Result<Party, ProxyError> {
    Ok(Party {
        name: name.into(),
        url: format!("https://{name}.example"),
        chain_id: format!("{name}-1"),
        group: address(&hash(&format!("{name} group")))?,
        proxy: address(&hash(&format!("{name} proxy")))?,
        accounts: vec![TestKey::new(name)?.address],
        threshold: 1,
    })
}

/// Returns the farm's first statements, each with the hash that it replies to.
fn bodies(terms: &Terms) -> Vec<(Option<HexBinary>, Body)> {
    let question = Some(hash("a question"));
    let offer = Handshake {
        sender: LinkSide::Below,
        period: terms.period,
        members: 12,
    };
    let profile = Profile {
        name: terms.lower.name.clone(),
        members: 12,
        lead_time: terms.period,
        accounts: terms.lower.accounts.clone(),
        can_decide: true,
        documents: Vec::new(),
        books: None,
    };
    let vote = SignalSpec {
        proposal: ProposalId(7),
        version: 1,
        fallback: false,
        mirror: ProposalId(3),
        ballot: UpstreamBallot::Signal(Signal::Yes),
        by_group_account: true,
    };
    vec![
        (None, Body::Message(Box::new(ExecuteMsg::Link(offer)))),
        (None, Body::Profile(Box::new(profile))),
        (question.clone(), Body::Result(Answer::Done {})),
        (
            question,
            Body::Message(Box::new(ExecuteMsg::CountSignal(vote))),
        ),
        (
            Some(hash("another question")),
            Body::Result(Answer::refused(Refusal::Quota)),
        ),
    ]
}

/// Builds the content of `schema/vectors/statements.json`.
pub fn generate() -> Result<Value, ProxyError> {
    let terms = Terms {
        kind: LinkKind::Membership,
        upper: party("market")?,
        lower: party("farm")?,
        period: Seconds::days(3),
        max_members: 50,
        documents: Vec::new(),
    };
    let link_id = terms.link_id()?;
    let key = TestKey::new("farm")?;
    let mut previous = None;
    let mut statements = Vec::new();
    for (number, (reply_to, body)) in (1..).zip(bodies(&terms)) {
        let statement = Statement {
            number,
            previous,
            time: 1_800_000_000,
            height: 100,
            reply_to,
            body,
        };
        let mut signed = SignedStatement {
            statement: serde_json::to_string(&statement)?,
            epoch: 0,
            block_hash: hash("a block"),
            signatures: Vec::new(),
        };
        let text = signed.signed_text(&link_id, &terms.lower.proxy);
        signed.signatures.push(key.sign(&text));
        previous = Some(hash(&signed.statement));
        statements.push(json!({ "hash": previous, "signed_text": text, "deliver": signed }));
    }
    let revocation = revocation_text(&link_id, &terms.lower.proxy);
    Ok(json!({
        "secret_key": hash("farm"),
        "terms": terms,
        "link_id": link_id,
        "fingerprint": fingerprint(&link_id),
        "statements": statements,
        "revocation": { "signed_text": revocation, "signature": key.sign(&revocation) },
    }))
}
