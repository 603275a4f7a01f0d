//! The settings for links with groups on other sites.

use folkmoot_engine::links::site_name;
use folkmoot_home::{ConfigError, invalid};
use folkmoot_server::Links;

use super::unchecked::UncheckedConfig;
use super::values::{HTTP, is_http};

pub(super) fn check_links(config: &UncheckedConfig) -> Result<Links, ConfigError> {
    let blocked_sites = config.blocked_sites.clone().unwrap_or_default();
    if let Some(site) = blocked_sites.iter().find(|site| site_name(site).is_err()) {
        return Err(invalid("blocked_sites", site, "a host name or a URL"));
    }
    let private_sites = config.private_sites.clone().unwrap_or_default();
    if let Some(site) = private_sites.iter().find(|site| !is_http(site)) {
        return Err(invalid("private_sites", site, HTTP));
    }
    Ok(Links {
        enabled: config.links.unwrap_or(true),
        blocked_sites,
        private_sites,
    })
}
