//! Creates posts, and decides who may write and who owns them.

use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_services::discussion::{Author, Kind, Post, author_in, new_post};

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::signing::require_sign_in;
use crate::ui::Page;

/// Identifies the signed-in member. Without a session, it adds the sign-in form and returns `None`.
pub(super) async fn require_author(
    page: &mut Page<'_>,
    group: &Group,
) -> Result<Option<Author>, Refusal> {
    page.lead = Some(page.req.t("talk-is-private"));
    match require_sign_in(page).await {
        Some(_) => Ok(Some(author_in(page.req.services(), group)?)),
        None => Ok(None),
    }
}

pub(super) async fn add_post(
    req: &RequestContext,
    group: &Group,
    thread: &str,
    kind: Kind,
    text: String,
    details: String,
) -> Result<i64, Refusal> {
    let post = new_post(req.services(), group, thread, kind, text, details)?;
    Ok(req.site.db.posts().add(&post).await?)
}

/// Whether the signed-in wallet wrote the post, or belongs to the same person as the wallet that did. A member who
/// takes over a seat doesn't own its earlier posts.
pub(super) fn is_own(req: &RequestContext, post: &Post) -> bool {
    let home = if post.home.is_empty() {
        &post.group
    } else {
        &post.home
    };
    let holder = req
        .model
        .group(home)
        .and_then(|group| group.state.seats.of(&post.wallet))
        .map(|seat| &seat.holder);
    let of_one_person = holder
        .filter(|holder| matches!(holder, Holder::Keys { signatures: 1, .. }))
        .map(Holder::keys);
    req.signed_in()
        .is_some_and(|own| own == post.wallet || of_one_person.unwrap_or_default().contains(&own))
}
