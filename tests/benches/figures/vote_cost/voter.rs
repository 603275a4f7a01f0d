//! A member with a passkey, who sends the requests that the vote form's script sends.
//!
//! Voters share one HTTP client, because hundreds of them compete with the site for the same cores.

use std::time::Duration;

use folkmoot_group::wallet::Wallet;
use folkmoot_rules::ProposalId;
use harness::browser::{Browser, between};
use harness::keys::Passkey;
use reqwest::{Client, RequestBuilder, Url};
use serde::Deserialize;
use serde_json::Value;

use crate::common::{Failure, varied_vote};
use crate::group_size::site::Site;

/// Shorter than the time after which the site closes an idle connection.
const MAX_IDLE: Duration = Duration::from_secs(5);
/// How often the script asks for a pending receipt.
const POLL: Duration = Duration::from_secs(1);
const MAX_POLLS: usize = 300;

pub fn http_client() -> Result<Client, Failure> {
    Ok(folkmoot_outbound::tls::http_client()
        .pool_idle_timeout(MAX_IDLE)
        .build()?)
}

#[derive(Deserialize)]
struct Challenge {
    challenge: String,
    text: String,
}

/// The part of the sign page's data that a passkey needs.
#[derive(Deserialize)]
struct SigningSetup {
    text: String,
}

/// The answer to the second post of a vote form.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Submitted {
    receipt: String,
    is_counted: bool,
}

struct Page {
    url: Url,
    html: String,
}

impl Page {
    fn require(&self, text: &str) -> Result<(), Failure> {
        if !self.html.contains(text) {
            return Err(format!("{} lacks {text}: {}", self.url, self.html).into());
        }
        Ok(())
    }
}

pub struct Voter {
    passkey: Passkey,
    seat: usize,
    /// The origin that the passkey signs.
    public_url: String,
    group_url: String,
    cookies: String,
    csrf: String,
}

impl Voter {
    pub fn new(site: &Site, group: &str, seat: usize) -> Self {
        Self {
            passkey: Passkey::of(&format!("member {seat} of {group}")),
            seat,
            public_url: site.public_url().to_owned(),
            group_url: format!("{}/groups/{group}", site.origin()),
            cookies: String::new(),
            csrf: String::new(),
        }
    }

    pub fn wallet(&self) -> Wallet {
        self.passkey.wallet()
    }

    pub fn key(&self) -> String {
        self.passkey.key()
    }

    /// Signs in with a borrowed browser, and keeps the cookies.
    pub async fn sign_in(&mut self, browser: &mut Browser) -> Result<(), Failure> {
        browser.cookies.clear();
        browser.open("/wallet?back=/account").await;
        browser
            .send("challenge", &[("wallet", &self.passkey.key())])
            .await;
        let Challenge { challenge, text } = serde_json::from_str(&browser.shows(200, "").html)?;
        let signature = self.passkey.sign(&text, &self.public_url);
        let fields = [("challenge", &*challenge), ("signature", &signature)];
        browser
            .send("connect", &fields)
            .await
            .shows(200, "This device");
        self.csrf.clone_from(&browser.cookies["folkmoot-csrf"]);
        let cookies = browser
            .cookies
            .iter()
            .map(|(name, value)| format!("{name}={value}"));
        self.cookies = cookies.collect::<Vec<_>>().join("; ");
        Ok(())
    }

    /// Opens a proposal, votes, and waits until the ballot is counted. Returns the receipt's ID.
    pub async fn vote(&self, http: &Client, proposal: ProposalId) -> Result<String, Failure> {
        let url = self.proposal_url(proposal);
        self.open_compressed(http, &url).await?;
        let (choice, _) = varied_vote(self.seat, proposal.0);
        let fields = [
            ("form", "vote1"),
            ("csrf", &self.csrf),
            ("choice", choice.as_str()),
        ];
        let first_post = [&fields[..], &[("button", "prepare")]].concat();
        let answer = self.load(http.post(&url).form(&first_post)).await?;
        // An earlier release ignores the button, and sends every voter to the page for signing.
        if answer.url.path().starts_with("/sign/") {
            return self.sign_on_page(http, answer).await;
        }
        let prepared = serde_json::from_str::<Value>(&answer.html)?["prepared"].take();
        let text = prepared["text"].as_str().ok_or("no text to sign")?;
        let signature = self.passkey.sign(text, &self.public_url);
        let prepared = prepared.to_string();
        let added = [("prepared-ballot", &*prepared), ("signature", &signature)];
        let second_post = [&fields[..], &added].concat();
        let answer = self.load(http.post(&url).form(&second_post)).await?;
        let submitted: Submitted = serde_json::from_str(&answer.html)?;
        if submitted.is_counted {
            return Ok(submitted.receipt);
        }
        let receipt_url = answer
            .url
            .join(&format!("/receipts/{}", submitted.receipt))?;
        let receipt = self.load(http.get(receipt_url)).await?;
        self.wait_until_counted(http, receipt).await
    }

    async fn sign_on_page(&self, http: &Client, sign_page: Page) -> Result<String, Failure> {
        let setup = between(&sign_page.html, "data-setup=\"", "\"");
        let setup = setup.replace("&#34;", "\"").replace("&#39;", "'");
        let SigningSetup { text } = serde_json::from_str(&setup)?;
        let signature = self.passkey.sign(&text, &self.public_url);
        let fields = [
            ("form", "sign"),
            ("csrf", &self.csrf),
            ("signature", &signature),
        ];
        let receipt = self.load(http.post(sign_page.url).form(&fields)).await?;
        self.wait_until_counted(http, receipt).await
    }

    async fn wait_until_counted(
        &self,
        http: &Client,
        mut receipt: Page,
    ) -> Result<String, Failure> {
        for _ in 0..MAX_POLLS {
            if !receipt.html.contains("data-state=\"received\"") {
                break;
            }
            tokio::time::sleep(POLL).await;
            receipt = self.load(http.get(receipt.url)).await?;
        }
        receipt.require("data-state=\"counted\"")?;
        let id = receipt.url.path().strip_prefix("/receipts/");
        Ok(id.ok_or("not a receipt")?.to_owned())
    }

    /// Returns to the proposal, as the script does once the ballot is counted.
    pub async fn open_updated_page(
        &self,
        http: &Client,
        proposal: ProposalId,
        receipt: &str,
    ) -> Result<(), Failure> {
        let url = format!("{}?receipt={receipt}", self.proposal_url(proposal));
        self.open_compressed(http, &url).await
    }

    /// Fails unless the proposal shows the member's vote.
    pub async fn check_own_vote(&self, http: &Client, proposal: ProposalId) -> Result<(), Failure> {
        let page = self.load(http.get(self.proposal_url(proposal))).await?;
        if page.html.contains("You abstained") {
            return Ok(());
        }
        page.require("You voted")
    }

    fn proposal_url(&self, proposal: ProposalId) -> String {
        format!("{}/proposals/{proposal}", self.group_url)
    }

    /// Makes the site compress a page, as it does for a browser. Only the status is checked.
    async fn open_compressed(&self, http: &Client, url: &str) -> Result<(), Failure> {
        let request = http.get(url).header("accept-encoding", "gzip");
        self.load(request).await.map(drop)
    }

    async fn load(&self, request: RequestBuilder) -> Result<Page, Failure> {
        let response = request.header("cookie", &self.cookies).send().await?;
        let status = response.status();
        let url = response.url().clone();
        let html = response.text().await?;
        if !status.is_success() {
            return Err(format!("{url} answered {status}: {html}").into());
        }
        Ok(Page { url, html })
    }
}
