//! The body of `POST /api/v1/links/{id}/sync`. A request and its response have the same format.

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::Wallet;
use folkmoot_proxy::msg::Head;
use folkmoot_proxy::statement::{Signature, SignedStatement, hash};
use serde::{Deserialize, Serialize};

use super::attachments::{AttachmentPage, MAX_ATTACHMENT_BYTES};
use super::lenient;
use super::status::Backlog;

pub const VERSION: u32 = 1;
/// The release that this site announces to its partners.
pub const RELEASE: &str = env!("CARGO_PKG_VERSION");
/// The longest body of a request or response, in bytes.
pub const MAX_ENVELOPE_BYTES: usize = 1_000_000;
/// The most statements in one message, and the most probes.
pub(crate) const MAX_STATEMENTS: usize = 30;
/// The total size of the statements' texts in one message, in bytes. Escaping them twice can quadruple it.
pub const MAX_STATEMENT_BYTES: usize = 96_000;
/// How far a message's time may be from the receiver's clock, in seconds.
pub const MAX_TIME_DIFFERENCE: u64 = 86_400;
const MAX_CURSOR_BYTES: usize = 1_024;
const MAX_TEXT_BYTES: usize = 2_048;
const MAX_RELEASE_BYTES: usize = 64;
const MAX_SIGNATURES: usize = 16;

pub fn sync_path(link_id: &HexBinary) -> String {
    format!("/api/v1/links/{}/sync", link_id.to_hex())
}

/// Converts a signature for `folkmoot_wallets::check_text_signature`.
pub fn wallet_signature(signature: &Signature) -> WalletSignature {
    WalletSignature {
        wallet: Wallet::Cosmos(signature.signer.clone()),
        signature: signature.proof.clone(),
    }
}

/// The body of `POST /api/v1/links/{id}/revoke`.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Revocation {
    /// Of the text that [`revocation_text`](folkmoot_proxy::statement::revocation_text) returns.
    #[serde(deserialize_with = "lenient::signatures")]
    pub signatures: Vec<Signature>,
}

#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Envelope {
    /// A [`SyncMessage`] as JSON text, so that the signed bytes need no canonical form.
    pub message: String,
    /// The receiver ignores signers that it doesn't know, so a site can sign with old and new keys while it rotates them.
    #[serde(deserialize_with = "lenient::signatures")]
    pub signatures: Vec<Signature>,
}

/// One statement of a sequence.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Checkpoint {
    pub number: u64,
    pub hash: HexBinary,
}

/// Unknown fields are ignored, and every field after `accepted` may be missing.
#[derive(Serialize, Deserialize, Clone, Debug, Default, PartialEq, Eq)]
pub struct SyncMessage {
    pub version: u32,
    /// The receiver's proxy.
    pub to: String,
    /// The sender's clock, in Unix seconds.
    pub time: u64,
    /// The sender's current address, or an empty text if it has none.
    pub url: String,
    /// The end of the sender's own statements.
    pub sent: Head,
    /// The last of the receiver's statements that the sender accepted.
    pub accepted: Head,
    /// In a request: greater than in the sender's every earlier request on this link.
    #[serde(default)]
    pub sequence: u64,
    /// In a response: the hash of the request's `message`.
    #[serde(default)]
    pub reply_to: Option<HexBinary>,
    /// In a request: the receiver may hold it until there is news. In a response: the sender can't reach the receiver,
    /// which should therefore ask again at once.
    #[serde(default)]
    pub wait: bool,
    /// The sender has found a conflict in the receiver's statements.
    #[serde(default)]
    pub halted: bool,
    /// Why the sender didn't accept the receiver's next statement.
    #[serde(default)]
    pub refusal: Option<String>,
    #[serde(default, deserialize_with = "lenient::statements")]
    pub statements: Vec<SignedStatement>,
    /// Consecutive statements of the sender, in order. It sends these if `accepted` isn't in its history, as after a restore.
    #[serde(default)]
    pub probes: Vec<Checkpoint>,
    /// The last of the receiver's probes that the sender has.
    #[serde(default)]
    pub held: Option<Checkpoint>,
    /// The first of the receiver's probes that the sender lacks.
    #[serde(default)]
    pub missing: Option<Checkpoint>,
    /// False if the sender has no use for attachments.
    #[serde(default)]
    pub takes_attachments: bool,
    /// The cursor of the last page of attachments that the sender stored.
    #[serde(default)]
    pub cursor: Option<String>,
    #[serde(default)]
    pub attachments: Option<AttachmentPage>,
    /// The sender's release. Release 0.1.1 sends none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub release: Option<String>,
    /// The receiver's attachments that the sender's members can't see.
    #[serde(default, skip_serializing_if = "Backlog::is_empty")]
    pub backlog: Backlog,
}

impl Envelope {
    /// Parses a body and its message, and checks the version and the limits. It checks no signature.
    pub fn parse(body: &[u8]) -> Result<(Self, SyncMessage), String> {
        #[derive(Deserialize)]
        struct Versioned {
            version: u32,
        }
        let unreadable = |error: serde_json::Error| {
            // The error can quote the whole input.
            let reason: String = error.to_string().chars().take(200).collect();
            format!("the message can't be read: {reason}")
        };
        check_limit("bytes in a body", body.len(), MAX_ENVELOPE_BYTES)?;
        let envelope: Self = serde_json::from_slice(body).map_err(unreadable)?;
        check_limit("signatures", envelope.signatures.len(), MAX_SIGNATURES)?;
        let Versioned { version } =
            serde_json::from_slice(envelope.message.as_bytes()).map_err(unreadable)?;
        if version != VERSION {
            return Err(format!(
                "this site speaks version {VERSION} of the protocol, not {version}"
            ));
        }
        let message: SyncMessage =
            serde_json::from_slice(envelope.message.as_bytes()).map_err(unreadable)?;
        message.check_limits()?;
        Ok((envelope, message))
    }

    /// Returns the text that the sender's accounts sign with ADR-036. `from` is the proxy on the sender's chain.
    pub fn signed_text(&self, link_id: &HexBinary, from: &str) -> String {
        format!(
            "Folkmoot sync {}\non link {}\nfrom {from}",
            self.hash().to_hex(),
            link_id.to_hex(),
        )
    }

    /// Returns the SHA-256 hash of `message`.
    pub fn hash(&self) -> HexBinary {
        hash(&self.message)
    }
}

impl SyncMessage {
    fn check_limits(&self) -> Result<(), String> {
        check_limit("statements", self.statements.len(), MAX_STATEMENTS)?;
        check_limit("probes", self.probes.len(), MAX_STATEMENTS)?;
        let texts = self.statements.iter().map(|signed| signed.statement.len());
        check_limit("bytes of statements", texts.sum(), MAX_STATEMENT_BYTES)?;
        for text in [&self.to, &self.url].into_iter().chain(&self.refusal) {
            check_limit("bytes in a text", text.len(), MAX_TEXT_BYTES)?;
        }
        let checkpoints = self.probes.iter().chain(&self.held).chain(&self.missing);
        let heads = self.sent.hash.iter().chain(&self.accepted.hash);
        for hash in checkpoints.map(|checkpoint| &checkpoint.hash).chain(heads) {
            check_limit("bytes in a hash", hash.len(), 32)?;
        }
        if let Some(release) = &self.release {
            check_limit("bytes in a release", release.len(), MAX_RELEASE_BYTES)?;
        }
        if let Some(cursor) = &self.cursor {
            check_limit("bytes in a cursor", cursor.len(), MAX_CURSOR_BYTES)?;
        }
        self.attachments
            .as_ref()
            .map_or(Ok(()), AttachmentPage::check_limits)
    }
}

impl AttachmentPage {
    /// Checks the size of the page and of its cursor.
    pub fn check_limits(&self) -> Result<(), String> {
        let json = serde_json::to_vec(self).map_err(|error| error.to_string())?;
        check_limit("bytes of attachments", json.len(), MAX_ATTACHMENT_BYTES)?;
        check_limit("bytes in a cursor", self.cursor.len(), MAX_CURSOR_BYTES)
    }
}

fn check_limit(what: &str, found: usize, limit: usize) -> Result<(), String> {
    if found <= limit {
        Ok(())
    } else {
        Err(format!("at most {limit} {what} are allowed, not {found}"))
    }
}
