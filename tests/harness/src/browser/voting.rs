//! Sends the requests that the vote form's script sends.

use reqwest::Method;
use serde_json::Value;

use super::{Browser, PreparedVote};

fn is_vote_form(form: &str) -> bool {
    let version = form.strip_prefix("vote");
    version.is_some_and(|version| version.parse::<u32>().is_ok())
}

impl Browser {
    /// Votes on the current page's proposal as a browser with JavaScript does, and opens the page that follows. That is
    /// the proposal if a passkey's ballot was counted at once, and otherwise the receipt.
    pub async fn vote(&mut self, form: &str, fields: &[(&str, &str)]) -> &mut Self {
        self.prepare(form, fields).await;
        self.awaits_signature().sign().await
    }

    /// Like [`Self::send`], but posts a vote form as its script does. [`Self::sign`] then continues on the path that the
    /// site has chosen: a second post for a passkey, or the page for signing.
    pub async fn prepare(&mut self, form: &str, fields: &[(&str, &str)]) -> &mut Self {
        if !is_vote_form(form) {
            return self.send(form, fields).await;
        }
        self.send(form, &[fields, &[("button", "prepare")]].concat())
            .await;
        if let Some(mut answer) = self.json() {
            let owned = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
            self.prepared_vote = Some(PreparedVote {
                form: form.to_owned(),
                fields: fields.iter().map(owned).collect(),
                prepared: answer["prepared"].take(),
            });
        }
        self
    }

    /// Checks that the site has answered with something to sign.
    #[track_caller]
    pub fn awaits_signature(&mut self) -> &mut Self {
        if self.prepared_vote.is_some() {
            return self;
        }
        self.shows(200, "<pre lang=\"en\">")
    }

    /// Signs the prepared vote with the passkey of `name`, and returns the script's second post without sending it.
    #[track_caller]
    pub fn signed_vote(&self, name: &str) -> Vec<(String, String)> {
        let vote = self.prepared_vote.as_ref().expect("no vote is prepared");
        let signature = self.sign_as(name, vote.prepared["text"].as_str().unwrap());
        let added = [
            ("form", vote.form.clone()),
            ("csrf", self.cookies["folkmoot-csrf"].clone()),
            ("prepared-ballot", vote.prepared.to_string()),
            ("signature", signature.to_string()),
        ];
        let mut fields = vote.fields.clone();
        fields.extend(added.map(|(name, value)| (name.to_owned(), value)));
        fields
    }

    /// Posts a [`Self::signed_vote`] to the current page.
    pub async fn post_vote(&mut self, fields: &[(String, String)]) -> &mut Self {
        let request = self.request(Method::POST, &self.path).form(fields);
        self.follow(request).await
    }

    /// Stays on the site's answer if that is a refusal.
    pub(super) async fn finish_vote(&mut self) -> &mut Self {
        let fields = self.signed_vote(self.name);
        let Some(answer) = self.post_vote(&fields).await.json() else {
            return self;
        };
        let receipt = answer["receipt"].as_str().unwrap();
        let proposal = self.path.split(['?', '#']).next().unwrap();
        let next = if answer["isCounted"].as_bool().unwrap() {
            format!("{proposal}?receipt={receipt}")
        } else {
            format!("/receipts/{receipt}")
        };
        self.open(&next).await
    }

    /// Returns the last answer, if it was JSON.
    pub fn json(&self) -> Option<Value> {
        let is_json = self.headers.get("content-type")? == "application/json";
        is_json.then(|| serde_json::from_str(&self.html).unwrap())
    }
}
