//! Connections: how many there are at once, and how long a client may take for a request's headers.

use std::collections::HashMap;
use std::net::IpAddr;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use hyper::Request;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::{Service, service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tokio_rustls::TlsAcceptor;
use tokio_util::sync::CancellationToken;
use tracing::{debug, warn};

use super::Door;
use super::client::household;

/// One address has at most this part of all connections.
const PART: usize = 4;
/// The most that a connection keeps in memory of what it has read and not handed on, in bytes: a request's headers must fit.
const MAX_BUFFER: usize = 16 * 1024;
/// A connection ends after this time, so that nobody keeps one by never reading an answer.
const LIFETIME: Duration = Duration::from_secs(600);
/// How long an answer may still take when its connection is to end.
const FAREWELL: Duration = Duration::from_secs(10);
/// Until the system is asked for the next connection after it had none to give.
const PAUSE: Duration = Duration::from_secs(1);

/// Where a request's connection comes from.
#[derive(Debug, Clone, Copy)]
pub(super) struct Origin(pub IpAddr);

/// Serves until it is told to stop. What is under way then may end for a moment.
pub(super) async fn serve(
    listener: TcpListener,
    tls: Option<TlsAcceptor>,
    routes: Router,
    door: &Door,
    stop: CancellationToken,
) {
    let limits = &door.0.limits;
    let mut connections = JoinSet::new();
    let mut places = Places::default();
    loop {
        while connections.try_join_next().is_some() {}
        let next = async {
            if connections.len() >= limits.max_connections {
                connections.join_next().await;
            }
            accept(&listener).await
        };
        let Some((stream, from)) = stop.run_until_cancelled(next).await else {
            break;
        };
        let most = match limits.is_proxy(from) {
            true => limits.max_connections,
            false => limits.max_connections.div_ceil(PART),
        };
        let Some(place) = places.take(household(from), most) else {
            door.0.metrics.refused("connections");
            debug!(%from, most, "a connection is refused: its address has too many");
            continue;
        };
        let (routes, patience, stop) = (routes.clone(), limits.client_timeout, stop.clone());
        // an answer is one write, which waits for no other
        drop(stream.set_nodelay(true));
        let tls = tls.clone();
        connections.spawn(async move {
            match tls {
                None => talk(stream, Origin(from), routes, patience, stop).await,
                Some(tls) => {
                    if let Ok(Ok(stream)) = timeout(patience, tls.accept(stream)).await {
                        talk(stream, Origin(from), routes, patience, stop).await;
                    }
                }
            }
            drop(place);
        });
    }
    let ended = async { while connections.join_next().await.is_some() {} };
    drop(timeout(FAREWELL, ended).await);
}

/// The next connection, however long it takes.
async fn accept(listener: &TcpListener) -> (TcpStream, IpAddr) {
    loop {
        match listener.accept().await {
            Ok((stream, from)) => return (stream, from.ip().to_canonical()),
            Err(error) => {
                warn!(%error, "a connection can't be taken");
                sleep(PAUSE).await;
            }
        }
    }
}

/// Answers the requests of a connection.
async fn talk(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    from: Origin,
    routes: Router,
    patience: Duration,
    stop: CancellationToken,
) {
    let routes = TowerToHyperService::new(routes);
    let service = service_fn(move |mut request: Request<Incoming>| {
        request.extensions_mut().insert(from);
        routes.call(request)
    });
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new())
        .header_read_timeout(patience)
        .max_buf_size(MAX_BUFFER);
    let mut talk = pin!(http.serve_connection(TokioIo::new(stream), service));
    tokio::select! {
        // however it ended, the client knows it as well
        _ = talk.as_mut() => return,
        () = stop.cancelled() => {}
        () = sleep(LIFETIME) => {}
    }
    talk.as_mut().graceful_shutdown();
    drop(timeout(FAREWELL, talk).await);
}

/// The addresses that have connections. Each connection holds its address's token, so that their number is known.
#[derive(Default)]
struct Places(HashMap<IpAddr, Arc<()>>);

impl Places {
    /// A place for one more, unless the address has as many as it may.
    fn take(&mut self, from: IpAddr, most: usize) -> Option<Arc<()>> {
        self.0.retain(|_, token| Arc::strong_count(token) > 1);
        let token = self.0.entry(from).or_default();
        (Arc::strong_count(token) <= most).then(|| Arc::clone(token))
    }
}
