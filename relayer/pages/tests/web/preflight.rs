//! The check before signing: what isn't offered, what is refused, and what gets a warning.

use serde_json::json;

use super::coop::Coop;
use super::{Browser, Club};

const REFUSED: &str = "so you haven&#39;t been asked to sign";
const WARNED: &str = "If this passed today";
const TO_SIGN: &str = "<pre lang=\"en\">";

#[tokio::test]
async fn a_group_with_books_is_offered_nothing_that_needs_coins() {
    let (mut coop, _) = Coop::with_members("members").await;
    for (page, offer) in [
        ("about", "propose/admit\""),
        ("treasury", "propose/give"),
        ("treasury", "propose/cycle"),
        ("treasury", "propose/spend-several"),
        ("propose/subgroup", "name=\"amount\""),
        ("propose/call", "name=\"amount\""),
    ] {
        let with_books = coop.at(page);
        coop.eve.open(&with_books).await.shows(200, "").lacks(offer);
        coop.eve.open(&coop.club.at(page)).await.shows(200, offer);
    }
}

#[tokio::test]
async fn a_refused_proposal_stays_in_its_form_and_stores_nothing() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    let gift = [
        ("title", "A gift for the neighbours"),
        ("group", coop.club.group.as_str()),
        ("amount", "7"),
        ("denom", "books~EUR"),
    ];
    ada.open(&coop.at("propose/give"))
        .await
        .send("review", &gift)
        .await;
    ada.shows(409, REFUSED)
        .shows(409, "money is in a bank")
        .shows(409, "value=\"A gift for the neighbours\"")
        .lacks(TO_SIGN);
    assert!(!coop.club.stores("A gift for the neighbours").await);

    ada.cookies
        .insert("folkmoot-language".to_owned(), "es".to_owned());
    ada.send("review", &gift)
        .await
        .shows(409, "está en un banco");
}

#[tokio::test]
async fn a_direct_order_is_checked_whatever_the_number_of_signers() {
    let club = Club::open().await;
    for name in ["Eve", "Bea"] {
        let mut member = Browser::of(&club.relay, name).await;
        member.open(&club.at("do/withdraw")).await;
        member
            .send("review", &[("proposal", "1")])
            .await
            .shows(409, REFUSED);
        member.open(&club.at("do/leave")).await;
        member.send("review", &[]).await.shows(200, TO_SIGN);
    }
}

#[tokio::test]
async fn a_proposal_that_would_fail_today_has_a_warning_and_can_still_be_signed() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let removal = [("title", "Goodbye"), ("seat", "3")];
    eve.open(&club.at("propose/remove"))
        .await
        .send("review", &removal)
        .await;
    eve.shows(200, TO_SIGN).lacks(WARNED);

    let round = [
        ("title", "Spring"),
        ("denom", "ustake"),
        ("until", "2026-03-01"),
    ];
    eve.open(&club.at("propose/cycle"))
        .await
        .send("review", &round)
        .await;
    eve.shows(200, WARNED)
        .shows(200, "Nobody has pledged money");
    club.while_polling(eve.sign()).await;
    // The simulations have neither used a proposal's number nor removed Fay.
    eve.open(&club.at("proposals/2")).await.shows(200, "Spring");
    club.member("Fay").await.shows(200, "");
}

#[tokio::test]
async fn a_program_gets_a_sealed_and_checked_action() {
    let (coop, [ada, ..]) = Coop::with_members("members").await;
    let path = format!("/api/v1{}", coop.at("prepare"));
    let propose = |title: &str| json!({ "propose": { "proposal": { "title": title, "text": { "carried": "By the door" } } } });
    for dry_run in [true, false] {
        let body = json!({ "act": propose("A new freezer"), "dry_run": dry_run });
        let (status, prepared) = ada.api_post(&path, &body).await;
        assert_eq!(
            (status, &prepared["is_checked"]),
            (200, &json!(true)),
            "{prepared}"
        );
        for text in ["A new freezer", "By the door"] {
            assert!(!prepared.to_string().contains(text), "{prepared}");
            assert_eq!(coop.club.stores(text).await, !dry_run);
        }
    }

    let (_, problem) = ada
        .api_post(&path, &json!({ "act": propose(&"x".repeat(201)) }))
        .await;
    assert_eq!(
        problem["detail"],
        "the title has 201 bytes, and the limit is 200"
    );
    let (status, problem) = ada
        .api_post(&path, &json!({ "act": { "contest_recovery": {} } }))
        .await;
    assert_eq!(
        (status, &problem["type"]),
        (409, &json!("/problems/would-be-refused"))
    );
    assert!(!problem.to_string().contains("wasm"), "{problem}");
    let outsider = coop.club.member("Fay").await;
    let (_, problem) = outsider
        .api_post(&path, &json!({ "act": propose("Hello") }))
        .await;
    assert_eq!(problem["type"], "/problems/members-only");
}
