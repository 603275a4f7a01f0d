//! How the REST routes for private data identify their caller.

use folkmoot_rules::wallet_formats::eip191_digest;
use serde_json::{Value, json};

use super::{Browser, Club, ethereum};

fn proposal(text: &str) -> Value {
    json!({ "act": { "propose": { "proposal": { "title": "Tea", "text": { "stored": text } } } } })
}

/// Asks for Eve's challenge, and has `signer` sign it.
async fn signed_challenge(program: &Browser, signer: &str) -> Value {
    let wallet = json!({ "wallet": ethereum("Eve").address() });
    let (_, form) = program.api_post("/api/v1/sign-in-form", &wallet).await;
    let digest = eip191_digest(form["text"].as_str().unwrap());
    let signature = hex::encode(ethereum(signer).sign_digest(&digest).unwrap());
    json!({ "challenge": form["challenge"], "signature": signature })
}

#[tokio::test]
async fn a_signature_gives_one_session_which_lasts_until_signing_out() {
    let club = Club::open().await;
    let path = format!("/api/v1{}", club.at("prepare"));
    let mut program = Browser::of(&club.relay, "Eve").await;
    let foreign = signed_challenge(&program, "Fay").await;
    assert_eq!(program.api_post("/api/v1/sign-in", &foreign).await.0, 403);

    let signed = signed_challenge(&program, "Eve").await;
    let (_, session) = program.api_post("/api/v1/sign-in", &signed).await;
    let (_, repeated) = program.api_post("/api/v1/sign-in", &signed).await;
    assert_eq!(repeated["type"], "/problems/challenge-expired");
    let token = session["token"].as_str().unwrap().to_owned();
    assert!(!club.stores(&token).await);
    program.cookies.insert("folkmoot-session".to_owned(), token);
    assert_eq!(program.api_post(&path, &proposal("Green")).await.0, 200);
    let (_, problem) = program.api_post(&path, &json!({ "akt": 1 })).await;
    assert_eq!(problem["type"], "/problems/malformed");

    assert_eq!(
        program.api_post("/api/v1/sign-out", &json!({})).await.0,
        200
    );
    let (_, problem) = program.api_post(&path, &proposal("Green")).await;
    assert_eq!(problem["type"], "/problems/sign-in-required");
}

#[tokio::test]
async fn a_browsers_cookies_sign_nobody_in() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    eve.path = "/api/v1/sign-out".to_owned();
    eve.send("any", &[]).await.shows(401, "sign-in-required");
    assert_eq!(eve.headers["www-authenticate"], "Bearer");
    assert!(!eve.headers.contains_key("access-control-allow-origin"));
}

#[tokio::test]
async fn only_a_member_can_send_a_large_body() {
    let club = Club::open().await;
    let path = format!("/api/v1{}", club.at("prepare"));
    let longest = proposal(&"x".repeat(65_536));
    let (status, prepared) = club.member("Fay").await.api_post(&path, &longest).await;
    assert_eq!(status, 200, "{prepared}");
    let mut stranger = Browser::of(&club.relay, "Gus").await;
    stranger.sign_in("/my-data").await;
    assert_eq!(stranger.api_post(&path, &longest).await.0, 413);
}
