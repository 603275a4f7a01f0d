//! Lets a program supply a token when a node demands one.

use std::sync::OnceLock;

/// Returns a bearer token for the node with this URL, or why getting one failed. Returns `None` for a node that takes no
/// token. It may block.
type Source = fn(&str) -> Option<Result<String, String>>;

static SOURCE: OnceLock<Source> = OnceLock::new();

/// Sets where all clients of this process get a token once their node has responded with 401.
pub fn set_token_source(source: Source) {
    SOURCE.get_or_init(|| source);
}

/// Asks the program's source for a node's token.
pub async fn token_for(url: &str) -> Option<Result<String, String>> {
    let source = *SOURCE.get()?;
    let url = url.to_owned();
    tokio::task::spawn_blocking(move || source(&url))
        .await
        .ok()?
}
