//! Sign-ins to the web app are stored in its database.

use std::collections::BTreeMap;
use std::time::Duration;

use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, SeatSpec};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::SeatId;
use harness::builders::{ethereum, signer};
use harness::world::{DAY, GENESIS};
use sqlx::SqlitePool;
use sqlx::sqlite::SqliteConnectOptions;

use super::coop::Coop;
use super::inventory::connect;
use super::{Browser, Club, between};

type Cookies = BTreeMap<String, String>;

async fn sign_in(club: &Club) -> Browser {
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.sign_in(&club.at("talk")).await;
    eve
}

async fn is_signed_in(club: &Club, cookies: &Cookies) -> bool {
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.cookies.clone_from(cookies);
    eve.open("/account").await.shows(200, "");
    eve.html.contains("This device<")
}

/// Stops the relayer, runs `meanwhile`, and starts the relayer again.
async fn restart(mut club: Club, meanwhile: impl Future<Output = ()>) -> Club {
    club.site.relay.stop().await.unwrap();
    meanwhile.await;
    club.site.relay = club
        .site
        .world
        .relay_from(&club.site.config, &[("club", &club.group)])
        .await;
    club.settles().await;
    club
}

/// Returns the ids of the stored sessions.
async fn stored(club: &Club) -> Vec<String> {
    let file = club.config.database.with_extension("pages.sqlite");
    let options = SqliteConnectOptions::new().filename(file);
    let db = SqlitePool::connect_with(options).await.unwrap();
    let ids = sqlx::query_scalar("SELECT id FROM tokens WHERE kind = 'session'")
        .fetch_all(&db)
        .await;
    db.close().await;
    ids.unwrap()
}

#[tokio::test]
async fn a_sign_in_survives_a_restart_and_ends_after_thirty_days_without_use() {
    let club = Club::on_files().await;
    let used = sign_in(&club).await.cookies;
    let unused = sign_in(&club).await.cookies;
    let club = restart(club, async {}).await;
    club.world.clock.advance(Duration::from_secs(30 * DAY - 1));
    assert!(is_signed_in(&club, &used).await);
    club.world.clock.advance(Duration::from_secs(1));
    assert!(!is_signed_in(&club, &unused).await);
    assert!(is_signed_in(&club, &used).await);
    club.relay.site().unwrap().clean_up().await;
    assert_eq!(stored(&club).await.len(), 1, "the expired row is deleted");
    club.world.clock.advance(Duration::from_secs(30 * DAY - 1));
    assert!(!is_signed_in(&club, &used).await);
}

#[tokio::test]
async fn a_session_and_its_cookies_are_renewed_once_a_day() {
    let club = Club::on_files().await;
    let mut eve = sign_in(&club).await;
    let cookies = eve.cookies.clone();
    let mut db = connect(&club.config.database.with_extension("pages.sqlite")).await;
    let expiry = || {
        sqlx::query_scalar::<sqlx::Any, i64>("SELECT expires_at FROM tokens WHERE kind = 'session'")
    };
    for (seconds, is_renewed) in [(DAY - 1, false), (1, true), (1, false), (DAY, true)] {
        club.waits(Duration::from_secs(seconds)).await;
        let before: i64 = expiry().fetch_one(&mut db).await.unwrap();
        eve.open("/").await.shows(200, "");
        let after: i64 = expiry().fetch_one(&mut db).await.unwrap();
        assert_eq!(after != before, is_renewed);
        let set = format!("{:?}", eve.headers);
        for name in ["folkmoot-session=", "folkmoot-wallet=", "folkmoot-csrf="] {
            assert_eq!(set.contains(name), is_renewed, "{set}");
        }
    }
    assert_eq!(eve.cookies, cookies);
}

#[tokio::test]
async fn without_a_session_no_page_claims_that_nothing_is_waiting() {
    let (mut coop, [mut ada, ..]) = Coop::with_members("members").await;
    // Eve is also in a public group.
    for member in [&mut ada, &mut coop.eve] {
        member.open("/").await.lacks("been signed out");
        member.cookies.remove("folkmoot-session");
        for path in ["/", "/groups", "/search?search=shop"] {
            member.open(path).await.lacks("caught up");
            member
                .shows(200, "been signed out")
                .shows(200, "/wallet?back=");
        }
    }
}

#[tokio::test]
async fn a_member_of_a_public_group_can_tell_that_she_is_signed_out() {
    let club = Club::open().await;
    let mut eve = sign_in(&club).await;
    let signs_of_a_session = ["Hello, ", "href=\"/account\""];
    eve.open("/").await.lacks("Sign in to see everything");
    for sign in signs_of_a_session {
        eve.shows(200, sign);
    }
    eve.cookies.remove("folkmoot-session");
    eve.open("/").await.shows(200, "Sign in to see everything");
    eve.shows(200, "Tent");
    for sign in signs_of_a_session {
        eve.lacks(sign);
    }
}

#[tokio::test]
async fn a_form_that_is_sent_without_a_session_comes_back_after_signing_in() {
    for (privacy, lost) in [
        ("members", &["session"][..]),
        ("names", &["session", "wallet"]),
    ] {
        let (coop, [mut ada, mut bo, _]) = Coop::with_members(privacy).await;
        for (page, form) in [
            ("threads/new", "thread"),
            ("payments/new", "review"),
            ("propose/statement", "review"),
        ] {
            ada.open(&coop.at(page)).await;
            let wallet = ada.cookies["folkmoot-wallet"].clone();
            for name in lost {
                ada.cookies.remove(&format!("folkmoot-{name}"));
            }
            ada.send(form, &[("title", "A new awning")]).await;
            ada.shows(403, "We have kept what you typed");
            let token = between(&ada.html, "unsent%3D", "\"");
            let back = coop.at(&format!("{page}?unsent={token}"));
            bo.open(&back).await.lacks("A new awning");
            ada.cookies.insert("folkmoot-wallet".to_owned(), wallet);
            ada.sign_in("/account").await;
            ada.open(&back).await.shows(200, "A new awning");
        }
    }
}

#[tokio::test]
async fn only_a_page_that_has_the_form_says_that_it_was_filled_in() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    ada.open(&coop.at("threads/new")).await;
    ada.cookies.remove("folkmoot-session");
    ada.send("thread", &[("title", "A new awning")]).await;
    let token = between(&ada.html, "unsent%3D", "\"").to_owned();
    let at = |page: &str| coop.at(&format!("{page}?unsent={token}"));

    // Somebody else signs in on the same browser.
    let mut stranger = Browser::of(&coop.club.relay, "Noor").await;
    stranger.sign_in("/account").await;
    let browser_id = ada.cookies["folkmoot-csrf"].clone();
    stranger
        .cookies
        .insert("folkmoot-csrf".to_owned(), browser_id);
    stranger.open(&at("threads/new")).await.shows(403, "");
    stranger.lacks("filled in");
    stranger.lacks("A new awning");

    ada.sign_in("/account").await;
    ada.open(&at("threads/new")).await.shows(200, "filled in");
    ada.open(&at("seats")).await.lacks("filled in");
    ada.shows(200, "no longer has it")
        .shows(200, "A new awning");
}

#[tokio::test]
async fn signing_out_ends_that_session_permanently() {
    let club = Club::open().await;
    let (mut laptop, phone) = (sign_in(&club).await, sign_in(&club).await);
    let stolen = laptop.cookies.clone();
    laptop.open("/wallet").await.send("forget", &[]).await;
    assert!(!is_signed_in(&club, &stolen).await);
    let club = restart(club, async {}).await;
    assert!(!is_signed_in(&club, &stolen).await);
    assert!(is_signed_in(&club, &phone.cookies).await);
}

#[tokio::test]
async fn a_restore_ends_all_sign_ins() {
    let club = Club::on_files().await;
    let cookies = sign_in(&club).await.cookies;
    let file = club.config.database.with_extension("pages.sqlite");
    let restore = async {
        let recorded = folkmoot_runtime::record_restore(&file, GENESIS - 1..GENESIS, true);
        recorded.await.unwrap();
    };
    let club = restart(club, restore).await;
    assert!(!is_signed_in(&club, &cookies).await);
}

#[tokio::test]
async fn the_database_has_no_usable_cookie() {
    let club = Club::on_files().await;
    let mut cookies = sign_in(&club).await.cookies;
    let id = stored(&club).await.pop().unwrap();
    assert!(club.world.has_on_disk(&id));
    assert!(!club.world.has_on_disk(&cookies["folkmoot-session"]));
    cookies.insert("folkmoot-session".to_owned(), id);
    assert!(!is_signed_in(&club, &cookies).await);
}

#[tokio::test]
async fn a_half_signed_vote_survives_a_restart() {
    let club = Club::open().await;
    let mut bea = Browser::of(&club.relay, "Bea").await;
    bea.open(&club.at("proposals/1")).await;
    bea.send("vote1", &[("choice", "yes")]).await.sign().await;
    let request = bea.path.clone();
    for secret in [
        request.trim_start_matches("/sign/"),
        &bea.cookies["folkmoot-csrf"],
    ] {
        assert!(!club.world.has_on_disk(secret));
    }
    let club = restart(club, async {}).await;
    let mut ben = Browser::of(&club.relay, "Ben").await;
    ben.open(&request).await.sign().await;
    let receipt = ben.path.clone();
    club.settles().await;
    ben.open(&receipt)
        .await
        .shows(200, "data-state=\"counted\"");
}

#[tokio::test]
async fn a_sign_in_does_not_store_the_url_that_it_returns_to() {
    let club = Club::on_files().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let page = club.at("talk?secret=swordfish");
    eve.open(&page).await.send("sign-in", &[]).await;
    assert!(!club.world.has_on_disk("swordfish"));
    assert_eq!(eve.sign().await.path, page);
}

#[tokio::test]
async fn a_session_of_an_earlier_release_lasts_for_the_rest_of_its_hour() {
    let club = Club::on_files().await;
    let cookies = sign_in(&club).await.cookies;
    let file = club.config.database.with_extension("pages.sqlite");
    let db = SqlitePool::connect_with(SqliteConnectOptions::new().filename(file));
    let db = db.await.unwrap();
    let rewrite = sqlx::query("UPDATE tokens SET body = $1, expires_at = started_at + 3600");
    let body = format!(r#"{{"wallet":"{}"}}"#, ethereum("Eve").address());
    rewrite.bind(body).execute(&db).await.unwrap();
    db.close().await;
    club.world.clock.advance(Duration::from_secs(3_599));
    assert!(is_signed_in(&club, &cookies).await);
    club.world.clock.advance(Duration::from_secs(1));
    assert!(!is_signed_in(&club, &cookies).await);
}

/// Returns the cookies of a new session, which needs no seat.
async fn session_of(club: &Club, name: &'static str) -> Cookies {
    let mut browser = Browser::of(&club.relay, name).await;
    browser.sign_in("/account").await;
    browser.cookies
}

#[tokio::test]
async fn dropping_a_wallet_ends_its_sessions_but_leaving_does_not() {
    let club = Club::open().await;
    let newcomer = session_of(&club, "Noor").await;
    let leaver = session_of(&club, "Fay").await;
    // This device signs in before its wallet is admitted, and stays idle until it has been dropped.
    let idle = session_of(&club, "Gil's phone").await;
    let wallets = ["Gil", "Gil's phone"].map(|name| Wallet::Ethereum(ethereum(name).address()));
    let seat = SeatSpec {
        holder: Holder::person(wallets.to_vec()),
        ..signer("Gil")
    };
    club.decides(vec![Action::AdmitSeat { seat }]).await;
    club.relay.site().unwrap().clean_up().await;
    let (laptop, phone) = (session_of(&club, "Gil").await, wallets[1].key());

    let orders: [(_, _, &[_]); 2] = [
        ("Gil's phone", "do/drop-wallet", &[("wallet", phone)]),
        ("Fay", "do/leave", &[]),
    ];
    for (name, form, fields) in orders {
        let mut member = Browser::of(&club.relay, name).await;
        member.open(&club.at(form)).await;
        club.while_polling(member.send("review", fields).await.sign())
            .await;
        member.open(&member.path.clone()).await;
        member.shows(200, "data-state=\"counted\"");
    }
    assert!(!is_signed_in(&club, &idle).await);
    for cookies in [laptop, newcomer, leaver] {
        assert!(is_signed_in(&club, &cookies).await);
    }
}

#[tokio::test]
async fn a_recovery_ends_the_old_wallets_sessions_when_it_completes() {
    let club = Club::open().await;
    let old = session_of(&club, "Eve").await;
    // The founder has an account, and so can send the message that completes the recovery.
    let (seat, wallet) = (SeatId(2), Wallet::Cosmos(club.world.address("founder")));
    club.decides(vec![Action::RecoverSeat { seat, wallet }])
        .await;
    assert!(is_signed_in(&club, &old).await, "she can still contest it");
    club.world.advance(8 * DAY).await;
    let complete = ExecuteMsg::CompleteRecovery { seat };
    let completed = club.world.call("founder", &club.group, &complete).await;
    completed.unwrap();
    club.settles().await;
    assert!(!is_signed_in(&club, &old).await);
}

#[tokio::test]
async fn a_form_with_an_old_csrf_token_is_never_applied_and_is_kept_only_from_this_site() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    let url = format!("{}{}", coop.club.relay.api_url(), coop.at("threads/new"));
    let fields = [
        ("form", "thread"),
        ("csrf", "old"),
        ("title", "A new awning"),
        ("text", "Blue"),
    ];
    for (sender, cookies, is_kept) in [
        (Some("same-origin"), &[][..], true),
        (Some("same-origin"), &["csrf"], true),
        (Some("same-origin"), &["session", "wallet"], true),
        (Some("same-origin"), &["session", "wallet", "csrf"], false),
        (Some("same-site"), &["csrf"], false),
        (Some("cross-site"), &[], false),
        (None, &["csrf"], false),
    ] {
        let names = cookies.iter().map(|name| format!("folkmoot-{name}"));
        let pairs: Vec<_> = names
            .map(|name| format!("{name}={}", ada.cookies[&name]))
            .collect();
        let mut request = coop
            .club
            .world
            .http
            .post(&url)
            .header("cookie", pairs.join("; "));
        if let Some(sender) = sender {
            request = request.header("sec-fetch-site", sender);
        }
        let response = request.form(&fields).send().await.unwrap();
        assert_eq!(response.status(), 403);
        let html = response.text().await.unwrap();
        assert_eq!(
            html.contains("unsent%3D"),
            is_kept,
            "{sender:?} {cookies:?}"
        );
    }
    ada.open(&coop.at("talk"))
        .await
        .shows(200, "")
        .lacks("A new awning");
}
