//! The books over REST.

use cosmwasm_std::Binary;
use serde_json::{Value, json};

use super::coop::Coop;
use super::{Browser, Club, key_of};

fn path(coop: &Coop, route: &str) -> String {
    format!("/api/v1{}", coop.at(route))
}

async fn post(coop: &Coop, member: &Browser, route: &str, body: Value) -> Value {
    let (status, response) = member.api_post(&path(coop, route), &body).await;
    assert!(status < 300, "{route}: {response}");
    response
}

async fn sign(coop: &Coop, name: &str, prepared: &Value) {
    submit(&coop.club, &coop.eve, name, prepared).await;
}

/// Signs a prepared action with the key of `name`, and submits it.
pub(super) async fn submit(club: &Club, sender: &Browser, name: &str, prepared: &Value) {
    let (status, response) = try_submit(sender, name, prepared).await;
    assert!(status < 300, "{response}");
    club.settles().await;
}

/// Like [`submit`], but returns the site's answer.
pub(super) async fn try_submit(sender: &Browser, name: &str, prepared: &Value) -> (u16, Value) {
    let key = key_of(name);
    let group = format!("/api/v1/groups/{}", prepared["group"].as_str().unwrap());
    let request = json!({ "wallet": key, "act": prepared["act"] });
    let (_, mut form) = sender
        .api_post(&format!("{group}/order-form"), &request)
        .await;
    let signature = sender.sign_as(name, form["text"].as_str().unwrap());
    form["order"]["signatures"] = json!([{ "wallet": key, "signature": signature }]);
    sender
        .api_post(&format!("{group}/orders"), &form["order"])
        .await
}

#[tokio::test]
async fn a_program_records_income_and_pays_a_supplier_with_a_receipt() {
    let (coop, mut members) = Coop::with_members("members").await;
    let read = async |route: &str| coop.eve.api_get(&path(&coop, route)).await.1;
    let income = json!({ "amount": 30_000, "description": "Market stall" });
    sign(
        &coop,
        "Eve",
        &post(&coop, &coop.eve, "books/income", income).await,
    )
    .await;
    let entry = json!({ "id": read("books").await["to_confirm"][0]["id"] });
    let (_, own) = coop
        .eve
        .api_post(&path(&coop, "books/confirm"), &entry)
        .await;
    assert_eq!(own["type"], "/problems/not-the-confirmer");
    sign(
        &coop,
        "Bo",
        &post(&coop, &members[1], "books/confirm", entry).await,
    )
    .await;
    assert_eq!(read("books").await["balance"], "30000");

    let scan = Binary::from(vec![7; 2_000_000]);
    let mut request = json!({ "payee": { "supplier": { "name": "Millstone" } }, "amount": 40_000, "description": "Flour" });
    let too_much = post(&coop, &members[0], "books/payments", request.clone()).await;
    assert!(
        too_much["warnings"][0].as_str().unwrap().contains("€400"),
        "{too_much}"
    );
    request["amount"] = json!(4_280);
    request["receipt"] = json!({ "name": "flour.pdf", "content": scan });
    let prepared = post(&coop, &members[0], "books/payments", request).await;
    assert_eq!(prepared["warnings"], json!([]));
    assert!(!prepared.to_string().contains("Flour"), "{prepared}");
    sign(&coop, "Ada", &prepared).await;
    coop.passes(&mut members, "").await;

    let payment = read("books").await["to_pay"][0].take();
    assert_eq!(
        [&payment["amount"], &payment["currency"], &payment["payee"]],
        ["4280", "EUR", "Millstone"]
    );
    let receipt = format!(
        "books/receipts/{}",
        payment["receipt"]["id"].as_str().unwrap()
    );
    assert!(read(&receipt).await["content"] == json!(scan));
    let paid = json!({ "id": payment["id"], "reference": "TX-17" });
    post(&coop, &coop.eve, "books/mark-paid", paid).await;
    let first = read("books/ledger?limit=1").await;
    assert_eq!(first["items"][0]["description"], "Market stall");
    let cursor = first["next"].as_str().unwrap();
    let last = read(&format!("books/ledger?limit=1&cursor={cursor}")).await;
    assert_eq!(last["items"][0]["bank_reference"], "TX-17");
    assert_eq!(last["next"], Value::Null);
    assert_eq!(
        read("books/reversible").await["items"][0]["amount"],
        "30000"
    );
    let beyond = read("books/ledger?cursor=99-0").await;
    assert_eq!(beyond["items"], json!([]));
}

#[tokio::test]
async fn bank_details_change_only_with_the_members_own_signature() {
    let (coop, [ada, bo, _]) = Coop::with_members("members").await;
    let new = json!({ "details": "Ada Quill, DE89 3704" });
    let form = post(&coop, &ada, "books/bank-details/form", new).await;
    let send = async |member: &Browser, signer: &str| {
        let signature = member.sign_as(signer, form["text"].as_str().unwrap());
        let body = json!({ "request": form["request"], "signature": signature });
        let route = path(&coop, "books/bank-details/sign");
        member.api_post(&route, &body).await.0
    };
    assert_eq!(send(&ada, "Bo").await, 403);
    assert_eq!(send(&bo, "Ada").await, 404);
    assert_eq!(send(&ada, "Ada").await, 200);
    assert_eq!(send(&ada, "Ada").await, 404, "a signature works once");
    let (_, saved) = ada.api_get(&path(&coop, "books/bank-details")).await;
    assert_eq!(saved["current"], "Ada Quill, DE89 3704");
}

#[tokio::test]
async fn every_route_refuses_an_outsider_even_in_a_public_group() {
    let (coop, _) = Coop::with_members("public").await;
    let outsider = coop.club.member("Fay").await;
    for route in [
        "books",
        "books/ledger",
        "books/reversible",
        "books/statement",
        "books/dues",
        "books/arrears",
        "books/accounts",
        "books/accounts/1",
        "books/corrections",
        "books/member-payments",
        "books/report",
        "books/bank-details",
        "books/receipts/1",
    ] {
        let (status, problem) = outsider.api_get(&path(&coop, route)).await;
        assert_eq!(status, 403, "{route}: {problem}");
    }
    let item = json!({ "id": "1" });
    for (route, body) in [
        ("income", &json!({ "amount": 1, "description": "Tea" })),
        (
            "payments",
            &json!({ "payee": "me", "amount": 1, "description": "Tea" }),
        ),
        ("mark-paid", &json!({ "id": "1", "reference": "TX" })),
        ("statement", &json!({ "content": "" })),
        ("decisions", &json!({ "decision": { "close": {} } })),
        ("cancel", &item),
        ("propose-cancellation", &item),
        ("return", &item),
        ("reverse", &item),
        ("confirm", &item),
        ("discard", &item),
        ("record-debt", &item),
        ("accept-handover", &item),
    ] {
        let (status, problem) = outsider
            .api_post(&path(&coop, &format!("books/{route}")), body)
            .await;
        assert_eq!(status, 403, "{route}: {problem}");
    }
}
