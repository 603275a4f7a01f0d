//! A browser without JavaScript.

use std::collections::BTreeMap;

use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_rules::wallet_formats::eip191_digest;
use reqwest::RequestBuilder;
use reqwest::redirect::Policy;
use tokio::runtime::Runtime;

pub struct Visitor {
    runtime: Runtime,
    http: reqwest::Client,
    url: String,
    pub cookies: BTreeMap<String, String>,
    pub path: String,
    pub status: u16,
    pub html: String,
}

impl Visitor {
    /// Opens a site's landing page.
    pub fn at(url: &str) -> Self {
        let http = reqwest::Client::builder().redirect(Policy::none());
        let mut visitor = Self {
            runtime: Runtime::new().unwrap(),
            http: http.build().unwrap(),
            url: url.to_owned(),
            cookies: BTreeMap::new(),
            path: String::new(),
            status: 0,
            html: String::new(),
        };
        visitor.open("/");
        visitor
    }

    pub fn signed_in(url: &str, wallet: &EthereumSigner) -> Self {
        let mut visitor = Self::at(url);
        let cookie = "folkmoot-wallet".to_owned();
        visitor.cookies.insert(cookie, wallet.address());
        visitor.send("/my-data", "sign-in", &[]);
        let (_, shown) = visitor.html.split_once("<pre lang=\"en\">").unwrap();
        let challenge = shown.split("</pre>").next().unwrap().replace("&#39;", "'");
        let signature = hex::encode(wallet.sign_digest(&eip191_digest(&challenge)).unwrap());
        let path = visitor.path.clone();
        visitor.send(&path, "sign", &[("signature", &signature)]);
        assert_eq!(visitor.path, "/my-data", "{}", visitor.html);
        visitor
    }

    pub fn open(&mut self, path: &str) -> &mut Self {
        path.clone_into(&mut self.path);
        self.follow(self.http.get(format!("{}{path}", self.url)))
    }

    pub fn send(&mut self, path: &str, form: &str, fields: &[(&str, &str)]) -> &mut Self {
        path.clone_into(&mut self.path);
        let hidden = [("form", form), ("csrf", &self.cookies["folkmoot-csrf"])];
        let request = self.http.post(format!("{}{path}", self.url));
        self.follow(request.form(&[&hidden, fields].concat()))
    }

    /// Returns the target of the first link whose text ends with `text`.
    #[track_caller]
    pub fn link(&self, text: &str) -> String {
        let main = self.html.rsplit("<main").next().unwrap();
        let found = main.split_once(&format!("{text}</a>"));
        let (before, _) = found.unwrap_or_else(|| panic!("no link {text:?} in {main}"));
        let target = before.rsplit("href=\"").next().unwrap();
        target.split(['"', '#']).next().unwrap().to_owned()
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
                self.status = answer.status().as_u16();
                self.html = self.runtime.block_on(answer.text()).unwrap();
                return self;
            };
            next.to_str().unwrap().clone_into(&mut self.path);
            request = self.http.get(format!("{}{}", self.url, self.path));
        }
    }
}
