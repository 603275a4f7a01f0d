//! The sources of settings: the defaults, the file and the environment.

use std::path::Path;

use figment::Figment;
use figment::providers::{Env, Format, Toml};
use folkmoot_home::{ConfigError, ConfigFile, Home, PREFIX};

use super::unchecked::{defaults, keys};

/// The defaults, overridden by the named file or else by the home folder's.
pub(super) fn with_file(
    below: Figment,
    path: Option<&Path>,
    home: &Home,
) -> Result<Figment, ConfigError> {
    let figment = Figment::from(Toml::string(&defaults())).merge(below);
    let usual = Some(home.config()).filter(|usual| usual.exists());
    let Some(path) = path.map(Path::to_owned).or(usual) else {
        return Ok(figment);
    };
    Ok(figment.merge(ConfigFile::read(&path)?))
}

pub(super) fn environment() -> Figment {
    let figment = Figment::from(Env::prefixed(PREFIX).only(&keys()));
    // The other commands read this variable too, and take it without brackets.
    match figment.extract_inner::<String>("denominations") {
        Ok(list) => {
            let list: Vec<&str> = list.split_terminator(',').map(str::trim).collect();
            figment.merge(("denominations", list))
        }
        Err(_) => figment,
    }
}
