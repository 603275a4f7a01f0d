//! Mail and its password leave the machine only over TLS.

use harness::club::Club;

#[tokio::test]
async fn a_password_is_sent_without_tls_only_on_loopback_or_by_an_explicit_setting() {
    let mut club = Club::with_mail_due().await;
    // The system resolves this to the test's own server, but the web app doesn't take it for loopback.
    let elsewhere = club.mailbox.url.replace("127.0.0.1", "127.1");
    for query in ["", "?tls=opportunistic"] {
        club = club
            .restarted_with_mail(&format!("{elsewhere}{query}"))
            .await;
        assert_eq!(club.mail().await, [""; 0]);
        assert_eq!(club.mailbox.new_commands("AUTH"), [""; 0]);
        let (_, found) = club.mail_health().await;
        assert!(found.contains("no encryption"), "{found}");
    }
    club = club
        .restarted_with_mail(&format!("{elsewhere}?tls=none"))
        .await;
    assert_eq!(club.mail().await.len(), 2);
}

#[tokio::test]
async fn mail_without_a_password_also_needs_tls_to_leave_the_machine() {
    let mut club = Club::with_mail_due().await;
    let elsewhere = club.mailbox.url.replace("club:secret@127.0.0.1", "127.1");
    club = club.restarted_with_mail(&elsewhere).await;
    assert_eq!(club.mail().await, [""; 0]);
    assert_eq!(club.mailbox.new_commands("MAIL"), [""; 0]);
    let (_, found) = club.mail_health().await;
    assert!(
        found.contains("no encryption") && found.contains("tls=none"),
        "{found}"
    );
}
