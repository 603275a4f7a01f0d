//! A member who uses the web app with a passkey or another wallet.

use std::collections::BTreeMap;

use reqwest::RequestBuilder;
use reqwest::redirect::Policy;
use tokio::runtime::Runtime;

use crate::doubles::{Double, Kind};

pub struct Member {
    wallet: Double,
    runtime: Runtime,
    http: reqwest::Client,
    url: String,
    cookies: BTreeMap<String, String>,
    pub path: String,
    pub html: String,
}

impl Member {
    /// Opens the web app and chooses the member's wallet.
    pub fn visit(url: &str, kind: Kind, name: &str) -> Self {
        let http = reqwest::Client::builder().redirect(Policy::none());
        let mut member = Self {
            wallet: Double::new(kind, name),
            runtime: Runtime::new().unwrap(),
            http: http.build().unwrap(),
            url: url.to_owned(),
            cookies: BTreeMap::new(),
            path: String::new(),
            html: String::new(),
        };
        member.wallet.origin = super::home::PUBLIC_URL;
        let wallet = member.wallet.wallet().to_string();
        member
            .open("/wallet")
            .send("wallet", &[("wallet", &wallet)]);
        member
    }

    pub fn open(&mut self, path: &str) -> &mut Self {
        path.clone_into(&mut self.path);
        self.follow(self.http.get(format!("{}{path}", self.url)))
    }

    /// Reloads a page until it has the text.
    #[track_caller]
    pub fn waits_for(&mut self, path: &str, text: &str) -> &mut Self {
        let has_text = super::eventually(|| self.open(path).html.contains(text));
        assert!(has_text, "no {text:?} on {path}: {}", self.main());
        self
    }

    /// Submits a form of the current page.
    pub fn send(&mut self, form: &str, fields: &[(&str, &str)]) -> &mut Self {
        let hidden = [("form", form), ("csrf", &self.cookies["folkmoot-csrf"])];
        let request = self.http.post(format!("{}{}", self.url, self.path));
        self.follow(request.form(&[&hidden, fields].concat()))
    }

    /// Signs the text that the current page shows.
    #[track_caller]
    pub fn sign(&mut self) -> &mut Self {
        let shown = self.html.split_once("<pre lang=\"en\">");
        let (_, shown) = shown.unwrap_or_else(|| panic!("nothing to sign: {}", self.main()));
        let escaped = shown.split_once("</pre>").unwrap().0.to_owned();
        let text = "\"'<>&".chars().fold(escaped, |text, character| {
            text.replace(&format!("&#{};", character as u32), &character.to_string())
        });
        let answer = self.runtime.block_on(self.wallet.answers(&[0; 32], &text));
        let signature = (answer.as_str()).map_or_else(|| answer.to_string(), str::to_owned);
        self.send("sign", &[("signature", &signature)])
    }

    pub fn sign_in(&mut self, path: &str) -> &mut Self {
        self.waits_for(path, "value=\"sign-in\"");
        self.send("sign-in", &[]).sign()
    }

    pub fn sign_out(&mut self) {
        self.cookies.remove("folkmoot-session");
    }

    /// Votes yes, waits until the vote is counted, and returns the path of its receipt.
    pub fn votes_yes(&mut self, group: &str, proposal: u64) -> String {
        let page = format!("/groups/{group}/proposals/{proposal}");
        self.waits_for(&page, "value=\"vote1\"");
        self.send("vote1", &[("choice", "yes")]).sign();
        let receipt = self.path.split('?').next().unwrap().to_owned();
        assert!(receipt.starts_with("/receipts/"), "{}", self.main());
        self.waits_for(&receipt, "was counted");
        receipt
    }

    /// The page without its header.
    pub fn main(&self) -> &str {
        self.html.rsplit("<main").next().unwrap()
    }

    fn follow(&mut self, mut request: RequestBuilder) -> &mut Self {
        loop {
            let cookies = self.cookies.iter();
            let cookies: Vec<_> = cookies.map(|(k, v)| format!("{k}={v}")).collect();
            let sending = async { request.header("cookie", cookies.join("; ")).send().await };
            let answer = self.runtime.block_on(sending).unwrap();
            for cookie in answer.headers().get_all("set-cookie") {
                let pair = cookie.to_str().unwrap().split(';').next().unwrap();
                let (name, value) = pair.split_once('=').unwrap();
                self.cookies.insert(name.to_owned(), value.to_owned());
            }
            let Some(next) = answer.headers().get("location") else {
                self.html = self.runtime.block_on(answer.text()).unwrap();
                return self;
            };
            next.to_str().unwrap().clone_into(&mut self.path);
            request = self.http.get(format!("{}{}", self.url, self.path));
        }
    }
}
