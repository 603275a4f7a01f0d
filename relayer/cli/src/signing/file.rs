//! The JSON file that passes an order or a ballot from its signers to the account that submits it.

use std::fs;
use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cosmwasm_std::HexBinary;
use folkmoot_api::msg::{
    ExecuteMsg, OrderPlace, ProposalId, SeatId, SignedBallot, SignedOrder, WalletSignature,
};
use folkmoot_api::wallet::Wallet;
use folkmoot_rules::{BallotFields, CanonicalError, Choice};
use folkmoot_wallets::normalize_signature;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use thiserror::Error;

use crate::display::shell_word;
use crate::{CliError, input, parse};

const ABOUT: &str = "A Folkmoot order or ballot. A wallet signs to_sign: an Ethereum wallet typed_data \
(eth_signTypedData_v4) or text (personal_sign), a Cosmos wallet text (signArbitrary), a passkey challenge. Put what it \
answers into signatures, as {\"wallet\": …, \"signature\": …}, or use `folkmoot sign add`; check it with `folkmoot verify`; \
anybody may then carry it with `folkmoot carry`. docs/integrating/signing.md has the details.";

/// An order or a ballot, with the messages to sign and the signatures collected so far.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SignedFile {
    /// Instructions for a person who opens the file.
    #[serde(default)]
    about: String,
    pub chain: String,
    /// The group's address.
    pub group: String,
    pub group_name: String,
    /// The title of the proposal that the order or ballot is about. May be empty.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub title: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order: Option<Order>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ballot: Option<Ballot>,
    /// Whether the order is signed in the payment format, which lists payees and amounts.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub payment_format: bool,
    /// The messages for wallets to sign, derived from the fields above.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    to_sign: Option<Value>,
    /// The signatures, in whatever format the wallets returned.
    #[serde(default)]
    pub signatures: Vec<Signature>,
}

#[derive(Debug)]
pub enum Content {
    Order(Order),
    Ballot(Ballot),
}

/// A seat's action other than a vote, which anyone can submit once it is signed.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Order {
    /// The seat that acts.
    pub seat: SeatId,
    /// The message that the seat would otherwise send in a transaction.
    pub act: Box<ExecuteMsg>,
    /// The content hash of the proposal or notice that the action is about, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub content_hash: Option<HexBinary>,
    /// Prevents replays: of a seat's orders with the same number and expiry, only one counts.
    pub number: u64,
    /// The deadline for submitting the order, in Unix seconds.
    pub expires: u64,
}

/// A seat's vote, which anyone can submit once it is signed.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ballot {
    pub proposal: ProposalId,
    /// The content hash of the version that is voted on.
    pub content_hash: HexBinary,
    pub choice: Choice,
    /// The voter's reason, which is public.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub reason: String,
    /// 1 for the seat's first ballot, and one more for each change.
    pub revision: u32,
    /// The deadline for submitting the ballot, in Unix seconds.
    pub expires: u64,
}

/// A wallet and its signature, neither of which has been validated.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Signature {
    /// The wallet's address or key, either as a string or tagged with its kind as in the contract's messages.
    wallet: Value,
    /// Bytes in hexadecimal or base64, or the object that the wallet returned.
    signature: Value,
}

/// The message to sign, in the format for each kind of wallet.
#[derive(Debug, Clone)]
pub struct Signable {
    /// The EIP-712 digest of the typed data.
    pub digest: [u8; 32],
    /// The request for `eth_signTypedData_v4`.
    pub typed_data: Value,
    /// The text for every other signing method.
    pub text: String,
}

/// Why a file is invalid.
#[derive(Debug, Error)]
pub enum FileError {
    /// The file has neither an order nor a ballot, or has both.
    #[error("it must contain either `order` or `ballot`")]
    Kind,
    /// The message isn't allowed in an order.
    #[error(
        "a signed action can't contain {0}: it must be something that a member does, other than voting or sending coins"
    )]
    NotAnAct(String),
    /// The action has no canonical JSON form.
    #[error("invalid action: {0}")]
    Canonical(#[from] CanonicalError),
    /// The content hash has the wrong length.
    #[error("content_hash has {0} bytes, but must have 32")]
    ContentHash(usize),
    /// `to_sign` or the fields that it is derived from were edited.
    #[error(
        "to_sign is inconsistent with the rest of the file: create the file again with `folkmoot sign`"
    )]
    ToSign,
    /// A signer isn't a valid wallet.
    #[error("signature {place}: wallet {wallet} is not a wallet: {reason}")]
    Wallet {
        /// The signature's position, starting at 1.
        place: usize,
        wallet: String,
        reason: String,
    },
    /// A signature doesn't verify.
    #[error("signature {place}, of wallet {wallet}: {reason}")]
    Signature {
        /// The signature's position, starting at 1.
        place: usize,
        wallet: String,
        reason: String,
    },
    #[error("signature {place}: wallet {wallet} has already signed")]
    Twice {
        /// The signature's position, starting at 1.
        place: usize,
        wallet: String,
    },
    #[error("nobody has signed it yet")]
    Unsigned,
}

impl Signable {
    /// Returns the challenge for a passkey: the SHA-256 of the text, in base64url.
    pub fn challenge(&self) -> String {
        URL_SAFE_NO_PAD.encode(Sha256::digest(&self.text))
    }

    fn json(&self) -> Value {
        json!({ "text": self.text, "challenge": self.challenge(), "typed_data": self.typed_data })
    }
}

impl Signature {
    /// Converts a signature from the normalised form that the contract takes.
    pub fn from_signed(signed: &WalletSignature) -> Self {
        Self {
            wallet: json!(signed.wallet.key()),
            signature: json!(signed.signature.to_base64()),
        }
    }

    fn wallet(&self, place: usize) -> Result<Wallet, FileError> {
        let invalid_file = |reason: String| FileError::Wallet {
            place,
            wallet: self.wallet.to_string().chars().take(200).collect(),
            reason,
        };
        let key = match &self.wallet {
            Value::String(text) => text.clone(),
            kind => {
                let wallet: Wallet = serde_json::from_value(kind.clone())
                    .map_err(|error| invalid_file(error.to_string()))?;
                wallet.key().to_owned()
            }
        };
        parse::wallet(&key).map_err(|error| invalid_file(error.to_string()))
    }
}

impl SignedFile {
    /// Creates an unsigned file from the chain ID, the group's address and name, and the title of the subject.
    pub fn new(
        chain: &str,
        (group, group_name): (&str, String),
        title: String,
        content: Content,
    ) -> Self {
        let (order, ballot) = match content {
            Content::Order(order) => (Some(order), None),
            Content::Ballot(ballot) => (None, Some(ballot)),
        };
        Self {
            about: ABOUT.to_owned(),
            chain: chain.to_owned(),
            group: group.to_owned(),
            group_name,
            title,
            order,
            ballot,
            payment_format: false,
            to_sign: None,
            signatures: Vec::new(),
        }
    }

    /// Parses a file, without checking its signatures.
    pub fn read(path: &Path) -> Result<Self, CliError> {
        let text = input::read_exact(path)?;
        serde_json::from_slice(text.as_bytes())
            .map_err(|error| invalid_file(path, error.to_string()))
    }

    /// Writes the file, including `to_sign`.
    ///
    /// # Errors
    /// Fails if the write fails, the content can't be signed, or the file exists and `overwrite` is false.
    pub fn write(&self, path: &Path, overwrite: bool) -> Result<(), CliError> {
        if path.exists() && !overwrite {
            let path = path.display();
            return Err(CliError::refused(format!(
                "{path} already exists: choose another file, or add a signature to it with `folkmoot sign add {}`",
                shell_word(&path)
            )));
        }
        let signable = self
            .signable()
            .map_err(|error| invalid_file(path, error.to_string()))?;
        let whole = Self {
            to_sign: Some(signable.json()),
            ..self.clone()
        };
        let mut text = serde_json::to_string_pretty(&whole).map_err(CliError::Json)?;
        text.push('\n');
        fs::write(path, text).map_err(CliError::file(path))
    }

    /// Computes the messages for wallets to sign.
    ///
    /// # Errors
    /// Fails if the action isn't allowed in an order, or the file's fields are inconsistent.
    pub fn signable(&self) -> Result<Signable, FileError> {
        let signable = match (&self.order, &self.ballot) {
            (Some(order), None) => self.of_order(order)?,
            (None, Some(ballot)) => self.of_ballot(ballot)?,
            _ => return Err(FileError::Kind),
        };
        match &self.to_sign {
            Some(found) if *found != signable.json() => Err(FileError::ToSign),
            _ => Ok(signable),
        }
    }

    fn of_order(&self, order: &Order) -> Result<Signable, FileError> {
        if let Some(hash) = &order.content_hash
            && hash.len() != 32
        {
            return Err(FileError::ContentHash(hash.len()));
        }
        let signed = order.signed(Vec::new());
        let json = signed.act_json()?;
        let place = OrderPlace {
            chain: &self.chain,
            group: &self.group,
            group_name: &self.group_name,
            subject: &self.title,
        };
        let fields = signed.fields(&json, &place);
        let fields = fields.ok_or_else(|| FileError::NotAnAct(name_of(&order.act)))?;
        let payments = if self.payment_format {
            order.act.payments()
        } else {
            Vec::new()
        };
        Ok(Signable {
            digest: fields.eip712_digest_with(&payments),
            typed_data: fields.typed_data_with(&payments),
            text: fields.text_with(&payments),
        })
    }

    fn of_ballot(&self, ballot: &Ballot) -> Result<Signable, FileError> {
        let hash = &ballot.content_hash;
        let content_hash = hash.to_array();
        let fields = BallotFields {
            chain: &self.chain,
            group: &self.group,
            proposal: ballot.proposal,
            title: &self.title,
            content_hash: content_hash.map_err(|_| FileError::ContentHash(hash.len()))?,
            choice: ballot.choice.as_str(),
            reason: &ballot.reason,
            revision: ballot.revision,
            expires: ballot.expires,
        };
        Ok(Signable {
            digest: fields.eip712_digest(),
            typed_data: fields.typed_data(),
            text: fields.text(&self.group_name),
        })
    }

    /// Verifies the signatures, and returns them in the form that the contract takes.
    ///
    /// # Errors
    /// Fails if a signature is invalid or repeated, or there are none.
    pub fn verify_signatures(&self) -> Result<Vec<WalletSignature>, FileError> {
        let signable = self.signable()?;
        let mut checked: Vec<WalletSignature> = Vec::with_capacity(self.signatures.len());
        for (place, found) in (1..).zip(&self.signatures) {
            let wallet = found.wallet(place)?;
            let name = wallet.to_string();
            if checked.iter().any(|other| other.wallet == wallet) {
                return Err(FileError::Twice {
                    place,
                    wallet: name,
                });
            }
            let signed =
                normalize_signature(&wallet, &found.signature, &signable.digest, &signable.text);
            checked.push(signed.map_err(|error| FileError::Signature {
                place,
                wallet: name,
                reason: error.to_string(),
            })?);
        }
        if checked.is_empty() {
            return Err(FileError::Unsigned);
        }
        Ok(checked)
    }

    /// Describes the order or ballot in one line.
    pub fn words(&self) -> String {
        let what = match (&self.order, &self.ballot) {
            (Some(order), _) => {
                let words = order.act.ordered().map_or("act", |act| act.words);
                format!("seat {}: {words}", order.seat)
            }
            (_, Some(ballot)) => format!(
                "ballot on proposal {}: {}",
                ballot.proposal,
                ballot.choice.as_str()
            ),
            _ => "nothing".to_owned(),
        };
        if self.title.is_empty() {
            format!("{}, {what}", self.group_name)
        } else {
            format!("{}, {what} ({})", self.group_name, self.title)
        }
    }

    /// Returns the deadline for submission, in Unix seconds.
    pub fn expires(&self) -> u64 {
        let order = self.order.as_ref().map(|order| order.expires);
        let ballot = self.ballot.as_ref().map(|ballot| ballot.expires);
        order.or(ballot).unwrap_or_default()
    }
}

impl Order {
    /// Converts the order to the contract's format.
    pub fn signed(&self, signatures: Vec<WalletSignature>) -> SignedOrder {
        SignedOrder {
            seat: self.seat,
            act: self.act.clone(),
            content_hash: self.content_hash.clone(),
            number: self.number,
            expires: self.expires,
            signatures,
        }
    }
}

impl Ballot {
    /// Converts the ballot to the contract's format.
    pub fn signed(&self, signatures: Vec<WalletSignature>) -> SignedBallot {
        SignedBallot {
            choice: self.choice,
            reason: self.reason.clone(),
            revision: self.revision,
            expires: self.expires,
            signatures,
        }
    }
}

/// Returns the name that a message has in JSON.
pub fn name_of(message: &ExecuteMsg) -> String {
    let json = serde_json::to_value(message).unwrap_or_default();
    let name = json.as_object().and_then(|object| object.keys().next());
    name.cloned().unwrap_or_default()
}

/// Returns the error for a file that isn't a valid order or ballot.
pub fn invalid_file(path: &Path, reason: String) -> CliError {
    CliError::Content {
        path: path.to_owned(),
        what: "signed action or ballot",
        reason,
    }
}
