//! A member who signs in with the passkey that they used in the release.

use harness::browser::Browser;
use harness::http::block_on;
use harness::keys::Passkey;
use serde_json::{Value, json};

use crate::site::hosted::Hosted;

/// A group is named as in `facts.json`.
pub struct Member<'a> {
    site: &'a Hosted,
    browser: Browser,
    passkey: Passkey,
}

impl<'a> Member<'a> {
    pub fn signed_in(site: &'a Hosted, name: &str) -> Self {
        let url = &site.addresses().url;
        let passkey = Passkey::of(name);
        let mut browser = Browser::anonymous(url);
        block_on(async {
            browser.open("/wallet").await;
            browser.send("wallet", &[("wallet", &passkey.key())]).await;
            browser.send_to("/my-data", "sign-in", &[]).await;
            let signature = passkey.sign(&browser.text_to_sign(), url);
            browser.send("sign", &[("signature", &signature)]).await;
        });
        Self {
            site,
            browser,
            passkey,
        }
    }

    /// Signs a text in the form that the REST API takes.
    pub fn sign(&self, text: &str) -> Value {
        self.passkey.assertion(text, &self.site.addresses().url)
    }

    #[track_caller]
    pub fn assert_page_shows(&mut self, path: &str, text: &str) {
        block_on(self.browser.open(path)).shows(200, text);
    }

    /// Sends a form of one of the group's pages.
    pub fn send(&mut self, group: &str, page: &str, form: &str, fields: &[(&str, &str)]) {
        let path = format!("/groups/{}/{page}", self.site.group(group));
        block_on(self.browser.send_to(&path, form, fields));
    }

    fn path(&self, group: &str, route: &str) -> String {
        format!("/api/v1/groups/{}/{route}", self.site.group(group))
    }

    #[track_caller]
    pub fn get(&self, group: &str, route: &str) -> Value {
        let (status, answer) = block_on(self.browser.api_get(&self.path(group, route)));
        assert_eq!(status, 200, "{route}: {answer}");
        answer
    }

    #[track_caller]
    pub fn items(&self, group: &str, route: &str) -> Vec<Value> {
        serde_json::from_value(self.get(group, route)["items"].take()).unwrap()
    }

    /// Returns some fields of each item, as sorted lines such as `Hikers, delegate`. Absent fields are left out.
    #[track_caller]
    pub fn lines(&self, group: &str, route: &str, fields: &[&str]) -> Vec<String> {
        let mut lines = Vec::new();
        for item in self.items(group, route) {
            let values = fields.iter().filter_map(|field| item.get(field));
            let cells: Vec<_> = values
                .map(|value| value.to_string().replace('"', ""))
                .collect();
            lines.push(cells.join(", "));
        }
        lines.sort();
        lines
    }

    #[track_caller]
    pub fn post(&self, group: &str, route: &str, body: &Value) -> Value {
        let (status, answer) = block_on(self.browser.api_post(&self.path(group, route), body));
        assert!(status < 300, "{route}: {answer}");
        answer
    }

    pub fn inbox(&self) -> Value {
        block_on(self.browser.api_get("/api/v1/inbox?limit=200")).1
    }

    pub fn vote_yes(&self, group: &str, proposal: u64) {
        let mut ballot = json!({ "wallet": self.passkey.key(), "choice": "yes" });
        let form = self.post(group, &format!("proposals/{proposal}/ballot-form"), &ballot);
        ballot["revision"] = form["revision"].clone();
        ballot["expires"] = form["expires"].clone();
        ballot["signature"] = self.sign(form["text"].as_str().unwrap());
        self.post(group, &format!("proposals/{proposal}/ballots"), &ballot);
    }
}
