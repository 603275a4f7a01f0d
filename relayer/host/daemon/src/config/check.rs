//! Validates the configuration as written, and converts it to a [`Config`].

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::num::NonZeroU32;
use std::time::Duration;

use folkmoot_chain::is_denom;
use folkmoot_engine::PeerAddresses;
use folkmoot_home::{ConfigError, Secret, invalid};
use folkmoot_plan::Key;
use folkmoot_runtime::ChainEndpoints;

use super::commons::{Commons, Tls};
use super::fees::check_fees;
use super::limits::check_limits;
use super::links::check_links;
use super::site::Site;
use super::unchecked::{UncheckedConfig, UncheckedGroup};
use super::values::{HTTP, check_address, check_key, check_listen, is_http};
use super::{Config, GroupAccount, MAX_GROUPS};

/// The allowed range of the polling interval, in milliseconds.
const POLL_RANGE: (u64, u64) = (10, 60_000);

impl UncheckedConfig {
    /// Validates all settings, and fails at the first invalid value.
    pub fn check(self) -> Result<Config, ConfigError> {
        let nodes = check_nodes(self.nodes.clone())?;
        check_chain(&self)?;
        let requests_per_second = self.requests_per_second.map(|most| {
            NonZeroU32::new(most).ok_or_else(|| invalid("requests_per_second", most, "1 or more"))
        });
        let fees = check_fees(&self)?;
        let (listen, admin_listen) = check_listeners(&self)?;
        let pages = Site::of(&self)?;
        let (endpoints, links) = (check_endpoints(&self)?, check_links(&self)?);
        let (commons, tls) = (Commons::of(&self)?, Tls::of(&self)?);
        let postgres = Secret::of("postgres", self.postgres.as_ref(), &["postgres"])?;
        let limits = check_limits(&self)?;
        check_reading(&self)?;
        let peers = check_peers(self.peers, self.public_url)?;
        let groups = check_groups(self.groups, &self.prefix)?;
        let carrier = self
            .carrier
            .map(|key| check_key("carrier", &key))
            .transpose()?;
        let skip = check_skip(&self.skip)?;
        let collector = self.collector.as_deref();
        if let Some(url) = collector.filter(|url| !is_http(url)) {
            return Err(invalid("collector", url, HTTP));
        }
        let log_format = self
            .log_format
            .parse()
            .map_err(|_| invalid("log_format", &self.log_format, "text or json"))?;
        crate::log::filter(&self.log)
            .map_err(|error| invalid("log", &self.log, error.to_string()))?;
        Ok(Config {
            nodes,
            requests_per_second: requests_per_second.transpose()?,
            chain_id: self.chain_id,
            prefix: self.prefix,
            fees,
            gas_percent: self.gas_percent,
            keystore: self.keystore,
            passphrase_file: self.passphrase_file,
            database: self.database,
            pages,
            endpoints,
            links,
            commons,
            postgres,
            tls,
            listen,
            admin_listen,
            limits,
            poll_interval: Duration::from_millis(self.poll_interval_ms),
            websocket: self.websocket,
            start_height: self.start_height,
            peers,
            groups,
            carrier,
            skip,
            collector: self.collector,
            log_format,
            log: self.log,
        })
    }
}

fn check_chain(config: &UncheckedConfig) -> Result<(), ConfigError> {
    bech32::Hrp::parse(&config.prefix)
        .map_err(|_| invalid("prefix", &config.prefix, "an address prefix such as wasm"))?;
    if !is_denom(&config.denom) {
        let expected = "a denomination such as ustake";
        return Err(invalid("denom", &config.denom, expected));
    }
    if !(100..=1_000).contains(&config.gas_percent) {
        return Err(invalid("gas_percent", config.gas_percent, "100 to 1000"));
    }
    Ok(())
}

/// Returns the members' address and the operator's.
fn check_listeners(config: &UncheckedConfig) -> Result<(SocketAddr, SocketAddr), ConfigError> {
    let listen = check_listen("listen", &config.listen)?;
    let admin_listen = check_listen("admin_listen", &config.admin_listen)?;
    if admin_listen == listen && listen.port() != 0 {
        let expected = "a different address or port from listen";
        return Err(invalid("admin_listen", admin_listen, expected));
    }
    Ok((listen, admin_listen))
}

fn check_endpoints(config: &UncheckedConfig) -> Result<Option<ChainEndpoints>, ConfigError> {
    if config.public_rpc.is_none() && config.public_rest.is_none() {
        return Ok(None);
    }
    let check = |key: &str, url: Option<String>| match url {
        Some(url) if is_http(&url) => Ok(url),
        Some(url) => Err(invalid(key, url, HTTP)),
        None => Err(invalid(key, "missing", "both public_rpc and public_rest")),
    };
    let rpc = check("public_rpc", config.public_rpc.clone())?;
    let rest = check("public_rest", config.public_rest.clone())?;
    Ok(Some(ChainEndpoints::new(&rpc, &rest)))
}

fn check_reading(config: &UncheckedConfig) -> Result<(), ConfigError> {
    if !(POLL_RANGE.0..=POLL_RANGE.1).contains(&config.poll_interval_ms) {
        let expected = format!("{} to {}", POLL_RANGE.0, POLL_RANGE.1);
        return Err(invalid(
            "poll_interval_ms",
            config.poll_interval_ms,
            expected,
        ));
    }
    if config.start_height == Some(0) {
        return Err(invalid("start_height", 0, "1 or more: there is no block 0"));
    }
    Ok(())
}

fn check_nodes(nodes: Vec<String>) -> Result<Vec<String>, ConfigError> {
    if nodes.is_empty() {
        return Err(invalid(
            "nodes",
            "[]",
            "at least one address such as http://127.0.0.1:26657",
        ));
    }
    for (index, node) in nodes.iter().enumerate() {
        if !is_http(node) {
            let key = format!("nodes[{index}]");
            return Err(invalid(key, node, HTTP));
        }
    }
    Ok(nodes)
}

/// Strips trailing slashes, so that all relayers hash the same URLs.
fn check_peers(peers: Vec<String>, own: Option<String>) -> Result<PeerAddresses, ConfigError> {
    let address = |key: String, url: String| {
        if is_http(&url) {
            Ok(url.trim_end_matches('/').to_owned())
        } else {
            Err(invalid(key, url, HTTP))
        }
    };
    let peers = peers.into_iter().enumerate();
    let others = peers.map(|(nth, url)| address(format!("peers[{nth}]"), url));
    let others: Vec<String> = others.collect::<Result<_, _>>()?;
    let own = own
        .map(|url| address("public_url".to_owned(), url))
        .transpose()?;
    match own {
        None if !others.is_empty() => {
            let expected = "this relayer's address as its peers list it, which determines its turn";
            Err(invalid("public_url", "missing", expected))
        }
        Some(own) if others.contains(&own) => Err(invalid(
            "peers",
            own,
            "addresses other than this relayer's own public_url",
        )),
        own => Ok(PeerAddresses {
            own: own.unwrap_or_default(),
            others,
        }),
    }
}

fn check_groups(
    groups: Vec<UncheckedGroup>,
    prefix: &str,
) -> Result<Vec<GroupAccount>, ConfigError> {
    if groups.len() > MAX_GROUPS {
        return Err(invalid(
            "groups",
            format!("{} entries", groups.len()),
            format!("at most {MAX_GROUPS}"),
        ));
    }
    let mut seen = BTreeSet::new();
    groups
        .into_iter()
        .enumerate()
        .map(|(index, group)| {
            let at = |field: &str| format!("groups[{index}].{field}");
            check_address(&at("address"), &group.address, prefix)?;
            if !seen.insert(group.address.clone()) {
                return Err(invalid(at("address"), &group.address, "each group once"));
            }
            Ok(GroupAccount {
                key: check_key(&at("key"), &group.key)?,
                account: group.account,
                members: group.members,
                partners: group.partners,
                notify: Secret::of(
                    &at("notify"),
                    group.notify.as_ref(),
                    &["https://", "http://"],
                )?,
                address: group.address,
            })
        })
        .collect()
}

fn check_skip(jobs: &[String]) -> Result<BTreeSet<String>, ConfigError> {
    let short = |(index, text): (usize, &String)| match Key::on("", text) {
        Ok(key) => Ok(key.without_chain()),
        Err(_) => {
            let expected = "a job such as wasm1…/7/execute: folkmoot relay duties names them";
            Err(invalid(format!("skip[{index}]"), text, expected))
        }
    };
    jobs.iter().enumerate().map(short).collect()
}
