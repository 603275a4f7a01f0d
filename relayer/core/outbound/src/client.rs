//! Checks, sends and limits a request.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use url::{Host, Url};

use crate::addresses::is_local_name;
use crate::error::Error;
use crate::network::{Connector, Https, Request, Resolver, Response, SystemResolver};
use crate::policy::{Policy, site};

/// How long a whole request may take, and how long its response may be.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// From the start of resolving to the end of the body.
    pub time: Duration,
    /// The most bytes in the response's body.
    pub bytes: usize,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            time: Duration::from_secs(10),
            bytes: 1_000_000,
        }
    }
}

/// A client that reaches only the sites that its policy allows. Clones share their connections.
#[derive(Clone)]
pub struct GuardedClient {
    policy: Arc<Policy>,
    limits: Limits,
    resolver: Arc<dyn Resolver>,
    connector: Arc<dyn Connector>,
}

impl std::fmt::Debug for GuardedClient {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter
            .debug_struct("GuardedClient")
            .field("limits", &self.limits)
            .finish_non_exhaustive()
    }
}

impl GuardedClient {
    /// Creates a client with the default limits. It reads the system's certificates on its first HTTPS request.
    #[must_use]
    pub fn new(policy: Policy) -> Self {
        let connector = Arc::new(Https::new(policy.authorities.clone()));
        Self::with_network(policy, Arc::new(SystemResolver), connector)
    }

    /// Creates a client with another resolver and connector, for tests.
    #[must_use]
    pub fn with_network(
        policy: Policy,
        resolver: Arc<dyn Resolver>,
        connector: Arc<dyn Connector>,
    ) -> Self {
        Self {
            policy: Arc::new(policy),
            limits: Limits::default(),
            resolver,
            connector,
        }
    }

    /// Returns a client with other limits that shares this one's connections.
    #[must_use]
    pub fn with_limits(&self, limits: Limits) -> Self {
        Self {
            limits,
            ..self.clone()
        }
    }

    /// Checks the form of an address that someone has entered, without using the network.
    ///
    /// # Errors
    /// The policy would refuse every request to it.
    pub fn check(&self, url: &str) -> Result<(), Error> {
        self.policy.check_url(url).map(drop)
    }

    /// Sends a GET request.
    ///
    /// # Errors
    /// The policy refuses the URL, or no complete response arrives within the limits.
    pub async fn get(&self, url: &str) -> Result<Response, Error> {
        self.send(Method::GET, url, &[], Vec::new()).await
    }

    /// Sends a POST request whose body is JSON.
    ///
    /// # Errors
    /// The policy refuses the URL, or no complete response arrives within the limits.
    pub async fn post(
        &self,
        url: &str,
        headers: &[(&str, &str)],
        body: Vec<u8>,
    ) -> Result<Response, Error> {
        let mut headers = headers.to_vec();
        headers.push(("content-type", "application/json"));
        self.send(Method::POST, url, &headers, body).await
    }

    async fn send(
        &self,
        method: Method,
        url: &str,
        headers: &[(&str, &str)],
        body: Vec<u8>,
    ) -> Result<Response, Error> {
        let url = self.policy.check_url(url)?;
        let site = site(&url);
        let exchange = async {
            let request = Request {
                addresses: self.checked_addresses(&url).await?,
                method,
                url: url.clone(),
                headers: headers
                    .iter()
                    .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
                    .collect(),
                body,
            };
            self.connector.send(request, self.limits.bytes).await
        };
        let limit = self.limits.time;
        let Ok(response) = tokio::time::timeout(limit, exchange).await else {
            return Err(Error::TimedOut { site, limit });
        };
        let response = response?;
        if response.status.is_redirection() {
            return Err(Error::Redirected { site });
        }
        Ok(response)
    }

    /// Resolves the host once. A single refused address refuses the site, since its owner controls their order.
    async fn checked_addresses(&self, url: &Url) -> Result<Vec<IpAddr>, Error> {
        let addresses = match url.host().ok_or(Error::Malformed)? {
            Host::Ipv4(address) => vec![address.into()],
            Host::Ipv6(address) => vec![address.into()],
            // Plain HTTP is allowed for these names, so a resolver must not move them elsewhere.
            Host::Domain(name) if is_local_name(name) => {
                vec![Ipv4Addr::LOCALHOST.into(), Ipv6Addr::LOCALHOST.into()]
            }
            Host::Domain(name) => self.resolver.resolve(name).await.unwrap_or_default(),
        };
        if addresses.is_empty() {
            return Err(Error::Unreachable {
                site: site(url),
                reason: "its name wasn't found".to_owned(),
            });
        }
        for address in &addresses {
            self.policy.check_address(url, *address)?;
        }
        Ok(addresses)
    }
}
