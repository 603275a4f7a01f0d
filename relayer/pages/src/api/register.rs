//! The member register, a member's own data, and a group's archive.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::Error;
use folkmoot_services::archive::routes::{ArchiveImport, ArchiveStatus};
use folkmoot_services::archive::{self, Import};
use folkmoot_services::paging::{PageQuery, Paged};
use folkmoot_services::personal_data::names::{self, FormerNames, OwnName};
use folkmoot_services::personal_data::register::{self, RegisterEntry};
use folkmoot_services::personal_data::routes::{Erased, Erasure};
use folkmoot_services::personal_data::{self, OwnData};
use folkmoot_words::say;
use serde_json::Value;

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::register::transfer;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(personal_data::routes::REGISTER, member_register),
        operation!(personal_data::routes::FORMER_NAMES, former_names),
        operation!(personal_data::routes::CORRECT_NAME, correct_name),
        operation!(personal_data::routes::EXPORT, export_own_data),
        operation!(personal_data::routes::ERASE, erase_own_data),
        operation!(personal_data::routes::DISCARD_UNSIGNED, discard_unsigned),
        operation!(archive::routes::EXPORT, export_archive),
        operation!(archive::routes::STATUS, archive_status),
        operation!(archive::routes::IMPORT, import_archive),
    ]
}

/// Returns the body limit in bytes, if the request is an import that the caller may make.
pub(super) fn archive_limit(req: &RequestContext, path: &str) -> Option<usize> {
    if path != archive::routes::IMPORT.info.path {
        return None;
    }
    archive::require_importer(req.services(), req.group().ok()?, &req.site.archive_host()).ok()?;
    // The allowance is for the rest of the body.
    usize::try_from(archive::MAX_ARCHIVE + 1_000).ok()
}

async fn member_register(
    req: &RequestContext,
    query: PageQuery,
) -> Result<Paged<RegisterEntry>, Refusal> {
    Ok(register::page(req.services(), req.group()?, &query).await?)
}

async fn former_names(
    req: &RequestContext,
    query: PageQuery,
) -> Result<Paged<FormerNames>, Refusal> {
    Ok(names::former(req.services(), req.group()?, &query).await?)
}

async fn correct_name(req: &RequestContext, input: OwnName) -> Result<Done, Refusal> {
    names::correct(req.services(), req.group()?, &input.name).await?;
    Ok(Done {})
}

async fn export_own_data(req: &RequestContext, (): ()) -> Result<OwnData, Refusal> {
    let commons = req.site.commons_profiles();
    Ok(personal_data::export(req.services(), &req.site.settings.origin, commons).await?)
}

async fn erase_own_data(req: &RequestContext, _: Erasure) -> Result<Erased, Refusal> {
    let commons = req.site.commons_profiles();
    Ok(personal_data::erase(req.services(), req.segment("group"), None, commons).await?)
}

async fn discard_unsigned(req: &RequestContext, _: Erasure) -> Result<Done, Refusal> {
    personal_data::discard_unsigned(req.services(), req.segment("group")).await?;
    Ok(Done {})
}

async fn export_archive(req: &RequestContext, (): ()) -> Result<Value, Refusal> {
    let file = archive::export(req.services(), req.group()?, &req.site.archive_host()).await?;
    serde_json::from_slice(&file).map_err(|error| Refusal::conflict("refused").because(error))
}

async fn archive_status(req: &RequestContext, (): ()) -> Result<ArchiveStatus, Refusal> {
    Ok(archive::status(req.services(), req.group()?, &req.site.archive_host()).await?)
}

async fn import_archive(req: &RequestContext, input: ArchiveImport) -> Result<Done, Refusal> {
    let group = req.group()?;
    archive::require_importer(req.services(), group, &req.site.archive_host())?;
    let file = archive::parse_value(req.services(), input.archive)?;
    match transfer::import(req, group, &file, input.allow_missing).await? {
        Import::Stored => Ok(Done {}),
        Import::Incomplete { missing, all } => {
            let advice = say!(
                req.words,
                "cli-archive-missing",
                missing = missing,
                all = all
            );
            Err(Error::new(422, "archive-incomplete").because(advice).into())
        }
    }
}
