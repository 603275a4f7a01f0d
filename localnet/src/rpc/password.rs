//! An optional password for the whole server, which clients send as basic authentication.

use axum::extract::{Request, State};
use axum::http::{StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use sha2::{Digest, Sha256};

const USER: &str = "host";

#[derive(Clone)]
pub struct Password(pub Option<String>);

impl Password {
    /// Returns `USER:PASSWORD`, if there is a password.
    pub fn credentials(&self) -> Option<String> {
        Some(format!("{USER}:{}", self.0.as_ref()?))
    }
}

pub async fn require(State(password): State<Password>, request: Request, next: Next) -> Response {
    let Some(credentials) = password.credentials() else {
        return next.run(request).await;
    };
    let expected = format!("Basic {}", BASE64_STANDARD.encode(credentials));
    let given = request.headers().get(header::AUTHORIZATION);
    // Comparing hashes takes the same time however much of the password is right.
    if given.is_some_and(|given| Sha256::digest(given) == Sha256::digest(expected)) {
        return next.run(request).await;
    }
    (StatusCode::UNAUTHORIZED, "This node needs a password.\n").into_response()
}
