//! An OpenID Connect client. A provider's account has no rights until a wallet binds it to a seat.

use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_commons::{Refusal, Rule, ensure};
use folkmoot_detail::detail;
use jsonwebtoken::Validation;
use secrecy::ExposeSecret;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::oidc_keys::{KeyCache, fetch};
use super::sessions::ACCESS_TOKEN_SECS;
use super::signing_key::TOKEN_TYPE;
use crate::hash::digest;
use crate::settings::Provider;

/// The verified claims of a provider's token.
#[derive(Clone, Serialize, Deserialize)]
pub struct Claims {
    iss: String,
    sub: String,
    iat: u64,
    /// A cooperative's domain. Optional only if a client id is set, because some providers can't add claims.
    pub(super) cooperative: Option<String>,
    /// Providers use this name for other shapes too. Only a list's strings count.
    #[serde(default)]
    pub(super) roles: Value,
}

impl Claims {
    /// Returns the id under which the account's binding is stored.
    pub(super) fn account(&self) -> String {
        digest(&format!("{} {}", self.iss, self.sub))
    }
}

/// Whether a token is a JWT that this server did not issue.
pub(super) fn is_provider_token(token: &str) -> bool {
    jsonwebtoken::decode_header(token).is_ok_and(|header| header.typ.as_deref() != Some(TOKEN_TYPE))
}

pub(crate) struct OidcClient {
    provider: Option<Provider>,
    http: reqwest::Client,
    keys: KeyCache,
}

impl OidcClient {
    pub fn new(provider: Option<Provider>, http: &reqwest::Client, clock: &Arc<dyn Clock>) -> Self {
        super::jwt_backend::install();
        Self {
            provider,
            http: http.clone(),
            keys: KeyCache::new(http, clock),
        }
    }

    /// Returns the client id through which the members of the cooperative with this domain sign in.
    pub fn client_id(&self, domain: &str) -> String {
        let shared = self
            .provider
            .as_ref()
            .and_then(|provider| provider.client_id.clone());
        shared.unwrap_or_else(|| domain.to_owned())
    }

    /// Returns the provider's sign-in URL, from its cached discovery document.
    pub async fn authorization_endpoint(&self) -> Option<String> {
        let provider = self.provider.as_ref()?;
        let discovery = self.keys.discovery(provider).await.ok()?;
        discovery["authorization_endpoint"]
            .as_str()
            .map(str::to_owned)
    }

    /// Completes an authorization code flow with PKCE (RFC 7636).
    pub async fn redeem(
        &self,
        client: &str,
        redirect_uri: &str,
        code: &str,
        verifier: &str,
    ) -> Result<Claims, Refusal> {
        let provider = self.provider()?;
        let discovery = self.keys.discovery(provider).await?;
        let mut request = self
            .http
            .post(discovery["token_endpoint"].as_str().unwrap_or_default());
        let mut fields = vec![
            ("grant_type", "authorization_code"),
            ("client_id", client),
            ("redirect_uri", redirect_uri),
            ("code", code),
            ("code_verifier", verifier),
        ];
        if let Some(secret) = provider
            .client_secret
            .as_ref()
            .map(ExposeSecret::expose_secret)
        {
            let methods = discovery["token_endpoint_auth_methods_supported"].as_array();
            if methods.is_some_and(|all| all.contains(&json!("client_secret_post"))) {
                fields.push(("client_secret", secret));
            } else {
                request = request.basic_auth(client, Some(secret));
            }
        }
        let tokens = fetch(request.form(&fields)).await?;
        let access_token = tokens["access_token"].as_str().unwrap_or_default();
        // Only the ID token is standard. A realm set up for this server puts its claims into the access token.
        match tokens["id_token"].as_str() {
            Some(id_token) if provider.client_id.is_some() || !is_provider_token(access_token) => {
                self.verify_token(id_token, &[client]).await
            }
            _ => self.verify_bearer(access_token).await,
        }
    }

    fn provider(&self) -> Result<&Provider, Refusal> {
        let provider = self.provider.as_ref();
        provider.ok_or_else(|| Rule::SignedOut.because(detail!("no-identity-provider")))
    }

    /// Checks a bearer token: an access token for this server, or an ID token for the configured client.
    pub(crate) async fn verify_bearer(&self, token: &str) -> Result<Claims, Refusal> {
        let provider = self.provider()?;
        let mut audiences = vec![provider.audience.as_str()];
        audiences.extend(provider.client_id.as_deref());
        self.verify_token(token, &audiences).await
    }

    async fn verify_token(&self, token: &str, audiences: &[&str]) -> Result<Claims, Refusal> {
        let provider = self.provider()?;
        let issuer = provider.issuer.trim_end_matches('/');
        let invalid = |error: jsonwebtoken::errors::Error| {
            Rule::SignedOut.because(detail!("token-invalid", issuer, error))
        };
        let header = jsonwebtoken::decode_header(token).map_err(invalid)?;
        // Only public keys are loaded, and `decode` refuses an algorithm of another family than the key's.
        let key = self
            .keys
            .key(self.provider()?, header.kid.as_deref())
            .await?;
        let mut validation = Validation::new(header.alg);
        // Both spellings have the same discovery document, and providers differ in which one they put into `iss`.
        validation.set_issuer(&[issuer, &format!("{issuer}/")]);
        validation.set_audience(audiences);
        validation.set_required_spec_claims(&["exp", "iss", "aud"]);
        validation.leeway = 0;
        let decoded = jsonwebtoken::decode::<Claims>(token, &key, &validation);
        let claims = decoded.map_err(invalid)?.claims;
        let age = jsonwebtoken::get_current_timestamp().saturating_sub(claims.iat);
        let max_age = provider.max_token_age_s.unwrap_or(ACCESS_TOKEN_SECS);
        ensure!(
            age <= max_age,
            SignedOut,
            "token-too-old",
            age,
            limit = max_age
        );
        ensure!(
            claims.cooperative.is_some() || provider.client_id.is_some(),
            SignedOut,
            "token-without-cooperative"
        );
        Ok(claims)
    }
}
