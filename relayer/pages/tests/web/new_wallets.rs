//! The checks and messages when a member connects a wallet or creates a passkey.

use folkmoot_rules::wallet_formats::eip191_digest;
use harness::browser::{Browser, between};
use harness::builders::ethereum;

use super::Club;

#[tokio::test]
async fn an_account_whose_test_signature_does_not_match_is_not_connected() {
    let club = Club::open().await;
    let mut visitor = Browser::of(&club.relay, "Eve").await;
    visitor.open("/wallet").await;
    let text = between(&visitor.html, "testText&#34;:&#34;", "&#34;");
    let signature = ethereum("Fay").sign_digest(&eip191_digest(text));
    let signature = hex::encode(signature.unwrap());
    // A smart account responds with its owner's signature.
    for (account, status, connected) in [("Fay's safe", 403, "Eve"), ("Fay", 200, "Fay")] {
        let address = ethereum(account).address();
        let fields = [("wallet", &*address), ("test-signature", &signature)];
        visitor.send("wallet", &fields).await.shows(status, "");
        let cookie = &visitor.cookies["folkmoot-wallet"];
        assert_eq!(*cookie, ethereum(connected).address());
    }
}

#[tokio::test]
async fn a_key_without_a_backup_is_pointed_out_until_its_seat_has_another() {
    let club = Club::open().await;
    for (name, is_warned) in [("Eve", true), ("Bea", false)] {
        let mut member = Browser::of(&club.relay, name).await;
        assert!(!member.html.contains("isn&#39;t backed up"));
        let address = ethereum(name).address();
        let fields = [("wallet", &*address), ("unsynced", "yes")];
        member.open("/wallet").await.send("wallet", &fields).await;
        assert_eq!(member.html.contains("isn&#39;t backed up"), is_warned);
        assert_eq!(member.html.contains("/do/add-wallet"), is_warned);
    }
}
