//! A member's name and email address on lists of invitations, in requests to join and on founder links.

use std::collections::HashSet;

use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use sqlx::AnyConnection;

use super::subject::Subject;
use super::texts;
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::people::invitee::{Invitee, raise_version};
use crate::base::register::Reference;
use crate::base::register::members::{MemberList, Status};
use crate::governance::founding::FOUNDER_LIST;

/// Returns the member's unused rows on other lists, such as a list that was corrected and sent again.
///
/// The correction may have been in the name or in the address, so either identifies the member. But a household can
/// share an address, and two people a name. A row that can still admit somebody must therefore have both.
/// `own_list` is the list through which the member joined, if any.
pub(super) async fn unused_invitations(
    cx: Context<'_>,
    subject: Subject<'_>,
    names: &[String],
    email: &str,
    own_list: &str,
) -> sqlx::Result<Vec<Invitee>> {
    let mut rows: Vec<Invitee> = sqlx::query_as(
        "SELECT * FROM invitees WHERE grp = $1 AND email != '' AND lower(email) = lower($2)",
    )
    .bind(subject.address())
    .bind(email)
    .fetch_all(cx.db.readers())
    .await?;
    let mut namesakes = HashSet::new();
    for name in names {
        for row in named(cx.db, subject, name).await? {
            namesakes.insert(row.name.clone());
            rows.push(row);
        }
    }
    let pending = pending_lists(cx.db, subject, own_list).await?;
    let list = MemberList::of(cx, subject.group);
    rows.retain(
        |row| match state(subject.group, &list, row, &pending, cx.now()) {
            State::Used => false,
            State::Open => namesakes.contains(&row.name) && row.email.eq_ignore_ascii_case(email),
            State::Void => true,
        },
    );
    Ok(rows)
}

/// Returns the lists that may still be signed. An unsubmitted list that came before the member's own list counts as
/// replaced by it.
async fn pending_lists(
    db: &Database,
    subject: Subject<'_>,
    own_list: &str,
) -> sqlx::Result<Vec<String>> {
    sqlx::query_scalar(
        "SELECT hash FROM private_texts WHERE grp = $1 AND kind = 'record' AND hidden = 1 \
         AND (keep_until = 0 AND author != '' OR at > coalesce((SELECT at FROM private_texts WHERE grp = $1 AND hash = $2), 0))",
    )
    .bind(subject.address())
    .bind(own_list)
    .fetch_all(db.readers())
    .await
}

async fn named(db: &Database, subject: Subject<'_>, name: &str) -> sqlx::Result<Vec<Invitee>> {
    sqlx::query_as(
        "SELECT * FROM invitees WHERE grp = $1 AND (lower(name) = lower($2) OR name IN \
         (SELECT 'private:' || hash FROM private_texts WHERE grp = $1 AND kind = 'name' AND lower(body) = lower($2)))",
    )
    .bind(subject.address())
    .bind(name)
    .fetch_all(db.readers())
    .await
}

enum State {
    /// Somebody has joined with the invitation, or may have, or it is a listed member's.
    Used,
    /// The list awaits a signature or a vote, or its invitations are valid.
    Open,
    /// The list was replaced or rejected, or has expired.
    Void,
}

fn state(
    group: &Group,
    list: &MemberList<'_>,
    row: &Invitee,
    pending: &[String],
    now: u64,
) -> State {
    let mut batches: Vec<_> = group.batches().iter().collect();
    batches.retain(|batch| batch.spec.list.to_hex() == row.list);
    // Without the group's whole history, a claim may be unknown.
    let is_uncertain = group.history.missing_to.is_some() && !batches.is_empty();
    let is_claimed =
        (batches.iter()).any(|batch| group.claimed_by(batch.batch, row.place).is_some());
    let entry = batches
        .first()
        .and_then(|batch| list.at_place(batch.batch, row.place));
    let is_listed = entry.is_some_and(|entry| !entry.periods.is_empty());
    if row.list == FOUNDER_LIST || is_claimed || is_uncertain || is_listed {
        return State::Used;
    }
    let mut proposed = group
        .unfinished()
        .flat_map(|proposal| &proposal.content.actions);
    let is_proposed = proposed
        .any(|action| matches!(action, Action::Invite(spec) if spec.list.to_hex() == row.list));
    let is_unconfirmed = entry.is_some_and(|entry| entry.status == Status::Unconfirmed);
    let is_pending = is_proposed || is_unconfirmed || pending.contains(&row.list);
    if is_pending || batches.iter().any(|batch| group.is_open(batch, now)) {
        State::Open
    } else {
        State::Void
    }
}

/// Returns the names in the requests to join that came from an address.
pub(super) async fn join_requests(
    db: &Database,
    subject: Subject<'_>,
    email: &str,
) -> sqlx::Result<Vec<String>> {
    sqlx::query_scalar("SELECT name FROM join_requests WHERE grp = $1 AND lower(email) = lower($2)")
        .bind(subject.address())
        .bind(email)
        .fetch_all(db.readers())
        .await
}

/// Returns the host's labels of the links with which the member created the group.
pub(super) async fn founder_links(
    db: &Database,
    subject: Subject<'_>,
) -> sqlx::Result<Vec<String>> {
    if !is_founder(subject) {
        return Ok(Vec::new());
    }
    sqlx::query_scalar("SELECT label FROM founder_links WHERE grp = $1 AND label != ''")
        .bind(subject.address())
        .fetch_all(db.readers())
        .await
}

/// The founder has the first seat, whichever keys they use now.
fn is_founder(subject: Subject<'_>) -> bool {
    subject.number() == 1 && subject.succession.is_none()
}

/// Each row stays, without its name and address, because its place is part of a list that the chain refers to.
pub(super) async fn erase(
    db: &mut AnyConnection,
    subject: Subject<'_>,
    invitations: &[Invitee],
    email: &str,
) -> sqlx::Result<()> {
    let group = subject.address();
    for invitation in invitations {
        sqlx::query("UPDATE invitees SET email = '' WHERE grp = $1 AND list = $2 AND place = $3")
            .bind(group)
            .bind(&invitation.list)
            .bind(i64::from(invitation.place))
            .execute(&mut *db)
            .await?;
        raise_version(db, group, &invitation.list).await?;
        if let Some(name) = Reference::parse(&invitation.name) {
            texts::delete(db, group, &name.hex()).await?;
        }
    }
    sqlx::query("DELETE FROM join_requests WHERE grp = $1 AND lower(email) = lower($2)")
        .bind(group)
        .bind(email)
        .execute(&mut *db)
        .await?;
    if is_founder(subject) {
        let erase = sqlx::query("UPDATE founder_links SET label = '' WHERE grp = $1");
        erase.bind(group).execute(db).await?;
    }
    Ok(())
}
