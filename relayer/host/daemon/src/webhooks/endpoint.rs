//! A webhook's URL, and the signatures of the Standard Webhooks specification.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use folkmoot_outbound::{Error, GuardedClient, Policy, StatusCode};
use folkmoot_store::WebhookEvent;
use ring::hmac;
use secrecy::{ExposeSecret, SecretString};
use sha2::{Digest, Sha256};

use crate::config::{Config, ConfigError, Secret};

/// Creates the client that sends webhooks. A relayer without a public address may reach its own machine.
///
/// # Errors
/// The file of certificate authorities can't be read.
pub fn client(config: &Config) -> Result<GuardedClient, ConfigError> {
    let policy = Policy::of_site(&config.origin(config.listen))
        .allowing(&config.links.private_sites)
        .trusting(&config.tls.read_authorities()?);
    Ok(GuardedClient::new(policy))
}

/// The receiver of a group's events.
#[derive(Debug)]
pub struct Endpoint {
    /// Any part after `#` is never sent, but is part of the signing key.
    setting: SecretString,
}

impl Endpoint {
    /// Reads the setting `notify`.
    ///
    /// # Errors
    /// It names a file that can't be read.
    pub fn of(setting: &Secret) -> Result<Self, ConfigError> {
        let setting = setting.reveal()?;
        Ok(Self { setting })
    }

    fn url(&self) -> &str {
        let setting = self.setting.expose_secret();
        setting.split_once('#').map_or(setting, |(url, _)| url)
    }

    /// Checks the URL's form, without using the network.
    ///
    /// # Errors
    /// The client would refuse every request to it. The error shows only the URL's origin.
    pub fn check(&self, client: &GuardedClient) -> Result<(), Error> {
        client.check(self.url())
    }

    /// Returns the header `webhook-signature` for an attempt at the Unix time `now`.
    pub fn signature(&self, event: &WebhookEvent, now: u64) -> String {
        let secret = Sha256::digest(self.setting.expose_secret());
        let key = hmac::Key::new(hmac::HMAC_SHA256, &secret);
        let content = format!("{}.{now}.{}", event.id, event.body);
        let signature = hmac::sign(&key, content.as_bytes());
        format!("v1,{}", STANDARD.encode(signature))
    }

    pub(super) async fn send(
        &self,
        client: &GuardedClient,
        event: &WebhookEvent,
        now: u64,
    ) -> Result<StatusCode, Error> {
        let timestamp = now.to_string();
        let signature = self.signature(event, now);
        let headers = [
            ("webhook-id", event.id.as_str()),
            ("webhook-timestamp", timestamp.as_str()),
            ("webhook-signature", signature.as_str()),
        ];
        let body = event.body.clone().into_bytes();
        Ok(client.post(self.url(), &headers, body).await?.status)
    }
}
