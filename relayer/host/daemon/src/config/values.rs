//! Validates the kinds of value that several settings share.

use std::net::SocketAddr;

use folkmoot_chain::keystore::KeyName;
use folkmoot_home::{ConfigError, invalid};

/// The expectation in the error for an invalid URL.
pub(super) const HTTP: &str = "an address that starts with http:// or https://";

pub(super) fn is_http(url: &str) -> bool {
    let rest = url
        .strip_prefix("http://")
        .or_else(|| url.strip_prefix("https://"));
    rest.is_some_and(|rest| !rest.is_empty() && !rest.starts_with('/'))
        && url.parse::<tendermint_rpc::Url>().is_ok()
}

pub(super) fn check_listen(key: &str, text: &str) -> Result<SocketAddr, ConfigError> {
    let expected = "an address and port such as 127.0.0.1:8080";
    text.parse().map_err(|_| invalid(key, text, expected))
}

/// Checks a bech32 address and its prefix.
pub(super) fn check_address(key: &str, text: &str, prefix: &str) -> Result<(), ConfigError> {
    let start = format!("{prefix}1");
    let expected = match bech32::decode(text) {
        Ok((found, _)) if found.as_str() == prefix => return Ok(()),
        Err(_) if text.starts_with(&start) => {
            "an address whose checksum is right: a character is mistyped or missing".to_owned()
        }
        _ => format!("an address that starts with {start}"),
    };
    Err(invalid(key, text, expected))
}

pub(super) fn check_key(key: &str, name: &str) -> Result<KeyName, ConfigError> {
    name.parse()
        .map_err(|_| invalid(key, name, "a key name: letters, digits, - and _"))
}
