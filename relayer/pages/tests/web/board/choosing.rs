//! Whether a proposal goes to the board or to the members, and under which rule.

use folkmoot_rules::Rule;
use harness::venture::at;
use harness::venture::books::PAY;
use serde_json::json;

use super::{
    BOARD_DECIDES, LUIS, MEMBERS_DECIDE, PRIYA, Shop, TOM, WES, press, recipients, send_filled_in,
};
use crate::DAY;
use crate::remote_steps::save_page;

#[tokio::test]
async fn the_board_pays_within_its_limits_and_members_see_what_is_left() {
    let mut shop = Shop::open().await;
    shop.site.club.mail().await;
    shop.request_payment("Repair the door", "180")
        .await
        .shows(200, BOARD_DECIDES)
        .shows(200, "Luis Ortega");
    let door = shop.sign(PRIYA).await;
    let mails = shop.site.club.mail().await;
    assert_eq!(recipients(&mails, ": vote on"), "luis tom");
    shop.page(WES, &door)
        .await
        .shows(200, "Only the board can vote")
        .lacks("form-vote");
    shop.page(LUIS, &door).await.shows(200, "form-vote");

    // The open proposal counts, so that the board isn't asked for a payment that would fail.
    shop.request_payment("Paint", "150")
        .await
        .shows(200, MEMBERS_DECIDE)
        .shows(200, "only $120");
    shop.vote("yes").await;
    let decision = shop.get(&door).await;
    assert_eq!(
        [&decision["status"], &decision["office"]],
        ["executed", "board"]
    );
    shop.page(WES, &format!("{door}/record"))
        .await
        .shows(200, "Who decides")
        .lacks("Kim Ode");
    shop.home(TOM).await.shows(200, PAY);
    shop.page(WES, "board")
        .await
        .shows(200, "Repair the door")
        .shows(200, "$120");
    shop.page(WES, "treasury")
        .await
        .shows(200, "Payments that the board can approve");
    assert_eq!(
        shop.get("offices").await["offices"][0]["left"]["money"]["amount"],
        "12000"
    );
    let news = shop.site.club.news_for("Wes").await;
    assert!(news.contains("vote of the board on"), "{news}");

    shop.site.wait(30 * DAY).await;
    shop.request_payment("Paint", "150")
        .await
        .shows(200, BOARD_DECIDES);
    let priya = shop.request_payment("A cooler", "200.01").await;
    priya.shows(200, "at most $200").lacks("Ask the board");
    priya
        .send("decider0", &[("decided-by", "rule:board")])
        .await
        .shows(409, "A cooler");
    let cooler = shop.sign(PRIYA).await;
    assert_eq!(shop.get(&cooler).await["electorate"]["seats"], 6);
}

#[tokio::test]
pub(crate) async fn the_board_repays_a_share() {
    let mut shop = Shop::open().await;
    shop.enter_shares().await;
    let account = shop.page(TOM, "dues/accounts/6").await;
    send_filled_in(account, "repay-capital", &[])
        .await
        .shows(200, BOARD_DECIDES);
    shop.sign(TOM).await;
    shop.vote("yes").await;
    assert_eq!(
        shop.get("books/accounts/6").await["capital"]
            .as_i64()
            .unwrap_or_default(),
        0
    );
    shop.home(TOM).await.shows(200, PAY);
}

#[tokio::test]
async fn a_proposer_can_choose_the_members_or_a_stricter_rule() {
    let mut shop = Shop::open().await;
    let first = shop.request_payment("A new sign", "50").await.path.clone();
    shop.members[WES]
        .open(&first)
        .await
        .send("decider1", &[("decided-by", "members")])
        .await
        .shows(403, "");
    let priya = &mut shop.members[PRIYA];
    press(priya, "Ask the members instead")
        .await
        .shows(200, MEMBERS_DECIDE)
        .shows(200, "Ask the board instead");
    press(priya, "Use the rule")
        .await
        .shows(200, "under the rule “major”")
        .shows(200, "three quarters");
    let sign = shop.sign(PRIYA).await;
    let priya = shop.members[PRIYA].open(&first).await;
    priya.shows(200, "You proposed").lacks("id=\"form-sign\"");
    shop.page(WES, &sign)
        .await
        .shows(200, "A new sign")
        .shows(200, "Hinge Ltd")
        .shows(200, "under the rule “major”");
    assert_eq!(
        shop.get(&sign).await["rule"]["threshold"]["threshold"],
        json!(Rule::three_quarters())["threshold"]["threshold"]
    );

    // Four of six would pass under the usual rule.
    shop.site
        .decide(&shop.group, &mut shop.members[..4], "yes")
        .await;
    shop.site
        .decide(&shop.group, &mut shop.members[4..], "no")
        .await;
    assert_eq!(shop.get(&sign).await["status"], "rejected");
}

#[tokio::test]
async fn a_motion_goes_to_the_members_and_can_take_a_stricter_rule() {
    let mut shop = Shop::open().await;
    let meeting = json!({ "title": "Annual meeting", "at": shop.site.club.world.now().await + 30 * DAY, "minutes": 120, "place": "Mill Hall" });
    let path = format!("/api/v1{}", at(&shop.group, "meetings"));
    let (status, answer) = shop.members[LUIS].api_post(&path, &meeting).await;
    assert_eq!(status, 200, "{answer}");
    let answers = [("title", "Open on Sundays"), ("meeting", "Annual meeting")];
    let priya = shop.review(PRIYA, "propose/statement", &answers).await;
    priya.shows(200, MEMBERS_DECIDE).lacks("Ask the board");
    press(priya, "Use the rule").await;
    let motion = shop.sign(PRIYA).await;
    shop.page(WES, &motion)
        .await
        .shows(200, "Annual meeting")
        .shows(200, "under the rule “major”")
        .lacks("form-vote");
}

#[tokio::test]
async fn a_program_gets_its_own_message_back_with_the_choices() {
    let shop = Shop::open().await;
    let post = async |route: &str, body| {
        let path = format!("/api/v1{}", at(&shop.group, route));
        let (status, answer) = shop.members[PRIYA].api_post(&path, &body).await;
        assert_eq!(status, 200, "{answer}");
        answer
    };
    let payment = |amount: u64| json!({ "payee": "me", "amount": amount, "description": "Stamps" });
    let small = post("books/payments", payment(500)).await;
    let deciders = &small["deciders"];
    assert_eq!(
        [&deciders[0]["office"], &deciders[2]["rule"]],
        ["board", "major"]
    );
    assert_eq!(deciders[1], json!({ "act": small["act"] }));
    let expected = json!({ "proposal": small["act"]["propose"]["proposal"], "rule": "board" });
    assert_eq!(deciders[0]["act"]["propose_under"], expected);

    let large = post("books/payments", payment(50_000)).await;
    assert_eq!(large["deciders"][0]["act"], large["act"]);
    assert!(
        large["why_members_decide"]
            .as_str()
            .unwrap()
            .contains("at most $200")
    );

    let stranger = shop.site.signed_in("Sam").await;
    let offices = format!("/api/v1{}", at(&shop.group, "offices"));
    assert_eq!(stranger.api_get(&offices).await.0, 403);
}

#[tokio::test]
async fn the_proposer_of_a_statement_chooses_who_decides_if_there_is_a_stricter_rule() {
    let mut shop = Shop::open().await;
    let title = ("title", "Merge with the mill");
    let priya = shop.page(PRIYA, "propose/statement").await;
    priya
        .shows(200, "name=\"who-decides\" value=\"members\" required")
        .lacks("required checked");
    save_page(priya, "who-decides");
    // A script that makes no choice gets the members.
    priya
        .send("review", &[title])
        .await
        .shows(200, MEMBERS_DECIDE)
        .shows(200, "Ask the board instead");
    for (choice, expected) in [
        ("The board", BOARD_DECIDES),
        ("usual rule", "The members decide this."),
        ("major", "decide this under the rule “major”"),
    ] {
        shop.review(
            PRIYA,
            "propose/statement",
            &[title, ("who-decides", choice)],
        )
        .await
        .shows(200, expected);
    }
}
