//! `folkmoot restore`.

use std::path::PathBuf;

use clap::Args;
use folkmoot_backup::{Decryption, RestoreOptions};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::passphrase_of_file;
use folkmoot_site::{Settings, SiteHome};

use crate::commands::backup::reports::RestoreReport;
use crate::commands::relay::ConfigArgs;
use crate::{CliError, Output, input};

/// Check a backup and restore it into an empty home folder
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot restore /mnt/usb/folkmoot-2027-01-31.tar.gz --passphrase-file passphrase.txt"
)]
pub struct RestoreArgs {
    /// A file made by `folkmoot backup`
    file: PathBuf,
    /// A file with the keystore's passphrase, which is checked and then saved in the home folder as `passphrase`
    #[arg(long, value_name = "FILE")]
    passphrase_file: Option<PathBuf>,
    /// Decrypt the backup with the passphrase in the first line of this file
    #[arg(long, value_name = "FILE", conflicts_with = "identity")]
    backup_passphrase_file: Option<PathBuf>,
    /// Decrypt the backup with the age private key in this file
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
