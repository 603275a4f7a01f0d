//! The settings for rate limits, timeouts and proxies.

use std::net::IpAddr;
use std::num::NonZeroU32;
use std::ops::RangeInclusive;
use std::time::Duration;

use folkmoot_home::{ConfigError, invalid};
use folkmoot_server::{Limits, ProxyHeader};
use ipnet::IpNet;

use super::unchecked::UncheckedConfig;

/// The allowed range of the client timeout, in seconds.
const TIMEOUTS: RangeInclusive<u64> = 1..=300;

pub(super) fn check_limits(config: &UncheckedConfig) -> Result<Limits, ConfigError> {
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
    Ok(Limits {
        proxies: proxies.collect::<Result<_, _>>()?,
        proxy_header,
        max_requests_per_minute: number("max_requests_per_minute", config.max_requests_per_minute)?,
        max_acts_per_day: number("max_acts_per_day", config.max_acts_per_day)?,
        max_connections: size("max_connections", config.max_connections)?,
        max_requests_at_once: size("max_requests_at_once", config.max_requests_at_once)?,
        client_timeout: Duration::from_secs(timeout),
    })
}
