//! `folkmoot site group`.

use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use folkmoot_services::file_store::quota::MEGABYTE;
use folkmoot_services::hosting::{Admin, GroupState, HostedGroup};
use serde::Serialize;

use super::local_site::{LocalSite, refused};
use crate::archive_file::NewArchive;
use crate::commands::relay::ConfigArgs;
use crate::output::Report;
use crate::{CliError, Output, display};

/// List the site's groups, suspend one, set its quota, or hand over or delete its data
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot site group list")]
pub struct GroupArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// List the groups, with the size of their names, texts and files
    #[command(after_help = "Example:\n  folkmoot site group list")]
    List(ConfigArgs),
    /// Stop a group and its subgroups from acting. Members can still read, export and erase their data
    #[command(after_help = "Example:\n  folkmoot site group suspend 'Swim Buddies'")]
    Suspend(Target),
    /// Lift a group's suspension
    #[command(after_help = "Example:\n  folkmoot site group resume 'Swim Buddies'")]
    Resume(Target),
    /// Set the room for a group's receipts, documents and attachments
    #[command(after_help = "Example:\n  folkmoot site group quota 'Swim Buddies' 2000")]
    Quota {
        #[command(flatten)]
        target: Target,
        /// The quota in MB. A group starts with 1000
        megabytes: u64,
    },
    /// Write a group's archive, to hand it to the group. It has members' names and private texts, unencrypted
    #[command(after_help = "Example:\n  folkmoot site group export 'Swim Buddies' archive.json")]
    Export {
        #[command(flatten)]
        target: Target,
        /// The file to create
        file: PathBuf,
    },
    /// Permanently delete a suspended group's names, texts and files. The chain and your backups keep what they have
    #[command(after_help = "Example:\n  folkmoot site group delete-data 'Swim Buddies' --yes")]
    DeleteData {
        #[command(flatten)]
        target: Target,
        /// Confirm the deletion, which can't be undone
        #[arg(long)]
        yes: bool,
    },
}

#[derive(Args, Debug)]
struct Target {
    /// The group's address or name, as the list shows it
    #[arg(value_name = "NAME_OR_ADDRESS")]
    hosted_group: String,
    #[command(flatten)]
    site: ConfigArgs,
}

impl Command {
    const fn site(&self) -> &ConfigArgs {
        match self {
            Self::List(site) => site,
            Self::Suspend(target)
            | Self::Resume(target)
            | Self::Quota { target, .. }
            | Self::Export { target, .. }
            | Self::DeleteData { target, .. } => &target.site,
        }
    }
}

pub async fn run(args: GroupArgs, output: &mut Output) -> Result<(), CliError> {
    let site = LocalSite::open(args.command.site()).await?;
    let model = site.model().await?;
    let admin = site.admin(&model).await?;
    let (address, changed) = match &args.command {
        Command::List(_) => {
            let groups = admin.groups().await.map_err(refused)?;
            return output.print(&Groups { groups });
        }
        Command::Export { target, file } => {
            let group = find(admin, &target.hosted_group).await?;
            return output.print(&export(&site, admin, group, file).await?);
        }
        Command::Suspend(target) => {
            let address = find(admin, &target.hosted_group).await?.address;
            (address.clone(), admin.suspend(&address).await)
        }
        Command::Resume(target) => {
            let address = find(admin, &target.hosted_group).await?.address;
            (address.clone(), admin.lift_suspension(&address).await)
        }
        Command::Quota { target, megabytes } => {
            let address = find(admin, &target.hosted_group).await?.address;
            let changed = admin.set_quota(&address, *megabytes).await;
            (address, changed.map(drop))
        }
        Command::DeleteData { target, yes } => {
            let group = find(admin, &target.hosted_group).await?;
            if !yes {
                return Err(CliError::refused(format!(
                    "this would permanently delete the data of {}: add --yes to confirm",
                    display::line(&group.name)
                )));
            }
            let deleted = admin.delete_data(&group.address).await;
            (group.address, deleted)
        }
    };
    changed.map_err(refused)?;
    site.notify().await;
    output.print(&Changed(find(admin, &address).await?))
}

async fn find(admin: Admin<'_>, wanted: &str) -> Result<HostedGroup, CliError> {
    let mut found = admin.groups().await.map_err(refused)?;
    // A group could take another's address as its name.
    if found.iter().any(|group| group.address == wanted) {
        found.retain(|group| group.address == wanted);
    } else {
        found.retain(|group| group.name == wanted);
    }
    if found.is_empty() {
        return Err(CliError::refused(format!(
            "no group is named {wanted:?}: see `folkmoot site group list`"
        )));
    }
    let count = found.len();
    found.pop().filter(|_| count == 1).ok_or_else(|| {
        CliError::refused(format!(
            "{wanted:?} matches {count} of the site's groups: take an address from `folkmoot site group list`"
        ))
    })
}

async fn export(
    site: &LocalSite,
    admin: Admin<'_>,
    group: HostedGroup,
    file: &Path,
) -> Result<Exported, CliError> {
    let mut output = NewArchive::create(file)?;
    let archive = admin.archive(&group.address, &site.chain_id().await?).await;
    let mut archive = archive.map_err(refused)?;
    while let Some(chunk) = archive.next_chunk().await.map_err(refused)? {
        output.write(&chunk)?;
    }
    output.finish()?;
    Ok(Exported {
        address: group.address,
        name: group.name,
        file: file.to_owned(),
    })
}

fn describe(group: &HostedGroup) -> String {
    let state = match group.state {
        GroupState::Active => "active",
        GroupState::Suspended => "suspended",
        GroupState::Dropped => "dropped",
    };
    format!(
        "{}: {state}, {}, {} kB, files take {}% of {} MB\n  {}",
        display::line(&group.name),
        display::count(group.members as u64, "member"),
        group.bytes.div_ceil(1_000),
        group.files.percent(),
        group.files.quota_bytes / MEGABYTE,
        group.address
    )
}

#[derive(Serialize)]
struct Groups {
    groups: Vec<HostedGroup>,
}

impl Report for Groups {
    fn words(&self) -> String {
        if self.groups.is_empty() {
            "The site has no groups.".to_owned()
        } else {
            self.groups
                .iter()
                .map(describe)
                .collect::<Vec<_>>()
                .join("\n")
        }
    }
}

#[derive(Serialize)]
struct Changed(HostedGroup);

impl Report for Changed {
    fn words(&self) -> String {
        describe(&self.0)
    }
}

#[derive(Serialize)]
struct Exported {
    address: String,
    name: String,
    file: PathBuf,
}

impl Report for Exported {
    fn words(&self) -> String {
        let name = display::line(&self.name);
        let file = self.file.display();
        format!("Wrote the archive of {name} to {file}. Give it only to the group's secretary.")
    }
}
