//! The site's two keys, and the passphrase that opens them without anybody typing.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use folkmoot_chain::keystore::{
    KeyKind, KeyName, KeySource, Keystore, passphrase_of_environment, passphrase_of_file,
};
use folkmoot_chain::{LocalSigner, Signer};
use folkmoot_daemon::config::Config;
use folkmoot_words::{Words, say};
use secrecy::SecretString;

use crate::home::write_private;
use crate::{SiteError, SiteHome, random_hex};

/// The key that commands sign with. It creates groups and issues opening balances.
pub const OPERATOR_KEY: &str = "operator";
/// The key with which the site submits votes and signs receipts.
pub const RELAYER_KEY: &str = "relayer";
/// The cost of scrypt for a generated passphrase, whose 256 random bits need no stretching.
const LOW_WORK_FACTOR: u8 = 10;

pub(crate) struct Keys {
    pub operator_address: String,
    pub relayer_address: String,
    pub relayer: Arc<dyn Signer>,
    pub passphrase: SecretString,
}

impl Keys {
    /// Opens the keys, and makes those that are missing.
    pub fn open(home: &SiteHome, config: &Config) -> Result<Self, SiteError> {
        Self::load(home, config).map_err(|error| match error {
            SiteError::Keystore(error) => {
                let remedy = say!(Words::default(), "stored-remedy-keys");
                let folder = config.keystore.display();
                let source = match home.passphrase_source(config.passphrase_file.as_deref()) {
                    Some(file) => file.display().to_string(),
                    None => "the environment".to_owned(),
                };
                SiteError::DamagedFiles(format!(
                    "The keys in {folder} can't be opened: {error}\nThe passphrase was read from {source}. Check that the passphrase is this site's. {remedy}"
                ))
            }
            other => other,
        })
    }

    fn load(home: &SiteHome, config: &Config) -> Result<Self, SiteError> {
        let (keystore, passphrase) = open_keystore(home, config)?;
        let load = |name: &str| -> Result<LocalSigner, SiteError> {
            let name: KeyName = name.parse()?;
            if keystore.list()?.iter().all(|key| key.name != name) {
                keystore.create(&name, KeyKind::Cosmos)?;
            }
            Ok(keystore.load(&name)?)
        };
        let (operator, relayer) = (load(OPERATOR_KEY)?, load(RELAYER_KEY)?);
        Ok(Self {
            operator_address: operator.address(&config.prefix)?,
            relayer_address: relayer.address(&config.prefix)?,
            relayer: Arc::new(relayer),
            passphrase,
        })
    }
}

fn open_keystore(home: &SiteHome, config: &Config) -> Result<(Keystore, SecretString), SiteError> {
    match home.passphrase(config.passphrase_file.as_deref())? {
        Some(passphrase) => Ok((
            Keystore::open(&config.keystore, passphrase.clone())?,
            passphrase,
        )),
        None => with_new_passphrase(home, &config.keystore),
    }
}

impl SiteHome {
    /// Makes the keys of a site that has none, with a spare key as the relayer's. Returns that key's address.
    pub fn make_keys_with_spare(
        &self,
        config: &Config,
        spare: KeySource,
    ) -> Result<String, SiteError> {
        let name: KeyName = RELAYER_KEY.parse()?;
        let (keystore, _) = open_keystore(self, config)?;
        keystore.import(&name, KeyKind::Cosmos, spare)?;
        Ok(Keys::load(self, config)?.relayer_address)
    }

    /// The keystore's passphrase from the first of: the named file, the systemd credential
    /// `passphrase`, the home's own file, and the environment.
    pub fn passphrase(&self, named: Option<&Path>) -> Result<Option<SecretString>, SiteError> {
        Ok(match self.passphrase_source(named) {
            Some(file) => Some(passphrase_of_file(&file)?),
            None => passphrase_of_environment()?,
        })
    }

    /// Returns the file that [`Self::passphrase`] reads, if any.
    pub fn passphrase_source(&self, named: Option<&Path>) -> Option<PathBuf> {
        folkmoot_backup::passphrase_source(named, &self.passphrase_file())
    }
}

fn with_new_passphrase(
    home: &SiteHome,
    folder: &Path,
) -> Result<(Keystore, SecretString), SiteError> {
    let (passphrase, file) = (random_hex(32), home.passphrase_file());
    let keystore = Keystore::open(folder, passphrase.as_str().into())?;
    if !keystore.list()?.is_empty() {
        let keys = folder.to_owned();
        return Err(SiteError::NoPassphrase { keys, file });
    }
    write_private(&file, format!("{passphrase}\n").as_bytes())?;
    Ok((
        keystore.with_work_factor(LOW_WORK_FACTOR),
        passphrase.into(),
    ))
}
