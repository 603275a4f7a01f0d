//! Which sites the host allows.

use std::collections::BTreeSet;
use std::sync::{PoisonError, RwLock};

use folkmoot_protocol::links::{FederationPolicy, LinkError};
use reqwest::Url;

/// The stored entry that switches all links off.
pub const ALL_SITES: &str = "*";
const MAX_NAME: usize = 256;

/// The settings file's rules, and those that the host has stored since.
pub(super) struct Sites {
    pub configured: FederationPolicy,
    stored: RwLock<BTreeSet<String>>,
}

impl Sites {
    pub(super) fn new(enabled: bool, blocked: &[String]) -> Self {
        let names = blocked.iter().filter_map(|site| site_name(site).ok());
        Self {
            configured: FederationPolicy {
                enabled,
                blocked: names.collect(),
            },
            stored: RwLock::default(),
        }
    }

    /// Returns whether anything changed.
    pub(super) fn set_stored(&self, sites: Vec<String>) -> bool {
        let sites: BTreeSet<String> = sites.into_iter().collect();
        let mut stored = self.stored.write().unwrap_or_else(PoisonError::into_inner);
        let is_changed = *stored != sites;
        *stored = sites;
        is_changed
    }

    pub(super) fn policy(&self) -> FederationPolicy {
        let stored = self.stored.read().unwrap_or_else(PoisonError::into_inner);
        let mut policy = self.configured.clone();
        policy.blocked.extend(stored.iter().cloned());
        policy.enabled &= !policy.blocked.remove(ALL_SITES);
        policy
    }

    /// Refuses a blocked site. An address that can't be parsed passes, since the guarded client refuses it.
    pub(super) fn check(&self, url: &str) -> Result<(), LinkError> {
        let policy = self.policy();
        if !policy.enabled {
            return Err(LinkError::SwitchedOff);
        }
        let Ok(site) = site_name(url) else {
            return Ok(());
        };
        let covers = |blocked: &String| {
            let rest = site.strip_prefix(blocked.as_str());
            rest.is_some_and(|port| port.is_empty() || port.starts_with(':'))
        };
        if policy.blocked.iter().any(covers) {
            return Err(LinkError::Blocked { site });
        }
        Ok(())
    }
}

/// Converts a URL or a host name to the form in which a site is blocked.
pub fn site_name(text: &str) -> Result<String, LinkError> {
    let text = text.trim();
    let url = if text.contains("://") {
        Url::parse(text)
    } else {
        Url::parse(&format!("https://{text}"))
    };
    let name = url.ok().and_then(|url| {
        let host = url.host_str()?.trim_end_matches('.').to_lowercase();
        Some(match url.port() {
            Some(port) => format!("{host}:{port}"),
            None => host,
        })
    });
    let is_valid =
        |name: &String| !name.is_empty() && name.len() <= MAX_NAME && !name.contains('*');
    name.filter(is_valid).ok_or_else(|| LinkError::Address {
        site: text.chars().take(MAX_NAME).collect(),
        reason: "expected an address such as farm.example".to_owned(),
    })
}
