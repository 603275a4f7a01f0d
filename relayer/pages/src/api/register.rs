//! The member register, a member's own data, and a group's archive.

use axum::response::Response;
use folkmoot_protocol::site_api::Done;
use folkmoot_services::Error;
use folkmoot_services::archive::routes::{ArchiveStatus, IMPORT};
use folkmoot_services::archive::{self, Import};
use folkmoot_services::paging::{PageQuery, Paged};
use folkmoot_services::personal_data::names::{self, FormerNames, OwnName};
use folkmoot_services::personal_data::register::{self, RegisterEntry};
use folkmoot_services::personal_data::routes::{Erased, Erasure};
use folkmoot_services::personal_data::{self, OwnData};
use folkmoot_words::say;

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::register::{archive_stream, transfer};
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(personal_data::routes::REGISTER, member_register),
        operation!(personal_data::routes::FORMER_NAMES, former_names),
        operation!(personal_data::routes::CORRECT_NAME, correct_name),
        operation!(personal_data::routes::EXPORT, export_own_data),
        operation!(personal_data::routes::ERASE, erase_own_data),
        operation!(personal_data::routes::DISCARD_UNSIGNED, discard_unsigned),
        Operation::new(&archive::routes::EXPORT, |req, _| {
            Box::pin(export_archive(req))
        }),
        operation!(archive::routes::STATUS, archive_status),
        Operation::new(&IMPORT, |req, _| Box::pin(import_archive(req))),
    ]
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

async fn export_archive(req: &RequestContext) -> Result<Response, Refusal> {
    let file = archive::export(req.services(), req.group()?, &req.site.archive_host()).await?;
    Ok(archive_stream::send(req, file))
}

async fn archive_status(req: &RequestContext, (): ()) -> Result<ArchiveStatus, Refusal> {
    Ok(archive::status(req.services(), req.group()?, &req.site.archive_host()).await?)
}

async fn import_archive(req: &RequestContext) -> Result<Response, Refusal> {
    let group = req.group()?;
    let json = &transfer::uploaded(req, group)?.json;
    let input = Operation::parse(&IMPORT, req, json).map_err(|refusal| {
        let detail = format!("this isn't a complete archive: {}", refusal.detail.as_str());
        refusal.because(detail)
    })?;
    let file = archive::parse_value(req.services(), input.archive)?;
    match transfer::import(req, group, &file, input.allow_missing).await? {
        Import::Stored => Ok(Operation::serialize(&IMPORT, &Done {})),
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
