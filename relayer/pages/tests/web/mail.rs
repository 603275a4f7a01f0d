//! Mail, as mail servers expect it.

use std::sync::atomic::Ordering;
use std::time::Duration;

use harness::browser::{Browser, between};

use super::Club;

impl Club {
    /// Returns the confirmation mail.
    pub(super) async fn subscribe(&self, name: &'static str, address: &str) -> String {
        self.subscribe_to("each", name, address).await
    }

    pub(super) async fn subscribe_to(
        &self,
        often: &str,
        name: &'static str,
        address: &str,
    ) -> String {
        let mut member = Browser::of(&self.relay, name).await;
        member.sign_in("/notifications").await;
        let fields = [("mail", address), ("often", often)];
        member.send("subscribe", &fields).await.shows(200, address);
        let mail = self.mailbox.new_mail().remove(0);
        let token = between(&mail, "/mail/", ">");
        member.open(&format!("/mail/{token}/confirm")).await;
        member.send("confirm-mail", &[]).await;
        mail
    }

    /// Eve and Fay each have one mail due.
    pub(super) async fn with_mail_due() -> Self {
        let club = Self::open().await;
        club.subscribe("Eve", "eve@example.org").await;
        club.subscribe("Fay", "fay@example.org").await;
        club.world.advance(60).await;
        let group = &club.group;
        club.world.propose("Ann", group, "A boat", vec![]).await;
        club.settles().await;
        club.mailbox.new_commands("");
        club
    }

    pub(super) async fn mail_after(&self, minutes: u64) -> Vec<String> {
        self.waits(Duration::from_secs(60 * minutes)).await;
        self.mail().await
    }
}

#[tokio::test]
async fn mail_is_mime_and_the_greeting_names_a_domain() {
    let club = Club::open().await;
    let mail = club.subscribe("Eve", "eve@example.org").await;
    assert!(mail.contains("\nMIME-Version: 1.0\n"), "{mail}");
    assert!(mail.contains("\nContent-Type: text/plain; charset=utf-8\n"));
    // The site has no public name here, so the sender's domain is used.
    assert_eq!(club.mailbox.new_commands("EHLO"), ["EHLO example.org"]);
}

#[tokio::test]
async fn an_international_domain_is_sent_in_its_ascii_form() {
    let club = Club::open().await;
    let mail = club.subscribe("Eve", "eve@bäckerei.example.org").await;
    assert!(mail.contains("To: eve@xn--bckerei-5wa.example.org"));
    assert_eq!(
        club.mailbox.new_commands("RCPT"),
        ["RCPT TO:<eve@xn--bckerei-5wa.example.org>"]
    );
}

#[tokio::test]
async fn a_confirmation_that_was_not_sent_leaves_the_subscription_as_it_was() {
    let club = Club::open().await;
    club.subscribe("Eve", "eve@example.org").await;
    club.mailbox.refuse("RCPT", "451 4.7.1 greylisted");
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.sign_in("/notifications").await;
    for (address, status, problem) in [
        ("new@example.org", 503, "Wait 15 minutes"),
        ("josé@valley.example", 409, "Use another address"),
    ] {
        let fields = [("mail", address), ("often", "each")];
        eve.send("subscribe", &fields).await.shows(status, problem);
        let page = eve.open("/notifications").await;
        page.shows(200, "We send emails to");
    }
}

#[tokio::test]
async fn a_failed_login_ends_the_round_and_the_waits_grow() {
    let club = Club::with_mail_due().await;
    club.mailbox.refuse("AUTH", "535 5.7.8 wrong password");
    for (minutes, logins) in [(0, 1), (4, 0), (1, 1), (9, 0), (1, 1)] {
        assert_eq!(club.mail_after(minutes).await, [""; 0]);
        let found = club.mailbox.new_commands("AUTH").len();
        assert_eq!(found, logins, "after {minutes} more minutes");
    }
    club.mailbox.refuse_nothing();
    assert_eq!(club.mail_after(20).await.len(), 2);
}

#[tokio::test]
async fn a_rejected_recipient_is_not_tried_again() {
    let club = Club::with_mail_due().await;
    club.mailbox.refuse("RCPT TO:<eve@", "550 no such user");
    assert_eq!(club.mail().await.len(), 1);
    assert_eq!(club.mailbox.new_commands("RCPT").len(), 2);
    club.mail_after(10).await;
    assert_eq!(club.mailbox.new_commands("RCPT"), [""; 0]);
}

#[tokio::test]
async fn a_deferred_mail_waits_and_delays_no_other() {
    for reply in ["451 4.7.1 greylisted", "554 5.7.1 relay access denied"] {
        let club = Club::with_mail_due().await;
        club.mailbox.refuse("RCPT TO:<eve@", reply);
        assert!(club.mail().await.concat().contains("To: fay@"));
        club.mailbox.refuse_nothing();
        assert_eq!(club.mail_after(4).await, [""; 0], "{reply}");
        assert!(club.mail_after(1).await.concat().contains("To: eve@"));
    }
}

#[tokio::test]
async fn a_rejected_greeting_loses_no_mail() {
    let club = Club::with_mail_due().await;
    club.mailbox.refuse("EHLO", "550 not from you");
    assert_eq!(club.mail().await, [""; 0]);
    club.mailbox.refuse_nothing();
    assert_eq!(club.mail_after(5).await.len(), 2);
}

#[tokio::test]
async fn a_page_that_waits_for_the_mail_server_keeps_no_api_request_waiting() {
    let mut club = Club::open().await;
    club.relay.stop().await.unwrap();
    club.config.limits.max_requests_at_once = 1;
    let groups = [("club", club.group.as_str())];
    club.relay = club.world.relay_from(&club.config, &groups).await;
    club.settles().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.sign_in("/notifications").await;
    club.mailbox.is_slow.store(true, Ordering::SeqCst);
    // The server accepts the mail only after the probe has been answered.
    let probe = async {
        while club.mailbox.new_mail().is_empty() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        let url = format!("{}/healthz", club.relay.api_url());
        assert_eq!(club.world.http.get(url).send().await.unwrap().status(), 200);
        club.mailbox.is_slow.store(false, Ordering::SeqCst);
    };
    let fields = [("mail", "eve@example.org"), ("often", "each")];
    let (page, ()) = tokio::join!(eve.send("subscribe", &fields), probe);
    page.shows(200, "We sent a confirmation link");
}
