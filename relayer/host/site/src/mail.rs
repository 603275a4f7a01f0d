//! Changes a site's mail settings, whether or not it is running.

pub use folkmoot_mail::{Mail, MailError, MailSecurity, MailServer};
pub use folkmoot_runtime::MailSettings;

pub use crate::test_mail::test_through_site;
use crate::{Settings, SiteError, SiteHome};

/// The mail settings don't depend on the chain's address.
const ANY_NODE: &str = "http://127.0.0.1:0";

/// Returns the settings that apply, which `relay.toml` and the environment can override.
pub fn effective(settings: &Settings, home: &SiteHome) -> Result<Option<Mail>, SiteError> {
    let config = settings.relayer_config(home, ANY_NODE)?;
    Ok(config.pages.and_then(|pages| pages.mail))
}

/// Writes new mail settings to `site.toml`, or none, unless something overrides them.
pub fn save(home: &SiteHome, mail: Option<MailSettings>) -> Result<(), SiteError> {
    let mut settings = Settings::read(home)?;
    set(&mut settings, home, mail)?;
    settings.write(home)
}

pub(crate) fn set(
    settings: &mut Settings,
    home: &SiteHome,
    mail: Option<MailSettings>,
) -> Result<(), SiteError> {
    let wanted = mail.as_ref();
    let wanted = wanted.and_then(|mail| Mail::new(&mail.server, &mail.from).ok());
    (settings.mail_server, settings.mail_from) = mail.map(|mail| (mail.server, mail.from)).unzip();
    if effective(settings, home)? != wanted {
        return Err(SiteError::MailOverridden);
    }
    Ok(())
}
