//! The output of `folkmoot backup` and `folkmoot restore`.

use folkmoot_backup::{Backup, Keys, Manifest, Part, Reason, Restored};
use indicatif::DecimalBytes;
use serde::Serialize;

use crate::Report;
use crate::display::{self, instant};
use crate::output::{bold, good, warn};

#[derive(Serialize)]
pub struct BackupReport {
    pub file: String,
    pub encrypted: bool,
    #[serde(flatten)]
    pub backup: Backup,
}

#[derive(Serialize)]
pub struct RestoreReport {
    pub home: String,
    #[serde(skip)]
    pub is_move: bool,
    /// The site's address, and then the former ones that are still open.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub addresses: Vec<String>,
    #[serde(flatten)]
    pub restored: Restored,
}

/// One indented line for each part of a backup.
fn contents(manifest: &Manifest) -> Vec<String> {
    let keys = |part| {
        let names = manifest
            .names(part)
            .filter_map(|name| name.strip_suffix(".age"));
        names.collect::<Vec<_>>().join(", ")
    };
    let height = manifest.chain_height.unwrap_or_default();
    let settings: Vec<_> = manifest.names(Part::Settings).collect();
    let lines = [
        (
            Part::Chain,
            format!("the chain, up to block {height} or later"),
        ),
        (
            Part::Relayer,
            "the relayer's database, with receipts and waiting ballots".to_owned(),
        ),
        (Part::Journal, "the journal".to_owned()),
        (
            Part::Pages,
            "private registers, books, comments, files, polls, drafts and mail subscriptions"
                .to_owned(),
        ),
        (Part::Commons, "shared resources".to_owned()),
        (
            Part::Postgres,
            format!(
                "{} tables from PostgreSQL",
                manifest.names(Part::Postgres).count()
            ),
        ),
        (Part::Keys, format!("encrypted keys: {}", keys(Part::Keys))),
        (
            Part::LockedKeys,
            format!("former keys: {}", keys(Part::LockedKeys)),
        ),
        (Part::Passphrase, "the keystore's passphrase".to_owned()),
        (Part::Settings, settings.join(", ")),
    ];
    let held = lines.into_iter().filter(|(part, _)| manifest.has(*part));
    held.map(|(_, line)| format!("  {line}")).collect()
}

impl Report for BackupReport {
    fn words(&self) -> String {
        let Backup {
            bytes,
            manifest,
            left_out,
            ..
        } = &self.backup;
        let (size, time) = (DecimalBytes(*bytes), instant(manifest.created_at));
        let mut lines = vec![
            good(&format!("Saved {} ({size}), as of {time}.", self.file)),
            bold("It contains:"),
        ];
        lines.extend(contents(manifest));
        if !left_out.is_empty() {
            lines.push(bold("It leaves out:"));
        }
        lines.extend(left_out.iter().map(|one| {
            let reason = match one.reason {
                Reason::Passphrase => "the keystore's passphrase",
                Reason::Backups => "other backups",
                Reason::UnknownFile => "not a Folkmoot file",
                Reason::UnknownTable => "a PostgreSQL table that Folkmoot did not create",
            };
            format!("  {} ({reason})", one.name)
        }));
        if manifest.is_last {
            lines.push(bold(
                "The site no longer starts here. Run `folkmoot restore --move` on the new server.",
            ));
        }
        if manifest.has(Part::Keys) {
            lines.push(warn(
                "The keystore's passphrase isn't in this backup. Keep a copy elsewhere: the keys are useless without it.",
            ));
        }
        lines.push(if self.encrypted {
            "The backup is encrypted.".to_owned()
        } else {
            "The backup is not encrypted: anybody who has it can read members' names, addresses, comments and bank details. \
                      To encrypt one, use --recipient or --backup-passphrase-file."
                .to_owned()
        });
        lines.join("\n")
    }
}

impl Report for RestoreReport {
    fn words(&self) -> String {
        let Restored { manifest, keys, .. } = &self.restored;
        let (from, to) = (
            instant(manifest.created_at),
            instant(self.restored.restored_at),
        );
        let mut lines = vec![good(&format!(
            "Checked the backup and restored it to {}:",
            self.home
        ))];
        lines.extend(contents(manifest));
        if self.is_move {
            lines.push("The site has moved with all its data. Members stay signed in.".to_owned());
        } else {
            lines.extend(self.losses(&from, &to));
        }
        lines.extend(self.describe_copy());
        lines.extend(self.describe_addresses());
        if self.restored.needs_postgres_setting {
            lines.push(warn(
                "First set `postgres` in relay.toml, or the service's FOLKMOOT_POSTGRES, to the database that you restored into.",
            ));
        }
        lines.push(if self.restored.chain_rolled_back || self.is_move {
            format!(
                "Start the site's service, or run `folkmoot serve --home {}`.",
                self.home
            )
        } else {
            "Run `folkmoot relay check`, then start the relayer.".to_owned()
        });
        // A forgotten flag comes last, where it is seen.
        lines.extend(describe_keys(keys));
        if manifest.is_last && !self.is_move {
            lines.push(warn("This backup was made for a move. If the site hasn't run since then, don't start it: empty the home folder and restore again with --move."));
        }
        lines.join("\n")
    }
}

impl RestoreReport {
    fn describe_copy(&self) -> Vec<String> {
        let mut lines = Vec::new();
        if self.restored.manifest.has(Part::Passphrase) {
            lines.push("New copies will open with the same restore code, until you replace it on the host's page.".to_owned());
        }
        let files = &self.restored.missing_files;
        if !files.is_empty() {
            let count = display::count(files.len() as u128, "attached file");
            lines.push(warn(&format!(
                "This copy was made small enough for mail, so it lacks {count}:"
            )));
        }
        lines.extend(files.iter().map(|file| {
            let (group, name) = (display::line(&file.group), display::line(&file.name));
            format!("  {group}: {name} ({})", DecimalBytes(file.bytes))
        }));
        lines
    }

    fn describe_addresses(&self) -> Option<String> {
        let (current, former) = self.addresses.split_first()?;
        let mut lines = vec![format!(
            "The site keeps its address, so your proxy must serve {current}. To use another name, run `folkmoot site address` too."
        )];
        if !former.is_empty() {
            let names = self
                .addresses
                .iter()
                .map(|url| url.trim_start_matches("https://"));
            lines.push(format!(
                "It must also serve {}, where members still move their passkeys. With Caddy, start the site's block in /etc/caddy/folkmoot.caddy with:\n  {} {{",
                former.join(", "),
                names.collect::<Vec<_>>().join(", ")
            ));
        }
        Some(warn(&lines.join("\n")))
    }

    fn losses(&self, from: &str, to: &str) -> Vec<String> {
        let manifest = &self.restored.manifest;
        let mut lines = Vec::new();
        lines.push(if self.restored.chain_rolled_back {
            format!("Everything that members did between {from} and {to} is lost.")
        } else {
            format!("What the relayer stored between {from} and {to} is lost. The chain is not affected.")
        });
        if manifest.has(Part::Pages) {
            lines.push("The web app shows this period to members for four weeks. Everybody has to sign in again.".to_owned());
        }
        let revoked = [
            (
                self.restored.revoked_calendars,
                "Private calendar links that members have to create again",
            ),
            (
                self.restored.unlinked_accounts,
                "Identity provider accounts that members have to link again",
            ),
        ];
        let revoked = revoked.into_iter().filter(|(count, _)| *count > 0);
        lines.extend(revoked.map(|(count, what)| format!("{what}: {count}.")));
        if manifest.has(Part::Pages) || self.restored.chain_rolled_back {
            lines.push(format!(
                "To open the host's page again, run `folkmoot site host-link`. Suspensions, founders and their links are as of {from}."
            ));
        }
        lines
    }
}

fn describe_keys(keys: &Keys) -> Option<String> {
    Some(match keys {
        Keys::None => return None,
        Keys::Opened { except } if except.is_empty() => "The passphrase opens the keys.".to_owned(),
        Keys::Opened { except } => warn(&format!(
            "These keys need a different passphrase: {}.",
            except.join(", ")
        )),
        Keys::Unchecked => "No passphrase was given, so the keys were not tested.".to_owned(),
        Keys::Locked { folder } => format!(
            "The keystore's passphrase wasn't given, so the keys were moved to {}.\n  \
             `folkmoot serve` makes new keys and continues the same chain. This has these costs:\n  \
             - Members' keys that were made in this folder must be imported again from their recovery words.\n  \
             - Groups' rules still name the old relayer account. Each group has to vote to name the new one.\n  \
             - Members' keys for shared resources were encrypted for the old account, so their profiles can't be read.\n{}",
            folder.display(),
            warn(
                "If you have the passphrase, don't start the site: empty the home folder and restore again with --passphrase-file."
            )
        ),
    })
}
