//! Reads, posts and deletes the comments on a proposal.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::deletion::delete_post_in;
use folkmoot_services::discussion::routes::{
    ADD, Comments, DELETE, LIST, NewComment, PostedComment,
};
use folkmoot_services::discussion::{Kind, comments};
use folkmoot_services::paging::PageQuery;

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(LIST, list),
        operation!(ADD, add),
        operation!(DELETE, delete),
    ]
}

async fn list(req: &RequestContext, query: PageQuery) -> Result<Comments, Refusal> {
    Ok(comments::list(req.services(), req.group()?, req.id()?, &query).await?)
}

async fn add(req: &RequestContext, comment: NewComment) -> Result<PostedComment, Refusal> {
    Ok(comments::add(req.services(), req.group()?, req.id()?, comment).await?)
}

async fn delete(req: &RequestContext, _: Done) -> Result<Done, Refusal> {
    delete_post_in(
        req.services(),
        req.segment("group"),
        Kind::Comment,
        req.id()?,
    )
    .await?;
    Ok(Done {})
}
