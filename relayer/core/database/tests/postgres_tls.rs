//! Connections to a PostgreSQL server that declines TLS.
#![expect(clippy::unwrap_used, reason = "a test ends at the first surprise")]

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::mpsc;

use folkmoot_database::{Source, is_transient};

/// The message with which a client asks for TLS.
const TLS_REQUEST: [u8; 8] = [0, 0, 0, 8, 4, 210, 22, 47];
/// The system resolves this to the test's own server, but Folkmoot doesn't take it for loopback.
const ELSEWHERE: &str = "127.1";

/// Declines TLS, and returns whether the client then starts to sign in.
fn signs_in(mut client: TcpStream) -> bool {
    let mut message = [0; 8];
    client.read_exact(&mut message).unwrap();
    if message != TLS_REQUEST {
        return true;
    }
    client.write_all(b"N").unwrap();
    client.read_exact(&mut message).is_ok()
}

/// Connects once, and returns the error and whether the client signed in without TLS.
async fn attempt(
    host: &str,
    query: &str,
    connect: impl AsyncFnOnce(Source) -> Result<(), sqlx::Error>,
) -> (sqlx::Error, bool) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    let (report, signed_in) = mpsc::channel();
    std::thread::spawn(move || report.send(signs_in(listener.accept().unwrap().0)));
    let url = format!("postgres://folkmoot:secret@{host}:{port}/folkmoot{query}");
    let error = connect(Source::Postgres(url.into())).await.unwrap_err();
    (error, signed_in.recv().unwrap())
}

async fn directly(source: Source) -> Result<(), sqlx::Error> {
    source.connect("").await.map(drop)
}

#[tokio::test]
async fn a_server_on_another_machine_must_offer_tls() {
    let at_start = async |source: Source| source.check_pooling().await;
    for (error, signed_in) in [
        attempt(ELSEWHERE, "", directly).await,
        attempt(ELSEWHERE, "", at_start).await,
        attempt("localhost", "?host=127.1", directly).await,
    ] {
        assert!(!signed_in, "{error}");
        assert!(error.to_string().contains("sslmode=disable"), "{error}");
        assert!(!error.to_string().contains("secret"), "{error}");
        assert!(!is_transient(&error), "{error}");
    }
    let pooled = async |source: Source| source.pool(1, "")?.acquire().await.map(drop);
    assert!(!attempt(ELSEWHERE, "", pooled).await.1);
}

#[tokio::test]
async fn loopback_and_an_explicit_mode_need_no_tls() {
    for (host, query) in [
        ("127.0.0.1", ""),
        (ELSEWHERE, "?sslmode=disable"),
        (ELSEWHERE, "?sslmode=prefer"),
    ] {
        assert!(attempt(host, query, directly).await.1, "{host}{query}");
    }
}
