//! The HTTP client that makes every request to another site.
//!
//! Members and partners choose the addresses, so a request must not reach the host's own network. [`GuardedClient`]
//! resolves a name once, checks every address against its [`Policy`], and connects only to those addresses. It follows no
//! redirects, uses no proxy, and limits the time and size of a response.

mod addresses;
mod client;
mod error;
mod network;
mod policy;
pub mod tls;

pub use addresses::is_loopback;
pub use client::{GuardedClient, Limits};
pub use error::Error;
pub use network::{Connector, Request, Resolver, Response};
pub use policy::Policy;
pub use reqwest::{Method, StatusCode};
