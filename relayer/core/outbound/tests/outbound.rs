//! The address guard, with a stub resolver and connector, and the limits, against servers on loopback.
#![cfg(test)]

use std::convert::Infallible;
use std::io;
use std::net::IpAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use axum::body::Body;
use axum::response::Redirect;
use axum::routing::{get, post};
use folkmoot_outbound::{
    Connector, Error, GuardedClient, Limits, Policy, Request, Resolver, Response, StatusCode,
};

const PUBLIC: &str = "93.184.215.14";

/// Gives each lookup the next answer, and records the addresses of each connection. It opens no socket.
#[derive(Default)]
struct Stub {
    answers: Mutex<Vec<Vec<IpAddr>>>,
    connections: Mutex<Vec<Vec<IpAddr>>>,
}

#[async_trait]
impl Resolver for Stub {
    async fn resolve(&self, _: &str) -> io::Result<Vec<IpAddr>> {
        Ok(self.answers.lock().unwrap().remove(0))
    }
}

#[async_trait]
impl Connector for Stub {
    async fn send(&self, request: Request, _: usize) -> Result<Response, Error> {
        self.connections.lock().unwrap().push(request.addresses);
        Ok(Response {
            status: StatusCode::OK,
            body: Vec::new(),
        })
    }
}

impl Stub {
    fn connections(&self) -> Vec<Vec<IpAddr>> {
        self.connections.lock().unwrap().clone()
    }
}

fn addresses(texts: &[&str]) -> Vec<IpAddr> {
    texts.iter().map(|text| text.parse().unwrap()).collect()
}

fn stubbed(policy: Policy, answers: &[&[&str]]) -> (GuardedClient, Arc<Stub>) {
    let stub = Arc::new(Stub::default());
    *stub.answers.lock().unwrap() = answers.iter().map(|answer| addresses(answer)).collect();
    let client = GuardedClient::with_network(policy, stub.clone(), stub.clone());
    (client, stub)
}

fn public_site() -> Policy {
    Policy::of_site("https://bakery.example")
}

#[tokio::test]
async fn private_addresses_get_no_connection_by_name_or_as_literals() {
    let private = [
        "0.0.0.0",
        "10.1.2.3",
        "100.64.0.1",
        "127.0.0.2",
        "169.254.7.7",
        "172.31.255.255",
        "192.168.1.1",
        "198.18.0.1",
        "224.0.0.1",
        "255.255.255.255",
        "::",
        "::1",
        "::10.1.2.3",
        "::ffff:10.1.2.3",
        "::ffff:127.0.0.1",
        "64:ff9b::10.1.2.3",
        "2001::1",
        "2002:a01:203::1",
        "fc00::1",
        "fe80::1",
        "ff02::1",
    ];
    for address in private {
        let (client, stub) = stubbed(public_site(), &[&[address], &[PUBLIC, address]]);
        let literal = if address.contains(':') {
            format!("https://[{address}]/")
        } else {
            format!("https://{address}/")
        };
        for url in ["https://farm.example", "https://farm.example", &literal] {
            let error = client.get(url).await.unwrap_err();
            assert!(
                matches!(error, Error::NotPublic { .. }),
                "{address}: {error}"
            );
        }
        assert!(stub.connections().is_empty(), "{address}");
    }
}

#[tokio::test]
async fn other_spellings_schemes_and_credentials_get_no_connection() {
    let (client, stub) = stubbed(public_site(), &[]);
    let urls = [
        "https://127.1/",
        "https://0x0a010203/",
        "https://167838211/",
        "https://LOCALHOST./",
        "https://farm.localhost/",
        "http://localhost:8080/",
        "http://farm.example/",
        "ftp://farm.example/",
        "file:///etc/hosts",
        "https://ann:secret@farm.example/",
        "https://farm.example/#",
        "farm.example",
    ];
    for url in urls {
        let error = client.get(url).await.unwrap_err();
        assert!(error.is_refusal(), "{url}: {error}");
        assert!(!error.to_string().contains("secret"), "{error}");
    }
    assert!(stub.connections().is_empty());
}

#[tokio::test]
async fn a_name_that_moves_to_a_private_address_is_reached_only_at_the_checked_one() {
    let public = [PUBLIC, "2606:2800:21f::1", "64:ff9b::93.184.215.14"];
    let (client, stub) = stubbed(public_site(), &[&public, &["10.1.2.3"]]);

    client.get("https://farm.example").await.unwrap();
    let error = client.get("https://farm.example").await.unwrap_err();

    assert_eq!(
        error.to_string(),
        "the site https://farm.example is not on the public internet, and the host hasn't allowed it"
    );
    assert_eq!(stub.connections(), [addresses(&public)]);
}

#[tokio::test]
async fn only_configured_peers_and_a_local_site_have_exceptions() {
    let policy = public_site().allowing(["https://farm.lan:8443", "http://127.0.0.1:9000"]);
    let (client, stub) = stubbed(policy, &[&["10.1.2.3"], &["10.1.2.3"]]);
    client.get("https://farm.lan:8443/feed").await.unwrap();
    client.get("http://127.0.0.1:9000/feed").await.unwrap();
    for url in [
        "https://farm.lan",
        "http://farm.lan:8443",
        "http://127.0.0.1:9001",
    ] {
        assert!(client.get(url).await.unwrap_err().is_refusal(), "{url}");
    }
    assert_eq!(stub.connections().len(), 2);

    let (client, stub) = stubbed(Policy::of_site("http://localhost:8080"), &[]);
    client.get("http://farm.localhost:8081").await.unwrap();
    assert!(
        client
            .get("https://10.1.2.3")
            .await
            .unwrap_err()
            .is_refusal()
    );
    assert_eq!(stub.connections(), [addresses(&["127.0.0.1", "::1"])]);
}

async fn serve() -> String {
    let endless = || async {
        let chunks = futures::stream::repeat(Ok::<_, Infallible>("x".repeat(8_192)));
        Body::from_stream(chunks)
    };
    let agent =
        |headers: axum::http::HeaderMap| async move { headers["user-agent"].as_bytes().to_vec() };
    let router = axum::Router::new()
        .route("/agent", get(agent))
        .route("/echo", post(|body: String| async { body }))
        .route("/moved", get(|| async { Redirect::temporary("/endless") }))
        .route("/endless", get(endless))
        .route("/stalled", get(std::future::pending::<()>));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = listener.local_addr().unwrap().port();
    tokio::spawn(async move { axum::serve(listener, router).await });
    format!("http://localhost:{port}")
}

#[tokio::test]
async fn a_request_names_the_program() {
    let site = serve().await;
    let client = GuardedClient::new(Policy::of_site(&site));
    let agent = client.get(&format!("{site}/agent")).await.unwrap();
    assert!(agent.body.starts_with(b"folkmoot/"));
}

#[tokio::test]
async fn redirects_endless_bodies_and_silence_fail() {
    let site = serve().await;
    let client = GuardedClient::new(Policy::of_site(&site));

    let echo = client
        .post(&format!("{site}/echo"), &[], b"{}".to_vec())
        .await;
    assert_eq!(echo.unwrap().body, b"{}");

    let moved = client.get(&format!("{site}/moved")).await.unwrap_err();
    assert!(matches!(moved, Error::Redirected { .. }), "{moved}");

    let endless = client.get(&format!("{site}/endless")).await.unwrap_err();
    assert_eq!(
        endless.to_string(),
        format!("the response from the site {site} exceeds the limit of 1000000 bytes")
    );

    let impatient = client.with_limits(Limits {
        time: Duration::from_millis(50),
        ..Limits::default()
    });
    let stalled = impatient.get(&format!("{site}/stalled")).await.unwrap_err();
    assert!(matches!(stalled, Error::TimedOut { .. }), "{stalled}");
}
