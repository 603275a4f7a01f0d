//! A group takes its register and discussion to another host.

use folkmoot_database::Source;
use folkmoot_rules::SeatId;
use folkmoot_services::database::{Database, schema};
use folkmoot_services::founding::links::ANYBODY;
use folkmoot_services::hosting;
use folkmoot_services::personal_data::inventory::WEB_APP;
use folkmoot_services::register::members::set_mail_stopped;
use harness::browser::{form, upload};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::books::{DUES, confirm};
use super::coop::Coop;
use super::inventory::{classified, contents};
use super::storage::set_quota;
use super::{Browser, Config, Relay, Secret, between, ethereum};

pub(super) const IMPORT: [(&str, &str); 1] = [("form", "import-group")];

/// Returns a group that has paid for flour and discussed it, with its archive.
async fn exported() -> (Coop, String) {
    let (mut coop, mut members) = Coop::with_members("members").await;
    coop.record_income(&DUES).await;
    confirm(&coop, &mut members[1]).await;
    let ada = &mut members[0];
    coop.act(
        ada,
        "bank-details",
        "review",
        &[("bank-details", "DE89 3704")],
    )
    .await;
    let request = [("form", "review"), ("title", "Flour"), ("amount", "42.80")];
    upload(
        ada.open(&coop.at("payments/new")).await,
        &request,
        "the receipt",
    )
    .await;
    coop.club.while_polling(ada.sign()).await;
    coop.passes(&mut members, "We need it").await;

    let [ada, bo, _] = &mut members;
    let books = coop.at("books");
    let eve = coop.eve.open(&books).await;
    eve.send(&form(eve, "mark-paid"), &[("bank-reference", "TX-17")])
        .await;
    let talk = coop.at("proposals/1/talk");
    ada.open(&talk)
        .await
        .send("post", &[("words", "Rye or wheat?")])
        .await;
    bo.open(&talk)
        .await
        .send("post", &[("words", "Spelt"), ("reply-to", "1")])
        .await;
    // In base64, this makes the archive larger than any other upload may be.
    bo.open(&talk)
        .await
        .attach("quote.txt", &"quote ".repeat(300_000))
        .await;
    let poll = [
        ("poll-question", "When?"),
        ("choices", "May\nJune"),
        ("period", "7"),
    ];
    bo.open(&coop.at("polls")).await.send("poll", &poll).await;
    bo.send("answer", &[("poll-answer", "1")])
        .await
        .shows(200, "You answered");
    bo.send("post", &[("words", "Not too early")]).await;
    let download = coop.at("move?download=archive");
    bo.open(&download).await.shows(403, "usually the secretary");
    let archive = coop.eve.open(&download).await.html.clone();
    (coop, archive)
}

/// Records that part of the payment bounced, and asks a second member to agree that it was settled in cash.
async fn settle_a_difference(treasurer: &Browser, books: &str) {
    let steps = [
        json!({ "record": { "amount": -100, "reference": "TX-18" } }),
        json!({ "settle": { "reason": "Paid in cash" } }),
    ];
    for step in steps {
        let (_, list) = treasurer.api_get(&format!("{books}/obligations")).await;
        let payment = &list["items"][0];
        let version = &payment["sides"][0]["version"];
        let body =
            json!({ "id": payment["id"], "role": "payer", "version": version, "step": step });
        let (status, answer) = treasurer
            .api_post(&format!("{books}/transfers"), &body)
            .await;
        assert_eq!(status, 200, "{answer}");
    }
}

/// Logs a change, and records that somebody on the founding list had stopped her mail.
async fn change_the_list(coop: &Coop) {
    let changes = json!({ "changes": [{ "member": 4, "change": "detach" }] });
    coop.eve
        .api_post(&coop.api("member-list/changes"), &changes)
        .await;
    let mut bo = coop.club.member("Bo").await;
    super::member_list::confirm(coop, &mut bo, "The wrong person").await;
    if let Some(file) = coop.database() {
        let db = Database::open(Source::File(file), &schema()).await.unwrap();
        set_mail_stopped(&db, &coop.group, SeatId(4_000_010_000), true, 1)
            .await
            .unwrap();
    }
}

/// Starts a second host, on which another group has the first post. Returns it with Eve on the page for importing.
pub(super) async fn new_host(coop: &Coop, founder: &str) -> (Relay, Browser) {
    let club = &coop.club;
    let mut config = Config {
        pages: club.config.pages.clone(),
        postgres: faults::new_postgres_database().await.map(Secret),
        ..club.world.config("other.db")
    };
    config.pages.as_mut().unwrap().founders = vec![founder.to_owned()];
    let groups = [("club", club.group.as_str()), ("cell", &coop.group)];
    let relay = club.world.relay_from(&config, &groups).await;
    relay.settle().await.unwrap();
    relay.refresh_pages().await.unwrap();
    let mut eve = Browser::of(&relay, "Eve").await;
    eve.sign_in(&club.at("talk"))
        .await
        .send_at("threads/round", "round", &[("question", "Who?")])
        .await;
    eve.open(&coop.at("move"))
        .await
        .shows(200, "Import to this site");
    (relay, eve)
}

#[tokio::test]
async fn a_group_arrives_with_its_register_books_and_discussion_and_stays_private() {
    let (coop, archive) = exported().await;
    assert!(!archive.contains("DE89 3704"));
    let (relay, mut eve) = new_host(&coop, &ethereum("Eve").address()).await;
    upload(&mut eve, &IMPORT, &archive)
        .await
        .shows(200, "have been imported");
    upload(&mut eve, &IMPORT, &archive)
        .await
        .shows(409, "nothing was imported");
    for (page, texts) in [
        ("proposals/1", ["Pay €42.80 to Ada Quill", "We need it"]),
        ("proposals/1/talk", ["Rye or wheat?", "Spelt"]),
        ("polls/5", ["“June” got the most answers", "Not too early"]),
        ("books?table=books&format=csv", ["=Dues", "TX-17"]),
        (
            "privacy?table=register&format=csv",
            ["Bo Marsh", "bo@example.org"],
        ),
        ("move?download=archive", [r#"reply_to\":2"#, "Cy Núñez"]),
    ] {
        eve.open(&coop.at(page))
            .await
            .shows(200, texts[0])
            .shows(200, texts[1]);
    }
    eve.open(&coop.at("proposals/1")).await;
    let receipt = coop.at(&format!(
        "payments/{}",
        between(&eve.html, "/payments/", "\"")
    ));
    eve.open(&receipt).await.shows(200, "the receipt");
    assert_eq!(eve.open("/files/4").await.html.len(), 1_800_000);

    let mut bo = Browser::of(&relay, "Bo").await;
    bo.open(&coop.at("seats"))
        .await
        .shows(403, "For members only");
    bo.sign_in("/my-data")
        .await
        .send(&format!("erase-data{}-3", coop.group), &[])
        .await;
    eve.open(&coop.at("proposals/1"))
        .await
        .shows(200, "Member 3")
        .lacks("Spelt");
}

#[tokio::test]
async fn a_program_moves_a_large_archive_that_fills_the_tables_it_is_said_to() {
    let (coop, _) = exported().await;
    let route = |end: &str| format!("/api/v1{}", coop.at(end));
    let mut eve = coop.club.member("Eve").await;
    let dues = [
        ("dues-amount", "10"),
        ("dues-every", "month"),
        ("dues-from", "2026-01-01"),
    ];
    eve.open(&coop.at("dues"))
        .await
        .send("set-dues", &dues)
        .await
        .shows(200, "are up to date");
    eve.api_post(&route("books/stakes/switch"), &json!({ "is_on": true }))
        .await;
    let (_, accounts) = eve.api_get(&route("books/arrears")).await;
    let scan = "scan ".repeat(300_000);
    eve.open(&coop.at("proposals/1/talk"))
        .await
        .attach("scan.txt", &scan)
        .await;
    settle_a_difference(&eve, &route("books")).await;
    change_the_list(&coop).await;
    let (_, archive) = eve.api_get(&route("archive")).await;
    assert!(archive.to_string().len() > 3_000_000);

    let (_relay, eve) = new_host(&coop, &ethereum("Eve").address()).await;
    let status = json!({ "has_data": false, "can_import": true, "host_allows_import": true });
    assert_eq!(eve.api_get(&route("archive/status")).await, (200, status));
    let file = coop.club.world.config("other.db").database;
    let file = coop.database().map(|_| file.with_extension("pages.sqlite"));
    let before = match &file {
        Some(file) => contents(file).await,
        None => Default::default(),
    };
    let mut incomplete = archive.clone();
    let texts = incomplete["texts"].as_array_mut().unwrap();
    texts.retain(|text| text["body"] != "Flour");
    for (archive, status, detail) in [
        (json!({}), 422, "a complete archive"),
        (incomplete, 422, "lacks 1 of the"),
        (archive, 200, ""),
    ] {
        let body = json!({ "archive": archive });
        let response = eve.api_post(&route("archive/import"), &body).await;
        assert_eq!(response.0, status, "{}", response.1);
        assert!(response.1.to_string().contains(detail), "{}", response.1);
    }
    let (_, register) = eve.api_get(&route("register")).await;
    assert!(register.to_string().contains("bo@example.org"));
    assert_eq!(eve.api_get(&route("books/arrears")).await, (200, accounts));

    if let Some(file) = file {
        let mut filled = contents(&file).await;
        filled.retain(|table, rows| *rows != before[table]);
        let archived = classified(WEB_APP, ToString::to_string, |class| {
            class.archive.is_touched()
        });
        assert_eq!(
            filled.keys().collect::<Vec<_>>(),
            archived.iter().collect::<Vec<_>>()
        );
    }
}

#[tokio::test]
async fn a_changed_archive_is_refused_and_a_rehashed_text_never_appears() {
    let (coop, archive) = exported().await;
    let (_relay, mut eve) = new_host(&coop, &ethereum("Eve").address()).await;
    upload(&mut eve, &IMPORT, "{")
        .await
        .shows(422, "a complete archive");
    let archive: Value = serde_json::from_str(&archive).unwrap();
    let texts = archive["texts"].as_array().unwrap();
    let title = texts
        .iter()
        .position(|text| text["body"] == "Flour")
        .unwrap();
    let [body, salt, hash] =
        ["body", "salt", "hash"].map(|field| format!("/texts/{title}/{field}"));
    let old_salt = texts[title]["salt"].as_str().unwrap();
    let (longer_salt, new_hash) = (
        format!("{old_salt}Fl"),
        hex::encode(Sha256::digest(format!("{old_salt}Caviar"))),
    );
    let cases: [(&[(&str, &str)], &str); 9] = [
        (&[("/chain_id", "other")], "for another group"),
        (&[("/privacy", "names")], "privacy setting"),
        (&[("/currency", "USD")], "or currency"),
        (&[("/invitees/0/name", "Mal")], "list of invited"),
        (&[("/discussion/posts/0/opening", "1/00")], "Post 1 in"),
        (&[("/discussion/files/3", "AAAA")], "Post 3 in"),
        (&[(&body, "Caviar")], "match its hash"),
        (&[(&body, "our"), (&salt, &longer_salt)], "match its hash"),
        (&[(&body, "Caviar"), (&hash, &new_hash)], "lacks 1 of the"),
    ];
    let mut changed = Value::Null;
    for (changes, error) in cases {
        changed.clone_from(&archive);
        for (path, value) in changes {
            *changed.pointer_mut(path).unwrap() = (*value).into();
        }
        upload(&mut eve, &IMPORT, &changed.to_string())
            .await
            .shows(422, error);
    }
    let anyway = [IMPORT[0], ("button", "import-anyway")];
    upload(&mut eve, &anyway, &changed.to_string())
        .await
        .shows(200, "have been imported");
    eve.open(&coop.at("proposals/1"))
        .await
        .shows(200, "Ada Quill")
        .lacks("Caviar");
}

#[tokio::test]
async fn a_refused_upload_leaves_no_files_and_fits_once_the_host_raises_the_quota() {
    let (coop, archive) = exported().await;
    let (_relay, mut eve) = new_host(&coop, &ethereum("Eve").address()).await;
    let used = async |eve: &Browser| eve.api_get(&coop.api("storage")).await.1["used_bytes"].take();
    let receipt = cosmwasm_std::to_base64("the receipt");
    let forged = archive.replace(&receipt, &cosmwasm_std::to_base64("a forgery"));
    let cases = [
        (&archive[..archive.len() - 10], "a complete archive"),
        (forged.as_str(), "match its hash"),
    ];
    for (changed, error) in cases {
        upload(&mut eve, &IMPORT, changed).await.shows(422, error);
        assert_eq!(used(&eve).await, 0);
    }
    eve.upload(&[IMPORT[0], ("csrf", "wrong")], "archive.json", &archive)
        .await
        .shows(403, "");
    assert_eq!(used(&eve).await, 0);

    if coop.database().is_some() {
        let config = coop.club.world.config("other.db");
        let source = Source::File(config.database.with_extension("pages.sqlite"));
        let db = Database::open(source, &schema()).await.unwrap();
        let secret = hosting::new_link(&db, u64::from(u32::MAX)).await.unwrap();
        eve.open(&format!("{}{secret}", hosting::LINK_PATH))
            .await
            .send("become-host", &[])
            .await;
        set_quota(&eve, &coop.group, 1).await;
        eve.open(&coop.at("move")).await;
        upload(&mut eve, &IMPORT, &archive)
            .await
            .shows(409, "raise the group");
        assert_eq!(used(&eve).await, 0);
        set_quota(&eve, &coop.group, 2).await;
    }
    upload(&mut eve, &IMPORT, &archive)
        .await
        .shows(200, "have been imported");
    assert_eq!(used(&eve).await, 1_800_011);
}

#[tokio::test]
async fn an_import_needs_the_new_hosts_permission() {
    let (mut coop, _) = Coop::with_members("members").await;
    let (_relay, mut eve) = new_host(&coop, ANYBODY).await;
    let download = coop.at("move?download=archive");
    upload(&mut eve, &IMPORT, &coop.eve.open(&download).await.html)
        .await
        .shows(403, "must allow the import");
    eve.open(&coop.at("seats")).await.lacks("Ada Quill");
}

#[tokio::test]
async fn a_member_who_arrives_early_does_not_block_the_import() {
    for privacy in ["members", "public"] {
        let (mut coop, [_, mut witness, _]) = Coop::with_members(privacy).await;
        coop.record_income(&DUES).await;
        confirm(&coop, &mut witness).await;
        let download = coop.at("move?download=archive");
        let archive = coop.eve.open(&download).await.html.clone();
        let (relay, mut eve) = new_host(&coop, &ethereum("Eve").address()).await;
        let mut bo = Browser::of(&relay, "Bo").await;
        bo.sign_in("/my-data")
            .await
            .send(&format!("erase-data{}-3", coop.group), &[])
            .await;
        if privacy == "members" {
            bo.shows(200, "here after any import")
                .open(&coop.at("talk"))
                .await
                .send_at("threads/round", "round", &[("question", "Anybody here?")])
                .await
                .shows(200, "Anybody here?");
        }
        eve.open(&coop.at("move"))
            .await
            .shows(200, "Import to this site");
        upload(&mut eve, &IMPORT, &archive)
            .await
            .shows(200, "have been imported");
        upload(&mut eve, &IMPORT, &archive)
            .await
            .shows(409, "nothing was imported");
        eve.open(&coop.at("seats")).await.shows(200, "Ada Quill");
        let mut outsider = Browser::of(&relay, "Fay").await;
        assert_eq!(
            outsider.open(&eve.path).await.status == 403,
            privacy == "members"
        );
    }
}

#[tokio::test]
async fn an_imported_signature_of_minutes_is_labelled_as_not_verified() {
    let (mut coop, [mut ada, ..]) = Coop::with_members("members").await;
    super::minutes::prepare(&coop.club, &coop.group, &mut ada).await;
    ada.send("sign-minutes", &[])
        .await
        .sign()
        .await
        .lacks("not verified");
    let (_relay, mut eve) = new_host(&coop, &ethereum("Eve").address()).await;
    let download = coop.at("move?download=archive");
    upload(&mut eve, &IMPORT, &coop.eve.open(&download).await.html).await;
    eve.open(&coop.at("meetings/2"))
        .await
        .shows(200, "imported, not verified");
}
