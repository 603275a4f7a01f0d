//! Proxies websocket connections.

use std::sync::Arc;

use axum::body::Body;
use axum::extract::ws::{Message as Ours, WebSocket, WebSocketUpgrade};
use axum::http::{Response, StatusCode};
use axum::response::IntoResponse;
use futures::{SinkExt, StreamExt};
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::Message as Theirs;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async};
use tokio_util::sync::CancellationToken;

use crate::state::State;

/// Connects to the node's websocket, and upgrades the client's connection if that succeeds.
pub(crate) async fn open(
    upgrade: WebSocketUpgrade,
    state: Arc<State>,
    stop: CancellationToken,
) -> Response<Body> {
    let url = format!("{}/websocket", state.node.url.replacen("http", "ws", 1));
    match connect_async(url).await {
        Ok((node, _)) => upgrade.on_upgrade(async move |client| {
            stop.run_until_cancelled(carry(client, node, &state)).await;
        }),
        Err(error) => (StatusCode::BAD_GATEWAY, error.to_string()).into_response(),
    }
}

/// Forwards messages in both directions until either side closes. Pings and pongs aren't forwarded.
async fn carry(
    mut client: WebSocket,
    mut node: WebSocketStream<MaybeTlsStream<TcpStream>>,
    state: &State,
) {
    loop {
        let carried = tokio::select! {
            Some(Ok(message)) = client.recv() => match message {
                Ours::Text(text) => node.send(Theirs::text(text.as_str())).await.is_ok(),
                Ours::Binary(bytes) => node.send(Theirs::binary(bytes)).await.is_ok(),
                Ours::Ping(_) | Ours::Pong(_) => true,
                Ours::Close(_) => false,
            },
            Some(Ok(message)) = node.next() => match message {
                _ if state.is_silent() => true,
                Theirs::Text(text) => client.send(Ours::text(text.as_str())).await.is_ok(),
                Theirs::Binary(bytes) => client.send(Ours::Binary(bytes)).await.is_ok(),
                Theirs::Ping(_) | Theirs::Pong(_) | Theirs::Frame(_) => true,
                Theirs::Close(_) => false,
            },
            else => false,
        };
        if !carried {
            return;
        }
    }
}
