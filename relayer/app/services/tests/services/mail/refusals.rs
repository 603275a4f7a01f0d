//! No mail is lost when the mail server refuses a login, a recipient or a message.

use harness::club::Club;
use harness::mailbox::{END_OF_MESSAGE, GMAIL_QUOTA, MICROSOFT_QUOTA, Mailbox};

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
async fn only_a_reply_that_names_the_recipient_drops_a_mail() {
    let club = Club::with_mail_due().await;
    for reply in [
        "550 Sender verify failed",
        "550-Verification failed for <club@example.org>\r\n550-No such user\r\n550 Sender verify failed",
        "550 5.1.0 <club@example.org>: Sender address rejected: User unknown in virtual mailbox table",
        "550 5.1.1 <club@example.org>: Sender address rejected: User unknown",
        "550 relay not permitted",
        "554 Your IP address is on a block list",
    ] {
        club.mailbox.refuse("RCPT", reply);
        assert_eq!(club.mail_after(120).await, [""; 0]);
        assert_eq!(club.mailbox.new_commands("RCPT").len(), 2, "before {reply}");
        assert_eq!(club.mail_health().await.0, "warning", "{reply}");
    }
    club.mailbox.refuse_nothing();
    assert_eq!(club.mail_after(120).await.len(), 2);
    assert_eq!(club.mail_health().await.0, "ok");
}

#[test]
fn trying_the_settings_finds_a_sender_that_is_refused_late() {
    let mailbox = Mailbox::open();
    let mail = folkmoot_mail::Mail::new(&mailbox.url, "club@example.org").unwrap();
    let words = folkmoot_words::Words::default();
    for (reply, works) in [
        ("550 Sender verify failed", false),
        ("550 relay not permitted", false),
        // An address that only sends needs no mailbox.
        ("550 5.1.1 no such user", true),
        ("450 4.7.1 sender greylisted", true),
    ] {
        mailbox.refuse("RCPT", reply);
        let tried = mail.try_out(&words, "http://localhost");
        assert_eq!(tried.is_ok(), works, "{reply}: {tried:?}");
    }
    assert_eq!(mailbox.new_mail(), [""; 0]);
}

#[tokio::test]
async fn a_spent_daily_quota_loses_no_notice_even_across_a_restart() {
    let mut club = Club::with_mail_due().await;
    for (command, reply) in [("RCPT", GMAIL_QUOTA), (END_OF_MESSAGE, MICROSOFT_QUOTA)] {
        club.mailbox.refuse(command, reply);
        assert_eq!(club.mail().await, [""; 0]);
        // All mail waits, so the second member's wasn't tried.
        assert_eq!(club.mailbox.new_commands("RCPT").len(), 1, "{reply}");
        let (level, found) = club.mail_health().await;
        assert_eq!(level, "warning");
        assert!(
            found.contains("daily limit") && found.contains("2 messages"),
            "{found}"
        );
        club.mailbox.refuse_nothing();
        club = club.restarted().await;
    }
    assert_eq!(club.mail().await.len(), 2);
    assert_eq!(club.mail_health().await.0, "ok");
}

#[tokio::test]
async fn refused_mail_is_reported_with_the_servers_reason_also_while_other_mail_leaves() {
    let club = Club::with_mail_due().await;
    let unverified = "554 Message rejected: Email address is not verified: eve@example.org";
    club.mailbox.refuse(END_OF_MESSAGE, unverified);
    assert_eq!(club.mail().await, [""; 0]);
    let (level, found) = club.mail_health().await;
    assert_eq!(level, "warning");
    assert!(found.contains("2 recipients"), "{found}");
    assert!(
        found.contains("Email address is not verified") && !found.contains('@'),
        "{found}"
    );

    club.mailbox.refuse("RCPT TO:<eve@", "451 4.7.1 greylisted");
    assert_eq!(club.mail_after(5).await.len(), 1);
    let (level, found) = club.mail_health().await;
    assert_eq!(level, "ok");
    assert!(
        found.contains("1 recipient. Details: 451 4.7.1 greylisted"),
        "{found}"
    );

    club.mailbox.refuse_nothing();
    assert_eq!(club.mail_after(10).await.len(), 1);
    assert!(club.mail_health().await.1.starts_with("Working"));
}

#[tokio::test]
async fn refused_content_is_dropped_only_once_other_mail_is_accepted() {
    const SPAM: &str = "554 5.7.1 looks like spam";
    let club = Club::with_mail_due().await;
    club.mailbox.refuse(END_OF_MESSAGE, SPAM);
    for _ in 0..8 {
        assert_eq!(club.mail_after(120).await, [""; 0]);
        assert_eq!(club.mailbox.new_commands("RCPT").len(), 2);
    }

    let mut is_for_eve = false;
    club.mailbox.apply(move |line| {
        if line.starts_with("RCPT") {
            is_for_eve = line.contains("eve@");
        }
        (line == END_OF_MESSAGE && is_for_eve).then_some(SPAM)
    });
    assert_eq!(club.mail_after(120).await.len(), 1);
    club.mail_after(120).await;
    club.mailbox.new_commands("");
    club.mail_after(120).await;
    assert_eq!(club.mailbox.new_commands("RCPT"), [""; 0]);
    let (level, found) = club.mail_health().await;
    assert_eq!(level, "warning");
    assert!(found.contains("looks like spam"), "{found}");
}

#[tokio::test]
async fn a_message_that_the_server_refuses_holds_up_no_later_vote() {
    let club = Club::with_mail_due().await;
    club.mailbox
        .refuse(END_OF_MESSAGE, "554 5.7.1 looks like spam");
    assert_eq!(club.mail().await, [""; 0]);
    club.world
        .propose("Ann", &club.group, "An oar", vec![])
        .await;
    club.settles().await;
    club.mailbox.refuse_nothing();
    let mut mails = club.mail_after(5).await;
    mails.retain(|mail| mail.contains("To: eve@"));
    let [first, second] = mails.try_into().unwrap();
    assert!(first.contains("An oar") && second.contains("A boat"));
}
