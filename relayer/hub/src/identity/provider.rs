//! Tokens of an OpenID Connect provider. An account counts for nothing until a wallet has bound it to its seat.

use folkmoot_commons::{Caller, Refusal, Role, Rule, ensure};
use jsonwebtoken::{Algorithm, DecodingKey, Validation};
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::sync::MutexGuard;

use super::sessions::ACCESS;
use crate::Hub;
use crate::database::{DatabaseError, Service};
use crate::log::digest;

/// How long it may take to answer: the page on which one signs in by wallet waits for it too.
const PATIENCE: std::time::Duration = std::time::Duration::from_secs(5);
/// Seconds before its keys are asked for again: for a key that is unknown, and in any case.
const ASK_AGAIN: (u64, u64) = (10, 600);

/// An OpenID Connect provider, such as a realm of Keycloak.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Provider {
    /// Its `iss`.
    pub issuer: String,
    /// What its tokens for this server have in `aud`.
    pub audience: String,
}

/// Its keys, and when they were last asked for.
#[derive(Default)]
pub(crate) struct Keyring {
    discovery: Value,
    keys: Vec<Value>,
    asked: u64,
}

/// What a token of the provider has said of its holder.
#[derive(Clone, Deserialize)]
pub struct Claims {
    iss: String,
    sub: String,
    iat: u64,
    exp: u64,
    /// A cooperative's domain.
    cooperative: String,
    #[serde(default)]
    roles: Vec<String>,
}

impl Claims {
    fn account(&self) -> String {
        digest(&format!("{} {}", self.iss, self.sub))
    }
}

/// Which key a token names. This server's own name none.
pub(super) fn key_of(token: &str) -> Option<String> {
    jsonwebtoken::decode_header(token).ok()?.kid
}

impl Hub {
    /// Where a browser signs in at the provider, as of the last time that it answered.
    pub async fn authorization_endpoint(&self) -> Option<String> {
        let ring = self
            .keyring(self.settings.provider.as_ref()?, |ring| {
                !ring.discovery.is_null()
            })
            .await
            .ok()?;
        ring.discovery["authorization_endpoint"]
            .as_str()
            .map(str::to_owned)
    }

    /// Ends an authorization code flow with PKCE (RFC 7636).
    ///
    /// # Errors
    /// The provider is gone, or gives no good token for the code.
    pub async fn redeem(
        &self,
        client: &str,
        redirect_uri: &str,
        code: &str,
        verifier: &str,
    ) -> Result<Claims, Refusal> {
        let url = self.keyring.lock().await.discovery["token_endpoint"].clone();
        let fields = [
            ("grant_type", "authorization_code"),
            ("client_id", client),
            ("redirect_uri", redirect_uri),
            ("code", code),
            ("code_verifier", verifier),
        ];
        let tokens = fetch(
            self.http
                .post(url.as_str().unwrap_or_default())
                .form(&fields),
        )
        .await?;
        self.claims(tokens["access_token"].as_str().unwrap_or_default())
            .await
    }

    /// Whose an account is.
    ///
    /// # Errors
    /// No wallet has bound it, or that has lost its seat.
    pub async fn federated(&self, claims: &Claims) -> Result<Caller, Refusal> {
        let found = sqlx::query_as("SELECT wallet, readers FROM identities WHERE id = $1")
            .bind(claims.account());
        let found: Option<(String, String)> = found
            .fetch_optional(self.database.of(Service::Identity))
            .await
            .map_err(DatabaseError::from)?;
        let (wallet, cooperative) = found.ok_or_else(|| Rule::Forbidden.because("this account is bound to no seat; sign in once by wallet, with this token as `bind`"))?;
        let seated = self
            .caller(&wallet, cooperative.parse().ok())
            .and_then(|caller| self.check_home(&caller, claims).map(|()| caller));
        let mut caller = self.audited(&wallet, "use an account", seated).await?;
        // a provider gives no more than a steward could, and its accounts reach no further than their cooperative
        let given = claims.roles.iter().filter_map(|role| role.parse().ok());
        caller
            .roles
            .extend(given.filter(|role| matches!(role, Role::Member | Role::Coordinator)));
        caller.roles.retain(|role| !role.is_network_wide());
        Ok(caller)
    }

    /// Binds an account to the seat of a caller who has signed in by wallet.
    ///
    /// # Errors
    /// It is of another cooperative.
    pub async fn bind(&self, caller: &Caller, claims: &Claims) -> Result<(), Refusal> {
        let actor = caller.acting()?;
        self.check_home(caller, claims)?;
        let row = json!({ "id": claims.account(), "readers": actor.cooperative, "member_id": actor.member, "wallet": caller.wallet });
        Ok(self
            .database
            .keep(Service::Identity, "identities", &[row])
            .await?)
    }

    fn check_home(&self, caller: &Caller, claims: &Claims) -> Result<(), Refusal> {
        self.read(|state| {
            let domain = &state
                .cooperative(caller.acting()?.cooperative)?
                .registration
                .domain;
            ensure!(
                *domain == claims.cooperative,
                Forbidden,
                "the token is for {}, and the seat is in {domain}",
                claims.cooperative
            );
            Ok(())
        })
    }

    pub(super) async fn claims(&self, token: &str) -> Result<Claims, Refusal> {
        let provider = self
            .settings
            .provider
            .as_ref()
            .ok_or_else(|| Rule::SignedOut.because("this server has no identity provider"))?;
        let mut validation = Validation::new(Algorithm::RS256);
        validation.set_issuer(&[&provider.issuer]);
        validation.set_audience(&[&provider.audience]);
        validation.set_required_spec_claims(&["exp", "iss", "aud"]);
        validation.leeway = 0;
        let read = jsonwebtoken::decode::<Claims>(
            token,
            &self
                .key(provider, &key_of(token).unwrap_or_default())
                .await?,
            &validation,
        );
        let claims = read
            .map_err(|error| {
                Rule::SignedOut.because(format!(
                    "the token of {} is not good: {error}",
                    provider.issuer
                ))
            })?
            .claims;
        let life = claims.exp.saturating_sub(claims.iat);
        ensure!(
            life <= ACCESS,
            SignedOut,
            "the token is good for {life} s, at most {ACCESS} are allowed"
        );
        Ok(claims)
    }

    async fn key(&self, provider: &Provider, id: &str) -> Result<DecodingKey, Refusal> {
        let find = |keys: &[Value]| {
            let key = keys.iter().find(|key| key["kid"] == id)?;
            DecodingKey::from_rsa_components(key["n"].as_str()?, key["e"].as_str()?).ok()
        };
        let ring = self
            .keyring(provider, |ring| find(&ring.keys).is_some())
            .await?;
        find(&ring.keys).ok_or_else(|| {
            Rule::SignedOut.because(format!(
                "the token is not signed by a key of {}",
                provider.issuer
            ))
        })
    }

    async fn keyring(
        &self,
        Provider { issuer, .. }: &Provider,
        will_do: impl FnOnce(&Keyring) -> bool,
    ) -> Result<MutexGuard<'_, Keyring>, Refusal> {
        let (mut ring, now) = (self.keyring.lock().await, self.clock.now());
        let pause = if will_do(&ring) {
            ASK_AGAIN.1
        } else {
            ASK_AGAIN.0
        };
        if now >= ring.asked + pause {
            ring.asked = now;
            ring.discovery = fetch(
                self.http
                    .get(format!("{issuer}/.well-known/openid-configuration")),
            )
            .await?;
            let set = fetch(
                self.http
                    .get(ring.discovery["jwks_uri"].as_str().unwrap_or_default()),
            )
            .await?;
            ring.keys = set["keys"].as_array().cloned().unwrap_or_default();
        }
        Ok(ring)
    }
}

async fn fetch(request: reqwest::RequestBuilder) -> Result<Value, Refusal> {
    let fetching = async {
        request
            .timeout(PATIENCE)
            .send()
            .await?
            .error_for_status()?
            .json()
            .await
    };
    fetching.await.map_err(|error| {
        Rule::Unavailable.because(format!("the identity provider can't be asked: {error}"))
    })
}
