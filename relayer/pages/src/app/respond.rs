//! Turns a handler's result into an HTTP response, with its cookies and security headers.

use axum::http::{HeaderName, StatusCode, header};
use axum::response::{AppendHeaders, IntoResponse, Redirect, Response};
use axum::{Extension, Json};
use flate2::Compression;
use folkmoot_server::api::PROBLEM_JSON;
use folkmoot_words::say;
use serde_json::json;

use crate::error::Refusal;
use crate::paths;
use crate::register::archive_stream;
use crate::request::answer::{Answer, NothingDeleted, Reply};
use crate::request::compression::{accepts_gzip, gzip};
use crate::request::context::{CSRF, RequestContext};
use crate::request::is_secret;
use crate::request::repeats::SENT_ALREADY;
use crate::signing::{ask_member_to_sign_in, keep_form_and_ask_for_wallet};
use crate::ui::{Buttons, Notice, Page};

const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; \
                      connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

const HEADERS: [(&str, &str); 4] = [
    (
        "permissions-policy",
        "publickey-credentials-get=(self), publickey-credentials-create=(self)",
    ),
    ("referrer-policy", "same-origin"),
    ("x-content-type-options", "nosniff"),
    ("vary", "accept-encoding, accept-language, cookie"),
];

/// Takes half the time of the default level, for a page that is a tenth larger.
const PAGE_COMPRESSION: Compression = Compression::new(2);

impl RequestContext {
    pub(crate) fn wants_problem_details(&self) -> bool {
        self.headers
            .get(header::ACCEPT)
            .is_some_and(|kind| kind == PROBLEM_JSON)
    }

    /// Like [`Self::respond`], but keeps a form that was refused because its sender isn't signed in.
    pub(super) async fn respond_keeping_form(&self, reply: Reply) -> Response {
        if let Err(refusal) = &reply
            && refusal.has_code(SENT_ALREADY)
        {
            return self.explain_repeat(refusal);
        }
        let needs_member = reply.as_ref().is_err_and(Refusal::needs_member);
        if !needs_member || !self.has_form_to_keep() {
            return self.respond(reply);
        }
        let mut page = Page::named(self, "sign-in");
        keep_form_and_ask_for_wallet(&mut page).await;
        self.respond(page.html())
    }

    /// Explains why a repeated form did nothing, and quotes it in case it was meant as a second one.
    fn explain_repeat(&self, refusal: &Refusal) -> Response {
        let mut page = Page::new(self, say!(self.words, "page-problem"));
        let link = self.link("open-form-again", self.local_url());
        page.refusal(refusal);
        let mut typed = self.posted.clone();
        typed.retain(|name, _| !is_secret(name));
        page.quote_fields(&typed);
        page.notice(Notice::Prompt(String::new(), Buttons::new([link]), None));
        self.respond(page.html())
    }

    /// Refuses a form while the session is unknown. The site can't store the form, but the browser can send it again.
    pub(super) fn ask_to_send_again(&self) -> Response {
        let mut page = Page::new(self, say!(self.words, "page-problem"));
        page.refusal(&Refusal::try_later());
        page.warning(self.t("send-again"));
        let mut typed = self.posted.clone();
        typed.retain(|name, _| !is_secret(name));
        page.quote_fields(&typed);
        self.respond(page.html())
    }

    pub(crate) fn respond(&self, reply: Reply) -> Response {
        let answer = reply.or_else(|mut refusal| {
            let needs_session = refusal.status == StatusCode::FORBIDDEN
                || refusal.needs_member()
                || refusal.has_code("upload-signed-out");
            if self.is_session_unknown && needs_session {
                refusal = Refusal::try_later();
            }
            let mut page = Page::new(self, say!(self.words, "page-problem"));
            if refusal.is_members_only() {
                ask_member_to_sign_in(&mut page, &refusal);
            } else {
                page.refusal(&refusal);
            }
            page.html()
        });
        let token = self.form_token();
        let mut cookies: Vec<_> = (self.cookie(CSRF) != token)
            .then_some((CSRF, token))
            .into_iter()
            .collect();
        let is_image = matches!(answer, Ok(Answer::Image(..)));
        let policy = [(header::CONTENT_SECURITY_POLICY, policy(&answer))];
        let response = match answer {
            Ok(Answer::Image(kind, bytes)) => {
                ([(header::CONTENT_TYPE, kind)], bytes).into_response()
            }
            Ok(Answer::Html(status, html) | Answer::HtmlWithWasm(status, html)) => {
                (status, self.body("text/html; charset=utf-8", html.into())).into_response()
            }
            Ok(Answer::Problem(status, detail)) => problem(status, &detail),
            Ok(Answer::File(name, bytes)) => self.export(&name, bytes),
            Ok(Answer::Archive(archive)) => archive_stream::send(self, *archive),
            Ok(Answer::OffsiteCopy(copy)) => crate::host_page::download::send(self, *copy),
            Ok(Answer::Download(name, bytes)) => download(&name, bytes),
            Ok(Answer::Redirect(path, more)) => {
                cookies.extend(more);
                Redirect::to(paths::local(&path)).into_response()
            }
            Ok(Answer::NextVotingStep(path)) => {
                (Extension(NothingDeleted), Redirect::to(&path)).into_response()
            }
            Ok(Answer::VotingData(data)) => (Extension(NothingDeleted), Json(data)).into_response(),
            Ok(Answer::Document(kind, text)) => self.body(kind, text.into()).into_response(),
            Ok(Answer::Unchanged) => StatusCode::NO_CONTENT.into_response(),
            Err(refusal) => refusal.status.into_response(),
        };
        // Private discussions must not reach a disk cache. Other pages may, so that Back restores a half-filled form.
        let kept = if is_image {
            "private, max-age=604800"
        } else if self.cookie("session").is_empty() {
            "private, no-cache"
        } else {
            "no-store"
        };
        self.add_renewed_cookies(&mut cookies);
        cookies.extend(self.seen_cookie());
        let cookies = self.cookie_headers(&cookies);
        (
            policy,
            HEADERS,
            [(header::CACHE_CONTROL, kept)],
            AppendHeaders(cookies),
            response,
        )
            .into_response()
    }

    fn cookie_headers(&self, cookies: &[(&'static str, String)]) -> Vec<(HeaderName, String)> {
        let is_for_card = if cookies.iter().any(|(name, _)| *name == "session") {
            self.presents_card()
        } else {
            self.has_card_session()
        };
        let headers = cookies.iter().map(|(name, value)| {
            (
                header::SET_COOKIE,
                self.sent_to().cookie(name, value, is_for_card),
            )
        });
        headers.collect()
    }

    fn export(&self, name: &str, bytes: Vec<u8>) -> Response {
        let kind = if name.ends_with(".csv") {
            "text/csv; charset=utf-8"
        } else {
            "application/json"
        };
        let disposition = format!("attachment; filename=\"{name}\"");
        let headers = [(header::CONTENT_DISPOSITION, disposition)];
        (headers, self.body(kind, bytes)).into_response()
    }

    fn body(&self, kind: &'static str, bytes: Vec<u8>) -> Response {
        let kind = [(header::CONTENT_TYPE, kind)];
        // A site that controls part of a page must not learn the rest from its compressed length (the BREACH attack).
        let is_steered = self.uri.query().is_some()
            && self
                .headers
                .get("sec-fetch-site")
                .is_some_and(|site| site == "cross-site");
        if accepts_gzip(&self.headers) && !is_steered {
            (
                kind,
                [(header::CONTENT_ENCODING, "gzip")],
                gzip(&bytes, PAGE_COMPRESSION),
            )
                .into_response()
        } else {
            (kind, bytes).into_response()
        }
    }
}

/// A form can have several errors, so the body has no `type`.
fn problem(status: StatusCode, detail: &str) -> Response {
    let body = json!({ "status": status.as_u16(), "detail": detail });
    (status, [(header::CONTENT_TYPE, PROBLEM_JSON)], Json(body)).into_response()
}

fn policy(reply: &Reply) -> String {
    match reply {
        Ok(Answer::HtmlWithWasm(..)) => {
            POLICY.replace("script-src", "script-src 'wasm-unsafe-eval'")
        }
        _ => POLICY.to_owned(),
    }
}

/// Forces a download. No browser displays this media type, and with `nosniff` none runs it as a script or a style
/// sheet.
fn download(name: &str, bytes: Vec<u8>) -> Response {
    let escaped = |byte: u8| {
        if byte.is_ascii_alphanumeric() || b".-_".contains(&byte) {
            char::from(byte).to_string()
        } else {
            format!("%{byte:02X}")
        }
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
