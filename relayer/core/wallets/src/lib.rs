//! Wallet signatures off chain: verifies them as the contract does, creates them with keystore keys, and converts the
//! formats that wallets return to the contract's format.

mod account;
mod assertion;
mod curves;
mod invitation;
mod normalize;
mod sign;
mod sign_in;
mod verify;

pub use account::{Account, AccountError, passkey, wallet_of};
pub use assertion::Assertion;
pub use invitation::InvitationKey;
pub use normalize::{
    NormalizeError, normalize_signature, normalize_text_signature, unchecked_proof,
};
pub use sign::{sign_adr036, sign_eip191, sign_eip712};
pub use sign_in::{SignIn, SignInService};
pub use verify::check_text_signature;
pub use verify::{SignatureError, check_and_mark_signature, check_signature, signs_typed_data};

#[cfg(test)]
mod tests;
