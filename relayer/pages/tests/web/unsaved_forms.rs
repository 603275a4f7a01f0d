//! The site keeps a form's input until it is saved. `tests/browser/unsaved.test.mjs` tests the browser's copy.

use super::coop::Coop;
use super::{Browser, between};

/// Uploads a receipt with a faulty amount, and returns its reference.
async fn upload(coop: &Coop, member: &mut Browser) -> String {
    member.open(&coop.at("payments/new")).await;
    let csrf = member.cookies["folkmoot-csrf"].clone();
    let fields = [
        ("csrf", csrf.as_str()),
        ("form", "review"),
        ("title", "Rope"),
        ("amount", "a lot"),
    ];
    member
        .upload(&fields, "rope.txt", "12 m of rope")
        .await
        .shows(422, "<bdi>rope.txt");
    between(&member.html, "name=\"kept-file\" value=\"", "\"").to_owned()
}

#[tokio::test]
async fn a_receipt_survives_an_error_and_edit_but_only_for_its_sender() {
    let (coop, [mut ada, mut bo, _]) = Coop::with_members("members").await;
    let page = coop.at("payments/new");
    let reference = upload(&coop, &mut ada).await;
    let claim = [
        ("title", "Rope"),
        ("amount", "12"),
        ("kept-file", &reference),
    ];
    bo.send_to(&page, "review", &claim)
        .await
        .shows(422, "Choose it again")
        .lacks("rope.txt");
    let edit = [&claim[..], &[("again", "yes"), ("file", "rope.txt")]].concat();
    ada.send("review", &edit)
        .await
        .shows(200, "<bdi>rope.txt")
        .lacks("This file is empty");
    ada.send("review", &claim)
        .await
        .shows(200, "rope.txt")
        .shows(200, "Review and confirm");

    ada.send_to("/account", "forget", &[]).await;
    ada.send_to("/wallet", "wallet", &[("wallet", &super::key_of("Ada"))])
        .await;
    ada.sign_in("/account").await;
    ada.send_to(&page, "review", &claim)
        .await
        .shows(422, "Choose it again");
}

#[tokio::test]
async fn an_expired_session_keeps_a_claim_without_its_bank_details() {
    const IBAN: &str = "DE89370400440532013000";
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    ada.open(&coop.at("payments/new?payee=supplier")).await;
    ada.cookies.remove("folkmoot-session");
    ada.send("review", &[("title", "Hemp rope"), ("supplier-bank", IBAN)])
        .await
        .shows(403, "We have kept");
    let token = ada.html.split_once("unsent%3D").unwrap().1[..32].to_owned();
    ada.sign_in("/account").await;
    ada.open(&coop.at(&format!("payments/new?payee=supplier&unsent={token}")))
        .await;
    ada.shows(200, "Hemp rope").lacks(IBAN);
}

#[tokio::test]
async fn a_browser_is_told_not_to_remember_bank_details() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    ada.open(&coop.at("payments/new?payee=supplier")).await;
    let is_remembered = |name: &str| {
        let tag = between(&ada.html, &format!(" name=\"{name}\""), ">");
        !tag.contains("autocomplete=\"off\"")
    };
    assert!(is_remembered("title"));
    assert!(!is_remembered("supplier-bank"));
}

#[tokio::test]
async fn confirm_with_a_reason_neither_confirms_nor_discards() {
    let (coop, [_, mut bo, _]) = Coop::with_members("members").await;
    coop.record_income(&[
        ("amount", "40"),
        ("income-for", "Raffle"),
        ("date", "2026-01-01"),
    ])
    .await;
    bo.open(&coop.at("books")).await;
    let form = format!(
        "confirm-entry{}",
        between(&bo.html, "id=\"form-confirm-entry", "\"")
    );
    bo.send(
        &form,
        &[
            ("button", "confirm-entry"),
            ("discard-reason", "Looks right"),
        ],
    )
    .await;
    bo.shows(409, "nothing was done")
        .shows(409, "value=\"Looks right\"");
}
