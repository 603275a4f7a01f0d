//! The commons over REST, GraphQL, gRPC and message topics.
//!
//! Each interface only translates requests. The [`Hub`](folkmoot_hub::Hub) decides what is allowed.

mod graphql;
pub mod grpc;
pub mod internal;
mod parsing;
mod rest;
mod router;
mod schemas;
pub mod topics;

pub use router::routes;
pub use schemas::schemas;
