//! The web app without JavaScript, including its defences against attacks. `tests/browser` tests it in a real browser.
//!
//! Most tests start with `Club::open`, which sets up a group, a relayer and a mail server, and then use a `Browser`.
#![expect(clippy::unwrap_used, reason = "a test ends at the first surprise")]

mod account;
mod addresses;
mod api_groups;
mod api_sign_in;
mod api_tokens;
mod assembly;
mod ballot_mail;
mod bank_accounts;
mod bank_transfers;
mod board;
mod booking_costs;
mod books;
mod books_api;
mod books_dues;
mod books_mistakes;
mod books_permissions;
mod books_statements;
mod books_steps;
mod calendars;
mod charters;
mod committees;
mod complete_group;
mod coop;
mod corrections;
mod database_down;
mod delegating;
mod devices;
mod discussions;
mod elections;
mod equal_titles;
mod escaping;
mod every_proposal;
mod federation;
mod file_migration;
mod files;
mod first_meeting;
mod first_officers;
mod forming;
mod founder_links;
mod founding;
mod founding_defaults;
mod funding;
mod host;
mod idle_mail;
mod inbox;
mod input;
mod inventory;
mod invitation_privacy;
mod invitations;
mod joint;
mod joint_books;
mod joint_books_setups;
mod joint_discussion;
mod joint_picture;
mod joint_privacy;
mod joint_updates;
mod key_links;
mod landing;
mod large_groups;
mod large_mailing;
mod letters;
mod list_columns;
mod list_review;
mod list_rows;
mod logos;
mod lost_devices;
mod low_shares;
mod mail;
mod mail_histories;
mod meeting_demands;
mod meetings;
mod member_accounts;
mod member_list;
mod minimum_release;
mod minutes;
mod motions;
mod names;
mod namesakes;
mod navigation;
mod new_group;
mod new_wallets;
mod news;
mod opening;
mod orders_under_a_rule;
mod organisations;
mod outages;
mod outbox;
mod oversight;
mod pagination;
mod paired;
mod pairing;
mod partner_checks;
mod partner_links;
mod payment_votes;
mod payments;
mod payments_to_check;
mod permissions;
mod personal_data;
mod plain_words;
mod polls;
mod postgres;
mod preflight;
mod privacy;
mod private_names;
mod proposal_page;
mod public_fields;
mod reader_answers;
mod recovery;
mod remote_answers;
mod remote_books;
mod remote_decisions;
mod remote_departures;
mod remote_discussion;
mod remote_dues;
mod remote_federation;
mod remote_oversight;
mod remote_parts;
mod remote_releases;
mod remote_secret_ballots;
mod remote_steps;
mod restored_payments;
mod restores;
mod retried_requests;
mod review_terms;
mod role_changes;
mod rollbacks;
mod room;
mod room_results;
mod room_rules;
mod rules;
mod rules_editor;
mod same_everywhere;
mod secret_ballots;
mod sent_twice;
mod sessions;
mod shared_address;
mod shared_resources;
mod sharing_terms;
mod sign_in;
mod signing_keys;
mod silent_partners;
mod stale_entries;
mod statement_pages;
mod storage;
mod subscribing;
mod task_mail;
mod tasks;
mod threads;
mod transfer;
mod turns;
mod two_sites;
mod units;
mod unreached;
mod unsaved_forms;
mod unsigned;
mod updates;
mod venture_changes;
mod vetoed_again;
mod vocabulary;
mod voting;
mod wider_community;
mod year_report;
mod years;

use std::sync::atomic::Ordering;
use std::time::Duration;

use folkmoot_daemon::config::{Config, Secret, Site};
use folkmoot_daemon::relay::Relay;
use folkmoot_group::action::Action;
use folkmoot_group::charter::{CharterSpec, Filling, Role};
use folkmoot_group::msg::{QueryMsg, SeatSpec};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::{Choice, ProposalId, Seconds};
use harness::browser::{Browser, Mailbox, between};
use harness::builders::{charter, ethereum, member, signer, spend};
use harness::club::Club;
use harness::keys::key_of;
use harness::world::{DAY, World};

#[tokio::test]
async fn a_vote_needs_no_javascript_and_a_seat_of_two_signs_one_after_the_other() {
    let club = Club::open().await;
    let mut bea = Browser::of(&club.relay, "Bea").await;
    bea.shows(200, ">&#60;b&#62;Tent")
        .open(&club.at("proposals/1"))
        .await;
    bea.shows(200, "Pay €12.50 to Ann")
        .shows(200, "€87.50 would be left")
        .shows(200, "Yes from 2 more members")
        .shows(200, "0 of 4 voted");
    bea.send("vote1", &[("choice", "yes"), ("reason", "dry\u{202e}")])
        .await
        .shows(422, "Character 4");
    bea.send(
        "vote1",
        &[("choice", "yes"), ("reason", "It rains\r\na lot")],
    )
    .await;
    let (paper, own, foreign) = (
        bea.path.clone(),
        bea.signature_of("Bea"),
        bea.signature_of("Eve"),
    );
    bea.send("sign", &[("signature", &foreign)])
        .await
        .shows(403, "sign again");
    bea.sign().await.shows(200, "1 so far, 1 to go");
    bea.send("sign", &[("signature", &own)])
        .await
        .shows(403, "1 so far");
    let mut ben = Browser::of(&club.relay, "Ben").await;
    ben.open(&paper)
        .await
        .shows(200, "prepared in another browser");
    club.while_polling(ben.sign()).await;
    bea.open(&paper)
        .await
        .shows(200, "Your vote was counted in block")
        .shows(200, "Tent")
        .shows(200, "You voted yes on");
    bea.open("/").await.shows(200, "").lacks("id=\"needs\"");
    bea.open(&club.at("proposals/1?table=ballots&format=csv"))
        .await
        .shows(200, "\"'=1+1 (4)\",\"yes\",1,\"It rains\na lot\"");
    bea.open(&club.at("proposals/1?table=silent&format=json"))
        .await
        .shows(
            200,
            r#"[{"member":"Ann (1)"},{"member":"Eve (2)"},{"member":"Fay (3)"}]"#,
        );

    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("proposals/1"))
        .await
        .send("vote1", &[("choice", "no"), ("reason", "Too dear")])
        .await;
    let mut fay = Browser::of(&club.relay, "Fay").await;
    fay.open(&club.at("proposals/1")).await;
    club.world.advance(3 * DAY).await;
    club.settles().await;
    fay.send("vote1", &[("choice", "no"), ("reason", "Too big")])
        .await
        .shows(409, "Voting has closed")
        .shows(409, "Too big");
    eve.sign()
        .await
        .shows(409, "Voting has closed")
        .shows(409, "Too dear");
}

#[tokio::test]
async fn forged_requests_and_sessions_and_replayed_sign_ins_are_refused() {
    let club = Club::open().await;
    let (talk, mut eve, mut thief) = (
        club.at("talk"),
        Browser::of(&club.relay, "Eve").await,
        Browser::of(&club.relay, "Eve").await,
    );
    eve.open(&talk)
        .await
        .send("sign-in", &[])
        .await
        .shows(200, "wants you to sign in with your Ethereum account");
    let (paper, signature) = (eve.path.clone(), eve.signature_of("Eve"));
    let signed = [("signature", signature.as_str())];
    thief
        .open(&paper)
        .await
        .send("sign", &signed)
        .await
        .shows(404, "expired");
    eve.send("sign", &signed).await.shows(200, "id=\"threads\"");
    eve.open(&paper)
        .await
        .send("sign", &signed)
        .await
        .shows(404, "expired");
    thief
        .open(&talk)
        .await
        .send("sign-in", &[])
        .await
        .send("sign", &signed)
        .await
        .shows(403, "sign again");

    // A stranger's session doesn't work under a member's name.
    let mut stranger = Browser::of(&club.relay, "Mallory").await;
    stranger
        .sign_in(&talk)
        .await
        .shows(403, "You aren&#39;t a member");
    for session in [stranger.cookies["folkmoot-session"].clone(), "0".repeat(32)] {
        thief.cookies.insert("folkmoot-session".to_owned(), session);
        thief
            .open(&talk)
            .await
            .send_at("threads/round", "round", &[("question", "Who?")])
            .await
            .shows(403, "not signed in");
    }
    eve.open(&talk)
        .await
        .send_at(
            "threads/round",
            "round",
            &[("question", "Who?"), ("csrf", "guessed")],
        )
        .await
        .shows(403, "didn&#39;t come from this site");
    eve.open(&club.at("meetings"))
        .await
        .send("meeting", &[("title", &"x".repeat(100_000))])
        .await
        .shows(413, "shorten it");
    eve.open("/preferences?back=//example.org")
        .await
        .send("preferences", &[("language", "es"), ("zone", "UTC")])
        .await
        .shows(200, "Inicio");
    club.waits(Duration::from_secs(30 * DAY)).await;
    eve.open(&talk).await.shows(200, "Inicia sesión");
}

#[tokio::test]
async fn each_member_speaks_once_and_only_authors_can_erase_their_comments() {
    const WORDS: &str = "I was afraid all winter";
    let club = Club::open().await;
    let (mut eve, mut fay) = (
        Browser::of(&club.relay, "Eve").await,
        Browser::of(&club.relay, "Fay").await,
    );
    eve.sign_in(&club.at("talk"))
        .await
        .send_at("threads/round", "round", &[("question", "How are you?")])
        .await;
    eve.send("post", &[("words", WORDS)])
        .await
        .shows(200, WORDS)
        .send("post", &[("words", "Also")])
        .await
        .shows(409, "spoken");
    eve.open(&club.at("propose/statement"))
        .await
        .send("review", &[("title", "An idea"), ("button", "draft")])
        .await
        .shows(200, "Edit and submit");
    assert!(!fay.open(&club.at("talk/1")).await.html.contains("afraid"));
    fay.sign_in(&club.at("talk/1"))
        .await
        .shows(200, WORDS)
        .send("delete2", &[])
        .await
        .shows(403, "Only the author");
    assert!(
        !fay.open(&eve.path)
            .await
            .shows(200, "An idea")
            .html
            .contains("Edit and submit")
    );
    // PostgreSQL skips the id of a post that it has refused.
    let delete = format!("delete{}", eve.path.rsplit('/').next().unwrap());
    fay.send(&delete, &[]).await.shows(403, "Only the author");

    eve.open("/my-words?format=json").await.shows(200, WORDS);
    assert!(club.stores(WORDS).await);
    eve.open(&club.at("talk/1"))
        .await
        .send("delete2", &[])
        .await
        .shows(200, "Deleted by its author");
    assert!(!club.stores(WORDS).await);
    eve.send("post", &[("words", "Again")])
        .await
        .shows(409, "spoken");
}

#[tokio::test]
async fn mail_goes_once_to_confirmed_addresses_and_reminds_only_non_voters() {
    let club = Club::open().await;
    let mut tokens = Vec::new();
    for (name, often) in [
        ("Eve", "each"),
        ("Fay", "each"),
        ("Bea", "digest"),
        ("Ben", "each"),
    ] {
        let mut browser = Browser::of(&club.relay, name).await;
        browser
            .sign_in("/notifications")
            .await
            .send(
                "subscribe",
                &[("mail", "root@db.internal"), ("often", often)],
            )
            .await
            .shows(422, "Enter an email address");
        browser
            .send(
                "subscribe",
                &[("mail", &format!("{name}@example.org")), ("often", often)],
            )
            .await
            .shows(200, "We sent a confirmation link");
        let token = between(&club.mailbox.new_mail()[0], "/mail/", ">").to_owned();
        assert!(!browser.html.contains(&token));
        browser.open(&format!("/mail/{token}/confirm")).await;
        if name != "Ben" {
            browser
                .send("confirm-mail", &[])
                .await
                .shows(200, "Confirmed");
        }
        tokens.push(token);
    }
    let told = |mails: &[String], what: &str| {
        mails
            .iter()
            .filter(|mail| mail.contains(what))
            .map(|mail| between(mail, "To: ", "@"))
            .collect::<Vec<_>>()
            .join(" ")
    };
    assert_eq!(told(&club.mail().await, ""), "Eve Fay Bea");
    club.world
        .cast(&club.relay, "Eve", &club.group, ProposalId(1), Choice::Yes)
        .await;
    club.world.advance(2 * DAY + 60).await;
    club.mailbox.is_down.store(true, Ordering::SeqCst);
    assert_eq!(told(&club.mail().await, ""), "");
    club.mailbox.is_down.store(false, Ordering::SeqCst);
    assert_eq!(told(&club.mail_after(5).await, "you have not voted"), "Fay");
    assert_eq!(told(&club.mail().await, ""), "", "once");

    let stop = club
        .world
        .http
        .post(format!("{}/mail/{}", club.relay.api_url(), tokens[1]));
    assert!(
        stop.body("List-Unsubscribe=One-Click")
            .send()
            .await
            .unwrap()
            .status()
            .is_success()
    );
    club.world.advance(DAY).await;
    club.world
        .propose("Ann", &club.group, "Another", vec![])
        .await;
    let mails = club.mail_by_morning().await;
    assert_eq!(
        [
            told(&mails, ": too few voted"),
            told(&mails, "is open until")
        ],
        ["Eve", "Eve"]
    );

    // Email addresses are deleted if the member has left, or never confirmed the address.
    let are_kept = async || {
        futures::future::join_all(["Eve@", "Ben@", "Bea@"].map(|name| club.stores(name))).await
    };
    assert_eq!(are_kept().await, [true; 3]);
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("do/leave"))
        .await
        .send("review", &[])
        .await;
    club.while_polling(eve.sign()).await;
    club.world.advance(28 * DAY).await;
    club.mail().await;
    assert_eq!(are_kept().await, [false, false, true]);
}

#[tokio::test]
async fn feeds_calendars_and_streams_show_updates_and_a_calendar_can_be_revoked() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    for feed in [
        club.at("feed.atom"),
        format!("/members/{}/feed.atom", ethereum("Eve").address()),
    ] {
        eve.open(&feed)
            .await
            .shows(200, "<title>club: “&#60;b&#62;Tent");
    }
    let meeting = [
        ("title", "Assembly"),
        ("when", "2026-02-01T19:30"),
        ("link", "https://meet.example.org/x"),
    ];
    eve.sign_in(&club.at("talk"))
        .await
        .send_at("meetings", "meeting", &meeting)
        .await
        .shows(200, "1 February, 7:30 pm");
    eve.open(&club.at("calendar.ics"))
        .await
        .shows(200, "</b>\\; \"big\"\\, & dry")
        .shows(200, "DTSTART:20260104T");
    assert!(!eve.html.contains("Assembly") && eve.html.split("\r\n").all(|line| line.len() <= 75));
    eve.open("/notifications").await.send("calendar", &[]).await;
    let own = format!(
        "/members/{}",
        between(
            eve.html.split_once("<h2>Calendar").unwrap().1,
            "/members/",
            "?"
        )
    );
    eve.open(&own)
        .await
        .shows(200, "DTSTART:20260201T193000Z")
        .shows(200, "URL:https://meet.example.org/x");
    eve.open("/notifications")
        .await
        .send("calendar", &[])
        .await
        .open(&own)
        .await
        .shows(404, "Page not found");

    let mut stream = club
        .world
        .http
        .get(format!("{}{}", club.relay.api_url(), club.at("events")))
        .send()
        .await
        .unwrap();
    let first = stream.chunk().await.unwrap().unwrap();
    club.world
        .vote("Ann", &club.group, ProposalId(1), Choice::Yes)
        .await;
    club.settles().await;
    let second = stream.chunk().await.unwrap().unwrap();
    assert!(
        second.starts_with(b"data: ") && second != first,
        "{second:?}"
    );
}

#[tokio::test]
async fn one_address_leaves_streams_for_others() {
    let club = Club::open().await;
    let url = format!("{}{}", club.relay.api_url(), club.at("events"));
    let mut open = Vec::new();
    for (last, status) in [(1, 200); 16].into_iter().chain([(1, 204), (2, 200)]) {
        let request = club
            .world
            .http
            .get(&url)
            .header("x-forwarded-for", format!("203.0.113.{last}"));
        let stream = request.send().await.unwrap();
        assert_eq!(stream.status().as_u16(), status);
        open.push(stream);
    }
}

#[tokio::test]
async fn each_link_of_a_group_leads_to_a_page_and_no_empty_form_breaks_one() {
    let club = Club::open().await;
    let (mut eve, group) = (
        Browser::of(&club.relay, "Eve").await,
        format!("/groups/{}", club.group),
    );
    eve.sign_in(&format!("{group}/talk")).await;
    let mut pages = club.while_polling(eve.crawl(&group)).await;
    // No page links to the proposals that don't apply to this group.
    let unlisted = "rescind appoint apprentice release representative leave-group stake pledge take-stake \
                    withdraw-upstream withdraw-objection veto end-review answer guard dismiss-house";
    for kind in unlisted.split(' ') {
        pages += eve.crawl(&club.at(&format!("propose/{kind}"))).await;
    }
    assert!(pages > 50, "{pages}");
}
