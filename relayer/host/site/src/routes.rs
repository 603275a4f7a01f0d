//! The chain's public routes: its RPC, and its export for members who want to verify it.

use std::io::{self, BufWriter, Write};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::extract::{Extension, State};
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use folkmoot_chain::read_rule::ChainReader;
use folkmoot_localnet::{Caller, ChainFile};
use tokio::runtime::Handle;
use tokio::sync::{Semaphore, mpsc};
use tokio::time::{Instant, timeout_at};

/// Each export keeps a processor busy, so there is one at a time.
const MAX_EXPORTS: usize = 1;
/// A slow download must not keep the others waiting for longer than this.
const EXPORT_TIMEOUT: Duration = Duration::from_secs(600);
const CHUNK_BYTES: usize = 64 * 1024;

pub(crate) fn routes(chain: &Caller, chain_file: PathBuf) -> Router {
    let exports = Arc::new(Semaphore::new(MAX_EXPORTS));
    Router::new()
        .route("/chain/export", get(export))
        .with_state((chain_file, exports))
        .nest_service("/rpc", chain.public_routes())
}

async fn export(
    State((path, exports)): State<(PathBuf, Arc<Semaphore>)>,
    Extension(reader): Extension<ChainReader>,
) -> Response {
    let Ok(permit) = exports.try_acquire_owned() else {
        let busy = "Somebody else is downloading the chain. Try again in a minute.\n";
        let retry = [(header::RETRY_AFTER, "60")];
        return (StatusCode::SERVICE_UNAVAILABLE, retry, busy).into_response();
    };
    let (chunks, mut received) = mpsc::channel(4);
    let download = Download {
        chunks: chunks.clone(),
        deadline: Instant::now() + EXPORT_TIMEOUT,
    };
    tokio::task::spawn_blocking(move || {
        let writer = BufWriter::with_capacity(CHUNK_BYTES, download);
        let exported = ChainFile::open(&path).and_then(|file| file.export_for(&reader, writer));
        drop(permit);
        if let Err(error) = exported {
            tracing::warn!(%error, "a download of the chain was not completed");
            // breaks the response off; an export without its last line is refused in any case
            drop(chunks.try_send(Err(io::Error::other(error))));
        }
    });
    let headers = [
        (header::CONTENT_TYPE, "application/gzip"),
        (
            header::CONTENT_DISPOSITION,
            "attachment; filename=\"chain.jsonl.gz\"",
        ),
    ];
    let chunks = futures::stream::poll_fn(move |context| received.poll_recv(context));
    (headers, Body::from_stream(chunks)).into_response()
}

/// Passes what a blocking thread writes on to a response body.
struct Download {
    chunks: mpsc::Sender<io::Result<Vec<u8>>>,
    deadline: Instant,
}

impl Write for Download {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let sending = timeout_at(self.deadline, self.chunks.send(Ok(bytes.to_vec())));
        let sent = Handle::current().block_on(sending)?;
        sent.map_err(|_| io::ErrorKind::BrokenPipe)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
