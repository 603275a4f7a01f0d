//! The resolver and the connector, which tests replace.

use std::io;
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use async_trait::async_trait;
use hashlink::LruCache;
use reqwest::{Method, StatusCode};
use tokio_rustls::rustls::RootCertStore;
use url::Url;

use crate::error::Error;
use crate::policy::site;
use crate::tls::{http_client_trusting, system_roots_and};

/// The most sites whose connections are kept for reuse.
const MAX_POOLS: usize = 256;
/// Shorter than the ten seconds after which a relayer closes an idle connection.
const IDLE_TIMEOUT: Duration = Duration::from_secs(5);

/// Finds the addresses of a name.
#[async_trait]
pub trait Resolver: Send + Sync {
    /// Returns every address of the name.
    async fn resolve(&self, name: &str) -> io::Result<Vec<IpAddr>>;
}

/// A request that has passed the policy.
#[derive(Clone, Debug)]
pub struct Request {
    /// The only addresses to connect to.
    pub addresses: Vec<IpAddr>,
    /// GET or POST.
    pub method: Method,
    /// Gives the port and path, and the name that the certificate must have.
    pub url: Url,
    /// Names and values.
    pub headers: Vec<(String, String)>,
    /// Empty for GET.
    pub body: Vec<u8>,
}

/// A complete response to a request.
#[derive(Clone, Debug)]
pub struct Response {
    /// The HTTP status.
    pub status: StatusCode,
    /// Whoever runs the site wrote this. Parse it, and never show it as it is.
    pub body: Vec<u8>,
}

/// Sends a request to addresses that are already known.
#[async_trait]
pub trait Connector: Send + Sync {
    /// Returns the first response, even if it is a redirect. Stops reading once the body exceeds `max_bytes`.
    async fn send(&self, request: Request, max_bytes: usize) -> Result<Response, Error>;
}

pub(crate) struct SystemResolver;

#[async_trait]
impl Resolver for SystemResolver {
    async fn resolve(&self, name: &str) -> io::Result<Vec<IpAddr>> {
        let found = tokio::net::lookup_host((name, 0)).await?;
        Ok(found.map(|socket| socket.ip()).collect())
    }
}

/// A site's origin and its checked addresses, sorted.
type Destination = (url::Origin, Vec<IpAddr>);

/// The real connector. Each destination has its own `reqwest` client, which can resolve the name only to those addresses.
pub(crate) struct Https {
    authorities: Vec<u8>,
    pools: Mutex<LruCache<Destination, reqwest::Client>>,
}

impl Https {
    pub fn new(authorities: Vec<u8>) -> Self {
        Self {
            authorities,
            pools: Mutex::new(LruCache::new(MAX_POOLS)),
        }
    }

    fn client(&self, request: &Request) -> Result<reqwest::Client, Error> {
        let mut sorted = request.addresses.clone();
        sorted.sort_unstable();
        let destination = (request.url.origin(), sorted);
        let mut pools = self.pools.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(client) = pools.get(&destination) {
            return Ok(client.clone());
        }
        let client = self.build_client(request)?;
        pools.insert(destination, client.clone());
        Ok(client)
    }

    fn build_client(&self, request: &Request) -> Result<reqwest::Client, Error> {
        let url = &request.url;
        let roots = match url.scheme() {
            "https" => {
                system_roots_and(&self.authorities).map_err(|error| unreachable(url, &error))?
            }
            _ => Arc::new(RootCertStore::empty()),
        };
        // Port 0 means the URL's port.
        let sockets: Vec<_> = request
            .addresses
            .iter()
            .map(|address| SocketAddr::new(*address, 0))
            .collect();
        http_client_trusting(roots)
            // Common firewall rules refuse a request without one.
            .user_agent(concat!("folkmoot/", env!("CARGO_PKG_VERSION")))
            .no_proxy()
            .redirect(reqwest::redirect::Policy::none())
            .pool_idle_timeout(IDLE_TIMEOUT)
            .resolve_to_addrs(url.host_str().unwrap_or_default(), &sockets)
            .build()
            .map_err(|error| unreachable(url, &error))
    }
}

#[async_trait]
impl Connector for Https {
    async fn send(&self, request: Request, max_bytes: usize) -> Result<Response, Error> {
        let client = self.client(&request)?;
        let url = request.url;
        let failed = |error: reqwest::Error| unreachable(&url, &error.without_url());

        let mut builder = client.request(request.method, url.clone());
        for (name, value) in request.headers {
            builder = builder.header(name, value);
        }
        let mut response = builder.body(request.body).send().await.map_err(failed)?;

        let mut body = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(failed)? {
            if body.len() + chunk.len() > max_bytes {
                return Err(Error::TooLarge {
                    site: site(&url),
                    limit: max_bytes,
                });
            }
            body.extend_from_slice(&chunk);
        }
        Ok(Response {
            status: response.status(),
            body,
        })
    }
}

/// Reports the innermost cause, such as a refused connection or an expired certificate.
fn unreachable(url: &Url, error: &(dyn std::error::Error + 'static)) -> Error {
    let mut cause = error;
    while let Some(source) = cause.source() {
        cause = source;
    }
    Error::Unreachable {
        site: site(url),
        reason: cause.to_string(),
    }
}
