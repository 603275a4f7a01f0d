//! Debts between groups that the creditor has written off.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::payment_reference;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::Choice;
use folkmoot_services::books::{self, Role};
use harness::club::{HIKERS, SWIMMERS};
use harness::site::DefaultSite;
use serde_json::json;

use super::{Party, approve, moved, record_debt};

#[tokio::test]
async fn the_second_member_learns_how_much_of_a_written_off_debt_arrived() {
    let (site, hikers) = DefaultSite::with_club().await;
    let swimmers = site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(&hikers, &HIKERS).await;
    site.fund(&swimmers, &SWIMMERS).await;
    let id = approve(&site, &hikers, json!({ "group": swimmers }), 20_000).await;
    let debtor = Party::hikers(&site, &hikers, &id, Role::Payer);
    let creditor = debtor.swimmers(&swimmers, Role::Payee);
    creditor.take(moved(15_000)).await.unwrap();
    creditor.write_off(Choice::Yes).await.unwrap();
    record_debt(&site, "Sam", &swimmers, &id).await.unwrap();
    let entry = site.books("Sue", &swimmers).await.to_confirm.remove(0);
    let details = entry.details.join(" ");
    assert!(details.contains("$150 has arrived"), "{details}");
}

#[tokio::test]
async fn a_payment_from_a_group_that_the_site_lacks_is_described_without_its_address() {
    let (site, hikers) = DefaultSite::with_club().await;
    site.fund(&hikers, &HIKERS).await;
    let contract = Reference::from_hex(&"ab".repeat(32)).unwrap();
    for prefix in ["wasm", "juno"] {
        let payer = contract.address(prefix).unwrap();
        let entry = Entry {
            amount: Coin::new(5_000_u128, "books~USD"),
            reference: payment_reference(&payer, 45, None),
            reversal: false,
        };
        site.sign("Hana", &hikers, ExecuteMsg::RecordEntry(entry))
            .await;
        let entry = site.books("Hugo", &hikers).await.to_confirm.remove(0);
        let details = entry.details.join(" ");
        assert!(details.contains("a group on another site"), "{details}");
        assert!(details.contains("written off"), "{details}");
        assert!(!details.contains(&payer), "{details}");
        site.confirm("Hugo", &hikers).await;
    }
}

#[tokio::test]
async fn only_the_creditors_decision_ends_its_claim() {
    let (site, hikers) = DefaultSite::with_club().await;
    let swimmers = site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(&hikers, &HIKERS).await;
    site.fund(&swimmers, &SWIMMERS).await;
    let id = approve(&site, &hikers, json!({ "group": swimmers }), 20_000).await;
    let debtor = Party::hikers(&site, &hikers, &id, Role::Payer);
    let creditor = debtor.swimmers(&swimmers, Role::Payee);
    assert_eq!(
        debtor.write_off(Choice::Yes).await.unwrap_err().code,
        "not-the-creditor"
    );
    let other_side = Party::hikers(&site, &hikers, &id, Role::Payee);
    assert_eq!(
        other_side.take(moved(20_000)).await.unwrap_err().code,
        "treasurer-only"
    );
    debtor.settle().await;
    debtor.enter_difference().await;
    assert!(site.tasks("Hana", &hikers).await.is_empty());
    creditor.write_off(Choice::No).await.unwrap();
    assert_eq!(creditor.side().await.owed, 20_000);

    creditor.write_off(Choice::Yes).await.unwrap();
    assert!(site.books("Sam", &swimmers).await.debts[0].is_written_off);
    record_debt(&site, "Sam", &swimmers, &id).await.unwrap();
    let entry = site.books("Sue", &swimmers).await.to_confirm.remove(0);
    assert!(entry.heading.contains("written-off debt"), "{entry:?}");
    let details = entry.details.join(" ");
    assert!(details.contains("won't find"), "{details}");
    site.confirm("Sue", &swimmers).await;
    assert!(site.tasks("Sam", &swimmers).await.is_empty());
    assert_eq!(site.balance("Sam", &swimmers).await, 100_000);
    assert_eq!(site.balance("Hana", &hikers).await, 100_000);
}

#[tokio::test]
async fn a_debtor_is_not_asked_for_the_part_that_was_written_off() {
    let (site, hikers) = DefaultSite::with_club().await;
    let swimmers = site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(&hikers, &HIKERS).await;
    site.fund(&swimmers, &SWIMMERS).await;
    let id = approve(&site, &hikers, json!({ "group": swimmers }), 20_000).await;
    let debtor = Party::hikers(&site, &hikers, &id, Role::Payer);
    let creditor = debtor.swimmers(&swimmers, Role::Payee);
    creditor.take(moved(15_000)).await.unwrap();
    creditor.write_off(Choice::Yes).await.unwrap();

    let mut status = site.books("Hana", &hikers).await;
    let heading = &status.debts[0].heading;
    assert!(heading.starts_with("We owe $150 to"), "{heading}");
    let payment = status.to_pay.remove(0);
    assert_eq!(payment.money.amount, Uint256::from(15_000_u64));
    let visit = site.visit("Hana").await;
    let (cx, club) = visit.in_group(&hikers);
    let tasks = format!("{:?}", books::tasks(cx, club).await.unwrap());
    assert!(tasks.contains("$150") && !tasks.contains("$200"), "{tasks}");

    debtor.take(moved(12_000)).await.unwrap();
    let progress = debtor.view().await.progress.join(" ");
    assert!(progress.contains("That leaves $30 to pay"), "{progress}");
    let visit = site.visit("Hana").await;
    let (cx, club) = visit.in_group(&hikers);
    books::mark_paid(cx, club, &payment.id, "TX-1")
        .await
        .unwrap();
    assert_eq!(debtor.side().await.paid, 15_000);
    debtor.enter_difference().await;
    assert!(site.tasks("Hana", &hikers).await.is_empty());
    assert_eq!(site.balance("Hana", &hikers).await, 85_000);
}

#[tokio::test]
async fn only_the_debtor_is_warned_not_to_pay_again() {
    let (site, hikers) = DefaultSite::with_club().await;
    let swimmers = site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(&hikers, &HIKERS).await;
    let id = approve(&site, &hikers, json!({ "group": swimmers }), 20_000).await;
    let debtor = Party::hikers(&site, &hikers, &id, Role::Payer);
    let creditor = debtor.swimmers(&swimmers, Role::Payee);
    creditor.take(moved(15_000)).await.unwrap();
    let warning = debtor.view().await.warning.unwrap();
    assert!(warning.contains("not make it again"), "{warning}");
    assert_eq!(creditor.view().await.warning, None);
}
