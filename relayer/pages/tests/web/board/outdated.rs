//! A board's decision that a rule change has outdated holds nothing up.

use folkmoot_rules::Seconds;
use serde_json::json;

use super::{BOARD_DECIDES, MAYA, Shop, TOM, WES, send_filled_in};
use crate::books_api::submit;
use crate::remote_steps::save_page;
use crate::{Browser, DAY, between};

/// Returns a shop whose rules change in two days.
async fn before_a_rule_change() -> Shop {
    let mut shop = Shop::open().await;
    shop.propose_places("secretary", "2").await;
    shop.site.wait(7 * DAY).await;
    shop.vote("yes").await;
    shop.site.wait(12 * DAY).await;
    shop
}

#[tokio::test]
async fn an_applicant_whose_admission_is_outdated_can_be_admitted_again_at_once() {
    let mut shop = before_a_rule_change().await;
    let link = shop
        .post(MAYA, "join-requests/switch-link", json!({ "is_on": true }))
        .await;
    let (_, token) = link["link"].as_str().unwrap().rsplit_once('/').unwrap();
    let mut ivy = Browser::of(&shop.site.club.relay, "Ivy").await;
    ivy.open(&format!("/ask-to-join/{token}")).await;
    ivy.send(
        "ask-to-join",
        &[("name", "Ivy Lane"), ("email", "ivy@example.org")],
    )
    .await;
    let approval = json!({ "ids": [shop.get("join-requests").await["items"][0]["id"]] });
    let list = shop
        .post(MAYA, "join-requests/approve", approval.clone())
        .await;
    let proposal = json!({ "title": "Admit Ivy", "actions": [{ "invite": list["spec"] }] });
    let act = json!({ "propose_under": { "rule": "board", "proposal": proposal } });
    let maya = &shop.members[MAYA];
    submit(
        &shop.site.club,
        maya,
        maya.name(),
        &json!({ "group": shop.group, "act": act }),
    )
    .await;
    shop.vote("yes").await;
    assert_eq!(shop.get("join-requests").await["items"], json!([]));

    for days in [2, 6] {
        shop.site.wait(days * DAY).await;
        shop.site.wait(1).await;
        let page = shop.page(WES, "proposals/2").await;
        page.shows(200, "can no longer take effect")
            .lacks("can be retried");
        save_page(page, "outdated");
        assert_eq!(
            shop.get("join-requests").await["items"][0]["name"],
            "Ivy Lane"
        );
    }
    let again = shop.post(MAYA, "join-requests/approve", approval).await;
    assert_eq!(again["spec"]["count"], 1);
    let by_list = [("members", "Ivy Lane;ivy@example.org")];
    shop.page(MAYA, "invitations")
        .await
        .send("invite", &by_list)
        .await
        .shows(200, BOARD_DECIDES);
}

#[tokio::test]
async fn an_outdated_repayment_can_be_proposed_again_at_once() {
    let mut shop = before_a_rule_change().await;
    shop.enter_shares().await;
    for _ in 0..2 {
        let account = shop.page(TOM, "dues/accounts/6").await;
        send_filled_in(account, "repay-capital", &[])
            .await
            .shows(200, BOARD_DECIDES);
        shop.sign(TOM).await;
        shop.site.wait(2 * DAY).await;
        shop.site.wait(1).await;
    }
}

#[tokio::test]
async fn an_outdated_proposal_does_not_look_like_an_open_vote() {
    let mut shop = before_a_rule_change().await;
    shop.enter_shares().await;
    let account = shop.page(TOM, "dues/accounts/6").await;
    send_filled_in(account, "repay-capital", &[]).await;
    shop.sign(TOM).await;
    let signs_of_a_vote = ["closes ", "If it passes", "if it passes", "needs Yes"];
    let page = shop.page(WES, "proposals/2").await;
    for text in signs_of_a_vote {
        page.shows(200, text);
    }

    shop.site.wait(2 * DAY).await;
    shop.site.wait(1).await;
    let page = shop.page(WES, "proposals/2").await;
    page.shows(200, "can no longer take effect");
    save_page(page, "outdated-open");
    for text in signs_of_a_vote {
        page.lacks(text);
    }
    page.shows(200, "Outdated");
    let board = shop.page(WES, "board").await;
    board.shows(200, "Outdated").lacks(" left<");
}

#[tokio::test]
async fn lists_of_open_votes_leave_out_an_outdated_proposal() {
    let mut shop = before_a_rule_change().await;
    shop.enter_shares().await;
    let account = shop.page(TOM, "dues/accounts/6").await;
    send_filled_in(account, "repay-capital", &[]).await;
    shop.sign(TOM).await;
    let lists = ["proposals?show=open", "proposals?show=unvoted"];
    let link = "proposals/2\"";
    for list in lists {
        shop.page(MAYA, list).await.shows(200, link);
    }

    shop.site.wait(2 * DAY).await;
    shop.site.wait(1).await;
    for list in lists {
        shop.page(MAYA, list).await.lacks(link);
    }
    shop.page(MAYA, "proposals").await.shows(200, link);
}

#[tokio::test]
async fn the_full_rules_of_a_new_charter_include_the_boards_powers() {
    let mut shop = Shop::open().await;
    let group = shop.site.club.world.contract(&shop.group);
    let current = group.charter().await.unwrap();
    let mut charter = current.charter;
    charter.execution_window = Seconds::days(45);
    let action = json!({ "amend_charter": { "version": current.version, "charter": charter } });
    let act = json!({ "propose": { "proposal": { "title": "New rules", "actions": [action] } } });
    let order = json!({ "group": shop.group, "act": act });
    let wes = &shop.members[WES];
    submit(&shop.site.club, wes, wes.name(), &order).await;
    shop.site.wait(1).await;

    let newest = shop.site.view(&shop.group).await.proposals;
    let page = shop.page(WES, &format!("proposals/{newest}")).await;
    let rules = between(&page.html, "<summary>Full rules", "</details>");
    assert!(rules.contains("$200"), "{rules}");
}
