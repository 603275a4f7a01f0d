//! Two processes on one PostgreSQL database, and moving a site there.

use std::time::Duration;

use folkmoot_backup::{Layout, move_to_postgres};
use folkmoot_daemon::config::{Config, Home, Secret};
use folkmoot_daemon::relay::{Environment, Relay, Signers, start};
use folkmoot_rules::{Choice, ProposalId};
use harness::browser::Browser;
use harness::world::World;

use super::Club;

async fn second_process(club: &Club) -> Relay {
    let mut config = Config {
        database: club.world.folder.path().join("second.db"),
        ..club.config.clone()
    };
    // Both need the same `public_url`, because a sign-in challenge names it.
    config.peers.own = club.relay.site().unwrap().url().to_owned();
    let second = club
        .world
        .relay_from(&config, &[("club", &club.group)])
        .await;
    second.settle().await.unwrap();
    second.refresh_pages().await.unwrap();
    second
}

async fn wait_until_leader(relay: &Relay) {
    while !relay.is_leader() {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

fn sqlite_files(world: &World) -> Vec<String> {
    let files = std::fs::read_dir(world.folder.path()).unwrap().flatten();
    let names = files.map(|file| file.file_name().into_string().unwrap());
    names
        .filter(|name| name.ends_with(".db") || name.ends_with(".sqlite"))
        .collect()
}

async fn comment(browser: &mut Browser, club: &Club, text: &str) {
    browser.open(&club.at("proposals/1/talk")).await;
    browser
        .send("post", &[("words", text)])
        .await
        .shows(200, "");
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn each_request_can_go_to_either_process() {
    let club = Club::open().await;
    let (first, second) = (&club.relay, &second_process(&club).await);
    assert!(first.is_leader() && !second.is_leader());
    assert_eq!(sqlite_files(&club.world), [""; 0]);

    let (mut eve, talk) = (Browser::of(first, "Eve").await, club.at("proposals/1/talk"));
    eve.open(&talk).await.send("sign-in", &[]).await;
    eve.via(second).sign().await;
    comment(eve.via(first), &club, "Is it waterproof?").await;
    eve.via(second)
        .open(&talk)
        .await
        .shows(200, "Is it waterproof?");

    eve.via(first).open(&club.at("proposals/1")).await;
    eve.send("vote1", &[("choice", "yes")]).await;
    let receipt = eve.via(second).sign().await.path.clone();
    second.settle().await.unwrap();
    assert_eq!(
        club.world.transactions("club's relayer").await,
        0,
        "only the leader sends"
    );
    club.settles().await;
    for process in [first, second] {
        process.settle().await.unwrap();
        process.refresh_pages().await.unwrap();
        eve.via(process)
            .open(&receipt)
            .await
            .shows(200, "data-state=\"counted\"");
    }

    let stolen = eve.cookies.clone();
    eve.via(first)
        .open("/wallet")
        .await
        .send("forget", &[])
        .await;
    eve.cookies = stolen;
    eve.via(second)
        .open(&talk)
        .await
        .shows(200, "value=\"sign-in\"");
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn the_other_process_takes_over_from_one_that_is_killed() {
    let mut club = Club::open().await;
    let second = second_process(&club).await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.sign_in(&club.at("talk")).await;
    let (world, id) = (&club.site.world, ProposalId(1));
    world.vote("Ann", &club.group, id, Choice::Yes).await;
    club.settles().await;

    // Dropping a relayer aborts its tasks without any clean-up.
    drop(std::mem::replace(&mut club.site.relay, second));
    let mut receipts = Vec::new();
    for voter in ["Eve", "Fay"] {
        receipts.push(
            world
                .cast(&club.relay, voter, &club.group, id, Choice::Yes)
                .await,
        );
    }
    wait_until_leader(&club.relay).await;
    for receipt in &receipts {
        assert_eq!(
            world.final_receipt(&club.relay, receipt).await["state"],
            "carried"
        );
    }
    world.advance(4 * 86_400).await;
    club.settles().await;
    assert_eq!(
        world.proposal(&club.group, id).await.status.as_str(),
        "executed"
    );
    comment(eve.via(&club.relay), &club, "Still signed in").await;

    // The killed process comes back as the standby.
    let restarted = (club.world)
        .relay_from(&club.config, &[("club", &club.group)])
        .await;
    assert!(!restarted.is_leader());
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn a_site_keeps_its_files_until_it_is_moved() {
    const TEXT: &str = "tab\t, line\nbreak, backslash \\N and ü";
    let mut club = Club::on_files().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.sign_in(&club.at("talk")).await;
    comment(&mut eve, &club, TEXT).await;
    eve.attach("quote.txt", "12.50 EUR\0")
        .await
        .shows(200, "quote.txt");
    let id = ProposalId(1);
    let receipt = (club.world)
        .cast(&club.relay, "Eve", &club.group, id, Choice::Yes)
        .await;
    club.settles().await;
    let before = club.world.receipt(&club.relay, &receipt).await;

    let url = faults::new_postgres_database().await.unwrap();
    let home = Home::find(Some(club.world.folder.path())).unwrap();
    std::fs::write(
        home.config(),
        format!("database = \"relay.db\"\npostgres = {url:?}"),
    )
    .unwrap();
    let layout = Layout::read(&home, None).unwrap();
    let error = move_to_postgres(&layout).await.unwrap_err().to_string();
    assert!(error.contains("stop it first"), "{error}");

    // Setting `postgres` alone loses nothing.
    club.config.postgres = Some(Secret(url));
    for is_moved in [false, true] {
        club.site.relay.stop().await.unwrap();
        if is_moved {
            assert_eq!(move_to_postgres(&layout).await.unwrap().len(), 3);
            let forgetful = Config {
                postgres: None,
                ..club.site.config.clone()
            };
            let error = forgetful.relayer_database().unwrap_err().to_string();
            assert!(error.contains("relay.db.moved was moved to"), "{error}");
        }
        club.site.relay = (club.site.world)
            .relay_from(&club.site.config, &[("club", &club.group)])
            .await;
        club.settles().await;
        assert_eq!(sqlite_files(&club.world).is_empty(), is_moved);
        assert_eq!(club.world.receipt(&club.relay, &receipt).await, before);
        comment(eve.via(&club.relay), &club, &format!("Moved: {is_moved}")).await;
        eve.shows(200, "backslash \\N and ü")
            .shows(200, &format!("Moved: {is_moved}"));
        assert_eq!(eve.open("/files/2").await.html, "12.50 EUR\0");
    }
    let receipt = (club.world)
        .cast(&club.relay, "Fay", &club.group, id, Choice::Yes)
        .await;
    assert_eq!(
        club.world.final_receipt(&club.relay, &receipt).await["state"],
        "carried"
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn the_leader_mails_a_meeting_that_was_called_through_the_other_process() {
    let club = Club::with_mail_due().await;
    let second = second_process(&club).await;
    let mut eve = club.member("Eve").await;
    club.mail().await;
    let meeting = [("title", "Assembly"), ("when", "2026-01-09T19:30")];
    eve.via(&second)
        .send_at("meetings", "meeting", &meeting)
        .await;
    // The standby is killed before its next round.
    drop(second);
    let mail = club.mail().await.concat();
    assert!(mail.contains("Assembly"), "{mail}");
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn a_member_sees_her_vote_on_a_process_that_lags() {
    let club = Club::open().await;
    let second = second_process(&club).await;
    let mut eve = club.member("Eve").await;
    let page = club.at("proposals/1");
    (club.world)
        .cast(&club.relay, "Eve", &club.group, ProposalId(1), Choice::Yes)
        .await;
    club.settles().await;
    eve.open(&page).await.shows(200, "You voted");

    // The second process reads the block only after her request has arrived.
    let catch_up = async {
        tokio::time::sleep(Duration::from_millis(300)).await;
        second.refresh_pages().await.unwrap();
    };
    let (eve, ()) = tokio::join!(eve.via(&second).open(&page), catch_up);
    eve.shows(200, "You voted");
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn a_relayer_that_loses_its_postgres_setting_refuses_to_start() {
    let club = Club::open().await.restarted().await;
    club.site.relay.stop().await.unwrap();
    let forgetful = Config {
        postgres: None,
        ..club.site.config.clone()
    };
    let environment = Environment::new(club.site.world.clock.clone());
    let started = start(&forgetful, Signers::default(), environment).await;
    let error = started.unwrap_err().to_string();
    assert!(error.contains("postgres is missing"), "{error}");
    assert_eq!(sqlite_files(&club.site.world), [""; 0]);
}
