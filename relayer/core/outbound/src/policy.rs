//! Which sites a client may reach.

use std::net::IpAddr;

use url::Url;

use crate::addresses::{is_loopback, is_public, is_this_machine};
use crate::error::Error;

/// The exceptions to the rule that a site must use HTTPS at a public address. The default has none.
#[derive(Clone, Debug, Default)]
pub struct Policy {
    allows_loopback: bool,
    peers: Vec<url::Origin>,
    pub(crate) authorities: Vec<u8>,
}

impl Policy {
    /// Returns the policy of the site at this address. A site on loopback, such as a practice site, may reach others there.
    #[must_use]
    pub fn of_site(own_url: &str) -> Self {
        Self {
            allows_loopback: is_loopback(own_url),
            ..Self::default()
        }
    }

    /// Allows sites that the host has configured to be at any address. They still need HTTPS, except on loopback.
    #[must_use]
    pub fn allowing(mut self, peers: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let urls = peers
            .into_iter()
            .filter_map(|peer| Url::parse(peer.as_ref()).ok());
        self.peers.extend(urls.map(|url| url.origin()));
        self
    }

    /// Trusts these PEM certificates as well as the system's.
    #[must_use]
    pub fn trusting(mut self, authorities: &[u8]) -> Self {
        self.authorities = authorities.to_vec();
        self
    }

    /// Checks all that can be checked without a resolver.
    pub(crate) fn check_url(&self, text: &str) -> Result<Url, Error> {
        let url = Url::parse(text).map_err(|_| Error::Malformed)?;
        let has_credentials = !url.username().is_empty() || url.password().is_some();
        if !url.origin().is_tuple() || has_credentials || url.fragment().is_some() {
            return Err(Error::Malformed);
        }
        let is_local = is_loopback(text);
        if is_local && !self.allows_loopback && !self.is_peer(&url) {
            return Err(Error::NotPublic { site: site(&url) });
        }
        match url.scheme() {
            "https" => Ok(url),
            "http" if is_local => Ok(url),
            _ => Err(Error::NotHttps { site: site(&url) }),
        }
    }

    /// Checks one of the addresses of a URL that has passed [`Self::check_url`].
    pub(crate) fn check_address(&self, url: &Url, address: IpAddr) -> Result<(), Error> {
        let is_allowed = is_public(address)
            || self.is_peer(url)
            || (self.allows_loopback && is_this_machine(address));
        if is_allowed {
            return Ok(());
        }
        Err(Error::NotPublic { site: site(url) })
    }

    fn is_peer(&self, url: &Url) -> bool {
        self.peers.contains(&url.origin())
    }
}

/// Returns the part of a URL that errors may show. A path or query could hold a secret.
pub(crate) fn site(url: &Url) -> String {
    url.origin().ascii_serialization()
}
