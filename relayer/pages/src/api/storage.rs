//! A group's room for files.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::file_store::quota::Usage;
use folkmoot_services::hosting::Admin;
use folkmoot_services::paging::{PageQuery, Paged};
use folkmoot_services::storage;
use folkmoot_services::storage::routes::{self, FileSelection, NewQuota, UnusedFile};

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::USAGE, usage),
        operation!(routes::UNUSED, unused),
        operation!(routes::DELETE, delete),
        operation!(routes::SET_QUOTA, set_quota),
    ]
}

async fn usage(req: &RequestContext, (): ()) -> Result<Usage, Refusal> {
    Ok(storage::usage(req.services(), req.group()?).await?)
}

async fn unused(req: &RequestContext, query: PageQuery) -> Result<Paged<UnusedFile>, Refusal> {
    Ok(storage::unused_page(req.services(), req.group()?, &query).await?)
}

async fn delete(req: &RequestContext, input: FileSelection) -> Result<Done, Refusal> {
    storage::delete_unused(req.services(), req.group()?, &input.ids).await?;
    Ok(Done {})
}

async fn set_quota(req: &RequestContext, input: NewQuota) -> Result<Usage, Refusal> {
    let admin = Admin::signed_in(req.services()).await?;
    let usage = admin
        .set_quota(req.segment("address"), input.megabytes)
        .await?;
    req.site.check_storage().await;
    Ok(usage)
}
