//! A member misses no mail by subscribing late or changing her address.

use super::remote_steps::save_page;
use super::{Browser, Club, DAY, between};

/// Returns the start of the links in the confirmation mail.
async fn enter_address(club: &Club, member: &mut Browser, address: &str) -> String {
    member.open("/notifications").await;
    member
        .send("subscribe", &[("mail", address), ("often", "each")])
        .await;
    member.shows(200, "We send emails to").shows(200, address);
    format!(
        "/mail/{}",
        between(&club.mailbox.new_mail()[0], "/mail/", ">")
    )
}

async fn confirm(member: &mut Browser, link: &str) -> u16 {
    member.open(&format!("{link}/confirm")).await;
    member.send("confirm-mail", &[]).await.status
}

#[tokio::test]
async fn mail_goes_to_the_old_address_until_the_new_one_is_confirmed() {
    let club = Club::with_mail_due().await;
    let mut eve = club.member("Eve").await;
    let link = enter_address(&club, &mut eve, "new@example.org").await;
    save_page(&eve, "mail-changing");
    let mails = club.mail().await.concat();
    assert!(
        mails.contains("To: eve@") && !mails.contains("To: new@"),
        "{mails}"
    );

    assert_eq!(confirm(&mut eve, &link).await, 200);
    assert_eq!(club.mail().await, [""; 0]);
    club.world
        .propose("Ann", &club.group, "An oar", vec![])
        .await;
    let mails = club.mail().await.concat();
    assert!(
        mails.contains("To: new@") && !mails.contains("To: eve@"),
        "{mails}"
    );
}

#[tokio::test]
async fn a_mistyped_address_is_declined_or_cancelled_or_expires() {
    let club = Club::with_mail_due().await;
    let mut eve = club.member("Eve").await;
    let mut stranger = Browser::of(&club.relay, "Noor").await;
    let link = enter_address(&club, &mut eve, "typo@example.org").await;
    stranger.open(&format!("{link}/stop")).await;
    stranger.send("stop-mail", &[]).await;
    assert_eq!(confirm(&mut stranger, &link).await, 404);

    let link = enter_address(&club, &mut eve, "typo@example.org").await;
    club.subscribe("Eve", "eve@example.org").await;
    assert_eq!(confirm(&mut stranger, &link).await, 404);
    assert!(club.mail().await.concat().contains("To: eve@"));

    let link = enter_address(&club, &mut club.member("Fay").await, "typo@example.org").await;
    club.world.advance(29 * DAY).await;
    club.mail().await;
    assert_eq!(confirm(&mut stranger, &link).await, 404);
}

#[tokio::test]
async fn a_vote_that_the_old_address_rejected_goes_to_the_new_one() {
    let club = Club::with_mail_due().await;
    club.mailbox.refuse("RCPT TO:<eve@", "550 no such user");
    club.mail().await;
    let link = enter_address(&club, &mut club.member("Eve").await, "new@example.org").await;
    assert_eq!(club.mail().await, [""; 0]);
    // She isn't signed in where she reads her mail.
    confirm(&mut Browser::of(&club.relay, "Eve").await, &link).await;
    let [mail] = club.mail().await.try_into().unwrap();
    assert!(
        mail.contains("To: new@") && mail.contains("A boat"),
        "{mail}"
    );
}
