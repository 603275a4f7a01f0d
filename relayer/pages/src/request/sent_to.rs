//! Works out which of the site's addresses a request was sent to.

use axum::http::{HeaderMap, header};
use folkmoot_runtime::Site;
use folkmoot_services::addresses::has_same_host;

use crate::site::Pages;

impl Pages {
    /// Whether a request was sent to an address that the site has moved from.
    pub fn is_earlier_address(&self, headers: &HeaderMap) -> bool {
        SentTo::new(&self.site, headers).earlier_address().is_some()
    }
}

/// The address that a request was sent to. Its cookies and its sign-in belong to that address.
#[derive(Clone, Copy)]
pub(crate) struct SentTo<'a> {
    pub(super) site: &'a Site,
    pub(super) headers: &'a HeaderMap,
}

impl<'a> SentTo<'a> {
    pub(crate) const fn new(site: &'a Site, headers: &'a HeaderMap) -> Self {
        Self { site, headers }
    }

    /// Returns the address if it is a former or an ended one.
    pub(crate) fn earlier_address(self) -> Option<&'a str> {
        let addresses = self.site.registers.addresses.as_ref()?;
        let earlier = addresses.earlier(&self.url()?)?;
        // A proxy for the current address may put its upstream, such as `localhost:8080`, in place of the host.
        let is_upstream = earlier.starts_with("http://")
            && addresses.current.starts_with("https://")
            && self.headers.contains_key("x-forwarded-for");
        (!is_upstream).then_some(earlier)
    }

    /// Like [`Self::earlier_address`], unless the host has ended that address.
    pub(crate) fn former_address(self) -> Option<&'a str> {
        let earlier = self.earlier_address()?;
        let mut open = self.site.former_addresses().iter();
        open.any(|former| former == earlier).then_some(earlier)
    }

    /// Whether the address has just become the site's. The pages are about to restart with it.
    pub(crate) fn is_about_to_serve(self) -> bool {
        let (Some(host), Some(served)) = (&self.site.host, &self.site.registers.addresses) else {
            return false;
        };
        let Some(current) = host.public_url().filter(|url| *url != served.current) else {
            return false;
        };
        !has_same_host(&current, self.site.url()) && self.has_host_of(&current)
    }

    /// Whether a restored site has so far been reached only at other names than its own, such as this one.
    pub(crate) fn is_misaddressed(self) -> bool {
        self.site
            .host
            .as_ref()
            .is_some_and(|host| host.is_unreached())
            && !self.has_host_of(self.site.url())
            && self.earlier_address().is_none()
    }

    pub(crate) fn origin(self) -> &'a str {
        self.former_address().unwrap_or(self.site.url())
    }

    fn url(self) -> Option<String> {
        let host = self.headers.get(header::HOST)?.to_str().ok()?;
        Some(format!("http://{host}"))
    }

    fn has_host_of(self, url: &str) -> bool {
        self.url().is_some_and(|own| has_same_host(&own, url))
    }
}
