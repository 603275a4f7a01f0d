//! The settings that a relayer starts with.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::num::NonZeroU32;
use std::time::Duration;

use folkmoot_engine::Settings;
use ipnet::IpNet;
use tokio_rustls::TlsAcceptor;

/// A relayer's settings. The caller validates them.
#[derive(Clone)]
pub struct Config {
    /// The chain, the database and the limits on fees.
    pub engine: Settings,
    /// Whether the chain belongs to the same site. Receipts are then signed, and no transaction mixes several groups.
    pub has_own_chain: bool,
    /// The address to serve members on.
    pub listen: SocketAddr,
    /// The address to serve the operator's probes and metrics on.
    pub admin_listen: SocketAddr,
    /// Serves members over HTTPS.
    pub tls: Option<TlsAcceptor>,
    /// Certificate authorities to trust in addition to the system's, as PEM.
    pub authorities: Vec<u8>,
    /// The HTTP server's limits.
    pub limits: Limits,
    /// Which other sites the groups may link with.
    pub links: Links,
}

impl Config {
    /// Uses the default limits, and loopback ports that the system chooses.
    pub fn new(engine: Settings) -> Self {
        let any_port = SocketAddr::from((Ipv4Addr::LOCALHOST, 0));
        Self {
            engine,
            has_own_chain: false,
            listen: any_port,
            admin_listen: any_port,
            tls: None,
            authorities: Vec::new(),
            limits: Limits::default(),
            links: Links {
                enabled: true,
                blocked_sites: Vec::new(),
                private_sites: Vec::new(),
            },
        }
    }
}

/// The host's limits on links with other sites.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Links {
    /// While this is false, the messages of existing links wait.
    pub enabled: bool,
    /// URLs or host names.
    pub blocked_sites: Vec<String>,
    /// The URLs of partner sites that may have any address.
    pub private_sites: Vec<String>,
}

/// The header in which a proxy names its client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProxyHeader {
    /// `X-Forwarded-For`, a list of addresses.
    XForwardedFor,
    /// `Forwarded`, as defined in RFC 7239.
    Forwarded,
}

/// The limits that the HTTP server enforces.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Limits {
    /// Proxies that are trusted to report the client's address, and aren't rate-limited themselves.
    pub proxies: Vec<IpNet>,
    /// The header in which they report it.
    pub proxy_header: ProxyHeader,
    /// The maximum requests per minute from one address.
    pub max_requests_per_minute: NonZeroU32,
    /// The maximum ballots and orders per day from one seat.
    pub max_acts_per_day: NonZeroU32,
    /// The maximum number of open connections.
    pub max_connections: usize,
    /// The maximum number of requests handled at once.
    pub max_requests_at_once: usize,
    /// How long a client may take for a request's headers, and then for its body.
    pub client_timeout: Duration,
}

impl Default for Limits {
    /// Matches the defaults of the configuration file.
    fn default() -> Self {
        let number = |number| NonZeroU32::new(number).unwrap_or(NonZeroU32::MAX);
        Self {
            proxies: vec![
                IpAddr::from([127, 0, 0, 1]).into(),
                IpAddr::from([0, 0, 0, 0, 0, 0, 0, 1]).into(),
            ],
            proxy_header: ProxyHeader::XForwardedFor,
            max_requests_per_minute: number(1_200),
            max_acts_per_day: number(100),
            max_connections: 1_000,
            max_requests_at_once: 200,
            client_timeout: Duration::from_secs(10),
        }
    }
}

impl Limits {
    /// Checks whether an address belongs to a trusted proxy.
    pub fn is_proxy(&self, address: IpAddr) -> bool {
        self.proxies.iter().any(|net| net.contains(&address))
    }
}
