//! The plain comment threads of sharing rounds, drafts and polls.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::files;
use super::posts::{add_post, is_own};
use super::store::{Kind, Post};
use crate::error::Refusal;
use crate::request::Answer;
use crate::ui::{Form, Page, Text};

/// The longest comment, in bytes.
pub(super) const MAX_COMMENT: usize = 4_000;

pub(super) async fn conversation(
    page: &mut Page<'_>,
    group: &Group,
    seat: SeatId,
    thread: &str,
    kind: Kind,
) -> Result<Vec<Post>, Refusal> {
    let req = page.req;
    handle_delete(page).await?;
    let posts = req.site.db.thread(group, thread).await?;
    if kind == Kind::Share {
        page.say("how-rounds-go");
    }
    show_posts(page, &posts, |post| req.seat_link(group, SeatId(post.seat)));
    let mut form = Form::new(req, "post");
    let words = form.lines("words", MAX_COMMENT);
    if let Some(words) = form.submitted(words) {
        page.attempt(
            add_post(req, group, thread, kind, words, String::new())
                .await
                .map(|_| Answer::redirect(req.local_url())),
        );
    }
    if kind == Kind::Remark || form.is_sent() || posts.iter().all(|post| post.seat != seat.0) {
        page.form(form);
    }
    Ok(posts)
}

pub(super) fn show_posts(page: &mut Page<'_>, posts: &[Post], head: impl Fn(&Post) -> Text) {
    let (req, (shown, others)) = (page.req, page.paginate("posts", posts.iter().collect()));
    page.cards(shown, |page, post| {
        page.text(head(post).noted(req.words.instant(post.at)));
        if post.text.is_empty() {
            return page.say("deleted");
        }
        match post.kind {
            Kind::File => files::show(page, post),
            _ => page.text(Text::quote(&post.text)),
        }
        if is_own(req, post) {
            page.form(Form::about(req, "delete", post.id));
        }
    });
    page.buttons(others.0);
}

pub(super) async fn handle_delete(page: &mut Page<'_>) -> Result<(), Refusal> {
    let req = page.req;
    if let Some(id) = req
        .form_value("form")
        .strip_prefix("delete")
        .and_then(|id| id.parse().ok())
    {
        if !is_own(req, &req.site.db.get(id).await?) {
            return Err(Refusal::forbidden("not-yours"));
        }
        page.attempt(
            req.site
                .db
                .erase(id)
                .await
                .map(|()| Answer::redirect(req.local_url())),
        );
    }
    Ok(())
}
