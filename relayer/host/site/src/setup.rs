//! The one-time link with which the first person sets a site up, and what that page changes.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_chain::clock::{Clock, Suspensions, SystemClock};
use folkmoot_detail::{Detail, detail};
use folkmoot_runtime::{Host, MailSettings, TextCheck};
use folkmoot_services::addresses::Addresses;
use folkmoot_services::health::Checks;
use sha2::{Digest, Sha256};
use tokio::sync::Notify;

use crate::clock::SiteClock;
use crate::home::{remove_if_present, write_private};
use crate::settings::public_url;
use crate::submissions::SubmissionFilter;
use crate::{Settings, SiteError, SiteHome, address, random_hex};

/// How long a link works, in seconds.
const LIFETIME: u64 = 24 * 60 * 60;

/// A link that lets its holder set the site up and create groups. Keep it out of logs.
///
/// It lives in a private file, so that a command can renew it while the site runs.
#[derive(Clone)]
pub struct SetupLink(String);

impl SetupLink {
    /// Makes a new link for the site at `url`. Any earlier link stops working.
    pub fn renew(home: &SiteHome, url: &str) -> Result<Self, SiteError> {
        let expires = SystemClock.now() + LIFETIME;
        Self::write(home, url, &format!("{}-{expires}", random_hex(24)))
    }

    /// Public for the tests.
    ///
    /// Keeps a link that still works, at the site's current address, or else makes a new one.
    pub fn keep_or_renew(home: &SiteHome, url: &str) -> Result<Self, SiteError> {
        match Self::read(home, SystemClock.now()) {
            Some(link) => Self::write(home, url, link.token()),
            None => Self::renew(home, url),
        }
    }

    /// The secret address to open in a browser.
    pub fn url(&self) -> &str {
        &self.0
    }

    fn write(home: &SiteHome, url: &str, token: &str) -> Result<Self, SiteError> {
        let link = format!("{url}/setup/{token}");
        write_private(&home.setup_link_file(), format!("{link}\n").as_bytes())?;
        Ok(Self(link))
    }

    /// Public for the tests.
    ///
    /// The link, unless it was used or has expired.
    pub fn read(home: &SiteHome, now: u64) -> Option<Self> {
        let text = std::fs::read_to_string(home.setup_link_file()).ok()?;
        let link = Self(text.trim().to_owned());
        let (_, expires) = link.token().rsplit_once('-')?;
        (now < expires.parse().ok()?).then_some(link)
    }

    /// Public for the tests.
    pub fn token(&self) -> &str {
        self.0.rsplit('/').next().unwrap_or_default()
    }
}

/// The site as its web app sees it.
pub(crate) struct SiteHost {
    pub home: SiteHome,
    pub settings: Mutex<Settings>,
    /// Everybody who ever was an operator of the chain.
    pub operators: Vec<String>,
    /// The account of the site's relayer.
    pub relayer: String,
    pub chain: Option<folkmoot_localnet::Caller>,
    /// Signals that the relayer must restart with new settings.
    pub changed: Notify,
    pub clock: Arc<SiteClock>,
}

impl SiteHost {
    pub fn settings(&self) -> MutexGuard<'_, Settings> {
        self.settings.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn report_addresses_to(self: Arc<Self>, checks: &Checks) {
        checks.watch_all(address::CHECK, move || self.settings().address_checks());
    }

    /// Saves a change, and restarts the relayer if it makes a difference.
    fn restart_with(
        &self,
        change: impl Fn(&mut Settings) -> Result<(), SiteError>,
    ) -> Result<(), String> {
        let is_changed = self.update_settings(change);
        if is_changed.map_err(|error| error.to_string())? {
            self.changed.notify_one();
        }
        Ok(())
    }
}

impl Host for SiteHost {
    fn public_url(&self) -> Option<String> {
        self.settings().public_url.clone()
    }

    fn addresses(&self) -> Addresses {
        self.settings().addresses()
    }

    fn note_request(&self, authority: &str) {
        if !self.settings().awaits_request(authority) {
            return;
        }
        let before = self.addresses();
        let saved = self.update_settings(|settings| {
            settings.record_request(authority);
            Ok(())
        });
        if let Err(error) = saved {
            tracing::warn!(%error, "can't record that an address has reached the site");
        }
        if self.addresses() != before {
            tracing::info!(
                authority,
                "the new address has reached the site, and is now in use"
            );
            self.changed.notify_one();
        }
    }

    fn is_unreached(&self) -> bool {
        let settings = self.settings();
        let current = settings.public_url.as_ref();
        current.is_some_and(|url| settings.unreached_urls.contains(url))
    }

    fn founders(&self) -> Vec<String> {
        self.settings().founders.clone()
    }

    fn is_operator(&self, address: &str) -> bool {
        self.operators.iter().any(|operator| operator == address)
    }

    fn closed_groups(&self) -> Vec<String> {
        self.settings().closed_groups.clone().unwrap_or_default()
    }

    fn filter_submissions(
        &self,
        is_suspended: Box<dyn Fn(&str) -> bool + Send + Sync>,
        texts: TextCheck,
    ) {
        let Some(chain) = &self.chain else {
            return;
        };
        let filter = Arc::new(SubmissionFilter {
            operators: self.operators.clone(),
            relayer: self.relayer.clone(),
            is_suspended,
            texts,
        });
        chain.filter_calls(move |part| {
            let filter = Arc::clone(&filter);
            Box::pin(async move { filter.refusal(part).await })
        });
    }

    fn set_suspensions(&self, periods: Arc<Suspensions>) {
        self.clock.set_suspensions(periods);
    }

    fn is_setup_token(&self, token: &str) -> bool {
        // comparing hashes takes the same time however much of the token is right
        SetupLink::read(&self.home, SystemClock.now())
            .is_some_and(|link| Sha256::digest(link.token()) == Sha256::digest(token))
    }

    fn read_address(&self, typed: &str) -> Option<String> {
        public_url(typed).ok()
    }

    fn configure(&self, url: &str, mail: Option<MailSettings>) -> Result<(), String> {
        self.restart_with(|settings| {
            if settings.founders.is_empty() {
                // until setup is complete, a mistyped address can still be corrected
                settings.public_url = None;
            }
            settings.fix_address(url, &self.home)?;
            if let Some(MailSettings { server, from }) = mail.clone() {
                settings.mail_server = Some(server);
                settings.mail_from = Some(from);
            }
            Ok(())
        })
    }

    fn is_clock_paused(&self) -> bool {
        crate::clock::ClockFiles::of(&self.home).is_paused()
    }

    fn confirm_clock(&self) {
        self.clock.confirm();
    }

    fn save_mail(&self, mail: Option<MailSettings>) -> Result<(), Detail> {
        let saved =
            self.update_settings(|settings| crate::mail::set(settings, &self.home, mail.clone()));
        match saved {
            Ok(_) => Ok(()),
            Err(SiteError::MailOverridden) => Err(detail!("mail-overridden")),
            Err(error) => Err(error.into()),
        }
    }

    fn finish_setup(&self, token: &str, founder: &str) -> Result<(), String> {
        let mut current = self.settings();
        if !self.is_setup_token(token) {
            return Err("the link was just used by somebody else".to_owned());
        }
        let mut settings = current.clone();
        settings.founders.retain(|wallet| wallet != founder);
        settings.founders.push(founder.to_owned());
        remove_if_present(&self.home.setup_link_file())
            .and_then(|()| settings.write(&self.home))
            .map_err(|error| error.to_string())?;
        *current = settings;
        Ok(())
    }
}
