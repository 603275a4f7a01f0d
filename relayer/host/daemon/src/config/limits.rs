//! The settings for rate limits, timeouts and proxies.

use std::net::IpAddr;
use std::num::NonZeroU32;
use std::ops::RangeInclusive;
use std::time::Duration;

use folkmoot_home::{ConfigError, invalid};
use ipnet::IpNet;

use super::unchecked::UncheckedConfig;

/// The allowed range of the client timeout, in seconds.
const TIMEOUTS: RangeInclusive<u64> = 1..=300;

/// The header in which a proxy names its client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProxyHeader {
    /// `X-Forwarded-For`, a list of addresses.
    XForwardedFor,
    /// `Forwarded`, as defined in RFC 7239.
    Forwarded,
}

/// The limits that the HTTP server enforces.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Limits {
    /// Proxies that are trusted to report the client's address, and aren't rate-limited themselves.
    pub proxies: Vec<IpNet>,
    /// The header in which they report it.
    pub proxy_header: ProxyHeader,
    /// The maximum requests per minute from one address.
    pub max_requests_per_minute: NonZeroU32,
    /// The maximum ballots and orders per day from one seat.
    pub max_acts_per_day: NonZeroU32,
    /// The maximum number of open connections.
    pub max_connections: usize,
    /// The maximum number of requests handled at once.
    pub max_requests_at_once: usize,
    /// How long a client may take for a request's headers, and then for its body.
    pub client_timeout: Duration,
}

impl Default for Limits {
    /// Matches the defaults of the configuration file.
    fn default() -> Self {
        let number = |number| NonZeroU32::new(number).unwrap_or(NonZeroU32::MAX);
        Self {
            proxies: vec![
                IpAddr::from([127, 0, 0, 1]).into(),
                IpAddr::from([0, 0, 0, 0, 0, 0, 0, 1]).into(),
            ],
            proxy_header: ProxyHeader::XForwardedFor,
            max_requests_per_minute: number(1_200),
            max_acts_per_day: number(100),
            max_connections: 1_000,
            max_requests_at_once: 200,
            client_timeout: Duration::from_secs(10),
        }
    }
}

impl Limits {
    /// Checks whether an address belongs to a trusted proxy.
    pub fn is_proxy(&self, address: IpAddr) -> bool {
        self.proxies.iter().any(|net| net.contains(&address))
    }

    pub(super) fn of(config: &UncheckedConfig) -> Result<Self, ConfigError> {
        let proxies = config.proxies.iter().enumerate();
        let proxies = proxies.map(|(nth, text)| {
            let address = || text.parse::<IpAddr>().map(IpNet::from);
            text.parse().or_else(|_| address()).map_err(|_| {
                let expected = "an address such as 10.0.0.5, or a network such as 10.0.0.0/8";
                invalid(format!("proxies[{nth}]"), text, expected)
            })
        });
        let proxy_header = match config.proxy_header.to_ascii_lowercase().as_str() {
            "x-forwarded-for" => ProxyHeader::XForwardedFor,
            "forwarded" => ProxyHeader::Forwarded,
            other => {
                let expected = "x-forwarded-for or forwarded";
                return Err(invalid("proxy_header", other, expected));
            }
        };
        let number = |key: &str, value: u32| {
            NonZeroU32::new(value).ok_or_else(|| invalid(key, value, "1 or more"))
        };
        let size = |key: &str, value: u32| number(key, value).map(|size| size.get() as usize);
        let timeout = config.client_timeout_s;
        if !TIMEOUTS.contains(&timeout) {
            let expected = format!("{} to {}", TIMEOUTS.start(), TIMEOUTS.end());
            return Err(invalid("client_timeout_s", timeout, expected));
        }
        Ok(Self {
            proxies: proxies.collect::<Result<_, _>>()?,
            proxy_header,
            max_requests_per_minute: number(
                "max_requests_per_minute",
                config.max_requests_per_minute,
            )?,
            max_acts_per_day: number("max_acts_per_day", config.max_acts_per_day)?,
            max_connections: size("max_connections", config.max_connections)?,
            max_requests_at_once: size("max_requests_at_once", config.max_requests_at_once)?,
            client_timeout: Duration::from_secs(timeout),
        })
    }
}
