//! The commons for other programs. Each interface only translates: what is allowed is for the [`Hub`](folkmoot_hub::Hub) to say.

mod graphql;
pub mod grpc;
mod rest;
mod schemas;
pub mod topics;

pub use rest::routes;
pub use schemas::schemas;
