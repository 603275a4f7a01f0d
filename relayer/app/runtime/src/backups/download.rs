//! Makes a complete off-site copy for the host's browser, and sends it as a stream.

use std::io::{self, Read};
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::body::Body;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use folkmoot_services::Error;
use folkmoot_services::backups::{Backups, Contents, OffsiteCopy};
use folkmoot_services::hosting::offsite;
use folkmoot_services::restore_code::RestoreKey;
use futures::TryStreamExt;
use futures::stream::try_unfold;
use tokio::sync::Mutex;
use tokio::task::JoinHandle;

use crate::request::RequestContext;
use crate::site::Site;

/// Less than a request's timeout.
const PATIENCE: Duration = Duration::from_secs(20);
/// How long a copy that took longer waits for the host to ask again.
const LIFETIME: Duration = Duration::from_secs(3_600);
const CHUNK_BYTES: u64 = 256 * 1024;

struct Preparation {
    key: RestoreKey,
    started_at: Instant,
    copy: JoinHandle<Result<OffsiteCopy, Error>>,
}

#[derive(Default)]
struct Pending(Mutex<Option<Preparation>>);

/// Returns `None` if the copy isn't ready yet. The next call then waits for the same copy.
pub(crate) async fn prepare(
    site: &Site,
    backups: &Arc<dyn Backups>,
    key: RestoreKey,
) -> Result<Option<OffsiteCopy>, Error> {
    let Pending(pending) = site.caches.get();
    let mut pending = pending.lock().await;
    pending.take_if(|earlier| earlier.key != key);
    let preparation = pending.get_or_insert_with(|| {
        let (backups, own_key) = (Arc::clone(backups), key.clone());
        let making = async move { backups.make_copy(&own_key, Contents::Complete).await };
        Preparation {
            key: key.clone(),
            started_at: Instant::now(),
            copy: tokio::spawn(making),
        }
    });
    let Ok(made) = tokio::time::timeout(PATIENCE, &mut preparation.copy).await else {
        return Ok(None);
    };
    *pending = None;
    let copy = made.map_err(|error| Error::try_later().because(error))??;
    Ok(Some(copy))
}

pub(super) fn discard_unclaimed(site: &Site) {
    let Pending(pending) = site.caches.get();
    if let Ok(mut pending) = pending.try_lock() {
        pending.take_if(|preparation| preparation.started_at.elapsed() > LIFETIME);
    }
}

/// The copy counts as having left only if the browser stays until its last part.
pub(crate) fn send(req: &RequestContext, copy: OffsiteCopy) -> Response {
    let disposition = format!("attachment; filename=\"{}\"", copy.name);
    let headers = [
        (header::CONTENT_TYPE, "application/octet-stream".to_owned()),
        (header::CONTENT_LENGTH, copy.bytes.to_string()),
        (header::CONTENT_DISPOSITION, disposition),
    ];
    let site = Arc::clone(&req.site);
    let chunks = try_unfold((copy, site), |(copy, site)| async move {
        if copy.bytes == 0 {
            return Ok(None);
        }
        let (chunk, copy) = tokio::task::spawn_blocking(|| next_chunk(copy)).await??;
        if copy.bytes == 0 {
            let now = site.outbox.now();
            // If this fails, the host is asked for another download.
            drop(offsite::record_complete_copy(&site.db, &copy.key, &copy.fingerprint, now).await);
            site.check_offsite().await;
        }
        io::Result::Ok(Some((chunk, (copy, site))))
    });
    let progress = req.transfer_progress.clone();
    let body = Body::from_stream(chunks.inspect_ok(move |_| progress.note()));
    (headers, body).into_response()
}

/// Also returns the rest of the copy.
fn next_chunk(mut copy: OffsiteCopy) -> io::Result<(Vec<u8>, OffsiteCopy)> {
    let length = copy.bytes.min(CHUNK_BYTES);
    let mut chunk = vec![0; usize::try_from(length).map_err(io::Error::other)?];
    copy.file.read_exact(&mut chunk)?;
    copy.bytes -= length;
    Ok((chunk, copy))
}
