//! Identifies the client for per-address limits.

use std::net::IpAddr;

/// A request extension with the client's IP address. It is `None` for requests from the server's own machine.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct ClientAddr(pub Option<IpAddr>);
