//! An HTTP client with cookies, which can sign in to the web app.

use std::collections::BTreeMap;

use folkmoot_chain::Signer;
use regex::{Captures, Regex};
use reqwest::redirect::Policy;
use reqwest::{Method, RequestBuilder};

pub struct Browser {
    http: reqwest::Client,
    origin: String,
    cookies: BTreeMap<String, String>,
}

/// The response after all redirects.
pub struct Page {
    pub path: String,
    pub status: u16,
    pub body: String,
}

impl Browser {
    pub fn new(origin: String) -> Self {
        let http = reqwest::Client::builder()
            .redirect(Policy::none())
            .no_proxy();
        Self {
            http: http.build().unwrap(),
            origin,
            cookies: BTreeMap::new(),
        }
    }

    pub fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.http.request(method, format!("{}{path}", self.origin))
    }

    pub async fn send(&mut self, mut request: RequestBuilder) -> Page {
        loop {
            let cookies = self
                .cookies
                .iter()
                .map(|(name, value)| format!("{name}={value}; "));
            let answer = request
                .header("cookie", cookies.collect::<String>())
                .send()
                .await
                .unwrap();
            for cookie in answer.headers().get_all("set-cookie") {
                let pair = cookie.to_str().unwrap().split(';').next().unwrap();
                let (name, value) = pair.split_once('=').unwrap();
                self.cookies.insert(name.to_owned(), value.to_owned());
            }
            if !answer.status().is_redirection() {
                return Page {
                    path: answer.url().path().to_owned(),
                    status: answer.status().as_u16(),
                    body: answer.text().await.unwrap(),
                };
            }
            request = self.request(Method::GET, answer.headers()["location"].to_str().unwrap());
        }
    }

    pub async fn open(&mut self, path: &str) -> Page {
        self.send(self.request(Method::GET, path)).await
    }

    pub async fn submit(&mut self, path: &str, form: &str, field: &[(&str, &str)]) -> Page {
        let fields = [
            &[("form", form), ("csrf", &self.cookies["folkmoot-csrf"])],
            field,
        ]
        .concat();
        let request = self.request(Method::POST, path).form(&fields);
        let page = self.send(request).await;
        assert_eq!(page.status, 200, "form {form} at {path}: {}", page.body);
        page
    }

    pub async fn sign_in(&mut self, path: &str, key: &dyn Signer) {
        self.open("/wallet").await;
        self.submit(
            "/wallet",
            "wallet",
            &[("wallet", &key.address("wasm").unwrap())],
        )
        .await;
        let page = self.submit(path, "sign-in", &[]).await;
        let (_, shown) = page.body.split_once("<pre lang=\"en\">").unwrap();
        let (shown, _) = shown.split_once("</pre>").unwrap();
        let unescape =
            |entity: &Captures<'_>| char::from(entity[1].parse::<u8>().unwrap()).to_string();
        let text = Regex::new(r"&#(\d+);")
            .unwrap()
            .replace_all(shown, unescape);
        let signed = folkmoot_wallets::sign_adr036(key, "wasm", &text)
            .await
            .unwrap();
        self.submit(
            &page.path,
            "sign",
            &[("signature", &hex::encode(signed.signature))],
        )
        .await;
    }
}
