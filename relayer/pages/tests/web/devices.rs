//! Adding and removing a device. `tests/browser/new-phone.test.mjs` does it with passkeys, in three groups.

use std::time::Duration;

use harness::keys::wallet_of;
use serde_json::json;

use super::books_api::submit;
use super::coop::Coop;
use super::{Browser, DAY, between, key_of};

const PAGE: &str = "/account/devices";

/// Returns the path of a new link.
pub(super) async fn new_link(member: &mut Browser) -> String {
    member.send_to(PAGE, "add-device", &[]).await;
    format!("/device/{}", between(&member.html, "/device/", "<"))
}

/// Proves a wallet at a link, as the page's script does. Returns its code.
pub(super) async fn prove(browser: &mut Browser, link: &str, name: &str) -> String {
    browser.open(link).await;
    browser
        .send("challenge", &[("wallet", &key_of(name))])
        .await;
    let issued: serde_json::Value = serde_json::from_str(&browser.html).unwrap();
    let answer = browser.sign_as(name, issued["text"].as_str().unwrap());
    let signature = answer
        .as_str()
        .map_or_else(|| answer.to_string(), str::to_owned);
    let fields = [
        ("challenge", issued["challenge"].as_str().unwrap()),
        ("signature", &signature),
    ];
    browser
        .send("connect", &fields)
        .await
        .shows(200, "Type this code");
    between(&browser.html, "secret center\">", "<").to_owned()
}

pub(super) async fn add(coop: &Coop, member: &mut Browser, name: &'static str) -> Browser {
    let link = new_link(member).await;
    let mut new = Browser::of(&coop.club.relay, name).await;
    let code = prove(&mut new, &link, name).await;
    member
        .send("approve-device", &[("short-code", &code)])
        .await;
    coop.club.while_polling(member.sign()).await;
    let form = format!("confirm-device{}", key_of(member.name()));
    new.send_to(PAGE, &form, &[]).await;
    coop.club.while_polling(new.sign()).await;
    new.open(PAGE).await;
    new
}

async fn remove(coop: &Coop, member: &mut Browser, name: &str) {
    let page = format!("{PAGE}?remove={}", key_of(name));
    member.send_to(&page, "remove-device", &[]).await;
    coop.club.while_polling(member.sign()).await;
}

#[tokio::test]
async fn a_device_needs_both_the_link_and_its_code_in_the_same_session() {
    let (coop, [mut ada, mut bo, _]) = Coop::with_members("members").await;
    let link = new_link(&mut ada).await;
    let adas_page = ada.path.clone();
    ada.send("approve-device", &[("short-code", "0000-0000-0000")])
        .await
        .shows(422, "No device has used");
    let mut tablet = Browser::of(&coop.club.relay, "Tablet").await;
    let code = prove(&mut tablet, &link, "Tablet").await;
    tablet
        .lacks("Ada Quill")
        .open(PAGE)
        .await
        .lacks("Ada Quill");
    ada.open(&adas_page).await.lacks(&code);
    ada.open(&link)
        .await
        .shows(404, "already used")
        .lacks(&code);
    bo.send_to(&adas_page, "approve-device", &[("short-code", &code)])
        .await
        .shows(404, "expired");

    let mut other = Browser::of(&coop.club.relay, "Sam").await;
    let other_code = prove(&mut other, &new_link(&mut bo).await, "Sam").await;
    ada.send_to(&adas_page, "approve-device", &[("short-code", &other_code)])
        .await
        .shows(422, "12 letters");
    coop.club.waits(Duration::from_secs(601)).await;
    ada.send("approve-device", &[("short-code", &code)])
        .await
        .shows(404, "expired");
}

#[tokio::test]
async fn an_interrupted_run_is_finished_days_later_and_takes_no_other_members_offer() {
    let (coop, [mut ada, bo, _]) = Coop::with_members("members").await;
    let offer = json!({ "add_wallet": { "wallet": wallet_of("Tablet") } });
    submit(
        &coop.club,
        &bo,
        bo.name(),
        &json!({ "group": coop.group, "act": offer }),
    )
    .await;
    let mut tablet = Browser::of(&coop.club.relay, "Tablet").await;
    let code = prove(&mut tablet, &new_link(&mut ada).await, "Tablet").await;
    ada.send("approve-device", &[("short-code", &code.to_lowercase())])
        .await;
    coop.wait(2 * DAY).await;
    coop.club.waits(Duration::from_secs(3_600)).await;
    tablet
        .open(PAGE)
        .await
        .shows(200, "Needs approval")
        .lacks("Finish adding");
    ada.open("/").await.shows(200, "finished adding a device");
    ada.send_to(PAGE, &format!("approve-device{}", key_of("Tablet")), &[])
        .await;
    coop.club.while_polling(ada.sign()).await;
    tablet
        .open("/")
        .await
        .shows(200, "finished adding a device");
    tablet
        .open(PAGE)
        .await
        .shows(200, "for Ada Quill")
        .lacks("Bo Marsh");
    tablet
        .send(&format!("confirm-device{}", key_of("Ada")), &[])
        .await;
    coop.club.while_polling(tablet.sign()).await;
    tablet
        .open("/account")
        .await
        .shows(200, "Ada Quill")
        .lacks("finished adding");

    remove(&coop, &mut tablet, "Tablet").await;
    ada.open("/").await.lacks("finished adding");
}

#[tokio::test]
async fn mail_is_shared_and_outlasts_two_removed_devices() {
    let (coop, [mut ada, mut bo, _]) = Coop::with_members("members").await;
    let mut tablet = add(&coop, &mut ada, "Tablet").await;
    let warning = coop.club.mail_for("ada").await;
    assert_eq!(
        warning.matches("Subject: A device was added").count(),
        1,
        "{warning}"
    );
    let mut phone = add(&coop, &mut tablet, "Phone").await;
    phone
        .open("/notifications")
        .await
        .shows(200, "ada@example.org");
    for old in ["Ada", "Tablet"] {
        remove(&coop, &mut phone, old).await;
    }
    coop.wait(6 * DAY).await;
    coop.act(
        &mut bo,
        "propose/statement",
        "review",
        &[("title", "Before")],
    )
    .await;
    let mut mail = coop.club.mail_for("ada").await;
    coop.wait(DAY + 60).await;
    coop.act(
        &mut bo,
        "propose/statement",
        "review",
        &[("title", "After")],
    )
    .await;
    for _ in 0..3 {
        mail += &coop.club.mail_for("ada").await;
    }
    assert_eq!(mail.matches("Proposed by Bo Marsh").count(), 2, "{mail}");
    assert!(!mail.contains("have stopped"), "{mail}");
    phone
        .open(PAGE)
        .await
        .lacks("stops working")
        .lacks("?remove=");
    phone
        .open("/notifications")
        .await
        .shows(200, "ada@example.org");
    let stop = format!("/mail/{}/stop", between(&warning, "/mail/", ">"));
    phone.send_to(&stop, "stop-mail", &[]).await;
    phone.open("/notifications").await.lacks("ada@example.org");
}

#[tokio::test]
async fn an_added_key_keeps_its_other_groups_and_their_mail_to_itself() {
    let (mut coop, _) = Coop::with_members("members").await;
    let mut fay = coop.club.member("Fay").await;
    let mut ada = add(&coop, &mut fay, "Ada").await;
    ada.open("/account")
        .await
        .shows(200, "Ada Quill")
        .shows(200, "Fay");
    fay.open("/notifications").await.lacks("ada@example.org");
    fay.open(&coop.at("seats")).await.shows(403, "a member");

    let link = new_link(&mut coop.eve).await;
    let code = prove(&mut ada, &link, "Ada").await;
    coop.eve
        .send("approve-device", &[("short-code", &code)])
        .await;
    coop.eve.shows(200, "already signs in as another member");
}
