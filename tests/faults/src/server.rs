//! The proxy's HTTP server. It handles connections directly, so that it can close one in the middle of a response.

use std::fmt;
use std::sync::Arc;

use axum::body::{Body, Bytes, to_bytes};
use axum::extract::FromRequestParts;
use axum::extract::ws::WebSocketUpgrade;
use axum::http::{HeaderValue, Request, Response, StatusCode, header};
use futures::{StreamExt, stream};
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use serde_json::json;
use tokio::net::{TcpListener, TcpStream};
use tokio_util::sync::CancellationToken;

use crate::answer::Reply;
use crate::call::{Answer, Call};
use crate::socket;
use crate::state::State;

/// The maximum request size, which matches the embedded chain's.
const MAX_BODY: usize = 8 * 1024 * 1024;

/// The error that makes the server close a connection abruptly.
#[derive(Debug)]
struct BrokenOff;

impl fmt::Display for BrokenOff {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("broken off on purpose")
    }
}

impl std::error::Error for BrokenOff {}

/// Accepts connections until `stop` is cancelled.
pub(crate) async fn serve(listener: TcpListener, state: Arc<State>, stop: CancellationToken) {
    let accept = async {
        loop {
            if let Ok((stream, _)) = listener.accept().await {
                let connection = connection(stream, Arc::clone(&state), stop.clone());
                tokio::spawn(stop.clone().run_until_cancelled_owned(connection));
            }
        }
    };
    stop.run_until_cancelled(accept).await;
}

async fn connection(stream: TcpStream, state: Arc<State>, stop: CancellationToken) {
    // Clients wait for each response before the next request, so don't buffer.
    drop(stream.set_nodelay(true));
    let service = service_fn(move |request| respond(Arc::clone(&state), stop.clone(), request));
    let connection = http1::Builder::new().serve_connection(TokioIo::new(stream), service);
    // Errors are expected, because some faults break the connection on purpose.
    drop(connection.with_upgrades().await);
}

async fn respond(
    state: Arc<State>,
    stop: CancellationToken,
    request: Request<Incoming>,
) -> Result<Response<Body>, BrokenOff> {
    let (mut parts, body) = request.into_parts();
    let is_socket = parts.uri.path() == "/websocket";
    state.switches().http_requests += 1;
    let reply = if is_socket {
        state.answer(Call::own("websocket", &json!({}))).await
    } else {
        let body = to_bytes(Body::new(body), MAX_BODY).await;
        let body = body.map_err(|_| BrokenOff)?;
        match Call::read_batch(&parts.uri, &body) {
            Some(calls) => state.answer_batch(calls).await,
            None => {
                state
                    .answer(Call::read(&parts.method, &parts.uri, body))
                    .await
            }
        }
    };
    match reply {
        Reply::None => Err(BrokenOff),
        Reply::Whole(answer) if is_socket && answer.status == 200 => {
            let upgrade = WebSocketUpgrade::from_request_parts(&mut parts, &()).await;
            match upgrade {
                Ok(upgrade) => Ok(socket::open(upgrade, state, stop).await),
                Err(refused) => Ok(axum::response::IntoResponse::into_response(refused)),
            }
        }
        Reply::Whole(answer) => {
            let body = answer.body.clone();
            Ok(response(&answer, Body::from(body)))
        }
        Reply::Half(answer) => {
            let body = Body::from_stream(half(&answer.body));
            let mut response = response(&answer, body);
            let length = HeaderValue::from(answer.body.len());
            response
                .headers_mut()
                .insert(header::CONTENT_LENGTH, length);
            Ok(response)
        }
    }
}

fn response(answer: &Answer, body: Body) -> Response<Body> {
    let mut response = Response::new(body);
    *response.status_mut() =
        StatusCode::from_u16(answer.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let headers = response.headers_mut();
    if let Some(Ok(kind)) = answer.kind.as_deref().map(HeaderValue::from_str) {
        headers.insert(header::CONTENT_TYPE, kind);
    }
    if let Some(seconds) = answer.retry_after {
        headers.insert(header::RETRY_AFTER, HeaderValue::from(seconds));
    }
    response
}

/// Streams the first half of a body and then fails. It yields in between, so that the first half is flushed.
fn half(body: &Bytes) -> impl futures::Stream<Item = Result<Bytes, BrokenOff>> + use<> {
    let first = body.slice(..body.len() / 2);
    let end = stream::once(async {
        tokio::task::yield_now().await;
        Err(BrokenOff)
    });
    stream::once(async { Ok(first) }).chain(end)
}
