//! The site's mail settings.

use std::fmt;

use lettre::message::Mailbox;
use url::Url;

use crate::address::with_ascii_domain;
use crate::server::MailServer;

/// An SMTP server and the sender address to use with it.
#[derive(Clone, PartialEq, Eq)]
pub struct Mail {
    pub(crate) server: MailServer,
    pub(crate) from: Mailbox,
}

impl fmt::Debug for Mail {
    /// Omits the server, which may have a password.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Mail")
            .field("from", &self.from)
            .finish_non_exhaustive()
    }
}

/// An invalid mail setting. The message describes the expected format.
#[derive(Debug, thiserror::Error)]
pub enum MailError {
    /// The server's URL is invalid.
    #[error(
        "an address such as smtps://USER:PASSWORD@mail.example.org, with %23, %2F and %3F for any #, / and ? in the password"
    )]
    Server,
    /// The sender's address is invalid.
    #[error("a sender such as Folkmoot <folkmoot@example.org>")]
    Sender,
}

impl Mail {
    /// Parses the settings. `url` is `smtps://…` for TLS, or `smtp://…?tls=required` for STARTTLS. Plain `smtp://…` also
    /// requires STARTTLS unless the server is on loopback, or the URL ends in `?tls=none`.
    ///
    /// # Errors
    /// The URL or the sender is invalid.
    pub fn new(url: &str, from: &str) -> Result<Self, MailError> {
        let server = MailServer::from_url(url).ok_or(MailError::Server)?;
        let mut from: Mailbox = from.parse().map_err(|_| MailError::Sender)?;
        from.email = with_ascii_domain(&from.email).unwrap_or(from.email);
        Ok(Self { server, from })
    }

    pub const fn server(&self) -> &MailServer {
        &self.server
    }

    /// Returns the sender's name and address.
    pub fn sender(&self) -> String {
        self.from.to_string()
    }

    /// Returns the sender's address alone.
    pub fn sender_address(&self) -> String {
        self.from.email.to_string()
    }

    /// The name for `EHLO`: the path of the server's URL, the site's public name, or else the sender's domain. Some
    /// providers refuse `localhost` and IP addresses.
    pub fn greeting_name(&self, origin: &str) -> String {
        let site = Url::parse(origin).ok();
        let public = site.as_ref().and_then(Url::domain);
        (self.server.greeting.as_deref())
            .or(public.filter(|name| name.contains('.')))
            .unwrap_or(self.from.email.domain())
            .to_owned()
    }
}
