use std::path::{Path, PathBuf};

use folkmoot_chain::keystore::KeystoreError;
use folkmoot_chain::{ChainError, SignerError};
use folkmoot_daemon::config::ConfigError;
use folkmoot_daemon::relay::RelayError;

/// A site cannot be started, or has stopped.
#[derive(Debug, thiserror::Error)]
#[expect(missing_docs, reason = "each variant's message says what it is")]
pub enum SiteError {
    #[error("{path}: {reason}")]
    File { path: PathBuf, reason: String },
    #[error("a site is already running in {0}")]
    AlreadyRunning(PathBuf),
    #[error(
        "this site has moved to another server. Only if it was never started there, you can call off the move: \
         delete the backup that was made for it, and the file {0}"
    )]
    Retired(PathBuf),
    #[error(
        "{0} belongs to a relayer or to another chain: give the site a folder of its own with --home"
    )]
    HomeInUse(PathBuf),
    #[error(
        "the site's chain {0} is missing: restore a backup with `folkmoot restore`, or start a new site in an empty folder"
    )]
    ChainMissing(PathBuf),
    #[error(
        "{keys} holds keys, but their passphrase is not in {file}: put it there, or name its file with \
         FOLKMOOT_PASSPHRASE_FILE. If it is lost, run `folkmoot site rebuild keys`, and the site makes new keys"
    )]
    NoPassphrase { keys: PathBuf, file: PathBuf },
    #[error(
        "the public address is {given}, expected https:// and a host name without a path, such as \
         https://vote.example.coop (or http://localhost:8080 to try it out)"
    )]
    PublicUrl { given: String },
    #[error(
        "this site's address is {fixed}, and members' passkeys don't work at {given}: to move the site and \
         their passkeys, run `folkmoot site address {given}`"
    )]
    AddressFixed {
        fixed: String,
        given: String,
        file: PathBuf,
    },
    #[error(
        "this site has moved to a network, which continues its chain at block {height}: run `folkmoot relay` instead. \
         If the network was never used and you want the site back, remove moved_at_height from {file} and follow \
         \"Go back\" in the manual's page \"Move to a network\""
    )]
    Moved { height: u64, file: PathBuf },
    #[error("the site was not started, so that nothing more is lost.\n{0}")]
    DamagedFiles(String),
    #[error("{}", folkmoot_detail::detail!("mail-overridden").as_str())]
    MailOverridden,
    #[error("the chain can't start: {0}")]
    Chain(#[from] folkmoot_localnet::Error),
    #[error(transparent)]
    Backup(#[from] folkmoot_backup::BackupError),
    #[error(transparent)]
    Node(#[from] ChainError),
    #[error(transparent)]
    Config(#[from] ConfigError),
    #[error(transparent)]
    Keystore(#[from] KeystoreError),
    #[error(transparent)]
    Signer(#[from] SignerError),
    #[error(transparent)]
    Relay(Box<RelayError>),
}

impl From<RelayError> for SiteError {
    fn from(error: RelayError) -> Self {
        Self::Relay(Box::new(error))
    }
}

impl SiteError {
    /// For `map_err`: names the file that an error is about.
    pub(crate) fn file<E: ToString>(path: &Path) -> impl Fn(E) -> Self {
        move |error| Self::File {
            path: path.to_owned(),
            reason: error.to_string(),
        }
    }
}
