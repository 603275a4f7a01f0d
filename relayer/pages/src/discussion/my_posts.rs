//! The page on which a member exports or deletes their own posts.

use askama::Template;
use folkmoot_services::discussion::{Kind, Post};

use super::comments::{Comment, handle_delete};
use super::files;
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
    let Some(wallet) = require_sign_in(&mut page).await else {
        return page.finish();
    };
    handle_delete(&mut page).await?;
    let posts = req.site.db.posts().of_wallet(wallet).await?;
    if req.query_param("format") == "json" {
        let answers = req.site.db.posts().answers_of(wallet).await?;
        let exported = posts.iter().chain(&answers).map(|post| exported(req, post));
        return Ok(Answer::File(
            "my-words.json".to_owned(),
            format!("{:#}", exported.collect::<serde_json::Value>()).into(),
        ));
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

fn exported(req: &RequestContext, post: &Post) -> serde_json::Value {
    let mut exported = serde_json::json!({
        "group": post.group,
        "thread": post.thread,
        "at": crate::ui::rfc3339(post.at),
        "text": post.text,
        "details": serde_json::from_str::<serde_json::Value>(&post.details).ok(),
    });
    if post.kind == Kind::File {
        exported["download"] =
            format!("{}{}", req.site.settings.origin, files::path_of(post)).into();
    }
    exported
}
