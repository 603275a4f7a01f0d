//! Sessions of the commons are stored in its database, and shared between processes.

use std::time::Duration;

use folkmoot_commons::wire::{Grant, Tokens};
use folkmoot_commons::{Refusal, Rule};
use folkmoot_hub::Hub;
use harness::backup;
use harness::browser::{Browser, between};

use super::cluster::{Cluster, count, run, sign};
use super::openid::{cluster_with, provider};

/// Returns a challenge for the bakery's steward.
fn challenge(cluster: &Cluster) -> String {
    let challenge = cluster.hub(0).challenge(&cluster.wallet("bakery"));
    challenge.unwrap().text
}

async fn answer(hub: &Hub, text: &str) -> Result<Tokens, Refusal> {
    let grant = Grant::Wallet {
        text: text.to_owned(),
        signature: sign("bakery", text).await,
        cooperative: None,
        bind: None,
    };
    hub.grant(grant).await
}

async fn refresh(hub: &Hub, tokens: &Tokens) -> Result<Tokens, Refusal> {
    let refresh_token = tokens.refresh_token.clone();
    hub.grant(Grant::RefreshToken { refresh_token }).await
}

async fn restart(cluster: &mut Cluster) {
    cluster.stop(0).await;
    cluster.start(0).await;
}

#[track_caller]
fn assert_signed_out<T>(outcome: Result<T, Refusal>, reason: &str) {
    let refusal = outcome.err().unwrap();
    assert_eq!(refusal.rule, Rule::SignedOut);
    assert!(refusal.detail.contains(reason), "{refusal}");
}

#[tokio::test]
async fn tokens_and_challenges_survive_a_restart() {
    let mut cluster = Cluster::of(2, 1, |_| {}).await;
    let (used, unused) = (challenge(&cluster), challenge(&cluster));
    let tokens = answer(cluster.hub(0), &used).await.unwrap();
    restart(&mut cluster).await;
    let hub = cluster.hub(0);
    let caller = hub.authenticate(&tokens.access_token).await.unwrap();
    assert_eq!(caller.wallet, cluster.wallet("bakery"));
    let next = refresh(hub, &tokens).await.unwrap();
    for token in [&tokens.access_token, &next.access_token] {
        hub.authenticate(token).await.unwrap();
    }
    assert_signed_out(answer(hub, &used).await, "already been used");
    answer(hub, &unused).await.unwrap();
}

#[tokio::test]
async fn a_revoked_session_stays_revoked_after_a_restart() {
    let mut cluster = Cluster::of(2, 1, |_| {}).await;
    let first = answer(cluster.hub(0), &challenge(&cluster)).await.unwrap();
    let second = refresh(cluster.hub(0), &first).await.unwrap();
    restart(&mut cluster).await;
    assert_signed_out(refresh(cluster.hub(0), &first).await, "used twice");
    restart(&mut cluster).await;
    let hub = cluster.hub(0);
    assert_signed_out(hub.authenticate(&second.access_token).await, "has expired");
    assert_signed_out(refresh(hub, &second).await, "used twice");
}

#[tokio::test]
async fn two_processes_share_sessions_and_accept_each_grant_once() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let twin = cluster.start_replica().await;
    let (one, other) = (cluster.hub(0), &twin.commons().unwrap().hub);
    let text = challenge(&cluster);
    let tokens = answer(other, &text).await.unwrap();
    assert_signed_out(answer(one, &text).await, "already been used");
    for hub in [one, other] {
        hub.authenticate(&tokens.access_token).await.unwrap();
    }
    let (first, second) = tokio::join!(refresh(one, &tokens), refresh(other, &tokens));
    assert_ne!(first.is_ok(), second.is_ok());
    for hub in [one, other] {
        hub.settle().await.unwrap();
        assert_signed_out(hub.authenticate(&tokens.access_token).await, "has expired");
    }
}

#[tokio::test]
async fn only_the_first_use_of_an_access_token_queries_the_database() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let (hub, token) = (cluster.hub(0), cluster.token("bakery").await);
    hub.authenticate(&token).await.unwrap();
    let before = hub.metrics.database_uses.get();
    hub.authenticate(&token).await.unwrap();
    assert_eq!(hub.metrics.database_uses.get(), before);
}

#[tokio::test]
async fn an_altered_token_or_challenge_is_refused() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let (hub, text) = (cluster.hub(0), challenge(&cluster));
    let nonce = between(&text, "Nonce: ", "\n");
    let unsigned = format!("{}{}", &nonce[..48], "0".repeat(128));
    for altered in [unsigned.as_str(), &nonce[..48], "00", "no hex"] {
        let refused = answer(hub, &text.replace(nonce, altered)).await;
        assert_signed_out(refused, "not issued by this server");
    }
    let (baker, courier) = (
        cluster.token("bakery").await,
        cluster.token("couriers").await,
    );
    let altered = baker.replace(between(&baker, ".", "."), between(&courier, ".", "."));
    assert_signed_out(
        hub.authenticate(&altered).await,
        "not issued by this server",
    );
}

#[tokio::test]
async fn the_database_has_no_token_or_challenge() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let text = challenge(&cluster);
    let tokens = answer(cluster.hub(0), &text).await.unwrap();
    let mut db = cluster.database(0).await;
    assert_eq!(count(&mut db, "sessions").await, 1);
    let signatures = [&tokens.access_token, &tokens.refresh_token]
        .map(|token| token.rsplit('.').next().unwrap());
    for secret in [
        between(&text, "Nonce: ", "\n"),
        signatures[0],
        signatures[1],
    ] {
        let rows = format!(
            "sessions, public_keys WHERE sessions.id || wallet || public_key LIKE '%{secret}%'"
        );
        assert_eq!(count(&mut db, &rows).await, 0);
        assert!(!cluster.world.has_on_disk(secret));
    }
}

#[tokio::test]
async fn expired_sessions_and_keys_are_deleted() {
    let mut cluster = Cluster::of(2, 1, |_| {}).await;
    cluster.token("bakery").await;
    restart(&mut cluster).await;
    cluster.world.clock.advance(Duration::from_secs(2 * 3_600));
    cluster.hub(0).settle().await.unwrap();
    let mut db = cluster.database(0).await;
    assert_eq!(count(&mut db, "sessions").await, 0);
    assert_eq!(count(&mut db, "public_keys").await, 1);
}

#[tokio::test]
async fn a_restore_ends_all_sessions() {
    let mut cluster = Cluster::of(2, 1, |config| {
        config.postgres = None;
        config.database.set_file_name("folkmoot.sqlite");
    })
    .await;
    let text = challenge(&cluster);
    let tokens = answer(cluster.hub(0), &text).await.unwrap();
    let old = cluster.world.folder.path();
    let (file, new) = (old.join("relay.tar"), old.join("new"));
    backup::save(&file, old).await.unwrap();
    cluster.stop(0).await;
    backup::restore(&file, &new).await.unwrap();
    cluster.servers[0].config.database = new.join("folkmoot.sqlite");
    cluster.start(0).await;
    let hub = cluster.hub(0);
    assert_signed_out(hub.authenticate(&tokens.access_token).await, "has expired");
    assert_signed_out(refresh(hub, &tokens).await, "has expired");
    assert_signed_out(answer(hub, &text).await, "not issued by this server");
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn only_the_identity_role_has_access_to_sessions() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let mut db = cluster.database(0).await;
    for role in ["identity", "events", "projections", "feeds", "reader"] {
        run(&mut db, &format!("SET ROLE folkmoot_{role}"))
            .await
            .unwrap();
        for table in ["sessions", "public_keys"] {
            let read = run(&mut db, &format!("SELECT 1 FROM {table}")).await;
            assert_eq!(read.is_ok(), role == "identity", "{role} {table}");
        }
    }
}

#[tokio::test]
async fn a_web_sign_in_by_account_survives_a_restart_unless_the_provider_is_removed() {
    let mut cluster = cluster_with(&provider().await).await;
    let hub = cluster.hub(0);
    let claims = hub.redeem("bakery.example", "", "code", "verifier").await;
    let hand = cluster.caller(0, "bakery's hand");
    hub.bind(&hand, &claims.unwrap()).await.unwrap();
    let mut browser = Browser::of(cluster.relay(0), "bakery's hand").await;
    browser.open("/commons").await;
    let link = between(&browser.html, "client_id=bakery.example&", "\"");
    let callback = format!("/callback?code=1&state={}", between(link, "state=", "&"));
    browser.open(&callback).await.shows(200, "");
    for has_provider in [true, false] {
        let commons = cluster.servers[0].config.commons.as_mut().unwrap();
        commons.provider.take_if(|_| !has_provider);
        restart(&mut cluster).await;
        let mut later = Browser::of(cluster.relay(0), "bakery's hand").await;
        later.cookies.clone_from(&browser.cookies);
        later.open("/commons").await.shows(200, "");
        assert_eq!(later.html.contains("value=\"sign-in\""), !has_provider);
    }
}
