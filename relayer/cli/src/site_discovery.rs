//! Points commands at the site or the relayer in their home folder, unless they name a node themselves.

use std::ffi::OsString;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};

use clap::builder::ValueParser;
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command};
use folkmoot_api::charter::CharterSpec;
use folkmoot_backup::Layout;
use folkmoot_chain::ChainError;
use folkmoot_daemon::config::{Config, HOME_VARIABLE, Home};
use folkmoot_site::{Running, Settings, SiteHome};
use folkmoot_words::Denomination;

use crate::args::{ChainArgs, HomeArgs, SignArgs, SignerArgs};
use crate::chain::nodes;
use crate::relayer_api::RelayerApi;
use crate::signing::site_login::site_of_node;
use crate::{CliError, display, runtime};

/// The default node while the site is stopped. Nothing can listen there, so no command falls back
/// on whichever chain has the usual port.
pub const NO_NODE: &str = "http://127.0.0.1:0";
/// These commands, and any with `--localnet`, are about a development chain, also when the home folder holds a site.
const NOT_FOR_SITES: [&str; 2] = ["demo", "localnet"];
/// These commands work without a node, or check the node themselves, so they don't ask it for the names of coins.
const WITHOUT_COIN_NAMES: [&str; 7] = [
    "sign", "verify", "carry", "doctor", "relay", "site", "simulate",
];

/// The site that a command line is about, if any.
#[derive(Debug, Default)]
pub struct Discovery {
    home: Option<SiteHome>,
    /// The home folder, if it was searched and holds no site.
    searched: Option<PathBuf>,
    /// Whether the command signs with the operator's key, because it names no other.
    is_operator: bool,
    running: Option<Running>,
    /// The home folder's relayer, unless it belongs to a site that has its own chain.
    network: Option<Network>,
    /// Why the home folder's `relay.toml` can't be used.
    config_error: Option<String>,
    /// The node that can name the chain's coins.
    coins_node: Option<String>,
}

/// The defaults that come from a `relay.toml`.
#[derive(Debug)]
struct Network {
    config: Config,
    /// Whether the relayer serves a site that has moved to this network.
    is_moved_site: bool,
    node: Option<String>,
    /// `None` while the relayer is stopped, so that a member with coins can still act.
    relayer: Option<String>,
}

impl Discovery {
    /// Looks at a command line without checking its values, because their meaning can depend on the site.
    pub fn of(program: Command, arguments: &[OsString]) -> Self {
        let mut program = unchecked(program);
        match program.try_get_matches_from_mut(arguments) {
            Ok(matches) => Self::of_matches(&program, &matches),
            Err(_) => Self::default(),
        }
    }

    /// The names and decimals of coins: those that the site or the environment gives, and then the chain's.
    pub fn denominations(&self) -> Vec<Denomination> {
        let of_site = || {
            let home = self.home.as_ref()?;
            Settings::read(home)
                .ok()?
                .relayer_config(home, NO_NODE)
                .ok()
        };
        let config = self.network.as_ref().map(|network| network.config.clone());
        let configured = match config.or_else(of_site).and_then(|config| config.pages) {
            Some(pages) => pages.denominations,
            None => display::denominations().unwrap_or_default(),
        };
        let of_chain = self.coins_node.as_deref().and_then(|node| {
            runtime::build()
                .ok()?
                .block_on(nodes::coin_names(node, &configured))
        });
        of_chain.unwrap_or(configured)
    }

    fn of_matches(program: &Command, matches: &ArgMatches) -> Self {
        let levels = || std::iter::successors(Some(matches), |level| Some(level.subcommand()?.1));
        let command = matches.subcommand_name().unwrap_or_default();
        let has_flag =
            |level: &ArgMatches| matches!(level.try_get_one::<bool>("localnet"), Ok(Some(true)));
        if NOT_FOR_SITES.contains(&command) || levels().any(has_flag) {
            return Self::default();
        }
        let named = levels().filter_map(|level| level.try_get_raw("home").ok()??.next());
        let named = named.last().map(ToOwned::to_owned);
        let named = named.or_else(|| std::env::var_os(HOME_VARIABLE));
        let folder = Home::find(named.as_deref().map(Path::new)).ok();
        let site = folder.clone().map(SiteHome::new).filter(SiteHome::is_site);
        let has_relayer =
            |home: &&Home| home.config().exists() && site.as_ref().is_none_or(has_moved);
        let config = folder
            .as_ref()
            .filter(has_relayer)
            .map(|home| Config::read(None, home));
        let config_error = config.as_ref().and_then(|read| read.as_ref().err());
        let config_error = config_error.map(ToString::to_string);

        let with_node = levels().find(|level| level.ids().any(|id| id == "node"));
        let node = with_node.and_then(|level| level.get_raw("node")?.next());
        let node = node.map(|node| node.to_string_lossy().into_owned());
        let is_node_named = with_node
            .is_some_and(|level| level.value_source("node") != Some(ValueSource::DefaultValue));
        let network = config.and_then(Result::ok).and_then(|config| {
            let mut network = Network::of(config, node.as_deref(), is_node_named)?;
            network.is_moved_site = site.is_some();
            if needs_relayer(program, matches) {
                network.find_relayer();
            }
            Some(network)
        });
        let coins_node = match &network {
            _ if WITHOUT_COIN_NAMES.contains(&command) => None,
            Some(network) if !is_node_named => network.node.clone(),
            // A site's own chain names no coins.
            _ => node.filter(|_| is_node_named || site.is_none()),
        };
        if is_node_named {
            return Self {
                network,
                coins_node,
                ..Self::default()
            };
        }
        let searched = folder.filter(|_| site.is_none() && network.is_none());
        Self {
            searched: searched.map(|home| home.folder().to_owned()),
            is_operator: !levels().any(|level| level.ids().any(|id| id == "key")),
            running: site.as_ref().and_then(SiteHome::running),
            home: site,
            network,
            config_error,
            coins_node,
        }
    }

    /// Makes the addresses of the site or the relayer the defaults of `--node` and `--relayer`.
    pub fn apply(&self, command: Command) -> Command {
        if let Some(network) = &self.network {
            return network.apply(command);
        }
        if self.home.is_none() && self.config_error.is_none() {
            return command;
        }
        // `sign` gets no default relayer, because it can do more with a node.
        let takes_relayer = command.get_name() == "carry";
        let with_default = |arg: Arg| {
            let running = self.running.as_ref();
            let url = match arg.get_id().as_str() {
                "node" => running.map(|site| &site.node),
                "relayer" if takes_relayer || arg.get_env().is_some() => {
                    running.map(|site| &site.api)
                }
                _ => return arg,
            };
            // clap needs a `'static` default.
            let url: &'static str = url.map_or(NO_NODE, |url| url.clone().leak());
            // A site's node has a password.
            let is_hidden = arg.is_hide_default_value_set() || url.contains('@');
            arg.default_value(url).hide_default_value(is_hidden)
        };
        let command = command.mut_args(with_default);
        command.mut_subcommands(|command| self.apply(command))
    }

    /// Replaces a failure to reach a stopped site, or the node of a broken `relay.toml`, with what to do about it.
    pub fn explain(&self, error: CliError) -> CliError {
        let address = NO_NODE.trim_start_matches("http://");
        if !error.chain().contains(address) {
            return error;
        }
        match (&self.home, &self.config_error) {
            (Some(home), _) => not_running(home),
            (None, Some(reason)) => CliError::refused(format!(
                "the home folder's relay.toml can't be read, so fix it or name a node with --node: {reason}"
            )),
            (None, None) => error,
        }
    }

    /// A likely remedy for an error that the site, or the lack of one, explains.
    pub fn hint(&self, error: &CliError) -> Option<String> {
        let is_site = self.running.is_some();
        let hint = match (error, &self.searched) {
            (
                CliError::Chain(ChainError::NoNode { .. } | ChainError::Transport { .. }),
                Some(folder),
            ) => {
                let folder = folder.display();
                return Some(format!(
                    "there is no site in {folder}: name a site's folder with --home, or a node with --node"
                ));
            }
            _ if is_site && self.is_operator && error.is_not_a_member() => {
                "that is the site's operator, who is not a member: name a member's key with --key"
            }
            // The node reports these only as sentences.
            _ if is_site && error.chain().contains("is not the operator") => {
                "only the operator can create groups or upload code on a site: leave out --key"
            }
            _ if is_site && error.chain().contains("spendable balance 0") => {
                "the site's coin is ustake"
            }
            _ => return None,
        };
        Some(hint.to_owned())
    }
}

fn unchecked(command: Command) -> Command {
    let any_value = |arg: Arg| {
        if arg.get_action().takes_values() {
            arg.value_parser(ValueParser::os_string())
        } else {
            arg
        }
    };
    command.mut_args(any_value).mut_subcommands(unchecked)
}

/// Whether the site has moved to a network, after which `folkmoot serve` refuses to start it.
pub fn has_moved(home: &SiteHome) -> bool {
    Settings::read(home).is_ok_and(|settings| settings.moved_at_height.is_some())
}

/// Whether the command takes `--relayer` as the address of the user's relayer, and hasn't been given one.
fn needs_relayer(command: &Command, matches: &ArgMatches) -> bool {
    if let Some((name, inner)) = matches.subcommand() {
        // `group create` would take the relayer for a site that is to create the group.
        let creates_group = (command.get_name(), name) == ("group", "create");
        let subcommand = command.find_subcommand(name).filter(|_| !creates_group);
        return subcommand.is_some_and(|subcommand| needs_relayer(subcommand, inner));
    }
    let mut arguments = command.get_arguments();
    arguments.any(|arg| arg.get_id() == "relayer" && arg.get_env().is_some())
        && matches!(
            matches.value_source("relayer"),
            None | Some(ValueSource::DefaultValue)
        )
}

impl Network {
    /// Returns `None` if the command names a node of another network. `node` is `None` if the command needs none.
    fn of(config: Config, node: Option<&str>, is_node_named: bool) -> Option<Self> {
        let node = match node {
            Some(named) if is_node_named => {
                let is_on_network = nodes::is_on_network(&config, named);
                if !runtime::build().ok()?.block_on(is_on_network) {
                    return None;
                }
                None
            }
            Some(_) => runtime::build().ok()?.block_on(nodes::choose(&config)),
            None => None,
        };
        Some(Self {
            config,
            is_moved_site: false,
            node,
            relayer: None,
        })
    }

    fn find_relayer(&mut self) {
        let url = relayer_url(&self.config);
        let is_up =
            |api: RelayerApi| runtime::build().is_ok_and(|runtime| runtime.block_on(api.is_up()));
        self.relayer = RelayerApi::at(&url).is_ok_and(is_up).then_some(url);
    }

    fn apply(&self, command: Command) -> Command {
        let price = &self.config.fees.gas_price;
        let command = command.mut_args(|arg| {
            let default = match arg.get_id().as_str() {
                // Only the shared options have variables. `sign --relayer` and a positional `denom` mean something else.
                _ if arg.get_env().is_none() => None,
                "node" => self.node.clone(),
                "relayer" => self.relayer.clone(),
                "prefix" => Some(self.config.prefix.clone()),
                "denom" => Some(price.denom().to_owned()),
                // A site's network may have a price of 0, which a node doesn't publish.
                "gas_price" if self.is_moved_site => {
                    (price.to_string().strip_suffix(price.denom())).map(str::to_owned)
                }
                _ => None,
            };
            match default {
                Some(default) => arg.default_value(&*default.leak()),
                None => arg,
            }
        });
        command.mut_subcommands(|command| self.apply(command))
    }
}

/// Returns the relayer's public address, or else the address that it listens on.
fn relayer_url(config: &Config) -> String {
    if !config.peers.own.is_empty() {
        return config.peers.own.clone();
    }
    let scheme = config.tls.identity.as_ref().map_or("http", |_| "https");
    let mut address = config.listen;
    if address.ip().is_unspecified() {
        address.set_ip(Ipv4Addr::LOCALHOST.into());
    }
    format!("{scheme}://{address}")
}

/// Returns the site in the home folder, if it is running and the command uses its chain.
fn own_site(chain: &ChainArgs, home: &HomeArgs) -> Option<Running> {
    let is_target = |site: &Running| {
        let node = chain.node.trim_end_matches('/');
        let mut urls = [&site.api, &site.url].into_iter();
        node == site.node || urls.any(|url| node == format!("{url}/rpc"))
    };
    home.site()?.running().filter(is_target)
}

/// Returns the address of the site whose own chain a command uses. `chain_id` is what its node reports.
pub fn site_of_chain(chain: &ChainArgs, home: &HomeArgs, chain_id: &str) -> Option<String> {
    if let Some(site) = own_site(chain, home) {
        return Some(site.api);
    }
    // A provider of another chain's nodes can use the same path.
    let digits = chain_id.strip_prefix("folkmoot-")?;
    let is_site = digits.bytes().all(|digit| digit.is_ascii_hexdigit());
    let url = reqwest::Url::parse(site_of_node(&chain.node).filter(|_| is_site)?).ok()?;
    Some(url.origin().ascii_serialization())
}

/// Whether a command signs with the key of a site's host.
pub fn is_operator(signer: &SignerArgs) -> bool {
    match &signer.key {
        Some(key) => key.is(folkmoot_site::OPERATOR_KEY),
        None => !signer.is_mnemonic() && signer.keys.site().is_some(),
    }
}

/// Completes the charter of a group that is founded on a site: the site's relayer works for the
/// group, and the host does not inherit its treasury. `chain_id` is what the node reports.
pub fn adapt_charter(charter: &mut CharterSpec, args: &SignArgs, chain_id: &str) {
    let home = &args.signer.keys.home;
    if let Some(site) = own_site(&args.chain, home)
        && !charter.group_accounts.contains(&site.relayer_account)
    {
        charter.group_accounts.push(site.relayer_account);
    }
    // Only the host's keys can create a group on a site's chain, also from another machine.
    let is_host = site_of_chain(&args.chain, home, chain_id).is_some()
        || home.site().is_some_and(|site| has_moved(&site)) && is_operator(&args.signer);
    if is_host && charter.heir.is_none() {
        charter.heir = folkmoot_words::nobody(&args.chain.prefix);
    }
}

/// Returns the site in the home folder, whether or not it is running.
pub fn existing(home: &HomeArgs) -> Result<SiteHome, CliError> {
    home.site().ok_or_else(|| match home.find() {
        Ok(home) => CliError::refused(format!(
            "there is no site in {}: start one with `folkmoot serve`, or name its folder with --home",
            home.folder().display()
        )),
        Err(error) => error,
    })
}

/// Returns why a site doesn't answer, as the end of a sentence about the site, and what to do about it.
pub fn why_stopped(home: &SiteHome) -> (&'static str, &'static str) {
    let layout = Layout::read(home.home(), None);
    if has_moved(home) {
        (
            "has moved to a network",
            "`folkmoot relay` serves it now, and `folkmoot relay check` tests its settings",
        )
    } else if layout.is_ok_and(|layout| layout.retirement_marker().exists()) {
        (
            "has moved to another server",
            "run this command on that server",
        )
    } else {
        ("is not running", "start it with `folkmoot serve`")
    }
}

pub fn not_running(home: &SiteHome) -> CliError {
    let folder = home.home().folder().display();
    let (reason, remedy) = why_stopped(home);
    CliError::refused(format!("the site in {folder} {reason}: {remedy}"))
}
