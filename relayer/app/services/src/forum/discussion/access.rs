//! Decides who may read and write a group's posts.

use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::sharing::{SHARED_MEETINGS, as_overseer, is_shared};
use super::store::Posts;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::group_names::founded_at;
use crate::base::membership::{Membership, has_partners, last_membership};
use crate::base::permissions::Operation;
use crate::base::posts::anchors;
use crate::base::posts::post::{Author, Kind, Post};

/// The thread that holds a group's sharing rounds and drafts.
pub(super) const TOPICS: &str = "topics";
/// The thread that holds a group's polls.
pub(super) const POLLS: &str = "polls";
pub(crate) const LOGO_THREAD: &str = "logo";

/// Checks the caller's permission, and returns the membership through which they take part. The last partners of a
/// closed joint group keep its discussion, for example to arrange their refunds.
pub fn participant<'a>(
    cx: Context<'a>,
    group: &Group,
    operation: Operation,
) -> Result<Membership<'a>, Error> {
    let code = cx.caller.wallet().map_or("signed-out", |_| "not-a-member");
    let after_closing = || last_membership(cx.model, cx.caller.wallet()?, group.address());
    let found = cx.membership_in(group).ok().or_else(after_closing);
    let member = found.ok_or_else(|| Error::forbidden(code))?;
    cx.require(group, operation)?;
    Ok(member)
}

/// Like [`participant`], for one thread. If the thread is shared with an oversight group, its members may do there
/// what they may do in their own group.
pub fn participant_in<'a>(
    cx: Context<'a>,
    group: &Group,
    thread: &str,
    operation: Operation,
) -> Result<Membership<'a>, Error> {
    participant(cx, group, operation).or_else(|refusal| {
        let outsider = cx
            .caller
            .wallet()
            .filter(|_| cx.membership_in(group).is_err());
        let guest = outsider.and_then(|wallet| as_overseer(cx.model, wallet, group, thread));
        let guest = guest.ok_or(refusal)?;
        cx.require_covered(group.address())?;
        cx.require(group, Operation::JoinSharedDiscussion)?;
        cx.require(guest.home, operation)?;
        Ok(guest)
    })
}

/// Like [`participant`], but admits the members of every oversight group. Check that they may read the post, too.
pub fn attendee<'a>(
    cx: Context<'a>,
    group: &Group,
    operation: Operation,
) -> Result<Membership<'a>, Error> {
    participant_in(cx, group, SHARED_MEETINGS, operation)
}

pub(super) fn may_read_thread(cx: Context<'_>, group: &Group, thread: &str) -> bool {
    participant_in(cx, group, thread, Operation::ReadDiscussion).is_ok()
}

/// Identifies the caller in a group's discussion. A member of several partners always takes part through the same one.
pub fn author_in(cx: Context<'_>, group: &Group) -> Result<Author, Error> {
    Ok(Author::of(&participant(
        cx,
        group,
        Operation::ReadDiscussion,
    )?))
}

/// Whether a caller who belongs to a group may read one of its posts. Partners and oversight groups never read what
/// was written only for the group's own members. A federation's co-ops are its own members, with or without a delegate.
pub fn is_readable(cx: Context<'_>, group: &Group, post: &Post) -> bool {
    let is_member_coop = || group.is_federation() && cx.membership_in(group).is_ok();
    is_current(cx, group, post)
        && (post.joint_since != 0 || is_member_coop() || cx.member_of(group).is_ok())
}

/// Whether the chain still has a post's subject and author.
pub fn is_current(cx: Context<'_>, group: &Group, post: &Post) -> bool {
    let home = cx.chain.group(&post.home);
    post.belongs_to(group)
        && home.is_none_or(|home| anchors::is_same_seat(home, SeatId(post.seat), post.seat_since))
}

/// Returns the posts of a thread that the caller may read, oldest first.
pub async fn read_thread(cx: Context<'_>, group: &Group, thread: &str) -> Result<Vec<Post>, Error> {
    participant_in(cx, group, thread, Operation::ReadDiscussion)?;
    let mut posts = Posts(cx.db).thread(group, thread).await?;
    posts.retain(|post| is_readable(cx, group, post));
    Ok(posts)
}

/// Like [`read_thread`], for the topics and the polls. A member's notices need both, and share the statement.
pub(super) async fn read_topics_and_polls(
    cx: Context<'_>,
    group: &Group,
) -> Result<(Vec<Post>, Vec<Post>), Error> {
    participant(cx, group, Operation::ReadDiscussion)?;
    let (mut topics, mut polls) = Posts(cx.db).two_threads(group, [TOPICS, POLLS]).await?;
    topics.retain(|post| is_readable(cx, group, post));
    polls.retain(|post| is_readable(cx, group, post));
    Ok((topics, polls))
}

pub(crate) async fn read_post(cx: Context<'_>, group: &Group, id: i64) -> Result<Post, Error> {
    attendee(cx, group, Operation::ReadDiscussion)?;
    let post = Posts(cx.db).get(id).await?;
    if !is_readable(cx, group, &post) || !may_read_thread(cx, group, &post.thread) {
        return Err(Error::missing("no-such-path"));
    }
    Ok(post)
}

/// Whether the caller's wallet wrote the post, or belongs to the same person as the wallet that did. A member who
/// takes over a seat doesn't own its earlier posts.
pub fn is_own(cx: Context<'_>, post: &Post) -> bool {
    let Some(wallet) = cx.caller.wallet() else {
        return false;
    };
    let home = if post.home.is_empty() {
        &post.group
    } else {
        &post.home
    };
    let home = cx.model.group(home);
    let seat = home.and_then(|home| home.state.seats.of(&post.wallet));
    let is_same_person = seat.is_some_and(|seat| {
        matches!(seat.holder, Holder::Keys { signatures: 1, .. })
            && seat.holder.keys().contains(&wallet)
    });
    wallet == post.wallet || is_same_person
}

pub(crate) fn require_own(cx: Context<'_>, post: &Post) -> Result<(), Error> {
    if !is_own(cx, post) {
        return Err(Error::forbidden("not-yours"));
    }
    Ok(())
}

fn operation_of(thread: &str, kind: Kind) -> Operation {
    match kind {
        Kind::File if thread == LOGO_THREAD => Operation::ChangeLogo,
        Kind::Round | Kind::Draft | Kind::Share | Kind::Comment | Kind::File => Operation::Comment,
        Kind::Poll => Operation::AskOrAnswerPoll,
        Kind::Meeting => Operation::CallMeeting,
    }
}

/// Stores a post by the caller, and returns its ID. The text must have been checked.
pub(crate) async fn add_post(
    cx: Context<'_>,
    group: &Group,
    thread: &str,
    kind: Kind,
    text: String,
    details: String,
) -> Result<i64, Error> {
    let post = new_post(cx, group, thread, kind, text, details)?;
    Posts(cx.db).add(&post).await
}

/// Builds a post by the caller, without storing it.
pub(crate) fn new_post(
    cx: Context<'_>,
    group: &Group,
    thread: &str,
    kind: Kind,
    text: String,
    details: String,
) -> Result<Post, Error> {
    if group.remote().is_some() && kind == Kind::Draft {
        return Err(Error::conflict("on-other-site"));
    }
    let operation = operation_of(thread, kind);
    let member = match kind {
        // The caller has read the meeting, or is calling one.
        Kind::Meeting => attendee(cx, group, operation)?,
        _ => participant_in(cx, group, thread, operation)?,
    };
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
            joint_since: if has_partners(group)
                || group.is_federation()
                || !member.is_direct()
                || is_shared(group, thread)
            {
                founded_at(group).cast_signed()
            } else {
                0
            },
        }
    }
}
