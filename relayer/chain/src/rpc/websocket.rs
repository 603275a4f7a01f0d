//! A node's websocket. It is opened by the HTTP client, so it has the same TLS, proxy and credentials as other requests.

use std::time::Duration;

use futures::{SinkExt, StreamExt};
use reqwest::header::{CONNECTION, SEC_WEBSOCKET_KEY, SEC_WEBSOCKET_VERSION, UPGRADE};
use reqwest::{StatusCode, Upgraded};
use tendermint_rpc::Response as _;
use tendermint_rpc::endpoint::subscribe;
use tendermint_rpc::query::Query;
use tendermint_rpc::request::RequestMessage as _;
use tokio::time::timeout;
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::handshake::client::generate_key;
use tokio_tungstenite::tungstenite::protocol::Role;
use tokio_tungstenite::tungstenite::{self, Bytes, Message, Utf8Bytes};

use super::http;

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
    pub(crate) async fn subscribe(rpc_url: &str, query: Query) -> Result<Self, SocketError> {
        let request = http(SILENCE)?
            .get(socket_url(rpc_url))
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
            .map_err(|error| SocketError::Rejected(error.detail().to_string()))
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
    use super::*;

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
