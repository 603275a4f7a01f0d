//! One caller's view of a site at one block.

use std::sync::Arc;

use folkmoot_database::Database;
use folkmoot_journal::Model;
use folkmoot_services::api_tokens::Grant;
use folkmoot_services::chain_access::ChainAccess;
use folkmoot_services::notices::MailHints;
use folkmoot_services::off_chain::OffChain;
use folkmoot_services::register::{Readable, Registers, inherit_privacy};
use folkmoot_services::site_names::SiteNames;
use folkmoot_services::{Caller, Context, Error};
use folkmoot_words::{Language, TimeZone, Words};

use crate::site::Site;

/// Owns what a service's [`Context`] borrows. It starts as a stranger's view.
pub struct Visit {
    pub site: Arc<Site>,
    /// The groups that the visitor may read, with their private texts resolved.
    pub model: Arc<Model>,
    /// Every group, as the chain has it. Use it only where a visitor who isn't a member has business with a group.
    pub chain: Arc<Model>,
    pub readable: Readable,
    pub words: Words,
    /// Set if a script calls the REST API with a member's token.
    pub grant: Option<Grant>,
    signed_in: Option<String>,
    mail_hints: MailHints,
    off_chain: OffChain,
}

impl Site {
    /// Returns what anybody may see now, in the language and the time zone of `like`.
    pub fn public_visit(self: &Arc<Self>, like: &Words) -> Visit {
        Visit::new(
            self,
            self.exchange.chain(),
            like.language,
            like.zone.clone(),
        )
    }

    /// Returns what a wallet may see now, for its mail or its feed. The caller must have authenticated the wallet.
    pub async fn visit(self: &Arc<Self>, wallet: &str, like: &Words) -> Result<Visit, Error> {
        self.visit_through(wallet, like, &self.db).await
    }

    /// Like [`Self::visit`], and checks the registers through `db`, whose cache several members can share.
    pub(crate) async fn visit_through(
        self: &Arc<Self>,
        wallet: &str,
        like: &Words,
        db: &Database,
    ) -> Result<Visit, Error> {
        let mut visit = self.public_visit(like);
        let is_key = folkmoot_wallets::wallet_of(wallet).is_ok_and(|found| found.key() == wallet);
        let sum_of_versions = Registers::sum_of_versions(db, &visit.chain).await?;
        visit
            .load(is_key.then_some(wallet), Some(sum_of_versions))
            .await?;
        // Nobody can act on a suspended group's news, and its texts may be the abuse.
        let restrictions = &self.registers.restrictions;
        if restrictions.has_suspensions() {
            let groups = &mut Arc::make_mut(&mut visit.model).groups;
            groups.retain(|address, _| !restrictions.is_suspended(address));
        }
        Ok(visit)
    }
}

fn names(site: &Site, model: &Arc<Model>, chain: &Arc<Model>) -> SiteNames {
    SiteNames {
        proxy_code: Some(site.links().proxy_checksum()),
        model: Arc::clone(model),
        chain: Arc::clone(chain),
    }
}

impl Visit {
    pub fn new(site: &Arc<Site>, chain: Arc<Model>, language: Language, zone: TimeZone) -> Self {
        site.registers.find_missing(&chain);
        let model = site.registers.view(&chain, &Readable::new(), language);
        let words = Words {
            language,
            zone,
            denominations: Arc::clone(&site.settings.denominations),
            names: Some(Arc::new(names(site, &model, &chain))),
            group: String::new(),
            isolates: true,
        };
        Self {
            site: Arc::clone(site),
            model,
            chain,
            readable: Readable::new(),
            words,
            grant: None,
            signed_in: None,
            mail_hints: MailHints::default(),
            off_chain: OffChain::new(site.clock.uptime()),
        }
    }

    /// Loads the registers that an authenticated wallet may read, within any grant. After an error, the visitor is still
    /// a stranger. `sum_of_versions` saves a query if it was read with the session.
    pub async fn load(
        &mut self,
        wallet: Option<&str>,
        sum_of_versions: Option<i64>,
    ) -> Result<(), Error> {
        let (registers, db) = (&self.site.registers, &self.site.db);
        inherit_privacy(registers, db, &self.chain).await?;
        let Some(wallet) = wallet else {
            registers.refresh_if_old(db, self.site.now());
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
        self.signed_in = Some(wallet.to_owned());
        self.model = self.view_of(&self.chain);
        self.words.names = Some(Arc::new(names(&self.site, &self.model, &self.chain)));
        Ok(())
    }

    /// Returns the key of the visitor's wallet, if that has been authenticated.
    pub fn signed_in(&self) -> Option<&str> {
        self.signed_in.as_deref()
    }

    pub fn caller(&self) -> Caller<'_> {
        match &self.grant {
            Some(grant) => grant.caller(),
            None => self.signed_in().map_or(Caller::Anonymous, Caller::Wallet),
        }
    }

    /// Returns the context in which a service acts for the visitor.
    pub fn context(&self) -> Context<'_> {
        Context {
            db: &self.site.db,
            registers: &self.site.registers,
            caches: &self.site.caches,
            links: Some(self.site.links()),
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

    /// Returns what the visitor may see of a model, such as a later one than the visit began with.
    pub fn view_of(&self, chain: &Arc<Model>) -> Arc<Model> {
        let model = (self.site.registers).view(chain, &self.readable, self.words.language);
        match &self.grant {
            Some(grant) => grant.narrow_model(chain, model),
            None => model,
        }
    }

    /// Returns what the visitor may read of the site's own chain.
    pub fn chain_access(&self) -> ChainAccess {
        let access = ChainAccess::of_stranger(&self.site.registers, &self.chain);
        match (&self.grant, self.signed_in()) {
            (Some(grant), _) => access.for_token(grant),
            (None, Some(wallet)) => access.for_wallet(wallet),
            (None, None) => access,
        }
    }

    /// Returns the time of the latest block, in Unix seconds.
    pub fn now(&self) -> u64 {
        self.model.now.at
    }

    /// Returns the relayer's wall clock, in Unix seconds.
    pub fn clock(&self) -> u64 {
        self.site.now()
    }
}
