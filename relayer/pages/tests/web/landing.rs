//! The landing page, and the throwaway key that only a demo site accepts.

use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_daemon::relay::{Environment, start};
use folkmoot_runtime::demo::Demo;
use harness::world::World;

use super::{Browser, Club, Relay};

/// Creates a group that has an open proposal, and returns its address.
async fn group_with_a_seat_for(club: &Club, key: &EthereumSigner) -> String {
    let mut seat = harness::builders::signer("Maya");
    seat.holder = super::Holder::person(vec![super::Wallet::Ethereum(key.address())]);
    let seats = vec![harness::builders::member("Ann"), seat];
    let group = (club.world.create_group("cell", super::charter(3), seats)).await;
    club.world.propose("Ann", &group, "Seeds", vec![]).await;
    group
}

async fn site_for(club: &Club, group: &str, is_demo: bool) -> Relay {
    let config = super::Config {
        pages: club.config.pages.clone(),
        ..club
            .world
            .config(if is_demo { "demo.db" } else { "other.db" })
    };
    let environment = Environment {
        demo: is_demo.then(|| Demo::new().0),
        ..Environment::new(club.world.clock.clone())
    };
    let starting = start(&config, World::signers(&[("cell", group)]), environment);
    let relay = starting.await.unwrap();
    relay.settle().await.unwrap();
    relay.refresh_pages().await.unwrap();
    relay
}

#[tokio::test]
async fn a_visitor_sees_what_the_site_is_for_and_its_groups() {
    let club = Club::open().await;
    let mut visitor = Browser::of(&club.relay, "Eve").await;
    visitor.cookies.clear();
    visitor
        .open("/")
        .await
        .shows(200, "Make decisions with your co-op")
        .shows(200, "Start a group")
        .shows(200, &format!("href=\"/groups/{}\"", club.group));
    assert!(!visitor.html.contains("Try the demo"));
    (visitor.open("/?table=groups&format=csv").await).shows(200, "\"club\",4,1");
}

#[tokio::test]
async fn a_throwaway_key_signs_only_on_a_demo_site_and_only_for_its_own_wallet() {
    let club = Club::open().await;
    let [secret, other] = [1, 2].map(|number| format!("{number:064x}"));
    let key = EthereumSigner::from_hex(&secret.clone().into()).unwrap();
    let group = group_with_a_seat_for(&club, &key).await;
    let relay = site_for(&club, &group, false).await;

    let mut maya = Browser::of(&relay, "Maya").await;
    (maya.cookies).insert("folkmoot-wallet".to_owned(), key.address());
    let mut vote_with = async |relay: &Relay, secret: &str| {
        maya.via(relay);
        (maya.cookies).insert("folkmoot-demo-key".to_owned(), secret.to_owned());
        maya.open(&format!("/groups/{group}/proposals/1")).await;
        maya.send("vote1", &[("choice", "yes")]).await.path.clone()
    };
    assert!(vote_with(&relay, &secret).await.starts_with("/sign/"));
    let mut stranger = Browser::of(&relay, "Fay").await;
    stranger.open("/demo").await.shows(404, "");
    stranger.send("demo", &[]).await.shows(404, "");

    relay.stop().await.unwrap();
    let relay = site_for(&club, &group, true).await;
    assert!(vote_with(&relay, &other).await.starts_with("/sign/"));
    assert!(vote_with(&relay, "not a key").await.starts_with("/sign/"));
    assert!(vote_with(&relay, &secret).await.starts_with("/receipts/"));
}

#[tokio::test]
async fn a_sign_in_from_another_site_on_the_same_host_is_ignored() {
    let club = Club::open().await;
    for (name, expected) in [
        ("A stranger", "Make decisions with your co-op"),
        ("Eve", "Your groups"),
    ] {
        let mut visitor = Browser::of(&club.relay, name).await;
        visitor
            .cookies
            .insert("folkmoot-session".to_owned(), "ab".repeat(32));
        visitor
            .open("/")
            .await
            .shows(200, expected)
            .shows(200, "Sign in");
    }
}

#[tokio::test]
async fn a_sign_in_from_another_site_is_ignored_before_the_first_group_exists() {
    let club = Club::open().await;
    let config = super::Config {
        pages: club.config.pages.clone(),
        ..club.world.config("new.db")
    };
    let relay = club.world.relay_from(&config, &[]).await;
    relay.settle().await.unwrap();
    let mut visitor = Browser::of(&relay, "Eve").await;
    let session = ("folkmoot-session".to_owned(), "ab".repeat(32));
    visitor.cookies.extend([session]);
    visitor.open("/").await;
    visitor.shows(200, "Make decisions with your co-op");
}

#[tokio::test]
async fn a_throwaway_key_from_another_demo_is_forgotten_although_it_has_a_seat_here() {
    let club = Club::open().await;
    let secret = format!("{:064x}", 1);
    let key = EthereumSigner::from_hex(&secret.clone().into()).unwrap();
    let group = group_with_a_seat_for(&club, &key).await;
    let relay = site_for(&club, &group, false).await;

    let mut visitor = Browser::of(&relay, "A stranger").await;
    visitor.cookies.extend([
        ("folkmoot-session".to_owned(), "ab".repeat(32)),
        ("folkmoot-wallet".to_owned(), key.address()),
        ("folkmoot-demo-key".to_owned(), secret),
    ]);
    visitor.open("/").await;
    visitor.shows(200, "Make decisions with your co-op");
    let demo = site_for(&club, &group, true).await;
    visitor
        .via(&demo)
        .open("/")
        .await
        .shows(200, "Try the demo");
}
