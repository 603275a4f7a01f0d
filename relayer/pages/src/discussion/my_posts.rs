//! The page on which a member exports or deletes their own posts.

use askama::Template;
use folkmoot_services::discussion::Post;
use folkmoot_services::personal_data::{OwnPost, answers_of_caller, posts_of_caller};
use serde_json::json;

use super::comments::{Comment, handle_delete};
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::ui::{EmptyState, Icon, Page, Pager};

#[derive(Template)]
#[template(path = "screens/my_comments.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Each has its group's name in place of the author's.
    comments: Vec<Comment<'a>>,
    pager: Pager,
    empty: EmptyState,
}

/// Lists all of a wallet's posts for export or deletion, even after the member has left.
pub(crate) async fn own(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "my-words");
    if require_sign_in(&mut page).await.is_none() {
        return page.finish();
    }
    handle_delete(&mut page).await?;
    let posts = posts_of_caller(req.services()).await?;
    if req.query_param("format") == "json" {
        let answers = answers_of_caller(req.services()).await?;
        let origin = &req.site.settings.origin;
        let exported = posts
            .iter()
            .chain(&answers)
            .map(|post| OwnPost::new(post, origin));
        let file = format!("{:#}", json!(exported.collect::<Vec<_>>()));
        return Ok(Answer::File("my-words.json".to_owned(), file.into()));
    }
    let (shown, pager) = page.paginate("posts", posts);
    let comment =
        |post: &Post| Comment::new(req, post, req.group_link(&post.group).text, &|_| false);
    page.screen(&Screen {
        req,
        comments: shown.iter().map(comment).collect(),
        pager,
        empty: EmptyState {
            icon: Icon::Comment,
            text: req.t("no-comments"),
            action: None,
        },
    });
    page.finish()
}
