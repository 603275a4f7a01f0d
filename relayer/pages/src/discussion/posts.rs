//! Creates posts, and decides who may write and who owns them.

use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::anchors;
use super::store::{Kind, Post};
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::signing::require_sign_in;
use crate::ui::Page;

/// Returns the signed-in member's seat. Without a session, it adds the sign-in form and returns `None`.
pub(super) async fn require_seat(
    page: &mut Page<'_>,
    group: &Group,
) -> Result<Option<SeatId>, Refusal> {
    let seat = |wallet| {
        group
            .state
            .seats
            .of(wallet)
            .map(|seat| seat.seat)
            .ok_or_else(|| Refusal::forbidden("not-a-member"))
    };
    page.lead = Some(page.req.t("talk-is-private"));
    require_sign_in(page).await.map(seat).transpose()
}

/// Builds a post by the signed-in member.
pub(super) fn new_post(
    req: &RequestContext,
    group: &Group,
    thread: &str,
    kind: Kind,
    text: String,
    details: String,
) -> Result<Post, Refusal> {
    let wallet = req
        .signed_in()
        .ok_or_else(|| Refusal::forbidden("signed-out"))?;
    let seat = group
        .state
        .seats
        .of(wallet)
        .ok_or_else(|| Refusal::forbidden("not-a-member"))?;
    Ok(Post {
        id: 0,
        group: group.address().to_owned(),
        thread: thread.to_owned(),
        seat: seat.seat.0,
        wallet: wallet.to_owned(),
        at: req.clock(),
        text,
        details,
        kind,
        seat_since: anchors::seat_since(group, seat.seat),
        opening: anchors::opening(group, thread),
    })
}

pub(super) async fn add_post(
    req: &RequestContext,
    group: &Group,
    thread: &str,
    kind: Kind,
    text: String,
    details: String,
) -> Result<i64, Refusal> {
    let post = new_post(req, group, thread, kind, text, details)?;
    req.site.db.add(&post).await
}

/// Whether the signed-in wallet wrote the post, or belongs to the same person as the wallet that did. A member who
/// takes over a seat doesn't own its earlier posts.
pub(super) fn is_own(req: &RequestContext, post: &Post) -> bool {
    let holder = req
        .model
        .group(&post.group)
        .and_then(|group| group.state.seats.of(&post.wallet))
        .map(|seat| &seat.holder);
    let of_one_person = holder
        .filter(|holder| matches!(holder, Holder::Keys { signatures: 1, .. }))
        .map(Holder::keys);
    req.signed_in()
        .is_some_and(|own| own == post.wallet || of_one_person.unwrap_or_default().contains(&own))
}
