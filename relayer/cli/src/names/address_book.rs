//! The address book, a JSON file in the home folder.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::OnceLock;

use folkmoot_api::limits::MAX_NAME;
use folkmoot_chain::folded;
use folkmoot_daemon::config::Home;
use folkmoot_private_files as private_files;

use crate::input::read_json;
use crate::{CliError, display};

const FILE: &str = "names.json";
/// The characters that separate the parts of an argument, and so can't appear in a name.
pub const SEPARATORS: [char; 4] = [':', '@', '=', '+'];
/// Alphanumeric text of at least this length is treated as an address, if it contains a digit.
const MIN_ADDRESS: usize = 30;

/// Maps names to addresses.
#[derive(Debug, Default)]
pub struct AddressBook(BTreeMap<String, String>);

/// Whether text should be looked up as a name. Numbers and anything that resembles an address, even a mistyped one,
/// aren't.
pub fn is_name(text: &str) -> bool {
    let is_address = text.len() >= MIN_ADDRESS
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric())
        && text.bytes().any(|byte| byte.is_ascii_digit());
    let is_number = text.bytes().all(|byte| byte.is_ascii_digit());
    !is_address && !is_number && !text.starts_with("0x")
}

fn path(home: &Home) -> PathBuf {
    home.folder().join(FILE)
}

impl AddressBook {
    /// Reads a home folder's address book. It is empty if the file doesn't exist.
    pub fn read(home: &Home) -> Result<Self, CliError> {
        match path(home) {
            path if path.exists() => read_json(&path, "address book").map(Self),
            _ => Ok(Self::default()),
        }
    }

    /// Writes the file atomically.
    pub fn write(&self, home: &Home) -> Result<(), CliError> {
        let text = serde_json::to_string_pretty(&self.0).map_err(CliError::Json)?;
        private_files::create_folder(home.folder())
            .and_then(|()| private_files::replace(&path(home), format!("{text}\n").as_bytes()))
            .map_err(CliError::file(path(home)))
    }

    /// Returns the names and their addresses, sorted by name.
    pub fn entries(self) -> impl Iterator<Item = (String, String)> {
        self.0.into_iter()
    }

    /// Looks up a name, ignoring case.
    pub fn address(&self, name: &str) -> Option<&str> {
        let name = folded(name);
        let found = self.0.iter().find(|(known, _)| folded(known) == name);
        found.map(|(_, address)| address.as_str())
    }

    /// Adds a name. An existing name can't be given another address, because payments rely on it.
    pub fn add(&mut self, name: &str, address: &str) -> Result<(), CliError> {
        let is_plain =
            name == name.trim() && name == display::line(name) && !name.contains(SEPARATORS);
        if !is_name(name) || !is_plain || name.len() > MAX_NAME {
            return Err(CliError::refused(format!(
                "name {name:?}: a name must be 1 to {MAX_NAME} bytes on one line, must not contain : @ = or +, and \
                 must not look like a number or an address"
            )));
        }
        match self.address(name) {
            Some(known) if known == address => {}
            Some(known) => {
                return Err(CliError::refused(format!(
                    "name {name:?} already refers to {known}: choose another name, or remove it first with `folkmoot \
                     names remove`"
                )));
            }
            None => drop(self.0.insert(name.to_owned(), address.to_owned())),
        }
        Ok(())
    }

    /// Removes a name, and returns its address.
    pub fn remove(&mut self, name: &str) -> Result<String, CliError> {
        let address = self.address(name).map(str::to_owned).ok_or_else(|| {
            CliError::refused(format!(
                "name {name:?} is not in the address book: see `folkmoot names list`"
            ))
        })?;
        self.0.retain(|known, _| folded(known) != folded(name));
        Ok(address)
    }
}

/// Names by address, from the address book and from the payees on the command line. Set once for the whole run.
static LOCAL_NAMES: OnceLock<BTreeMap<String, String>> = OnceLock::new();

/// Returns this user's name for an address.
pub fn local_name(address: &str) -> Option<&'static str> {
    LOCAL_NAMES.get()?.get(address).map(String::as_str)
}

/// Sets the names that [`local_name`] returns. Only the first call has an effect.
pub fn set_local_names(names: impl Iterator<Item = (String, String)>) {
    LOCAL_NAMES.get_or_init(|| names.collect());
}
