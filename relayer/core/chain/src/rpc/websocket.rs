//! A node's websocket. It is opened by the HTTP client, so it has the same TLS, proxy and credentials as other requests.

use std::time::Duration;

use futures::{SinkExt, StreamExt};
use reqwest::header::{CONNECTION, SEC_WEBSOCKET_KEY, SEC_WEBSOCKET_VERSION, UPGRADE};
use reqwest::{StatusCode, Upgraded};
use tendermint_rpc::Response as _;
use tendermint_rpc::endpoint::subscribe;
use tendermint_rpc::error::ErrorDetail;
use tendermint_rpc::query::Query;
use tendermint_rpc::request::RequestMessage as _;
use tokio::time::timeout;
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::handshake::client::generate_key;
use tokio_tungstenite::tungstenite::protocol::Role;
use tokio_tungstenite::tungstenite::{self, Bytes, Message, Utf8Bytes};

use super::endpoint::Endpoint;
use super::lanes::Lane;

/// A node that is silent for this long is pinged, and then has as long again to respond.
const SILENCE: Duration = Duration::from_secs(15);

#[derive(Debug, thiserror::Error)]
pub(crate) enum SocketError {
    #[error(transparent)]
    Http(#[from] reqwest::Error),
    #[error("HTTP status {0}")]
    NotUpgraded(StatusCode),
    #[error(transparent)]
    Protocol(#[from] tungstenite::Error),
    #[error("the node rejected the subscription: {0}")]
    Rejected(String),
    #[error("the node stopped responding")]
    Silent,
    #[error("the node closed the socket")]
    Closed,
}

/// A subscription that the node has accepted.
pub(crate) struct Socket(WebSocketStream<Upgraded>);

impl Socket {
    pub(super) async fn subscribe(node: &Endpoint, query: Query) -> Result<Self, SocketError> {
        node.transport.throttle.wait(Lane::Blocks).await;
        let request = node
            .transport
            .http
            .get(socket_url(node.url()))
            .header(CONNECTION, "Upgrade")
            .header(UPGRADE, "websocket")
            .header(SEC_WEBSOCKET_VERSION, "13")
            .header(SEC_WEBSOCKET_KEY, generate_key());
        let response = request.send().await.map_err(reqwest::Error::without_url)?;
        if response.status() != StatusCode::SWITCHING_PROTOCOLS {
            return Err(SocketError::NotUpgraded(response.status()));
        }
        let stream = response.upgrade().await?;
        let mut socket = Self(WebSocketStream::from_raw_socket(stream, Role::Client, None).await);
        let request = subscribe::Request::new(query.to_string()).into_json();
        socket.0.send(Message::text(request)).await?;
        socket.next_event().await?;
        Ok(socket)
    }

    /// Waits for an event, without decoding its contents. A node that cancels a subscription sends an error instead.
    pub(crate) async fn next_event(&mut self) -> Result<(), SocketError> {
        subscribe::Response::from_string(self.next_text().await?.as_str())
            .map(drop)
            .map_err(|error| match error.detail() {
                ErrorDetail::Response(answer) => SocketError::Rejected(answer.source.to_string()),
                other => SocketError::Rejected(other.to_string()),
            })
    }

    async fn next_text(&mut self) -> Result<Utf8Bytes, SocketError> {
        loop {
            let mut received = timeout(SILENCE, self.0.next()).await;
            if received.is_err() {
                self.0.send(Message::Ping(Bytes::new())).await?;
                received = timeout(SILENCE, self.0.next()).await;
            }
            match received.map_err(|_| SocketError::Silent)?.transpose()? {
                Some(Message::Text(text)) => return Ok(text),
                Some(Message::Close(_)) | None => return Err(SocketError::Closed),
                Some(_) => {}
            }
        }
    }
}

/// Derives CometBFT's websocket URL from its RPC URL. The query stays last, because it may hold an API key.
fn socket_url(rpc_url: &str) -> String {
    let (base, query) = rpc_url.split_at(rpc_url.find('?').unwrap_or(rpc_url.len()));
    format!("{}/websocket{query}", base.trim_end_matches('/'))
}

#[cfg(test)]
mod tests {
    use tendermint_rpc::query::EventType;
    use tokio::net::{TcpListener, TcpStream};
    use tokio_tungstenite::tungstenite::handshake::server::{Request, Response};

    use super::*;

    /// Subscribes to a server that expects a password, and returns both ends.
    async fn connect() -> (Socket, WebSocketStream<TcpStream>) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://ann:p%40ss@{}", listener.local_addr().unwrap());
        let check = |request: &Request, response: Response| {
            assert_eq!(request.headers()["authorization"], "Basic YW5uOnBAc3M=");
            Ok(response)
        };
        let accept = async {
            let (stream, _) = listener.accept().await.unwrap();
            let mut node = tokio_tungstenite::accept_hdr_async(stream, check)
                .await
                .unwrap();
            let request = node.next().await.unwrap().unwrap();
            assert!(request.to_text().unwrap().contains("tm.event = 'NewBlock'"));
            let accepted = r#"{"jsonrpc":"2.0","id":1,"result":{}}"#;
            node.send(Message::text(accepted)).await.unwrap();
            node
        };
        let endpoint = Endpoint::of(&url, None, None).unwrap();
        let (socket, node) = tokio::join!(
            Socket::subscribe(&endpoint, EventType::NewBlock.into()),
            accept
        );
        (socket.unwrap(), node)
    }

    #[tokio::test]
    async fn a_cancelled_subscription_is_an_error() {
        let (mut socket, mut node) = connect().await;
        let cancelled = r#"{"jsonrpc":"2.0","id":1,"error":{"code":-32000,"message":"Server error","data":"too slow"}}"#;
        node.send(Message::text(cancelled)).await.unwrap();
        let error = socket.next_event().await.unwrap_err();
        assert!(error.to_string().contains("too slow"), "{error}");
    }

    #[tokio::test]
    async fn a_silent_node_is_pinged_and_then_dropped() {
        let (mut socket, mut node) = connect().await;
        tokio::time::pause();
        assert!(matches!(
            socket.next_event().await,
            Err(SocketError::Silent)
        ));
        assert!(node.next().await.unwrap().unwrap().is_ping());
    }

    #[test]
    fn the_socket_is_below_the_rpc_path() {
        for (node, socket) in [
            ("http://localhost:26657", "http://localhost:26657/websocket"),
            (
                "https://example.org/rpc/",
                "https://example.org/rpc/websocket",
            ),
            (
                "https://example.org/?key=1",
                "https://example.org/websocket?key=1",
            ),
        ] {
            assert_eq!(socket_url(node), socket);
        }
    }
}
