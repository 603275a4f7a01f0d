//! The context of one request: its parameters, the visitor's wallet and language, and a snapshot of the model.

use std::str::FromStr;
use std::sync::Arc;

use axum::body::Bytes;
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode, Uri, header};
use folkmoot_api::msg::SeatView;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_services::api_tokens::Grant;
use folkmoot_services::database::Database;
use folkmoot_services::membership::{Membership, all_memberships};
use folkmoot_services::notices::MailHints;
use folkmoot_services::off_chain::OffChain;
use folkmoot_services::register::members::has_ended;
use folkmoot_services::register::{Privacy, Readable, Registers};
use folkmoot_services::site_names::SiteNames;
use folkmoot_services::{Caller, Context};
use folkmoot_words::{Language, TimeZone, Words};

use super::form_count::{FormCount, split_token};
use super::uploaded_archive::UploadResult;
use super::values::{Values, value};
use crate::error::Refusal;
use crate::site::client_addr::{ClientAddr, KnownMember};
use crate::site::sessions::Session;
use crate::site::token::{id_of, random_token};
use crate::site::transfer_progress::TransferProgress;
use crate::site::{Pages, Site};

/// The name of the cookie and of the form field that must match in every POST.
pub(crate) const CSRF: &str = "csrf";

/// The only form field that may contain a file.
pub(crate) const FILE: &str = "file";
/// The form field with the reference to a file that was uploaded earlier.
pub(crate) const KEPT_FILE: &str = "kept-file";

pub(crate) struct RequestContext {
    pub(crate) site: Arc<Site>,
    /// The groups that the visitor may read, with their private texts resolved.
    pub(crate) model: Arc<Model>,
    /// Every group, as the chain has it. Use it only where a visitor who isn't a member has business with a group.
    pub(crate) chain: Arc<Model>,
    /// Set by [`Self::load_session`].
    pub(crate) readable: Readable,
    pub(crate) words: Words,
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
    /// Set if a script calls the REST API with a member's token.
    pub(crate) grant: Option<Grant>,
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
    mail_hints: MailHints,
    off_chain: OffChain,
}

impl RequestContext {
    pub(crate) fn new(Pages(site): &Pages, head: &Parts) -> Self {
        let cookies = site.cookies_of(&head.headers);
        let accepted = head
            .headers
            .get(header::ACCEPT_LANGUAGE)
            .and_then(|tags| tags.to_str().ok());
        let uri = whole_uri(head).clone();
        let chain = site.model_for(uri.path());
        let query: Values =
            serde_urlencoded::from_str(head.uri.query().unwrap_or_default()).unwrap_or_default();
        // Feed readers send no cookies, so preferences may also be in the query.
        let chosen = |name| cookies.get(name).or_else(|| query.get(name));
        let language = chosen("language")
            .and_then(|code| Language::among(code))
            .or_else(|| Language::among(accepted?))
            .unwrap_or(Language::English);
        site.registers.find_missing(&chain);
        let model = site.registers.view(&chain, &Readable::new(), language);
        let words = Words {
            language,
            zone: chosen("zone")
                .and_then(|zone| TimeZone::get(zone).ok())
                .unwrap_or(TimeZone::UTC),
            denominations: Arc::clone(&site.settings.denominations),
            names: Some(Arc::new(SiteNames {
                proxy_code: site.proxy_code(),
                model: Arc::clone(&model),
                chain: Arc::clone(&chain),
            })),
            group: String::new(),
            isolates: true,
        };
        let (csrf, forms_sent) = split_token(value(&cookies, CSRF));
        Self {
            wallet: folkmoot_wallets::wallet_of(value(&cookies, "wallet")).ok(),
            session: None,
            is_session_unknown: false,
            is_renewed: false,
            grant: None,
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
            site: Arc::clone(site),
            model,
            chain,
            readable: Readable::new(),
            words,
            uri,
            cookies,
            mail_hints: MailHints::default(),
            off_chain: OffChain::new(site.intake.uptime()),
        }
    }

    /// Creates the context in which a feed shows what anybody can see of a wallet's inbox.
    pub(crate) fn about_wallet(site: &Arc<Site>, wallet: &str, like: &Words) -> Self {
        let (head, ()) = axum::http::Request::new(()).into_parts();
        let mut req = Self::new(&Pages(Arc::clone(site)), &head);
        req.wallet = folkmoot_wallets::wallet_of(wallet).ok();
        req.words.language = like.language;
        req.words.zone = like.zone.clone();
        req
    }

    /// Creates the context in which a member's mail or private feed is written. The caller must have checked that the
    /// member asked for it while signed in.
    pub(crate) async fn on_behalf_of(
        site: &Arc<Site>,
        wallet: &str,
        like: &Words,
    ) -> Result<Self, Refusal> {
        Self::on_behalf_of_through(site, wallet, like, &site.db).await
    }

    /// Like [`Self::on_behalf_of`], and checks the registers through `db`, whose cache several members can share.
    pub(crate) async fn on_behalf_of_through(
        site: &Arc<Site>,
        wallet: &str,
        like: &Words,
        db: &Database,
    ) -> Result<Self, Refusal> {
        let mut req = Self::about_wallet(site, wallet, like);
        req.session = Some(Session::Wallet(wallet.to_owned()));
        let sum_of_versions = Registers::sum_of_versions(db, &req.chain).await?;
        req.load_registers(Some(sum_of_versions)).await?;
        // Nobody can act on a suspended group's news, and its texts may be the abuse.
        let restrictions = &site.registers.restrictions;
        if restrictions.has_suspensions() {
            let groups = &mut Arc::make_mut(&mut req.model).groups;
            groups.retain(|address, _| !restrictions.is_suspended(address));
        }
        Ok(req)
    }

    /// Looks up the session cookie. If the database fails, the session is unknown, and public pages still work.
    pub(crate) async fn load_session(&mut self) {
        let tokens = &self.site.tokens;
        let found = tokens.session(self.cookie("session"), &self.chain, self.clock());
        let found = found.await;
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

    /// `sum_of_versions` saves a query if it was read with the session.
    pub(super) async fn load_registers(
        &mut self,
        sum_of_versions: Option<i64>,
    ) -> Result<(), Refusal> {
        let (registers, db) = (&self.site.registers, &self.site.db);
        folkmoot_services::register::inherit_privacy(registers, db, &self.chain).await?;
        let Some(wallet) = self.signed_in() else {
            registers.refresh_if_old(db, self.clock());
            return Ok(());
        };
        match sum_of_versions {
            Some(sum) => registers.refresh_to(db, sum).await?,
            None => registers.refresh(db).await?,
        }
        self.readable = registers
            .readable_after_refresh(db, &self.chain, wallet)
            .await?;
        if let Some(grant) = &self.grant {
            grant.narrow_registers(&self.chain, &mut self.readable);
        }
        self.model = self.view_of(&self.chain);
        self.words.names = Some(Arc::new(SiteNames {
            proxy_code: self.site.proxy_code(),
            model: Arc::clone(&self.model),
            chain: Arc::clone(&self.chain),
        }));
        Ok(())
    }

    /// Returns what the visitor may see of a model, such as a later one than this request began with.
    pub(crate) fn view_of(&self, chain: &Arc<Model>) -> Arc<Model> {
        let model = (self.site.registers).view(chain, &self.readable, self.words.language);
        match &self.grant {
            Some(grant) => grant.narrow_model(chain, model),
            None => model,
        }
    }

    fn caller(&self) -> Caller<'_> {
        match &self.grant {
            Some(grant) => grant.caller(),
            None => self.signed_in().map_or(Caller::Anonymous, Caller::Wallet),
        }
    }

    /// Returns the context in which a service acts for the visitor.
    pub(crate) fn services(&self) -> Context<'_> {
        Context {
            db: &self.site.db,
            registers: &self.site.registers,
            caches: &self.site.caches,
            links: self.site.intake.links(),
            shared_costs: Some(self),
            chain: &self.chain,
            model: &self.model,
            readable: &self.readable,
            words: &self.words,
            caller: self.caller(),
            prefix: &self.site.settings.prefix,
            clock: self.clock(),
            mail_hints: &self.mail_hints,
            off_chain: &self.off_chain,
        }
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

    /// Returns the time of the latest block, in Unix seconds.
    pub(crate) fn now(&self) -> u64 {
        self.model.now.at
    }

    /// Returns the relayer's wall clock, in Unix seconds.
    pub(crate) fn clock(&self) -> u64 {
        self.site.intake.now()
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

    /// Returns the visitor's wallet if it has a valid session.
    pub(crate) fn signed_in(&self) -> Option<&str> {
        let proven = self.session.as_ref()?.wallet()?;
        self.wallet
            .as_ref()
            .map(Wallet::key)
            .filter(|key| *key == proven)
    }
}

/// A nested router sees only the end of the path.
fn whole_uri(head: &Parts) -> &Uri {
    head.extensions
        .get::<axum::extract::OriginalUri>()
        .map_or(&head.uri, |whole| &whole.0)
}
