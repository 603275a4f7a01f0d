//! Transactions: decoding, signature verification and the checks before execution.

mod admission;
mod amino;
mod ante;
mod decode;
mod message;
mod verify;

pub use admission::Admission;
pub(crate) use ante::{Ante, signer_account};
pub use ante::{ChainParams, Mode};
pub(crate) use decode::MAX_TX_BYTES;
pub use decode::{DecodedTx, decode};
pub use message::Msg;
pub(crate) use verify::is_amino;
pub use verify::{SignatureCheck, SignerAccount, verify};
