//! The responses to requests that match no route.

use axum::http::{Method, Uri};
use folkmoot_detail::detail;
use folkmoot_http::ApiError;
use folkmoot_protocol::intake::{Code, Problem};

/// The 404 handler.
pub(super) async fn no_such_path(uri: Uri) -> ApiError {
    let detail = detail!("no-such-path", path = uri.path());
    Problem::new(Code::NoSuchPath, detail).into()
}

/// The 405 handler.
pub(super) async fn no_such_method(method: Method, uri: Uri) -> ApiError {
    let detail = detail!("no-such-method", path = uri.path(), method);
    Problem::new(Code::NoSuchMethod, detail).into()
}
