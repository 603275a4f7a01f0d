//! Sends tendermint-rpc's requests over HTTP, without the retries and the lenient parsing of `folkmoot-chain`.

use async_trait::async_trait;
use tendermint_rpc::client::Client;
use tendermint_rpc::{Error, Response, SimpleRequest};

#[derive(Clone)]
pub struct HttpClient {
    url: String,
    http: reqwest::Client,
}

impl HttpClient {
    pub fn new(url: &str) -> Self {
        let builder = folkmoot_outbound::tls::http_client();
        Self {
            url: url.to_owned(),
            http: builder.no_proxy().build().unwrap(),
        }
    }
}

#[async_trait]
impl Client for HttpClient {
    async fn perform<R: SimpleRequest>(&self, request: R) -> Result<R::Output, Error> {
        let failed = |error: reqwest::Error| Error::client_internal(error.to_string());
        let post = self
            .http
            .post(&self.url)
            .header("content-type", "application/json")
            .body(request.into_json());
        let response = post.send().await.map_err(failed)?;
        let response = response.error_for_status().map_err(failed)?;
        let body = response.bytes().await.map_err(failed)?;
        R::Response::from_string(body).map(Into::into)
    }
}
