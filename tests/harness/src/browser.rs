//! A browser without JavaScript, for tests of the web app.
//!
//! A `Browser` keeps cookies, follows redirects and holds the last page. Its calls chain: `open` a path, `send` a form,
//! and check the status and text with `shows`. `vote` and `prepare` act as the vote form's script does.

mod blocking;
mod forms;
mod repeats;
mod voting;
mod wallets;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use folkmoot_daemon::relay::Relay;
use reqwest::Method;
use reqwest::redirect::Policy;
use serde_json::Value;

pub use self::blocking::Visitor;
pub use self::forms::{form, upload};
pub use self::repeats::repeating;
use super::http;
use super::keys::{key_of, sign_text};
pub use super::mailbox::Mailbox;

/// The forms' required choices, each with the answer that it gets unless a test gives another.
const USUAL_CHOICES: [(&str, &str, &str); 5] = [
    ("meeting", "meeting-votes", "site"),
    ("meeting", "meeting-of", "members"),
    ("change-meeting", "meeting-votes", "site"),
    ("invite", "list-kind", "invited"),
    ("subscribe", "mail-details", "on"),
];

fn with_choices<'a>(form: &str, fields: &[(&'a str, &'a str)]) -> Vec<(&'a str, &'a str)> {
    let mut all = fields.to_vec();
    for (id, field, answer) in USUAL_CHOICES {
        if id == form && fields.iter().all(|(name, _)| *name != field) {
            all.push((field, answer));
        }
    }
    all
}

pub struct Browser {
    http: reqwest::Client,
    origin: String,
    /// The site's own address, for which a passkey signs.
    pub site_url: String,
    name: &'static str,
    pub user_agent: &'static str,
    pub cookies: BTreeMap<String, String>,
    pub path: String,
    pub status: u16,
    pub headers: reqwest::header::HeaderMap,
    pub html: String,
    prepared_vote: Option<PreparedVote>,
}

/// A vote form whose first post was answered with the text to sign.
struct PreparedVote {
    form: String,
    fields: Vec<(String, String)>,
    /// The second post must return this value to the site unchanged.
    prepared: Value,
}

impl Browser {
    /// Opens the web app and selects the passkey or wallet of `name`. [`keys`](crate::keys) says who has which.
    pub async fn of(relay: &Relay, name: &'static str) -> Self {
        let mut browser = Self::at(relay.api_url(), name).await;
        browser.via(relay);
        browser
    }

    fn new(origin: String, name: &'static str) -> Self {
        let http = http::builder().redirect(Policy::none()).build().unwrap();
        Self {
            http,
            site_url: origin.clone(),
            origin,
            name,
            user_agent: "",
            cookies: BTreeMap::new(),
            path: String::new(),
            status: 0,
            headers: reqwest::header::HeaderMap::new(),
            html: String::new(),
            prepared_vote: None,
        }
    }

    /// Like [`Self::of`], for a site in another process.
    pub async fn at(origin: String, name: &'static str) -> Self {
        let mut browser = Self::new(origin, name);
        browser.choose_wallet(&key_of(name)).await;
        browser
    }

    /// Returns a browser with no cookies and no open page.
    pub fn anonymous(origin: &str) -> Self {
        Self::new(origin.to_owned(), "")
    }

    async fn choose_wallet(&mut self, wallet: &str) {
        self.open("/wallet").await;
        self.send("wallet", &[("wallet", wallet)]).await;
    }

    /// Returns a browser with the same cookies and no open page, for a copy of this browser's site.
    pub fn copy_for(&self, relay: &Relay) -> Self {
        let mut copy = Self::new(relay.api_url(), self.name);
        copy.via(relay).cookies.clone_from(&self.cookies);
        copy
    }

    pub fn name(&self) -> &'static str {
        self.name
    }

    /// Sends the next requests to another process, as a load balancer would.
    pub fn via(&mut self, relay: &Relay) -> &mut Self {
        self.origin = relay.api_url();
        self.site_url = relay.site().unwrap().url().to_owned();
        self
    }

    pub async fn open(&mut self, path: &str) -> &mut Self {
        path.clone_into(&mut self.path);
        self.follow(self.request(Method::GET, path)).await
    }

    /// Submits a form on the current page.
    pub async fn send(&mut self, form: &str, fields: &[(&str, &str)]) -> &mut Self {
        let fields = [
            [("form", form), ("csrf", &self.cookies["folkmoot-csrf"])].as_slice(),
            with_choices(form, fields).as_slice(),
        ]
        .concat();
        if repeats::is_wanted(&self.path, form) {
            Box::pin(self.send_repeats(form, &fields)).await;
        }
        self.follow(self.request(Method::POST, &self.path).form(&fields))
            .await
    }

    /// Submits a form of the page at `path`, without opening that page first.
    pub async fn send_to(&mut self, path: &str, form: &str, fields: &[(&str, &str)]) -> &mut Self {
        path.clone_into(&mut self.path);
        self.send(form, fields).await
    }

    /// Submits a form on another page of the group whose page is open.
    pub async fn send_at(&mut self, page: &str, form: &str, fields: &[(&str, &str)]) -> &mut Self {
        let (_, rest) = self.path.split_once("/groups/").unwrap();
        let group = rest.split(['/', '?']).next().unwrap();
        let path = format!("/groups/{group}/{page}");
        self.send_to(&path, form, fields).await
    }

    /// Submits a form on the current page, and returns the file that answers it.
    pub async fn download(&self, form: &str) -> Vec<u8> {
        let fields = [("form", form), ("csrf", &self.cookies["folkmoot-csrf"])];
        let request = self.request(Method::POST, &self.path).form(&fields);
        let answer = self.with_cookies(request).send().await.unwrap();
        assert!(answer.headers().contains_key("content-disposition"));
        answer.bytes().await.unwrap().into()
    }

    /// Starts any request to the site, for [`Self::follow`].
    pub fn request(&self, method: Method, path: &str) -> reqwest::RequestBuilder {
        self.http.request(method, format!("{}{path}", self.origin))
    }

    /// Calls a REST route with this browser's session as the bearer token.
    pub async fn api_get(&self, path: &str) -> (u16, Value) {
        self.api(self.request(Method::GET, path)).await
    }

    pub async fn api_post(&self, path: &str, body: &Value) -> (u16, Value) {
        self.api(self.request(Method::POST, path).json(body)).await
    }

    async fn api(&self, request: reqwest::RequestBuilder) -> (u16, Value) {
        let token = self
            .cookies
            .get("folkmoot-session")
            .map_or("", String::as_str);
        let response = request.bearer_auth(token).send().await.unwrap();
        (response.status().as_u16(), response.json().await.unwrap())
    }

    /// Uploads a file through the current page's attachment form.
    pub async fn attach(&mut self, name: &str, content: &str) -> &mut Self {
        let csrf = self.cookies["folkmoot-csrf"].clone();
        self.attach_with(&csrf, name, content).await
    }

    pub async fn attach_with(&mut self, csrf: &str, name: &str, content: &str) -> &mut Self {
        self.upload(&[("csrf", csrf)], name, content).await
    }

    /// Uploads a file with these other fields, which must include the CSRF token.
    pub async fn upload(
        &mut self,
        fields: &[(&str, &str)],
        name: &str,
        content: &str,
    ) -> &mut Self {
        let file = format!("\"file\"; filename=\"{name}\"\r\nContent-Type: text/html");
        let named = fields.iter().find(|(name, _)| *name == "form");
        let fields = with_choices(named.map_or("attach", |(_, form)| form), fields);
        let fields = [&[("form", "attach")], &*fields].concat().into_iter();
        let parts = fields.map(|(name, value)| (format!("\"{name}\""), value));
        let parts: Vec<_> = parts
            .chain([(file, content)])
            .map(|(head, value)| {
                format!("--cut\r\nContent-Disposition: form-data; name={head}\r\n\r\n{value}\r\n")
            })
            .collect();
        let request = self.request(Method::POST, &self.path);
        let request = request.header("content-type", "multipart/form-data; boundary=cut");
        self.follow(request.body(parts.concat() + "--cut--\r\n"))
            .await
    }

    /// Follows every link under the path `below`, in Spanish, and submits each form empty. Returns the number of pages.
    pub async fn crawl(&mut self, below: &str) -> usize {
        self.cookies
            .insert("folkmoot-language".to_owned(), "es".to_owned());
        let (mut seen, mut next) = (BTreeSet::new(), vec![below.to_owned()]);
        while let Some(link) = next.pop() {
            let path = link.split(['?', '#']).next().unwrap();
            if !path.starts_with(below) || !seen.insert(path.to_owned()) {
                continue;
            }
            let html = self.open(&link).await.shows(200, "").html.clone();
            let all = |start| {
                html.split(start)
                    .skip(1)
                    .map(|rest| between(rest, "", "\""))
            };
            next.extend(all(" href=\"").map(|link| link.replace("&#38;", "&")));
            for form in all("name=\"form\" value=\"") {
                self.path.clone_from(&link);
                assert!(self.send(form, &[]).await.status < 500, "{form} at {link}");
            }
        }
        seen.len()
    }

    fn with_cookies(&self, request: reqwest::RequestBuilder) -> reqwest::RequestBuilder {
        let prefix = if self.origin.starts_with("https") {
            "__Host-"
        } else {
            ""
        };
        let cookies: String = self
            .cookies
            .iter()
            .map(|(name, value)| format!("{prefix}{name}={value}; "))
            .collect();
        request
            .header("user-agent", self.user_agent)
            .header("cookie", cookies)
    }

    /// Sends a request with the cookies, and follows its redirects.
    pub async fn follow(&mut self, mut request: reqwest::RequestBuilder) -> &mut Self {
        self.prepared_vote = None;
        loop {
            let answer = self.with_cookies(request).send().await.unwrap();
            for cookie in answer.headers().get_all("set-cookie") {
                let (name, value) = between(cookie.to_str().unwrap(), "", ";")
                    .split_once('=')
                    .unwrap();
                self.cookies.insert(
                    name.trim_start_matches("__Host-").to_owned(),
                    value.to_owned(),
                );
            }
            let Some(next) = answer.headers().get("location") else {
                self.status = answer.status().as_u16();
                self.headers = answer.headers().clone();
                self.html = answer.text().await.unwrap();
                return self;
            };
            next.to_str().unwrap().clone_into(&mut self.path);
            request = self.request(Method::GET, &self.path);
        }
    }

    /// Returns the exact text that the current page asks to sign.
    pub fn text_to_sign(&self) -> String {
        let shown = between(&self.html, "<pre lang=\"en\">", "</pre>").to_owned();
        "\"'<>&".chars().fold(shown, |text, sign| {
            text.replace(&format!("&#{};", sign as u32), &sign.to_string())
        })
    }

    /// Signs a text on this site with the passkey or wallet of `name`, for the REST API.
    pub fn sign_as(&self, name: &str, text: &str) -> Value {
        sign_text(name, text, &self.site_url)
    }

    /// Signs the text on the current page with the passkey or wallet of `name`, for a form.
    pub fn signature_of(&self, name: &str) -> String {
        match self.sign_as(name, &self.text_to_sign()) {
            Value::String(signature) => signature,
            assertion => assertion.to_string(),
        }
    }

    pub async fn sign(&mut self) -> &mut Self {
        if self.prepared_vote.is_some() {
            return self.finish_vote().await;
        }
        let signature = self.signature_of(self.name);
        self.send("sign", &[("signature", &signature)]).await
    }

    pub async fn sign_in(&mut self, path: &str) -> &mut Self {
        self.open(path)
            .await
            .send("sign-in", &[])
            .await
            .sign()
            .await
    }

    /// Returns the page without its header.
    pub fn main(&self) -> &str {
        self.html.rsplit("<main").next().unwrap()
    }

    /// Returns the target of the first link whose text ends with `text`.
    #[track_caller]
    pub fn link(&self, text: &str) -> String {
        let main = self.main();
        let found = main.split_once(&format!("{text}</a>"));
        let (before, _) = found.unwrap_or_else(|| panic!("no link {text:?} in {main}"));
        let target = before.rsplit("href=\"").next().unwrap();
        target.split(['"', '#']).next().unwrap().to_owned()
    }

    /// Checks that the page's main content doesn't contain `text`.
    #[track_caller]
    pub fn lacks(&mut self, text: &str) -> &mut Self {
        let main = self.main();
        assert!(!main.contains(text), "{} has {text:?}: {main}", self.path);
        self
    }

    #[track_caller]
    pub fn shows(&mut self, status: u16, text: &str) -> &mut Self {
        assert!(
            self.status == status && self.html.contains(text),
            "expected {status} {text:?}, got {} {}: {}",
            self.status,
            self.path,
            self.main()
        );
        self
    }
}

/// Saves the open page in the folder `FOLKMOOT_SAVED_PAGES`, if that is set, so that a developer can look at it.
pub fn save_page(member: &Browser, name: &str) {
    if let Some(folder) = std::env::var_os("FOLKMOOT_SAVED_PAGES") {
        let file = Path::new(&folder).join(format!("{name}.html"));
        std::fs::write(file, &member.html).unwrap();
    }
}

#[track_caller]
pub fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    text.split_once(start)
        .and_then(|(_, rest)| rest.split_once(end))
        .unwrap_or_else(|| panic!("no {start} in {text}"))
        .0
}
