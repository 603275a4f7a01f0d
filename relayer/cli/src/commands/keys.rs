//! `folkmoot keys`: manages the keystore.

mod fund;
pub(crate) mod phrase;

use std::path::PathBuf;

use clap::{Args, Subcommand};
use folkmoot_chain::Signer;
use folkmoot_chain::keystore::{
    KeyInfo, KeyKind, KeyName, KeySource, Keystore, KeystoreError, PASSPHRASE_VARIABLE, WORK_FACTOR,
};
use secrecy::{ExposeSecret, SecretString};
use serde::Serialize;

use crate::args::KeystoreArgs;
use crate::keystore::{address_of, prompt_secret};
use crate::output::{Report, bold, warn};
use crate::{CliError, Output};

/// The minimum length of a new keystore's passphrase, in characters.
const MIN_PASSPHRASE: usize = 8;

/// Manage your signing keys
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot keys new joe")]
pub struct KeysArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Create a key and show its recovery phrase (mnemonic) once
    #[command(after_help = "Example:\n  folkmoot keys new joe\n  folkmoot keys new bob --ethereum")]
    New {
        #[command(flatten)]
        which: NewKeyArgs,
    },
    /// Import an existing key from its recovery phrase (mnemonic) or its 64 hexadecimal digits
    #[command(after_help = "Example:\n  folkmoot keys import joe --from-file words.txt")]
    Import {
        #[command(flatten)]
        which: NewKeyArgs,
        /// Read the recovery phrase or the digits from this file, instead of prompting
        #[arg(long, value_name = "FILE")]
        from_file: Option<PathBuf>,
        /// Use this derivation path instead of the standard one
        #[arg(long)]
        path: Option<String>,
    },
    /// List all keys with their addresses
    #[command(after_help = "Example:\n  folkmoot keys list --json")]
    List {
        #[command(flatten)]
        keys: KeystoreArgs,
        /// The prefix for Cosmos addresses
        #[arg(long, env = "FOLKMOOT_PREFIX", default_value = "wasm")]
        prefix: String,
    },
    /// List the accounts derived from a key's recovery phrase, so that one key can serve many groups
    #[command(after_help = "Example:\n  folkmoot keys accounts relayer --count 20")]
    Accounts {
        /// The key's name
        name: KeyName,
        /// How many accounts to list, starting at number 0
        #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=10_000))]
        count: u32,
        #[command(flatten)]
        keys: KeystoreArgs,
        /// The prefix for Cosmos addresses
        #[arg(long, env = "FOLKMOOT_PREFIX", default_value = "wasm")]
        prefix: String,
    },
    /// Send coins to a key's account. On `folkmoot localnet`, a test account pays
    #[command(after_help = "Example:\n  folkmoot keys fund joe 1000000ustake")]
    Fund(Box<fund::FundArgs>),
    /// Rename a key
    #[command(after_help = "Example:\n  folkmoot keys rename joe joseph")]
    Rename {
        /// The key's current name
        name: KeyName,
        /// The new name
        to: KeyName,
        #[command(flatten)]
        keys: KeystoreArgs,
    },
    /// Permanently delete a key. You can restore it only from its recovery phrase
    #[command(after_help = "Example:\n  folkmoot keys remove joe --yes")]
    Remove {
        /// The key's name
        name: KeyName,
        /// Confirm that you want to delete the key
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        keys: KeystoreArgs,
    },
    /// Show a key's secret. Anyone who sees it can sign as you
    #[command(after_help = "Example:\n  folkmoot keys export joe")]
    Export {
        /// The key's name
        name: KeyName,
        #[command(flatten)]
        keys: KeystoreArgs,
    },
}

#[derive(Args, Debug)]
struct NewKeyArgs {
    /// The key's name
    name: KeyName,
    /// Use an Ethereum key, which signs votes and actions for someone else to submit, and can't send transactions
    #[arg(long)]
    ethereum: bool,
    #[command(flatten)]
    keys: KeystoreArgs,
    /// The prefix for Cosmos addresses
    #[arg(long, env = "FOLKMOOT_PREFIX", default_value = "wasm", hide = true)]
    prefix: String,
    /// The cost of each guess at the passphrase, as a power of two
    #[arg(long, default_value_t = WORK_FACTOR, hide = true, value_parser = clap::value_parser!(u8).range(10..=22))]
    work_factor: u8,
}

impl NewKeyArgs {
    fn kind(&self) -> KeyKind {
        if self.ethereum {
            KeyKind::Ethereum
        } else {
            KeyKind::Cosmos
        }
    }
}

#[derive(Debug, Serialize)]
struct KeyReport {
    name: KeyName,
    kind: KeyKind,
    address: String,
    public_key: String,
    /// Present only for a newly created key.
    #[serde(skip_serializing_if = "Option::is_none")]
    mnemonic: Option<String>,
}

#[derive(Debug, Serialize)]
struct KeyList {
    keys: Vec<KeyReport>,
}

/// The accounts derived from one key. An account's index in the list is its number.
#[derive(Debug, Serialize)]
struct AccountList {
    name: KeyName,
    accounts: Vec<String>,
}

/// The report for a renamed key or, if `now` is `None`, a removed one.
#[derive(Debug, Serialize)]
struct KeyChange {
    name: KeyName,
    now: Option<KeyName>,
}

#[derive(Serialize)]
struct SecretReport {
    name: KeyName,
    secret: String,
}

impl KeysArgs {
    /// Whether the command needs a chain.
    pub fn needs_chain(&self) -> bool {
        matches!(self.command, Command::Fund(_))
    }
}

/// Runs any subcommand, including those that need a chain.
pub async fn run_on_chain(args: KeysArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Fund(args) => fund::run(*args, output).await,
        _ => run(args, output),
    }
}

/// Runs a command that needs no chain.
pub fn run(args: KeysArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Fund(_) => Err(CliError::refused("sending coins needs a chain")),
        Command::New { which } => {
            let store = open(&which.keys)?.with_work_factor(which.work_factor);
            let (info, mnemonic) = store.create(&which.name, which.kind())?;
            let mnemonic = mnemonic.expose_secret().to_owned();
            output.print(&report(&info, &which.prefix, Some(mnemonic))?)
        }
        Command::Import {
            which,
            from_file,
            path,
        } => {
            let source = source(secret(from_file)?, path)?;
            let store = open(&which.keys)?.with_work_factor(which.work_factor);
            let info = store.import(&which.name, which.kind(), source)?;
            output.print(&report(&info, &which.prefix, None)?)
        }
        Command::List { keys, prefix } => {
            let list = keys.list()?;
            let keys = list.iter().map(|info| report(info, &prefix, None));
            output.print(&KeyList {
                keys: keys.collect::<Result<_, _>>()?,
            })
        }
        Command::Accounts {
            name,
            count,
            keys,
            prefix,
        } => {
            let numbers: Vec<_> = (0..count).map(Some).collect();
            let signers = keys.open()?.load_accounts(&name, &numbers)?;
            let addresses = signers.iter().map(|signer| signer.address(&prefix));
            let addresses = addresses.collect::<Result<Vec<_>, _>>();
            output.print(&AccountList {
                name,
                accounts: addresses.map_err(KeystoreError::from)?,
            })
        }
        Command::Rename { name, to, keys } => {
            let now = Some(keys.open()?.rename(&name, &to)?.name);
            output.print(&KeyChange { name, now })
        }
        Command::Remove {
            name, yes: false, ..
        } => Err(CliError::refused(format!(
            "removing key {name} loses its memberships and coins unless you have its recovery phrase: show the phrase with \
             `folkmoot keys export {name}`, then confirm with --yes"
        ))),
        Command::Remove { name, keys, .. } => {
            keys.open()?.remove(&name)?;
            output.print(&KeyChange { name, now: None })
        }
        Command::Export { name, keys } => {
            let secret = keys.open()?.export(&name)?;
            output.print(&SecretReport {
                name,
                secret: secret.expose_secret().to_owned(),
            })
        }
    }
}

/// Opens the keystore for adding a key. A new passphrase is prompted for twice. If there are keys already, the
/// passphrase must open them, or the keystore would end up with two passphrases.
fn open(keys: &KeystoreArgs) -> Result<Keystore, CliError> {
    let existing = keys.list()?;
    let Some(first) = existing.first() else {
        let chosen = match keys.configured_passphrase()? {
            Some(given) => given,
            None => choose_passphrase()?,
        };
        let length = chosen.expose_secret().chars().count();
        if (1..MIN_PASSPHRASE).contains(&length) {
            return Err(CliError::refused(format!(
                "the passphrase for a new keystore must have at least {MIN_PASSPHRASE} characters, but this one has \
                 {length}: try four words"
            )));
        }
        return Ok(Keystore::open(&keys.folder()?, chosen)?);
    };
    let store = keys.open()?;
    store.export(&first.name)?;
    Ok(store)
}

fn choose_passphrase() -> Result<SecretString, CliError> {
    let chosen = prompt_secret("New keystore passphrase: ")?;
    let again = prompt_secret("Repeat the passphrase: ")?;
    if chosen.expose_secret() != again.expose_secret() {
        return Err(CliError::refused(
            "the two passphrases differ: nothing was written",
        ));
    }
    Ok(chosen)
}

/// Reads the mnemonic or private key to import, from a file or a prompt.
pub fn secret(from_file: Option<PathBuf>) -> Result<SecretString, CliError> {
    let Some(path) = from_file else {
        return phrase::prompt().map_err(|error| match error {
            CliError::Refused(_) => CliError::refused(format!(
                "name the file that holds the mnemonic with --from-file (and set {PASSPHRASE_VARIABLE} or \
                 --passphrase-file), or run it on a terminal"
            )),
            error => error,
        });
    };
    let text = folkmoot_chain::read_text(&path).map_err(CliError::file(&path))?;
    let text = zeroize::Zeroizing::new(text);
    // A phrase is often written in rows, and its first 12 words alone can be the valid phrase of another key.
    let words: Vec<&str> = text.split_whitespace().collect();
    if words.is_empty() {
        return Err(CliError::Content {
            path,
            what: "mnemonic or key",
            reason: "it is empty".to_owned(),
        });
    }
    Ok(SecretString::from(words.join(" ")))
}

fn source(secret: SecretString, path: Option<String>) -> Result<KeySource, CliError> {
    let is_hex = !secret.expose_secret().trim().contains(char::is_whitespace);
    match (is_hex, path) {
        (true, Some(_)) => Err(CliError::refused(
            "a key of 64 hexadecimal digits has no derivation path: leave --path out",
        )),
        (true, None) => Ok(KeySource::Hex(secret)),
        (false, Some(path)) => Ok(KeySource::MnemonicAt(secret, path)),
        (false, None) => Ok(KeySource::Mnemonic(secret)),
    }
}

fn report(info: &KeyInfo, prefix: &str, mnemonic: Option<String>) -> Result<KeyReport, CliError> {
    Ok(KeyReport {
        name: info.name.clone(),
        kind: info.kind,
        address: address_of(info, prefix)?,
        public_key: info.public_key.clone(),
        mnemonic,
    })
}

impl Report for KeyReport {
    fn words(&self) -> String {
        let mut text = format!(
            "{}  {}  {}",
            bold(self.name.as_str()),
            self.kind,
            self.address
        );
        if let Some(mnemonic) = &self.mnemonic {
            let note = "Write these words on paper now. They are shown once, and anyone who has them can sign as you:";
            text.push_str(&format!("\n{}\n{mnemonic}", warn(note)));
        }
        text
    }
}

impl Report for KeyList {
    fn words(&self) -> String {
        if self.keys.is_empty() {
            return "There are no keys yet. Create one with `folkmoot keys new NAME`.".to_owned();
        }
        let lines: Vec<String> = self.keys.iter().map(Report::words).collect();
        lines.join("\n")
    }
}

impl Report for AccountList {
    fn words(&self) -> String {
        let accounts = self.accounts.iter().enumerate();
        let lines = accounts.map(|(number, address)| format!("{number}  {address}"));
        lines.collect::<Vec<_>>().join("\n")
    }
}

impl Report for KeyChange {
    fn words(&self) -> String {
        match &self.now {
            Some(now) => format!(
                "Renamed key {} to {now}. If a relayer's configuration uses it, update that too.",
                self.name
            ),
            None => format!("Removed key {}.", self.name),
        }
    }
}

impl Report for SecretReport {
    fn words(&self) -> String {
        self.secret.clone()
    }
}
