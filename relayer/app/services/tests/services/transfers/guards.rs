//! Money that has bounced can't be spent, and another group's payment can't be recorded as ordinary income.

use folkmoot_rules::Choice;
use folkmoot_services::Error;
use folkmoot_services::books::{self, Role};
use folkmoot_services::secret::random_token;
use harness::club::{HIKERS, SWIMMERS};
use harness::site::{DefaultSite, input};
use harness::venture::Venture;
use serde_json::json;

use super::{Party, approve, moved, record_debt};
use crate::ventures::proposed_venture;

/// Prepares income for Sam to sign, and returns its warning.
async fn prepare_income(
    site: &DefaultSite,
    club: &str,
    amount: u64,
    description: &str,
) -> Result<Option<String>, Error> {
    let visit = site.visit("Sam").await;
    let (cx, club) = visit.in_group(club);
    let income = input(json!({ "amount": amount, "description": description }));
    let entry = Box::pin(books::record_income(cx, club, income, &random_token())).await?;
    Ok(entry.warning)
}

#[tokio::test]
async fn another_groups_payment_is_not_recorded_as_ordinary_income() {
    let (site, hikers) = DefaultSite::with_club().await;
    let swimmers = site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(&hikers, &HIKERS).await;
    let id = approve(&site, &hikers, json!({ "group": swimmers }), 20_000).await;
    let debtor = Party::hikers(&site, &hikers, &id, Role::Payer);
    let creditor = debtor.swimmers(&swimmers, Role::Payee);
    let reference = creditor.view().await.reference.unwrap();
    for (amount, description) in [(20_000, "From the hikers"), (5_000, reference.as_str())] {
        let refused = prepare_income(&site, &swimmers, amount, description).await;
        assert_eq!(refused.unwrap_err().code, "income-is-debt", "{description}");
    }
    let other = prepare_income(&site, &swimmers, 5_000, "Tickets for the Hikers").await;
    assert_eq!(other.unwrap(), None);
    let alike = prepare_income(&site, &swimmers, 20_000, "Boats").await;
    assert!(alike.unwrap().unwrap().contains("“Hikers” owes $200"));

    debtor.take(moved(20_000)).await.unwrap();
    let refused = prepare_income(&site, &swimmers, 20_000, "Boats").await;
    assert_eq!(refused.unwrap_err().code, "income-is-debt");
    let visit = site.visit("Sam").await;
    let (cx, club) = visit.in_group(&swimmers);
    for (description, is_accepted) in [("Boats", true), (reference.as_str(), false)] {
        let income = json!({ "amount": 20_000, "description": description, "unrelated": true });
        let draft = Box::pin(books::record_income(cx, club, input(income), "key")).await;
        assert_eq!(draft.is_ok(), is_accepted, "{description}");
    }
    record_debt(&site, "Sam", &swimmers, &id).await.unwrap();
    site.confirm("Sue", &swimmers).await;
    let later = prepare_income(&site, &swimmers, 20_000, "Raffle").await;
    assert!(later.is_ok());
}

#[tokio::test]
async fn a_bounced_share_cannot_be_spent() {
    let Venture {
        club: site,
        hikers,
        swimmers,
        venture: address,
        ..
    } = proposed_venture().await;
    site.decide(&hikers, &HIKERS, Choice::Yes).await;
    site.decide(&swimmers, &SWIMMERS, Choice::Yes).await;
    let id = site.books("Sam", &swimmers).await.debts.remove(0).id;
    record_debt(&site, "Sam", &swimmers, &id).await.unwrap();
    site.confirm("Hana", &address).await;
    let holder = Party::hikers(&site, &hikers, &id, Role::Payee);
    holder.take(moved(-5_000)).await.unwrap();
    assert_eq!(site.balance("Sam", &address).await, 20_000);

    let visit = site.visit("Sam").await;
    let (cx, joint) = visit.in_group(&address);
    let denom = books::denom(cx, joint).unwrap();
    let available = books::available(cx, joint, &denom).await.unwrap().amount;
    assert_eq!(available.amount.to_string(), "15000");
    let payee = json!({ "supplier": { "name": "Lakeside" } });
    let request = input(json!({ "payee": payee, "amount": 15_001, "description": "Boats" }));
    let refused = Box::pin(books::request_payment(cx, joint, request)).await;
    assert_eq!(refused.unwrap_err().code, "above-free-money");
    site.request_payment("Sam", &address, 15_000).await;
}
