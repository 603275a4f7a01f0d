//! Who can learn what from a list of invitations, and its REST routes.

use std::time::Duration;

use harness::club::{NewClub, link_in, mail_invitations};
use serde_json::{Value, json};

use super::coop::{Coop, LIST};
use super::remote_steps::save_page;
use super::{Browser, DAY, between};

/// Returns a list in alphabetical order.
fn alphabetical(count: usize) -> String {
    let rows = (0..count).map(|row| format!("Person {row:03},person{row:03}@example.org\n"));
    rows.collect()
}

fn api(coop: &Coop, route: &str) -> String {
    format!("/api/v1{}", coop.at(route))
}

fn column(page: &Value, field: &str) -> Vec<Value> {
    let items = page["items"].as_array().unwrap();
    items.iter().map(|item| item[field].clone()).collect()
}

/// Gives the lists' records the wholly random salts of an earlier release. Returns false on PostgreSQL.
async fn unmark_lists(coop: &Coop) -> bool {
    if coop.club.config.postgres.is_some() {
        return false;
    }
    let file = coop.club.config.database.with_extension("pages.sqlite");
    let db = sqlx::SqlitePool::connect(file.to_str().unwrap()).await;
    let unmark = "UPDATE private_texts SET salt = '00' || substr(salt, 3) WHERE kind = 'record'";
    sqlx::query(unmark).execute(&db.unwrap()).await.unwrap();
    true
}

#[tokio::test]
async fn places_are_shuffled_and_people_are_shown_by_name_in_parts() {
    let mut coop = Coop::create("names", &alphabetical(60)).await;
    let people = api(&coop, "invitations/1/people");
    let (_, first) = coop.eve.api_get(&people).await;
    let cursor = first["next"].as_str().unwrap();
    let (_, last) = coop.eve.api_get(&format!("{people}?cursor={cursor}")).await;
    assert_eq!(last["next"], Value::Null);
    let names = [column(&first, "name"), column(&last, "name")].concat();
    let sorted = (0..60).map(|row| json!(format!("Person {row:03}")));
    assert_eq!(names, sorted.collect::<Vec<_>>());
    let places = column(&first, "place").into_iter().enumerate();
    let unmoved = places.filter(|(row, place)| *place == json!(row));
    assert!(unmoved.count() < 15);

    let page = coop.at("invitations/1");
    let warning = "numbered in the order of their list";
    coop.eve.open(&page).await;
    assert!(coop.eve.html.len() < 100_000, "{}", coop.eve.html.len());
    coop.eve
        .shows(200, "Person 049")
        .lacks("Person 050")
        .lacks(warning)
        .send("issue", &[("button", "print")])
        .await;
    coop.club.while_polling(coop.eve.sign()).await;
    coop.eve.open(&format!("{page}/print")).await;
    coop.eve.shows(200, "comes in parts").lacks("Person 020");
    assert_eq!(coop.eve.html.matches("<figure class=\"qr\">").count(), 20);
    assert!(coop.eve.html.len() < 100_000, "{}", coop.eve.html.len());
    let link = format!("/join/{}", between(&coop.eve.html, "/join/", "<"));
    let (_, details) = coop.eve.api_get(&api(&coop, "invitations/1")).await;
    assert_eq!(details["counts"]["undelivered"], 40);
    let mut ada = coop.join(&link, "Ada").await;
    coop.eve.open(&format!("{page}/print?slips=20")).await;
    coop.eve.shows(200, "Person 020").lacks("Person 019");
    coop.eve.open(&format!("{page}/print?slips=40")).await;
    coop.eve.shows(200, "Person 059").lacks("Person 039");
    coop.eve.open("/").await.lacks("Send the invitations");

    // Another member sits down at the inviter's computer.
    let cookie = "folkmoot-invitation-seed";
    let seed = coop.eve.cookies[cookie].clone();
    ada.cookies.insert(cookie.to_owned(), seed);
    ada.open(&page).await.lacks("/print");
    ada.open(&format!("{page}/print")).await;
    ada.shows(403, "Only the inviter").lacks("/join/");
    coop.eve.open("/wallet").await.send("forget", &[]).await;
    assert!(coop.eve.cookies.get(cookie).is_none_or(String::is_empty));

    if unmark_lists(&coop).await {
        for path in ["privacy", "invitations", "invitations/1"] {
            ada.open(&coop.at(path)).await.shows(200, warning);
        }
        coop.eve.open(&coop.at("privacy")).await.lacks(warning);
    }
}

#[tokio::test]
async fn a_list_is_editable_by_its_author_and_expires_unless_signed() {
    let (mut coop, [mut ada, mut bo, _]) = Coop::with_vacant_offices("members").await;
    let page = coop.at("invitations");
    let handover = "also takes over the member list";
    let typo = [("members", "Hal Typo,hal@example.org")];
    coop.eve.open(&page).await.send("invite", &typo).await;
    coop.eve.shows(200, "hal@example.org").lacks(handover);
    bo.open(&coop.eve.path).await.lacks("hal@example.org");

    let list = [(
        "members",
        "Ivy Stone,ivy@example.org\nHal Wood,hal@example.net",
    )];
    ada.open(&page).await.send("invite", &list).await;
    ada.shows(200, handover).shows(200, "name=\"members\"");
    let edited = between(&ada.html, "name=\"members\" value=\"", "\"").replace("&#34;", "\"");
    ada.open(&page).await;
    ada.send("invite", &[("members", &edited)]).await;
    ada.shows(200, "ivy@example.org");
    coop.club.while_polling(ada.sign()).await;
    bo.open(&coop.at("proposals/1")).await.shows(200, handover);
    assert!(bo.html.find("Hal Wood").unwrap() < bo.html.find("Ivy Stone").unwrap());

    assert!(coop.club.stores("hal@example.org").await);
    coop.wait(9 * DAY).await;
    coop.club.waits(Duration::from_secs(2 * DAY)).await;
    coop.club.relay.site().unwrap().clean_up().await;
    for (text, is_kept) in [
        ("Hal Typo", false),
        ("hal@example.org", false),
        ("Hal Wood", true),
        ("hal@example.net", true),
    ] {
        assert_eq!(coop.club.stores(text).await, is_kept, "{text}");
    }
}

#[tokio::test]
async fn a_proposal_links_to_a_long_list_instead_of_including_it() {
    let (mut coop, [mut ada, mut bo, _]) = Coop::with_members("members").await;
    let page = coop.at("invitations");
    let list = alphabetical(60);
    ada.open(&page).await;
    ada.send("invite", &[("members", &list)]).await;
    ada.shows(200, "See all 60 names").lacks("Person 0");
    let sign_page = ada.path.clone();
    let hash = between(&ada.html, "name=\"stored-list\" value=\"", "\"").to_owned();
    let names = coop.at(&format!("invitees/{hash}"));
    ada.open(&names).await.shows(200, "Person 000");
    bo.open(&names).await.shows(404, "").lacks("Person 0");

    let edit = [("stored-list", hash.as_str()), ("again", "yes")];
    ada.open(&page).await.send("invite", &edit).await;
    ada.shows(200, "person059@example.org");
    bo.open(&page).await.send("invite", &edit).await;
    bo.lacks("Person 0");

    ada.open(&sign_page).await;
    coop.club.while_polling(ada.sign()).await;
    coop.eve.open(&coop.at("proposals/1")).await;
    coop.eve.shows(200, &names).lacks("Person 0");
    bo.open(&names).await.shows(200, "Person 049");
    bo.lacks("Person 050").lacks("person049@");
    bo.open(&format!("{names}?invitees=50")).await;
    bo.shows(200, "Person 059").lacks("Person 049");
    let mut outsider = coop.club.member("Zed").await;
    outsider.open(&names).await.lacks("Person 0");
}

#[tokio::test]
async fn programs_manage_invitations_and_only_the_inviter_sees_addresses() {
    let list = format!("{LIST}\nDi Park\tdi@example.org");
    let mut coop = Coop::create("members", &list).await;
    let links = coop.mail_invitations(1, &[], 4).await;
    let ada = coop.join(&links[0], "Ada").await;
    coop.join(&links[1], "Bo").await;
    coop.join(&links[2], "Cy").await;
    coop.wait(1).await;
    let eve = &coop.eve;
    let mut stranger = Browser::of(&coop.club.relay, "Mallory").await;
    stranger.sign_in("/my-data").await;

    let (_, batches) = ada.api_get(&api(&coop, "invitations")).await;
    assert_eq!(column(&batches, "joined"), [3]);
    assert_eq!(stranger.api_get(&api(&coop, "invitations")).await.0, 403);
    assert_eq!(ada.api_get(&api(&coop, "invitations/2")).await.0, 404);
    let by_address = api(&coop, "invitations/1/people?search=DI@example.org");
    assert_eq!(ada.api_get(&by_address).await.1["items"], json!([]));
    let (_, everybody) = ada.api_get(&api(&coop, "invitations/1/people")).await;
    assert!(column(&everybody, "email").iter().all(Value::is_null));
    let (_, di) = eve.api_get(&by_address).await;
    assert_eq!(column(&di, "status"), ["sent"]);

    let issue = api(&coop, "invitations/1/links");
    let print = json!({ "action": "print", "place": di["items"][0]["place"] });
    let (status, refused) = ada.api_post(&issue, &print).await;
    assert_eq!(status, 403, "{refused}");
    let (_, printed) = eve.api_post(&issue, &print).await;
    assert_eq!(printed["links"][0]["name"], "Di Park", "{printed}");
    assert_eq!(
        printed["prepared"]["act"]["issue_invitations"]["revision"],
        1
    );
    let revoke_all = json!({ "action": "revoke" });
    assert_eq!(eve.api_post(&issue, &revoke_all).await.0, 400);
    let cancel = api(&coop, "invitations/1/cancel");
    let (_, proposed) = ada.api_post(&cancel, &json!({})).await;
    assert!(
        proposed.to_string().contains("cancel_invitations"),
        "{proposed}"
    );

    let lists = api(&coop, "invitation-lists");
    let di = json!({ "name": "Di Park", "email": "di@example.org" });
    let people = json!({ "people": [di, { "name": "Ed Roy" }] });
    let (_, stored) = ada.api_post(&lists, &people).await;
    assert_eq!(stored["spec"]["count"], 1, "{stored}");
    assert_eq!(stored["hands_over_register"], true);
    for people in [json!([]), json!([di, di]), json!([{ "name": "" }])] {
        let (status, problem) = ada.api_post(&lists, &json!({ "people": people })).await;
        assert_eq!(status, 400, "{problem}");
    }

    let switch = api(&coop, "join-requests/switch-link");
    let (_, link) = ada.api_post(&switch, &json!({ "is_on": true })).await;
    let (_, token) = link["link"].as_str().unwrap().rsplit_once('/').unwrap();
    for (name, email) in [("Flo", "flo@example.org"), ("Gus", "gus@example.org")] {
        stranger.open(&format!("/ask-to-join/{token}")).await;
        let fields = [("name", name), ("email", email)];
        stranger.send("ask-to-join", &fields).await;
    }
    let requests = api(&coop, "join-requests");
    assert_eq!(stranger.api_get(&requests).await.0, 403);
    let ids = column(&ada.api_get(&requests).await.1, "id");
    let decline = format!("{requests}/decline");
    let approve = format!("{requests}/approve");
    ada.api_post(&decline, &json!({ "ids": [ids[0]] })).await;
    let (_, approved) = ada.api_post(&approve, &json!({ "ids": ids })).await;
    assert_eq!(approved["spec"]["count"], 1, "{approved}");
}

#[tokio::test]
async fn an_invitation_does_not_reveal_that_its_address_has_an_account() {
    let (mut coop, _) = Coop::with_members("members").await;
    let choir = NewClub::new("Choir", &["Evelyn Oakes", "Ada Quill"]);
    let choir = coop.club.while_polling(choir.create(&mut coop.eve)).await;
    coop.club.mailbox.new_mail();
    coop.club
        .while_polling(mail_invitations(&mut coop.eve, &choir, 1))
        .await;
    let mails = coop.club.mails(1).await;
    assert!(mails[0].contains("To: ada@example.org"), "{}", mails[0]);
    let link = link_in(&mails[0]);

    let mut inviter = Browser::of(&coop.club.relay, "Visitor").await;
    inviter.cookies.remove("folkmoot-wallet");
    inviter
        .open(link.split('#').next().unwrap())
        .await
        .shows(200, "Join with a passkey")
        .shows(200, "I already have a passkey here")
        .lacks("have an account");
    save_page(&inviter, "join");
}
