//! Rotating roles in an association whose members join by invitation.

use harness::venture::books::follow;

use super::coop::{Coop, corner_shop};
use super::{Browser, DAY, between};

const START: &str = "Start my turn";

/// Returns the association with Eve, Ada, Bo and Cy, who all get mail.
async fn association() -> (Coop, [Browser; 4]) {
    let rotating = [
        ("preset", "association"),
        ("budget", ""),
        ("rotation", "yes"),
    ];
    let answers = corner_shop("members").without_officers().with(&rotating);
    let mut coop = Coop::from_answers(&answers).await;
    let mut members = vec![coop.club.member("Eve").await];
    let links = coop.mail_invitations(1, &[], 3).await;

    // The founder is alone, and is offered one role.
    let roles = members[0].open(&coop.at("roles")).await;
    assert_eq!(roles.html.matches(START).count(), 1, "{}", roles.html);
    roles
        .shows(200, "once more members have joined")
        .lacks("Pass the role");

    for (link, name) in links.iter().zip(["Ada", "Bo", "Cy"]) {
        members.push(coop.join(link, name).await);
    }
    coop.club.mails(3).await;
    coop.club.subscribe("Eve", "eve@example.org").await;
    coop.wait(1).await;
    (coop, members.try_into().ok().unwrap())
}

/// Returns the recipients of the mails that have a text, in alphabetical order.
fn recipients(mails: &[String], text: &str) -> String {
    let matching = mails.iter().filter(|mail| mail.contains(text));
    let mut names: Vec<_> = matching.map(|mail| between(mail, "To: ", "@")).collect();
    names.sort_unstable();
    names.join(" ")
}

async fn start_turn(coop: &Coop, member: &mut Browser, role: &str) {
    let task = format!("Your turn as {role} has come");
    let path = coop.at(&format!("do/start-turn?role={role}"));
    follow(member, &task).await.shows(200, &path);
    member.open(&path).await;
    coop.club
        .while_polling(member.send("call", &[("role", role)]))
        .await
        .shows(200, "Resign from the role");
    member.open("/").await.lacks(&task);
}

#[tokio::test]
async fn roles_start_with_different_members_and_each_successor_is_notified() {
    let (coop, [mut eve, mut ada, mut bo, mut cy]) = association().await;
    let mails = coop.club.mail().await;
    for (role, name) in [("chair", "eve"), ("secretary", "ada"), ("treasurer", "bo")] {
        let task = format!("Your turn as {role} has come");
        assert_eq!(recipients(&mails, &task), name, "{mails:?}");
    }
    cy.open(&coop.at("do/start-turn"))
        .await
        .send("call", &[("role", "chair")])
        .await
        .shows(422, "");
    start_turn(&coop, &mut bo, "treasurer").await;
    start_turn(&coop, &mut ada, "secretary").await;
    start_turn(&coop, &mut eve, "chair").await;

    // Cy is the only member without a role.
    coop.wait(83 * DAY).await;
    assert_eq!(coop.club.mail().await, [""; 0]);
    coop.wait(2 * DAY).await;
    let mails = coop.club.mail().await;
    assert_eq!(recipients(&mails, "Your turn as chair begins on"), "cy");
    assert_eq!(recipients(&mails, "your term as"), "eve");
    assert_eq!(recipients(&mails, "is next in turn"), "ada bo");
    cy.open("/")
        .await
        .shows(200, "Your turn as chair begins on");

    coop.wait(7 * DAY).await;
    let mails = coop.club.mail().await;
    assert_eq!(recipients(&mails, "Your turn as chair has come"), "cy");
    assert_eq!(mails.len(), 1, "{mails:?}");
    coop.wait(3 * DAY).await;
    let mails = coop.club.mail_by_morning().await;
    assert_eq!(recipients(&mails, "is no longer chair"), "ada bo eve");

    let pass = "do/pass-turn?role=chair";
    cy.open(&coop.at("roles")).await.shows(200, pass);
    coop.act(&mut cy, pass, "review", &[("role", "chair")])
        .await;
    cy.open("/").await.lacks("Your turn");
    let mails = coop.club.mail().await;
    assert_eq!(recipients(&mails, "Your turn as chair has come"), "eve");
    start_turn(&coop, &mut eve, "chair").await;
    ada.open("/").await.lacks("is no longer chair");

    coop.act(&mut bo, "do/resign", "review", &[("role", "treasurer")])
        .await;
    let mails = coop.club.mail().await;
    assert_eq!(recipients(&mails, "Your turn as treasurer has come"), "cy");
    coop.wait(3 * DAY).await;
    let mails = coop.club.mail_by_morning().await;
    assert_eq!(recipients(&mails, "is no longer treasurer"), "ada bo eve");
}

#[tokio::test]
async fn an_unanswered_turn_moves_on_and_the_next_member_is_notified() {
    let (coop, [mut eve, mut ada, mut bo, mut cy]) = association().await;
    let task = "Your turn as treasurer has come";
    start_turn(&coop, &mut eve, "chair").await;
    start_turn(&coop, &mut ada, "secretary").await;
    coop.wait(13 * DAY).await;
    assert_eq!(recipients(&coop.club.mail().await, task), "bo");

    coop.wait(2 * DAY).await;
    assert_eq!(recipients(&coop.club.mail().await, task), "cy");
    bo.open("/").await.lacks(task);
    start_turn(&coop, &mut cy, "treasurer").await;
}
