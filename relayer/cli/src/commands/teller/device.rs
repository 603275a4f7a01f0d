//! What stays on a teller's device: the code, the confirmation of warnings, and the memory of earlier steps.

use std::io;
use std::path::{Path, PathBuf};

use clap::Args;
use folkmoot_booth::{Memory, Prepared, TellerCode};
use folkmoot_private_files as private_files;

use crate::ballot_box::sender::SenderArgs;
use crate::output::{print_stderr, sanitize};
use crate::{CliError, input};

/// The file in the home folder with the fingerprints and public keys that the teller has accepted.
const MEMORY_FILE: &str = "teller.json";

/// How a teller gives their code and their confirmation.
#[derive(Args, Debug)]
pub struct DeviceArgs {
    /// Read your teller's code from the first line of this file [default: a prompt, or standard input]
    #[arg(long, value_name = "FILE")]
    code_file: Option<PathBuf>,
    /// Confirm that you have checked the warnings. To see them first, use --dry-run
    #[arg(long)]
    yes: bool,
    #[command(flatten)]
    pub sender: SenderArgs,
}

impl DeviceArgs {
    pub fn code(&self) -> Result<TellerCode, CliError> {
        let text = input::read_secret(self.code_file.as_deref(), "Your teller's code: ")
            .map_err(|error| CliError::other("the teller's code can't be read", error))?;
        let line = text.trim().lines().next().ok_or_else(|| {
            CliError::refused("no teller's code: use --code-file, standard input or a terminal. A new teller gets one from `folkmoot teller new-code`")
        })?;
        line.parse::<TellerCode>()
            .map_err(|error| CliError::refused(error.to_string()))
    }

    /// Fails for a damaged file, because starting afresh would switch off the checks that rely on it.
    pub fn memory(&self) -> Result<Memory, CliError> {
        let path = self.folder()?.join(MEMORY_FILE);
        if path.try_exists().map_err(CliError::file(&path))? {
            serde_json::from_slice(input::read_exact(&path)?.as_bytes()).map_err(|error| {
                CliError::Content {
                    path,
                    what: "teller's history",
                    reason: error.to_string(),
                }
            })
        } else {
            Ok(Memory::default())
        }
    }

    /// Shows the warnings, has the teller confirm them, and saves the memory. The request may only leave after this.
    pub fn accept(&self, prepared: &Prepared, dry_run: bool) -> Result<(), CliError> {
        for warning in &prepared.warnings {
            print_stderr(&sanitize(&format!("Warning: {warning}.")));
        }
        if dry_run {
            return Ok(());
        }
        if !(prepared.warnings.is_empty() || self.yes || input::confirm("Have you checked this?")?)
        {
            return Err(CliError::refused(
                "nothing was sent: check the warnings, then confirm them on a terminal or with --yes",
            ));
        }
        let folder = self.folder()?;
        save(&folder, &prepared.memory).map_err(CliError::file(folder.join(MEMORY_FILE)))
    }

    fn folder(&self) -> Result<PathBuf, CliError> {
        let keys = &self.sender.sign.sign.signer.keys;
        Ok(keys.home.find()?.folder().to_owned())
    }
}

/// Replaces the file in one step, so that a crash can't leave half of it.
fn save(folder: &Path, memory: &Memory) -> io::Result<()> {
    private_files::create_folder(folder)?;
    private_files::replace(&folder.join(MEMORY_FILE), &serde_json::to_vec(memory)?)
}
