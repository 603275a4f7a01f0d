//! Identifies callers. A token only names a wallet: its seat and roles are looked up for each request, and it can't vote.

use std::sync::Arc;

use folkmoot_api::wallet::Wallet;
use folkmoot_chain::clock::Clock;
use folkmoot_commons::wire::{Challenge, Grant, Tokens};
use folkmoot_commons::{Actor, Aggregate, Caller, Member, Refusal, Role, Rule, ensure};
use folkmoot_detail::detail;
use folkmoot_rules::Seconds;
use folkmoot_wallets::SignInService;
use serde_json::json;
use uuid::Uuid;

use super::oidc::{Claims, OidcClient, is_provider_token};
use super::sessions::Sessions;
use crate::audit::AuditLog;
use crate::chain::{ChainReader, GroupAccounts, Tenure};
use crate::database::{DatabaseError, Service};
use crate::event_store::EventStore;
use crate::settings::Settings;

/// How long a sign-in challenge is valid.
const CHALLENGE_SECS: u64 = 300;

fn parse_wallet(address: &str) -> Result<Wallet, Refusal> {
    folkmoot_wallets::wallet_of(address).map_err(|error| {
        Rule::Invalid.because(detail!(
            "wallet-invalid",
            wallet = format!("{address:?}"),
            reason = error.detail()
        ))
    })
}

/// Owns the sessions and the identity provider's client.
pub(crate) struct Authenticator {
    origin: String,
    admins: Vec<String>,
    auditors: Vec<String>,
    sessions: Sessions,
    oidc: OidcClient,
    chain: Arc<ChainReader>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
    audit: Arc<AuditLog>,
    clock: Arc<dyn Clock>,
}

impl Authenticator {
    pub fn new(
        settings: &Settings,
        http: &reqwest::Client,
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
        audit: &Arc<AuditLog>,
        clock: &Arc<dyn Clock>,
    ) -> Self {
        Self {
            origin: settings.origin.clone(),
            admins: settings.admins.clone(),
            auditors: settings.auditors.clone(),
            sessions: Sessions::new(store.database()),
            oidc: OidcClient::new(settings.provider.clone(), http, clock),
            chain: Arc::clone(chain),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
            audit: Arc::clone(audit),
            clock: Arc::clone(clock),
        }
    }

    pub fn oidc(&self) -> &OidcClient {
        &self.oidc
    }

    /// Lets other processes verify this one's challenges, and notices the sessions that they have revoked.
    pub(crate) async fn sync_sessions(&self) -> Result<(), Refusal> {
        self.sessions.sync(self.clock.now()).await
    }

    pub async fn prune_sessions(&self) -> Result<(), Refusal> {
        self.sessions.prune(self.clock.now()).await
    }

    /// Looks up an authenticated wallet's seat and roles.
    ///
    /// Without a `cooperative`, it uses the first one in which the wallet is a member.
    pub fn caller(&self, wallet: &str, cooperative: Option<Uuid>) -> Result<Caller, Refusal> {
        self.caller_of(wallet, cooperative, Tenure::Current)
    }

    pub(crate) fn caller_of(
        &self,
        wallet: &str,
        cooperative: Option<Uuid>,
        tenure: Tenure,
    ) -> Result<Caller, Refusal> {
        self.chain.model_with_network()?;
        let groups = self.accounts.groups_of(wallet, tenure);
        let found = self.store.read(|state| {
            let own = state.cooperatives().filter(|(id, one)| {
                cooperative.is_none_or(|wanted| wanted == *id)
                    && groups.contains(&one.registration.group)
            });
            let memberships = own.filter_map(|(id, one)| {
                let seat = self.accounts.seat_of(&one.registration.group, wallet)?;
                let member = Member::id(id, seat);
                let mut roles = state
                    .get(member)
                    .and_then(Aggregate::member)
                    .map(|one| one.roles.clone())
                    .unwrap_or_default();
                roles.extend(
                    one.registration
                        .arrangements
                        .stewards
                        .contains(&seat)
                        .then_some(Role::Steward),
                );
                Some((
                    Actor {
                        cooperative: id,
                        member: Some(member),
                    },
                    roles,
                ))
            });
            let departed = std::cell::LazyCell::new(|| self.chain.departed(state));
            memberships.min_by_key(|(actor, roles)| {
                let has_left = groups.len() > 1 && departed.contains(&actor.cooperative);
                (has_left, !roles.contains(&Role::Member))
            })
        });
        ensure!(
            found.is_some() || cooperative.is_none(),
            Forbidden,
            "no-seat-in-cooperative",
            wallet,
            cooperative = cooperative.unwrap_or_default()
        );
        let (actor, roles) = found.unzip();
        let mut roles = roles.unwrap_or_default();
        roles.extend((!groups.is_empty()).then_some(Role::Guest));
        let appointed = [
            (Role::Auditor, &self.auditors),
            (Role::NetworkAdmin, &self.admins),
        ];
        for (role, holders) in appointed {
            roles.extend(holders.iter().any(|one| one == wallet).then_some(role));
        }
        ensure!(!roles.is_empty(), Forbidden, "no-seat-in-network", wallet);
        Ok(Caller {
            wallet: wallet.to_owned(),
            actor,
            roles,
        })
    }

    /// Identifies the caller from a bearer token issued by this server or its identity provider.
    pub async fn authenticate(&self, token: &str) -> Result<Caller, Refusal> {
        ensure!(!token.is_empty(), SignedOut, "access-token-missing");
        if is_provider_token(token) {
            return Box::pin(async {
                self.federated(&self.oidc.verify_bearer(token).await?).await
            })
            .await;
        }
        let (wallet, cooperative) = self.sessions.holder(token, self.clock.now()).await?;
        self.audited(&wallet, "use a token", self.caller(&wallet, cooperative))
            .await
    }

    /// Returns the text that a wallet signs to sign in.
    ///
    /// Challenges aren't stored, so requesting many can't evict anyone else's.
    pub fn challenge(&self, wallet: &str) -> Result<Challenge, Refusal> {
        let (wallet, now) = (parse_wallet(wallet)?, self.clock.now());
        let text = self
            .sign_in()
            .challenge(Some(&wallet), &self.sessions.key.nonce(now)?, now);
        Ok(Challenge { text })
    }

    fn sign_in(&self) -> SignInService<'_> {
        SignInService::new(&self.origin, self.chain.chain_id(), Seconds(CHALLENGE_SECS))
    }

    /// Returns the time at which a challenge was issued, if it is still valid.
    async fn check_nonce(&self, nonce: &str) -> Result<u64, Refusal> {
        let issued = self
            .sessions
            .key
            .verify_nonce(nonce, self.clock.now())
            .await?;
        let issued = issued.filter(|issued| self.clock.now() < issued + CHALLENGE_SECS);
        issued.ok_or_else(|| {
            Rule::SignedOut.because(detail!("challenge-invalid", seconds = CHALLENGE_SECS))
        })
    }

    /// Issues tokens for a signed challenge or a refresh token.
    pub async fn grant(&self, grant: Grant) -> Result<Tokens, Refusal> {
        match grant {
            Grant::RefreshToken { refresh_token } => {
                let now = self.clock.now();
                let claims = self.sessions.claims(&refresh_token, now).await?;
                let tokens = self.sessions.refresh(&claims, now).await;
                self.audited(&claims.sub, "refresh a token", tokens).await
            }
            Grant::Wallet {
                text,
                signature,
                cooperative,
                bind,
            } => {
                let (account, nonce) = SignInService::account_and_nonce(&text);
                let wallet = parse_wallet(account)?;
                let issued = self.check_nonce(nonce).await?;
                self.sign_in()
                    .verify(Some(&wallet), nonce, issued, &signature)
                    .map_err(|error| Rule::SignedOut.because(error.detail()))?;
                let signing_in = async {
                    let caller = self.caller(wallet.key(), cooperative)?;
                    let tokens = self
                        .sessions
                        .begin(nonce, wallet.key(), cooperative, self.clock.now())
                        .await?;
                    if let Some(token) = bind {
                        self.bind(&caller, &self.oidc.verify_bearer(&token).await?)
                            .await?;
                    }
                    Ok(tokens)
                };
                self.audited(wallet.key(), "sign in", signing_in.await)
                    .await
            }
        }
    }

    /// Identifies the caller from an account at the identity provider.
    pub async fn federated(&self, claims: &Claims) -> Result<Caller, Refusal> {
        let found = sqlx::query_as("SELECT wallet, readers FROM identities WHERE id = $1")
            .bind(claims.account());
        let found: Option<(String, String)> = found
            .fetch_optional(self.store.database().pool(Service::Identity))
            .await
            .map_err(DatabaseError::from)?;
        let (wallet, cooperative) =
            found.ok_or_else(|| Rule::Forbidden.because(detail!("account-not-linked")))?;
        let seated = self
            .caller(&wallet, cooperative.parse().ok())
            .and_then(|caller| self.check_home(&caller, claims).map(|()| caller));
        let mut caller = self.audited(&wallet, "use an account", seated).await?;
        // A provider can grant no more than a steward could, and its accounts have no network-wide roles.
        let given = claims
            .roles
            .as_array()
            .filter(|_| claims.cooperative.is_some());
        let given = given.into_iter().flatten();
        let given = given.filter_map(|role| role.as_str()?.parse().ok());
        caller
            .roles
            .extend(given.filter(|role| matches!(role, Role::Member | Role::Coordinator)));
        caller.roles.retain(|role| !role.is_network_wide());
        Ok(caller)
    }

    /// Binds a provider's account to the seat of a caller who has signed in by wallet.
    pub async fn bind(&self, caller: &Caller, claims: &Claims) -> Result<(), Refusal> {
        let actor = caller.acting()?;
        self.check_home(caller, claims)?;
        let row = json!({ "id": claims.account(), "readers": actor.cooperative, "member_id": actor.member, "wallet": caller.wallet });
        Ok(self
            .store
            .database()
            .upsert(Service::Identity, "identities", &[row])
            .await?)
    }

    /// Checks that a token's `cooperative` claim, if any, is the domain of the caller's cooperative.
    fn check_home(&self, caller: &Caller, claims: &Claims) -> Result<(), Refusal> {
        self.store.read(|state| {
            let domain = &state
                .cooperative(caller.acting()?.cooperative)?
                .registration
                .domain;
            let claimed = claims.cooperative.as_ref().unwrap_or(domain);
            ensure!(
                claimed == domain,
                Forbidden,
                "token-for-other-cooperative",
                cooperative = claimed,
                domain
            );
            Ok(())
        })
    }

    /// Audits a failed sign-in if the authenticated wallet has or had a seat in a cooperative. The interfaces can't do
    /// this, because they have no caller to attribute it to.
    async fn audited<T>(
        &self,
        wallet: &str,
        action: &str,
        outcome: Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        if let Err(refusal) = &outcome
            && let Some(cooperative) = self.home_of(wallet)
        {
            self.audit
                .buffer(wallet, cooperative, action, refusal)
                .await;
        }
        outcome
    }

    /// Returns a cooperative in which the wallet has or had a seat.
    fn home_of(&self, wallet: &str) -> Option<Uuid> {
        let model = self.chain.model();
        let had_seat = |group: &str| {
            model
                .group(group)
                .is_some_and(|group| group.state.seats.last_of(wallet).is_some())
        };
        self.store.read(|state| {
            let mut all = state.cooperatives();
            all.find_map(|(id, one)| had_seat(&one.registration.group).then_some(id))
        })
    }
}
