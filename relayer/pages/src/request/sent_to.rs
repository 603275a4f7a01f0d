//! Works out which of the site's addresses a request was sent to.

use axum::http::{HeaderMap, header};
use folkmoot_services::addresses::has_same_host;

use super::{Pages, Site};

impl Pages {
    /// Whether a request was sent to an address that the site has moved from.
    pub fn is_earlier_address(&self, headers: &HeaderMap) -> bool {
        self.0.earlier_address(headers).is_some()
    }
}

impl Site {
    /// Returns the addresses at which members can still approve a new passkey, oldest first.
    pub(crate) fn former_addresses(&self) -> &[String] {
        let addresses = self.registers.addresses.get();
        addresses.map_or(&[], |addresses| &addresses.former)
    }

    /// Returns the former or ended address that a request was sent to.
    pub(crate) fn earlier_address(&self, headers: &HeaderMap) -> Option<&str> {
        let addresses = self.registers.addresses.get()?;
        let host = headers.get(header::HOST)?.to_str().ok()?;
        let earlier = addresses.earlier(&format!("http://{host}"))?;
        // A proxy for the current address may put its upstream, such as `localhost:8080`, in place of the host.
        let is_upstream = earlier.starts_with("http://")
            && addresses.current.starts_with("https://")
            && headers.contains_key("x-forwarded-for");
        (!is_upstream).then_some(earlier)
    }

    /// Like [`Self::earlier_address`], unless the host has ended that address.
    pub(crate) fn former_address(&self, headers: &HeaderMap) -> Option<&str> {
        let earlier = self.earlier_address(headers)?;
        let mut open = self.former_addresses().iter();
        open.any(|former| former == earlier).then_some(earlier)
    }

    /// Whether a request was sent to an address that has just become the site's. The pages are about to restart with it.
    pub(crate) fn is_about_to_serve(&self, headers: &HeaderMap) -> bool {
        let Some((host, served)) = self.host.get().zip(self.registers.addresses.get()) else {
            return false;
        };
        let Some(current) = host.public_url().filter(|url| *url != served.current) else {
            return false;
        };
        !has_same_host(&current, &self.settings.origin) && is_sent_to(headers, &current)
    }

    /// Whether a restored site has so far been reached only at other names than its own, such as this request's.
    pub(crate) fn is_misaddressed(&self, headers: &HeaderMap) -> bool {
        self.host.get().is_some_and(|host| host.is_unreached())
            && !is_sent_to(headers, &self.settings.origin)
            && self.earlier_address(headers).is_none()
    }

    /// Updates a link to this site that was stored before its address changed.
    pub(crate) fn current_link(&self, link: &str) -> String {
        let addresses = self.registers.addresses.get();
        let updated = addresses.and_then(|addresses| addresses.update_link(link));
        updated.unwrap_or_else(|| link.to_owned())
    }

    /// Returns the origin that a request's cookies and sign-in belong to.
    pub(crate) fn origin_for(&self, headers: &HeaderMap) -> &str {
        self.former_address(headers)
            .unwrap_or(&self.settings.origin)
    }
}

fn is_sent_to(headers: &HeaderMap, url: &str) -> bool {
    let host = headers
        .get(header::HOST)
        .and_then(|host| host.to_str().ok());
    host.is_some_and(|host| has_same_host(&format!("http://{host}"), url))
}
