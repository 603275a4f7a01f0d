//! The tokens with which a member's scripts call the REST API.
//!
//! A token acts as its member in one group. It ends permanently when it expires, when its key leaves the seat, when the
//! seat is frozen, or with the membership. The database has only its hash.

mod grant;
mod operations;
pub mod routes;
mod store;

pub use grant::Grant;
pub use operations::{
    DEFAULT_DAYS, MAX_DAYS, MAX_NAME, authenticate, create, groups, is_token, list, prune,
    require_creator, revoke,
};
pub use routes::TokenAccess;
pub(crate) use store::erase;
