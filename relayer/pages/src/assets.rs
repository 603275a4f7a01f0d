//! The style sheet and scripts, embedded in the binary. Their URLs contain a hash, so browsers can cache them
//! permanently.

use std::sync::LazyLock;

use axum::extract::Path;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use sha2::{Digest, Sha256};

use crate::request::{accepts_gzip, gzip};

const SCRIPT: &str = "text/javascript; charset=utf-8";

/// The name, media type and content of each asset.
const ASSETS: [(&str, &str, &str); 11] = [
    (
        "style.css",
        "text/css; charset=utf-8",
        include_str!("../assets/style.css"),
    ),
    (
        "icon.svg",
        "image/svg+xml",
        include_str!("../assets/icon.svg"),
    ),
    (
        "htmx.js",
        SCRIPT,
        include_str!("../assets/htmx-2.0.11.min.js"),
    ),
    ("live.js", SCRIPT, include_str!("../assets/live.js")),
    ("zone.js", SCRIPT, include_str!("../assets/zone.js")),
    ("wallets.js", SCRIPT, include_str!("../assets/wallets.js")),
    ("ethereum.js", SCRIPT, include_str!("../assets/ethereum.js")),
    ("cosmos.js", SCRIPT, include_str!("../assets/cosmos.js")),
    ("passkey.js", SCRIPT, include_str!("../assets/passkey.js")),
    (
        "new-passkey.js",
        SCRIPT,
        include_str!("../assets/new-passkey.js"),
    ),
    ("webauthn.js", SCRIPT, include_str!("../assets/webauthn.js")),
];

/// The URL prefix of the assets. It changes whenever any of them does.
pub(crate) static FOLDER: LazyLock<String> = LazyLock::new(|| {
    let hash = ASSETS.iter().fold(Sha256::new(), |hash, (.., content)| {
        hash.chain_update(content)
    });
    format!("/assets/{}", hex::encode(&hash.finalize()[..8]))
});

static GZIPPED: LazyLock<[Vec<u8>; ASSETS.len()]> =
    LazyLock::new(|| ASSETS.map(|(.., content)| gzip(content.as_bytes())));

pub(crate) async fn serve(Path(name): Path<String>, headers: HeaderMap) -> Response {
    let Some(((_, kind, plain), gzipped)) = ASSETS
        .iter()
        .zip(&*GZIPPED)
        .find(|((own, ..), _)| *own == name)
    else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let head = [
        (header::CONTENT_TYPE, *kind),
        (header::CACHE_CONTROL, "public, max-age=31536000, immutable"),
        (header::VARY, "accept-encoding"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    match accepts_gzip(&headers) {
        true => (
            head,
            [(header::CONTENT_ENCODING, "gzip")],
            gzipped.as_slice(),
        )
            .into_response(),
        false => (head, *plain).into_response(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn none_of_our_own_has_more_than_ten_kilobytes() {
        for (name, _, content) in super::ASSETS {
            assert!(name == "htmx.js" || content.len() <= 10_000, "{name}");
        }
    }
}
