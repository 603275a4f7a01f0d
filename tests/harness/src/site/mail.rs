//! Sends a site's mail, and reads it.

use std::time::Duration;

use super::DefaultSite;
use crate::browser::between;
use crate::club::email_of;
use crate::wait::wait_for;
use crate::world::DAY;

impl DefaultSite {
    pub async fn mail(&self) -> Vec<String> {
        self.settles().await;
        self.relay.site().unwrap().send_mail().await;
        self.mailbox.new_mail()
    }

    /// Waits for mail that the web app sends in the background.
    pub async fn mails(&self, count: usize) -> Vec<String> {
        let mut all = Vec::new();
        let arriving = async {
            while all.len() < count {
                all.extend(self.mailbox.new_mail());
                tokio::time::sleep(Duration::from_millis(5)).await;
            }
        };
        let limit = Duration::from_secs(120);
        tokio::time::timeout(limit, arriving).await.unwrap();
        all
    }

    /// Returns the mail that is due now, and the mail at the time of the next summary.
    pub async fn mail_by_morning(&self) -> Vec<String> {
        const SUMMARY_AT: u64 = 7 * 3_600;
        let mut mails = self.mail().await;
        let since_summary = (self.world.now().await - SUMMARY_AT) % DAY;
        self.world.advance(DAY - since_summary).await;
        mails.extend(self.mail().await);
        mails
    }

    pub async fn mail_after(&self, minutes: u64) -> Vec<String> {
        self.waits(Duration::from_secs(60 * minutes)).await;
        self.mail().await
    }

    /// Sends the mail that is due, and returns the text of all that went to one person.
    pub async fn mail_for(&self, name: &str) -> String {
        let mut mails = self.mail().await;
        mails.retain(|mail| is_for(mail, name));
        mails.concat()
    }

    /// Like [`Self::mail_for`], and then waits for the next summary.
    pub async fn news_for(&self, name: &str) -> String {
        let mut mails = self.mail_by_morning().await;
        mails.retain(|mail| is_for(mail, name));
        mails.concat()
    }

    /// Collects mail, and advances the clock by `step` seconds whenever none arrives.
    pub async fn mails_over_time(&self, count: usize, step: u64) -> Vec<String> {
        let mut all = Vec::new();
        wait_for("the mail to arrive", async || {
            let new = self.mailbox.new_mail();
            if new.is_empty() {
                self.waits(Duration::from_secs(step)).await;
            }
            all.extend(new);
            all.len() >= count
        })
        .await;
        all
    }

    /// Returns the level and the finding of the mail check in `/readyz`.
    pub async fn mail_health(&self) -> (String, String) {
        let url = format!("{}/readyz", self.relay.admin_url());
        let response = self.world.http.get(url).send().await.unwrap();
        let readiness: serde_json::Value = response.json().await.unwrap();
        let mut checks = readiness["checks"].as_array().into_iter().flatten();
        let check = checks.find(|check| check["name"] == "mail");
        let check = check.unwrap_or_else(|| panic!("no mail check in {readiness}"));
        let text = |field: &str| check[field].as_str().unwrap().to_owned();
        (text("level"), text("found"))
    }
}

pub(crate) fn is_for(mail: &str, name: &str) -> bool {
    between(mail, "To: ", "\n").contains(&email_of(name))
}
