//! Sign-in, members and the audit log.

use folkmoot_commons::wire::{Accepted, Challenge, Grant, Personal, Tokens};
use folkmoot_commons::{BookingRequest, Caller, Head, Refusal};
use uuid::Uuid;

use super::Hub;
use crate::audit::{RefusalQuery, Refused};
use crate::chain::Tenure;
use crate::identity::Claims;

impl Hub {
    /// Looks up an authenticated wallet's seat and roles.
    ///
    /// Without a `cooperative`, it uses the first one in which the wallet is a member.
    ///
    /// # Errors
    /// The wallet has no seat in that cooperative, or no role on this server.
    pub fn caller(&self, wallet: &str, cooperative: Option<Uuid>) -> Result<Caller, Refusal> {
        self.authenticator.caller(wallet, cooperative)
    }

    /// Like [`Hub::caller`], but a group that has left can still read and complete its own agreements.
    pub fn caller_or_former(
        &self,
        wallet: &str,
        cooperative: Option<Uuid>,
    ) -> Result<Caller, Refusal> {
        self.authenticator
            .caller_of(wallet, cooperative, Tenure::CurrentOrFormer)
    }

    /// Returns the group and the seat of the member who started an aggregate, unless the seat has had another
    /// holder since.
    pub fn seat_of_initiator(&self, head: &Head) -> Option<(String, u32)> {
        self.members.seat_of_initiator(head)
    }

    /// Identifies the caller from a bearer token issued by this server or its identity provider.
    ///
    /// # Errors
    /// The token is invalid or has expired, or its wallet has lost its seat.
    pub async fn authenticate(&self, token: &str) -> Result<Caller, Refusal> {
        self.authenticator.authenticate(token).await
    }

    /// Returns the text that a wallet signs to sign in.
    ///
    /// Challenges aren't stored, so requesting many can't evict anyone else's.
    ///
    /// # Errors
    /// The wallet's address is invalid.
    pub fn challenge(&self, wallet: &str) -> Result<Challenge, Refusal> {
        self.authenticator.challenge(wallet)
    }

    /// Issues tokens for a signed challenge or a refresh token.
    ///
    /// # Errors
    /// The signature or the refresh token is invalid, or was used before.
    pub async fn grant(&self, grant: Grant) -> Result<Tokens, Refusal> {
        self.authenticator.grant(grant).await
    }

    /// Identifies the caller from an account at the identity provider.
    ///
    /// # Errors
    /// The account is not bound to a seat, or its wallet has lost the seat.
    pub async fn federated(&self, claims: &Claims) -> Result<Caller, Refusal> {
        self.authenticator.federated(claims).await
    }

    /// Binds a provider's account to the seat of a caller who has signed in by wallet.
    ///
    /// # Errors
    /// The account belongs to another cooperative.
    pub async fn bind(&self, caller: &Caller, claims: &Claims) -> Result<(), Refusal> {
        self.authenticator.bind(caller, claims).await
    }

    /// Returns the client id through which the members of the cooperative with this domain sign in.
    pub fn client_id(&self, domain: &str) -> String {
        self.authenticator.oidc().client_id(domain)
    }

    /// Returns the provider's sign-in URL, from its cached discovery document.
    pub async fn authorization_endpoint(&self) -> Option<String> {
        self.authenticator.oidc().authorization_endpoint().await
    }

    /// Completes an authorization code flow with PKCE (RFC 7636).
    ///
    /// # Errors
    /// The provider is unreachable, or returns no valid token for the code.
    pub async fn redeem(
        &self,
        client: &str,
        redirect_uri: &str,
        code: &str,
        verifier: &str,
    ) -> Result<Claims, Refusal> {
        self.authenticator
            .oidc()
            .redeem(client, redirect_uri, code, verifier)
            .await
    }

    /// Registers the caller as a member of their cooperative, without a profile. An existing member stays unchanged.
    ///
    /// # Errors
    /// The caller has no seat in a registered cooperative.
    pub async fn register(&self, caller: &Caller) -> Result<(), Refusal> {
        self.members.register(caller).await
    }

    /// Registers the caller as a member of their cooperative if necessary, and stores their profile.
    ///
    /// # Errors
    /// The caller has no seat, or another member has the same email address.
    pub async fn enrol(
        &self,
        caller: &Caller,
        key: &str,
        personal: &Personal,
    ) -> Result<Accepted, Refusal> {
        let events = self.members.enrol(caller, key, personal).await?;
        self.commands.accepted(events)
    }

    /// Returns a member's profile to that member, or to a caller who may assign their roles.
    ///
    /// # Errors
    /// There is no such member, or the caller may not see the profile.
    pub async fn personal(&self, caller: &Caller, member: Uuid) -> Result<Personal, Refusal> {
        self.members.profile(caller, member).await
    }

    /// Destroys a member's key, and unbinds their accounts at the identity provider.
    ///
    /// # Errors
    /// See [`Hub::personal`].
    pub async fn erase(&self, caller: &Caller, member: Uuid) -> Result<(), Refusal> {
        self.members.erase(caller, member).await?;
        // The report tables hold the profile in plain text.
        self.projector.project().await
    }

    /// Returns the profile and the bound accounts of a seat's holder, who may have left, if there are any. The
    /// caller must check who is asking.
    pub async fn profile_of_seat(
        &self,
        group: &str,
        seat: u32,
    ) -> Result<Option<(Personal, Vec<String>)>, Refusal> {
        let Some(home) = self.store.cooperative_of(group) else {
            return Ok(None);
        };
        let found = self.members.profile_of_seat(home, seat).await?;
        Ok(Some(found).filter(|found| *found != Default::default()))
    }

    /// Returns the bookings that a seat's holder has asked for since a Unix time. The caller must check who is
    /// asking.
    pub async fn bookings_of_seat(
        &self,
        group: &str,
        seat: u32,
        since: i64,
    ) -> Result<Vec<BookingRequest>, Refusal> {
        match self.store.cooperative_of(group) {
            Some(home) => self.members.bookings_of_seat(home, seat, since).await,
            None => Ok(Vec::new()),
        }
    }

    /// Like [`Hub::erase`] for a seat's holder, who may have left. The caller must check who is asking.
    pub async fn erase_seat(&self, group: &str, seat: u32) -> Result<(), Refusal> {
        let Some(home) = self.store.cooperative_of(group) else {
            return Ok(());
        };
        self.members.erase_seat(home, seat).await?;
        self.projector.project().await
    }

    /// Records a refusal in the audit log.
    ///
    /// Every interface calls this. Anonymous refusals are only logged and counted, so that strangers can't fill the
    /// database.
    pub async fn note(&self, caller: Option<&Caller>, action: &str, refusal: &Refusal) {
        self.audit.record(caller, action, refusal).await;
    }

    /// Writes the buffered refusals to the database.
    ///
    /// # Errors
    /// The database is unreachable. The refusals stay in the buffer.
    pub async fn keep_refusals(&self) -> Result<(), Refusal> {
        self.audit.flush().await
    }

    /// Returns a page of refusals, newest first, and the `after` of the next page if there is one.
    ///
    /// # Errors
    /// The caller may not audit, or the query is malformed.
    pub async fn refusal_page(
        &self,
        caller: &Caller,
        query: &RefusalQuery,
    ) -> Result<(Vec<Refused>, Option<String>), Refusal> {
        self.audit.page(caller, query).await
    }

    /// Returns the latest 200 refusals in the caller's cooperative, newest first. Auditors see every cooperative's.
    ///
    /// # Errors
    /// The caller may not audit.
    pub async fn refusals(&self, caller: &Caller) -> Result<Vec<Refused>, Refusal> {
        Ok(self.refusal_page(caller, &RefusalQuery::default()).await?.0)
    }
}
