//! Stores sign-ins and other short-lived values, and recognises members' requests for the rate limits.

mod member_credentials;
mod store;
mod write;

pub use member_credentials::MemberCredentials;
pub use store::{Expiring, TokenStore};
