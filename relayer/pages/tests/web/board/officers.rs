//! Recalling a director, filling the vacancy, and appointing an officer.

use harness::venture::at;

use super::{BOARD_DECIDES, LUIS, MAYA, MEMBERS_DECIDE, PRIYA, Shop, TOM, WES};

#[tokio::test]
async fn a_recall_stops_open_decisions_and_the_board_fills_the_vacancy_with_somebody_else() {
    let mut shop = Shop::open().await;
    shop.request_payment("A farewell dinner", "200").await;
    let dinner = shop.sign(PRIYA).await;
    shop.page(WES, "seats/2")
        .await
        .shows(200, "Recall from the role of board");
    shop.review(WES, "propose/release?role=board&seat=2", &[])
        .await
        .shows(200, "recall a founding officer")
        .lacks("Ask the board");
    shop.sign(WES).await;
    shop.vote("yes").await;
    assert_eq!(shop.holders("board").await, [1, 3]);
    shop.page(PRIYA, &dinner)
        .await
        .shows(200, "can no longer take effect");
    shop.page(LUIS, &dinner).await.lacks("form-vote");
    assert_eq!(
        shop.get("offices").await["offices"][0]["left"]["money"]["amount"],
        "30000"
    );

    shop.page(MAYA, "roles")
        .await
        .shows(200, "Fill the vacancy");
    let fill = "propose/appoint?role=board";
    shop.review(MAYA, fill, &[("seat", "Luis")])
        .await
        .shows(200, MEMBERS_DECIDE)
        .shows(200, "recalled");
    shop.review(MAYA, fill, &[("seat", "Wes")])
        .await
        .shows(200, BOARD_DECIDES);
    shop.sign(MAYA).await;
    shop.vote("yes").await;
    assert_eq!(shop.holders("board").await, [1, 3, 5]);

    // The members didn't choose Wes, so he and Maya can't decide alone.
    let resign = at(&shop.group, "do/resign");
    shop.site
        .act(
            &mut shop.members[TOM],
            &resign,
            "review",
            &[("role", "board")],
        )
        .await;
    shop.site.wait(1).await;
    shop.page(PRIYA, "roles")
        .await
        .shows(200, "They have filled 1 of 3");
    shop.request_payment("Stamps", "5")
        .await
        .shows(200, MEMBERS_DECIDE)
        .shows(200, "They have filled 1 of 3");
}

#[tokio::test]
async fn the_board_appoints_only_the_officers_that_its_rule_names() {
    let mut shop = Shop::open().await;
    shop.review(MAYA, "propose/appoint?role=chair&seat=4", &[])
        .await
        .shows(200, MEMBERS_DECIDE);
    shop.review(MAYA, "propose/appoint?role=secretary&seat=4", &[])
        .await
        .shows(200, BOARD_DECIDES);
    shop.sign(MAYA).await;
    shop.vote("yes").await;
    assert_eq!(shop.holders("secretary").await, [4]);
}

#[tokio::test]
async fn the_treasurer_is_warned_if_a_director_approved_her_own_payment() {
    let mut shop = Shop::open().await;
    for (payee, amount) in [(PRIYA, "20"), (MAYA, "30")] {
        let answers = [("title", "Paint"), ("amount", amount)];
        shop.review(payee, "payments/new", &answers).await;
        shop.sign(payee).await;
        shop.vote("yes").await;
    }
    let to_pay = shop.get("books").await["to_pay"].take();
    assert!(to_pay[0]["warning"].is_null(), "{to_pay}");
    assert!(
        to_pay[1]["warning"]
            .to_string()
            .contains("also voted to approve it"),
        "{to_pay}"
    );
}
