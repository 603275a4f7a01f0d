//! The treasurer's work is refused, with the reason, to a member without the role and to a frozen account.

use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_group::wallet::Wallet;
use folkmoot_rules::SeatId;
use harness::browser::{form, upload};
use harness::venture::{Venture, at};
use serde_json::json;

use super::books::DUES;
use super::books_api::submit;
use super::coop::Coop;
use super::{Browser, Club, ethereum};

async fn propose(club: &Club, member: &Browser, name: &str, group: &str, action: Action) {
    let proposal = ProposalSpec {
        title: "A change".to_owned(),
        text: Text::None,
        actions: vec![action],
        parties: Vec::new(),
    };
    let body = json!({ "act": ExecuteMsg::Propose { proposal } });
    let path = format!("/api/v1{}", at(group, "prepare"));
    let (status, prepared) = member.api_post(&path, &body).await;
    assert_eq!(status, 200, "{prepared}");
    submit(club, member, name, &prepared).await;
}

/// Tries each of the treasurer's operations, on the page and over REST.
async fn assert_refused(
    member: &mut Browser,
    group: &str,
    payment: &str,
    code: &str,
    reason: &str,
) {
    let books = at(group, "books");
    let mark = format!("mark-paid{payment}");
    for (form, fields) in [
        (mark.as_str(), &[("bank-reference", "TX-1")][..]),
        (mark.as_str(), &[]),
        ("record-income", &DUES),
        ("record-income", &[]),
        ("reverse", &[]),
        ("record-missing", &[]),
        ("record-charge", &[]),
    ] {
        member
            .open(&books)
            .await
            .send(form, fields)
            .await
            .shows(403, reason);
    }
    let import = [("form", "import-statement")];
    upload(
        member.open(&books).await,
        &import,
        "Date,Amount\n2026-01-01,1",
    )
    .await
    .shows(403, reason);
    for (route, body) in [
        ("mark-paid", json!({ "id": payment, "reference": "TX-1" })),
        ("income", json!({ "amount": 1, "description": "Tea" })),
        ("charges", json!({ "amount": 1, "description": "Fee" })),
        ("statement/reading", json!({})),
        ("statement/rows", json!({ "id": "1", "change": "new" })),
        ("statement/record", json!({})),
        (
            "dues",
            json!({ "rate": { "amount": 1, "every": "year", "first_day": "2026-01-01" } }),
        ),
        ("reverse", json!({ "id": "1" })),
        ("statement", json!({ "content": "" })),
    ] {
        let (status, problem) = member
            .api_post(&format!("/api/v1{books}/{route}"), &body)
            .await;
        assert_eq!(status, 403, "{route}: {problem}");
        assert_eq!(problem["type"], format!("/problems/{code}"), "{route}");
    }
}

#[tokio::test]
async fn a_member_without_the_role_is_told_that_only_the_treasurer_keeps_the_books() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let reason = "Only the treasurer can do this";
    assert_refused(&mut members[0], &coop.group, "1", "treasurer-only", reason).await;
    let books = coop.at("books");
    coop.eve.open(&books).await.send("record-income", &[]).await;
    coop.eve.shows(422, "form-record-income");

    let ada = members[0].open(&coop.at("payments/new")).await;
    ada.shows(200, "data-max-bytes=\"2000000\"");
    upload(ada, &[("form", "review")], &"x".repeat(3_000_000))
        .await
        .shows(413, "about 3.0 MB, and the limit is 2 MB");
}

#[tokio::test]
async fn a_frozen_account_neither_sees_bank_details_nor_keeps_own_or_joint_books() {
    let (site, mut hikers, mut swimmers) = Venture::funded().await;
    site.approve_barbecue(&mut hikers, &mut swimmers).await;
    let books = at(&site.hikers, "books");
    let mark = form(
        hikers[0].open(&books).await.shows(200, "US12 3456"),
        "mark-paid",
    );
    let recover = Action::RecoverSeat {
        seat: SeatId(1),
        wallet: Wallet::Ethereum(ethereum("Hana's new phone").address()),
    };
    propose(&site.club, &hikers[1], "Hugo", &site.hikers, recover).await;
    site.decide(&site.hikers, &mut hikers[1..], "yes").await;

    let [hana, hugo, _] = &mut hikers;
    let payment = mark.trim_start_matches("mark-paid");
    let reason = "recovery is completed or cancelled";
    for group in [&site.hikers, &site.venture] {
        let page = at(group, "books");
        hana.open(&page).await.shows(200, "Lakeside").lacks("US12");
        let (_, status) = hana.api_get(&format!("/api/v1{page}")).await;
        assert_eq!(status["to_pay"][0]["payee"], "Lakeside");
        assert!(!status.to_string().contains("US12"), "{status}");
        assert_refused(hana, group, payment, "account-frozen", reason).await;
    }
    hana.open(&at(&site.hikers, "bank-details"))
        .await
        .shows(403, reason);

    // She stays treasurer until the members release her.
    hugo.open(&books).await.shows(200, "Lakeside").lacks("US12");
    let release = json!({ "release": { "seat": 1, "role": "treasurer" } });
    let release = serde_json::from_value(release).unwrap();
    propose(&site.club, hugo, "Hugo", &site.hikers, release).await;
    site.decide(&site.hikers, &mut hikers[1..], "yes").await;
    let [hana, hugo, _] = &mut hikers;
    assert_refused(hana, &site.hikers, payment, "account-frozen", reason).await;
    hugo.open(&books).await.shows(200, "US12 3456");
    hugo.send(&mark, &[("bank-reference", "TX-2")])
        .await
        .shows(200, "No approved payment is waiting");
}
