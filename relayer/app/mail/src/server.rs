//! A mail server's settings. They are stored as one URL, and entered as separate fields.

use std::net::IpAddr;
use std::num::NonZeroU32;

use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use url::{Host, Url};

const PLAIN_PORT: u16 = 25;
const TLS_PORT: u16 = 465;
const STARTTLS_PORT: u16 = 587;

/// How the connection to a mail server is encrypted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MailSecurity {
    /// From the start: `smtps://`.
    Tls,
    /// `?tls=required`
    StartTls,
    /// `?tls=opportunistic`: if the server offers STARTTLS, and always if a password would cross a network.
    Opportunistic,
    /// Plain `smtp://`: always, unless the server is on loopback.
    Unspecified,
    /// `?tls=none`: never, even with a password.
    Disabled,
}

impl MailSecurity {
    /// The settings that a host can choose among.
    pub const CHOICES: [Self; 3] = [Self::Tls, Self::StartTls, Self::Disabled];

    /// Returns the name in forms and commands.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Tls => "tls",
            Self::StartTls => "starttls",
            Self::Opportunistic => "opportunistic",
            Self::Unspecified => "automatic",
            Self::Disabled => "none",
        }
    }

    /// Returns the value of the URL's parameter `tls`.
    const fn parameter(self) -> Option<&'static str> {
        match self {
            Self::StartTls => Some("required"),
            Self::Opportunistic => Some("opportunistic"),
            Self::Disabled => Some("none"),
            Self::Tls | Self::Unspecified => None,
        }
    }

    const fn usual_port(self) -> u16 {
        match self {
            Self::Tls => TLS_PORT,
            Self::StartTls | Self::Opportunistic => STARTTLS_PORT,
            Self::Unspecified | Self::Disabled => PLAIN_PORT,
        }
    }
}

/// The parts of a mail server's URL. It has no `Debug`, because of the password.
#[derive(Clone, PartialEq, Eq)]
pub struct MailServer {
    /// A name, or an IP address without brackets.
    pub host: String,
    /// The TCP port.
    pub port: u16,
    /// See [`Self::needs_starttls`] for its effect.
    pub security: MailSecurity,
    /// The user name and the password.
    pub login: Option<(String, String)>,
    /// The name for `EHLO`, if the host chose one.
    pub greeting: Option<String>,
    /// The most messages in any minute.
    pub per_minute: Option<NonZeroU32>,
    /// The most messages in any 24 hours.
    pub per_day: Option<NonZeroU32>,
}

impl MailServer {
    /// Reads a host name, which may end in a port. Whichever of the port and the encryption is missing follows from the
    /// other.
    pub fn at(name: &str, port: Option<u16>, security: Option<MailSecurity>) -> Option<Self> {
        let (name, port) = match name.rsplit_once(':') {
            Some((name, own)) if !own.ends_with(']') => (name, port.or(Some(own.parse().ok()?))),
            _ => (name, port),
        };
        let host = Host::parse(name).ok()?.to_string();
        let host = host.trim_matches(['[', ']']).to_owned();
        let security = security.unwrap_or(match port {
            Some(TLS_PORT) => MailSecurity::Tls,
            _ if is_loopback(&host) => MailSecurity::Unspecified,
            _ => MailSecurity::StartTls,
        });
        Some(Self {
            host,
            port: port.unwrap_or(security.usual_port()),
            security,
            login: None,
            greeting: None,
            per_minute: None,
            per_day: None,
        })
    }

    /// Returns `None` for an invalid URL.
    pub fn from_url(text: &str) -> Option<Self> {
        let url = Url::parse(text).ok()?;
        // An unencoded `/`, `?` or `#` in a password can turn the user name into the host.
        let rest = [Some(url.path()), url.query(), url.fragment()];
        if rest.into_iter().flatten().any(|part| part.contains('@')) {
            return None;
        }
        let parameter = |name: &str| {
            let found = url.query_pairs().find(|(key, _)| key == name);
            found.map(|(_, value)| value.into_owned())
        };
        let limit = |name: &str| {
            let parsed = parameter(name).map(|text| text.parse::<NonZeroU32>());
            parsed.transpose().ok()
        };
        let security = match (url.scheme(), parameter("tls").as_deref()) {
            ("smtps", _) => MailSecurity::Tls,
            ("smtp", None) => MailSecurity::Unspecified,
            ("smtp", Some("required")) => MailSecurity::StartTls,
            ("smtp", Some("opportunistic")) => MailSecurity::Opportunistic,
            ("smtp", Some("none")) => MailSecurity::Disabled,
            _ => return None,
        };
        let login = match url.password() {
            Some(password) => Some((decode(url.username())?, decode(password)?)),
            None => None,
        };
        let greeting = url.path().trim_matches('/');
        Some(Self {
            host: url.host_str()?.trim_matches(['[', ']']).to_owned(),
            port: url.port().unwrap_or(security.usual_port()),
            security,
            login,
            greeting: (!greeting.is_empty()).then(|| greeting.to_owned()),
            per_minute: limit("per_minute")?,
            per_day: limit("per_day")?,
        })
    }

    /// Returns the value of the setting `mail_server`, including the password.
    pub fn to_url(&self) -> String {
        let scheme = match self.security {
            MailSecurity::Tls => "smtps",
            _ => "smtp",
        };
        let login = self.login.as_ref().map(|(user, password)| {
            let user = utf8_percent_encode(user, NON_ALPHANUMERIC);
            let password = utf8_percent_encode(password, NON_ALPHANUMERIC);
            format!("{user}:{password}@")
        });
        let login = login.unwrap_or_default();
        let mut url = format!("{scheme}://{login}{}:{}", self.name(), self.port);
        if let Some(greeting) = &self.greeting {
            url = format!("{url}/{greeting}");
        }
        let parameters = [
            self.security.parameter().map(|tls| format!("tls={tls}")),
            self.per_minute.map(|limit| format!("per_minute={limit}")),
            self.per_day.map(|limit| format!("per_day={limit}")),
        ];
        let query = parameters
            .into_iter()
            .flatten()
            .collect::<Vec<_>>()
            .join("&");
        if query.is_empty() {
            url
        } else {
            format!("{url}?{query}")
        }
    }

    /// Returns the host as it is typed, with an IPv6 address in brackets.
    pub fn name(&self) -> String {
        if self.host.contains(':') {
            format!("[{}]", self.host)
        } else {
            self.host.clone()
        }
    }

    /// Returns the user name, if the server needs a login.
    pub fn user(&self) -> Option<&str> {
        self.login.as_ref().map(|(user, _)| user.as_str())
    }

    /// Returns the saved password, but only for the same account. Otherwise anybody who can edit the settings could have
    /// it sent to a server of their own.
    pub fn password_for(&self, host: &str, user: &str) -> Option<&str> {
        let (own_user, password) = self.login.as_ref()?;
        (self.host == host && own_user == user).then_some(password.as_str())
    }

    /// Whether the site refuses to continue without STARTTLS.
    pub fn needs_starttls(&self) -> bool {
        match self.security {
            MailSecurity::StartTls => true,
            MailSecurity::Unspecified => !is_loopback(&self.host),
            MailSecurity::Opportunistic => self.login.is_some() && !is_loopback(&self.host),
            MailSecurity::Tls | MailSecurity::Disabled => false,
        }
    }
}

fn is_loopback(host: &str) -> bool {
    let address = host.parse::<IpAddr>();
    host.eq_ignore_ascii_case("localhost") || address.is_ok_and(|address| address.is_loopback())
}

fn decode(text: &str) -> Option<String> {
    Some(percent_decode_str(text).decode_utf8().ok()?.into_owned())
}
