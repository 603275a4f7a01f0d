//! Transactions: decoding, signature verification and the checks before execution.

mod admission;
mod amino;
mod ante;
mod decode;
mod message;
mod verify;

pub use admission::Admission;
pub use ante::{Ante, ChainParams, Mode, signer_account};
pub use decode::{DecodedTx, MAX_TX_BYTES, decode};
pub use message::Msg;
pub use verify::{SignatureCheck, SignerAccount, is_amino, verify};
