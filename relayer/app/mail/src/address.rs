//! The addresses that the site sends mail to.

use lettre::Address;
use url::Host;

/// Top-level domains of private networks.
const PRIVATE: [&str; 10] = [
    "local",
    "localhost",
    "localdomain",
    "internal",
    "intranet",
    "lan",
    "home",
    "corp",
    "private",
    "arpa",
];

/// Most servers take an international domain only in its ASCII form. Returns `None` for an IP address.
pub(crate) fn with_ascii_domain(address: &Address) -> Option<Address> {
    match Host::parse(address.domain()).ok()? {
        Host::Domain(domain) => Address::new(address.user(), domain).ok(),
        Host::Ipv4(_) | Host::Ipv6(_) => None,
    }
}

/// Parses a recipient into the form that is sent. Refuses IP addresses and names in private networks.
pub fn public_address(text: &str) -> Option<Address> {
    let address = with_ascii_domain(&text.parse().ok()?)?;
    let (_, top) = address.domain().rsplit_once('.')?;
    let is_a_name = top.starts_with(|first: char| first.is_ascii_alphabetic());
    // These characters would make a server forward the mail to another host.
    let is_routed = address.user().contains(['%', '!', '@', '"']);
    (is_a_name && !is_routed && !PRIVATE.contains(&top)).then_some(address)
}
