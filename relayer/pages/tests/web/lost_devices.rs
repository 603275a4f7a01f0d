//! Getting back in with guardians or a decision. `tests/browser` tests recovery codes, which need JavaScript.

use super::coop::Coop;
use super::{Browser, DAY, between};

/// Signs in with a new key, and returns its browser and its short code.
async fn new_phone(coop: &Coop) -> (Browser, String) {
    let mut phone = Browser::of(&coop.club.relay, "Ada's new phone").await;
    phone
        .sign_in("/my-data")
        .await
        .open("/recover")
        .await
        .send("ask-guardians", &[])
        .await;
    let code = between(&phone.html, "class=\"well secret center\">", "<").to_owned();
    (phone, code)
}

async fn completes(coop: &Coop, phone: &mut Browser) {
    phone.open("/").await.shows(200, "has started");
    coop.wait(7 * DAY).await;
    phone
        .open("/")
        .await
        .send(&format!("complete-recovery{}2", coop.group), &[])
        .await;
    coop.club.while_polling(phone.sign()).await;
    phone.open("/").await.shows(200, "Ada Quill");
}

#[tokio::test]
async fn two_guardians_who_heard_the_short_code_let_a_member_back_in() {
    let (coop, [mut ada, mut bo, mut cy]) = Coop::with_members("members").await;
    ada.open(&coop.at("backup"))
        .await
        .send("name-guardians", &[("guardian-1", "3")])
        .await;
    ada.shows(422, "at least two different members");
    coop.act(
        &mut ada,
        "backup",
        "name-guardians",
        &[("guardian-1", "3"), ("guardian-3", "4")],
    )
    .await;
    coop.wait(7 * DAY).await;
    let ((mut phone, code), page) = (new_phone(&coop).await, "seats/2/restore");
    phone
        .lacks("Corner Shop")
        .open(&coop.at(page))
        .await
        .shows(403, "For members only");
    let wrong = [("short-code", "0000-0000-0000")];
    bo.open(&coop.at(page))
        .await
        .send("approve-recovery", &wrong)
        .await
        .shows(422, "No request has this code");

    coop.act(
        &mut bo,
        page,
        "approve-recovery",
        &[("short-code", &code.to_lowercase())],
    )
    .await;
    let warnings = coop.club.mail().await;
    let is_warning = |mail: &&String| mail.contains("To: ada@") && mail.contains(&code);
    assert_eq!(warnings.iter().filter(is_warning).count(), 1);
    assert!(
        !coop
            .club
            .mail()
            .await
            .iter()
            .any(|mail| mail.contains(&code))
    );
    coop.act(
        &mut cy,
        page,
        "approve-recovery",
        &[("short-code", &code.replace('-', " "))],
    )
    .await;
    completes(&coop, &mut phone).await;
    ada.open(&coop.at("seats"))
        .await
        .shows(403, "For members only");
}

#[tokio::test]
async fn a_member_without_guardians_gets_back_in_by_a_decision() {
    let (coop, mut members) = Coop::with_members("names").await;
    let (mut phone, code) = new_phone(&coop).await;
    let fields = [
        ("short-code", code.as_str()),
        ("button", "propose-recovery"),
    ];
    coop.act(
        &mut members[1],
        "seats/2/restore",
        "approve-recovery",
        &fields,
    )
    .await;
    members[2]
        .open(&coop.at("proposals/1"))
        .await
        .shows(200, "passkeys of Ada Quill")
        .shows(200, &code);
    coop.passes(&mut members[1..], "").await;
    completes(&coop, &mut phone).await;
}

#[tokio::test]
async fn one_network_address_gets_a_limited_number_of_short_codes() {
    let coop = Coop::create("members", "").await;
    let names = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k"];
    let mut statuses = Vec::new();
    for name in names {
        let mut phone = Browser::of(&coop.club.relay, name).await;
        phone.sign_in("/my-data").await.open("/recover").await;
        statuses.push(phone.send("ask-guardians", &[]).await.status);
    }
    assert_eq!(statuses, [[200; 10].as_slice(), &[429]].concat());
}
