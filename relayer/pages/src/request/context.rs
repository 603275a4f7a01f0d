//! The context of one request: its parameters, the visitor's wallet and language, and a snapshot of the model.

use std::ops::Deref;
use std::str::FromStr;
use std::sync::Arc;

use axum::body::Bytes;
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode, Uri, header};
use folkmoot_api::msg::SeatView;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_runtime::sessions::Session;
use folkmoot_runtime::{Site, Visit};
use folkmoot_server::{ClientAddr, KnownMember, TransferProgress};
use folkmoot_services::Context;
use folkmoot_services::membership::{Membership, all_memberships};
use folkmoot_services::register::Privacy;
use folkmoot_services::register::members::has_ended;
use folkmoot_services::secret::{id_of, random_token};
use folkmoot_services::sessions::Expiring;
use folkmoot_words::{Language, TimeZone};

use super::form_count::{FormCount, split_token};
use super::sent_to::SentTo;
use super::uploaded_archive::UploadResult;
use super::values::{Values, value};
use crate::error::Refusal;
use crate::site::Pages;

/// The name of the cookie and of the form field that must match in every POST.
pub(crate) const CSRF: &str = "csrf";

/// The only form field that may contain a file.
pub(crate) const FILE: &str = "file";
/// The form field with the reference to a file that was uploaded earlier.
pub(crate) const KEPT_FILE: &str = "kept-file";

pub(crate) struct RequestContext {
    /// A stranger's until [`Self::load_session`].
    pub(crate) visit: Visit,
    pub(crate) uri: Uri,
    pub(crate) headers: HeaderMap,
    pub(crate) from: ClientAddr,
    /// Set if the request counts against a member's limits instead of those of its address.
    pub(crate) known_member: Option<KnownMember>,
    /// The wallet named in a cookie. It is unauthenticated, so it may only be used to select public data.
    pub(crate) wallet: Option<Wallet>,
    /// Set by [`Self::load_session`].
    pub(crate) session: Option<Session>,
    /// Whether the database failed to say who has this session cookie. The visitor then sees only public data.
    pub(crate) is_session_unknown: bool,
    /// Set by [`Self::renew_session`].
    pub(super) is_renewed: bool,
    /// This browser's CSRF secret. Forms and the cookie have [`Self::form_token`].
    pub(crate) csrf: String,
    pub(crate) form_count: FormCount,
    pub(crate) query: Values,
    pub(crate) posted: Values,
    /// Whether `posted` is from an earlier request. See [`Self::repeat_step`].
    pub(super) is_repeated: bool,
    /// A form that this browser posted before it signed in, to be filled in again.
    pub(crate) unsent: Values,
    /// The content of the uploaded file. Its name is in `posted`.
    pub(crate) file: Bytes,
    pub(crate) archive: Option<UploadResult>,
    pub(crate) transfer_progress: TransferProgress,
    pub(crate) segments: Values,
    cookies: Values,
}

impl Deref for RequestContext {
    type Target = Visit;

    fn deref(&self) -> &Visit {
        &self.visit
    }
}

impl RequestContext {
    pub(crate) fn new(pages: &Pages, head: &Parts) -> Self {
        let cookies = SentTo::new(&pages.site, &head.headers).cookies();
        let accepted = head
            .headers
            .get(header::ACCEPT_LANGUAGE)
            .and_then(|tags| tags.to_str().ok());
        let query: Values =
            serde_urlencoded::from_str(head.uri.query().unwrap_or_default()).unwrap_or_default();
        // Feed readers send no cookies, so preferences may also be in the query.
        let chosen = |name| cookies.get(name).or_else(|| query.get(name));
        let language = chosen("language")
            .and_then(|code| Language::among(code))
            .or_else(|| Language::among(accepted?))
            .unwrap_or(Language::English);
        let zone = chosen("zone")
            .and_then(|zone| TimeZone::get(zone).ok())
            .unwrap_or(TimeZone::UTC);
        let chain = model_for(&pages.site, whole_uri(head).path());
        let visit = Visit::new(&pages.site, chain, language, zone);
        Self::of_parts(visit, head, cookies, query)
    }

    /// Creates the context in which a mail or a feed is written.
    pub(crate) fn of_visit(visit: Visit) -> Self {
        let (head, ()) = axum::http::Request::new(()).into_parts();
        let key = visit.signed_in().map(str::to_owned);
        Self {
            wallet: key
                .as_deref()
                .and_then(|key| folkmoot_wallets::wallet_of(key).ok()),
            session: key.map(Session::Wallet),
            ..Self::of_parts(visit, &head, Values::new(), Values::new())
        }
    }

    fn of_parts(visit: Visit, head: &Parts, cookies: Values, query: Values) -> Self {
        let (csrf, forms_sent) = split_token(value(&cookies, CSRF));
        Self {
            wallet: folkmoot_wallets::wallet_of(value(&cookies, "wallet")).ok(),
            session: None,
            is_session_unknown: false,
            is_renewed: false,
            csrf: if csrf.is_empty() {
                random_token()
            } else {
                csrf.to_owned()
            },
            form_count: FormCount::of_cookie(forms_sent),
            query,
            from: head.extensions.get().copied().unwrap_or_default(),
            known_member: head.extensions.get().copied(),
            headers: head.headers.clone(),
            posted: Values::new(),
            is_repeated: false,
            unsent: Values::new(),
            file: Bytes::new(),
            archive: head.extensions.get().cloned(),
            transfer_progress: head.extensions.get().cloned().unwrap_or_default(),
            segments: Values::new(),
            uri: whole_uri(head).clone(),
            visit,
            cookies,
        }
    }

    /// Creates the context in which a feed shows what anybody can see of a wallet's inbox.
    pub(crate) fn about_wallet(&self, wallet: &str) -> Self {
        Self {
            wallet: folkmoot_wallets::wallet_of(wallet).ok(),
            ..Self::of_visit(self.site.public_visit(&self.words))
        }
    }

    /// Creates the context in which a member's private feed is written. The caller must have checked that the member
    /// asked for it while signed in.
    pub(crate) async fn on_behalf_of(&self, wallet: &str) -> Result<Self, Refusal> {
        Ok(Self::of_visit(self.site.visit(wallet, &self.words).await?))
    }

    /// Looks up the session cookie. If the database fails, the session is unknown, and public pages still work.
    pub(crate) async fn load_session(&mut self) {
        let found = self.site.session(self.cookie("session"), &self.chain).await;
        // Browsers share cookies between the ports of a host, so the sign-in may belong to another site on localhost.
        let is_unknown = matches!(found, Ok(None)) && !self.cookie("session").is_empty();
        if is_unknown && (self.is_stranger() || self.has_demo_wallet()) {
            self.wallet = None;
        }
        let has_failed = found.is_err();
        let (session, sum_of_versions) = found.unwrap_or_default().unzip();
        self.session = session;
        if has_failed || self.load_registers(sum_of_versions).await.is_err() {
            self.session = None;
            self.is_session_unknown = !self.cookie("session").is_empty();
            return;
        }
        self.remember_credential(self.cookie("session"));
    }

    /// Tells the rate limits whether later requests with this cookie or token come from a member.
    pub(super) fn remember_credential(&self, secret: &str) {
        let credentials = &self.site.member_credentials;
        credentials.record(secret, self.signed_in(), &self.chain);
    }

    /// Whether the visitor's wallet has neither a seat nor a recovery on this site.
    fn is_stranger(&self) -> bool {
        let (chain, key) = (&self.chain, self.wallet.as_ref().map_or("", Wallet::key));
        chain.seats_of(key).next().is_none()
            && chain
                .groups
                .values()
                .all(|group| group.recoveries_for(key).is_empty())
    }

    /// Signs the visit in, if the session belongs to the visitor's wallet.
    pub(super) async fn load_registers(
        &mut self,
        sum_of_versions: Option<i64>,
    ) -> Result<(), Refusal> {
        let proven = self.session.as_ref().and_then(Session::wallet);
        let named = self.wallet.as_ref().map(Wallet::key);
        let wallet = proven.filter(|_| proven == named);
        Ok(self.visit.load(wallet, sum_of_versions).await?)
    }

    /// Returns the context in which a service acts for the visitor.
    pub(crate) fn services(&self) -> Context<'_> {
        self.visit.context()
    }

    pub(crate) fn sent_to(&self) -> SentTo<'_> {
        SentTo::new(&self.site, &self.headers)
    }

    /// Stores a short-lived value within this client's quota, and returns its token.
    pub(crate) async fn store(&self, value: &impl Expiring) -> Result<String, Refusal> {
        let token = random_token();
        self.store_as(&token, value).await.map(|()| token)
    }

    /// Stores a value under a token that the caller has chosen, unless that token is in use.
    pub(crate) async fn store_as(&self, token: &str, value: &impl Expiring) -> Result<(), Refusal> {
        self.site
            .tokens
            .put(token, value, self.from.0, self.clock())
            .await?;
        Ok(())
    }

    /// Returns a model that has the original of a mirror, even if the group has since left that joint group.
    pub(crate) fn model_with_original(&self, group: &Group, proposal: &Proposal) -> Arc<Model> {
        if self.model.original(group, proposal).is_some() {
            return Arc::clone(&self.model);
        }
        let readable = self.readable.including_former();
        self.site
            .registers
            .view(&self.chain, &readable, self.words.language)
    }

    /// Returns any group of the site. If the visitor may not read it, show only its name, rules and totals.
    pub(crate) fn any_group(&self, address: &str) -> Option<&Group> {
        self.model
            .group(address)
            .or_else(|| self.chain.group(address))
    }

    /// Identifies this browser by a hash of its CSRF token, which must not be stored.
    pub(crate) fn browser_id(&self) -> String {
        id_of(&self.csrf)
    }

    /// Returns the path and query of this request.
    pub(crate) fn local_url(&self) -> &str {
        crate::paths::local(self.uri.path_and_query().map_or("/", |here| here.as_str()))
    }

    pub(crate) fn cookie(&self, name: &str) -> &str {
        value(&self.cookies, name)
    }

    pub(crate) fn query_param(&self, name: &str) -> &str {
        value(&self.query, name)
    }

    pub(crate) fn form_value(&self, name: &str) -> &str {
        value(&self.posted, name)
    }

    pub(crate) fn segment(&self, name: &str) -> &str {
        value(&self.segments, name)
    }

    /// Parses the `{id}` segment of the path.
    pub(crate) fn id<T: FromStr>(&self) -> Result<T, Refusal> {
        self.segment("id")
            .parse()
            .map_err(|_| Refusal::missing("no-such-path"))
    }

    /// Returns the group that the path names.
    pub(crate) fn group(&self) -> Result<&Group, Refusal> {
        self.group_at(self.segment("group"))
    }

    /// Returns the path segment after a group's address, such as `proposals`. It is empty on the group's overview.
    pub(crate) fn section(&self) -> &str {
        self.uri.path().split('/').nth(3).unwrap_or_default()
    }

    pub(crate) fn group_at(&self, address: &str) -> Result<&Group, Refusal> {
        Ok(self.services().group(address)?)
    }

    /// Returns the proposal that the path names, with its group.
    pub(crate) fn proposal(&self) -> Result<(&Group, &Proposal), Refusal> {
        let (group, id) = (self.group()?, self.id()?);
        match group.proposal(id) {
            Some(proposal) => Ok((group, proposal)),
            None if group.state.unreadable.contains(&id) => Err(Refusal::new(
                StatusCode::NOT_IMPLEMENTED,
                "proposal-unreadable",
            )),
            None => Err(Refusal::missing("proposal-unknown")),
        }
    }

    /// Returns the seat that the visitor's wallet holds in a group.
    pub(crate) fn seat_in<'g>(&self, group: &'g Group) -> Option<&'g SeatView> {
        group.state.seats.of(self.wallet.as_ref()?.key())
    }

    /// Whether a seat is a person's whose membership hasn't ended, so that she can be given an office or a duty.
    pub(crate) fn can_serve(&self, group: &Group, seat: &SeatView) -> bool {
        !seat.holder.is_group() && !has_ended(self.services(), group, seat.seat)
    }

    /// Warns a visitor whose membership has ended that a vote undoes the ending.
    pub(crate) fn warning_before_vote(&self, group: &Group) -> Option<String> {
        let own = self.seat_in(group)?;
        has_ended(self.services(), group, own.seat).then(|| self.t("ended-before-voting"))
    }

    /// Returns the visitor's seat in a group, if they are signed in.
    pub(crate) fn member_of<'g>(&self, group: &'g Group) -> Result<&'g SeatView, Refusal> {
        let seat = self.signed_in().and_then(|key| group.state.seats.of(key));
        seat.ok_or_else(Refusal::members_only)
    }

    /// Like [`Self::member_of`], but also accepts the members of a group's partners, at any depth.
    pub(crate) fn membership_in(&self, group: &Group) -> Result<Membership<'_>, Refusal> {
        Ok(self.services().membership_in(group)?)
    }

    /// Returns the visitor's own groups and then their joint groups, each by name. The visitor may not be signed in.
    pub(crate) fn memberships(&self) -> Vec<Membership<'_>> {
        let wallet = self.wallet.iter();
        let mut all: Vec<_> = wallet
            .flat_map(|wallet| all_memberships(&self.model, wallet.key()))
            .collect();
        all.retain(|membership| self.caller().covers(membership.group().address()));
        all.sort_by_key(|membership| (membership.path.len(), membership.group().name()));
        all
    }

    /// Whether the visitor's wallet has a seat in a group, or in one of its partners.
    pub(crate) fn belongs_to(&self, group: &Group) -> bool {
        let is_of_group =
            |membership: &Membership<'_>| membership.group().address() == group.address();
        self.seat_in(group).is_some() || self.memberships().iter().any(is_of_group)
    }

    /// Whether the visitor reads a members-only group from another one, such as its parent or its oversight group. They
    /// can't act in it, so pages offer them no forms.
    pub(crate) fn only_reads(&self, group: &Group) -> bool {
        let privacy = self.site.registers.profile(group.address()).privacy;
        (privacy == Privacy::Members || group.remote().is_some()) && !self.belongs_to(group)
    }

    /// Returns the seats that the visitor's wallet holds now, by the names of their groups.
    pub(crate) fn seats(&self) -> Vec<(&Group, &SeatView)> {
        let wallet = self.wallet.iter();
        let seats = wallet.flat_map(|wallet| self.model.seats_of(wallet.key()));
        let mut seats: Vec<_> = seats.filter(|(_, seat)| seat.left_at.is_none()).collect();
        seats.retain(|(group, _)| self.caller().covers(group.address()));
        seats.sort_by_key(|(group, _)| group.name());
        seats
    }

    /// Whether to offer a link to the host's page.
    pub(crate) fn seems_to_be_host(&self) -> bool {
        let restrictions = &self.site.registers.restrictions;
        self.signed_in()
            .is_some_and(|key| restrictions.names_host(key))
    }
}

/// Returns the latest model. It has dropped groups only for the host, and where members export or erase data.
fn model_for(site: &Site, path: &str) -> Arc<Model> {
    let segments = path.trim_start_matches("/api/v1").split('/').skip(1);
    match segments.collect::<Vec<_>>().as_slice() {
        ["host" | "my-data", ..] | ["groups", _, "move" | "archive" | "my-data", ..] => {
            site.model_with_dropped()
        }
        _ => site.exchange.chain(),
    }
}

/// A nested router sees only the end of the path.
fn whole_uri(head: &Parts) -> &Uri {
    head.extensions
        .get::<axum::extract::OriginalUri>()
        .map_or(&head.uri, |whole| &whole.0)
}
