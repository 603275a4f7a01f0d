//! Reads private names and texts.

use folkmoot_protocol::site_api::texts::{READ, References, Texts};
use folkmoot_services::paging::{PageQuery, Paged};
use folkmoot_services::texts::{self, DOWNLOAD, SaltedText};

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(READ, read).only_reads(),
        operation!(DOWNLOAD, download),
    ]
}

async fn read(req: &RequestContext, input: References) -> Result<Texts, Refusal> {
    Ok(texts::read(req.services(), req.segment("group"), input)?)
}

async fn download(req: &RequestContext, query: PageQuery) -> Result<Paged<SaltedText>, Refusal> {
    Ok(texts::download(req.services(), req.group()?, &query).await?)
}
