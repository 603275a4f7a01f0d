//! An OpenID provider that differs from Keycloak the way hosted ones do. `tests/commons` runs the real Keycloak.

use std::collections::BTreeMap;
use std::time::{SystemTime, UNIX_EPOCH};

use axum::http::StatusCode;
use axum::routing::{get, post};
use axum::{Form, Json, Router};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use folkmoot_commons::Role;
use folkmoot_daemon::config::{Provider, Secret};
use harness::browser::{Browser, between};
use p256::ecdsa::signature::Signer;
use p256::ecdsa::{Signature, SigningKey};
use serde_json::{Value, json};

use super::cluster::Cluster;

const CLIENT_ID: &str = "1234.apps.example";
const CLIENT_SECRET: &str = "sesame";

fn key() -> SigningKey {
    SigningKey::from_slice(&[7; 32]).unwrap()
}

/// A token that was issued `age` seconds ago, and lasts an hour.
fn token(issuer: &str, age: u64, mut claims: Value) -> String {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap();
    let issued = now.as_secs() - age;
    (claims["iss"], claims["sub"]) = (json!(issuer), json!("ana"));
    (claims["iat"], claims["exp"]) = (json!(issued), json!(issued + 3_600));
    let parts = [json!({ "alg": "ES256", "kid": "1" }), claims];
    let text = parts.map(|part| BASE64.encode(part.to_string())).join(".");
    let signature: Signature = key().sign(text.as_bytes());
    format!("{text}.{}", BASE64.encode(signature.to_bytes()))
}

/// Starts a provider whose issuer ends in a slash and whose access tokens are opaque. Returns the issuer.
pub async fn provider() -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let issuer = format!("http://{}/", listener.local_addr().unwrap());
    let discovery = json!({
        "issuer": issuer,
        "authorization_endpoint": format!("{issuer}authorize?policy=members"),
        "token_endpoint": format!("{issuer}token"),
        "jwks_uri": format!("{issuer}keys"),
        "token_endpoint_auth_methods_supported": ["client_secret_post"],
    });
    let point = key().verifying_key().to_encoded_point(false);
    let [x, y] = [point.x(), point.y()].map(|part| BASE64.encode(part.unwrap()));
    let keys = json!({ "keys": [{ "kty": "EC", "crv": "P-256", "kid": "1", "x": x, "y": y }] });
    let own = issuer.clone();
    let redeem = move |Form(form): Form<BTreeMap<String, String>>| async move {
        let client = &form["client_id"];
        let claims = match (client.as_str(), form.get("client_secret")) {
            (CLIENT_ID, Some(secret)) if secret == CLIENT_SECRET => {
                json!({ "aud": client })
            }
            ("bakery.example", None) => json!({ "aud": client, "cooperative": client }),
            _ => {
                let error = json!({ "error": "invalid_client" });
                return (StatusCode::UNAUTHORIZED, Json(error));
            }
        };
        let tokens = json!({ "access_token": "opaque", "id_token": token(&own, 0, claims) });
        (StatusCode::OK, Json(tokens))
    };
    let routes = Router::new()
        .route("/.well-known/openid-configuration", get(Json(discovery)))
        .route("/keys", get(Json(keys)))
        .route("/token", post(redeem));
    tokio::spawn(async { axum::serve(listener, routes).await });
    issuer
}

fn provider_at(issuer: &str) -> Provider {
    Provider {
        // The configuration drops a trailing slash.
        issuer: issuer.trim_end_matches('/').to_owned(),
        audience: "folkmoot".to_owned(),
        ..Provider::default()
    }
}

pub async fn cluster_with(issuer: &str) -> Cluster {
    cluster_of(provider_at(issuer)).await
}

async fn cluster_of(provider: Provider) -> Cluster {
    Cluster::of(2, 1, |config| {
        config.commons.as_mut().unwrap().provider = Some(provider.clone());
    })
    .await
}

#[tokio::test]
async fn a_token_of_an_hour_is_accepted_for_its_first_ten_minutes() {
    let issuer = provider().await;
    let cluster = cluster_with(&issuer).await;
    let claims =
        json!({ "aud": "folkmoot", "cooperative": "bakery.example", "roles": ["coordinator", 7] });
    let fresh = token(&issuer, 0, claims.clone());
    let hub = cluster.hub(0);
    let grant = cluster.grant("bakery's hand", Some(fresh.clone())).await;
    assert_eq!(hub.grant(grant).await.err(), None);
    let caller = hub.authenticate(&fresh).await.unwrap();
    assert!(caller.roles.contains(&Role::Coordinator));
    let elsewhere = json!({ "aud": "other", "cooperative": "bakery.example" });
    for (token, reason) in [
        (token(&issuer, 900, claims.clone()), "the limit is 600"),
        (token("https://other.example/", 0, claims), "InvalidIssuer"),
        (token(&issuer, 0, elsewhere), "InvalidAudience"),
        (
            token(&issuer, 0, json!({ "aud": "folkmoot" })),
            "no claim `cooperative`",
        ),
    ] {
        let refusal = hub.authenticate(&token).await.unwrap_err();
        assert!(refusal.detail.contains(reason), "{refusal}");
    }
}

#[tokio::test]
async fn the_id_token_is_used_where_the_access_token_is_opaque() {
    let cluster = cluster_with(&provider().await).await;
    let hub = cluster.hub(0);
    hub.authorization_endpoint().await.unwrap();
    let claims = hub.redeem("bakery.example", "", "code", "verifier").await;
    let claims = claims.unwrap();
    hub.bind(&cluster.caller(0, "bakery"), &claims)
        .await
        .unwrap();
    let caller = hub.federated(&claims).await.unwrap();
    assert_eq!(caller.wallet, cluster.wallet("bakery"));
    let refused = hub.redeem("farm.example", "", "code", "verifier").await;
    assert!(refused.err().unwrap().detail.contains("invalid_client"));
}

#[tokio::test]
async fn a_member_links_an_account_through_a_client_that_the_provider_assigned() {
    let issuer = provider().await;
    let cluster = cluster_of(Provider {
        client_id: Some(CLIENT_ID.to_owned()),
        client_secret: Some(Secret(CLIENT_SECRET.to_owned())),
        max_token_age_s: Some(3_600),
        ..provider_at(&issuer)
    })
    .await;
    let hub = cluster.hub(0);

    let mut browser = Browser::of(cluster.relay(0), "bakery's hand").await;
    browser.sign_in("/commons/profile").await;
    let link = between(&browser.html, "authorize?policy=members&#38;", "\"");
    assert!(link.contains(&format!("client_id={CLIENT_ID}&")), "{link}");
    let callback = format!("/callback?code=1&state={}", between(link, "state=", "&"));
    browser.open(&callback).await.shows(200, "");

    // Nothing says that the provider gave this role for this cooperative.
    let claims = json!({ "aud": CLIENT_ID, "roles": ["coordinator"] });
    let caller = hub
        .authenticate(&token(&issuer, 900, claims))
        .await
        .unwrap();
    assert_eq!(caller.wallet, cluster.wallet("bakery's hand"));
    assert!(!caller.roles.contains(&Role::Coordinator));
}
