//! Determines a request's client address, behind proxies too.

use std::net::{IpAddr, Ipv6Addr, SocketAddr};

use axum::http::HeaderMap;

use crate::config::{Limits, ProxyHeader};

/// The mask of one subscriber's IPv6 network: the first 64 bits.
const IPV6_NETWORK_MASK: u128 = u128::MAX << 64;

/// Returns the address to rate-limit. Returns `None` for a proxy that names no client, whose requests can't be told
/// apart.
pub fn client(from: IpAddr, headers: &HeaderMap, limits: &Limits) -> Option<IpAddr> {
    let from = from.to_canonical();
    if !limits.is_proxy(from) {
        return Some(client_network(from));
    }
    let name = match limits.proxy_header {
        ProxyHeader::XForwardedFor => "x-forwarded-for",
        ProxyHeader::Forwarded => "forwarded",
    };
    let lines = headers.get_all(name).iter();
    let lines: Vec<&str> = lines.filter_map(|line| line.to_str().ok()).collect();
    // A proxy adds the last entry itself. A client may have forged the earlier ones.
    let mut named = lines.iter().rev().flat_map(|line| line.rsplit(','));
    let client = named.find_map(|entry| {
        let address = match limits.proxy_header {
            ProxyHeader::XForwardedFor => address(entry),
            ProxyHeader::Forwarded => forwarded_for(entry).and_then(address),
        };
        match address {
            Some(address) if limits.is_proxy(address) => None,
            other => Some(other),
        }
    });
    client.flatten().map(client_network)
}

/// Returns the `for=` value of an RFC 7239 entry.
fn forwarded_for(entry: &str) -> Option<&str> {
    let mut pairs = entry.split(';').filter_map(|pair| pair.split_once('='));
    let (_, value) = pairs.find(|(name, _)| name.trim().eq_ignore_ascii_case("for"))?;
    Some(value.trim().trim_matches('"'))
}

/// Parses an address, with or without a port and brackets.
fn address(text: &str) -> Option<IpAddr> {
    let text = text.trim();
    let with_port = || Some(text.parse::<SocketAddr>().ok()?.ip());
    let bare = text.trim_start_matches('[').trim_end_matches(']');
    let address = bare.parse().ok().or_else(with_port)?;
    Some(IpAddr::to_canonical(&address))
}

/// Returns an IPv4 address unchanged, and an IPv6 address's /64 network.
pub(super) fn client_network(address: IpAddr) -> IpAddr {
    match address {
        IpAddr::V4(_) => address,
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() & IPV6_NETWORK_MASK).into(),
    }
}
