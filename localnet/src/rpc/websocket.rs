//! The WebSocket handler, which supports every method as well as subscriptions.

use std::sync::Arc;

use axum::extract::State;
use axum::extract::ws::{Message, Utf8Bytes, WebSocket, WebSocketUpgrade};
use axum::http::HeaderMap;
use axum::response::Response;
use serde_json::Value;
use tokio::sync::broadcast::error::RecvError;

use super::backend::Backend;
use super::envelope::{Request, parse_error, response};
use super::error::RpcError;
use super::method::Method;
use super::origin::Source;
use super::params::Text;
use super::state::ServerState;
use super::subscriptions::Subscriptions;

/// The same as the limit on HTTP bodies.
const MAX_MESSAGE: usize = 8 * 1024 * 1024;

pub async fn upgrade<B: Backend>(
    State(shared): State<Arc<ServerState<B>>>,
    headers: HeaderMap,
    upgrade: WebSocketUpgrade,
) -> Response {
    let source = Source::of(&headers);
    upgrade
        .max_message_size(MAX_MESSAGE)
        .max_frame_size(MAX_MESSAGE)
        .on_upgrade(move |socket| run(shared, socket, source))
}

async fn run<B: Backend>(shared: Arc<ServerState<B>>, mut socket: WebSocket, source: Source) {
    let mut notifications = shared.backend.notifications();
    let mut subscriptions = Subscriptions::default();
    loop {
        let outgoing = tokio::select! {
            () = shared.shutdown.cancelled() => break,
            incoming = socket.recv() => match incoming {
                Some(Ok(Message::Text(text))) => {
                    received(&shared.backend, &mut subscriptions, text.as_str(), source).await
                }
                Some(Ok(Message::Binary(bytes))) => {
                    let text = String::from_utf8_lossy(&bytes);
                    received(&shared.backend, &mut subscriptions, &text, source).await
                }
                // The library replies to pings and close frames during the next `recv`.
                Some(Ok(Message::Ping(_) | Message::Pong(_) | Message::Close(_))) => continue,
                // The client has gone, so there is no need for a close frame.
                Some(Err(_)) | None => return,
            },
            notification = notifications.recv() => match notification {
                Ok(notification) => subscriptions.messages(&notification),
                // CometBFT disconnects a slow subscriber rather than silently skip events.
                Err(RecvError::Lagged(_) | RecvError::Closed) => break,
            },
        };
        for message in outgoing {
            let text = Utf8Bytes::from(message.to_string());
            if socket.send(Message::Text(text)).await.is_err() {
                return;
            }
        }
    }
    // The client may already have gone.
    drop(socket.send(Message::Close(None)).await);
}

async fn received<B: Backend>(
    backend: &B,
    subscriptions: &mut Subscriptions,
    text: &str,
    source: Source,
) -> Vec<Value> {
    let unread = |error| vec![response(None, Err(error))];
    let parsed: Value = match serde_json::from_str(text) {
        Ok(parsed) => parsed,
        Err(error) => return unread(parse_error(&error)),
    };
    let request = match Request::parse(parsed) {
        Ok(request) => request,
        Err(error) => return unread(error),
    };
    // A request without an id gets no response.
    let Some(id) = request.id.clone() else {
        return vec![];
    };
    let result = match request.method().and_then(|method| source.admit(method)) {
        // Over a WebSocket, CometBFT reports invalid parameters as an internal error.
        Err(error) if error.is_about_params() => Err(RpcError::internal(error.data)),
        Err(error) => Err(error),
        Ok(Method::Subscribe { query: Text(query) }) => subscriptions.add(id.clone(), query),
        Ok(Method::Unsubscribe { query: Text(query) }) => subscriptions.remove(&query),
        Ok(Method::UnsubscribeAll {}) => subscriptions.clear(),
        Ok(other) => backend.call(other).await,
    };
    vec![response(Some(&id), result)]
}
