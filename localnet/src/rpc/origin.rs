//! Distinguishes requests sent by a web page from those sent by a program, to prevent cross-site request forgery.
//!
//! Any page can make a browser on the same machine send requests to a loopback port. Wallets need that, but a page must
//! not change the chain's time or write files.

use axum::http::{HeaderMap, header};

use super::error::RpcError;
use super::method::Method;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Source {
    Program,
    WebPage,
}

impl Source {
    pub fn of(headers: &HeaderMap) -> Self {
        let text = |name: &str| headers.get(name).map(|value| value.to_str().unwrap_or("?"));
        let host = text(header::HOST.as_str()).unwrap_or_default();
        let name = host.rsplit_once(':').map_or(host, |(name, _port)| name);
        let is_loopback = matches!(name, "127.0.0.1" | "localhost" | "[::1]");
        // Websocket libraries name the server itself as the origin. No page is served from there.
        let own = format!("http://{host}");
        let has_origin = text("origin").is_some_and(|origin| origin != own || !is_loopback);
        // An image or a link sends no origin. "none" is an address that the user typed.
        let is_embedded = text("sec-fetch-site").is_some_and(|site| site != "none");
        // A page that has pointed its own host name at this machine sends none of these headers.
        let is_browser = text("user-agent").is_some_and(|agent| agent.starts_with("Mozilla/"));
        if has_origin || is_embedded || text("referer").is_some() || (is_browser && !is_loopback) {
            Self::WebPage
        } else {
            Self::Program
        }
    }

    pub fn admit(self, method: Method) -> Result<Method, RpcError> {
        if self == Self::WebPage && method.is_dev_method() {
            return Err(RpcError::invalid_request(
                "a web page may not control the chain: use `folkmoot localnet` or another program",
            ));
        }
        Ok(method)
    }
}
