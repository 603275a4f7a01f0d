//! A task is under **To do** until it is done or declined, and the next meeting lists the open ones.

use harness::venture::{Venture, at};

use super::committees::committee_of;
use super::coop::Coop;
use super::remote_steps::save_page;
use super::{Browser, DAY, between};

const TO_DO: &str = "Open: Paint the door";
/// Ada gives Cy this task. The chain starts on 1 January 2026.
const DOOR: [(&str, &str); 4] = [
    ("title", "Paint the door"),
    ("task-member", "4"),
    ("task-due", "2026-01-20"),
    ("task-amount", "45.50"),
];

/// Returns the task's page.
async fn give(author: &mut Browser, form: &str, fields: &[(&str, &str)]) -> String {
    author.open(form).await.send("task", fields).await;
    author.shows(200, "id=\"task\"").path.clone()
}

#[tokio::test]
async fn a_task_waits_under_to_do_and_on_the_next_meetings_page_until_it_is_done() {
    let (mut coop, [mut ada, _, mut cy]) = Coop::with_members("members").await;
    coop.club.mail().await;
    let form = coop.at("threads/task");
    ada.open(&coop.at("threads/new")).await.shows(200, &form);
    save_page(ada.open(&form).await, "task-form");
    let task = give(&mut ada, &form, &DOOR).await;
    assert_eq!(give(&mut ada, &form, &DOOR).await, task);
    ada.shows(200, "For Cy Núñez").shows(200, "€45.50");
    ada.open("/").await.lacks(TO_DO);
    let mail = coop.club.mail_for("Cy").await;
    assert!(
        mail.contains("Paint the door") && !mail.contains("45.5"),
        "{mail}"
    );
    save_page(cy.open("/").await.shows(200, TO_DO), "task-home");

    // Other threads leave the home page after two weeks.
    coop.wait(30 * DAY).await;
    coop.club
        .waits(std::time::Duration::from_secs(30 * DAY))
        .await;
    assert!(
        !coop
            .club
            .mail_for("Cy")
            .await
            .contains("Subject: Corner Shop: A task")
    );
    let mut cy = coop.club.member("Cy").await;
    let mut ada = coop.club.member("Ada").await;
    coop.eve = coop.club.member("Eve").await;
    cy.open("/").await.shows(200, TO_DO);
    let talk = coop.at("talk");
    let fields = [("title", "Assembly"), ("when", "2026-03-20T19:30")];
    coop.eve
        .open(&talk)
        .await
        .send_at("meetings", "meeting", &fields)
        .await;
    let meeting = coop.at("meetings/2");
    coop.eve.open(&meeting).await.shows(200, "Open tasks");
    let listed = between(&coop.eve.html, "id=\"open-tasks\"", "</section>");
    assert!(
        listed.contains(&task) && listed.contains("overdue"),
        "{listed}"
    );
    save_page(&coop.eve, "task-meeting");

    save_page(cy.open(&task).await, "task");
    cy.send("end-task", &[("task-note", "It is green now")])
        .await
        .shows(200, "This task is done")
        .lacks("form-end-task");
    cy.open("/").await.lacks(TO_DO);
    ada.open("/").await.shows(200, "It is green now");
    ada.send_to(&task, "end-task", &[("button", "decline-task")])
        .await
        .shows(409, "already");
    coop.eve.open(&meeting).await.lacks("Paint the door");
}

#[tokio::test]
async fn the_amount_only_fills_in_a_request_for_payment() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    let proposals = coop.view().await.proposals;
    give(&mut ada, &coop.at("threads/task"), &DOOR).await;
    assert_eq!(coop.view().await.proposals, proposals);
    let form = coop.at("payments/new");
    let query = between(&ada.html, &form, "\"").replace("&#38;", "&");
    assert!(query.ends_with("payee=member&seat=4"), "{query}");
    ada.open(&format!("{form}{query}"))
        .await
        .shows(200, "value=\"Paint the door\"")
        .shows(200, "value=\"45.5");
}

#[tokio::test]
async fn only_its_member_its_author_or_an_officer_ends_a_task() {
    let (mut coop, [mut ada, _, mut cy]) = Coop::with_members("members").await;
    let form = coop.at("threads/task");
    ada.open(&form).await;
    for (name, value) in [
        ("task-member", "99"),
        ("task-due", "2025-01-01"),
        ("task-amount", "-3"),
    ] {
        let mut fields = DOOR.to_vec();
        fields.retain(|(other, _)| *other != name);
        fields.push((name, value));
        ada.send("task", &fields).await.shows(422, "Paint the door");
    }
    let fields = [("title", "Paint the door"), ("task-member", "2")];
    let task = give(&mut ada, &form, &fields).await;
    ada.lacks("payments/new?thread");
    cy.open(&task).await.lacks("form-end-task");
    cy.send_to(&task, "end-task", &[]).await.shows(403, "");
    ada.open("/").await.shows(200, TO_DO);
    coop.eve
        .open(&task)
        .await
        .send("end-task", &[("button", "decline-task")])
        .await
        .shows(200, "This task is declined");
    ada.open("/").await.lacks(TO_DO);
}

#[tokio::test]
async fn any_member_of_a_subgroup_ends_its_task() {
    let (site, mut hikers, [mut sam, ..]) = Venture::clubs().await;
    let committee = [
        ("name", "Trails"),
        ("committee-2", "on"),
        ("committee-3", "on"),
        ("denom", "books~USD"),
    ];
    site.submit(&mut hikers[0], &site.hikers, "committee", &committee)
        .await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    let trails = committee_of(&site, &site.hikers, &hikers[1]).await;
    let [hana, hugo, hedy] = &mut hikers;
    let form = at(&site.hikers, "threads/task");
    let fields = [("title", "Paint the door"), ("task-subgroup", &trails)];
    hana.open(&form).await;
    for wrong in [&fields[..1], &[fields[0], fields[1], ("task-member", "2")]] {
        hana.send("task", wrong)
            .await
            .shows(422, "either a member or");
    }
    save_page(hana, "task-form-subgroup");
    let task = give(hana, &form, &fields).await;
    hana.shows(200, "For Trails").open("/").await.lacks(TO_DO);
    sam.open(&task).await.shows(403, "").lacks("Paint the door");
    hugo.open("/").await.shows(200, TO_DO);
    hedy.open("/").await.shows(200, TO_DO);
    hedy.open(&task).await.send("end-task", &[]).await;
    hugo.open("/").await.lacks(TO_DO);
}
