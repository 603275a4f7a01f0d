//! Sign-in, roles and members' personal data.

mod authenticator;
mod jwt_backend;
mod member_keys;
mod members;
mod oidc;
mod oidc_keys;
mod sessions;
mod signing_key;

pub(crate) use authenticator::Authenticator;
pub(crate) use members::Members;
pub use oidc::Claims;
