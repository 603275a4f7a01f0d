//! Settings that [`Config`](super::Config) has no field for.
//!
//! Programs build `Config` and `UncheckedConfig` with struct literals, so a new field in either would break them. New
//! settings go here. They share the configuration file and the environment with all others.

use std::path::Path;

use figment::Figment;
use folkmoot_engine::links::site_name;
use folkmoot_hub::ProviderOptions;
use folkmoot_pages::ChainEndpoints;

use super::commons::Secret;
use super::error::{ConfigError, invalid};
use super::file::extract;
use super::home::Home;
use super::layers::{environment, with_file};
use super::unchecked::{OPTION_SETTINGS, UncheckedConfig, UncheckedOptions};
use super::values::{HTTP, is_http};

/// Further settings for [`start_with_options`](crate::relay::start_with_options).
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Options {
    /// The gas limit as a percentage of the simulated gas. `None` keeps the writer's default.
    pub gas_percent: Option<u64>,
    /// If set, the pages ask wallets to add the chain with these addresses.
    pub endpoints: Option<ChainEndpoints>,
    /// One OpenID Connect client for all cooperatives.
    pub oidc_client_id: Option<String>,
    /// The secret of that client.
    pub oidc_client_secret: Option<Secret>,
    /// `None` accepts the provider's tokens for ten minutes.
    pub oidc_max_token_age_s: Option<u64>,
    /// Whether groups may link with groups on other sites. `None` allows it.
    pub links: Option<bool>,
    /// URLs or host names.
    pub blocked_sites: Vec<String>,
    /// The URLs of partner sites that may have any address.
    pub private_sites: Vec<String>,
}

impl Options {
    /// Reads the same file and environment as [`Config::read`](super::Config::read).
    ///
    /// # Errors
    /// The file can't be read, or one of these settings is invalid.
    pub fn read(path: Option<&Path>, home: &Home) -> Result<Self, ConfigError> {
        Self::of(&with_file(Figment::new(), path, home)?.merge(environment()))
    }

    pub(super) fn of(figment: &Figment) -> Result<Self, ConfigError> {
        let written: UncheckedOptions = extract(figment, is_option)?;
        if !(100..=1_000).contains(&written.gas_percent) {
            return Err(invalid("gas_percent", written.gas_percent, "100 to 1000"));
        }
        let url = |key: &str, url: Option<String>| match url {
            Some(url) if is_http(&url) => Ok(url),
            Some(url) => Err(invalid(key, url, HTTP)),
            None => Err(invalid(key, "missing", "both public_rpc and public_rest")),
        };
        let endpoints = match (written.public_rpc, written.public_rest) {
            (None, None) => None,
            (rpc, rest) => Some(ChainEndpoints::new(
                &url("public_rpc", rpc)?,
                &url("public_rest", rest)?,
            )),
        };
        if written.oidc_client_secret.is_some() && written.oidc_client_id.is_none() {
            return Err(invalid(
                "oidc_client_id",
                "missing",
                "a value, because oidc_client_secret is set",
            ));
        }
        if let Some(age) = written
            .oidc_max_token_age_s
            .filter(|age| !(60..=86_400).contains(age))
        {
            return Err(invalid("oidc_max_token_age_s", age, "60 to 86400"));
        }
        let blocked_sites = written.blocked_sites.unwrap_or_default();
        if let Some(site) = blocked_sites.iter().find(|site| site_name(site).is_err()) {
            return Err(invalid("blocked_sites", site, "a host name or a URL"));
        }
        let private_sites = written.private_sites.unwrap_or_default();
        if let Some(site) = private_sites.iter().find(|site| !is_http(site)) {
            return Err(invalid("private_sites", site, HTTP));
        }
        Ok(Self {
            links: written.links,
            blocked_sites,
            private_sites,
            gas_percent: Some(written.gas_percent),
            endpoints,
            oidc_client_id: written.oidc_client_id,
            oidc_client_secret: written.oidc_client_secret.map(Secret),
            oidc_max_token_age_s: written.oidc_max_token_age_s,
        })
    }

    /// Reads the client's secret, which may be in a file that exists only while the service runs.
    pub(crate) fn provider(&self) -> Result<ProviderOptions, ConfigError> {
        let mut options = ProviderOptions::default();
        options.client_id.clone_from(&self.oidc_client_id);
        options.client_secret = self
            .oidc_client_secret
            .as_ref()
            .map(Secret::reveal)
            .transpose()?;
        options.max_token_age_s = self.oidc_max_token_age_s;
        Ok(options)
    }
}

/// Extracts every setting that is not an option. Unknown keys are refused here.
pub(super) fn extract_config(figment: &Figment) -> Result<UncheckedConfig, ConfigError> {
    extract(figment, |key| !is_option(key))
}

fn is_option(key: &str) -> bool {
    OPTION_SETTINGS.iter().any(|setting| setting.key == key)
}
