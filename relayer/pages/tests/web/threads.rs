//! Talking without a proposal: threads, announcements, polls for a date and shared documents.

use std::sync::atomic::Ordering;

use harness::browser::upload;
use harness::venture::{BARBECUE, Venture, at};
use serde_json::json;
use sha2::{Digest, Sha256};

use super::coop::Coop;
use super::transfer::{IMPORT, new_host};
use super::{Browser, DAY, between, ethereum};

const KAYAK: [(&str, &str); 2] = [("title", "A <kayak>?"), ("text", "The lake is **close**")];
const WITHOUT_ERASED: (&str, &str) = ("button", "import-anyway");
const DATES: [(&str, &str); 5] = [
    ("poll-question", "Annual meeting"),
    ("date-1", "2026-06-09T19:00"),
    ("date-2", "2026-06-02T19:00"),
    ("date-4", "2026-06-16T19:00"),
    ("period", "7"),
];

async fn erase(coop: &Coop, member: &mut Browser, seat: u32) {
    let form = format!("erase-data{}-{seat}", coop.group);
    member.open("/my-data").await.send(&form, &[]).await;
    member.shows(200, "has been erased");
}

/// Moves the group to another host, and returns the keeper of its register there.
async fn moved(coop: &mut Coop) -> (super::Relay, Browser) {
    let download = coop.at("move?download=archive");
    let archive = coop.eve.open(&download).await.html.clone();
    let (relay, mut eve) = new_host(coop, &ethereum("Eve").address()).await;
    upload(&mut eve, &[IMPORT[0], WITHOUT_ERASED], &archive)
        .await
        .shows(200, "have been imported");
    (relay, eve)
}

#[tokio::test]
async fn a_thread_is_answered_found_proposed_moved_and_erased() {
    let (mut coop, [mut ada, mut bo, _]) = Coop::with_members("members").await;
    ada.open(&coop.at("threads/new")).await;
    ada.send("thread", &[("title", ""), KAYAK[1]])
        .await
        .shows(422, "The lake is");
    ada.send("thread", &KAYAK)
        .await
        .shows(200, "A &#60;kayak&#62;?");
    let thread = ada.shows(200, "<strong>close</strong>").path.clone();
    let id = thread.rsplit('/').next().unwrap();
    bo.open("/").await.shows(200, "New discussion: ");
    bo.open(&thread)
        .await
        .send("post", &[("words", "Two paddles, please")])
        .await;
    bo.attach("price.txt", "400").await.shows(200, "price.txt");
    bo.send("delete-thread", &[])
        .await
        .shows(403, "Only the author");
    bo.open(&coop.at("talk")).await.shows(200, "2 replies");
    bo.open("/search?search=lake+kayak")
        .await
        .shows(200, &thread);
    ada.open("/").await.shows(200, "Two paddles");
    let mut stranger = coop.club.member("Mallory").await;
    assert_eq!(stranger.open(&thread).await.status, 403);
    assert_eq!(stranger.api_get(&coop.api("threads")).await.0, 403);

    let form = format!("propose/statement?thread={id}");
    bo.open(&coop.at(&form))
        .await
        .shows(200, "The lake is **close**");
    bo.send("review", &[("title", "Never signed")]).await;
    coop.act(&mut bo, &form, "review", &[("title", "Buy a kayak")])
        .await;
    let namesake = [("title", "Never signed")];
    coop.act(&mut ada, "propose/statement", "review", &namesake)
        .await;
    ada.open(&thread)
        .await
        .shows(200, "Buy a kayak")
        .lacks("Never signed");
    ada.open(&coop.at("proposals/1"))
        .await
        .shows(200, &format!("href=\"{thread}\""));
    let (_, view) = ada.api_get(&format!("/api/v1{thread}")).await;
    assert_eq!(view["proposals"], json!([1]), "{view}");
    bo.open(&coop.at(&format!("propose/spend?thread={id}")))
        .await;
    bo.shows(200, "value=\"A &#60;kayak&#62;?\"");

    bo.open(&coop.at(&format!("propose/rule?thread={id}")))
        .await;
    bo.shows(200, &format!("rule?thread={id}\" method=\"post\" hidden"));

    let (_relay, mut eve) = moved(&mut coop).await;
    eve.open(&coop.at("proposals/1")).await;
    let new_id = between(&eve.html, "/threads/", "\"").to_owned();
    assert_ne!(new_id, id);
    eve.open(&coop.at(&format!("threads/{new_id}"))).await;
    eve.shows(200, "Two paddles")
        .shows(200, "Buy a kayak")
        .lacks("Never signed");

    ada.open("/my-words?format=json")
        .await
        .shows(200, "The lake is");
    erase(&coop, &mut ada, 2).await;
    bo.open(&thread)
        .await
        .shows(200, "Two paddles")
        .lacks("The lake");
    bo.open("/search?search=lake").await.lacks(&thread);
}

#[tokio::test]
async fn an_announcement_is_mailed_whole_and_once_and_a_member_makes_three_a_day() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    coop.club.mail().await;
    coop.club.waits(std::time::Duration::from_secs(DAY)).await;
    let fields = [
        ("title", "Closed on Monday"),
        ("text", "The floor is being painted"),
    ];
    coop.club.mailbox.is_down.store(true, Ordering::SeqCst);
    ada.open(&coop.at("threads/announce"))
        .await
        .send("announcement", &fields)
        .await;
    ada.shows(200, "announcement");
    assert!(coop.club.mail().await.is_empty());
    coop.club.mailbox.is_down.store(false, Ordering::SeqCst);
    let mut mails = coop.club.mail_after(5).await;
    mails.retain(|mail| mail.contains("Closed on Monday"));
    let mut recipients: Vec<_> = mails
        .iter()
        .map(|mail| between(mail, "To: ", "@"))
        .collect();
    recipients.sort_unstable();
    assert_eq!(recipients, ["bo", "cy"], "{mails:?}");
    for text in [
        "Subject: Corner Shop: Closed on Monday",
        "Ada Quill wrote",
        "being painted",
    ] {
        assert!(mails[0].contains(text), "{text}: {}", mails[0]);
    }
    assert_eq!(coop.club.mail().await, [""; 0]);

    for (title, status) in [
        ("Second", 200),
        ("Third", 200),
        ("Third", 200),
        ("Fourth", 429),
    ] {
        let body = json!({ "title": title, "is_announcement": true });
        let (found, answer) = ada.api_post(&coop.api("threads"), &body).await;
        assert_eq!(found, status, "{answer}");
    }
    let long = json!({ "title": "Long", "text": "x".repeat(8_001) });
    let (status, problem) = ada.api_post(&coop.api("threads"), &long).await;
    assert!(
        status == 400 && problem.to_string().contains("8001"),
        "{problem}"
    );
}

#[tokio::test]
async fn a_poll_for_a_date_takes_several_choices_and_names_members_until_they_are_erased() {
    let (coop, [mut ada, mut bo, mut cy]) = Coop::with_members("members").await;
    ada.open(&coop.at("polls/dates")).await;
    let repeated = [&DATES[..], &[("date-3", DATES[1].1)]].concat();
    ada.send("poll", &repeated)
        .await
        .shows(422, "already suggested");
    let poll = ada
        .send("poll", &DATES)
        .await
        .shows(200, "2 June")
        .path
        .clone();
    let api = format!("/api/v1{poll}");
    ada.send("answer", &[("dates-0", "on"), ("dates-2", "on")])
        .await;
    ada.shows(200, "You can make 2 of these");
    cy.open(&poll).await.send("answer", &[]).await;
    cy.shows(200, "make any of the dates: Cy Núñez");
    let dates = format!("{api}/dates");
    assert_eq!(bo.api_post(&dates, &json!({ "choices": [3] })).await.0, 400);
    let (_, result) = bo.api_post(&dates, &json!({ "choices": [2, 1] })).await;
    let choices = result["choices"].as_array().unwrap().iter();
    let names: Vec<_> = choices.map(|choice| &choice["names"]).collect();
    assert_eq!(
        json!(names),
        json!([["Ada Quill"], ["Bo Marsh"], ["Ada Quill", "Bo Marsh"]])
    );
    assert_eq!(result["own_dates"], json!([1, 2]));
    bo.open("/my-words?format=json").await;
    bo.shows(200, "2026-06-09 19:00:00 UTC, 2026-06-16 19:00:00 UTC");

    let plain = json!({ "question": "Where?", "choices": ["Hall", "Park"], "days": 1 });
    let (_, plain) = ada.api_post(&coop.api("polls"), &plain).await;
    let dates = coop.api(&format!("polls/{}/dates", plain["id"]));
    assert_eq!(
        bo.api_post(&dates, &json!({ "choices": [0, 1] })).await.0,
        400
    );
    let (_, plain) = bo.api_post(&dates, &json!({ "choices": [1] })).await;
    assert_eq!(
        plain["choices"][1],
        json!({ "label": "Park", "answers": 1 })
    );

    ada.send("close-poll", &[]).await;
    erase(&coop, &mut bo, 3).await;
    ada.open(&poll)
        .await
        .shows(200, "Ada Quill, 1 more")
        .lacks("Bo Marsh");
    let (_, result) = ada.api_get(&api).await;
    assert_eq!(result["choices"][2]["answers"], 2, "{result}");
}

#[tokio::test]
async fn an_uploaded_document_is_adopted_by_its_hash_and_then_belongs_to_the_group() {
    const TEXT: &str = "Members wash their own cups";
    let (mut coop, mut members) = Coop::with_members("members").await;
    let hash = hex::encode(Sha256::digest(TEXT));
    let [ada, bo, _] = &mut members;
    bo.open(&coop.at("documents")).await;
    for number in 1..=6 {
        bo.attach(
            &format!("notes {number}.txt"),
            &format!("Draft number {number}"),
        )
        .await;
    }
    bo.shows(200, "notes 6.txt");
    let adopt = between(&bo.html, "/propose/document?upload=", "\"").to_owned();
    bo.open(&coop.at(&format!("propose/document?upload={adopt}")))
        .await;
    bo.shows(200, "value=\"notes 6\"").lacks("Checksum");

    let fields = [
        ("form", "review"),
        ("title", "Kitchen rules"),
        ("document", "Kitchen"),
    ];
    ada.open(&coop.at("propose/document")).await;
    upload(ada, &fields, "").await.shows(422, "");
    upload(ada, &fields, TEXT).await;
    coop.club.while_polling(ada.sign()).await;
    let path = coop.at(&format!("documents/{hash}"));
    bo.open(&coop.at("proposals/1")).await.shows(200, &path);
    bo.open(&path).await.shows(200, TEXT);
    assert_eq!(
        coop.club.member("Mallory").await.open(&path).await.status,
        403
    );
    let (_, listed) = ada.api_get(&coop.api("shared-documents")).await;
    assert_eq!(listed["items"][0]["sha256"], hash, "{listed}");
    let delete = coop.api(&format!(
        "shared-documents/{}/delete",
        listed["items"][0]["id"]
    ));
    assert_eq!(ada.api_post(&delete, &json!({})).await.0, 409);

    coop.passes(&mut members, "").await;
    let [ada, bo, _] = &mut members;
    erase(&coop, ada, 2).await;
    erase(&coop, bo, 3).await;
    assert!(!coop.club.stores("Draft number").await);
    let (_relay, mut eve) = moved(&mut coop).await;
    eve.open(&coop.at("about"))
        .await
        .shows(200, &format!("href=\"{path}\""));
    eve.open(&coop.at("documents"))
        .await
        .shows(200, ">adopted<")
        .lacks("notes ");
    eve.open(&path).await.shows(200, TEXT);
}

#[tokio::test]
async fn partners_members_talk_find_a_date_and_share_a_document_in_their_joint_group() {
    let (site, [mut hana, ..], [_, mut sue, _]) = Venture::running().await;
    let page = |name: &str| at(&site.venture, name);
    sue.open(&page("threads/announce"))
        .await
        .shows(200, "Hikers and Swimmers");
    let thread = sue.send("announcement", &KAYAK).await.path.clone();
    hana.open("/").await.shows(200, "Announcement: ");
    hana.open(&thread).await.shows(200, "Sue (Swimmers)");
    let replies = format!("/api/v1{thread}/comments");
    assert_eq!(
        hana.api_post(&replies, &json!({ "text": "Or a grill" }))
            .await
            .0,
        200
    );
    let (_, listed) = sue.api_get(&replies).await;
    assert_eq!(listed["comments"][0]["author_group"], "Hikers", "{listed}");
    let form = format!("statement?thread={}", thread.rsplit('/').next().unwrap());
    let joint = site
        .submit(&mut hana, &site.venture, &form, &BARBECUE)
        .await;
    sue.open(&thread).await.shows(200, &joint);

    let poll = hana
        .open(&page("polls/dates"))
        .await
        .send("poll", &DATES)
        .await
        .path
        .clone();
    hana.send("answer", &[("dates-1", "on")]).await;
    sue.open(&poll)
        .await
        .send("answer", &[("dates-1", "on")])
        .await;
    sue.open(&format!("{poll}?table=availability&format=csv"))
        .await;
    sue.shows(200, "Hana (Hikers)").shows(200, "Sue (Swimmers)");

    let file = json!({ "name": "menu.txt", "content": "TGVla3M=" });
    let documents = format!("/api/v1{}", page("shared-documents"));
    let (_, shared) = sue.api_post(&documents, &file).await;
    assert_eq!(
        hana.api_get(&format!("{documents}/{}", shared["id"]))
            .await
            .1,
        file
    );
    let stranger = site.signed_in("Zed").await;
    assert_eq!(stranger.api_post(&documents, &file).await.0, 403);
}
