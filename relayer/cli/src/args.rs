//! Arguments that many commands share: the node, the keystore and the signing key.

mod key_cache;

use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::time::Duration;

use clap::Args;
use folkmoot_chain::keystore::{
    EthereumSigner, KeyInfo, KeyKind, KeyName, Keystore, passphrase_of_environment,
    passphrase_of_file,
};
use folkmoot_chain::{COSMOS_PATH, LocalSigner};
use folkmoot_daemon::config::{Config, HOME_VARIABLE, Home};
use folkmoot_rules::ProposalId;
use folkmoot_site::{OPERATOR_KEY, SiteHome};
use secrecy::SecretString;

pub use self::key_cache::KeyCache;
use crate::keystore::prompt_secret;
use crate::{CliError, parse};

pub const DEFAULT_NODE: &str = "http://127.0.0.1:26657";
pub const DEFAULT_PREFIX: &str = "wasm";
pub const DEFAULT_DENOM: &str = "ustake";

/// The environment variable that may hold a mnemonic to sign with, for tests and test chains.
const MNEMONIC_VARIABLE: &str = "FOLKMOOT_MNEMONIC";
/// The environment variable that overrides that mnemonic's derivation path.
const MNEMONIC_PATH_VARIABLE: &str = "FOLKMOOT_MNEMONIC_PATH";

/// The keystore folder that was unlocked at a prompt, and the passphrase that was typed for it, so that a command asks only once.
static UNLOCKED: OnceLock<(PathBuf, SecretString)> = OnceLock::new();

/// Options for connecting to the chain.
#[derive(Args, Debug, Clone)]
pub struct ChainArgs {
    /// The RPC address of a chain node
    #[arg(
        long,
        env = "FOLKMOOT_NODE",
        value_name = "URL",
        default_value = DEFAULT_NODE,
        hide_env_values = true
    )]
    pub node: String,
    /// The chain's address prefix
    #[arg(long, env = "FOLKMOOT_PREFIX", default_value = DEFAULT_PREFIX, hide = true)]
    pub prefix: String,
}

/// The arguments that select a proposal.
#[derive(Args, Debug)]
pub struct ProposalArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    pub group: String,
    /// The proposal's number
    pub proposal: ProposalId,
}

/// The option that sets the home folder.
#[derive(Args, Debug, Clone, Default)]
pub struct HomeArgs {
    /// The folder for keys, databases and configuration [default: folkmoot in XDG_DATA_HOME]
    #[arg(
        long,
        env = HOME_VARIABLE,
        value_name = "FOLDER",
        hide_env_values = true
    )]
    home: Option<PathBuf>,
}

impl HomeArgs {
    pub const fn at(home: Option<PathBuf>) -> Self {
        Self { home }
    }

    /// Returns the home folder, which may not exist yet.
    pub fn find(&self) -> Result<Home, CliError> {
        Ok(Home::find(self.home.as_deref())?)
    }

    /// Returns the home folder if `folkmoot serve` keeps a site in it.
    pub fn site(&self) -> Option<SiteHome> {
        Some(SiteHome::new(self.find().ok()?)).filter(SiteHome::is_site)
    }
}

/// Options for opening the keystore.
#[derive(Args, Debug, Clone)]
pub struct KeystoreArgs {
    #[command(flatten)]
    /// The home folder, which contains the keystore by default.
    pub home: HomeArgs,
    /// The keystore folder [default: keys in the home folder]
    #[arg(
        long,
        env = "FOLKMOOT_KEYSTORE",
        value_name = "FOLDER",
        hide_env_values = true
    )]
    pub keystore: Option<PathBuf>,
    /// Read the passphrase from the first line of this file [default: FOLKMOOT_PASSPHRASE, or a prompt]
    #[arg(
        long,
        env = "FOLKMOOT_PASSPHRASE_FILE",
        value_name = "FILE",
        hide_env_values = true
    )]
    pub passphrase_file: Option<PathBuf>,
    #[arg(skip)]
    pub cosmos_key: KeyCache<LocalSigner>,
    #[arg(skip)]
    pub ethereum_key: KeyCache<EthereumSigner>,
}

/// Options for sending a transaction or doing a dry run.
#[derive(Args, Debug, Clone)]
pub struct SignArgs {
    #[command(flatten)]
    /// Options for connecting to the chain.
    pub chain: ChainArgs,
    #[command(flatten)]
    /// Options for the signing key and the fee.
    pub signer: SignerArgs,
    /// Show what would happen without sending anything
    #[arg(long)]
    pub dry_run: bool,
}

/// Options for acting as a member, through a relayer if one is known, and otherwise in a transaction.
#[derive(Args, Debug, Clone)]
pub struct ActingArgs {
    #[command(flatten)]
    /// Options for sending a transaction or doing a dry run.
    pub sign: SignArgs,
    /// The relayer that submits the message and pays its fee, and the site that keeps a private group's texts
    #[arg(
        long,
        env = "FOLKMOOT_RELAYER",
        value_name = "URL",
        hide_env_values = true
    )]
    pub relayer: Option<String>,
    /// How long to wait for the relayer to submit the message
    #[arg(long, value_name = "DURATION", default_value = "60s", value_parser = parse::duration)]
    pub wait: Duration,
    /// The member group to propose through, if you belong to a joint group through several
    #[arg(long, value_name = "GROUP", value_parser = parse::address, hide = true)]
    pub through: Option<String>,
}

impl ActingArgs {
    /// For a command that learns its site's address from a link.
    pub(crate) fn through(site: String, sign: &SignArgs) -> Self {
        Self {
            sign: sign.clone(),
            relayer: Some(site),
            wait: Duration::from_secs(60),
            through: None,
        }
    }
}

/// Options for the signing key and the fee.
#[derive(Args, Debug, Clone)]
pub struct SignerArgs {
    /// The key to sign with. Optional if you have only one
    #[arg(
        long,
        env = "FOLKMOOT_KEY",
        value_name = "NAME",
        hide_env_values = true
    )]
    pub key: Option<KeyName>,
    #[command(flatten)]
    /// Options for opening the keystore.
    pub keys: KeystoreArgs,
    /// The price of one unit of gas [default: the chain's price, or else 0.025]
    #[arg(long, env = "FOLKMOOT_GAS_PRICE", value_name = "NUMBER", hide = true)]
    pub gas_price: Option<String>,
    /// The denomination to pay fees in
    #[arg(long, env = "FOLKMOOT_DENOM", default_value = DEFAULT_DENOM, hide = true)]
    pub denom: String,
    /// The gas limit, as a percentage of the simulated gas [default: 150]
    #[arg(long, env = "FOLKMOOT_GAS_PERCENT", value_name = "NUMBER", hide = true, value_parser = clap::value_parser!(u64).range(100..=1_000))]
    pub gas_percent: Option<u64>,
}

impl KeystoreArgs {
    /// Uses the keystore that a relayer's configuration names.
    pub fn from_config(config: &Config) -> Self {
        Self {
            home: HomeArgs::default(),
            keystore: Some(config.keystore.clone()),
            passphrase_file: config.passphrase_file.clone(),
            cosmos_key: KeyCache::default(),
            ethereum_key: KeyCache::default(),
        }
    }

    /// Returns `--keystore`, or else the keystore in the home folder.
    pub fn folder(&self) -> Result<PathBuf, CliError> {
        match &self.keystore {
            Some(named) => Ok(named.clone()),
            None => Ok(self.home.find()?.keystore()?),
        }
    }

    /// Opens the keystore with the passphrase from a file, the environment or a prompt.
    pub fn open(&self) -> Result<Keystore, CliError> {
        Ok(Keystore::open(&self.folder()?, self.passphrase()?)?)
    }

    /// Prompts at most once for each run of the program.
    pub fn passphrase(&self) -> Result<SecretString, CliError> {
        let folder = self.folder()?;
        let known = self.configured_passphrase()?;
        if let Some(known) = known.or_else(|| self.typed_passphrase()) {
            return Ok(known);
        }
        let typed = prompt_secret("Keystore passphrase: ")?;
        UNLOCKED.get_or_init(|| (folder, typed.clone()));
        Ok(typed)
    }

    pub fn load(&self, name: &KeyName) -> Result<LocalSigner, CliError> {
        let path = self.folder()?.join(name.as_str());
        self.cosmos_key.load(path, || Ok(self.open()?.load(name)?))
    }

    pub fn load_ethereum(&self, name: &KeyName) -> Result<EthereumSigner, CliError> {
        let path = self.folder()?.join(name.as_str());
        self.ethereum_key
            .load(path, || Ok(self.open()?.load_ethereum(name)?))
    }

    fn typed_passphrase(&self) -> Option<SecretString> {
        let (folder, passphrase) = UNLOCKED.get()?;
        (*folder == self.folder().ok()?).then(|| passphrase.clone())
    }

    /// Whether [`Self::open`] needs no prompt.
    pub fn is_unlocked(&self) -> bool {
        self.typed_passphrase().is_some() || matches!(self.configured_passphrase(), Ok(Some(_)))
    }

    /// Returns the passphrase if it is available without a prompt.
    pub fn configured_passphrase(&self) -> Result<Option<SecretString>, CliError> {
        if let Some(site) = self.site() {
            return Ok(site.passphrase(self.passphrase_file.as_deref())?);
        }
        if let Some(path) = &self.passphrase_file {
            return Ok(Some(passphrase_of_file(path)?));
        }
        Ok(passphrase_of_environment()?)
    }

    /// Returns the site that owns this keystore, if any.
    pub fn site(&self) -> Option<SiteHome> {
        let folder = self.folder().ok()?;
        let home = Home::find(Some(folder.parent()?)).ok()?;
        let is_its_own = home.keystore().ok()? == std::path::absolute(folder).ok()?;
        Some(SiteHome::new(home)).filter(|site| is_its_own && site.is_site())
    }

    /// Lists the keys. This needs no passphrase, because their public parts aren't encrypted.
    pub fn list(&self) -> Result<Vec<KeyInfo>, CliError> {
        // Listing decrypts nothing, so any passphrase will do.
        let store = Keystore::open(&self.folder()?, SecretString::from("-"))?;
        Ok(store.list()?)
    }
}

impl SignerArgs {
    /// Selects the signing key: `--key`, or else a site's operator key, or else the only key in the keystore.
    pub fn key(&self) -> Result<KeyInfo, CliError> {
        let keys = self.keys.list()?;
        let folder = self.keys.folder()?;
        let folder = folder.display();
        if let Some(name) = &self.key {
            let found = keys.into_iter().find(|key| &key.name == name);
            return found.ok_or_else(|| {
                let locked = Path::new(&format!("{folder}.locked")).join(format!("{name}.age"));
                let remedy = if locked.exists() {
                    "it was restored without its passphrase, so import its recovery words with `folkmoot keys import"
                } else {
                    "make it with `folkmoot keys new"
                };
                CliError::refused(format!("there is no key {name} in {folder}: {remedy} {name}`"))
            });
        }
        let operator = keys.iter().find(|key| key.name.is(OPERATOR_KEY));
        if let Some(operator) = operator.filter(|_| self.keys.site().is_some()) {
            return Ok(operator.clone());
        }
        match keys.as_slice() {
            [only] => Ok(only.clone()),
            [] => Err(CliError::refused(format!(
                "there is no key in {folder}: make one with `folkmoot keys new NAME`, or name another folder with \
                 --keystore"
            ))),
            several => {
                let names: Vec<&str> = several.iter().map(|key| key.name.as_str()).collect();
                Err(CliError::refused(format!(
                    "choose a signing key with --key: {folder} contains {}",
                    names.join(", ")
                )))
            }
        }
    }

    /// Whether the signing key is an Ethereum key, which can sign ballots and orders but not transactions.
    pub fn is_ethereum(&self) -> Result<bool, CliError> {
        Ok(!self.is_mnemonic() && self.key()?.kind == KeyKind::Ethereum)
    }

    /// Whether the mnemonic in the environment signs, instead of a key from the keystore.
    pub fn is_mnemonic(&self) -> bool {
        mnemonic_of_environment().is_some() && self.key.is_none()
    }

    /// Loads the key for signing transactions. Fails for an Ethereum key.
    pub fn signer(&self) -> Result<LocalSigner, CliError> {
        if let (Some(mnemonic), None) = (mnemonic_of_environment(), &self.key) {
            let path = std::env::var(MNEMONIC_PATH_VARIABLE);
            let path = path.as_deref().unwrap_or(COSMOS_PATH);
            return Ok(LocalSigner::from_mnemonic_at(&mnemonic, path)?);
        }
        let key = self.key()?;
        if key.kind == KeyKind::Ethereum {
            return Err(no_transactions(&key.name));
        }
        self.keys.load(&key.name)
    }
}

/// Returns the error for using an Ethereum key where a transaction is needed.
pub fn no_transactions(key: &KeyName) -> CliError {
    CliError::refused(format!(
        "key {key} is an Ethereum key, which can sign ballots and orders but can't send the transaction that this \
         needs: choose a Cosmos key with --key"
    ))
}

fn mnemonic_of_environment() -> Option<SecretString> {
    std::env::var(MNEMONIC_VARIABLE)
        .ok()
        .map(SecretString::from)
}
