//! Sends one message to the site's mail server, and classifies failures.

use std::fmt;
use std::time::Duration;

use lettre::message::Mailbox;
use lettre::transport::smtp::Error as SmtpError;
use lettre::transport::smtp::extension::ClientId;
use lettre::{Address, Message, SmtpTransport, Transport};
use tracing::warn;
use url::{Host, Url};

/// The timeout for each SMTP command.
const TIMEOUT: Duration = Duration::from_secs(15);
/// Top-level domains of private networks.
const PRIVATE: [&str; 10] = [
    "local",
    "localhost",
    "localdomain",
    "internal",
    "intranet",
    "lan",
    "home",
    "corp",
    "private",
    "arpa",
];
/// Enhanced status codes (RFC 3463) for a bad sender or a policy, such as a refusal to relay. The operator can fix these.
const OPERATOR_FAULTS: [&str; 3] = [" 5.1.7", " 5.1.8", " 5.7."];

/// An SMTP server and the sender address to use with it.
#[derive(Clone, PartialEq, Eq)]
pub struct Mail {
    url: String,
    pub(super) from: Mailbox,
}

impl fmt::Debug for Mail {
    /// Omits the URL, which may contain a password.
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
    #[error("an address such as smtps://USER:PASSWORD@mail.example.org")]
    Server,
    /// The sender's address is invalid.
    #[error("a sender such as Folkmoot <folkmoot@example.org>")]
    Sender,
}

/// Why a message was not sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Failure {
    /// The connection or the login failed, so every other message would fail too.
    Server,
    /// This message may be accepted later.
    Deferred,
    /// The recipient has non-ASCII characters before the `@`, and the server lacks SMTPUTF8 (RFC 6531).
    NeedsUtf8,
    /// This message will never be accepted.
    Rejected,
}

impl Mail {
    /// Parses the settings. `url` is `smtps://…` for TLS, `smtp://…?tls=required` for STARTTLS, or `smtp://…` for no
    /// encryption.
    ///
    /// # Errors
    /// The URL or the sender is invalid.
    pub fn new(url: &str, from: &str) -> Result<Self, MailError> {
        SmtpTransport::from_url(url).map_err(|_| MailError::Server)?;
        let mut from: Mailbox = from.parse().map_err(|_| MailError::Sender)?;
        from.email = with_ascii_domain(&from.email).unwrap_or(from.email);
        let url = url.to_owned();
        Ok(Self { url, from })
    }

    /// Blocks until the server has answered. `origin` is the site's public address.
    pub(super) fn send(&self, origin: &str, message: &Message) -> Result<(), Failure> {
        let transport = SmtpTransport::from_url(&self.url).map_err(|_| Failure::Server)?;
        let greeting = ClientId::Domain(self.greeting_name(origin));
        let transport = transport.hello_name(greeting).timeout(Some(TIMEOUT));
        let transport = transport.build();
        transport.send(message).map(drop).map_err(|error| {
            // Prefer the status code, because the server's reply may contain the member's address.
            let code = error.status().map(|code| code.to_string());
            let reason = code.unwrap_or_else(|| error.to_string());
            // lettre has no error kind for this. If the sender is the cause, another recipient won't help.
            let lacks_utf8 = error.is_client() && reason.contains("SMTPUTF8");
            let failure = match lacks_utf8 && self.from.email.user().is_ascii() {
                true => Failure::NeedsUtf8,
                false => classify(&error, &transport),
            };
            warn!(reason, ?failure, "can't send an email");
            failure
        })
    }

    /// The name for `EHLO`: the path of the server's URL, the site's public name, or else the sender's domain. Some
    /// providers refuse `localhost` and IP addresses.
    fn greeting_name(&self, origin: &str) -> String {
        let [server, site] = [self.url.as_str(), origin].map(|url| Url::parse(url).ok());
        let chosen = server.as_ref().map(|url| url.path().trim_matches('/'));
        let public = site.as_ref().and_then(Url::domain);
        (chosen.filter(|name| !name.is_empty()))
            .or(public.filter(|name| name.contains('.')))
            .unwrap_or(self.from.email.domain())
            .to_owned()
    }
}

fn classify(error: &SmtpError, transport: &SmtpTransport) -> Failure {
    // 421 closes the connection, and the others are about the login (RFC 4954).
    let code = error.status().map(u16::from);
    if matches!(code, Some(421 | 432 | 454 | 530..=538)) {
        return Failure::Server;
    }
    // lettre doesn't say which command failed, and a rejected greeting has the same codes as a rejected recipient.
    if !transport.test_connection().unwrap_or(false) {
        return Failure::Server;
    }
    let reply = error.to_string();
    let is_fixable = OPERATOR_FAULTS.iter().any(|code| reply.contains(code));
    match error.is_permanent() && !is_fixable {
        true => Failure::Rejected,
        false => Failure::Deferred,
    }
}

/// Most servers take an international domain only in its ASCII form. Returns `None` for an IP address.
fn with_ascii_domain(address: &Address) -> Option<Address> {
    match Host::parse(address.domain()).ok()? {
        Host::Domain(domain) => Address::new(address.user(), domain).ok(),
        Host::Ipv4(_) | Host::Ipv6(_) => None,
    }
}

/// Parses a recipient into the form that is sent. Refuses IP addresses and names in private networks.
pub(crate) fn public_address(text: &str) -> Option<Address> {
    let address = with_ascii_domain(&text.parse().ok()?)?;
    let (_, top) = address.domain().rsplit_once('.')?;
    let is_a_name = top.starts_with(|first: char| first.is_ascii_alphabetic());
    // These characters would make a server forward the mail to another host.
    let is_routed = address.user().contains(['%', '!', '@', '"']);
    (is_a_name && !is_routed && !PRIVATE.contains(&top)).then_some(address)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_mail_goes_into_a_private_network() {
        assert!(public_address("ann+coop@mail.example.org").is_some());
        assert!(public_address("ann@пример.рф").is_some());
        let private = [
            "a@localhost",
            "a@printer.LOCAL",
            "a@db.internal",
            "a@db.ｉｎｔｅｒｎａｌ",
            "a@router.home.arpa",
            "a@10.0.0.1",
            "a@[192.168.1.1]",
            "a@[IPv6:::1]",
            "a%db.internal@example.org",
            "a@example.org\r\nBcc: b@example.org",
            "a@db.internal.",
        ];
        for address in private {
            assert_eq!(public_address(address), None, "{address}");
        }
    }

    #[test]
    fn the_greeting_names_the_site_or_else_the_senders_domain() {
        for (path, origin, name) in [
            ("", "https://vote.example.org:8443", "vote.example.org"),
            ("", "http://localhost:8080", "xn--bckerei-5wa.example"),
            ("", "http://192.0.2.1", "xn--bckerei-5wa.example"),
            ("/own.example", "https://vote.example.org", "own.example"),
        ] {
            let server = format!("smtp://mail.example.org{path}");
            let mail = Mail::new(&server, "Club <club@bäckerei.example>").unwrap();
            assert_eq!(mail.greeting_name(origin), name);
        }
    }
}
