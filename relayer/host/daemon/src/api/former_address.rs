//! Sends programs from a site's former address to its current one.

use axum::extract::{Request, State};
use axum::http::{Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use folkmoot_detail::detail;
use folkmoot_pages::Pages;
use folkmoot_protocol::intake::Problem;
use folkmoot_server::api::ApiError;

/// Other servers follow no redirects, because a redirect isn't signed. A partner learns the new address from the signed
/// response on these routes.
const FOR_OTHER_SERVERS: [&str; 2] = ["/api/v1/links/", "/api/v1/federation/"];
/// A proxy that checks the site under a former name, such as `localhost`, must not take the site out of service.
const PROBES: [&str; 2] = ["/healthz", "/readyz"];

pub(super) async fn redirect(State(pages): State<Pages>, request: Request, next: Next) -> Response {
    if pages.is_earlier_address(request.headers()) && !is_served_at_any_address(&request) {
        return site_moved(&request, pages.site.url());
    }
    next.run(request).await
}

fn is_served_at_any_address(request: &Request) -> bool {
    let path = request.uri().path();
    // A browser follows no redirect of its CORS preflight.
    request.method() == Method::OPTIONS
        || PROBES.contains(&path)
        || FOR_OTHER_SERVERS
            .iter()
            .any(|prefix| path.starts_with(prefix))
}

fn site_moved(request: &Request, origin: &str) -> Response {
    // Clients drop their token when they follow a redirect to another host, and would silently get a visitor's view.
    let status = if request.headers().contains_key(header::AUTHORIZATION) {
        StatusCode::MISDIRECTED_REQUEST
    } else {
        StatusCode::TEMPORARY_REDIRECT
    };
    let detail = detail!("site-moved", url = origin);
    let problem = Problem::from_parts("/problems/site-moved".to_owned(), status.as_u16(), detail)
        .titled("This site has moved")
        .with("url", origin);
    let path = request
        .uri()
        .path_and_query()
        .map_or("/", |path| path.as_str());
    let headers = [
        (header::LOCATION, format!("{origin}{path}")),
        (header::ACCESS_CONTROL_ALLOW_ORIGIN, "*".to_owned()),
    ];
    (headers, ApiError::from(problem)).into_response()
}
