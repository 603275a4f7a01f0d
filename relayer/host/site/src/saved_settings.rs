//! Keeps a running site's settings and its `site.toml` in step, whichever of the two changes.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_runtime::Site;

use crate::settings::public_url;
use crate::setup::SiteHost;
use crate::{Settings, SiteError, mail, test_mail};

/// How often a running site looks for settings that a command has saved.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

impl SiteHost {
    /// Makes one change to the running settings and to the file. Returns true if the running settings changed.
    ///
    /// The file is read again first, so that what a command has just saved isn't overwritten.
    pub(crate) fn update_settings(
        &self,
        change: impl Fn(&mut Settings) -> Result<(), SiteError>,
    ) -> Result<bool, SiteError> {
        let mut current = self.settings();
        let mut changed = current.clone();
        change(&mut changed)?;

        let mut saved = Settings::read(&self.home).unwrap_or_else(|_| current.clone());
        change(&mut saved)?;
        saved.write(&self.home)?;

        let is_changed = changed != *current;
        *current = changed;
        Ok(is_changed)
    }

    /// Applies the settings that commands can change while the site runs, and sends their test messages.
    pub(crate) async fn follow_settings(&self, site: Option<Arc<Site>>) -> Infallible {
        let mut applied = None;
        loop {
            SystemClock.next_poll(POLL_INTERVAL).await;
            // Taken first, so that the message uses every setting that was saved before it.
            let test = test_mail::Request::take(&self.home);
            let saved = std::fs::read(self.home.settings_file()).ok();
            if saved != applied && self.reload_settings(site.as_deref()) {
                applied = saved;
            }
            if let Some(test) = test {
                tokio::spawn(test.answer(self.home.clone(), site.clone()));
            }
        }
    }

    /// Returns false if some settings can't be applied yet.
    fn reload_settings(&self, site: Option<&Site>) -> bool {
        // The lock keeps the site's own writes out between reading and comparing.
        let mut current = self.settings();
        let Ok(saved) = Settings::read(&self.home) else {
            return false;
        };

        // An address that was mistyped by hand must not stop the running site.
        let is_usable = saved
            .public_url
            .as_deref()
            .is_some_and(|url| public_url(url).is_ok_and(|read| read == url));
        if is_usable && saved.addresses() != current.addresses() {
            current.public_url.clone_from(&saved.public_url);
            current.former_urls.clone_from(&saved.former_urls);
            current.ended_urls.clone_from(&saved.ended_urls);
            self.changed.notify_one();
        }

        current.pending_url.clone_from(&saved.pending_url);

        let is_mail_changed =
            saved.mail_server != current.mail_server || saved.mail_from != current.mail_from;
        if is_mail_changed && let Some(site) = site {
            let Ok(mail) = mail::effective(&saved, &self.home) else {
                return false;
            };
            current.mail_server.clone_from(&saved.mail_server);
            current.mail_from.clone_from(&saved.mail_from);
            site.outbox.configure(mail);
            tracing::info!("the mail settings have changed");
        }
        true
    }
}
