//! What a site remembers about itself, and the relayer configuration that follows from it.

use folkmoot_chain::Client;
use folkmoot_daemon::config::Config;
use folkmoot_input::document::{self, Format};
use folkmoot_localnet::{ChainFile, FileError};
use folkmoot_services::addresses::has_same_host;
use folkmoot_words::{Words, say};
use reqwest::Url;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::home::write_private;
use crate::{RELAYER_KEY, SiteError, SiteHome, random_hex};

/// Either file shows that a relayer has run in a folder. One that uses PostgreSQL leaves only its lock file.
const RELAYER_FILES: [&str; 2] = ["folkmoot.sqlite", "folkmoot.sqlite.lock"];

const HEADER: &str = "# Written by `folkmoot serve`. Stop the site before you edit this file.\n\
                      # All other settings go in relay.toml, or in FOLKMOOT_ variables.\n";

/// The content of `site.toml`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Settings {
    /// Chosen at random, so that nothing signed for one site is valid on another.
    pub chain_id: String,
    /// The address that members open. Passkeys are bound to its host name.
    pub public_url: Option<String>,
    /// Earlier addresses, at which members can still approve a passkey for the current one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former_urls: Vec<String>,
    /// Earlier addresses that only redirect.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) ended_urls: Vec<String>,
    /// The address that becomes the public one when a request first arrives for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pending_url: Option<String>,
    /// The current and former addresses for which no request has arrived since a restore.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) unreached_urls: Vec<String>,
    /// An SMTP URL, which may hold a password.
    pub mail_server: Option<String>,
    /// The sender of the site's mail.
    pub mail_from: Option<String>,
    /// The wallets that may create groups in the web app.
    #[serde(default)]
    pub founders: Vec<String>,
    /// The joint group whose members share resources.
    pub commons: Option<String>,
    /// How many daily backups to keep. It overrides the relayer's setting.
    pub daily_backups: Option<usize>,
    /// Releases up to 0.1.4 could close the whole chain to strangers. The next start replaces this with `closed_groups`.
    pub(crate) closed_chain: Option<bool>,
    /// The groups of a chain that was closed. They are members-only, even with a database from before that.
    pub(crate) closed_groups: Option<Vec<String>>,
    /// The first block of the network that the site has moved to. While it is set, the site does not start.
    pub moved_at_height: Option<u64>,
}

impl Settings {
    /// Reads the settings of an existing site.
    pub fn read(home: &SiteHome) -> Result<Self, SiteError> {
        let path = home.settings_file();
        let text = folkmoot_input::read_file(&path).map_err(SiteError::file(&path))?;
        parse_toml(&text).map_err(SiteError::file(&path))
    }

    /// Replaces `closed_chain` with the groups that it hides.
    pub(crate) async fn convert_closed_chain(&mut self, chain: &Client) -> Result<(), SiteError> {
        match self.closed_chain.take() {
            Some(true) => self.closed_groups = Some(folkmoot_founding::all_groups(chain).await?),
            // The inspection of the files takes a missing key for a copy from before the chain was closed.
            Some(false) if self.closed_groups.is_none() => self.closed_groups = Some(Vec::new()),
            Some(false) | None => {}
        }
        Ok(())
    }

    /// Reads the settings of a site that still runs its own chain.
    fn read_unmoved(home: &SiteHome) -> Result<Self, SiteError> {
        let file = home.settings_file();
        let settings = Self::read(home).map_err(|error| {
            let remedy = say!(Words::default(), "stored-remedy-settings");
            SiteError::DamagedFiles(format!("{error}\n{remedy}"))
        })?;
        match settings.moved_at_height {
            Some(height) => Err(SiteError::Moved { height, file }),
            None => Ok(settings),
        }
    }

    /// Reads the settings, or makes those of a new site. Never starts over where data would be lost.
    pub(crate) fn read_or_new(home: &SiteHome) -> Result<Self, SiteError> {
        let chain = home.chain_file();
        match (home.is_site(), chain.exists()) {
            (true, true) => return Self::read_unmoved(home),
            (true, false) => return Err(SiteError::ChainMissing(chain)),
            (false, false) if RELAYER_FILES.iter().any(|name| home.path(name).exists()) => {
                return Err(SiteError::HomeInUse(home.home().folder().to_owned()));
            }
            (false, _) => {}
        }
        // a first start that was interrupted may have left a chain, with or without a block
        let chain_id = match chain.exists().then(|| ChainFile::open(&chain)) {
            Some(Ok(file)) => file.chain_id().to_owned(),
            None | Some(Err(FileError::Invalid(_))) => format!("folkmoot-{}", random_hex(6)),
            Some(Err(error)) => return Err(SiteError::file(&chain)(error)),
        };
        Ok(Self {
            chain_id,
            ..Self::default()
        })
    }

    /// Replaces the file in one step.
    pub fn write(&self, home: &SiteHome) -> Result<(), SiteError> {
        let path = home.settings_file();
        let text = toml::to_string(self).map_err(SiteError::file(&path))?;
        write_private(&path, format!("{HEADER}{text}").as_bytes())
    }

    /// Sets the public address, unless that would lock out the members' passkeys.
    pub(crate) fn fix_address(&mut self, given: &str, home: &SiteHome) -> Result<(), SiteError> {
        let given = public_url(given)?;
        if let Some(fixed) = self
            .public_url
            .clone()
            .filter(|url| !has_same_host(url, &given))
        {
            let file = home.settings_file();
            return Err(SiteError::AddressFixed { fixed, given, file });
        }
        self.public_url = Some(given);
        Ok(())
    }

    /// The relayer's configuration for a site whose chain answers at `node`.
    ///
    /// `relay.toml` and the environment can change everything but the chain, its keys and its address.
    pub fn relayer_config(&self, home: &SiteHome, node: &str) -> Result<Config, SiteError> {
        self.relayer_config_for(home, &[node])
    }

    pub(crate) fn relayer_config_for(
        &self,
        home: &SiteHome,
        nodes: &[&str],
    ) -> Result<Config, SiteError> {
        let [defaults, mut fixed] = self.relayer_layers(nodes);
        fixed.insert("keystore".to_owned(), json!(home.path("keys")));
        Ok(Config::read_between(home.home(), &defaults, &fixed)?)
    }

    /// The relayer settings that `relay.toml` can override, and those that it cannot.
    pub(crate) fn relayer_layers(&self, nodes: &[&str]) -> [Map<String, Value>; 2] {
        let defaults = json!({
            "mail_server": self.mail_server,
            "mail_from": self.mail_from,
            "commons": self.commons,
        });
        let fixed = json!({
            "nodes": nodes,
            "chain_id": self.chain_id,
            "public_url": self.public_url,
            "prefix": "wasm",
            "denom": "ustake",
            "gas_price": "0",
            "carrier": RELAYER_KEY,
            "code_id": 1,
            "pages": true,
            "daily_backups": self.daily_backups,
        });
        [defaults, fixed].map(without_nulls)
    }
}

fn without_nulls(object: Value) -> Map<String, Value> {
    let mut entries = object.as_object().cloned().unwrap_or_default();
    entries.retain(|_, value| !value.is_null());
    entries
}

/// Parses TOML. An error names its line and does not quote it, because the line may hold a secret.
pub(crate) fn parse_toml<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    document::parse(Format::Toml, text).map_err(|error| error.to_string())
}

/// Normalises an address as browsers do. A bare host name means HTTPS.
pub fn public_url(given: &str) -> Result<String, SiteError> {
    let given = given.trim();
    let url = if given.contains("://") {
        Url::parse(given)
    } else {
        Url::parse(&format!("https://{given}"))
    };
    let is_usable = |url: &Url| {
        let is_bare = url.as_str() == format!("{}/", url.origin().ascii_serialization());
        is_bare && matches!(url.scheme(), "https" | "http")
    };
    match url.ok().filter(is_usable) {
        Some(url) => Ok(url.origin().ascii_serialization()),
        None => Err(SiteError::PublicUrl {
            given: given.to_owned(),
        }),
    }
}
