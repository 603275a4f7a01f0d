//! Decides who may read and write a group's posts.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::anchors;
use super::post::{Author, Kind, Post};
use super::store::Posts;
use crate::context::Context;
use crate::error::Error;
use crate::group_names::founded_at;
use crate::membership::{Membership, has_partners, last_membership};

/// The last partners of a closed joint group keep its discussion, for example to arrange their refunds.
fn member<'a>(cx: Context<'a>, group: &Group) -> Result<Membership<'a>, Error> {
    let code = cx.caller.wallet().map_or("signed-out", |_| "not-a-member");
    let after_closing = || last_membership(cx.model, cx.caller.wallet()?, group.address());
    let found = cx.membership_in(group).ok().or_else(after_closing);
    found.ok_or_else(|| Error::forbidden(code))
}

/// Identifies the caller in a group's discussion. A member of several partners always takes part through the same one.
pub fn author_in(cx: Context<'_>, group: &Group) -> Result<Author, Error> {
    Ok(Author::of(&member(cx, group)?))
}

/// Whether a caller who belongs to a group may read one of its posts. Partners never read what was written before the
/// group had any.
pub fn is_readable(cx: Context<'_>, group: &Group, post: &Post) -> bool {
    let home = cx.chain.group(&post.home);
    post.belongs_to(group)
        && home.is_none_or(|home| anchors::is_same_seat(home, SeatId(post.seat), post.seat_since))
        && (post.joint_since != 0 || cx.member_of(group).is_ok())
}

/// Returns the posts of a thread that the caller may read, oldest first.
pub async fn read_thread(cx: Context<'_>, group: &Group, thread: &str) -> Result<Vec<Post>, Error> {
    member(cx, group)?;
    let mut posts = Posts(cx.db).thread(group, thread).await?;
    posts.retain(|post| is_readable(cx, group, post));
    Ok(posts)
}

pub async fn read_post(cx: Context<'_>, group: &Group, id: i64) -> Result<Post, Error> {
    member(cx, group)?;
    let post = Posts(cx.db).get(id).await?;
    match is_readable(cx, group, &post) {
        true => Ok(post),
        false => Err(Error::missing("no-such-path")),
    }
}

/// Builds a post by the caller, without storing it.
pub fn new_post(
    cx: Context<'_>,
    group: &Group,
    thread: &str,
    kind: Kind,
    text: String,
    details: String,
) -> Result<Post, Error> {
    let member = member(cx, group)?;
    Ok(Post {
        text,
        details,
        ..Post::blank(&member, cx.wallet()?, thread, kind, cx.clock)
    })
}

impl Post {
    /// Builds a post without content, in the group that a membership leads to.
    pub fn blank(member: &Membership<'_>, wallet: &str, thread: &str, kind: Kind, at: u64) -> Self {
        let group = member.group();
        let Author { home, seat } = Author::of(member);
        Self {
            id: 0,
            group: group.address().to_owned(),
            thread: thread.to_owned(),
            seat: seat.0,
            wallet: wallet.to_owned(),
            at,
            text: String::new(),
            details: String::new(),
            kind,
            seat_since: anchors::seat_since(member.home, seat),
            opening: anchors::opening(group, thread),
            home,
            joint_since: match has_partners(group) || !member.is_direct() {
                true => founded_at(group).cast_signed(),
                false => 0,
            },
        }
    }
}
