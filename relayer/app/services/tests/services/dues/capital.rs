//! Share capital can be spent, and only a decision repays it.

use folkmoot_rules::{Choice, Status};
use folkmoot_services::Error;
use folkmoot_services::books::{ReportQuery, accounts, record_charge, year_report};
use harness::site::input;
use serde_json::json;

use super::DuesBook;

async fn propose_repayment(club: &DuesBook, amount: i64) -> Result<(), Error> {
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    let part = input(json!({ "account": 3, "fund": "capital", "amount": amount }));
    let order = accounts::propose_repayment(cx, group, part).await?;
    club.site.sign("Hana", &order.group, order.message).await;
    Ok(())
}

/// Returns the share capital, the income and the spending in the year's report.
async fn reported(club: &DuesBook) -> (Option<i64>, i64, i64) {
    let visit = club.site.visit("Hugo").await;
    let (cx, group) = visit.in_group(&club.address);
    let report = year_report(cx, group, &ReportQuery::default())
        .await
        .unwrap();
    (report.share_capital, report.income, report.spending)
}

#[tokio::test]
async fn shares_buy_an_oven_and_a_leaver_is_repaid_by_a_decision() {
    let club = DuesBook::new().await;
    let DuesBook {
        site,
        address,
        voters,
    } = &club;
    club.pay(3, 300_000).await;
    let id = club.payments(false).await.remove(0).id;
    let parts =
        [2, 3].map(|account| json!({ "account": account, "fund": "capital", "amount": 150_000 }));
    assert!(
        club.correct(json!({ "credit": [{ "id": id, "parts": parts }] }))
            .await
    );
    club.answer("Hedy", true).await.unwrap();
    site.request_payment("Hana", address, 300_000).await;
    assert_eq!(
        site.decide(address, voters, Choice::Yes).await,
        Status::Executed
    );

    assert_eq!(reported(&club).await, (Some(300_000), 0, 300_000));

    club.leave("Hedy").await;
    site.fund(address, voters).await;
    propose_repayment(&club, 100_000).await.unwrap();
    let error = propose_repayment(&club, 50_001).await.unwrap_err();
    assert!(error.detail.contains("at most $500"), "{error}");
    assert_eq!(club.account("Hedy", 3).await.unwrap().capital, 150_000);
    site.decide(address, &voters[..2], Choice::Yes).await;
    assert_eq!(club.account("Hedy", 3).await.unwrap().capital, 50_000);
    let (capital, _, spending) = reported(&club).await;
    assert_eq!((capital, spending), (Some(200_000), 300_000));
    let to_pay = site.books("Hana", address).await.to_pay;
    let repayment = to_pay
        .iter()
        .find(|payment| payment.payee == "Hedy")
        .unwrap();

    let cancellation = json!({ "payment": repayment.id, "amount": repayment.money.coin() });
    club.decide_in(
        address,
        &voters[..2],
        json!({ "cancel_payment": cancellation }),
    )
    .await;
    assert_eq!(club.account("Hedy", 3).await.unwrap().capital, 150_000);
}

#[tokio::test]
async fn a_bounced_share_leaves_the_register() {
    let club = DuesBook::new().await;
    let count_as_capital = async || {
        let id = club.payments(false).await.remove(0).id;
        let parts = json!([{ "account": 3, "fund": "capital", "amount": 50_000 }]);
        club.correct(json!({ "credit": [{ "id": id, "parts": parts }] }))
            .await;
        club.answer("Hedy", true).await.unwrap();
        club.account("Hedy", 3).await.unwrap().capital
    };
    club.pay(3, 50_000).await;
    assert_eq!(count_as_capital().await, 50_000);
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    let charge = input(json!({ "amount": 50_000, "description": "Returned" }));
    let draft = record_charge(cx, group, charge, "key").await.unwrap();
    club.site
        .sign("Hana", &club.address, draft.order.message)
        .await;
    club.site.confirm("Hugo", &club.address).await;
    assert_eq!(count_as_capital().await, 0);
}

#[tokio::test]
async fn a_vote_to_repay_shows_the_losses_and_stops_a_write_down() {
    let club = DuesBook::new().await;
    club.pay_share(3, 100_000).await;
    club.pay_share(2, 300_000).await;
    club.site
        .request_payment("Hana", &club.address, 240_000)
        .await;
    club.site
        .decide(&club.address, &club.voters, Choice::Yes)
        .await;
    let write_down = json!({ "add": [{ "account": 3, "fund": "capital", "amount": -60_000 }] });
    assert!(club.correct(write_down.clone()).await);
    propose_repayment(&club, 100_000).await.unwrap();

    let visit = club.site.visit("Hugo").await;
    let (_, group) = visit.in_group(&club.address);
    let text = json!(group.proposals().next_back().unwrap().content.text).to_string();
    for wanted in [
        "$4,000 of share capital",
        "has $1,600",
        "$400 of this $1,000",
    ] {
        assert!(text.contains(wanted), "{text}");
    }
    for error in [
        club.try_to_correct("Hana", write_down).await.unwrap_err(),
        club.answer("Hedy", true).await.unwrap_err(),
    ] {
        assert!(error.detail.contains("would repay $1,000"), "{error}");
        assert!(error.detail.contains("Hedy"), "{error}");
    }

    club.site
        .decide(&club.address, &club.voters, Choice::Yes)
        .await;
    assert_eq!(club.account("Hedy", 3).await.unwrap().capital, 0);
    club.site.fund(&club.address, &club.voters).await;
    club.reverse_oldest().await;
    let repayment = club
        .site
        .books("Hana", &club.address)
        .await
        .to_pay
        .pop()
        .unwrap();
    assert!(repayment.warning.unwrap().contains("$1,000 more than"));
}
