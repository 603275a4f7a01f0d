//! Export and erasure cover every copy of a member's data, and the register follows the right person.

use std::path::PathBuf;

use folkmoot_rules::{ProposalId, Status};
use folkmoot_services::personal_data::inventory::WEB_APP;
use serde_json::json;

use super::books::{DUES, confirm};
use super::coop::Coop;
use super::inventory::{classified, connect, contents};
use super::rules_editor::{propose_edits, save_part};
use super::{Browser, DAY, between, ethereum};

/// Each is in one of the things that Hal writes, or that are stored about him.
const HALS_WORDS: [&str; 13] = [
    "Zephyr",
    "hal@example.org",
    "Halibut",
    "quokka",
    "wombat",
    "numbat",
    "dingo",
    "echidna",
    "bilby",
    "kookaburra",
    "DE89 3704",
    "NL91 ABNA",
    "galah",
];

impl Coop {
    /// Returns the web app's SQLite file, unless the test runs on PostgreSQL.
    pub(super) fn database(&self) -> Option<PathBuf> {
        let config = &self.club.config;
        let file = config.database.with_extension("pages.sqlite");
        config.postgres.is_none().then_some(file)
    }

    async fn erase(&self, member: &mut Browser, seat: u32) {
        let form = format!("erase-data{}-{seat}", self.group);
        member.open("/my-data").await.send(&form, &[]).await;
        member.shows(200, "Your data has been erased");
    }
}

/// Invites Hal with two mistyped lists and then a correct one, and returns his browser. He has seat 5.
async fn invite_hal(coop: &mut Coop, members: &mut [Browser]) -> Browser {
    let page = coop.at("invitations");
    for rows in [
        "Hall Zephyr\thal@example.org\nIda Untouched\tida@example.org",
        "Hal Zephyr\thal@example.orgg",
    ] {
        let list = format!("Name\tEmail\n{rows}");
        coop.eve
            .open(&page)
            .await
            .send("invite", &[("members", &list)])
            .await;
        coop.eve.shows(200, "Zephyr");
    }
    let list = [("members", "Name\tEmail\nHal Zephyr\thal@example.org")];
    coop.eve.open(&page).await.send("invite", &list).await;
    coop.club.while_polling(coop.eve.sign()).await;
    coop.passes(members, "").await;
    let links = coop.mail_invitations(2, &[], 1).await;
    let hal = coop.join(&links[0], "Hal").await;
    coop.wait(1).await;

    coop.eve
        .open(&page)
        .await
        .send("request-link", &[("button", "on")])
        .await;
    let link = format!(
        "/ask-to-join/{}",
        between(&coop.eve.html, "/ask-to-join/", "<")
    );
    let request = [("name", "Halibut"), ("email", "Hal@example.org")];
    let mut signed_out = Browser::of(&coop.club.relay, "Hal").await;
    signed_out
        .open(&link)
        .await
        .send("ask-to-join", &request)
        .await
        .shows(200, "Thank you");
    hal
}

/// Returns the path of Ada's closed poll, which Hal has answered.
async fn take_part(coop: &Coop, ada: &mut Browser, hal: &mut Browser) -> String {
    let poll = |question| {
        [
            ("poll-question", question),
            ("choices", "May\nJune"),
            ("period", "7"),
        ]
    };
    ada.open(&coop.at("polls"))
        .await
        .send("poll", &poll("When?"))
        .await;
    let closed = ada.path.clone();
    hal.open(&closed)
        .await
        .send("answer", &[("poll-answer", "1")])
        .await;
    ada.open(&closed).await.send("close-poll", &[]).await;
    ada.open(&coop.at("polls"))
        .await
        .send("poll", &poll("And then?"))
        .await;
    hal.open(&ada.path)
        .await
        .send("answer", &[("poll-answer", "0")])
        .await
        .shows(200, "You answered");
    hal.open(&coop.at("polls"))
        .await
        .send("poll", &poll("A quokka?"))
        .await;
    hal.open(&coop.at("talk"))
        .await
        .send_at("threads/round", "round", &[("question", "A wombat?")])
        .await;
    hal.send("post", &[("words", "A numbat")]).await;
    let draft = [("title", "A dingo"), ("button", "draft")];
    hal.open(&coop.at("propose/statement"))
        .await
        .send("review", &draft)
        .await;

    coop.act(
        hal,
        "propose/statement",
        "review",
        &[("title", "Paint the shop")],
    )
    .await;
    coop.act(
        hal,
        "proposals/2",
        "vote1",
        &[("choice", "no"), ("reason", "An echidna")],
    )
    .await;
    let talk = coop.at("proposals/2/talk");
    hal.open(&talk)
        .await
        .send("post", &[("words", "A bilby")])
        .await;
    hal.open(&talk)
        .await
        .attach("kookaburra.txt", "a cassowary")
        .await;
    ada.open("/search?search=bilby")
        .await
        .shows(200, "Paint the shop");
    coop.act(
        hal,
        "bank-details",
        "review",
        &[("bank-details", "DE89 3704")],
    )
    .await;
    hal.open("/notifications").await.send("calendar", &[]).await;
    // He doesn't sign these.
    hal.open(&coop.at("bank-details"))
        .await
        .send("review", &[("bank-details", "NL91 ABNA")])
        .await;
    hal.open(&coop.at("propose/statement"))
        .await
        .send("review", &[("title", "A galah")])
        .await;
    closed
}

#[tokio::test]
async fn a_member_exports_every_copy_and_erasure_leaves_none() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let mut hal = invite_hal(&mut coop, &mut members).await;
    let [ada, bo, _] = &mut members;
    let dues = [DUES[0], DUES[1], ("payer", "5"), DUES[3]];
    coop.record_income(&dues).await;
    confirm(&coop, bo).await;
    let closed_poll = take_part(&coop, ada, &mut hal).await;
    let token = json!({ "name": "A platypus" });
    assert_eq!(hal.api_post(&coop.api("tokens"), &token).await.0, 200);

    let (status, exported) = hal.api_get("/api/v1/my-data").await;
    assert_eq!(status, 200, "{exported}");
    let own = &exported["groups"][0];
    for word in HALS_WORDS {
        assert!(
            own.to_string().contains(word),
            "{word} is missing from {own:#}"
        );
    }
    assert_eq!(own["poll_answers"][0]["details"]["answer"], "June");
    assert_eq!(own["proposals"][0]["title"], "Paint the shop");
    assert_eq!(own["books"][0]["amount"], 30_000);
    assert_eq!(own["subscriptions"][0]["email"], "hal@example.org");
    assert_eq!(own["has_private_links"], true);
    assert_eq!(exported["sessions"].as_array().unwrap().len(), 1);
    assert_eq!(exported["tokens"][0]["name"], "A platypus");
    assert!(own["unsigned"].to_string().contains("galah"), "{own:#}");
    assert!(!exported.to_string().contains("ida@"));
    let archive = coop.eve.api_get(&coop.api("archive")).await.1.to_string();
    assert!(archive.contains("bilby"), "{archive}");
    for unsigned in ["galah", "Ida Untouched", "ida@"] {
        assert!(!archive.contains(unsigned), "{unsigned}");
    }

    let before = match coop.database() {
        Some(file) => Some(contents(&file).await),
        None => None,
    };
    coop.erase(&mut hal, 5).await;
    let tables = match coop.database() {
        Some(file) => contents(&file).await,
        None => Default::default(),
    };
    for word in HALS_WORDS
        .into_iter()
        .chain(["cassowary", "platypus", "Hal@"])
    {
        let rows: Vec<_> = tables
            .values()
            .flatten()
            .filter(|row| row.contains(word))
            .collect();
        assert!(!coop.club.stores(word).await, "{word} in {rows:#?}");
    }
    for word in [
        "Ida Untouched",
        "ida@example.org",
        "ada@example.org",
        "Paint the shop",
    ] {
        assert!(coop.club.stores(word).await, "{word}");
    }
    ada.open(&closed_poll)
        .await
        .shows(200, "“June” got the most answers");
    let after = hal.api_get("/api/v1/my-data").await.1["groups"][0].take();
    for field in ["poll_answers", "posts", "signing_requests", "subscriptions"] {
        assert_eq!(after[field], json!([]), "{field}");
    }
    assert_eq!(after["has_private_links"], false);

    if let Some(before) = before {
        let erased = classified(WEB_APP, ToString::to_string, |class| {
            class.erasure.is_touched()
        });
        for (table, rows) in tables {
            let is_as_classified = erased.contains(&table) || rows == before[&table];
            assert!(is_as_classified, "erasure changed {table}");
        }
    }
}

#[tokio::test]
async fn erasure_spares_a_namesake_on_a_list_that_awaits_its_signature() {
    let (coop, [mut ada, mut bo, _]) = Coop::with_members("members").await;
    coop.wait(1).await;
    let list = [("members", "Name\tEmail\nAda Quill\tnamesake@example.org")];
    bo.open(&coop.at("invitations")).await;
    bo.send("invite", &list).await;
    let seen = between(&bo.html, "name=\"members-notices\" value=\"", "\"").to_owned();
    let ticked = [
        list[0],
        ("members-notices", &seen),
        ("invite-anyway-0", "on"),
    ];
    bo.send("invite", &ticked)
        .await
        .shows(200, "namesake@example.org");
    coop.erase(&mut ada, 2).await;
    assert!(!coop.club.stores("ada@example.org").await);
    for word in ["Ada Quill", "namesake@example.org"] {
        assert!(coop.club.stores(word).await, "{word}");
    }

    let discard = format!("discard-unsigned{}", coop.group);
    bo.open("/my-data").await.send(&discard, &[]).await;
    bo.shows(200, "has been discarded");
    assert!(!bo.html.contains("Discard unsigned data"));
    assert!(!coop.club.stores("namesake@example.org").await);
    let route = coop.api("my-data/discard-unsigned");
    assert_eq!(bo.api_post(&route, &json!({})).await.0, 200);
}

#[tokio::test]
async fn a_former_name_and_objections_are_erased() {
    let (coop, mut members) = Coop::with_members("members").await;
    let wallet = ethereum("Kim").address();
    let admit = [
        ("title", "A new member"),
        ("name", "Kim Former"),
        ("wallet", &wallet),
        ("standing", "core"),
    ];
    let rename = [
        ("title", "A new name"),
        ("seat", "5"),
        ("name", "Kim Latter"),
    ];
    let role = [
        ("rule-role-name", "host"),
        ("places", "2"),
        ("filling", "acclamation"),
        ("term", "300"),
    ];
    for (kind, fields) in [("role", &role[..]), ("admit", &admit), ("change", &rename)] {
        let (ada, page) = (&mut members[0], format!("propose/{kind}"));
        if kind == "role" {
            save_part(ada.open(&coop.at(&page)).await, fields).await;
            propose_edits(&coop.club, ada).await;
            // A change to the rules is discussed for a week first.
            coop.wait(7 * DAY).await;
        } else {
            coop.act(ada, &page, "review", fields).await;
        }
        let proposal = coop.passes(&mut members, "").await;
        coop.wait(DAY).await;
        let number = ProposalId(coop.view().await.proposals);
        let view = coop.club.world.proposal(&coop.group, number).await;
        assert_eq!(view.status, Status::Executed, "{proposal}: {view:?}");
    }
    let mut kim = Browser::of(&coop.club.relay, "Kim").await;
    kim.sign_in("/my-data").await;
    for (seat, reason) in [("3", "Too ostrich"), ("4", "Too emu")] {
        let nominee = [("role", "host"), ("seat", seat), ("reason", reason)];
        coop.act(&mut members[0], "do/nominate", "review", &nominee[..2])
            .await;
        coop.act(&mut kim, "do/object-nomination", "review", &nominee)
            .await;
    }
    if let Some(file) = coop.database() {
        // Earlier releases stored an objection without its author.
        let update =
            sqlx::query("UPDATE private_texts SET kind = 'text', seat = 0 WHERE body = 'Too emu'");
        let updated = update.execute(&mut connect(&file).await).await.unwrap();
        assert_eq!(updated.rows_affected(), 1);
    }

    let own = kim.api_get("/api/v1/my-data").await.1["groups"][0].take();
    assert_eq!(own["names"], json!(["Kim Latter", "Kim Former"]));
    assert_eq!(own["reasons"].as_array().unwrap().len(), 2, "{own:#}");
    let erased = kim.api_post(&coop.api("my-data/erase"), &json!({})).await;
    assert_eq!(erased, (200, json!({ "member_numbers": [5] })));
    for word in ["Kim Former", "Kim Latter", "Too ostrich", "Too emu"] {
        assert!(!coop.club.stores(word).await, "{word}");
    }
    members[0]
        .open(&coop.at("proposals/2"))
        .await
        .shows(200, "A new member");
    let stranger = coop.club.member("Fay").await;
    assert_eq!(
        stranger
            .api_post(&coop.api("my-data/erase"), &json!({}))
            .await
            .0,
        403
    );
}

/// Returns the statuses with which a member is given the register and the archive, as pages and over REST.
async fn downloads(coop: &Coop, member: &mut Browser) -> [u16; 4] {
    let register = member
        .open(&coop.at("privacy?table=register&format=csv"))
        .await
        .status;
    let archive = member.open(&coop.at("move?download=archive")).await.status;
    [
        register,
        archive,
        member.api_get(&coop.api("register")).await.0,
        member.api_get(&coop.api("archive")).await.0,
    ]
}

#[tokio::test]
async fn any_core_member_keeps_the_register_once_the_inviter_has_left() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    let mut eve = coop.club.member("Eve").await;
    assert_eq!(downloads(&coop, &mut eve).await, [200; 4]);
    assert_eq!(downloads(&coop, &mut ada).await, [403; 4]);
    coop.act(&mut eve, "do/leave", "review", &[]).await;
    assert_eq!(downloads(&coop, &mut eve).await, [403; 4]);
    assert_eq!(downloads(&coop, &mut ada).await, [200; 4]);

    let first = ada.api_get(&coop.api("register?limit=3")).await.1;
    assert!(first["items"][0]["left_at"].is_u64(), "{first}");
    let cursor = first["next"].as_str().unwrap();
    let last = ada
        .api_get(&coop.api(&format!("register?cursor={cursor}")))
        .await
        .1;
    assert_eq!(last["items"].as_array().unwrap().len(), 1);
    assert_eq!(last["items"][0]["number"], 4);
    assert_eq!(last["items"][0]["email"], "cy@example.org");
}

#[tokio::test]
async fn a_frozen_keeper_gets_neither_the_register_nor_an_erasure() {
    let (coop, mut members) = Coop::with_members("members").await;
    let mut eve = coop.club.member("Eve").await;
    let details = [("bank-details", "DE89 3704")];
    coop.act(&mut eve, "bank-details", "review", &details).await;
    eve.open("/my-data?format=json")
        .await
        .shows(200, "DE89 3704");
    let (_, code) = super::lost_devices::new_phone(&coop).await;
    coop.act(
        &mut members[0],
        "seats/1/restore",
        "propose-recovery",
        &[("short-code", &code)],
    )
    .await;
    coop.passes(&mut members, "").await;
    coop.wait(DAY).await;
    assert_eq!(downloads(&coop, &mut eve).await, [403; 4]);
    eve.shows(403, "recovery is completed");
    let (_, refusal) = eve.api_post(&coop.api("my-data/erase"), &json!({})).await;
    assert_eq!(refusal["type"], "/problems/account-frozen");
    assert!(coop.club.stores("Evelyn Oakes").await);
    eve.open("/my-data?format=json")
        .await
        .shows(200, "Evelyn Oakes");
    assert!(!eve.html.contains("DE89 3704"), "{}", eve.html);
}
