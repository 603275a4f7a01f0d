//! A title alone links nothing to a proposal.

use super::books_steps::Books;

#[tokio::test]
async fn a_draft_stays_listed_until_its_own_content_is_proposed() {
    let Books {
        coop,
        members: [mut ada, mut bo, _],
    } = Books::new().await;
    let overview = format!("/groups/{}", coop.group);
    let fields = [
        ("title", "Opening hours"),
        ("text", "Open on Sundays"),
        ("button", "draft"),
    ];
    ada.open(&coop.at("propose/statement")).await;
    let draft = ada
        .send("review", &fields)
        .await
        .shows(200, "Open on Sundays")
        .path
        .clone();

    coop.act(
        &mut bo,
        "propose/statement",
        "review",
        &[("title", "Opening hours"), ("text", "Close on Mondays")],
    )
    .await;
    bo.open(&overview).await.shows(200, &draft);
    coop.act(&mut ada, "propose/statement", "review", &fields[..2])
        .await;
    bo.open(&overview).await.lacks(&draft);
}
