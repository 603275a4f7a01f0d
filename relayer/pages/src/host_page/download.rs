//! Sends a complete off-site copy to the host's browser, as a stream.

use std::io::{self, Read};
use std::sync::Arc;

use axum::body::Body;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use folkmoot_services::backups::OffsiteCopy;
use futures::TryStreamExt;
use futures::stream::try_unfold;

use crate::request::RequestContext;

const CHUNK_BYTES: u64 = 256 * 1024;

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
            site.record_download(&copy).await;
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
