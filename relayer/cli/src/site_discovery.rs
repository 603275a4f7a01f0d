//! Points commands at the site in their home folder, unless they name a node themselves.

use std::ffi::OsString;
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
use crate::signing::site_login::site_of_node;
use crate::{CliError, runtime};

/// The default node while the site is stopped. Nothing can listen there, so no command falls back
/// on whichever chain has the usual port.
pub const NO_NODE: &str = "http://127.0.0.1:0";
/// These commands, and any with `--localnet`, are about a development chain, also when the home folder holds a site.
const NOT_FOR_SITES: [&str; 2] = ["demo", "localnet"];

/// The site that a command line is about, if any.
#[derive(Debug, Default)]
pub struct Discovery {
    home: Option<SiteHome>,
    /// The home folder, if it was searched and holds no site.
    searched: Option<PathBuf>,
    /// Whether the command signs with the operator's key, because it names no other.
    is_operator: bool,
    running: Option<Running>,
    /// The relayer's configuration, if the site has moved to a network.
    moved: Option<Config>,
    /// The node of that network that the command uses by default.
    network_node: Option<String>,
}

impl Discovery {
    /// Looks at a command line without checking its values, because their meaning can depend on the site.
    pub fn of(program: Command, arguments: &[OsString]) -> Self {
        let matches = unchecked(program).try_get_matches_from(arguments);
        matches.as_ref().map(Self::of_matches).unwrap_or_default()
    }

    /// The names and decimals that the site gives its coins, if it has any.
    pub fn denominations(&self) -> Option<Vec<Denomination>> {
        let home = self.home.as_ref()?;
        let own = || {
            Settings::read(home)
                .ok()?
                .relayer_config(home, NO_NODE)
                .ok()
        };
        Some(self.moved.clone().or_else(own)?.pages?.denominations)
    }

    fn of_matches(matches: &ArgMatches) -> Self {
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
        let home = Home::find(named.as_deref().map(Path::new)).ok();
        let folder = home.as_ref().map(|home| home.folder().to_owned());
        let home = home.map(SiteHome::new).filter(SiteHome::is_site);
        let moved = home.as_ref().and_then(moved_config);
        let with_node = || levels().filter(|level| level.ids().any(|id| id == "node"));
        let named_node = with_node()
            .filter(|level| level.value_source("node") != Some(ValueSource::DefaultValue))
            .find_map(|level| level.get_raw("node")?.next());
        if let Some(node) = named_node {
            return Self::of_named_node(&node.to_string_lossy(), moved);
        }
        let network_node = moved
            .as_ref()
            .filter(|_| with_node().next().is_some())
            .and_then(|config| runtime::build().ok()?.block_on(nodes::choose(config)));
        Self {
            searched: folder.filter(|_| home.is_none()),
            is_operator: !levels().any(|level| level.ids().any(|id| id == "key")),
            running: home.as_ref().and_then(SiteHome::running),
            moved,
            network_node,
            home,
        }
    }

    /// Keeps only the gas price of the site's network, if the node belongs to that network.
    fn of_named_node(node: &str, moved: Option<Config>) -> Self {
        let has_node = |config: &Config| {
            runtime::build()
                .is_ok_and(|runtime| runtime.block_on(nodes::is_on_network(config, node)))
        };
        Self {
            moved: moved.filter(has_node),
            ..Self::default()
        }
    }

    /// Makes the site's addresses the defaults of `--node` and `--relayer`.
    pub fn apply(&self, command: Command) -> Command {
        if let Some(config) = &self.moved {
            return with_network(command, config, self.network_node.as_deref());
        }
        if self.home.is_none() {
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

    /// Replaces a failure to reach a stopped site with what to do about it.
    pub fn explain(&self, error: CliError) -> CliError {
        let address = NO_NODE.trim_start_matches("http://");
        match &self.home {
            Some(home) if error.chain().contains(address) => not_running(home),
            _ => error,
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

fn moved_config(home: &SiteHome) -> Option<Config> {
    if !has_moved(home) {
        return None;
    }
    Config::read(None, home.home()).ok()
}

/// Makes `node` and the relayer's gas price the defaults. A node does not publish a price of 0.
fn with_network(command: Command, config: &Config, node: Option<&str>) -> Command {
    let price = &config.fees.gas_price;
    let command = command.mut_args(|arg| {
        let default = match arg.get_id().as_str() {
            "node" => node.map(str::to_owned),
            "gas_price" => (price.to_string().strip_suffix(price.denom())).map(str::to_owned),
            _ => None,
        };
        match default {
            Some(default) => arg.default_value(&*default.leak()),
            None => arg,
        }
    });
    command.mut_subcommands(|command| with_network(command, config, node))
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
