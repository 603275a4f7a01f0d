//! `folkmoot restore`.

use std::io::{self, IsTerminal};
use std::path::{Path, PathBuf};

use clap::Args;
use folkmoot_backup::{Decryption, RestoreOptions, needs_restore_code};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::passphrase_of_file;
use folkmoot_services::restore_code::{CodeError, LENGTH, RestoreCode};
use folkmoot_site::{Settings, SiteHome};
use zeroize::Zeroizing;

use crate::commands::backup::reports::RestoreReport;
use crate::commands::relay::ConfigArgs;
use crate::output::print_stderr;
use crate::{CliError, Output, input};

/// Check a backup or an off-site copy, and restore it into an empty home folder
#[derive(Args, Debug)]
#[command(
    after_help = "For an off-site copy, it asks for the restore code, and needs no passphrase.\n\nExample:\n  folkmoot restore folkmoot-copy-2027-01-31-code-7K2Q.age\n  folkmoot restore /mnt/usb/folkmoot-2027-01-31.tar.gz --passphrase-file passphrase.txt"
)]
pub struct RestoreArgs {
    /// A backup, or a copy that was mailed to the host or downloaded from the host's page
    file: PathBuf,
    /// A file with the keystore's passphrase, which is checked and then saved in the home folder as `passphrase`
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,
    /// Decrypt the backup with the passphrase in the first line of this file
    #[arg(long, value_name = "FILE", conflicts_with = "identity")]
    backup_passphrase_file: Option<PathBuf>,
    /// Decrypt the backup with the restore code or the age private key in this file
    #[arg(long, value_name = "FILE")]
    identity: Option<PathBuf>,
    /// Complete a move that `backup --retire` began. Members stay signed in, and aren't told that anything was lost
    #[arg(long = "move")]
    is_move: bool,
    #[command(flatten)]
    place: ConfigArgs,
}

pub async fn run(args: RestoreArgs, output: &mut Output) -> Result<(), CliError> {
    let home = args.place.home.find()?;
    let options = RestoreOptions {
        is_move: args.is_move,
        config: args.place.config,
        passphrase: args
            .passphrase_file
            .as_deref()
            .map(passphrase_of_file)
            .transpose()
            .map_err(|error| CliError::other("--passphrase-file can't be read", error))?,
        decryption: match args.backup_passphrase_file {
            file if needs_restore_code(&args.file) => {
                let code = read_code(file.or(args.identity).as_deref())?;
                Decryption::RestoreCode(Box::new(code))
            }
            Some(file) => Decryption::Passphrase(passphrase_of_file(&file)?),
            None => args
                .identity
                .map_or(Decryption::None, Decryption::IdentityFile),
        },
    };
    let restored = folkmoot_backup::restore(&args.file, &home, options, SystemClock.now()).await;
    let restored = restored.map_err(|error| CliError::other("nothing was restored", error))?;
    output.print(&RestoreReport {
        restored,
        addresses: expect_requests(&SiteHome::new(home.clone())),
        is_move: args.is_move,
        home: home.folder().display().to_string(),
    })
}

/// Reads the restore code from a file, or else from standard input. An error leaves out the path, in case the code itself
/// was typed there.
fn read_code(file: Option<&Path>) -> Result<RestoreCode, CliError> {
    let text = match file {
        Some(file) => folkmoot_input::read_file(file).map(Zeroizing::new),
        None if io::stdin().is_terminal() => ask_for_code(),
        None => io::read_to_string(io::stdin()).map(Zeroizing::new),
    };
    let text = text.map_err(|error| CliError::other("the restore code can't be read", error))?;
    if text.trim().is_empty() {
        return Err(CliError::refused(
            "nothing was restored: this copy needs its restore code. Enter the code when asked, or name a file that has it with --identity",
        ));
    }
    let code = text.parse::<RestoreCode>();
    code.map_err(|error| CliError::other("nothing was restored", error))
}

/// The code stays visible, so that it can be compared with the paper. It may take several lines.
fn ask_for_code() -> io::Result<Zeroizing<String>> {
    print_stderr("Enter the restore code. If nothing happens, press Enter again.");
    let mut typed = Zeroizing::new(String::new());
    for line in io::stdin().lines() {
        let line = Zeroizing::new(line?);
        typed.push_str(&line);
        let parsed = typed.parse::<RestoreCode>();
        if line.trim().is_empty() || !matches!(parsed, Err(CodeError::Length(..LENGTH))) {
            break;
        }
    }
    Ok(typed)
}

/// Returns the addresses that the proxy must serve. The site warns its host until each of them has reached it.
fn expect_requests(home: &SiteHome) -> Vec<String> {
    let site = Settings::read(home).ok();
    let Some(mut settings) = site.filter(|site| site.moved_at_height.is_none()) else {
        return Vec::new();
    };
    let addresses = settings.expect_requests();
    if !addresses.is_empty()
        && let Err(error) = settings.write(home)
    {
        let text = format!("the site won't check that these addresses reach it: {error}");
        input::warn(&home.settings_file(), &text);
    }
    addresses
}
