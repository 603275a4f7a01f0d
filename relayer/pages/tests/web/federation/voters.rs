//! A co-op says who casts its vote when it joins, and can withdraw its block. The picture shows how every co-op voted.

use folkmoot_api::charter::Round;
use folkmoot_rules::{Fallback, Resolving, Rule, Seconds};
use harness::venture::{Venture, at};
use serde_json::json;

use super::groups::{has_passed, offer_to_hikers};
use super::valley::{Valley, assert_refused, sign_prepared};
use crate::joint_picture::card;
use crate::remote_steps::save_page;
use crate::{Browser, DAY, between};

/// The Hikers pass their newest proposal. It changes their rules, so it has a notice period and can't finish early.
async fn change_rules(site: &Venture, valley: &mut Valley, hikers: &mut [Browser]) {
    site.wait(7 * DAY).await;
    Box::pin(site.decide(&site.hikers, hikers, "yes")).await;
    site.wait(14 * DAY).await;
    site.wait(1).await;
    // A session ends after 30 days without a visit.
    for member in [&mut valley.tess, &mut valley.cora, &mut valley.delegates[0]] {
        member.open("/").await;
    }
}

/// The Hikers take over their vote with one decision, and the chair then proposes a fair.
async fn join(
    site: &Venture,
    valley: &mut Valley,
    hikers: &mut [Browser],
    plan: &str,
    voter: &str,
) {
    let before = site.view(&site.hikers).await.proposals;
    let hugo = hikers[1].open(plan).await.shows(200, "Who casts our vote");
    save_page(hugo, "who-casts-our-vote");
    let form = format!(
        "agree{}",
        between(&hugo.html, "name=\"form\" value=\"agree", "\"")
    );
    let answers = [("our-representative", "3"), ("coop-voter", voter)];
    site.club
        .while_polling(hugo.send(&form, &answers))
        .await
        .shows(200, "will cast our vote");
    site.club.while_polling(hugo.sign()).await;
    Box::pin(change_rules(site, valley, hikers)).await;
    assert_eq!(site.view(&site.hikers).await.proposals, before + 1);
    assert_eq!(valley.coops().await[1], "Hikers group");
    valley
        .propose(site, "propose/statement", &[("title", "Hold a fair")])
        .await;
    site.wait(1).await;
}

#[tokio::test]
async fn a_representative_casts_the_vote_alone_and_the_picture_has_the_delegates() {
    let (site, mut valley, mut hikers, _) = Valley::founded().await;
    let [page, fair] = ["federation", "proposals/1"].map(|page| valley.at(page));
    let plan = offer_to_hikers(&site, &valley, &mut hikers[0]).await;
    Box::pin(join(
        &site,
        &mut valley,
        &mut hikers,
        &plan,
        "representative",
    ))
    .await;
    hikers[0]
        .open(&page)
        .await
        .shows(200, "Your vote is cast by");
    Box::pin(site.decide(&valley.address, &mut valley.delegates[..1], "yes")).await;
    Box::pin(site.decide(&site.hikers, &mut hikers[..2], "yes")).await;
    assert!(!has_passed(&site, &valley.address).await);

    let reader = hikers[0].open(&fair).await.lacks("who vote directly");
    save_page(reader, "federation-picture");
    assert!(
        card(reader, "Bakery").contains("vote: yes"),
        "{}",
        card(reader, "Bakery")
    );
    assert!(card(reader, "Mill").contains("voted yet"));
    Box::pin(site.decide(&site.hikers, &mut hikers[2..], "yes")).await;
    assert!(has_passed(&site, &valley.address).await);
}

#[tokio::test]
async fn a_board_casts_the_vote_if_the_coop_has_one() {
    let (site, mut valley, mut hikers, _) = Valley::founded().await;
    let plan = offer_to_hikers(&site, &valley, &mut hikers[0]).await;
    hikers[1]
        .open(&plan)
        .await
        .shows(200, "Our representative")
        .lacks("Our board");
    let id = plan.rsplit('/').next().unwrap();
    let route = format!(
        "/api/v1{}",
        at(&site.hikers, &format!("ventures/{id}/proposal"))
    );
    assert_refused(
        &hikers[1],
        &route,
        json!({ "voter": "board" }),
        "voter-unavailable",
    )
    .await;

    let rules = format!("/api/v1{}", at(&site.hikers, "rules/proposal"));
    let mut board = folkmoot_presets::officers::office("board");
    board.places = 2;
    let edits = json!({ "edits": [{ "role": { "role": board } }] });
    let (_, prepared) = hikers[0].api_post(&rules, &edits).await;
    let act = json!({ "act": { "propose": { "proposal": prepared["proposal"] } } });
    let orders = format!("/api/v1{}", at(&site.hikers, "prepare"));
    sign_prepared(&site, &hikers[0], &orders, act).await;
    Box::pin(change_rules(&site, &mut valley, &mut hikers)).await;
    for seat in ["1", "2"] {
        let director = [("title", "A director"), ("seat", seat), ("role", "board")];
        site.act(
            &mut hikers[0],
            &at(&site.hikers, "propose/appoint"),
            "review",
            &director,
        )
        .await;
        Box::pin(site.decide(&site.hikers, &mut hikers, "yes")).await;
    }
    Box::pin(join(&site, &mut valley, &mut hikers, &plan, "board")).await;
    Box::pin(site.decide(&valley.address, &mut valley.delegates[..1], "yes")).await;
    let vote = Box::pin(site.decide(&site.hikers, &mut hikers[..1], "yes")).await;
    hikers[2].open(&vote).await.lacks("id=\"form-vote\"");
    Box::pin(site.decide(&site.hikers, &mut hikers[1..2], "yes")).await;
    assert!(has_passed(&site, &valley.address).await);
}

/// The delegates make the federation decide its everyday business by consensus.
async fn adopt_consensus(site: &Venture, valley: &mut Valley) {
    let period = Seconds::days(14);
    let fallback = Fallback::Rule {
        rule: Rule::two_thirds(),
        period,
    };
    let round = Round {
        resolving: Some(Resolving { period, fallback }),
        ..Round::new(Rule::consensus(), period)
    };
    let edits = json!({ "edits": [{ "procedure": { "name": "ordinary", "round": round } }] });
    let (_, built) = valley
        .cora
        .api_post(&valley.api("rules/proposal"), &edits)
        .await;
    let act = json!({ "act": { "propose": { "proposal": built["proposal"] } } });
    sign_prepared(site, &valley.cora, &valley.api("prepare"), act).await;
    valley.agree(site, 0).await;
    site.wait(15 * DAY).await;
    assert!(has_passed(site, &valley.address).await);
}

#[tokio::test]
async fn a_coop_that_votes_in_its_own_group_withdraws_its_block() {
    const TASK: &str = "block in Valley Federation is still open";
    let (site, mut valley, mut hikers, _) = Valley::founded().await;
    Box::pin(adopt_consensus(&site, &mut valley)).await;
    let plan = offer_to_hikers(&site, &valley, &mut hikers[0]).await;
    Box::pin(site.agree(&mut hikers[1], &plan)).await;
    Box::pin(site.decide(&site.hikers, &mut hikers, "yes")).await;
    valley
        .propose(&site, "propose/statement", &[("title", "Hold a fair")])
        .await;
    let fair = Box::pin(site.decide(&valley.address, &mut valley.delegates[..2], "yes")).await;
    let own_vote = Box::pin(site.decide(&site.hikers, &mut hikers, "no")).await;
    site.wait(1).await;
    assert!(!has_passed(&site, &valley.address).await);
    valley.delegates[0]
        .open(&fair)
        .await
        .lacks("withdraw-objection");

    let hugo = &mut hikers[1];
    hugo.open("/").await.shows(200, TASK);
    hugo.open(&own_vote).await.shows(200, "withdraw-objection");
    hugo.open(&fair).await.shows(200, "withdraw-objection");
    save_page(hugo, "blocked");
    let form = hugo.link("s block");
    save_page(hugo.open(&form).await, "withdraw-block");
    site.act(hugo, &form, "review", &[("proposal", &fair)])
        .await;
    hugo.open("/").await.lacks(TASK);
    Box::pin(site.decide(&site.hikers, &mut hikers, "yes")).await;
    site.wait(1).await;
    assert!(has_passed(&site, &valley.address).await);
    hikers[0]
        .open(&fair)
        .await
        .shows(200, "Hold a fair")
        .lacks("withdraw-objection");
    save_page(&hikers[0], "block-withdrawn");
}
