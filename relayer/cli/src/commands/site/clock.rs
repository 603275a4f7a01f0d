//! `folkmoot site confirm-clock`, and `folkmoot site clock`, which plans the repair of a chain that is ahead.

mod backups;
mod losses;

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_localnet::ChainFile;
use folkmoot_site::SiteHome;
use folkmoot_site::clock::{ClockFiles, MAX_JUMP, check_stopped_site};
use folkmoot_words::Words;
use serde::Serialize;

use self::backups::{BackupArgs, Usable};
use self::losses::GroupLosses;
use crate::args::HomeArgs;
use crate::display::{instant, shell_word};
use crate::output::Report;
use crate::site_discovery::existing;
use crate::{CliError, Output};

const NANOS: u64 = 1_000_000_000;
/// A running site looks for a confirmation every second.
const CONFIRMATION_POLLS: u32 = 300;
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Confirm that this computer's clock is right, after the site has paused because of it
#[derive(Args, Debug)]
#[command(
    after_help = "Check the date first. Every deadline up to it passes, and that can't be undone.\n\nExample:\n  folkmoot site confirm-clock"
)]
pub struct ConfirmClockArgs {
    #[command(flatten)]
    home: HomeArgs,
}

/// Compare the chain's time with the clock. If it is ahead, find a backup and list what a restore loses
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot site clock\n  folkmoot site clock --backup /mnt/usb/folkmoot-2027-01-31.tar.gz"
)]
pub struct ClockArgs {
    #[command(flatten)]
    backup: BackupArgs,
    #[command(flatten)]
    home: HomeArgs,
}

#[derive(Serialize)]
struct Confirmed {
    /// In Unix seconds.
    now: u64,
    was_paused: bool,
    is_running: bool,
}

/// Times are in Unix seconds.
#[derive(Serialize)]
struct Comparison {
    now: u64,
    chain_time: u64,
    is_ahead: bool,
    /// The time of the last block before the chain got ahead.
    jumped_after: Option<u64>,
    backup: Option<Usable>,
    lost: Vec<GroupLosses>,
    /// Why the site is paused, and what to do about it.
    pause: Option<String>,
    #[serde(skip)]
    home: PathBuf,
}

pub async fn confirm(args: ConfirmClockArgs, output: &mut Output) -> Result<(), CliError> {
    let home = existing(&args.home)?;
    let files = ClockFiles::of(&home);
    let confirmed = Confirmed {
        now: SystemClock.now(),
        was_paused: files.is_paused(),
        is_running: home.running().is_some(),
    };
    files.confirm(confirmed.now)?;
    for _ in 0..CONFIRMATION_POLLS {
        if !confirmed.is_running || !files.is_paused() {
            return output.print(&confirmed);
        }
        SystemClock.sleep(POLL_INTERVAL).await;
    }
    Err(CliError::refused(
        "the site hasn't taken the confirmation within 30 seconds: read its log, and restart it",
    ))
}

pub async fn compare(args: ClockArgs, output: &mut Output) -> Result<(), CliError> {
    let home = existing(&args.home)?;
    let unreadable = |error| CliError::other("the chain can't be read", error);
    let chain = ChainFile::open(&home.chain_file()).map_err(unreadable)?;
    let now = SystemClock.now();
    let latest = (now + MAX_JUMP).saturating_mul(NANOS);
    let mut report = Comparison {
        now,
        chain_time: chain.time_nanos() / NANOS,
        is_ahead: chain.time_nanos() > latest,
        jumped_after: None,
        backup: None,
        lost: Vec::new(),
        pause: None,
        home: home.home().folder().to_owned(),
    };
    if !report.is_ahead {
        report.pause = pause(&home, now);
        return output.print(&report);
    }
    let last_good = chain.last_block_until(latest);
    report.jumped_after = last_good.map(|(_, nanos)| nanos / NANOS);
    report.backup = args.backup.choose(&home, chain.chain_id(), latest)?;
    if let Some(backup) = &report.backup {
        report.lost = losses::count(chain.events_after(backup.height));
        chain.check().map_err(unreadable)?;
    }
    drop(chain);
    losses::add_names(&home, &mut report.lost).await;
    output.print(&report)
}

fn pause(home: &SiteHome, now: u64) -> Option<String> {
    let report = check_stopped_site(home, now)?.report(&Words::default());
    Some(format!("{} {}", report.found, report.remedy?))
}

impl Report for Confirmed {
    fn words(&self) -> String {
        let result = match (self.is_running, self.was_paused) {
            (true, true) => "The site continues from this time.",
            (true, false) => "The site wasn't paused, so nothing has changed.",
            (false, _) => "The site will accept this time if you start it within a day.",
        };
        format!("Confirmed that it is {}. {result}", instant(self.now))
    }
}

impl Report for Comparison {
    fn words(&self) -> String {
        let now = instant(self.now);
        let last = instant(self.chain_time);
        if !self.is_ahead {
            let agree = || format!("The clock ({now}) and the last block ({last}) agree.");
            return self.pause.clone().unwrap_or_else(agree);
        }
        let mut lines = vec![format!(
            "The chain is ahead: its last block has the time {last}, and it is {now}. No deadline passes until then."
        )];
        lines.extend(
            self.jumped_after
                .map(|time| format!("Its time jumped after {}.", instant(time))),
        );
        lines.push("If this computer's clock is wrong, correct it, and do nothing else.\n".into());
        match &self.backup {
            Some(backup) => lines.extend(self.restore_plan(backup)),
            None => lines.push(
                "The site's backups folder has no unencrypted backup from before the jump. If you have one elsewhere, name it \
                 with --backup. Without one, you can only wait, or start a new site."
                    .into(),
            ),
        }
        lines.join("\n")
    }
}

impl Comparison {
    fn restore_plan(&self, backup: &Usable) -> Vec<String> {
        let mut lines = vec![format!(
            "{} is from before the jump, and reaches {}. Restoring it loses:",
            backup.file.display(),
            instant(backup.time)
        )];
        lines.extend(self.lost.iter().flat_map(GroupLosses::lines));
        lines
            .push("  All later comments, files, invitations and marks of payments as paid.".into());
        let home = std::path::absolute(&self.home).unwrap_or_else(|_| self.home.clone());
        let old = home.with_extension("before-restore");
        let file = match backup.file.strip_prefix(&home) {
            Ok(inside) => old.join(inside),
            Err(_) => backup.file.clone(),
        };
        let [home, passphrase, old, file] =
            [home, old.join("passphrase"), old, file].map(|path| shell_word(path.display()));
        lines.extend([
            "\nSend this list to the members, stop the site, and run:".to_owned(),
            format!("  mv {home} {old}"),
            format!("  folkmoot restore {file} --passphrase-file {passphrase} --home {home}"),
            "Then start the site again.".to_owned(),
        ]);
        lines
    }
}
