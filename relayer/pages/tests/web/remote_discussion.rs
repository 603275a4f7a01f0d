//! Members of partners on two sites share announcements, polls, files and meetings in their joint group.

use std::time::Duration;

use harness::browser::form;
use harness::venture::{BARBECUE, at};
use serde_json::{Value, json};

use super::paired::Members;
use super::remote_steps::{assert_pages_work, delete_own_comment, save_page};
use super::two_sites::TwoSites;
use super::{Browser, DAY, between};

const DATES: [(&str, &str); 4] = [
    ("poll-question", "When is the picnic?"),
    ("date-1", "2026-06-02T19:00"),
    ("date-2", "2026-06-09T19:00"),
    ("period", "7"),
];

/// Follows the link with this text on one of a group's pages.
async fn follow<'b>(
    member: &'b mut Browser,
    group: &str,
    page: &str,
    text: &str,
) -> &'b mut Browser {
    let html = &member.open(&at(group, page)).await.shows(200, text).html;
    let (before, _) = html.split_once(text).unwrap();
    let path = between(before.rsplit_once("<a ").unwrap().1, "href=\"", "\"").to_owned();
    member.open(&path).await
}

#[tokio::test]
async fn announcements_polls_files_and_meetings_cross_and_erasures_follow() {
    let mut sites = Box::pin(TwoSites::start()).await;
    let (address, hikers) = sites
        .town
        .add_club("Hikers", ["Hana", "Hugolina", "Hedwiga"])
        .await;
    sites.town.hikers = address;
    let (address, swimmers) = sites
        .country
        .add_club("Swimmers", ["Sam", "Suzanna", "Solveig"])
        .await;
    sites.country.swimmers = address;
    let mut members = (hikers, swimmers);
    let terms = [("name", "Summer Committee"), ("partner-1", "Swimmers")];
    Box::pin(sites.form_venture(&mut members, &terms)).await;
    sites.country.club.subscribe("Sam", "sam@example.org").await;

    // Only what is announced after a subscription is mailed, and the town's clock is behind.
    for site in [&sites.town, &sites.country] {
        site.club.waits(Duration::from_secs(200)).await;
    }

    Box::pin(announce(&sites, &mut members)).await;
    Box::pin(poll(&sites, &mut members)).await;
    Box::pin(find_a_date(&sites, &mut members)).await;
    Box::pin(share_files(&sites, &mut members)).await;
    Box::pin(meet(&sites, &mut members)).await;
    Box::pin(refuse_bad_posts(&sites, &mut members)).await;
    assert_pages_work(&mut members.1[1]).await;
    Box::pin(erase(&sites, &mut members)).await;
}

async fn announce(sites: &TwoSites, ([hana, ..], [sam, sue, _]): &mut Members) {
    let TwoSites { town, country } = sites;
    let fields = [("title", "Bring a towel"), ("text", "The lake is warm")];
    hana.open(&at(&town.venture, "threads/announce"))
        .await
        .send("announcement", &fields)
        .await;
    sites.settles().await;
    sam.open("/").await.shows(200, "Announcement: ");
    let mail = country.club.mail_for("Sam").await;
    assert!(mail.contains("Bring a towel"), "{mail}");
    follow(sue, &country.venture, "talk", "Bring a towel")
        .await
        .shows(200, "Hana (Hikers)")
        .shows(200, "the hosts of their sites");
    sue.attach("map.txt", "Turn left at the oak")
        .await
        .shows(200, "map.txt");
    sites.settles().await;
    follow(hana, &town.venture, "talk", "Bring a towel").await;
    let file = format!("/files/{}", between(&hana.html, "/files/", "\""));
    assert_eq!(hana.open(&file).await.html, "Turn left at the oak");
}

/// Solveig and Hedwiga only answer an ordinary poll, so their names stay at home.
async fn poll(sites: &TwoSites, ([hana, _, hedy], [sam, sue, sol]): &mut Members) {
    let TwoSites { town, country } = sites;
    let fields = [
        ("poll-question", "Which food?"),
        ("choices", "Tofu\nFish"),
        ("period", "7"),
    ];
    let here = sam
        .open(&at(&country.venture, "polls"))
        .await
        .send("poll", &fields)
        .await
        .path
        .clone();
    for (member, choice) in [(sol, "0"), (&mut *sue, "1")] {
        member
            .open(&here)
            .await
            .send("answer", &[("poll-answer", choice)])
            .await;
    }
    sites.settles().await;
    hana.open("/").await.shows(200, "Which food?");
    follow(hedy, &town.venture, "polls", "Which food?").await;
    hedy.shows(200, "Sam (Swimmers)")
        .shows(200, "2 of 6")
        .lacks("close-poll");
    hedy.send("answer", &[("poll-answer", "0")]).await;
    sites.settles().await;
    assert_eq!(counts(sam, &here).await, [2, 1]);
    hedy.send("answer", &[("poll-answer", "1")]).await;
    sites.settles().await;
    assert_eq!(counts(sam, &here).await, [1, 2]);

    sam.open(&here).await.send("close-poll", &[]).await;
    sites.wait(300).await;
    follow(hana, &town.venture, "polls", "Which food?").await;
    hana.shows(200, "3 of 6").lacks("form-answer");
    assert!(!town.club.stores("Solveig").await && !country.club.stores("Hedwiga").await);
}

async fn counts(member: &Browser, poll: &str) -> Vec<u64> {
    let (_, result) = member.api_get(&format!("/api/v1{poll}")).await;
    let choices = result["choices"].as_array().unwrap().iter();
    choices
        .map(|choice| choice["answers"].as_u64().unwrap())
        .collect()
}

async fn find_a_date(sites: &TwoSites, ([hana, hugo, _], [_, sue, _]): &mut Members) {
    let TwoSites { town, country } = sites;
    let there = hana
        .open(&at(&town.venture, "polls/dates"))
        .await
        .send("poll", &DATES)
        .await
        .path
        .clone();
    hugo.open(&there)
        .await
        .send("answer", &[("dates-1", "on")])
        .await;
    sites.settles().await;
    follow(sue, &country.venture, "polls", "When is the picnic?").await;
    sue.send("answer", &[("dates-0", "on"), ("dates-1", "on")])
        .await
        .shows(200, "Hugolina (Hikers)");
    sue.send("post", &[("words", "Either is fine")]).await;
    save_page(sue, "date-poll");
    sites.settles().await;
    hana.open(&there)
        .await
        .shows(200, "Suzanna (Swimmers)")
        .shows(200, "Either is fine");
    assert_eq!(counts(hana, &there).await, [1, 2]);
}

async fn share_files(sites: &TwoSites, members: &mut Members) {
    let TwoSites { town, country } = sites;
    let ([hana, hugo, _], [sam, sue, _]) = &mut *members;
    let number = sites.hikers_propose(hana, &BARBECUE).await;
    let [there, here] = sites.paths_of(number);
    // The largest file takes many pages of attachments.
    let menu = "leeks and ".repeat(200_000);
    hugo.open(&format!("{there}/talk"))
        .await
        .attach("menu.txt", &menu)
        .await
        .shows(200, "menu.txt");
    sites.settles().await;
    sue.open(&here).await.shows(200, "menu.txt");
    let file = format!("/files/{}", between(&sue.html, "/files/", "\""));
    assert!(sue.open(&file).await.html == menu);
    country
        .signed_in("Zed")
        .await
        .open(&file)
        .await
        .shows(403, "");
    delete_own_comment(hugo).await;
    sites.settles().await;
    sue.open(&file).await.shows(404, "");
    assert!(!country.club.stores("leeks and leeks").await);

    sam.open(&at(&country.venture, "documents"))
        .await
        .attach("safety.txt", "Swim in pairs")
        .await;
    let upload = between(&sam.html, "propose/document?upload=", "\"").to_owned();
    let adoption = at(
        &country.venture,
        &format!("propose/document?upload={upload}"),
    );
    let names = [("title", "Safety"), ("document", "Safety rules")];
    country.act(sam, &adoption, "review", &names).await;
    sites.wait(1).await;
    let document = at(&town.venture, &format!("documents/{upload}"));
    let link = format!("href=\"{document}\"");
    hana.open(&town.newest(&town.venture).await)
        .await
        .shows(200, &link);
    assert_eq!(hana.open(&document).await.html, "Swim in pairs");
}

async fn meet(sites: &TwoSites, ([hana, hugo, _], [sam, sue, _]): &mut Members) {
    let TwoSites { town, country } = sites;
    let fields = [
        ("title", "Summer planning"),
        ("when", "2026-06-09T19:00"),
        ("meeting-place", "The boathouse"),
        ("agenda-topics", "Who brings what"),
    ];
    sam.open(&at(&country.venture, "talk"))
        .await
        .send_at("meetings", "meeting", &fields)
        .await;
    save_page(sam, "talk");
    follow(sam, &country.venture, "meetings", "Summer planning")
        .await
        .shows(200, "minutes stay on this site");
    sites.settles().await;
    hana.open("/").await.shows(200, "Summer planning");
    let there = follow(hana, &town.venture, "meetings", "Summer planning")
        .await
        .path
        .clone();
    save_page(hana, "meeting");
    hana.shows(200, "The boathouse")
        .shows(200, "Who brings what");
    hana.shows(200, "called on another site")
        .lacks("form-change-meeting");
    hana.send("add-item", &[("agenda-item", "Mine")])
        .await
        .shows(409, "called on another site");
    sam.send("add-item", &[("agenda-item", "The budget")]).await;
    sam.send("change-meeting", &[("when", "2026-06-16T19:00")])
        .await;
    sites.settles().await;
    hana.open(&there)
        .await
        .shows(200, "16 June")
        .shows(200, "The budget");

    let fields = [("title", "Site visit"), ("when", "2026-06-02T19:00")];
    hugo.open(&at(&town.venture, "talk"))
        .await
        .send_at("meetings", "meeting", &fields)
        .await;
    sites.settles().await;
    let mail = country.club.mail_for("Sam").await;
    assert!(mail.contains("Site visit"), "{mail}");
    follow(hugo, &town.venture, "meetings", "Site visit").await;
    hugo.send("cancel-meeting", &[("cancellation-reason", "Floods")])
        .await;
    sites.settles().await;
    follow(sue, &country.venture, "meetings", "Site visit")
        .await
        .shows(200, "Floods");
}

/// Sends the town's posts again with details that no member could have entered.
async fn refuse_bad_posts(sites: &TwoSites, (_, [_, sue, _]): &mut Members) {
    let TwoSites { town, country } = sites;
    let honest: Value = serde_json::from_str(&town.shared_json().await).unwrap();
    for (kind, field, value) in [
        ("meeting", "link", json!("javascript:alert(1)")),
        ("meeting", "at", json!(u64::MAX)),
        ("poll", "closes_at", json!(u64::MAX)),
        (
            "poll",
            "choices",
            json!([{ "label": "Yes" }, { "label": "No" }]),
        ),
    ] {
        let mut page = honest.clone();
        let items = page["items"].as_array_mut().unwrap().iter_mut();
        let posts = items.filter_map(|item| item.pointer_mut("/body/item/post"));
        for post in
            posts.filter(|post| post["kind"] == kind && post["details"].get(field).is_some())
        {
            post["details"][field] = value.clone();
            post["text"] = json!("Tampered");
        }
        assert_ne!(page, honest, "{kind} {field}");
        country.accept_json(&page.to_string()).await;
        assert!(!country.club.stores("Tampered").await, "{kind} {field}");
    }
    follow(sue, &country.venture, "polls", "When is the picnic?")
        .await
        .shows(200, "2 of 6");
}

async fn erase(sites: &TwoSites, ([hana, ..], [sam, sue, _]): &mut Members) {
    let TwoSites { town, country } = sites;
    let id = form(sue.open("/my-data").await, "erase-data");
    sue.send(&id, &[]).await.shows(200, "has been erased");
    sites.settles().await;
    for text in [
        "Suzanna",
        "Either is fine",
        "Turn left at the oak",
        "map.txt",
    ] {
        assert!(!town.club.stores(text).await, "{text}");
    }
    // A closed poll keeps its result.
    for (member, group) in [(&mut *hana, &town.venture), (&mut *sam, &country.venture)] {
        let path = follow(member, group, "polls", "Which food?")
            .await
            .path
            .clone();
        assert_eq!(counts(member, &path).await, [1, 2]);
    }
    follow(hana, &town.venture, "polls", "When is the picnic?")
        .await
        .shows(200, "1 of 6");
    hana.send("delete-poll", &[]).await;
    sites.wait(DAY).await;
    assert!(!country.club.stores("When is the picnic?").await);
}
