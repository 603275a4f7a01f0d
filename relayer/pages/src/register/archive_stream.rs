//! Sends and receives a group's archive as a stream, for the page and for the REST API.
//!
//! The server reads any other body into memory before its handler runs. An archive is received outside those limits, so
//! only a member whom the host allows to import gets this far. The rest of the request then passes the limits as usual.

use std::sync::Arc;

use axum::body::{Body, Bytes};
use axum::extract::Request;
use axum::http::request::Parts;
use axum::http::{HeaderValue, Method, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use folkmoot_server::{MAX_TRANSFER_PAUSE, TransferProgress};
use folkmoot_services::Error;
use folkmoot_services::archive::{self, ArchiveDownload, ArchiveUpload};
use futures::stream::{BoxStream, try_unfold};
use futures::{StreamExt, TryStreamExt};
use multer::{Constraints, Multipart, SizeLimit};

use crate::request::uploaded_archive::{UploadResult, UploadedArchive};
use crate::request::{FILE, RequestContext, Values};
use crate::site::Pages;

/// The limits of the form's other fields.
const MAX_FIELDS: usize = 16;
const MAX_FIELD_BYTES: u64 = 1_000;

type Chunks = BoxStream<'static, Result<Bytes, Error>>;

/// A failure ends the response early, which clients report as a failed download.
pub(crate) fn send(req: &RequestContext, archive: ArchiveDownload) -> Response {
    let progress = req.transfer_progress.clone();
    let chunks = try_unfold(archive, |mut archive| async move {
        let chunk = archive.next_chunk().await?;
        Ok::<_, Error>(chunk.map(|chunk| (chunk, archive)))
    });
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (
            header::CONTENT_DISPOSITION,
            "attachment; filename=\"group-archive.json\"",
        ),
    ];
    let body = Body::from_stream(chunks.inspect_ok(move |_| progress.note()));
    (headers, body).into_response()
}

/// Receives the archive of a caller who may import it.
pub(crate) struct Receiver {
    req: RequestContext,
    /// Separates the fields of a form. `None` for a JSON body.
    boundary: Option<String>,
    upload: Result<ArchiveUpload, Error>,
    /// After a failure, the rest of the body is skipped. A browser shows no response until it has sent everything.
    failure: Option<Error>,
}

impl Receiver {
    /// Returns `None` unless the request posts the form for importing, from this site.
    pub(crate) async fn of_form(pages: &Pages, head: &Parts) -> Option<Self> {
        let group = head
            .uri
            .path()
            .strip_prefix("/groups/")?
            .strip_suffix("/move")?;
        let sender = head.headers.get("sec-fetch-site");
        if head.method != Method::POST
            || sender.is_some_and(|site| site != "same-origin" && site != "none")
        {
            return None;
        }
        let media_type = head.headers.get(header::CONTENT_TYPE)?.to_str().ok()?;
        let boundary = multer::parse_boundary(media_type).ok()?;
        let mut req = RequestContext::new(pages, head);
        req.segments.insert("group".to_owned(), group.to_owned());
        req.load_session().await;
        Self::begin(req, Some(boundary)).await
    }

    pub(crate) async fn of_json(req: RequestContext) -> Option<Self> {
        Self::begin(req, None).await
    }

    async fn begin(req: RequestContext, boundary: Option<String>) -> Option<Self> {
        // A script's token can't import.
        let group = req.group().ok().filter(|_| req.grant.is_none())?;
        let host = req.site.archive_host();
        archive::require_importer(req.services(), group, &host).ok()?;
        req.services().require_active(group.address()).ok()?;
        let upload = archive::begin_upload(req.services(), group, &host).await;
        Some(Self {
            req,
            boundary,
            upload,
            failure: None,
        })
    }

    /// Receives the body, and then runs the request with the archive as an extension.
    pub(crate) async fn run(mut self, mut head: Parts, body: Body, next: Next) -> Response {
        let chunks = chunks_of(body, self.req.transfer_progress.clone());
        let mut fields = Values::new();
        let received = match self.boundary.take() {
            Some(boundary) => self
                .read_form(chunks, boundary, &mut fields)
                .await
                .map_err(|_| interrupted()),
            None => self.read_json(chunks).await,
        };
        let result: UploadResult = Arc::new(received.and_then(|()| self.finish()));
        head.extensions.insert(result);
        head.headers.remove(header::CONTENT_LENGTH);
        let form_type = HeaderValue::from_static("application/x-www-form-urlencoded");
        head.headers.insert(header::CONTENT_TYPE, form_type);
        let form = serde_urlencoded::to_string(fields).unwrap_or_default();
        let response = next.run(Request::from_parts(head, form.into())).await;
        if let Ok(upload) = self.upload {
            // If this fails, the files are deleted as abandoned.
            drop(upload.clean_up().await);
            self.req.site.db.scrub().await;
        }
        response
    }

    async fn read_json(&mut self, mut chunks: Chunks) -> Result<(), Error> {
        while let Some(chunk) = chunks.try_next().await? {
            self.push(&chunk).await;
        }
        Ok(())
    }

    async fn read_form(
        &mut self,
        chunks: Chunks,
        boundary: String,
        fields: &mut Values,
    ) -> multer::Result<()> {
        let sizes = SizeLimit::new()
            .per_field(MAX_FIELD_BYTES)
            .for_field(FILE, u64::MAX);
        let mut form =
            Multipart::with_constraints(chunks, boundary, Constraints::new().size_limit(sizes));
        for _ in 0..MAX_FIELDS {
            let Some(mut field) = form.next_field().await? else {
                break;
            };
            let name = field.name().unwrap_or_default().to_owned();
            if name != FILE {
                fields.insert(name, field.text().await?);
                continue;
            }
            fields.insert(name, field.file_name().unwrap_or_default().to_owned());
            while let Some(chunk) = field.chunk().await? {
                self.push(&chunk).await;
            }
        }
        Ok(())
    }

    async fn push(&mut self, chunk: &[u8]) {
        if self.failure.is_none()
            && let Ok(upload) = &mut self.upload
        {
            self.failure = upload.push(chunk).await.err();
        }
    }

    fn finish(&mut self) -> Result<UploadedArchive, Error> {
        let upload = self.upload.as_mut().map_err(|error| error.clone())?;
        let (json, files) = upload.finish();
        match self.failure.take() {
            Some(error) => Err(error),
            None => Ok(UploadedArchive { json, files }),
        }
    }
}

const fn interrupted() -> Error {
    Error::conflict("import-interrupted")
}

/// Returns a body's chunks, and fails if the sender pauses for too long.
fn chunks_of(body: Body, progress: TransferProgress) -> Chunks {
    let chunks = try_unfold(body.into_data_stream(), |mut stream| async move {
        let next = tokio::time::timeout(MAX_TRANSFER_PAUSE, stream.try_next()).await;
        match next {
            Ok(Ok(chunk)) => Ok(chunk.map(|chunk| (chunk, stream))),
            _ => Err(interrupted()),
        }
    });
    chunks.inspect_ok(move |_| progress.note()).boxed()
}
