//! A connection to the mail server. Every call blocks until the server has answered.

use std::time::{Duration, Instant};

use folkmoot_services::mail::Cause;
use lettre::Address;
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS};
use lettre::transport::smtp::client::{SmtpConnection, TlsParameters};
use lettre::transport::smtp::commands::{self, Data, Rcpt, Rset};
use lettre::transport::smtp::extension::{ClientId, Extension, MailBodyParameter, MailParameter};

use crate::config::Mail;
use crate::replies::{Problem, SendError, Step};
use crate::server::MailSecurity;

/// The timeout for each SMTP command.
const TIMEOUT: Duration = Duration::from_secs(15);
/// The wait for the server to confirm a message (RFC 5321, section 4.5.3.2.6). Giving up sooner causes duplicates.
const CONFIRMATION_TIMEOUT: Duration = Duration::from_secs(10 * 60);
/// A connection that was unused for longer is tested before it is reused.
const TRUSTED_IDLE: Duration = Duration::from_secs(5);
/// Servers keep an unused connection for five minutes (RFC 5321).
const MAX_IDLE: Duration = Duration::from_secs(4 * 60);

/// Logs in when it first needs to, and then keeps the connection. Some providers block frequent logins.
pub(crate) struct Client {
    pub(crate) mail: Mail,
    greeting: ClientId,
    /// With the time of its last use.
    idle: Option<(SmtpConnection, Instant)>,
}

impl Client {
    /// `origin` is the site's public address.
    pub(crate) fn new(mail: Mail, origin: &str) -> Self {
        Self {
            greeting: ClientId::Domain(mail.greeting_name(origin)),
            mail,
            idle: None,
        }
    }

    /// Checks that the server accepts the login and the sender.
    pub(crate) fn check(&mut self) -> Result<(), SendError> {
        let from = self.mail.from.email.clone();
        self.with_connection(|connection| {
            begin(connection, &from, false)?;
            let reset = connection.command(Rset);
            reset.map(drop).map_err(SendError::at(Step::Sender))
        })
    }

    /// Like [`Self::check`], but also names the sender as a recipient, because some servers judge the sender only then.
    pub(crate) fn check_with_recipient(&mut self) -> Result<(), SendError> {
        let from = self.mail.from.email.clone();
        let checked = self.with_connection(|connection| {
            begin(connection, &from, false)?;
            let recipient = connection.command(Rcpt::new(from.clone(), Vec::new()));
            let reset = recipient.and_then(|_| connection.command(Rset));
            reset.map(drop).map_err(SendError::at(Step::Recipient))
        });
        match checked {
            Err(error) if error.step < Step::Recipient => Err(error),
            Err(error) if error.problem == Problem::Deferred && error.blames_sender => {
                Err(SendError {
                    problem: Problem::Server(Cause::Sender),
                    ..error
                })
            }
            Err(error) if matches!(error.problem, Problem::Server(_)) => Err(error),
            // An address that only sends needs no mailbox.
            _ => Ok(()),
        }
    }

    pub(crate) fn send(&mut self, to: &Address, message: &[u8]) -> Result<(), SendError> {
        let from = self.mail.from.email.clone();
        self.with_connection(|connection| {
            begin(connection, &from, !to.user().is_ascii())?;
            let recipient = connection.command(Rcpt::new(to.clone(), Vec::new()));
            recipient.map_err(SendError::at(Step::Recipient))?;
            let started = connection.command(Data);
            started.map_err(SendError::at(Step::Content))?;
            // These fail only on a closed socket, which the next exchange reports.
            drop(connection.set_timeout(Some(CONFIRMATION_TIMEOUT)));
            let accepted = connection.message(message);
            drop(connection.set_timeout(Some(TIMEOUT)));
            accepted.map(drop).map_err(SendError::at(Step::Content))
        })
    }

    pub(crate) fn close(&mut self) {
        if let Some((mut connection, _)) = self.idle.take() {
            connection.abort();
        }
    }

    pub(crate) fn close_if_unused(&mut self) {
        let last_use = self.idle.as_ref().map(|(_, at)| at.elapsed());
        if last_use > Some(MAX_IDLE) {
            self.close();
        }
    }

    fn with_connection(
        &mut self,
        exchange: impl Fn(&mut SmtpConnection) -> Result<(), SendError>,
    ) -> Result<(), SendError> {
        self.close_if_unused();
        if let Some((mut connection, last_use)) = self.idle.take()
            && (last_use.elapsed() < TRUSTED_IDLE || connection.test_connected())
        {
            match exchange(&mut connection) {
                // The server had closed the connection.
                Err(error) if error.problem == Problem::Server(Cause::Unreachable) => {}
                result => return self.keep(connection, result),
            }
        }
        let mut connection = self.connect()?;
        let result = exchange(&mut connection);
        self.keep(connection, result)
    }

    /// Keeps a connection that can take another message, and returns `result`.
    fn keep(
        &mut self,
        mut connection: SmtpConnection,
        result: Result<(), SendError>,
    ) -> Result<(), SendError> {
        let is_usable = match &result {
            Ok(()) => true,
            Err(error) if error.problem == Problem::NeedsUtf8 => true,
            Err(error) if matches!(error.problem, Problem::Server(cause) if cause.is_fault()) => {
                false
            }
            Err(error) => error.code.is_some() && connection.command(Rset).is_ok(),
        };
        self.idle = is_usable.then(|| (connection, Instant::now()));
        result
    }

    fn connect(&self) -> Result<SmtpConnection, SendError> {
        let server = &self.mail.server;
        let tls = || TlsParameters::new(server.host.clone()).map_err(SendError::at(Step::Encrypt));
        let from_start = (server.security == MailSecurity::Tls)
            .then(tls)
            .transpose()?;
        let mut connection = SmtpConnection::connect(
            (server.host.as_str(), server.port),
            Some(TIMEOUT),
            &self.greeting,
            from_start.as_ref(),
            None,
        )
        .map_err(SendError::at(Step::Connect))?;
        let is_offered = connection.can_starttls();
        if server.needs_starttls() && !is_offered {
            let problem = Problem::Server(Cause::NoEncryption);
            return Err(SendError::local(Step::Encrypt, problem, "no STARTTLS"));
        }
        if server.needs_starttls() || (is_offered && server.security == MailSecurity::Opportunistic)
        {
            let upgraded = connection.starttls(&tls()?, &self.greeting);
            upgraded.map_err(SendError::at(Step::Encrypt))?;
        }
        if let Some((user, password)) = server.login.clone() {
            let login = connection.auth(DEFAULT_MECHANISMS, &Credentials::new(user, password));
            login.map_err(SendError::at(Step::Login))?;
        }
        Ok(connection)
    }
}

/// Starts a message. Only its addresses can have non-ASCII characters, because the rest is encoded.
fn begin(
    connection: &mut SmtpConnection,
    from: &Address,
    is_recipient_utf8: bool,
) -> Result<(), SendError> {
    let is_sender_utf8 = !from.user().is_ascii();
    let mut parameters = Vec::new();
    if is_sender_utf8 || is_recipient_utf8 {
        let server = connection.server_info();
        if !server.supports_feature(Extension::SmtpUtfEight) {
            let problem = if is_sender_utf8 {
                Problem::Server(Cause::Sender)
            } else {
                Problem::NeedsUtf8
            };
            return Err(SendError::local(Step::Sender, problem, "no SMTPUTF8"));
        }
        parameters.push(MailParameter::SmtpUtfEight);
        parameters.push(MailParameter::Body(MailBodyParameter::EightBitMime));
    }
    let begun = connection.command(commands::Mail::new(Some(from.clone()), parameters));
    begun.map(drop).map_err(SendError::at(Step::Sender))
}
