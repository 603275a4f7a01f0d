//! Asks the visitor of a discussion's page to sign in.

use folkmoot_journal::Group;
use folkmoot_services::discussion::{Author, author_in, participant_in};
use folkmoot_services::permissions::Operation;

use crate::error::Refusal;
use crate::signing::require_sign_in;
use crate::ui::Page;

/// Identifies the signed-in member. Without a session, it adds the sign-in form and returns `None`.
pub(crate) async fn require_author(
    page: &mut Page<'_>,
    group: &Group,
) -> Result<Option<Author>, Refusal> {
    page.lead = Some(page.req.t("comments-are-private"));
    match require_sign_in(page).await {
        Some(_) => Ok(Some(author_in(page.req.services(), group)?)),
        None => Ok(None),
    }
}

/// Like [`require_author`], for a thread that an oversight group may share.
pub(crate) async fn require_author_in(
    page: &mut Page<'_>,
    group: &Group,
    thread: &str,
) -> Result<Option<Author>, Refusal> {
    page.lead = Some(page.req.t("comments-are-private"));
    if require_sign_in(page).await.is_none() {
        return Ok(None);
    }
    let member = participant_in(
        page.req.services(),
        group,
        thread,
        Operation::ReadDiscussion,
    )?;
    Ok(Some(Author::of(&member)))
}
