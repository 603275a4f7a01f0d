//! The warning about a passkey that has no backup, and the notices about adding another.

use harness::browser::Browser;
use harness::builders::ethereum;

use serde_json::json;

use super::Club;
use super::books_api::submit;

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
        assert_eq!(member.html.contains("/account/devices"), is_warned);
    }
}

#[tokio::test]
async fn notices_about_an_added_key_fold_the_key_away() {
    let club = Club::open().await;
    let (mut eve, key) = (club.member("Eve").await, ethereum("Eve's tablet").address());
    let offer = json!({ "add_wallet": { "wallet": { "ethereum": key } } });
    submit(
        &club,
        &eve,
        "Eve",
        &json!({ "group": club.group, "act": offer }),
    )
    .await;
    eve.open(&club.at("seats/2"))
        .await
        .shows(200, &format!("Verify</summary><p class=\"code\">{key}"))
        .lacks(&format!("wallet {key}"));
    eve.open("/").await.lacks(&key[..10]);
}
