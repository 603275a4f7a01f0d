//! Links that name a key. `tests/browser/new-address.test.mjs` approves one at a former address.

use super::coop::Coop;
use super::{Browser, between, key_of};

const APPROVE: &str = "Approve my new passkey";

/// Submits a new passkey as the page's script does. Returns the browser, the code and the path for approving it.
async fn new_passkey(coop: &Coop) -> (Browser, String, String) {
    let key = key_of("Sam");
    let mut browser = Browser::of(&coop.club.relay, "Sam").await;
    let fields = [("wallet", key.as_str()), ("old-address", "old.example")];
    browser.open("/new-address").await;
    browser.send("new-address", &fields).await;
    let code = between(&browser.html, "class=\"well secret center\">", "<").to_owned();
    assert_eq!(code.len(), 14, "{}", browser.html);
    (browser, code, format!("/new-address?approve={key}"))
}

async fn choose_moving(member: &mut Browser) {
    member.open("/account").await;
    member.send("group-moving", &[]).await;
}

#[tokio::test]
async fn a_link_approves_nothing_unless_the_member_has_just_said_that_her_group_is_moving() {
    let (coop, [mut ada, mut bo, _]) = Coop::with_members("members").await;
    let (_, code, link) = new_passkey(&coop).await;
    let form = format!("approve-passkey{}", coop.group);
    let is_refused = async |member: &mut Browser| {
        member.open(&link).await.lacks(APPROVE).lacks(&code);
        member.lacks("value=\"group-moving\"");
        member.send(&form, &[("short-code", &code)]).await;
        member.shows(403, "My group is moving");
    };
    choose_moving(&mut bo).await;
    ada.open("/account?form=group-moving").await;
    is_refused(&mut ada).await;

    for _ in 0..2 {
        choose_moving(&mut ada).await;
        ada.open(&link).await.shows(200, APPROVE);
        let over_an_hour = std::time::Duration::from_secs(3_601);
        coop.club.world.clock.advance(over_an_hour);
        is_refused(&mut ada).await;
    }
}

#[tokio::test]
async fn a_member_types_the_code_of_the_passkey_that_she_approves() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    let (_, code, link) = new_passkey(&coop).await;
    let form = format!("approve-passkey{}", coop.group);
    choose_moving(&mut ada).await;
    let with_code = format!("{link}&short-code={code}");
    ada.open(&with_code).await;
    ada.lacks(&format!("value=\"{code}\""));
    ada.send(&form, &[("short-code", &with_code)]).await;
    ada.shows(422, "12 letters and digits");
    for wrong in ["", "0000-0000-0000", &code[..9], &key_of("Sam")] {
        ada.open(&link).await.lacks(&code);
        ada.send(&form, &[("short-code", wrong)]).await;
        ada.shows(422, APPROVE).lacks(&code);
    }
    let typed = code.to_lowercase().replace('-', " ");
    ada.send(&form, &[("short-code", &typed)]).await;
    coop.club.while_polling(ada.sign()).await;
    coop.club.settles().await;
    ada.open(&link).await.shows(200, "Approved.").lacks(&code);
}

#[tokio::test]
async fn only_the_browser_that_made_a_passkey_shows_its_code() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    let (mut maker, code, _) = new_passkey(&coop).await;
    let page = format!(
        "/new-address?passkey={}&old-address=old.example",
        key_of("Sam")
    );
    maker.open(&page).await.shows(200, &code);
    ada.open(&page).await.lacks(&code).lacks("?approve=");
    ada.shows(200, "created in this browser");
}

#[tokio::test]
async fn a_link_fills_in_no_key_that_would_act_or_be_paid_for_a_member() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    let key = key_of("Sam");
    let mut filled = Vec::new();
    for (page, field) in [
        ("/new-address".to_owned(), "wallet"),
        (coop.at("do/pay-out"), "to"),
        (coop.at("propose/signing-keys"), "spare-key"),
    ] {
        ada.open(&format!("{page}?{field}={key}")).await;
        ada.shows(200, &format!("name=\"{field}\""));
        if ada.html.contains(&format!("value=\"{key}\"")) {
            filled.push(page);
        }
    }
    assert!(filled.is_empty(), "{filled:?}");
    ada.open(&coop.at(&format!("do/add-wallet?wallet={key}")))
        .await
        .lacks("name=\"wallet\"");
}
