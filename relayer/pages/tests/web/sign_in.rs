//! Signing in with one signature, as the sign-in screen's script does it.

use std::time::Duration;

use folkmoot_group::action::Action;
use folkmoot_group::msg::SeatSpec;
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::wallet_formats::eip191_digest;
use harness::browser::{Browser, between};
use harness::builders::{ethereum, signer};
use harness::keys::Passkey;
use serde::Deserialize;

use super::Club;
use super::devices::{new_link, prove};
use super::key_of;

#[derive(Deserialize)]
struct Challenge {
    challenge: String,
    text: String,
}

impl Challenge {
    /// An empty `wallet` stands for any passkey.
    async fn request(browser: &mut Browser, wallet: &str) -> Self {
        browser.open("/wallet?back=/account").await;
        browser.send("challenge", &[("wallet", wallet)]).await;
        serde_json::from_str(&browser.html).unwrap()
    }

    fn signed_by(&self, name: &str) -> String {
        let digest = eip191_digest(&self.text);
        hex::encode(ethereum(name).sign_digest(&digest).unwrap())
    }

    async fn answer<'b>(&self, browser: &'b mut Browser, signature: &str) -> &'b mut Browser {
        let fields = [("challenge", &*self.challenge), ("signature", signature)];
        browser.open("/wallet?back=/account").await;
        browser.send("connect", &fields).await
    }
}

async fn visitor(club: &Club) -> Browser {
    let mut visitor = Browser::of(&club.relay, "a visitor").await;
    visitor.open("/wallet").await.send("forget", &[]).await;
    visitor
}

#[track_caller]
fn assert_signed_in(browser: &mut Browser, wallet: &str) {
    browser.shows(200, "This device");
    assert_eq!(browser.cookies["folkmoot-wallet"], wallet);
}

#[tokio::test]
async fn a_challenge_works_once_in_its_own_browser_for_ten_minutes() {
    let club = Club::open().await;
    let (mut eve, mut other) = (visitor(&club).await, visitor(&club).await);
    let address = ethereum("Eve").address();
    let challenge = Challenge::request(&mut eve, &address).await;
    let expected = "wants you to sign in with your Ethereum account";
    assert!(challenge.text.contains(expected));
    let signature = challenge.signed_by("Eve");
    let refused = challenge.answer(&mut other, &signature).await;
    refused.shows(403, "has expired");
    assert_signed_in(challenge.answer(&mut eve, &signature).await, &address);
    let replayed = challenge.answer(&mut eve, &signature).await;
    replayed.shows(403, "already used");

    let late = Challenge::request(&mut other, &address).await;
    club.world.clock.advance(Duration::from_secs(600));
    let refused = late.answer(&mut other, &late.signed_by("Eve")).await;
    refused.shows(403, "has expired");
    assert_eq!(other.cookies["folkmoot-session"], "");
}

#[tokio::test]
async fn a_smart_account_that_signs_with_its_owners_key_is_not_signed_in() {
    let club = Club::open().await;
    let mut fay = visitor(&club).await;
    let challenge = Challenge::request(&mut fay, &ethereum("Fay's safe").address()).await;
    let signature = challenge.signed_by("Fay");
    let refused = challenge.answer(&mut fay, &signature).await;
    refused.shows(403, "Smart accounts");
    assert_eq!(fay.cookies["folkmoot-wallet"], "");
}

#[tokio::test]
async fn a_members_passkey_signs_in_with_one_signature_of_this_challenge_at_this_origin() {
    let (club, passkey) = (Club::open().await, Passkey::of("Pat"));
    let seat = SeatSpec {
        holder: Holder::person(vec![Wallet::Passkey(passkey.key())]),
        ..signer("Pat")
    };
    club.decides(vec![Action::AdmitSeat { seat }]).await;
    let (mut pat, origin) = (visitor(&club).await, club.relay.site().unwrap().url());

    let first = Challenge::request(&mut pat, "").await;
    let elsewhere = passkey.sign(&first.text, "https://other.example");
    first.answer(&mut pat, &elsewhere).await.shows(403, origin);
    let second = Challenge::request(&mut pat, "").await;
    let stale = passkey.sign(&first.text, origin);
    let refused = second.answer(&mut pat, &stale).await;
    refused.shows(403, "sign again");
    assert_eq!(pat.cookies["folkmoot-session"], "");

    let third = Challenge::request(&mut pat, "").await;
    let signature = passkey.sign(&third.text, origin);
    assert_signed_in(third.answer(&mut pat, &signature).await, &passkey.key());
    pat.shows(200, "<h1>Pat</h1>");
}

#[tokio::test]
async fn a_newcomers_passkey_signs_in_when_it_is_created_and_later_with_two_signatures() {
    let (club, passkey) = (Club::open().await, Passkey::of("Noor"));
    let (mut laptop, origin) = (visitor(&club).await, club.relay.site().unwrap().url());
    let created = Challenge::request(&mut laptop, &passkey.key()).await;
    let signature = passkey.sign(&created.text, origin);
    assert_signed_in(
        created.answer(&mut laptop, &signature).await,
        &passkey.key(),
    );

    let mut phone = visitor(&club).await;
    let first = Challenge::request(&mut phone, "").await;
    let signature = passkey.sign(&first.text, origin);
    let asked = first.answer(&mut phone, &signature).await;
    asked.shows(200, "once more");
    let candidates = between(&phone.html, "name=\"candidates\" value=\"", "\"").to_owned();
    assert_eq!(phone.cookies["folkmoot-session"], "");
    let second = Challenge::request(&mut phone, "").await;
    let fields = [
        ("challenge", &*second.challenge),
        ("signature", &passkey.sign(&second.text, origin)),
        ("candidates", &candidates),
    ];
    assert_signed_in(phone.send("connect", &fields).await, &passkey.key());
}

#[tokio::test]
async fn a_signing_request_signs_a_passkey_in_only_at_this_origin() {
    let (club, passkey) = (Club::open().await, Passkey::of("Pat"));
    let (mut pat, origin) = (visitor(&club).await, club.relay.site().unwrap().url());
    pat.cookies
        .insert("folkmoot-wallet".to_owned(), passkey.key());
    pat.open("/my-words").await.send("sign-in", &[]).await;
    let text = pat.text_to_sign();
    let elsewhere = passkey.sign(&text, "https://other.example");
    pat.send("sign", &[("signature", &elsewhere)])
        .await
        .shows(403, origin);
    // Only the signed origin counts, whatever other fields say.
    let mut disguised = Passkey::of("Mallory").sign(&text, origin);
    disguised.insert_str(1, &format!("\"response\":{elsewhere},"));
    pat.send("sign", &[("signature", &disguised)])
        .await
        .shows(403, origin);
    let here = format!("{{\"response\":{}}}", passkey.sign(&text, origin));
    pat.send("sign", &[("signature", &here)])
        .await
        .shows(200, "Download all");
}

#[tokio::test]
async fn a_key_that_somebody_else_prepared_for_adding_is_shown_in_full() {
    let (club, key) = (Club::open().await, key_of("Mallory"));
    let mut author = club.member("Eve").await;
    let mut other = Browser::of(&club.relay, "Mallory").await;
    let code = prove(&mut other, &new_link(&mut author).await, "Mallory").await;
    let in_full = format!("<dd>{key}</dd>");
    author
        .send("approve-device", &[("short-code", &code)])
        .await
        .shows(200, "Sign")
        .lacks(&in_full);
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&author.path).await.shows(200, &in_full);
}

#[tokio::test]
async fn a_newcomer_sees_that_the_group_is_voting_on_them() {
    let (club, key) = (Club::open().await, Passkey::of("Noor").key());
    let mut noor = visitor(&club).await;
    noor.cookies
        .insert("folkmoot-wallet".to_owned(), key.clone());
    noor.open(&club.at("invitations"))
        .await
        .shows(200, "Send this link");
    let seat = SeatSpec {
        holder: Holder::person(vec![Wallet::Passkey(key)]),
        ..signer("Noor")
    };
    club.world
        .propose(
            "Ann",
            &club.group,
            "Welcome",
            vec![Action::AdmitSeat { seat }],
        )
        .await;
    club.settles().await;
    noor.open(&club.at("invitations"))
        .await
        .shows(200, "has proposed adding you")
        .lacks("Send this link");
    noor.open(&club.at("proposals/2"))
        .await
        .shows(200, ">Add “Noor” as a voting member<");
    noor.open(&club.at("proposals?search=noor"))
        .await
        .shows(200, "Welcome");
}

#[tokio::test]
async fn a_voting_card_gets_a_short_session_and_an_unknown_card_gets_none() {
    let club = Club::open().await;
    let mut browser = visitor(&club).await;
    for (name, status, text) in [
        ("Mallory", 403, "has that voting card"),
        ("Eve", 200, "Finish and sign out"),
    ] {
        let challenge = Challenge::request(&mut browser, &ethereum(name).address()).await;
        let signature = challenge.signed_by(name);
        let fields = [
            ("challenge", &*challenge.challenge),
            ("signature", &signature),
            ("card", "yes"),
        ];
        browser.send("connect", &fields).await.shows(status, text);
    }
    browser.shows(200, "signed in for 15 minutes");
    assert!(!browser.html.contains("typed-text.js"));
    club.waits(Duration::from_secs(15 * 60 - 1)).await;
    browser
        .open("/account")
        .await
        .shows(200, "data-seconds-left=\"1\"");
    club.waits(Duration::from_secs(1)).await;
    browser.open("/account").await.lacks("This device");
}
