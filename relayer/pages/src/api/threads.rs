//! Threads, announcements and shared documents.

use folkmoot_protocol::site_api::Done;
use folkmoot_services::deletion::delete_post_in;
use folkmoot_services::discussion::documents::routes::{DocumentContent, SharedDocument};
use folkmoot_services::discussion::files::NewFile;
use folkmoot_services::discussion::routes::{Comments, NewComment, PostedComment};
use folkmoot_services::discussion::threads::routes::{NewThread, ThreadSummary, ThreadView};
use folkmoot_services::discussion::{Kind, documents, threads};
use folkmoot_services::paging::{PageQuery, Paged};

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(threads::routes::LIST, list),
        operation!(threads::routes::START, start),
        operation!(threads::routes::SHOW, show),
        operation!(threads::routes::COMMENTS, comments),
        operation!(threads::routes::ADD_COMMENT, add_comment),
        operation!(documents::routes::LIST, list_documents),
        operation!(documents::routes::SHARE, share_document),
        operation!(documents::routes::CONTENT, document_content),
        operation!(documents::routes::DELETE, delete_document),
    ]
}

async fn list(req: &RequestContext, query: PageQuery) -> Result<Paged<ThreadSummary>, Refusal> {
    Ok(threads::page(req.services(), req.group()?, &query).await?)
}

async fn start(req: &RequestContext, thread: NewThread) -> Result<ThreadView, Refusal> {
    let group = req.group()?;
    let id = threads::start(req.services(), group, thread).await?;
    Ok(threads::show(req.services(), group, id).await?)
}

async fn show(req: &RequestContext, (): ()) -> Result<ThreadView, Refusal> {
    Ok(threads::show(req.services(), req.group()?, req.id()?).await?)
}

async fn comments(req: &RequestContext, query: PageQuery) -> Result<Comments, Refusal> {
    Ok(threads::comments(req.services(), req.group()?, req.id()?, &query).await?)
}

async fn add_comment(req: &RequestContext, comment: NewComment) -> Result<PostedComment, Refusal> {
    Ok(threads::add_comment(req.services(), req.group()?, req.id()?, comment).await?)
}

async fn list_documents(
    req: &RequestContext,
    query: PageQuery,
) -> Result<Paged<SharedDocument>, Refusal> {
    Ok(documents::page(req.services(), req.group()?, &query).await?)
}

async fn share_document(
    req: &RequestContext,
    new: DocumentContent,
) -> Result<SharedDocument, Refusal> {
    let group = req.group()?;
    let file = NewFile {
        name: &new.name,
        content: new.content.as_slice(),
    };
    let post = documents::share(req.services(), group, file).await?;
    Ok(documents::describe(req.services(), group, &post).await?)
}

async fn document_content(req: &RequestContext, (): ()) -> Result<DocumentContent, Refusal> {
    Ok(documents::content(req.services(), req.group()?, req.id()?).await?)
}

async fn delete_document(req: &RequestContext, _: Done) -> Result<Done, Refusal> {
    delete_post_in(req.services(), req.segment("group"), Kind::File, req.id()?).await?;
    Ok(Done {})
}
