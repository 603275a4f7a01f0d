//! Asks the visitor of a discussion's page to sign in.

use folkmoot_journal::Group;
use folkmoot_services::discussion::{Author, author_in};

use crate::error::Refusal;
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
