//! Founder's links, and the founder's email address.

use folkmoot_chain::clock::Clock;
use folkmoot_services::database::{Database, schema};
use folkmoot_services::founding::links;

use super::coop::LIST;
use super::{Browser, Club, DAY, between};

const UNUSABLE: &str = "has been used, has expired or was revoked";

/// Returns the path of a new link.
async fn link(club: &Club, secret: &str, lifetime: u64) -> String {
    let source = club.config.pages_database().unwrap();
    let db = Database::open(source, &schema()).await.unwrap();
    links::grant(&db, secret, "", club.world.clock.now() + lifetime)
        .await
        .unwrap();
    format!("/start/{secret}")
}

fn answers<'a>(name: &'a str, more: &[(&'a str, &'a str)]) -> Vec<(&'a str, &'a str)> {
    let usual = [
        ("stage", "money"),
        ("name", name),
        ("preset", "association"),
        ("privacy", "members"),
        ("own-name", "Ada Quill"),
        ("button", "found"),
    ];
    [&usual, more].concat()
}

async fn stranger_at(club: &Club, name: &'static str, path: &str) -> Browser {
    let mut browser = Browser::of(&club.relay, name).await;
    browser.sign_in("/my-data").await.open(path).await;
    browser
}

#[tokio::test]
async fn a_link_creates_one_group_and_allows_nothing_else() {
    let club = Club::open().await;
    let first = link(&club, "first", DAY).await;
    let second = link(&club, "second", DAY).await;
    let expired = link(&club, "expired", 0).await;
    let mut ada = stranger_at(&club, "Ada", &first).await;
    let mut bo = stranger_at(&club, "Bo", &first).await;
    bo.shows(200, "Step 1 of 3");

    club.while_polling(ada.send("plan", &answers("Choir", &[])))
        .await
        .shows(200, "Choir");
    let group = between(&ada.path, "/groups/", "/").to_owned();
    let sent = club.world.transactions("carrier").await;
    bo.send("plan", &answers("Band", &[]))
        .await
        .shows(404, UNUSABLE);
    ada.path.clone_from(&first);
    ada.send("plan", &answers("Second Choir", &[])).await;
    assert_eq!(ada.path, format!("/groups/{group}"));
    assert_eq!(club.world.transactions("carrier").await, sent);
    ada.open("/found/group")
        .await
        .shows(403, "You need a founder");

    bo.open(&expired).await.shows(404, UNUSABLE);
    bo.open("/start/guess").await.shows(404, UNUSABLE);
    bo.open(&second).await.shows(200, "Step 1 of 3");
}

#[tokio::test]
async fn of_two_founders_who_use_a_link_at_once_one_succeeds() {
    let club = Club::open().await;
    let path = link(&club, "shared", DAY).await;
    let mut ada = stranger_at(&club, "Ada", &path).await;
    let mut bo = stranger_at(&club, "Bo", &path).await;
    let fields = answers("Choir", &[]);
    club.while_polling(async { tokio::join!(ada.send("plan", &fields), bo.send("plan", &fields)) })
        .await;
    assert_ne!(ada.html.contains(UNUSABLE), bo.html.contains(UNUSABLE));
    assert_ne!(
        ada.path.starts_with("/groups/"),
        bo.path.starts_with("/groups/")
    );
}

#[tokio::test]
async fn a_new_partner_is_led_back_to_its_invitation_and_to_no_other_site() {
    let club = Club::open().await;
    for (name, then, is_offered) in [("Ada", "/partner/abc", true), ("Bo", "//example", false)] {
        let path = format!("{}?then={then}", link(&club, name, DAY).await);
        let mut founder = stranger_at(&club, name, &path).await;
        club.while_polling(founder.send("plan", &answers("Choir", &[])))
            .await
            .shows(200, "Choir");
        assert_eq!(founder.html.contains("Back to the invitation"), is_offered);
        assert_eq!(
            founder.html.contains(&format!("href=\"{then}\"")),
            is_offered
        );
    }
}

#[tokio::test]
async fn a_founder_gets_mail_and_can_erase_the_address() {
    let club = Club::open().await;
    let mut ada = stranger_at(&club, "Ada", &link(&club, "first", DAY).await).await;
    ada.send("plan", &answers("Choir", &[("own-email", "ada@")]))
        .await
        .shows(422, "Enter an email address");
    let fields = answers(
        "Choir",
        &[("own-email", "ada@example.org"), ("members", LIST)],
    );
    club.while_polling(ada.send("plan", &fields))
        .await
        .shows(200, "We sent you an email")
        .shows(200, "Email 2 invitations");
    let group = between(&ada.path, "/groups/", "/").to_owned();
    let token = between(&club.mails(1).await[0], "/mail/", ">").to_owned();
    ada.open(&format!("/mail/{token}/confirm"))
        .await
        .send("confirm-mail", &[])
        .await;

    club.world.advance(15 * DAY).await;
    club.settles().await;
    ada.open(&format!("/groups/{group}/propose/statement"))
        .await
        .send("review", &[("title", "Sing in May")])
        .await;
    club.while_polling(ada.sign()).await;
    club.settles().await;
    club.relay.site().unwrap().send_mail().await;
    let mail = club.mailbox.new_mail().concat();
    assert!(
        mail.contains("ada@example.org") && mail.contains("Sing in May"),
        "{mail}"
    );

    ada.open("/my-data?format=json")
        .await
        .shows(200, "ada@example.org");
    ada.open("/my-data")
        .await
        .send(&format!("erase-data{group}-1"), &[])
        .await;
    ada.open("/my-data?format=json").await.shows(200, "Choir");
    assert!(!ada.html.contains("ada@example.org"));
}
