//! Who gets mail, and how it reaches a mail server.

use std::sync::atomic::Ordering;
use std::time::Duration;

use harness::browser::{Browser, between};
use harness::club::NewClub;
use harness::wait::wait_for;

use super::coop::Coop;
use super::inventory::connect;
use super::outbox::list_of;
use super::{Club, DAY};

const ADA: &str = "Name\tEmail\nAda Quill\tada@example.org";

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
async fn a_page_that_waits_for_the_mail_server_keeps_no_api_request_waiting() {
    let mut club = Club::open().await;
    club.config.limits.max_requests_at_once = 1;
    club = club.restarted().await;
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

#[tokio::test]
async fn a_meetings_notice_names_the_members_whom_it_did_not_reach() {
    let club = Club::with_mail_due().await;
    club.mailbox.apply(|line| match line {
        "RCPT TO:<eve@example.org>" => Some("550 Sender verify failed"),
        "RCPT TO:<fay@example.org>" => Some("550 5.1.1 no such user"),
        _ => None,
    });
    let mut eve = club.member("Eve").await;
    let meeting = [("title", "Assembly"), ("when", "2026-01-09T19:30")];
    eve.send_at("meetings", "meeting", &meeting).await;
    assert_eq!(club.mail().await, [""; 0]);
    let notice = club.at("meetings/1/notice");
    eve.open(&notice).await.shows(200, "printed copy (3)");
    assert!(between(&eve.html, "printed copy (3)", "</p>").contains("Fay"));
    eve.shows(200, "sent yet (1)</summary><p>Eve");

    club.mailbox.refuse_nothing();
    assert!(club.mail_after(5).await.concat().contains("Assembly"));
    eve.open(&notice).await.lacks("sent yet");
    eve.shows(200, "printed copy (3)");
    eve.send("send-notice", &[]).await;
    club.mail().await;
    eve.open(&notice).await.shows(200, "printed copy (2)");
}

impl Coop {
    /// Has Eve create another members-only group, which becomes this co-op's group.
    async fn found_another(&mut self, name: &str, own_email: &str) {
        let club = NewClub::new(name, &["Evelyn Oakes"])
            .with(&[("own-email", own_email), ("members", ADA)]);
        self.group = self.club.create(&club, &mut self.eve).await;
    }

    async fn ada_joins(&mut self) -> Browser {
        let links = self.mail_invitations(1, &[], 1).await;
        self.batch_shows(">Sent<").await;
        let mut ada = self.try_to_join(&links[0], "Ada").await;
        ada.shows(200, "You have joined");
        self.club.mails(1).await;
        ada
    }

    /// Has Eve open a vote, and returns whether it was mailed to Ada.
    async fn ada_hears_of(&mut self, group: &str, title: &str) -> bool {
        self.wait(60).await;
        let form = format!("/groups/{group}/propose/statement");
        self.eve
            .open(&form)
            .await
            .send("review", &[("title", title)])
            .await;
        self.club.while_polling(self.eve.sign()).await;
        self.eve.open("/").await.shows(200, title);
        let mails = self.club.mail().await;
        mails
            .iter()
            .any(|mail| mail.contains("To: ada@") && mail.contains(title))
    }

    async fn leave(&self, member: &mut Browser, group: &str) {
        let form = format!("/groups/{group}/do/leave");
        member.open(&form).await.send("review", &[]).await;
        self.club.while_polling(member.sign()).await;
        member
            .open(&format!("/groups/{group}"))
            .await
            .shows(403, "");
    }
}

#[tokio::test]
async fn a_member_hears_from_every_group_that_she_joins_by_email() {
    let mut coop = Coop::create("members", ADA).await;
    coop.ada_joins().await;
    let shop = coop.group.clone();
    coop.found_another("Choir", "").await;
    let mut ada = coop.ada_joins().await;
    let choir = coop.group.clone();
    assert!(coop.ada_hears_of(&choir, "Robes").await);
    assert!(coop.ada_hears_of(&shop, "Shelves").await);
    ada.open("/").await.lacks("no email");
    coop.leave(&mut ada, &shop).await;
    assert!(coop.ada_hears_of(&choir, "Piano").await);
}

#[tokio::test]
async fn joining_a_group_does_not_undo_an_opt_out_and_leaving_it_keeps_the_address() {
    let mut coop = Coop::create("members", ADA).await;
    let mut ada = coop.ada_joins().await;
    ada.open("/notifications")
        .await
        .send("stop-mail", &[])
        .await;
    ada.open("/").await.lacks("no email");
    let shop = coop.group.clone();
    coop.found_another("Choir", "").await;
    coop.ada_joins().await;
    let choir = coop.group.clone();
    assert!(coop.ada_hears_of(&choir, "Robes").await);
    coop.leave(&mut ada, &choir).await;
    assert!(!coop.ada_hears_of(&shop, "Shelves").await);
    ada.open("/notifications")
        .await
        .shows(200, "We send emails to");

    ada.open("/").await.lacks("no email about");
    ada.open("/notifications")
        .await
        .send(&format!("tell-too{shop}"), &[])
        .await;
    assert!(coop.ada_hears_of(&shop, "Scales").await);
}

#[tokio::test]
async fn a_missing_group_is_offered_in_one_mail_and_at_home_until_it_is_declined() {
    let mut coop = Coop::create("members", ADA).await;
    let mut ada = coop.ada_joins().await;
    let shop = coop.group.clone();
    coop.found_another("Choir", "").await;
    coop.ada_joins().await;
    // Release 0.1.1 left out the second group.
    let config = &coop.club.config;
    let update = "UPDATE subscriptions SET groups = $1";
    if let Some(url) = &config.postgres {
        let db = sqlx::PgPool::connect(&url.0).await.unwrap();
        sqlx::query(update).bind(&shop).execute(&db).await.unwrap();
    } else {
        let mut db = connect(&config.database.with_extension("pages.sqlite")).await;
        sqlx::query(update)
            .bind(&shop)
            .execute(&mut db)
            .await
            .unwrap();
    }
    for offers in [1, 0] {
        coop.wait(DAY).await;
        let mails = coop.club.mail().await.concat();
        assert_eq!(
            mails
                .matches("Subject: Do you want emails about Choir")
                .count(),
            offers,
            "{mails}"
        );
        ada.open("/").await.shows(200, "no email about Choir");
    }
    super::remote_steps::save_page(ada.open("/notifications").await, "mail-offer");
    ada.send("decline-mail", &[]).await;
    ada.shows(200, "tell-too").lacks("Keep it that way");
    ada.open("/").await.lacks("no email about");
}

#[tokio::test]
async fn an_unconfirmed_address_does_not_block_an_invitees_mail() {
    for (typed, covers_both) in [("Ada@example.org", true), ("typo@example.org", false)] {
        let mut coop = Coop::create("members", ADA).await;
        let mut ada = coop.ada_joins().await;
        ada.open("/notifications").await;
        ada.send("stop-mail", &[]).await;
        let fields = [("mail", typed), ("often", "each")];
        ada.send("subscribe", &fields).await;
        coop.club.mails(1).await;
        let shop = coop.group.clone();
        coop.found_another("Choir", "").await;
        coop.ada_joins().await;
        let choir = coop.group.clone();
        assert!(coop.ada_hears_of(&choir, "Robes").await, "{typed}");
        assert_eq!(coop.ada_hears_of(&shop, "Shelves").await, covers_both);
    }
}

#[tokio::test]
async fn a_founder_who_confirms_late_hears_from_both_her_groups() {
    let mut coop = Coop::create("members", ADA).await;
    coop.found_another("Choir", "eve@example.org").await;
    let choir = coop.group.clone();
    coop.found_another("Band", "eve@example.org").await;
    let mails = coop.club.mails(2).await;
    let link = format!("/mail/{}/confirm", between(&mails[1], "/mail/", ">"));
    coop.eve.open(&link).await.send("confirm-mail", &[]).await;
    let settings = coop.eve.open("/notifications").await;
    settings.shows(200, "We send emails to");
    settings.lacks(&choir).lacks(&coop.group);
}

#[tokio::test]
async fn after_a_restart_home_counts_only_the_invitations_that_were_not_sent() {
    let mut coop = Coop::create("members", &list_of(5)).await;
    coop.club.mailbox.apply(|line| {
        let is_unknown = line.contains("<person1@") || line.contains("<person3@");
        is_unknown.then_some("550 5.1.1 no such user")
    });
    coop.start_mailing(1).await;
    coop.club.mails(3).await;
    let batch = coop.api("invitations/1");
    wait_for("the mailing to end", async || {
        coop.eve.api_get(&batch).await.1["counts"]["sending"] == 0
    })
    .await;
    coop.club = coop.club.restarted().await;
    let home = coop.eve.via(&coop.club.relay).open("/").await;
    home.shows(200, "Send the invitations")
        .shows(200, "2 people");
}
