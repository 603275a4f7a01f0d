//! Takes a group's register and discussion to another host of the same chain.

mod discussion;
mod download;
mod endorsements;
mod file;
pub(crate) mod references;
pub mod routes;
pub(crate) mod scanner;
mod staged;
mod upload;
mod verify;

pub use download::ArchiveDownload;
pub use file::Archive;
use folkmoot_journal::Group;
use routes::ArchiveStatus;
pub use staged::StagedFiles;
pub use upload::ArchiveUpload;
pub use verify::{INVALID_ARCHIVE, parse, parse_value};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::memberships;
use crate::base::permissions::Operation;
use crate::books::account_lines::load::AccountsCache;
use crate::books::has_dues;
use crate::forum::discussion::{is_current, is_readable};
use crate::migrations;

/// The settings of the site that exports or imports.
pub struct Host<'a> {
    pub chain_id: &'a str,
    /// The keys that may create groups.
    pub founders: Vec<String>,
}

impl Host<'_> {
    /// An archive can be large, so it isn't enough that anybody may create groups.
    pub(crate) fn lets_import(&self, wallet: &str) -> bool {
        self.founders.iter().any(|founder| founder == wallet)
    }
}

#[must_use]
pub enum Import {
    Stored,
    /// Nothing was stored, because the archive lacks `missing` of `all` the texts that the chain refers to.
    Incomplete {
        missing: usize,
        all: usize,
    },
}

/// Refuses a caller who may not move a group. A joint group without people of its own is moved by the members who may
/// move one of its partners.
pub fn require_mover(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    cx.require(group, Operation::MoveGroup).or_else(|refusal| {
        let has_people = group.state.seats.held().any(|seat| !seat.holder.is_group());
        let found = memberships(cx.model, cx.wallet()?, group.address());
        let moves_partner = found
            .iter()
            .any(|member| cx.may(member.home, Operation::MoveGroup));
        if moves_partner && !has_people {
            Ok(())
        } else {
            Err(refusal)
        }
    })
}

/// Refuses a caller who may not import a group. Call it before a large upload is parsed.
pub fn require_importer(cx: Context<'_>, group: &Group, host: &Host<'_>) -> Result<(), Error> {
    require_mover(cx, group)?;
    if !host.lets_import(cx.wallet()?) {
        return Err(Error::forbidden("import-not-allowed"));
    }
    Ok(())
}

/// Whether the chain shows that a group has a private register, which this site doesn't have.
pub fn awaits_import(cx: Context<'_>, group: &Group) -> bool {
    cx.registers.is_missing(group.address())
}

pub async fn status(
    cx: Context<'_>,
    group: &Group,
    host: &Host<'_>,
) -> Result<ArchiveStatus, Error> {
    require_mover(cx, group)?;
    let has_data = file::has_data(cx.db.readers(), group.address()).await?;
    Ok(ArchiveStatus {
        has_data,
        can_import: !has_data || awaits_import(cx, group),
        host_allows_import: host.lets_import(cx.wallet()?),
    })
}

/// Returns a group's archive as JSON, whatever its size.
pub async fn export(
    cx: Context<'_>,
    group: &Group,
    host: &Host<'_>,
) -> Result<ArchiveDownload, Error> {
    require_mover(cx, group)?;
    // An archive must be whole to be verified, and its records name every payer.
    if !cx.may(group, Operation::ReadArrears) && has_dues(cx, group).await? {
        return Err(Error::forbidden("archive-shows-dues"));
    }
    let archive = Archive::read(cx, group, host.chain_id, is_readable).await?;
    ArchiveDownload::new(cx.db, archive)
}

/// Like [`export`], for the host's command. It checks no permission.
pub(crate) async fn export_whole(
    cx: Context<'_>,
    group: &Group,
    chain_id: &str,
) -> Result<ArchiveDownload, Error> {
    let archive = Archive::read(cx, group, chain_id, is_current).await?;
    ArchiveDownload::new(cx.db, archive)
}

/// Starts to receive an archive for [`import`], unless that would refuse any archive.
pub async fn begin_upload(
    cx: Context<'_>,
    group: &Group,
    host: &Host<'_>,
) -> Result<ArchiveUpload, Error> {
    require_importer(cx, group, host)?;
    if !status(cx, group, host).await?.can_import {
        return Err(Error::conflict("group-has-data"));
    }
    ArchiveUpload::begin(cx, group).await
}

/// Checks an archive against the chain, and stores all of it or nothing. `allow_missing` accepts an archive that lacks
/// texts, as it does after a member's erasure.
pub async fn import(
    cx: Context<'_>,
    group: &Group,
    host: &Host<'_>,
    archive: &Archive,
    files: &StagedFiles,
    allow_missing: bool,
) -> Result<Import, Error> {
    require_importer(cx, group, host)?;
    verify::check(cx, group, host.chain_id, archive, files)?;
    let (missing, all) = verify::count_missing(cx, group, archive);
    if missing > 0 && !allow_missing {
        return Ok(Import::Incomplete { missing, all });
    }
    // No request may read the members' accounts between the import and the conversion of its dues.
    let accounts = cx.caches.get::<AccountsCache>().of(group);
    let _locked = accounts.lock().await;
    archive.store(cx, files, awaits_import(cx, group)).await?;
    migrations::convert_imported_group(cx, group).await?;
    Ok(Import::Stored)
}
