//! The steps by which the oversight guide lets people without a vote make proposals.

use super::DAY;
use super::coop::{Coop, corner_shop};
use super::rules_editor::{edit, review};

const LIST: &str = "Name;Email;Office;Standing
Evelyn Oakes;evelyn@example.org;Treasurer, secretary;core
Ada Quill;ada@example.org;;core
Bo Marsh;bo@example.org;Chair;core
Cy Núñez;cy@example.org;;observer";

#[tokio::test]
async fn an_observer_proposes_once_all_members_may_but_has_no_vote() {
    let answers = corner_shop("members").with(&[("members", LIST)]);
    let (mut coop, [ada, bo, mut cy]) = Coop::gathered(answers).await;
    let form = coop.at("propose/statement");
    let idea = [("title", "A bench outside")];
    let before = coop.view().await.proposals;
    cy.send_to(&form, "review", &idea).await;
    assert!(cy.status >= 400, "{}", cy.html);

    let rules = coop.at("propose/rule");
    coop.eve.open(&rules).await;
    edit(
        &mut coop.eve,
        "procedure:ordinary",
        &[("rule-proposers", "all")],
    )
    .await;
    review(&mut coop.eve).await;
    coop.club.while_polling(coop.eve.sign()).await;
    coop.wait(7 * DAY).await;
    let mut voters = [ada, bo, coop.eve.copy_for(&coop.club.relay)];
    coop.passes(&mut voters, "").await;

    coop.act(&mut cy, "propose/statement", "review", &idea)
        .await;
    assert_eq!(coop.view().await.proposals, before + 2);
    let proposal = coop.at(&format!("proposals/{}", before + 2));
    cy.open(&proposal)
        .await
        .shows(200, "A bench outside")
        .lacks("id=\"form-vote\"");
    voters[0]
        .open(&proposal)
        .await
        .shows(200, "id=\"form-vote\"");
}
