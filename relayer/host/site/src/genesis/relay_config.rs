//! The `relay.toml` with which `folkmoot relay` takes over the site's databases and public address.

use folkmoot_daemon::config::{Config, MAX_GROUPS};
use serde_json::{Map, Value, json};

use crate::settings::parse_toml;
use crate::{RELAYER_KEY, Settings, SiteError, SiteHome};

const HEADER: &str = "# Written by `folkmoot site genesis`. Start the web app with `folkmoot relay`.\n\
                      # Keep public_url: members' passkeys are bound to its host name.\n";

/// Returns the settings that the site ran with, for these nodes, as TOML.
///
/// `config` is the site's effective configuration. Values that came from the environment, which may be secrets, are
/// not written.
pub(super) fn text(
    home: &SiteHome,
    settings: &Settings,
    config: &Config,
    nodes: &[&str],
    groups: impl Iterator<Item = String>,
) -> Result<String, SiteError> {
    let path = home.home().config();
    let mut own = Map::new();
    if path.exists() {
        let text = folkmoot_input::read_file(&path).map_err(SiteError::file(&path))?;
        own = parse_toml(&text).map_err(SiteError::file(&path))?;
    }
    let [mut merged, fixed] = settings.relayer_layers(nodes);
    merged.extend(own.into_iter().chain(fixed));
    // A site always uses the keys in its home folder, and so does the default.
    merged.remove("keystore");

    let listed = merged.get("founders").and_then(Value::as_array);
    let mut founders = listed.cloned().unwrap_or_default();
    founders.extend(settings.founders.iter().map(|wallet| json!(wallet)));
    merged.insert("founders".to_owned(), founders.into());

    // `folkmoot relay` finds only the groups that its own key founded, and the operator's key founded the others.
    let dropped = config.pages.as_ref().map(|pages| &pages.dropped);
    let served = groups.filter(|group| dropped.is_none_or(|dropped| !dropped.contains(group)));
    let served = served.map(|address| json!({"address": address, "key": RELAYER_KEY}));
    merged.insert("groups".to_owned(), served.take(MAX_GROUPS).collect());

    let text = toml::to_string(&merged).map_err(SiteError::file(&path))?;
    Ok(format!("{HEADER}{text}"))
}
