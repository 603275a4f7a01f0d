//! One comment or attachment as a page shows it, and its deletion.

use askama::Template;
use folkmoot_services::deletion::delete_post;
use folkmoot_services::discussion::{Post, is_own};

use super::files::Attachment;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Avatar, Chip, Page, Prose};

#[derive(Template)]
#[template(path = "components/comment.html")]
pub(super) struct Comment<'a> {
    req: &'a RequestContext,
    pub(super) id: i64,
    avatar: Avatar,
    pub(super) author: String,
    pub(super) chip: Option<Chip>,
    when: String,
    body: Body,
    is_own: bool,
}

impl askama::filters::HtmlSafe for Comment<'_> {}

enum Body {
    Text(Prose),
    File(Attachment),
    Deleted,
}

impl<'a> Comment<'a> {
    /// `is_member` tells which names can be mentioned.
    pub(super) fn new(
        req: &'a RequestContext,
        post: &Post,
        author: String,
        is_member: &dyn Fn(&str) -> bool,
    ) -> Self {
        Self {
            req,
            id: post.id,
            avatar: Avatar::person(&author),
            author,
            chip: None,
            when: req.words.moment(post.at, req.clock()),
            body: match Attachment::of(req, post) {
                _ if post.text.is_empty() => Body::Deleted,
                Some(file) => Body::File(file),
                None => Body::Text(Prose::formatted(&post.text, is_member)),
            },
            is_own: !post.text.is_empty() && is_own(req.services(), post),
        }
    }
}

/// Deletes a post if its author has asked for that.
pub(super) async fn handle_delete(page: &mut Page<'_>) -> Result<(), Refusal> {
    let req = page.req;
    let id = req.form_value("form").strip_prefix("delete");
    if let Some(id) = id.and_then(|id| id.parse().ok()) {
        let deleted = delete_post(req.services(), id).await;
        page.redirect_after(deleted.map(|()| req.local_url()));
    }
    Ok(())
}
