//! The settings for links with groups on other sites.

use folkmoot_engine::links::site_name;
use folkmoot_home::{ConfigError, invalid};

use super::unchecked::UncheckedConfig;
use super::values::{HTTP, is_http};

/// The host's limits on links with other sites.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Links {
    /// While this is false, the messages of existing links wait.
    pub enabled: bool,
    /// URLs or host names.
    pub blocked_sites: Vec<String>,
    /// The URLs of partner sites that may have any address.
    pub private_sites: Vec<String>,
}

impl Links {
    pub(super) fn of(config: &UncheckedConfig) -> Result<Self, ConfigError> {
        let blocked_sites = config.blocked_sites.clone().unwrap_or_default();
        if let Some(site) = blocked_sites.iter().find(|site| site_name(site).is_err()) {
            return Err(invalid("blocked_sites", site, "a host name or a URL"));
        }
        let private_sites = config.private_sites.clone().unwrap_or_default();
        if let Some(site) = private_sites.iter().find(|site| !is_http(site)) {
            return Err(invalid("private_sites", site, HTTP));
        }
        Ok(Self {
            enabled: config.links.unwrap_or(true),
            blocked_sites,
            private_sites,
        })
    }
}
