//! A proxy represents one group on another site towards one group on this chain. The local group links with it as with
//! any other group. The proxy stores the group's messages as numbered [statements](statement), and passes on the other
//! site's statements after checking their signatures and order. It has no admin and keeps no coins.
//!
//! [`terms`], [`statement`] and [`msg`] need no chain, so relayers use them too.

#![deny(clippy::arithmetic_side_effects, clippy::cast_possible_truncation)]
#![expect(
    missing_docs,
    reason = "docs/integrating/site-statements.md describes the fields"
)]

mod compact;
pub mod contract;
mod delivery;
#[cfg(not(target_arch = "wasm32"))]
pub mod downgrade;
mod error;
pub mod events;
mod evidence;
mod group;
mod incoming;
pub mod limits;
mod link;
pub mod msg;
mod outbox;
mod outgoing;
mod profiles;
mod query;
mod quotas;
mod replies;
mod requests;
mod results;
mod shares;
mod signatures;
mod state;
pub mod statement;
pub mod terms;
mod turnout;
pub mod unread;
mod upkeep;
#[cfg(not(target_arch = "wasm32"))]
pub mod vectors;

pub use error::ProxyError;
