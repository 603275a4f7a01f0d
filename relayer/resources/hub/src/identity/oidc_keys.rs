//! Fetches and caches an OpenID Connect provider's discovery document and public keys.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::Clock;
use folkmoot_commons::{Refusal, Rule, ensure};
use folkmoot_detail::detail;
use jsonwebtoken::DecodingKey;
use serde_json::Value;
use tokio::sync::{Mutex, MutexGuard};

use crate::settings::Provider;

/// Short, because the page for signing in by wallet waits for the provider too.
const TIMEOUT: Duration = Duration::from_secs(5);
/// Seconds before the provider is asked again for something that the cache lacks.
const RETRY_AFTER: u64 = 10;
/// Seconds before the cache is refreshed in any case.
const REFRESH_AFTER: u64 = 600;

#[derive(Default)]
struct Keyring {
    discovery: Value,
    keys: Vec<Value>,
    fetched_at: u64,
}

impl Keyring {
    /// A provider that has only one key need not name it.
    fn key(&self, id: Option<&str>) -> Option<DecodingKey> {
        let key = match (id, self.keys.as_slice()) {
            (None, [only]) => only,
            _ => self
                .keys
                .iter()
                .find(|key| id.is_some() && key["kid"].as_str() == id)?,
        };
        let part = |name: &str| key[name].as_str();
        match part("kty")? {
            "RSA" => DecodingKey::from_rsa_components(part("n")?, part("e")?).ok(),
            "EC" => DecodingKey::from_ec_components(part("x")?, part("y")?).ok(),
            "OKP" => DecodingKey::from_ed_components(part("x")?).ok(),
            _ => None,
        }
    }
}

pub(crate) struct KeyCache {
    http: reqwest::Client,
    clock: Arc<dyn Clock>,
    keyring: Mutex<Keyring>,
}

impl KeyCache {
    pub fn new(http: &reqwest::Client, clock: &Arc<dyn Clock>) -> Self {
        Self {
            http: http.clone(),
            clock: Arc::clone(clock),
            keyring: Mutex::default(),
        }
    }

    pub async fn discovery(&self, provider: &Provider) -> Result<Value, Refusal> {
        let keyring = self
            .keyring(provider, |cached| !cached.discovery.is_null())
            .await?;
        Ok(keyring.discovery.clone())
    }

    pub async fn key(&self, provider: &Provider, id: Option<&str>) -> Result<DecodingKey, Refusal> {
        let issuer = &provider.issuer;
        let keyring = self
            .keyring(provider, |cached| cached.key(id).is_some())
            .await?;
        keyring
            .key(id)
            .ok_or_else(|| Rule::SignedOut.because(detail!("token-key-unknown", issuer)))
    }

    async fn keyring(
        &self,
        provider: &Provider,
        suffices: impl FnOnce(&Keyring) -> bool,
    ) -> Result<MutexGuard<'_, Keyring>, Refusal> {
        let issuer = provider.issuer.trim_end_matches('/');
        let (mut keyring, now) = (self.keyring.lock().await, self.clock.now());
        let pause = if suffices(&keyring) {
            REFRESH_AFTER
        } else {
            RETRY_AFTER
        };
        if now >= keyring.fetched_at + pause {
            keyring.fetched_at = now;
            let url = format!("{issuer}/.well-known/openid-configuration");
            keyring.discovery = fetch(self.http.get(url)).await?;
            let url = keyring.discovery["jwks_uri"].as_str().unwrap_or_default();
            let set = fetch(self.http.get(url)).await?;
            keyring.keys = set["keys"].as_array().cloned().unwrap_or_default();
        }
        Ok(keyring)
    }
}

pub(super) async fn fetch(request: reqwest::RequestBuilder) -> Result<Value, Refusal> {
    let unreachable =
        |error: reqwest::Error| Rule::Unavailable.because(detail!("provider-failed", error));
    let response = request.timeout(TIMEOUT).send().await.map_err(unreachable)?;
    let (status, body) = (response.status(), response.json::<Value>().await);
    let code = body.as_ref().ok().and_then(|body| body["error"].as_str());
    ensure!(
        status.is_success(),
        Unavailable,
        "provider-answered",
        status,
        text = format!("{:.100}", code.unwrap_or_default())
    );
    body.map_err(unreachable)
}
