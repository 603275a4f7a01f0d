//! Reads private names and texts.

use folkmoot_protocol::site_api::texts::{READ, References, Texts};
use folkmoot_services::texts;

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![operation!(READ, read).only_reads()]
}

async fn read(req: &RequestContext, input: References) -> Result<Texts, Refusal> {
    Ok(texts::read(req.services(), req.segment("group"), input)?)
}
