//! Internal. Changes a site's mail settings, whether or not it is running.

use std::convert::Infallible;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use folkmoot_pages::Pages;
pub use folkmoot_pages::{Mail, MailError, MailSecurity, MailServer, MailSettings};

use crate::{Settings, SiteError, SiteHome};

/// How often a running site looks for mail settings that a command has saved.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The mail settings don't depend on the chain's address.
const ANY_NODE: &str = "http://127.0.0.1:0";

/// Returns the settings that apply, which `relay.toml` and the environment can override.
pub fn effective(settings: &Settings, home: &SiteHome) -> Result<Option<Mail>, SiteError> {
    let config = settings.relayer_config(home, ANY_NODE)?;
    Ok(config.pages.and_then(|pages| pages.mail))
}

/// Writes new mail settings to `site.toml`, or none, unless something overrides them.
pub fn save(
    settings: &mut Settings,
    home: &SiteHome,
    mail: Option<MailSettings>,
) -> Result<(), SiteError> {
    let wanted = mail.as_ref();
    let wanted = wanted.and_then(|mail| Mail::new(&mail.server, &mail.from).ok());
    let mut changed = settings.clone();
    (changed.mail_server, changed.mail_from) = mail.map(|mail| (mail.server, mail.from)).unzip();
    if effective(&changed, home)? != wanted {
        return Err(SiteError::MailOverridden);
    }
    changed.write(home)?;
    *settings = changed;
    Ok(())
}

/// Applies the mail settings in `site.toml` whenever a command has changed them.
pub(crate) async fn follow(
    home: &SiteHome,
    current: &Mutex<Settings>,
    pages: Option<Pages>,
) -> Infallible {
    loop {
        tokio::time::sleep(POLL_INTERVAL).await;
        if let Some(pages) = &pages {
            reload(home, current, pages);
        }
    }
}

fn reload(home: &SiteHome, current: &Mutex<Settings>, pages: &Pages) {
    // The lock keeps the site's own writes out between reading and comparing.
    let mut current = current.lock().unwrap_or_else(PoisonError::into_inner);
    let Ok(saved) = Settings::read(home) else {
        return;
    };
    let is_changed =
        saved.mail_server != current.mail_server || saved.mail_from != current.mail_from;
    if is_changed && let Ok(mail) = effective(&saved, home) {
        current.mail_server = saved.mail_server;
        current.mail_from = saved.mail_from;
        pages.set_mail(mail);
        tracing::info!("the mail settings have changed");
    }
}
