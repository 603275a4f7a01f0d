//! The HTTP client of tests and benchmarks, and a way to call it from a test that isn't async.

use std::sync::{Arc, LazyLock};
use std::time::Duration;

use folkmoot_outbound::tls::{RootCertStore, http_client_trusting};
use rcgen::{CertifiedKey, KeyPair};
use reqwest::{Client, ClientBuilder, RequestBuilder};
use tokio::runtime::{self, Runtime};

/// A relayer closes a connection after 10 idle seconds, and a request that is sent at that moment is lost.
const MAX_IDLE: Duration = Duration::from_secs(2);

/// The self-signed certificate and key of every test server that speaks TLS.
pub static TLS_IDENTITY: LazyLock<CertifiedKey<KeyPair>> =
    LazyLock::new(|| rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap());

/// Trusts only [`TLS_IDENTITY`], because tests call only their own servers.
pub fn builder() -> ClientBuilder {
    let mut roots = RootCertStore::empty();
    roots.add(TLS_IDENTITY.cert.der().clone()).unwrap();
    http_client_trusting(Arc::new(roots))
        .pool_idle_timeout(MAX_IDLE)
        .no_proxy()
}

pub fn client() -> Client {
    builder().build().unwrap()
}

/// Runs a future on a runtime that all tests share. Panics in an async test.
pub fn block_on<T>(future: impl Future<Output = T>) -> T {
    static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| {
        let mut builder = runtime::Builder::new_multi_thread();
        builder.worker_threads(1).enable_all().build().unwrap()
    });
    RUNTIME.block_on(future)
}

/// Returns the answer's status and text.
pub async fn send(request: RequestBuilder) -> (u16, String) {
    let answer = request.send().await.unwrap();
    (answer.status().as_u16(), answer.text().await.unwrap())
}

/// Returns a URL's status and text, in a test that isn't async.
pub fn get(url: &str) -> (u16, String) {
    block_on(send(client().get(url)))
}
