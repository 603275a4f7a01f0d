//! The home folder, which holds the keystore, database and configuration regardless of the working directory.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use thiserror::Error;

/// The environment variable that sets the home folder.
pub const HOME_VARIABLE: &str = "FOLKMOOT_HOME";
const CONFIG: &str = "relay.toml";
/// The extension of a keystore's encrypted files.
const SECRET: &str = "age";

/// The folder that relative paths in the configuration start from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Home(PathBuf);

/// Why the home folder, or a file in it, can't be located.
#[derive(Debug, Error, PartialEq, Eq)]
pub enum HomeError {
    /// No option or environment variable gives its location.
    #[error(
        "there is no folder for the keys and the database, because HOME is not set: name one with --home or FOLKMOOT_HOME"
    )]
    Unknown,
    /// A file that belongs in the home folder is in the working directory.
    #[error(
        "{left} is in an earlier version's location, and now belongs in {home}: stop any process that uses it, then run `{command}`; or give its path explicitly"
    )]
    Left {
        /// The file's current path.
        left: PathBuf,
        /// The home folder.
        home: PathBuf,
        /// A shell command that moves the file.
        command: String,
    },
}

impl Home {
    /// Uses the named folder, or else `folkmoot` in `$XDG_DATA_HOME`, or else in `~/.local/share`. Without `HOME`, as on
    /// Windows, it is in `%LOCALAPPDATA%`.
    pub fn find(named: Option<&Path>) -> Result<Self, HomeError> {
        Self::among(named, |variable| std::env::var_os(variable))
    }

    fn among(
        named: Option<&Path>,
        variable: impl Fn(&str) -> Option<OsString>,
    ) -> Result<Self, HomeError> {
        // The XDG specification says to ignore relative paths.
        let folder = |name| {
            let folder = variable(name).map(PathBuf::from);
            folder.filter(|folder| folder.is_absolute())
        };
        let data = || {
            folder("XDG_DATA_HOME")
                .or_else(|| Some(folder("HOME")?.join(".local/share")))
                .or_else(|| folder("LOCALAPPDATA"))
        };
        let home = match named {
            Some(named) => std::path::absolute(named).ok(),
            None => data().map(|data| data.join("folkmoot")),
        };
        home.map(Self).ok_or(HomeError::Unknown)
    }

    /// Returns the folder's absolute path.
    pub fn folder(&self) -> &Path {
        &self.0
    }

    /// Returns the path of the default configuration file.
    pub fn config(&self) -> PathBuf {
        self.0.join(CONFIG)
    }

    /// Returns the path of the default keystore.
    ///
    /// # Errors
    /// As [`Home::place`].
    pub fn keystore(&self) -> Result<PathBuf, HomeError> {
        self.place(Path::new("keys"))
    }

    /// Resolves a path against the home folder. An absolute path is returned unchanged.
    ///
    /// # Errors
    /// The file is missing here but exists in the working directory. Continuing would start over with different keys or
    /// an empty database.
    pub fn place(&self, name: &Path) -> Result<PathBuf, HomeError> {
        let place = self.0.join(name);
        let Ok(left) = std::path::absolute(name) else {
            return Ok(place);
        };
        if left == place || place.exists() || !is_ours(&left) {
            return Ok(place);
        }
        let folder = place.parent().unwrap_or(&self.0).display().to_string();
        // An open database has companion files next to it.
        let more = if left.is_file() { "*" } else { "" };
        let command = format!(
            "mkdir -p '{folder}' && mv '{}'{more} '{folder}'",
            left.display()
        );
        Err(HomeError::Left {
            left,
            home: self.0.clone(),
            command,
        })
    }
}

/// Whether the path is a file, or a folder with encrypted keys. Other programs have folders named `keys` too.
fn is_ours(path: &Path) -> bool {
    let entries = std::fs::read_dir(path).into_iter().flatten().flatten();
    let mut secrets =
        entries.filter(|entry| entry.path().extension().is_some_and(|end| end == SECRET));
    path.is_file() || secrets.next().is_some()
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn an_explicit_home_overrides_xdg_data_home_which_overrides_the_default() {
        let with = |named: Option<&str>, variables: &[(&str, &str)]| {
            let found = Home::among(named.map(Path::new), |name| {
                let variable = variables.iter().find(|(known, _)| *known == name);
                variable.map(|(_, value)| OsString::from(value))
            });
            found.map(|home| home.folder().display().to_string())
        };
        let both = [("XDG_DATA_HOME", "/data"), ("HOME", "/home/joe")];
        assert_eq!(with(Some("/srv/f"), &both).unwrap(), "/srv/f");
        assert_eq!(with(None, &both).unwrap(), "/data/folkmoot");
        let relative = [("XDG_DATA_HOME", "data"), ("HOME", "/home/joe")];
        assert_eq!(
            with(None, &relative).unwrap(),
            "/home/joe/.local/share/folkmoot"
        );
        assert_eq!(with(None, &[]), Err(HomeError::Unknown));
    }
}
