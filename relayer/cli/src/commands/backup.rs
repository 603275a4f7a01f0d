//! `folkmoot backup`.

pub mod reports;

use std::path::PathBuf;

use clap::Args;
use folkmoot_backup::{Encryption, Layout};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::passphrase_of_file;

use self::reports::BackupReport;
use crate::commands::relay::ConfigArgs;
use crate::{CliError, Output};

/// Back up a site or relayer to a single file, even while it is running
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot backup /mnt/usb/folkmoot-2027-01-31.tar.gz")]
pub struct BackupArgs {
    /// The file to create; an existing file is never overwritten
    file: PathBuf,
    /// Encrypt the backup with the passphrase in the first line of this file
    #[arg(long, value_name = "FILE", conflicts_with = "recipient")]
    backup_passphrase_file: Option<PathBuf>,
    /// Encrypt the backup to this age public key; may be repeated
    #[arg(long, value_name = "AGE_KEY")]
    recipient: Vec<String>,
    /// Make the last backup of a stopped site that is moving to another server. It no longer starts here
    #[arg(long)]
    retire: bool,
    #[command(flatten)]
    place: ConfigArgs,
}

pub async fn run(args: BackupArgs, output: &mut Output) -> Result<(), CliError> {
    let layout = Layout::read(&args.place.home.find()?, args.place.config.as_deref())?;
    let encryption = match args.backup_passphrase_file {
        Some(file) => Encryption::Passphrase(passphrase_of_file(&file)?),
        None if args.recipient.is_empty() => Encryption::None,
        None => Encryption::Recipients(args.recipient),
    };
    let now = SystemClock.now();
    let backup = if args.retire {
        folkmoot_backup::retire(&layout, &args.file, &encryption, now).await
    } else {
        folkmoot_backup::backup(&layout, &args.file, &encryption, now).await
    };
    output.print(&BackupReport {
        backup: backup.map_err(|error| CliError::other("no backup was made", error))?,
        file: args.file.display().to_string(),
        encrypted: !matches!(encryption, Encryption::None),
    })
}
