//! Tokens of an OpenID Connect provider. An account counts for nothing until a wallet has bound it to its seat.

use folkmoot_commons::{Caller, Refusal, Role, Rule, ensure};
use jsonwebtoken::{Algorithm, DecodingKey, Validation};
use serde::Deserialize;
use serde_json::{Value, json};

use super::sessions::ACCESS;
use crate::Hub;
use crate::database::{DatabaseError, Service};
use crate::log::digest;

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
    keys: Vec<Value>,
    asked: u64,
}

#[derive(Deserialize)]
struct Claims {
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
    pub(super) async fn federated(&self, token: &str, key: &str) -> Result<Caller, Refusal> {
        let claims = self.claims(token, key).await?;
        let found = sqlx::query_as("SELECT wallet, readers FROM identities WHERE id = $1")
            .bind(claims.account());
        let found: Option<(String, String)> = found
            .fetch_optional(self.database.of(Service::Identity))
            .await
            .map_err(DatabaseError::from)?;
        let (wallet, cooperative) = found.ok_or_else(|| Rule::Forbidden.because("this account is bound to no seat; sign in once by wallet, with this token as `bind`"))?;
        let mut caller = self.caller(&wallet, cooperative.parse().ok())?;
        self.check_home(&caller, &claims)?;
        // a provider gives no more than a steward could, and its accounts reach no further than their cooperative
        let given = claims.roles.iter().filter_map(|role| role.parse().ok());
        caller
            .roles
            .extend(given.filter(|role| matches!(role, Role::Member | Role::Coordinator)));
        caller.roles.retain(|role| !role.is_network_wide());
        Ok(caller)
    }

    pub(super) async fn bind(&self, caller: &Caller, token: &str) -> Result<(), Refusal> {
        let (claims, actor) = (
            self.claims(token, &key_of(token).unwrap_or_default())
                .await?,
            caller.acting()?,
        );
        self.check_home(caller, &claims)?;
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

    async fn claims(&self, token: &str, key: &str) -> Result<Claims, Refusal> {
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
        let read =
            jsonwebtoken::decode::<Claims>(token, &self.key(provider, key).await?, &validation);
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

    async fn key(
        &self,
        Provider { issuer, .. }: &Provider,
        id: &str,
    ) -> Result<DecodingKey, Refusal> {
        let find = |keys: &[Value]| {
            let key = keys.iter().find(|key| key["kid"] == id)?;
            DecodingKey::from_rsa_components(key["n"].as_str()?, key["e"].as_str()?).ok()
        };
        let (mut ring, now) = (self.keyring.lock().await, self.clock.now());
        if now >= ring.asked + find(&ring.keys).map_or(ASK_AGAIN.0, |_| ASK_AGAIN.1) {
            ring.asked = now;
            let discovery = self
                .fetch(&format!("{issuer}/.well-known/openid-configuration"))
                .await?;
            let set = self
                .fetch(discovery["jwks_uri"].as_str().unwrap_or_default())
                .await?;
            ring.keys = set["keys"].as_array().cloned().unwrap_or_default();
        }
        find(&ring.keys).ok_or_else(|| {
            Rule::SignedOut.because(format!("the token is not signed by a key of {issuer}"))
        })
    }

    async fn fetch(&self, url: &str) -> Result<Value, Refusal> {
        let fetching = async {
            self.http
                .get(url)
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
}
