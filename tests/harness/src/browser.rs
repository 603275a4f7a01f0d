//! Test clients for the web app: a browser without JavaScript, and a mail server.
//!
//! A `Browser` keeps cookies, follows redirects and holds the last page. Its calls chain: `open` a path, `send` a form,
//! and check the status and text with `shows`.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, mpsc};

use folkmoot_daemon::relay::Relay;
use folkmoot_rules::wallet_formats::eip191_digest;
use reqwest::redirect::Policy;
use serde_json::Value;

use super::builders::ethereum;

pub struct Browser {
    http: reqwest::Client,
    origin: String,
    name: &'static str,
    pub user_agent: &'static str,
    pub cookies: BTreeMap<String, String>,
    pub path: String,
    pub status: u16,
    pub headers: reqwest::header::HeaderMap,
    pub html: String,
}

impl Browser {
    /// Opens the web app and selects the Ethereum wallet of `name`.
    pub async fn of(relay: &Relay, name: &'static str) -> Self {
        Self::at(relay.api_url(), name).await
    }

    /// Like [`Self::of`], for a site in another process.
    pub async fn at(origin: String, name: &'static str) -> Self {
        let http = reqwest::Client::builder()
            .redirect(Policy::none())
            // The tests use a self-signed certificate.
            .danger_accept_invalid_certs(true)
            .build()
            .unwrap();
        let mut browser = Self {
            http,
            origin,
            name,
            user_agent: "",
            cookies: BTreeMap::new(),
            path: String::new(),
            status: 0,
            headers: reqwest::header::HeaderMap::new(),
            html: String::new(),
        };
        browser
            .open("/wallet")
            .await
            .send("wallet", &[("wallet", &ethereum(name).address())])
            .await;
        browser
    }

    /// Sends the next requests to another process, as a load balancer would.
    pub fn via(&mut self, relay: &Relay) -> &mut Self {
        self.origin = relay.api_url();
        self
    }

    pub async fn open(&mut self, path: &str) -> &mut Self {
        path.clone_into(&mut self.path);
        self.follow(self.http.get(format!("{}{path}", self.origin)))
            .await
    }

    /// Submits a form on the current page.
    pub async fn send(&mut self, form: &str, fields: &[(&str, &str)]) -> &mut Self {
        let fields = [
            &[("form", form), ("csrf", &self.cookies["folkmoot-csrf"])],
            fields,
        ]
        .concat();
        self.follow(
            self.http
                .post(format!("{}{}", self.origin, self.path))
                .form(&fields),
        )
        .await
    }

    /// Calls a REST route with this browser's session as the bearer token.
    pub async fn api_get(&self, path: &str) -> (u16, Value) {
        self.api(self.http.get(format!("{}{path}", self.origin)))
            .await
    }

    pub async fn api_post(&self, path: &str, body: &Value) -> (u16, Value) {
        self.api(self.http.post(format!("{}{path}", self.origin)).json(body))
            .await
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
        let fields = [&[("form", "attach")], fields].concat().into_iter();
        let parts = fields.map(|(name, value)| (format!("\"{name}\""), value));
        let parts = Vec::from_iter(parts.chain([(file, content)]).map(|(head, value)| {
            format!("--cut\r\nContent-Disposition: form-data; name={head}\r\n\r\n{value}\r\n")
        }));
        let request = self.http.post(format!("{}{}", self.origin, self.path));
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

    async fn follow(&mut self, mut request: reqwest::RequestBuilder) -> &mut Self {
        let prefix = if self.origin.starts_with("https") {
            "__Host-"
        } else {
            ""
        };
        loop {
            let cookies: String = self
                .cookies
                .iter()
                .map(|(name, value)| format!("{prefix}{name}={value}; "))
                .collect();
            request = request.header("user-agent", self.user_agent);
            let answer = request.header("cookie", cookies).send().await.unwrap();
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
            request = self.http.get(format!("{}{}", self.origin, self.path));
        }
    }

    /// Returns the exact text that the current page asks to sign.
    pub fn text_to_sign(&self) -> String {
        let shown = between(&self.html, "<pre lang=\"en\">", "</pre>").to_owned();
        "\"'<>&".chars().fold(shown, |text, sign| {
            text.replace(&format!("&#{};", sign as u32), &sign.to_string())
        })
    }

    /// Signs the text on the current page with the wallet of `name`.
    pub fn signature_of(&self, name: &str) -> String {
        let digest = eip191_digest(&self.text_to_sign());
        hex::encode(ethereum(name).sign_digest(&digest).unwrap())
    }

    pub async fn sign(&mut self) -> &mut Self {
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

    /// Checks that the page's main content doesn't contain `text`.
    #[track_caller]
    pub fn lacks(&mut self, text: &str) -> &mut Self {
        let main = self.html.split("<main").last().unwrap();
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
            self.html.split("<main").last().unwrap()
        );
        self
    }
}

#[track_caller]
pub fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    text.split_once(start)
        .and_then(|(_, rest)| rest.split_once(end))
        .unwrap_or_else(|| panic!("no {start} in {text}"))
        .0
}

/// A fake SMTP server that records the mail it receives.
pub struct Mailbox {
    pub url: String,
    pub is_down: Arc<AtomicBool>,
    /// While this is set, the server doesn't acknowledge a mail. Once it is cleared, the server drops the connection.
    pub hangs: Arc<AtomicBool>,
    /// While this is set, the server doesn't acknowledge a mail. Once it is cleared, the server accepts the mail.
    pub is_slow: Arc<AtomicBool>,
    mails: mpsc::Receiver<String>,
    commands: mpsc::Receiver<String>,
    /// The start of a command, and the reply that refuses it.
    refusal: Arc<Mutex<Option<(&'static str, &'static str)>>>,
}

impl Mailbox {
    pub fn open() -> Self {
        let (listener, (mail_tx, mails)) =
            (TcpListener::bind("127.0.0.1:0").unwrap(), mpsc::channel());
        let (command_tx, commands) = mpsc::channel();
        let mailbox = Self {
            url: format!("smtp://club:secret@{}", listener.local_addr().unwrap()),
            is_down: Arc::default(),
            hangs: Arc::default(),
            is_slow: Arc::default(),
            mails,
            commands,
            refusal: Arc::default(),
        };
        let (refusal, is_slow) = (Arc::clone(&mailbox.refusal), Arc::clone(&mailbox.is_slow));
        let (is_down, hangs) = (Arc::clone(&mailbox.is_down), Arc::clone(&mailbox.hangs));
        std::thread::spawn(move || {
            for stream in listener
                .incoming()
                .flatten()
                .filter(|_| !is_down.load(Ordering::SeqCst))
            {
                let say =
                    |reply: &str| drop((&stream).write_all(format!("{reply}\r\n").as_bytes()));
                let mut lines = BufReader::new(&stream).lines().map_while(Result::ok);
                say("220 here");
                while let Some(line) = lines.next() {
                    drop(command_tx.send(line.clone()));
                    if line == "DATA" {
                        say("354 go on");
                        let mail: Vec<String> =
                            lines.by_ref().take_while(|line| line != ".").collect();
                        let is_cut = hangs.load(Ordering::SeqCst);
                        mail_tx.send(mail.join("\n").replace("=\n", "")).unwrap();
                        while (is_cut && hangs.load(Ordering::SeqCst))
                            || is_slow.load(Ordering::SeqCst)
                        {
                            std::thread::sleep(std::time::Duration::from_millis(5));
                        }
                        if is_cut {
                            break;
                        }
                    }
                    say(match *refusal.lock().unwrap() {
                        Some((command, reply)) if line.starts_with(command) => reply,
                        _ if line.starts_with("EHLO") => "250-here\r\n250 AUTH PLAIN",
                        _ if line.starts_with("AUTH") => "235 welcome",
                        _ => "250 done",
                    });
                }
            }
        });
        mailbox
    }

    pub fn refuse(&self, command: &'static str, reply: &'static str) {
        *self.refusal.lock().unwrap() = Some((command, reply));
    }

    pub fn refuse_nothing(&self) {
        *self.refusal.lock().unwrap() = None;
    }

    /// The commands of one kind since the last call. Those of other kinds are discarded.
    pub fn new_commands(&self, kind: &str) -> Vec<String> {
        let all = self.commands.try_iter();
        all.filter(|line| line.starts_with(kind)).collect()
    }

    /// Returns the mail received since the last call.
    pub fn new_mail(&self) -> Vec<String> {
        self.mails.try_iter().collect()
    }
}
