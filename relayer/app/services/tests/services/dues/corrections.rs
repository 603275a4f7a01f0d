//! Who can correct an account, and who learns of it.

use folkmoot_services::{books, personal_data};
use harness::site::input;
use serde_json::{Value, json};

use super::{DuesBook, rate};

fn add(account: u32, amount: i64) -> Value {
    json!({ "add": [{ "account": account, "amount": amount }] })
}

fn charge(account: Option<u32>, amount: u64) -> Value {
    json!({ "charge": { "account": account, "first_day": "2026-01-01", "amount": amount } })
}

#[tokio::test]
async fn the_treasurer_corrects_others_alone_and_herself_with_a_second_member() {
    let club = DuesBook::new().await;
    club.set_dues(rate(13_000, "year", "2026-01-01")).await;
    assert!(!club.correct(add(2, 3_000)).await);
    assert!(!club.correct(charge(Some(3), 0)).await);
    let waiver = club.account("Hedy", 3).await.unwrap().lines.pop().unwrap();
    assert_eq!(waiver.note.unwrap(), "Hana: “As agreed”");
    assert_eq!(
        club.try_to_correct("Hugo", add(2, -1))
            .await
            .unwrap_err()
            .code,
        "treasurer-only"
    );

    assert!(club.correct(charge(Some(1), 0)).await);
    assert_eq!(
        club.answer("Hana", true).await.unwrap_err().code,
        "correction-needs-another"
    );
    assert!(
        club.waiting("Hugo").await.is_empty(),
        "the chair is asked first"
    );
    club.answer("Hedy", false).await.unwrap();
    assert_eq!(club.owed().await, [13_000, 16_000, 0]);

    // A correction for everybody can itself be corrected, and leaves Hedy's waiver alone.
    for amount in [0, 10_000] {
        assert!(club.correct(charge(None, amount)).await);
        assert_eq!(
            club.site.tasks("Hedy", &club.address).await,
            ["confirm-correction"]
        );
        club.answer("Hedy", true).await.unwrap();
    }
    assert_eq!(club.owed().await, [10_000, 13_000, 0]);
}

#[tokio::test]
async fn a_payment_is_split_and_its_reversal_takes_back_every_part() {
    let club = DuesBook::new().await;
    club.set_dues(rate(1_000, "year", "2026-01-01")).await;
    club.pay(2, 2_500).await;
    let id = club.payments(false).await.remove(0).id;
    let split = |other: u32, amount: i64| {
        let parts =
            json!([{ "account": 2, "amount": 1_000 }, { "account": other, "amount": amount }]);
        json!({ "credit": [{ "id": id, "parts": parts }] })
    };
    for (change, fault) in [
        (split(3, 1_501), "$25.01"),
        (split(3, -1), "above 0"),
        (split(9, 1), "no member 9"),
    ] {
        let error = club.try_to_correct("Hana", change).await.unwrap_err();
        assert!(error.detail.contains(fault), "{error}");
    }
    assert!(!club.correct(split(3, 1_000)).await);
    assert!(club.correct(split(1, 1_000)).await);
    assert_eq!(club.owed().await, [1_000, 0, 0]);

    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    let (item, _) = books::reversible(cx, group).next().unwrap();
    let draft = books::reverse_income(cx, group, &item, "key")
        .await
        .unwrap();
    club.site
        .sign("Hana", &club.address, draft.order.message)
        .await;
    club.site.confirm("Hugo", &club.address).await;
    assert_eq!(
        club.answer("Hedy", true).await.unwrap_err().code,
        "no-such-payment"
    );
    assert_eq!(club.owed().await, [1_000; 3]);
}

#[tokio::test]
async fn a_vacancy_reveals_no_arrears_and_every_correction_needs_two() {
    let club = DuesBook::without_treasurer().await;
    club.set_dues(rate(1_000, "year", "2026-01-01")).await;
    club.appoint(2).await;
    club.resign("Hugo", "treasurer").await;
    club.wait_until("2027-02-01").await;
    for name in ["Hana", "Hugo"] {
        assert_eq!(
            club.account(name, 3).await.unwrap_err().code,
            "officers-only"
        );
    }
    assert!(club.try_to_correct("Hugo", add(3, 500)).await.unwrap());
    assert_eq!(
        club.waiting("Hana").await[0].details,
        ["A member: add $5 of arrears."]
    );
    club.answer("Hana", true).await.unwrap();

    let visit = club.site.visit("Hedy").await;
    let (cx, group) = visit.in_group(&club.address);
    let listed = books::obligations_page(cx, group, &input(json!({})))
        .await
        .unwrap()
        .items;
    assert_eq!(listed.len(), 1, "only her own dues");
    assert_eq!(listed[0].sides[0].owed, 2_500);
}

#[tokio::test]
async fn in_a_group_of_two_silence_confirms_after_two_weeks() {
    let club = DuesBook::new().await;
    club.leave("Hedy").await;
    assert!(club.correct(add(1, 500)).await);
    club.wait_until("2026-01-14").await;
    assert_eq!(club.owed().await, [0; 3]);
    club.wait_until("2026-01-16").await;
    assert_eq!(club.owed().await, [500, 0, 0]);
}

#[tokio::test]
async fn erasure_removes_the_name_and_the_reasons_but_no_amount() {
    let club = DuesBook::new().await;
    club.correct(add(2, 700)).await;
    club.correct(add(3, 3_000)).await;
    club.correct(json!({ "add": [{ "account": 3, "fund": "capital", "amount": 50_000 }] }))
        .await;
    club.answer("Hedy", true).await.unwrap();
    club.leave("Hedy").await;
    let visit = club.site.visit("Hedy").await;
    let cx = visit.context();
    let exported = personal_data::export(cx, "", None).await.unwrap();
    assert_eq!(
        json!(exported.groups[0].account)
            .to_string()
            .matches("As agreed")
            .count(),
        2
    );

    personal_data::erase(cx, &club.address, None, None)
        .await
        .unwrap();
    let account = club.account("Hana", 3).await.unwrap();
    assert_eq!((account.owed, account.capital), (3_000, 50_000));
    let shown = json!(account).to_string();
    assert!(
        !shown.contains("Hedy") && !shown.contains("agreed"),
        "{shown}"
    );
    let query = sqlx::query_scalar("SELECT amount FROM account_lines WHERE reason != ''");
    let with_reason: Vec<i64> = query.fetch_all(cx.db.readers()).await.unwrap();
    assert_eq!(with_reason, [700]);
}

#[tokio::test]
async fn the_treasurers_obligations_have_every_unsettled_account() {
    let club = DuesBook::new().await;
    club.set_dues(rate(1_000, "year", "2026-01-01")).await;
    club.pay(2, 400).await;
    club.pay(3, 1_500).await;
    for (name, expected) in [("Hana", vec![-500, 600, 1_000]), ("Hugo", vec![600])] {
        let visit = club.site.visit(name).await;
        let (cx, group) = visit.in_group(&club.address);
        let listed = books::obligations_page(cx, group, &input(json!({})))
            .await
            .unwrap()
            .items;
        let mut owed: Vec<_> = listed.iter().map(|dues| dues.sides[0].owed).collect();
        owed.sort_unstable();
        assert_eq!(owed, expected, "{name}");
        assert!(
            listed
                .iter()
                .all(|dues| dues.warning.is_none() && !dues.sides[0].may_record)
        );
    }
}
