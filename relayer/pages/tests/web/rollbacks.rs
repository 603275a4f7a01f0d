//! The web app after the chain has lost blocks, whose numbers and addresses are then used again.

use std::time::Duration;

use folkmoot_chain::Node;
use folkmoot_group::action::Action;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::{Choice, ProposalId};
use serde_json::Value;
use sqlx::sqlite::{SqliteConnectOptions, SqlitePool};

use super::{Browser, Club, DAY, between, charter, ethereum, member, signer, spend};

#[track_caller]
fn assert_absent(browser: &Browser, texts: &[&str]) {
    for text in texts {
        assert!(
            !browser.html.contains(text),
            "{text:?} is on {}",
            browser.path
        );
    }
}

/// Rolls the chain back, and gives the relayer time to notice.
async fn rolls_back(club: &Club, snapshot: Value) {
    club.world.roll_back(snapshot).await;
    for _ in 0..3 {
        club.world.clock.advance(Duration::from_secs(10));
        club.relay.settle().await.unwrap();
    }
    club.settles().await;
}

/// Passes and executes a proposal, and returns its ballots' receipts. `void` are receipts for a lost proposal with the
/// same number.
async fn adopts(club: &Club, title: &str, action: Action, void: &[String]) -> Vec<String> {
    let (world, relay, group) = (&club.world, &club.relay, &club.group);
    let proposal = world.propose("Ann", group, title, vec![action]).await;
    for receipt in void {
        assert_eq!(
            world.final_receipt(relay, receipt).await["state"],
            "refused"
        );
    }
    world.vote("Ann", group, proposal, Choice::Yes).await;
    let mut receipts = Vec::new();
    for name in ["Eve", "Fay"] {
        receipts.push(world.cast(relay, name, group, proposal, Choice::Yes).await);
    }
    club.settles().await;
    // The relayer may have executed it already.
    drop(
        world
            .call("Ann", group, &ExecuteMsg::Execute { proposal })
            .await,
    );
    club.settles().await;
    receipts
}

async fn admits(club: &Club, name: &str, void: &[String]) -> Vec<String> {
    let seat = signer(name);
    adopts(club, name, Action::AdmitSeat { seat }, void).await
}

async fn signed_in_at(club: &Club, name: &'static str, page: &str) -> Browser {
    let mut browser = Browser::of(&club.relay, name).await;
    browser.sign_in(&club.at(page)).await;
    browser
}

#[tokio::test]
async fn a_lost_payment_disappears_while_the_chain_is_still_shorter_than_before() {
    let club = Club::open().await;
    for _ in 0..40 {
        club.world.advance(1).await;
    }
    club.settles().await;
    let snapshot = club.world.snapshot().await;
    // The journal does not remember the hash of every block, so it can't tell this rollback from a node that lags.
    for _ in 0..40 {
        club.world.advance(1).await;
    }
    adopts(
        &club,
        "Pay the miller",
        spend(&club.world.address("Ann"), 100),
        &[],
    )
    .await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("treasury"))
        .await
        .shows(200, ">€99<")
        .shows(200, "miller");

    rolls_back(&club, snapshot).await;
    eve.open(&club.at("treasury")).await.shows(200, ">€100<");
    assert_absent(&eve, &[">€99<", "miller"]);
    eve.open(&club.at("proposals/2")).await.shows(404, "");
}

#[tokio::test]
async fn the_journal_notices_a_rollback_that_the_relayer_has_no_record_of() {
    let club = Club::open().await;
    // The journal skips these empty blocks, so it has no hash to compare at the height of the rollback.
    for _ in 0..10 {
        club.world.advance(1).await;
    }
    let snapshot = club.world.snapshot().await;
    for _ in 0..40 {
        club.world.advance(1).await;
    }
    club.world
        .propose("Ann", &club.group, "Pay the miller", vec![])
        .await;
    club.settles().await;
    let Club { site, group } = club;
    let (relay, world, config) = (site.relay, site.world, site.config);
    relay.stop().await.unwrap();
    world.roll_back(snapshot).await;
    for suffix in ["", "-wal", "-shm"] {
        drop(std::fs::remove_file(format!(
            "{}{suffix}",
            config.database.display()
        )));
    }
    let relay = world.relay_from(&config, &[("club", &group)]).await;
    for _ in 0..3 {
        relay.refresh_pages().await.unwrap();
        world.clock.advance(Duration::from_secs(10));
    }
    let mut eve = Browser::of(&relay, "Eve").await;
    eve.open(&format!("/groups/{group}/proposals"))
        .await
        .shows(200, "Tent");
    assert_absent(&eve, &["miller"]);
}

#[tokio::test]
async fn comments_and_files_do_not_move_to_a_proposal_that_gets_the_same_number() {
    let club = Club::open().await;
    let snapshot = club.world.snapshot().await;
    club.world
        .propose("Ann", &club.group, "Pay the miller", vec![])
        .await;
    club.settles().await;
    let (kept, lost) = (club.at("proposals/1/talk"), club.at("proposals/2/talk"));
    let mut eve = signed_in_at(&club, "Eve", "proposals/1/talk").await;
    eve.send("post", &[("words", "A tent is good")]).await;
    eve.open(&lost)
        .await
        .send("post", &[("words", "Yes, pay at once")])
        .await;
    for _ in 0..5 {
        eve.attach("invoice.txt", "100")
            .await
            .shows(200, "invoice.txt");
    }
    let file = format!("/files/{}", between(&eve.html, "href=\"/files/", "\""));

    rolls_back(&club, snapshot).await;
    club.world
        .propose("Ann", &club.group, "Sell the van", vec![])
        .await;
    club.settles().await;
    eve.open(&lost).await.shows(200, "Sell the van");
    assert_absent(&eve, &["pay at once", "invoice.txt"]);
    eve.attach("van.txt", "A van").await.shows(200, "van.txt");
    eve.open(&kept).await.shows(200, "A tent is good");
    let mut fay = signed_in_at(&club, "Fay", "talk").await;
    fay.open(&file).await.shows(404, "");
    // The author can still read, download and delete all of it.
    eve.open("/my-words").await.shows(200, "pay at once");
    eve.open(&file).await.shows(200, "100");
}

#[tokio::test]
async fn posts_answers_and_candidacies_do_not_move_to_a_member_who_gets_the_same_seat() {
    let club = Club::with_a_treasurer().await;
    let snapshot = club.world.snapshot().await;
    let receipts = admits(&club, "Gus", &[]).await;
    let mut eve = signed_in_at(&club, "Eve", "talk").await;
    eve.send_at("threads/round", "round", &[("question", "How are you?")])
        .await;
    let round = eve.path.clone();
    let election = [
        ("role", "treasurer"),
        ("candidates", "Gus\nFay"),
        ("period", "1"),
    ];
    eve.open(&club.at("polls"))
        .await
        .send("election", &election)
        .await;
    let poll = eve.path.clone();
    eve.send("answer", &[("poll-answer", "0")]).await;
    let mut gus = signed_in_at(&club, "Gus", "talk").await;
    gus.open(&round)
        .await
        .send("post", &[("words", "Glad to be here")])
        .await
        .shows(200, "Glad");
    gus.open(&poll)
        .await
        .send("answer", &[("poll-answer", "0")])
        .await
        .shows(200, "2 of 5");
    let draft = [("title", "An idea of Gus"), ("button", "draft")];
    gus.open(&club.at("propose/statement"))
        .await
        .send("review", &draft)
        .await
        .shows(200, "An idea");

    rolls_back(&club, snapshot).await;
    admits(&club, "Hal", &receipts).await;
    let mut hal = signed_in_at(&club, "Hal", "talk").await;
    assert_absent(hal.shows(200, "How are you?"), &["An idea"]);
    hal.open(&gus.path).await.shows(404, "");
    assert_absent(hal.open(&round).await, &["Glad"]);
    hal.send("post", &[("words", "Hello")])
        .await
        .shows(200, "Hello");
    hal.open(&poll).await.shows(200, "1 of 5");
    club.world.advance(DAY).await;
    club.settles().await;
    assert_absent(
        hal.open(&poll)
            .await
            .shows(200, "“Gus (5)” got the most answers"),
        &["propose/appoint"],
    );
}

#[tokio::test]
async fn a_group_that_gets_the_address_of_a_lost_one_starts_without_its_discussion() {
    let mut club = Club::open().await;
    let snapshot = club.world.snapshot().await;
    let cell = club
        .world
        .create_group("cell", charter(3), vec![member("Ann"), signer("Eve")])
        .await;
    club = club.restarted_for(&[("cell", &cell)]).await;
    club.group = cell;
    club.settles().await;
    let mut eve = signed_in_at(&club, "Eve", "talk").await;
    let meeting = [
        ("title", "Assembly"),
        ("when", "2026-02-01T19:30"),
        ("link", "https://meet.example.org/x"),
    ];
    eve.send_at("meetings", "meeting", &meeting)
        .await
        .shows(200, "Assembly");
    eve.open(&club.at("threads/round"))
        .await
        .send_at("threads/round", "round", &[("question", "Who is leaving?")])
        .await
        .shows(200, "Who is leaving?");
    let round = eve.path.clone();

    club.world.roll_back(snapshot).await;
    let is_gone = async || {
        drop(club.relay.refresh_pages().await);
        Browser::of(&club.relay, "Eve")
            .await
            .open(&club.at("seats"))
            .await
            .status
            == 404
    };
    club.world.until("the lost group is gone", is_gone).await;
    let again = club
        .world
        .create_group("cell", charter(3), vec![member("Ann"), signer("Fay")])
        .await;
    assert_eq!(again, club.group);
    club.relay.refresh_pages().await.unwrap();
    let mut fay = signed_in_at(&club, "Fay", "talk").await;
    fay.shows(200, "id=\"threads\"").lacks("Who is leaving?");
    fay.open(&club.at("meetings"))
        .await
        .shows(200, "id=\"meetings\"")
        .lacks("Assembly");
    fay.open(&round).await.shows(404, "");
}

#[tokio::test]
async fn a_proposal_that_gets_the_number_of_a_lost_one_is_mailed() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let asked = [("mail", "eve@example.org"), ("often", "each")];
    eve.sign_in("/notifications")
        .await
        .send("subscribe", &asked)
        .await;
    let token = between(&club.mailbox.new_mail()[0], "/mail/", ">").to_owned();
    eve.open(&format!("/mail/{token}/confirm"))
        .await
        .send("confirm-mail", &[])
        .await;
    let snapshot = club.world.snapshot().await;
    club.world
        .propose("Ann", &club.group, "Miller", vec![])
        .await;
    assert!(club.mail().await.concat().contains("Miller"));
    rolls_back(&club, snapshot).await;
    club.world.propose("Ann", &club.group, "Van", vec![]).await;
    assert!(club.mail().await.concat().contains("Van"));
    assert_eq!(club.mail().await, [""; 0]);
}

#[tokio::test]
async fn posts_from_before_the_migration_stay_and_then_do_not_move_either() {
    let mut club = Club::on_files().await;
    let snapshot = club.world.snapshot().await;
    club.world
        .propose("Ann", &club.group, "Pay the miller", vec![])
        .await;
    club.config.database.set_file_name("older.db");
    let file = club.config.database.with_extension("pages.sqlite");
    let options = SqliteConnectOptions::new()
        .filename(file)
        .create_if_missing(true);
    let db = SqlitePool::connect_with(options).await.unwrap();
    folkmoot_services::database::schema()
        .sqlite
        .run_to(4, &db)
        .await
        .unwrap();
    let poll =
        r#"{"choices":[{"label":"Lake","seat":null}],"closes_at":1800000000,"is_election":false}"#;
    let older = "INSERT INTO posts (grp, thread, seat, wallet, at, text, details, kind) VALUES \
                 (?1, 'proposal-1', 2, ?2, 1, 'A tent is good', '', 'remark'), \
                 (?1, 'proposal-2', 2, ?2, 1, 'Yes, pay at once', '', 'remark'), \
                 (?1, 'proposal-3', 2, ?2, 1, 'Lost before the upgrade', '', 'remark'), \
                 (?1, 'polls', 2, ?2, 1, 'Where to?', ?3, 'poll'); \
                 INSERT INTO answers VALUES (4, 2, 'wallet', 1, 0)";
    let older = sqlx::query(older)
        .bind(&club.group)
        .bind(ethereum("Eve").address());
    older.bind(poll).execute(&db).await.unwrap();
    club = club.restarted().await;
    let mut eve = signed_in_at(&club, "Eve", "proposals/2/talk").await;
    eve.shows(200, "pay at once");
    let waiting = "SELECT count(*) FROM posts WHERE seat_since = 0";
    let is_migrated = async || {
        sqlx::query_scalar::<_, i64>(waiting)
            .fetch_one(&db)
            .await
            .unwrap()
            == 0
    };
    club.world
        .until("the older posts are anchored", is_migrated)
        .await;

    rolls_back(&club, snapshot).await;
    for number in [2, 3] {
        let id = club
            .world
            .propose("Ann", &club.group, "Sell the van", vec![])
            .await;
        assert_eq!(id, ProposalId(number));
        club.settles().await;
        eve.open(&club.at(&format!("proposals/{id}/talk")))
            .await
            .shows(200, "Sell the van");
        assert_absent(&eve, &["pay at once", "Lost before"]);
    }
    eve.open(&club.at("proposals/1/talk"))
        .await
        .shows(200, "A tent is good");
    eve.open(&club.at("polls/4"))
        .await
        .shows(200, "Where to?")
        .shows(200, "1 of 4");
}

#[tokio::test]
async fn empty_blocks_add_no_rows_to_any_database() {
    let club = Club::on_files().await;
    let rows = async || {
        let mut counts = Vec::new();
        for extension in ["db", "journal.sqlite", "pages.sqlite"] {
            let file = SqliteConnectOptions::new()
                .filename(club.config.database.with_extension(extension));
            let db = SqlitePool::connect_with(file).await.unwrap();
            let tables = sqlx::query_scalar(
                "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY 1",
            );
            let tables: Vec<String> = tables.fetch_all(&db).await.unwrap();
            for table in tables {
                let count = sqlx::query_scalar(sqlx::AssertSqlSafe(format!(
                    "SELECT count(*) FROM {table}"
                )));
                let count: i64 = count.fetch_one(&db).await.unwrap();
                counts.push((table, count));
            }
            db.close().await;
        }
        counts
    };
    let (before, height) = (
        rows().await,
        club.world.client.status().await.unwrap().height,
    );
    // More than the interval at which the relayer reads each group again.
    for _ in 0..120 {
        club.world.advance(5).await;
        club.settles().await;
    }
    assert_eq!(
        club.world.client.status().await.unwrap().height,
        height + 120
    );
    assert_eq!(rows().await, before);
}
