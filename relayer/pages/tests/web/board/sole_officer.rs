//! A treasurer who approves payments alone.

use folkmoot_api::charter::Round;
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_api::wallet::Wallet;
use folkmoot_rules::{Rule, Seconds};
use harness::builders::ethereum;
use serde_json::json;

use super::{LIST, LUIS, MEMBERS_DECIDE, PRIYA, Shop, TOM, send_filled_in};
use crate::books_api::submit;
use crate::complete_group::found_complete;
use crate::first_officers::site;
use crate::remote_steps::save_page;

const TREASURER_DECIDES: &str = "This is for the treasurer to decide";
const OWN_MONEY: &str = "is the only treasurer, and would receive this money";

async fn shop() -> Shop {
    let payments = vec![Topic::pay("books~USD", 20_000, 30_000, Seconds::days(30))];
    let round = Round::new(Rule::majority(), Seconds::days(3));
    let rule = SpecialRule::for_office("treasurer", "treasurer", payments, round);
    let rules = json!([{ "special_rule": rule }]).to_string();
    let site = site().await;
    let (group, mut members) = found_complete(&site, &[("rules", &rules)], LIST).await;
    site.fund(&group, &mut members[TOM..]).await;
    Shop {
        site,
        group,
        members,
    }
}

#[tokio::test]
async fn an_office_is_not_offered_a_payment_to_its_only_holder() {
    let mut shop = shop().await;
    shop.enter_shares().await;
    let own_account = shop.page(TOM, "dues/accounts/3").await;
    let tom = send_filled_in(own_account, "repay-capital", &[]).await;
    tom.shows(200, MEMBERS_DECIDE)
        .shows(200, OWN_MONEY)
        .lacks("Ask the treasurer");
    save_page(tom, "own-money");
    let other_account = shop.page(TOM, "dues/accounts/6").await;
    send_filled_in(other_account, "repay-capital", &[])
        .await
        .shows(200, TREASURER_DECIDES);

    let expenses = [("title", "Stamps"), ("amount", "5")];
    for (payee, expected) in [(TOM, OWN_MONEY), (LUIS, TREASURER_DECIDES)] {
        shop.review(payee, "payments/new?payee=me", &expenses)
            .await
            .shows(200, expected);
    }
    let request = json!({ "payee": "me", "amount": 500, "description": "Stamps" });
    let prepared = shop.post(TOM, "books/payments", request).await;
    assert!(prepared["deciders"].is_null(), "{prepared}");
    assert!(
        prepared["why_members_decide"]
            .to_string()
            .contains(OWN_MONEY)
    );
}

#[tokio::test]
async fn a_frozen_officer_is_offered_only_a_vote_against() {
    let mut shop = shop().await;
    let phone = Wallet::Ethereum(ethereum("Phone").address());
    let recovery = json!({ "recover_seat": { "seat": 3, "wallet": phone } });
    let act =
        json!({ "propose": { "proposal": { "title": "A new phone", "actions": [recovery] } } });
    let luis = &shop.members[LUIS];
    submit(
        &shop.site.club,
        luis,
        luis.name(),
        &json!({ "group": shop.group, "act": act }),
    )
    .await;
    shop.vote("yes").await;

    shop.request_payment("Stamps", "5").await;
    let payment = shop.sign(PRIYA).await;
    let tom = shop.page(TOM, &payment).await;
    tom.shows(200, "you can only vote against")
        .lacks("value=\"yes\"");
    save_page(tom, "frozen-officer");
    shop.vote("no").await;
    assert_eq!(shop.get(&payment).await["status"], "rejected");
}
