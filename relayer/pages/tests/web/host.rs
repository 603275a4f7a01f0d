//! The host's page, and suspended groups.

use folkmoot_chain::clock::Clock;
use folkmoot_group::msg::SubgroupView;
use folkmoot_services::database::{Database, schema};
use folkmoot_services::hosting;
use harness::venture::{BARBECUE, Venture, at};
use harness::wait::wait_for;
use serde_json::json;

use super::coop::Coop;
use super::outbox::list_of;
use super::{Browser, Club, DAY, between, key_of};

const SUSPENDED: &str = "host has suspended";
const NOT_THE_HOST: &str = "for the site&#39;s host";

async fn database(club: &Club) -> Database {
    let source = club.config.pages_database().unwrap();
    Database::open(source, &schema()).await.unwrap()
}

async fn host_link(club: &Club, lifetime: u64) -> String {
    let expires = club.world.clock.now() + lifetime;
    let secret = hosting::new_link(&database(club).await, expires).await;
    format!("{}{}", hosting::LINK_PATH, secret.unwrap())
}

pub(super) async fn become_host(club: &Club, name: &'static str) -> Browser {
    let mut host = Browser::of(&club.relay, name).await;
    host.sign_in(&host_link(club, DAY).await).await;
    host.send("become-host", &[]).await.shows(200, "Your site");
    host
}

/// Sends a form on the page that manages a group.
pub(super) async fn manage<'b>(host: &'b mut Browser, group: &str, form: &str) -> &'b mut Browser {
    host.open(&format!("/host/groups/{group}")).await;
    host.send(form, &[]).await
}

#[tokio::test]
async fn only_the_latest_link_names_the_host_who_manages_founders() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    eve.open("/host").await.shows(403, NOT_THE_HOST);
    eve.send("create-founder-link", &[]).await.shows(403, "");
    let suspension = manage(&mut eve, &club.group, "suspend-group").await;
    suspension.shows(403, NOT_THE_HOST);
    let expired = host_link(&club, 0).await;
    eve.open(&expired).await.shows(404, "has expired");
    let replaced = host_link(&club, DAY).await;

    let mut first = become_host(&club, "Hal").await;
    eve.open(&replaced).await.shows(404, "has expired");
    let link = host_link(&club, DAY).await;
    first.open("/host").await.shows(403, NOT_THE_HOST);
    let mut host = Browser::of(&club.relay, "Ida").await;
    host.sign_in(&link).await.send("become-host", &[]).await;
    host.shows(200, "Can create groups without a link");
    eve.open(&link).await.send("become-host", &[]).await;
    eve.shows(404, "already used");

    let mut links = Vec::new();
    for label in ["<Choir>", "Rowers"] {
        host.send("create-founder-link", &[("link-for", label)])
            .await;
        links.push(format!("/start/{}", between(&host.html, "/start/", "<")));
    }
    host.open("/host")
        .await
        .shows(200, "&#60;Choir")
        .lacks("/start/");
    let choir = between(&host.html, "name=\"id\" value=\"", "\"").to_owned();
    host.send("revoke-founder-link", &[("id", &choir)]).await;
    host.shows(200, "Rowers").lacks("Choir");
    eve.open(&links[0]).await.shows(404, "was revoked");

    let key = key_of("Eve");
    host.send("revoke-founder", &[("id", &key)])
        .await
        .shows(200, "Revoked");
    eve.open("/found/group")
        .await
        .shows(403, "You need a founder");
    assert_eq!(
        eve.api_post("/api/v1/founder-check", &json!({})).await.0,
        403
    );
    eve.open(&links[1]).await.shows(200, "Step 1 of 3");
    host.send("restore-founder", &[("id", &key)])
        .await
        .lacks("Revoked");
    eve.open("/found/group").await.shows(200, "Step 1 of 3");
    assert!(host.crawl("/host").await >= 2);
}

#[tokio::test]
async fn a_restore_brings_back_no_host() {
    let club = Club::on_files().await;
    become_host(&club, "Hal").await;
    let file = club.config.database.with_extension("pages.sqlite");
    let recorded = folkmoot_runtime::record_restore(&file, 1..2, true);
    recorded.await.unwrap();
    let mut former = Browser::of(&club.relay, "Hal").await;
    former.sign_in("/notifications").await;
    former.open("/host").await.shows(403, NOT_THE_HOST);
}

#[tokio::test]
async fn a_suspension_stops_a_mailing() {
    let mut coop = Coop::create("names", &list_of(3)).await;
    let mut host = become_host(&coop.club, "Hal").await;
    let quota = "550 5.4.5 Daily user sending limit exceeded.";
    coop.club.mailbox.refuse("RCPT", quota);
    coop.club.mailbox.new_commands("");
    coop.start_mailing(1).await;
    wait_for("the first attempt", async || {
        !coop.club.mailbox.new_commands("RCPT").is_empty()
    })
    .await;
    manage(&mut host, &coop.group, "suspend-group").await;
    coop.club.mailbox.refuse_nothing();
    let batch = coop.api("invitations/1");
    wait_for("the mailing to end", async || {
        coop.club.waits(std::time::Duration::from_secs(600)).await;
        coop.eve.api_get(&batch).await.1["counts"]["sending"] == 0
    })
    .await;
    let mails = coop.club.mailbox.new_mail();
    let has_invitation = mails.iter().any(|mail| mail.contains("To: person"));
    assert!(!has_invitation, "{mails:?}");
}

#[tokio::test]
async fn a_suspended_group_takes_no_action_and_its_partner_goes_on() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let (club, group) = (&site.club, &site.hikers);
    let joint = site
        .submit(&mut swimmers[0], &site.venture, "statement", &BARBECUE)
        .await;
    let mirror = site.newest(group).await;
    let [hana, hugo, _] = &mut hikers;
    // Hugo has his vote ready to sign when the host steps in.
    hugo.open(&mirror)
        .await
        .send("vote1", &[("choice", "yes")])
        .await;
    let mut host = become_host(club, "Hal").await;
    host.shows(200, "3 members · ").lacks("Hana");
    manage(&mut host, group, "suspend-group")
        .await
        .shows(200, "Lift the suspension");
    for path in [mirror.clone(), at(group, "move?download=archive")] {
        host.open(&path).await.shows(403, "").lacks("barbecue");
    }
    assert_eq!(host.api_get(&format!("/api/v1{mirror}")).await.0, 403);

    club.while_polling(hugo.sign()).await.shows(403, SUSPENDED);
    let ballot = json!({ "wallet": key_of("Hana"), "choice": "yes" });
    for (path, body) in [
        (format!("{mirror}/ballot-form"), ballot),
        (format!("{mirror}/comments"), json!({ "text": "Hello" })),
        (format!("{joint}/comments"), json!({ "text": "Hello" })),
        (at(group, "tokens"), json!({})),
        ("/founder-check".to_owned(), json!({})),
    ] {
        let (status, problem) = hana.api_post(&format!("/api/v1{path}"), &body).await;
        let code = problem["type"].as_str().unwrap_or_default();
        assert!(
            status == 403 && code.ends_with("-suspended"),
            "{path}: {problem}"
        );
    }
    for path in [&mirror, &joint] {
        hana.open(path).await.shows(200, SUSPENDED);
        hana.send("post", &[("words", "Hello")])
            .await
            .shows(403, SUSPENDED);
    }
    hana.open(&format!("/ventures/new?group={group}")).await;
    let terms = [("name", "Another"), ("partner-1", "Rowers")];
    hana.send("terms", &terms).await.shows(403, SUSPENDED);
    hana.open("/found/group")
        .await
        .shows(403, "one of your groups is suspended");
    hugo.open("/found/group").await.shows(200, "Step 1 of 3");

    for page in [
        "",
        "/seats",
        "/treasury",
        "/books",
        "/invitations",
        "/talk",
        "/privacy",
    ] {
        hana.open(&format!("/groups/{group}{page}"))
            .await
            .shows(200, SUSPENDED);
    }
    hana.open(&at(group, "move?download=archive"))
        .await
        .shows(200, "Hedy");
    hugo.open("/my-data?format=json").await.shows(200, "Hugo");
    hugo.open("/my-data")
        .await
        .send(&format!("erase-data{group}-2"), &[])
        .await;
    hugo.shows(200, "has been erased");

    let sam = swimmers[0].open(&joint).await.shows(200, SUSPENDED);
    sam.send("post", &[("words", "We go on")])
        .await
        .shows(200, "We go on");
    site.decide(&site.swimmers, &mut swimmers, "yes").await;

    manage(&mut host, group, "lift-suspension")
        .await
        .shows(200, "Suspend this group");
    site.decide(group, &mut hikers, "yes").await;
    swimmers[0]
        .open(&joint)
        .await
        .shows(200, "passed · done")
        .lacks(SUSPENDED);
}

#[tokio::test]
async fn subgroups_are_suspended_too_and_deleted_data_is_gone() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let list = format!("Ada Finch;{}", key_of("Ada"));
    let fields = [
        ("title", "A secret team"),
        ("name", "Buyers"),
        ("preset", "association"),
        ("members", &list),
    ];
    coop.act(&mut members[0], "propose/subgroup", "review", &fields)
        .await;
    let proposal = members[0].open(&coop.at("proposals/1")).await;
    proposal
        .send("post", &[("words", "Quinces")])
        .await
        .shows(200, "Quinces");
    coop.passes(&mut members, "").await;
    let (club, group) = (&coop.club, &coop.group);
    let query = json!({ "subgroups": {} });
    let found: Vec<SubgroupView> = club.world.client.smart(group, &query).await.unwrap();
    let team = &found[0].group;
    let is_served = async || {
        let mut visitor = Browser::of(&club.relay, "Fay").await;
        visitor.open(&at(team, "seats")).await.status != 404
    };
    club.while_polling(club.world.until("it is served", is_served))
        .await;

    let mut host = become_host(club, "Hal").await;
    host.open(&format!("/host/groups/{group}")).await;
    let name = [("confirm-group", "Corner Shop")];
    host.send("delete-group-data", &name)
        .await
        .shows(409, "Suspend the group first");
    manage(&mut host, group, "suspend-group").await;
    members[0]
        .open(&at(team, "seats"))
        .await
        .shows(200, SUSPENDED);
    manage(&mut host, team, "lift-suspension")
        .await
        .shows(409, "is a subgroup");

    host.open(&format!("/host/groups/{group}")).await;
    host.send("delete-group-data", &[("confirm-group", "Corner")])
        .await;
    host.shows(422, "exactly as it appears");
    let secrets = ["A secret team", "Quinces", "Bo Marsh", "cy@example.org"];
    for text in secrets {
        assert!(club.stores(text).await, "{text}");
    }
    host.send("delete-group-data", &name)
        .await
        .shows(200, "has been deleted");
    for text in secrets {
        assert!(!club.stores(text).await, "{text}");
    }

    manage(&mut host, group, "lift-suspension").await;
    members[0]
        .open(&at(team, "seats"))
        .await
        .shows(200, "Ada Finch")
        .lacks(SUSPENDED);
    host.open(&at(group, "seats")).await.shows(403, "");
    for page in ["seats", "proposals/1", "invitations", "treasury", "talk"] {
        coop.eve
            .open(&at(group, page))
            .await
            .shows(200, "")
            .lacks("Bo Marsh");
    }
}
