//! Changes a site's address, and remembers the earlier ones. Members are sent only to an address that has reached the site.

use folkmoot_services::addresses::{Addresses, has_same_host};
use folkmoot_services::health::Check;
use folkmoot_words::say;
use reqwest::Url;

use crate::settings::public_url;
use crate::{Settings, SiteError};

/// The name of the health check.
pub(crate) const CHECK: &str = "address";

impl Settings {
    /// Makes `given` the next address, or calls off a change if it is the current one. Returns true if members
    /// will need new passkeys there.
    pub fn request_address(&mut self, given: &str) -> Result<bool, SiteError> {
        let new = public_url(given)?;
        if !allows_passkeys(&new) {
            let given = given.to_owned();
            return Err(SiteError::PublicUrl { given });
        }
        let needs_passkeys = self.address_left_for(&new).is_some();
        self.pending_url = (self.public_url.as_ref() != Some(&new)).then_some(new);
        Ok(needs_passkeys)
    }

    /// Forgets the current address, and returns to the last former one.
    pub fn undo_address(&mut self) {
        if let Some(former) = self.former_urls.pop() {
            self.public_url = Some(former);
        }
    }

    /// Stops accepting passkeys at the former addresses.
    pub fn end_former_addresses(&mut self) {
        self.ended_urls.append(&mut self.former_urls);
    }

    /// Returns the addresses that a proxy must serve, and marks them as unreached. A restored site may be behind
    /// another proxy than before.
    pub fn expect_requests(&mut self) -> Vec<String> {
        let needs_proxy = |url: &&String| !has_same_host(url, "http://localhost");
        let in_use = self.addresses_in_use().filter(needs_proxy);
        self.unreached_urls = in_use.cloned().collect();
        self.unreached_urls.clone()
    }

    /// Warns of each address that the site relies on, but for which no request has arrived.
    pub fn address_checks(&self) -> Vec<Check> {
        let mut checks = Vec::new();
        if let Some(url) = self.pending_url.clone() {
            checks.push(Check::warning(
                CHECK,
                move |words| say!(words, "address-pending", url = url),
                |words| say!(words, "address-remedy-pending"),
            ));
        }
        let unreached = self
            .addresses_in_use()
            .filter(|url| self.unreached_urls.contains(url));
        let unreached: Vec<_> = unreached.cloned().collect();
        if !unreached.is_empty() {
            checks.push(Check::warning(
                CHECK,
                move |words| {
                    say!(
                        words,
                        "address-unreached",
                        urls = words.either(unreached.clone())
                    )
                },
                |words| say!(words, "address-remedy-unreached"),
            ));
        }
        checks
    }

    /// Whether [`Self::record_request`] would change anything.
    pub(crate) fn awaits_request(&self, authority: &str) -> bool {
        let mut awaited = self.pending_url.iter().chain(&self.unreached_urls);
        awaited.any(|url| has_authority(url, authority))
    }

    /// Records that a request has arrived for a host name and port. The pending address then becomes the public one.
    pub(crate) fn record_request(&mut self, authority: &str) {
        self.unreached_urls
            .retain(|url| !has_authority(url, authority));
        let Some(new) = self
            .pending_url
            .take_if(|url| has_authority(url, authority))
        else {
            return;
        };
        self.former_urls.retain(|url| !has_same_host(url, &new));
        self.ended_urls.retain(|url| !has_same_host(url, &new));
        let left = self.address_left_for(&new);
        self.former_urls.extend(left);
        self.public_url = Some(new);
    }

    /// Returns the current address, if its passkeys wouldn't work at `new`.
    fn address_left_for(&self, new: &str) -> Option<String> {
        let current = self.public_url.clone();
        current.filter(|old| allows_passkeys(old) && !has_same_host(old, new))
    }

    fn addresses_in_use(&self) -> impl Iterator<Item = &String> {
        self.public_url.iter().chain(&self.former_urls)
    }

    pub(crate) fn addresses(&self) -> Addresses {
        Addresses {
            current: self.public_url.clone().unwrap_or_default(),
            former: self.former_urls.clone(),
            ended: self.ended_urls.clone(),
        }
    }
}

/// Browsers create passkeys only for a host name, and only with HTTPS or on the same computer.
fn allows_passkeys(address: &str) -> bool {
    let Ok(url) = Url::parse(address) else {
        return false;
    };
    url.domain()
        .is_some_and(|name| url.scheme() == "https" || name.rsplit('.').next() == Some("localhost"))
}

/// Whether a `Host` header names the host and the port of an address. A proxy doesn't have to report the scheme.
fn has_authority(address: &str, authority: &str) -> bool {
    let scheme = address.split("://").next().unwrap_or_default();
    public_url(&format!("{scheme}://{authority}")).is_ok_and(|sent_to| sent_to == address)
}
