//! Identifies the client for per-address limits.

use std::net::IpAddr;

/// A request extension with the client's IP address. It is `None` for requests from the server's own machine.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct ClientAddr(pub Option<IpAddr>);

/// A request extension that identifies the member whose session or token the request has. It only chooses the
/// limits that apply, and grants no access.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct KnownMember(pub u64);
