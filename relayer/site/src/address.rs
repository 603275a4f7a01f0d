//! Changes a site's address, and remembers the earlier ones.

use folkmoot_services::addresses::{Addresses, has_same_host};
use reqwest::Url;

use crate::settings::public_url;
use crate::{Settings, SiteError};

impl Settings {
    /// Internal. Makes `given` the public address. Returns true if members need new passkeys there.
    #[doc(hidden)]
    pub fn change_address(&mut self, given: &str) -> Result<bool, SiteError> {
        let new = public_url(given)?;
        if !allows_passkeys(&new) {
            let given = given.to_owned();
            return Err(SiteError::PublicUrl { given });
        }
        self.former_urls.retain(|url| !has_same_host(url, &new));
        self.ended_urls.retain(|url| !has_same_host(url, &new));
        let old = self.public_url.replace(new.clone());
        let Some(old) = old.filter(|old| allows_passkeys(old) && !has_same_host(old, &new)) else {
            return Ok(false);
        };
        self.former_urls.push(old);
        Ok(true)
    }

    /// Internal. Stops accepting passkeys at the former addresses.
    #[doc(hidden)]
    pub fn end_former_addresses(&mut self) {
        self.ended_urls.append(&mut self.former_urls);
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
