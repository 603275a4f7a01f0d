//! Reads, writes and extends the configuration file of a deployment's relayer.

use std::path::Path;

use folkmoot_chain::keystore::KeyName;
use folkmoot_daemon::config::{Config, Home, UncheckedGroup, example};
use folkmoot_input::document::{self, Format};
use folkmoot_private_files as private_files;
use folkmoot_site::SiteHome;

use crate::CliError;
use crate::args::SignArgs;
use crate::chain::session::Session;
use crate::commands::relay::init;

/// The settings of a first configuration, apart from the chain's.
pub struct NewConfig<'a> {
    /// Relative to the home folder.
    pub passphrase_file: Option<&'a str>,
    pub granter: Option<&'a str>,
    pub has_pages: bool,
    pub key: &'a KeyName,
    pub groups: &'a [UncheckedGroup],
}

impl NewConfig<'_> {
    pub async fn write(
        &self,
        home: &Home,
        session: &Session,
        sign: &SignArgs,
    ) -> Result<(), CliError> {
        let (mut known, _) = init::chain_settings(&session.client, &sign.chain).await?;
        if known.values.iter().all(|(key, _)| *key != "denom") {
            known.text("denom", &sign.signer.denom);
        }
        if let Some(file) = self.passphrase_file {
            known.text("passphrase_file", file);
        }
        if let Some(granter) = self.granter {
            known.text("fee_granter", granter);
        }
        if self.has_pages {
            known.values.push(("pages", true.to_string()));
        }
        known.text("carrier", self.key.as_str());
        known.groups = self.groups.to_vec();
        init::write(&home.config(), &example(&known))
    }
}

/// Adds to a configuration file as text, which keeps its comments.
pub fn add_groups(
    path: &Path,
    groups: &[UncheckedGroup],
    granter: Option<&str>,
) -> Result<(), CliError> {
    let before = folkmoot_input::read_file(path).map_err(CliError::file(path))?;
    // A setting must come before the first table.
    let setting = granter.map(|granter| format!("fee_granter = \"{granter}\"\n"));
    let setting = setting.unwrap_or_default();
    let mut tables = String::new();
    for group in groups {
        let (address, key) = (&group.address, &group.key);
        tables += &format!("\n[[groups]]\naddress = \"{address}\"\nkey = \"{key}\"\n");
        if let Some(number) = group.account {
            tables += &format!("account = {number}\n");
        }
    }
    let text = format!("{setting}{before}{tables}");
    // TOML can't add tables to a list that is written as `groups = […]`.
    if document::parse::<serde_json::Value>(Format::Toml, &text).is_err() {
        return Err(CliError::refused(format!(
            "add these settings and `groups` to {}:\n{setting}{tables}",
            path.display()
        )));
    }
    private_files::replace(path, text.as_bytes()).map_err(CliError::file(path))
}

/// Returns the folder's configuration, if it has one for this chain.
pub fn existing(home: &Home, chain_id: &str) -> Result<Option<Config>, CliError> {
    let folder = home.folder().display();
    if SiteHome::new(home.clone()).is_site() {
        return Err(CliError::refused(format!(
            "{folder} holds a site, which has its own relayer: remove the [relayer] table, or choose another home"
        )));
    }
    if !home.config().exists() {
        return Ok(None);
    }
    let config = Config::read(None, home)?;
    if let Some(other) = config.chain_id.as_deref().filter(|id| *id != chain_id) {
        return Err(CliError::refused(format!(
            "{folder} is set up for chain {other}, not {chain_id}: choose another home"
        )));
    }
    Ok(Some(config))
}
