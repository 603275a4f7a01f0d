//! Reads the addresses of other sites, and explains why one can't be used.

use folkmoot_outbound::is_loopback;
use folkmoot_protocol::links::{LinkError, Links};
use url::Url;

use crate::base::context::Context;
use crate::base::error::Error;

/// In bytes. The terms of a link have no room for a longer address.
const MAX_ADDRESS: usize = 256;

/// Returns the scheme, host and port of an address as people type it, such as `vote.example.org/groups`.
pub fn origin_of(typed: &str) -> Result<String, Error> {
    let typed = typed.trim();
    let invalid = || Error::invalid("site-address");
    let has_scheme = typed.contains("://");
    let whole = if has_scheme {
        typed.to_owned()
    } else {
        format!("https://{typed}")
    };
    let url = Url::parse(&whole).map_err(|_| invalid())?;
    let has_credentials = !url.username().is_empty() || url.password().is_some();
    if has_credentials || !matches!(url.scheme(), "http" | "https") {
        return Err(invalid());
    }
    let origin = url.origin().ascii_serialization();
    if origin.len() > MAX_ADDRESS {
        return Err(invalid());
    }
    // A practice site has no certificate.
    if !has_scheme && is_loopback(&origin) {
        Ok(origin.replacen("https", "http", 1))
    } else {
        Ok(origin)
    }
}

/// Returns the site and the secret of a partner's link. An error doesn't repeat the link.
pub fn split_link(link: &str) -> Result<(String, String), Error> {
    let invalid = || Error::invalid("partner-link-malformed");
    let (site, rest) = link.trim().split_once("/partner/").ok_or_else(invalid)?;
    let secret: String = rest
        .chars()
        .take_while(char::is_ascii_alphanumeric)
        .collect();
    if secret.is_empty() || secret.len() > MAX_ADDRESS {
        return Err(invalid());
    }
    Ok((origin_of(site).map_err(|_| invalid())?, secret))
}

/// Whether the host lets groups link with groups on other sites.
pub fn can_pair(cx: Context<'_>) -> bool {
    cx.links.is_some_and(|links| links.policy().enabled)
}

pub(crate) fn links_of(cx: Context<'_>) -> Result<&dyn Links, Error> {
    cx.links.ok_or_else(|| explain(LinkError::SwitchedOff))
}

/// Checks that the host allows links with a site. The site needn't be reachable, because it may call this one.
pub fn check_allowed(cx: Context<'_>, site: &str) -> Result<(), Error> {
    match links_of(cx)?.check_site(site) {
        Ok(()) | Err(LinkError::Address { .. }) => Ok(()),
        Err(error) => Err(explain(error)),
    }
}

pub fn explain(error: LinkError) -> Error {
    match error {
        LinkError::SwitchedOff => Error::forbidden("federation-off"),
        LinkError::Blocked { .. } => Error::forbidden("site-blocked"),
        LinkError::Address { .. } => Error::invalid("site-address"),
        LinkError::NoAccount { .. } => Error::forbidden("pairing-no-account"),
        _ => {
            tracing::debug!(%error, "a step of a pairing failed");
            Error::try_later()
        }
    }
}
