//! A proposal under a special rule goes from a member's passkey to the contract, like any other message.

use folkmoot_group::charter::Round;
use folkmoot_group::msg::{ContentView, QueryMsg};
use folkmoot_rules::{ProposalId, Rule, Seconds};
use harness::venture::{Venture, at};
use serde_json::{Value, json};

use super::complete_group::found_complete;
use super::first_officers::site;
use super::{Browser, key_of};

const LIST: &str =
    "Name;Email\nHana;hana@example.org\nHugo;hugo@example.org\nHedy;hedy@example.org";

/// Prepares and signs an action over REST. Returns the order, and the text that was signed.
async fn signed(member: &Browser, group: &str, act: Value) -> (Value, String) {
    let api = format!("/api/v1/groups/{group}");
    let (status, prepared) = member
        .api_post(&format!("{api}/prepare"), &json!({ "act": act }))
        .await;
    assert_eq!(status, 200, "{prepared}");
    assert_eq!(prepared["is_checked"], true);

    let wallet = key_of(member.name());
    let request = json!({ "wallet": wallet, "act": prepared["act"] });
    let (_, form) = member
        .api_post(&format!("{api}/order-form"), &request)
        .await;
    assert_eq!(form["order"]["act"], prepared["act"], "{form}");
    let message = form.get("payment_format").unwrap_or(&form);
    let text = message["text"].as_str().unwrap();
    let mut order = form["order"].clone();
    order["signatures"] =
        json!([{ "wallet": wallet, "signature": member.sign_as(member.name(), text) }]);
    (order, text.to_owned())
}

/// Submits one batch, and checks that each of its orders is carried out.
async fn submit(site: &Venture, member: &Browser, orders: &[Value]) {
    let path = format!("/api/v1/groups/{}/orders", site.hikers);
    let (_, answer) = member.api_post(&path, &json!({ "orders": orders })).await;
    site.club.settles().await;
    for index in 0..orders.len() {
        let id = answer["results"][index]["receipt"].as_str();
        let id = id.unwrap_or_else(|| panic!("{answer}"));
        let (_, receipt) = member.api_get(&format!("/api/v1/receipts/{id}")).await;
        assert_eq!(receipt["state"], "carried", "{receipt}");
    }
}

#[tokio::test]
async fn a_proposal_under_a_rule_is_sealed_and_shares_a_batch_with_a_plain_one() {
    let mut site = site().await;
    let round = Round::new(Rule::three_quarters(), Seconds::days(7));
    let rules = json!([{ "special_rule": { "name": "major", "round": round } }]).to_string();
    let (group, mut hikers) = found_complete(&site, &[("rules", &rules)], LIST).await;
    site.hikers = group;
    let group = &site.hikers;
    let contract = site.club.world.contract(group);

    let payee = site.club.world.address("founder");
    let spend =
        json!({ "spend": { "to": payee, "amount": [{ "denom": "books~USD", "amount": "4000" }] } });
    let proposal =
        json!({ "title": "A canoe", "text": { "stored": "A red canoe" }, "actions": [spend] });
    let under = json!({ "propose_under": { "proposal": proposal, "rule": "major" } });
    let (under, text) = signed(&hikers[1], group, under).await;
    assert!(
        text.contains(&format!("Pay: 4000books~USD to {payee}")),
        "{text}"
    );
    let plain = json!({ "propose": { "proposal": { "title": "Tea" } } });
    let (plain, _) = signed(&hikers[2], group, plain).await;
    submit(&site, &hikers[1], &[plain, under]).await;

    let proposal = ProposalId(2);
    let applied = contract.applied_rule(proposal).await.unwrap().unwrap();
    assert_eq!(applied.chosen.as_deref(), Some("major"));
    let query = QueryMsg::Content { proposal };
    let content: ContentView = site.club.world.client.smart(group, &query).await.unwrap();
    assert!(!json!(content).to_string().contains("canoe"));
    hikers[0]
        .open(&at(group, "proposals/2"))
        .await
        .shows(200, "A red canoe");
}
