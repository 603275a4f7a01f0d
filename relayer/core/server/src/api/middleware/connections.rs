//! Accepts connections, limiting their number and the time that a client may take to send headers.

use std::collections::HashMap;
use std::net::IpAddr;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use folkmoot_engine::metrics::Metrics;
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

use super::client_address::client_network;
use crate::config::Limits;
use crate::transfer_progress::TransferProgress;

/// One address may use at most one in this many connections.
const ADDRESS_SHARE: usize = 4;
/// The size of a connection's read buffer, in bytes. A request's headers must fit.
const MAX_BUFFER: usize = 16 * 1024;
/// Connections close after this time, so that a client can't hold one by never reading a response.
const LIFETIME: Duration = Duration::from_secs(600);
/// How long a response may still take once its connection is closing.
const GRACE_PERIOD: Duration = Duration::from_secs(10);
/// The delay after accepting a connection fails.
const ACCEPT_RETRY: Duration = Duration::from_secs(1);

/// The remote address of a request's connection.
#[derive(Debug, Clone, Copy)]
pub(super) struct Origin(pub IpAddr);

/// Serves until `stop` is cancelled, then gives requests in progress a moment to finish.
pub(super) async fn serve(
    listener: TcpListener,
    tls: Option<TlsAcceptor>,
    routes: Router,
    limits: &Limits,
    metrics: &Metrics,
    stop: CancellationToken,
) {
    let mut connections = JoinSet::new();
    let mut counts = ConnectionCounts::default();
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
        let most = if limits.is_proxy(from) {
            limits.max_connections
        } else {
            limits.max_connections.div_ceil(ADDRESS_SHARE)
        };
        let Some(token) = counts.take(client_network(from), most) else {
            metrics.refused("connections");
            debug!(%from, most, "refused a connection: too many are open from its address");
            continue;
        };
        // A browser keeps several connections open, so a meeting's idle ones would otherwise use up its address's share.
        let is_crowded = !limits.is_proxy(from) && Arc::strong_count(&token) - 1 > most.div_ceil(2);
        let mut http = http1::Builder::new();
        http.timer(TokioTimer::new())
            .header_read_timeout(limits.client_timeout)
            .max_buf_size(MAX_BUFFER)
            .keep_alive(!is_crowded);
        let (routes, time_limit, stop) = (routes.clone(), limits.client_timeout, stop.clone());
        // A response is a single write, so there is nothing to wait for.
        drop(stream.set_nodelay(true));
        let tls = tls.clone();
        connections.spawn(async move {
            match tls {
                None => serve_connection(stream, Origin(from), routes, http, stop).await,
                Some(tls) => {
                    if let Ok(Ok(stream)) = timeout(time_limit, tls.accept(stream)).await {
                        serve_connection(stream, Origin(from), routes, http, stop).await;
                    }
                }
            }
            drop(token);
        });
    }
    let ended = async { while connections.join_next().await.is_some() {} };
    drop(timeout(GRACE_PERIOD, ended).await);
}

/// Waits for the next connection, retrying after errors.
async fn accept(listener: &TcpListener) -> (TcpStream, IpAddr) {
    loop {
        match listener.accept().await {
            Ok((stream, from)) => return (stream, from.ip().to_canonical()),
            Err(error) => {
                warn!(%error, "can't accept a connection");
                sleep(ACCEPT_RETRY).await;
            }
        }
    }
}

async fn serve_connection(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    from: Origin,
    routes: Router,
    http: http1::Builder,
    stop: CancellationToken,
) {
    let routes = TowerToHyperService::new(routes);
    let progress = TransferProgress::default();
    let shared_progress = progress.clone();
    let service = service_fn(move |mut request: Request<Incoming>| {
        request.extensions_mut().insert(from);
        request.extensions_mut().insert(shared_progress.clone());
        routes.call(request)
    });
    let mut connection = pin!(http.serve_connection(TokioIo::new(stream), service));
    tokio::select! {
        // The client already knows how the connection ended.
        _ = connection.as_mut() => return,
        () = stop.cancelled() => {}
        () = sleep(LIFETIME) => {}
    }
    connection.as_mut().graceful_shutdown();
    while timeout(GRACE_PERIOD, connection.as_mut()).await.is_err() {
        // A large archive may take any time, as long as it keeps moving.
        if stop.is_cancelled() || !progress.is_recent() {
            return;
        }
    }
}

/// Counts connections by address. Each connection holds a clone of its address's token.
#[derive(Default)]
struct ConnectionCounts(HashMap<IpAddr, Arc<()>>);

impl ConnectionCounts {
    /// Returns a token for one more connection, unless the address is at its limit.
    fn take(&mut self, from: IpAddr, most: usize) -> Option<Arc<()>> {
        self.0.retain(|_, token| Arc::strong_count(token) > 1);
        let token = self.0.entry(from).or_default();
        (Arc::strong_count(token) <= most).then(|| Arc::clone(token))
    }
}
