//! The formats that wallets sign, and signature verification. The contract, the relayer, the command line and the web
//! app all use this code, and each supplies its own [`Curves`].
//!
//! An Ethereum wallet signs typed data (EIP-712) or a text (EIP-191). A Cosmos wallet (ADR-036) and a passkey
//! (WebAuthn) sign the same text. [`Proof`] describes the bytes that are submitted to the contract.

mod order;
mod proof;
mod text;
mod typed;

pub use order::{MAX_DETAILS, ORDER_TYPE, OrderFields, PAYMENT_ORDER_TYPE};
pub use proof::{
    Curves, MAX_PROOF, PASSKEY_FLAGS, Proof, ProofError, Signer, adr036_proof, adr036_sign_bytes,
    check_passkey, check_proof, eip191_digest, passkey_proof, text_proof,
};
pub use text::escaped;

pub(crate) use text::Lines;
pub(crate) use typed::{digest, keccak, prefixed_hex, typed_request, word};
