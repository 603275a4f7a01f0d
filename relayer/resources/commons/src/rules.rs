//! The rules that accept or refuse commands. Start with `decide`.
//!
//! Each kind of aggregate has a module with `create` for its first event and `apply` for later ones.

mod aid;
pub(crate) mod authorize;
mod booking;
pub(crate) mod context;
mod cooperative;
pub(crate) mod decide;
mod dispute;
pub(crate) mod due;
mod exchange;
mod investment;
mod labour;
mod member;
mod overlap;
mod resource;
mod resource_changes;
mod routing;
mod shares;
