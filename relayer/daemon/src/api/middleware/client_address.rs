//! Determines a request's client address, behind proxies too.

use std::net::{IpAddr, Ipv6Addr, SocketAddr};

use axum::http::HeaderMap;

use crate::config::{Limits, ProxyHeader};

/// The mask of one subscriber's IPv6 network: the first 64 bits.
const IPV6_NETWORK_MASK: u128 = u128::MAX << 64;

/// Returns the address to rate-limit. Returns `None` for a proxy that names no client, whose requests can't be told
/// apart.
pub(super) fn client(from: IpAddr, headers: &HeaderMap, limits: &Limits) -> Option<IpAddr> {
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

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    fn asks(from: &str, header: ProxyHeader, lines: &[(&'static str, &str)]) -> Option<String> {
        let limits = Limits {
            proxies: ["127.0.0.1/32", "10.0.0.0/8"]
                .map(|net| net.parse().unwrap())
                .to_vec(),
            proxy_header: header,
            ..Limits::default()
        };
        let mut headers = HeaderMap::new();
        for (name, value) in lines {
            headers.append(*name, HeaderValue::from_str(value).unwrap());
        }
        let client = client(from.parse().unwrap(), &headers, &limits);
        client.map(|address| address.to_string())
    }

    #[test]
    fn the_client_address_is_the_one_that_the_last_proxy_saw() {
        let x = |from, line| {
            asks(
                from,
                ProxyHeader::XForwardedFor,
                &[("x-forwarded-for", line)],
            )
        };
        let some = |address: &str| Some(address.to_owned());
        assert_eq!(x("127.0.0.1", "1.1.1.1, 2.2.2.2"), some("2.2.2.2"));
        assert_eq!(x("::ffff:127.0.0.1", "2.2.2.2:4711"), some("2.2.2.2"));
        assert_eq!(
            x("127.0.0.1", "1.1.1.1, 2.2.2.2, 10.9.8.7"),
            some("2.2.2.2")
        );
        assert_eq!(x("127.0.0.1", "1.1.1.1, unknown"), None);
        assert_eq!(x("127.0.0.1", ""), None);
        assert_eq!(x("3.3.3.3", "1.1.1.1"), some("3.3.3.3"), "it is no proxy");
        let lines = [
            ("x-forwarded-for", "1.1.1.1"),
            ("x-forwarded-for", "2.2.2.2"),
        ];
        assert_eq!(
            asks("127.0.0.1", ProxyHeader::XForwardedFor, &lines),
            some("2.2.2.2")
        );
        // A header that the proxy doesn't set came from the client.
        let made_up = [("forwarded", "for=1.1.1.1")];
        assert_eq!(
            asks("127.0.0.1", ProxyHeader::XForwardedFor, &made_up),
            None
        );
    }

    #[test]
    fn the_forwarded_header_is_parsed_and_an_ipv6_prefix_is_one_client() {
        let forwarded = |line| asks("127.0.0.1", ProxyHeader::Forwarded, &[("forwarded", line)]);
        let some = |address: &str| Some(address.to_owned());
        assert_eq!(
            forwarded("for=1.1.1.1, proto=https;For=2.2.2.2"),
            some("2.2.2.2")
        );
        let long = "for=\"[2001:db8:1:2:3:4:5:6]:4711\";by=1.1.1.1";
        assert_eq!(forwarded(long), some("2001:db8:1:2::"));
        assert_eq!(forwarded("for=_hidden"), None);
    }
}
