//! Turns a handler's result into an HTTP response, with its cookies and security headers.

use std::io::Write;

use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{AppendHeaders, IntoResponse, Redirect, Response};
use flate2::Compression;
use flate2::write::GzEncoder;
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use crate::intake::Refusal;
use crate::paths;
use crate::site::{SESSION, Site};
use crate::ui::Page;
use crate::visit::{CSRF, Visit};

/// The lifetime of cookies that hold preferences.
const REMEMBERED: Seconds = Seconds::days(365);

const HEADERS: [(&str, &str); 5] = [
    (
        "content-security-policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; form-action 'self'; \
         base-uri 'none'; frame-ancestors 'none'",
    ),
    (
        "permissions-policy",
        "publickey-credentials-get=(self), publickey-credentials-create=(self)",
    ),
    ("referrer-policy", "same-origin"),
    ("x-content-type-options", "nosniff"),
    ("vary", "accept-encoding, accept-language, cookie"),
];

/// The result of a page handler.
pub(crate) type Reply = Result<Answer, Refusal>;

pub(crate) enum Answer {
    Html(StatusCode, String),
    /// An export to save under this name, which ends in `.csv` or `.json`.
    File(String, Vec<u8>),
    /// A file that a member uploaded, with the name that they gave it.
    Download(String, Vec<u8>),
    /// A media type and a body.
    Document(&'static str, String),
    /// A path, and cookies to set. A cookie with an empty value is deleted.
    Elsewhere(String, Vec<(&'static str, String)>),
    /// The content that the browser shows is still current.
    Unchanged,
}

impl Answer {
    pub(crate) fn at(path: impl Into<String>) -> Self {
        Self::Elsewhere(path.into(), Vec::new())
    }
}

impl Site {
    fn is_secure(&self) -> bool {
        self.settings.origin.starts_with("https://")
    }

    /// The `__Host-` prefix stops a neighbouring domain from planting a cookie.
    pub(crate) fn cookie_prefix(&self) -> &'static str {
        if self.is_secure() {
            "__Host-folkmoot-"
        } else {
            "folkmoot-"
        }
    }

    fn cookie(&self, name: &str, value: &str) -> String {
        let age = match name {
            _ if value.is_empty() => Seconds::ZERO,
            "session" => SESSION,
            _ => REMEMBERED,
        };
        let secure = if self.is_secure() { "; Secure" } else { "" };
        format!(
            "{}{name}={value}; Path=/; Max-Age={}; HttpOnly; SameSite=Lax{secure}",
            self.cookie_prefix(),
            age.0
        )
    }
}

impl Visit {
    pub(crate) fn respond(&self, reply: Reply) -> Response {
        let answer = reply.or_else(|refusal| {
            let mut page = Page::new(self, say!(self.words, "page-problem"));
            page.refusal(&refusal);
            page.html()
        });
        let mut cookies =
            Vec::from_iter((self.cookie(CSRF) != self.csrf).then(|| (CSRF, self.csrf.clone())));
        let response = match answer {
            Ok(Answer::Html(status, html)) => {
                (status, self.body("text/html; charset=utf-8", html.into())).into_response()
            }
            Ok(Answer::File(name, bytes)) => {
                let kind = if name.ends_with(".csv") {
                    "text/csv; charset=utf-8"
                } else {
                    "application/json"
                };
                (
                    [(
                        header::CONTENT_DISPOSITION,
                        format!("attachment; filename=\"{name}\""),
                    )],
                    self.body(kind, bytes),
                )
                    .into_response()
            }
            Ok(Answer::Download(name, bytes)) => download(&name, bytes),
            Ok(Answer::Elsewhere(path, more)) => {
                cookies.extend(more);
                Redirect::to(paths::local(&path)).into_response()
            }
            Ok(Answer::Document(kind, text)) => self.body(kind, text.into()).into_response(),
            Ok(Answer::Unchanged) => StatusCode::NO_CONTENT.into_response(),
            Err(refusal) => refusal.status.into_response(),
        };
        // Private discussions must not reach a disk cache. Other pages may, so that Back restores a half-filled form.
        let kept = if self.cookie("session").is_empty() {
            "private, no-cache"
        } else {
            "no-store"
        };
        let cookies = cookies
            .iter()
            .map(|(name, value)| (header::SET_COOKIE, self.site.cookie(name, value)));
        (
            HEADERS,
            [(header::CACHE_CONTROL, kept)],
            AppendHeaders(cookies),
            response,
        )
            .into_response()
    }

    fn body(&self, kind: &'static str, bytes: Vec<u8>) -> Response {
        let kind = [(header::CONTENT_TYPE, kind)];
        // A site that controls part of a page must not learn the rest from its compressed length (the BREACH attack).
        let is_steered = self.uri.query().is_some()
            && self
                .headers
                .get("sec-fetch-site")
                .is_some_and(|site| site == "cross-site");
        match takes_gzip(&self.headers) && !is_steered {
            true => (kind, [(header::CONTENT_ENCODING, "gzip")], gzip(&bytes)).into_response(),
            false => (kind, bytes).into_response(),
        }
    }
}

/// Forces a download. No browser displays this media type, and with `nosniff` none runs it as a script or a style
/// sheet.
fn download(name: &str, bytes: Vec<u8>) -> Response {
    let escaped = |byte: u8| match byte.is_ascii_alphanumeric() || b".-_".contains(&byte) {
        true => char::from(byte).to_string(),
        false => format!("%{byte:02X}"),
    };
    let name: String = name.bytes().map(escaped).collect();
    let disposition = format!("attachment; filename*=UTF-8''{name}");
    let headers = [
        ("content-type", "application/octet-stream"),
        ("content-disposition", &disposition),
        ("cross-origin-resource-policy", "same-origin"),
    ];
    (headers, bytes).into_response()
}

pub(crate) fn takes_gzip(headers: &HeaderMap) -> bool {
    let taken = headers
        .get(header::ACCEPT_ENCODING)
        .and_then(|list| list.to_str().ok());
    taken
        .unwrap_or_default()
        .split(',')
        .any(|coding| coding.trim() == "gzip")
}

pub(crate) fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    // Writing to memory can't fail.
    encoder
        .write_all(bytes)
        .and_then(|()| encoder.finish())
        .unwrap_or_default()
}
