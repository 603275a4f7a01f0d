//! The REST routes for a site's private data, with their bodies.
//!
//! The JSON is a supported interface. These Rust items are internal, and may change in any release.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

pub mod founding;
pub mod paging;
mod route;
pub mod sign_in;
pub mod texts;
pub mod ventures;

pub use route::{Done, Method, Route, RouteInfo};
