//! The axum extractor for a request: parses its path and form, checks its CSRF token and loads its session.

use axum::body::Bytes;
use axum::extract::{FromRequest, FromRequestParts, Path, Request};
use axum::http::{HeaderMap, Method, Uri, header};
use axum::response::Response;

use crate::error::Refusal;
use crate::request::SentTo;
use crate::request::context::{CSRF, FILE, RequestContext};
use crate::request::form_count::split_token;
use crate::request::values::Values;
use crate::site::Pages;

impl FromRequest<Pages> for RequestContext {
    type Rejection = Response;

    async fn from_request(request: Request, pages: &Pages) -> Result<Self, Response> {
        let (mut head, body) = request.into_parts();
        if is_invitation_command(&head.uri) {
            pages.site.catch_up().await;
        }
        Box::pin(SentTo::new(&pages.site, &head.headers).wait_for_seen()).await;
        let mut req = Self::new(pages, &head);
        if let Ok(Path(segments)) = Path::from_request_parts(&mut head, pages).await {
            req.segments = segments;
            req.visit.words.group = req.segment("group").to_owned();
        }
        if head.method == Method::POST {
            let is_foreign = head
                .headers
                .get("sec-fetch-site")
                .is_some_and(|site| site != "same-origin" && site != "none");
            let body = Bytes::from_request(Request::from_parts(head, body), pages)
                .await
                .unwrap_or_default();
            (req.posted, req.file) = posted(&req.headers, body).await.unwrap_or_default();
            let token = req.posted.remove(CSRF).unwrap_or_default();
            let (secret, count) = split_token(&token);
            req.form_count.on_page = count;
            if is_foreign || secret != req.csrf {
                let problem = if has_lost_cookies(&req) {
                    "signed-out"
                } else {
                    "forged"
                };
                let refusal = Err(Refusal::forbidden(problem));
                return Err(Box::pin(req.respond_keeping_form(refusal)).await);
            }
            req.paste_uploaded_list();
        }
        req.site.logos.refresh_if_old(&req.site.db, req.clock());
        req.load_session().await;
        req.load_unsent().await;
        req.repeat_step().await;
        req.load_kept_file().await;
        Ok(req)
    }
}

/// Whether a group's form was posted from this site's own page, by a browser that has since deleted its cookies. No
/// other site can make a browser send this header. Such a form is only kept, and the member must send it again.
fn has_lost_cookies(req: &RequestContext) -> bool {
    let sender = req.headers.get("sec-fetch-site");
    // Any earlier request, such as the voting script's first attempt, has set a new CSRF cookie.
    let lacks_cookie = req.cookie(CSRF).is_empty() || req.cookie("session").is_empty();
    sender.is_some_and(|sender| sender == "same-origin")
        && lacks_cookie
        && !req.segment("group").is_empty()
}

/// Whether `folkmoot invitation` is asking for a link, which its previous step may have just changed.
fn is_invitation_command(uri: &Uri) -> bool {
    uri.query() == Some("format=json") && uri.path().starts_with("/join/")
}

/// Parses a URL-encoded or multipart form into its values and its file. Returns `None` if the body is malformed.
async fn posted(headers: &HeaderMap, body: Bytes) -> Option<(Values, Bytes)> {
    let kind = headers
        .get(header::CONTENT_TYPE)
        .and_then(|kind| kind.to_str().ok());
    let Ok(boundary) = multer::parse_boundary(kind.unwrap_or_default()) else {
        return Some((serde_urlencoded::from_bytes(&body).ok()?, Bytes::new()));
    };
    let body = futures::stream::iter([Ok::<_, std::convert::Infallible>(body)]);
    let mut parts = multer::Multipart::new(body, boundary);
    let (mut values, mut file) = (Values::new(), Bytes::new());
    while let Some(part) = parts.next_field().await.ok()? {
        let name = part.name()?.to_owned();
        let value = if name == FILE {
            // Some browsers send the whole path.
            let path = part.file_name().unwrap_or_default().to_owned();
            file = part.bytes().await.ok()?;
            path.rsplit(['/', '\\']).next()?.to_owned()
        } else {
            part.text().await.ok()?
        };
        values.insert(name, value);
    }
    Some((values, file))
}
