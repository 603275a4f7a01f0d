//! Reads and posts the comments on a proposal.

use folkmoot_protocol::site_api::comments::{ADD, Comments, LIST, NewComment, PostedComment};
use folkmoot_services::discussion::comments;

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![operation!(LIST, list), operation!(ADD, add)]
}

async fn list(req: &RequestContext, (): ()) -> Result<Comments, Refusal> {
    Ok(comments::list(req.services(), req.group()?, req.id()?).await?)
}

async fn add(req: &RequestContext, comment: NewComment) -> Result<PostedComment, Refusal> {
    Ok(comments::add(req.services(), req.group()?, req.id()?, comment).await?)
}
