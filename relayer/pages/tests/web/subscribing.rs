//! A member misses no mail by subscribing late or changing her address.

use super::{Club, DAY};

#[tokio::test]
async fn a_new_subscriber_gets_one_mail_about_a_vote_that_is_already_open() {
    let club = Club::open().await;
    club.world.advance(60).await;
    club.settles().await;
    club.subscribe("Eve", "eve@example.org").await;
    let [mail] = club.mail().await.try_into().unwrap();
    assert!(
        mail.contains("is open until") && mail.contains("/proposals/1"),
        "{mail}"
    );

    club.world.advance(2 * DAY).await;
    assert_eq!(club.mail().await.len(), 1);
    club.subscribe("Fay", "fay@example.org").await;
    let [mail] = club.mail().await.try_into().unwrap();
    assert!(
        mail.contains("To: fay@") && mail.contains("last chance"),
        "{mail}"
    );
}
