//! The data that a wallet signs for an order, which is an action other than a vote. These formats must never change.

use crate::numbers::SeatId;
use serde_json::{Value, json};
use sha3::{Digest as _, Keccak256};

use super::{Lines, digest, keccak, prefixed_hex, typed_request, word};

/// The EIP-712 type of an order.
pub const ORDER_TYPE: &str = "Order(string chain,string group,string groupName,uint32 seat,string act,string details,\
string subject,bytes32 contentHash,bytes32 actHash,uint64 number,uint64 expires)";

/// The EIP-712 type of an order that lists its payments, which are separated by line feeds.
pub const PAYMENT_ORDER_TYPE: &str = "PaymentOrder(string pay,string chain,string group,string groupName,uint32 seat,\
string act,string details,string subject,bytes32 contentHash,bytes32 actHash,uint64 number,uint64 expires)";

/// A message's canonical JSON is signed in full up to this many bytes. Above that, only its hash is signed.
pub const MAX_DETAILS: usize = 600;

/// The signed fields of an order. They bind it to one chain, group, seat, message, content, nonce and expiry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OrderFields<'a> {
    /// The ID of the only chain on which the order is valid.
    pub chain: &'a str,
    /// The group's bech32 address.
    pub group: &'a str,
    /// The group's name, for the signer to read.
    pub group_name: &'a str,
    /// The seat on whose behalf the message runs.
    pub seat: SeatId,
    /// A fixed phrase that describes the message, such as "open a proposal".
    pub act: &'a str,
    /// The message's canonical JSON, or empty if that is longer than [`MAX_DETAILS`].
    pub details: &'a str,
    /// The title of the proposal that the message opens or concerns. May be empty.
    pub subject: &'a str,
    /// The content hash of the proposal version that the message concerns, or all zeros if there is none.
    pub content_hash: [u8; 32],
    /// The SHA-256 hash of the message's canonical JSON.
    pub act_hash: [u8; 32],
    /// A nonce chosen by the signer. Only one order with the same seat, number and expiry is executed.
    pub number: u64,
    /// The time from which the order is rejected, in Unix seconds.
    pub expires: u64,
}

impl OrderFields<'_> {
    /// Returns the digest that an Ethereum wallet signs with `eth_signTypedData_v4`.
    #[must_use]
    pub fn eip712_digest(&self) -> [u8; 32] {
        self.eip712_digest_with(&[])
    }

    /// The digest of the payment format. Without payments it equals [`Self::eip712_digest`].
    #[must_use]
    pub fn eip712_digest_with(&self, payments: &[String]) -> [u8; 32] {
        let texts = |texts: &[&str], hasher: &mut Keccak256| {
            for text in texts {
                hasher.update(keccak(text.as_bytes()));
            }
        };
        let mut hasher = Keccak256::new();
        match payments {
            [] => texts(&[ORDER_TYPE], &mut hasher),
            _ => texts(&[PAYMENT_ORDER_TYPE, &payments.join("\n")], &mut hasher),
        }
        texts(&[self.chain, self.group, self.group_name], &mut hasher);
        hasher.update(word(self.seat.0.into()));
        texts(&[self.act, self.details, self.subject], &mut hasher);
        hasher.update(self.content_hash);
        hasher.update(self.act_hash);
        hasher.update(word(self.number));
        hasher.update(word(self.expires));
        digest(self.chain, self.group, hasher.finalize().into())
    }

    /// Builds the `eth_signTypedData_v4` request for the wallet. Integers are written as decimal strings.
    #[must_use]
    pub fn typed_data(&self) -> Value {
        self.typed_data_with(&[])
    }

    /// The request in the payment format. Without payments it equals [`Self::typed_data`].
    #[must_use]
    pub fn typed_data_with(&self, payments: &[String]) -> Value {
        let mut message = json!({
            "chain": self.chain,
            "group": self.group,
            "groupName": self.group_name,
            "seat": self.seat.to_string(),
            "act": self.act,
            "details": self.details,
            "subject": self.subject,
            "contentHash": prefixed_hex(&self.content_hash),
            "actHash": prefixed_hex(&self.act_hash),
            "number": self.number.to_string(),
            "expires": self.expires.to_string(),
        });
        let mut kind = ("Order", ORDER_TYPE);
        if !payments.is_empty() {
            message["pay"] = payments.join("\n").into();
            kind = ("PaymentOrder", PAYMENT_ORDER_TYPE);
        }
        typed_request(kind, self.chain, self.group, message)
    }

    /// Returns the text that is signed in every format other than EIP-712.
    #[must_use]
    pub fn text(&self) -> String {
        self.text_with(&[])
    }

    /// The text in the payment format, with a `Pay` line for each payment. Without payments it equals [`Self::text`].
    #[must_use]
    pub fn text_with(&self, payments: &[String]) -> String {
        let mut lines = Lines::new(match payments {
            [] => "Folkmoot order",
            _ => "Folkmoot payment order",
        });
        for payment in payments {
            lines = lines.line("Pay", payment);
        }
        let content = if self.content_hash == [0; 32] {
            String::new()
        } else {
            hex::encode(self.content_hash)
        };
        lines
            .line("Do", self.act)
            .line_if("On", self.subject)
            .line_if("Content", &content)
            .line_if("Details", self.details)
            .line("Act", &hex::encode(self.act_hash))
            .group(self.group_name, self.group, self.chain)
            .line("Seat", &self.seat.to_string())
            .line("Number", &self.number.to_string())
            .until(self.expires)
    }
}
