//! The interface to the program that runs a site's own chain.

use std::sync::Arc;

use folkmoot_chain::clock::Suspensions;
use folkmoot_detail::Detail;
use folkmoot_services::addresses::Addresses;

use crate::hooks::TextCheck;

/// The chain and the saved settings of a site that `folkmoot serve` runs.
pub trait Host: Send + Sync {
    /// The public address, once it is fixed. No passkey is made before that.
    fn public_url(&self) -> Option<String>;

    /// Returns the current and earlier addresses. The pages restart when they change.
    fn addresses(&self) -> Addresses;

    /// Reports that a request has arrived for `authority`, which is a host name with an optional port.
    fn note_request(&self, authority: &str);

    /// Whether no request has arrived for the public address since the site was restored.
    fn is_unreached(&self) -> bool;

    /// The wallets that may create groups, besides those in the configuration.
    fn founders(&self) -> Vec<String>;

    /// Whether an address is one of the site's own accounts, which issue its coins.
    fn is_operator(&self, address: &str) -> bool;

    /// Returns the groups that existed when the site stopped closing its whole chain to strangers.
    fn closed_groups(&self) -> Vec<String>;

    /// Makes the chain refuse members' transactions to every group that `is_suspended` accepts, and those with private
    /// texts.
    fn filter_submissions(
        &self,
        is_suspended: Box<dyn Fn(&str) -> bool + Send + Sync>,
        texts: TextCheck,
    );

    /// Has the chain treat these periods as outages of their groups.
    fn set_suspensions(&self, periods: Arc<Suspensions>);

    /// Whether this is the secret of a setup link that is unused and has not expired.
    fn is_setup_token(&self, token: &str) -> bool;

    /// Normalises a public address, if it is a usable one.
    fn read_address(&self, typed: &str) -> Option<String>;

    /// Saves the public address and the mail settings. The pages then restart with them.
    fn configure(&self, url: &str, mail: Option<MailSettings>) -> Result<(), String>;

    /// Whether the site makes no block until [`Self::confirm_clock`] is called or the clock is corrected.
    fn is_clock_paused(&self) -> bool;

    /// Accepts the computer's clock as it is now, which ends a pause.
    fn confirm_clock(&self);

    /// Saves the mail settings, or removes them. The caller applies them, without a restart.
    fn save_mail(&self, mail: Option<MailSettings>) -> Result<(), Detail>;

    /// Uses up the setup link, and lets this wallet create groups.
    fn finish_setup(&self, token: &str, founder: &str) -> Result<(), String>;
}

/// The arguments of [`Mail::new`](folkmoot_mail::Mail::new), which has accepted them.
#[derive(Clone)]
pub struct MailSettings {
    /// May hold a password.
    pub server: String,
    /// An address, with or without a name.
    pub from: String,
}
