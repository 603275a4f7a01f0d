//! The stylesheet, font and scripts, embedded in the binary. Their URLs contain a hash, so browsers can cache them
//! permanently. A debug build serves edits from the source tree, without a rebuild.

use std::sync::LazyLock;

use axum::extract::Path;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use flate2::Compression;
use sha2::{Digest, Sha256};

use crate::request::{accepts_gzip, gzip};

const SCRIPT: &str = "text/javascript; charset=utf-8";
const STYLE: &str = "text/css; charset=utf-8";

/// One or more files under `assets/`, served together under one name.
struct Asset {
    name: &'static str,
    media_type: &'static str,
    /// The path and embedded content of each file.
    files: &'static [(&'static str, &'static [u8])],
}

macro_rules! asset {
    ($name:literal, $media_type:expr) => {
        asset!($name, $media_type, [$name])
    };
    ($name:literal, $media_type:expr, [$($file:literal),* $(,)?]) => {
        Asset {
            name: $name,
            media_type: $media_type,
            files: &[$(($file, include_bytes!(concat!("../assets/", $file)))),*],
        }
    };
}

const ASSETS: &[Asset] = &[
    asset!(
        "style.css",
        STYLE,
        [
            "css/base.css",
            "css/frame.css",
            "css/components.css",
            "css/forms.css",
            "css/content.css",
            "css/decisions.css",
            "css/pictures.css",
            "css/elections.css",
            "css/account.css",
            "css/welcome.css",
            "css/share.css",
        ]
    ),
    asset!("inter.woff2", "font/woff2", ["fonts/inter-latin.woff2"]),
    asset!("icon.svg", "image/svg+xml"),
    asset!("icon.png", "image/png"),
    asset!("htmx.js", SCRIPT, ["htmx-2.0.11.min.js"]),
    asset!("live.js", SCRIPT, ["live.js", "open-folds.js"]),
    asset!("own-address.js", SCRIPT),
    asset!("vote.js", SCRIPT),
    asset!("own-vote.js", SCRIPT),
    asset!("in-place.js", SCRIPT),
    asset!("device-series.js", SCRIPT),
    asset!("ballot.js", SCRIPT),
    asset!("teller.js", SCRIPT),
    asset!("check-count.js", SCRIPT),
    asset!("booth-client.js", SCRIPT),
    Asset {
        name: "booth.js",
        media_type: SCRIPT,
        files: &[("booth.js", folkmoot_audit::BOOTH_JS.as_bytes())],
    },
    Asset {
        name: "booth.wasm",
        media_type: "application/wasm",
        files: &[("booth.wasm", folkmoot_audit::BOOTH_WASM)],
    },
    Asset {
        name: "booth.voter.wasm",
        media_type: "application/wasm",
        files: &[("voter.wasm", folkmoot_audit::VOTER_WASM)],
    },
    asset!("picker.js", SCRIPT),
    asset!("meeting-record.js", SCRIPT),
    asset!("file-size.js", SCRIPT),
    asset!("empty-dates.js", SCRIPT),
    asset!("canvas.js", SCRIPT),
    asset!("copy.js", SCRIPT),
    asset!("print.js", SCRIPT),
    asset!("typed-text.js", SCRIPT),
    asset!("zone.js", SCRIPT),
    asset!("wallets.js", SCRIPT),
    asset!("challenge.js", SCRIPT),
    asset!("ethereum.js", SCRIPT),
    asset!("cosmos.js", SCRIPT),
    asset!("passkey.js", SCRIPT),
    asset!("new-passkey.js", SCRIPT),
    asset!("other-browser.js", SCRIPT),
    asset!("card.js", SCRIPT),
    asset!("card-code.js", SCRIPT),
    asset!("card-prompt.js", SCRIPT),
    asset!("card-sheet.js", SCRIPT),
    asset!("card-session.js", SCRIPT),
    asset!("qr.js", SCRIPT, ["qr-0.7.2.min.js"]),
    asset!("webauthn.js", SCRIPT),
    asset!("private-key.js", SCRIPT),
    asset!("join.js", SCRIPT),
    asset!("newer-link.js", SCRIPT),
    asset!("recovery-code.js", SCRIPT),
];

/// The plain and the compressed content of each asset.
static CONTENTS: LazyLock<Vec<(Vec<u8>, Vec<u8>)>> = LazyLock::new(|| {
    let plain = ASSETS.iter().map(Asset::embedded);
    plain
        .map(|plain| (plain.clone(), gzip(&plain, Compression::default())))
        .collect()
});

/// The URL prefix of the assets. It changes whenever any of them does.
pub(crate) static FOLDER: LazyLock<String> = LazyLock::new(|| {
    let files = ASSETS.iter().flat_map(|asset| asset.files);
    let hash = files.fold(Sha256::new(), |hash, (_, bytes)| hash.chain_update(bytes));
    format!("/assets/{}", hex::encode(&hash.finalize()[..8]))
});

impl Asset {
    fn embedded(&self) -> Vec<u8> {
        let contents = self.files.iter().flat_map(|(_, content)| *content);
        contents.copied().collect()
    }

    /// Returns the content in the source tree, if this is a debug build and the tree still exists.
    fn in_source_tree(&self) -> Option<Vec<u8>> {
        let root = cfg!(debug_assertions).then_some(env!("CARGO_MANIFEST_DIR"))?;
        let read = |(path, _): &(&str, _)| std::fs::read(format!("{root}/assets/{path}")).ok();
        let contents: Option<Vec<_>> = self.files.iter().map(read).collect();
        Some(contents?.concat())
    }
}

/// Returns the name of each asset, and its compressed size in bytes.
pub fn gzipped_sizes() -> impl Iterator<Item = (&'static str, usize)> {
    let all = ASSETS.iter().zip(&*CONTENTS);
    all.map(|(asset, (_, gzipped))| (asset.name, gzipped.len()))
}

pub(crate) async fn serve(Path(name): Path<String>, headers: HeaderMap) -> Response {
    let mut all = ASSETS.iter().zip(&*CONTENTS);
    let Some((asset, (plain, gzipped))) = all.find(|(asset, _)| asset.name == name) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let head = |cache| {
        [
            (header::CONTENT_TYPE, asset.media_type),
            (header::CACHE_CONTROL, cache),
            (header::VARY, "accept-encoding"),
            (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        ]
    };
    if let Some(edited) = asset.in_source_tree().filter(|current| current != plain) {
        return (head("no-store"), edited).into_response();
    }
    let head = head("public, max-age=31536000, immutable");
    if accepts_gzip(&headers) && gzipped.len() < plain.len() {
        let encoding = [(header::CONTENT_ENCODING, "gzip")];
        return (head, encoding, gzipped.as_slice()).into_response();
    }
    (head, plain.as_slice()).into_response()
}
