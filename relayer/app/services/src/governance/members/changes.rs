//! Requests to change the list, and the second member's answers.

use std::collections::BTreeMap;

use folkmoot_api::limits::MAX_INVITATIONS;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use serde_json::json;

use super::applying::{Agreement, apply, discard};
use super::checks::{checked, require_reader};
use super::routes::{ListAnswer, ListChanged, ListRequest};
use super::views::lost_names;
use super::wording;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members::{ChangeRow, EntryChange, ListChange, MemberList, note_change};
use crate::base::secret::random_token;
use crate::books::common::second_member::{Endorsements, endorse, require_session, require_voter};

const MAX_WAITING: usize = 100;

/// A waiting request that the caller may see and discard.
pub(super) struct Pending {
    pub(super) id: String,
    author: SeatId,
    /// Without those that no longer fit their entries.
    pub(super) changes: Vec<ListChange>,
    pub(super) may_confirm: bool,
}

fn subject(request: &str) -> String {
    format!("list/{request}")
}

fn requests(waiting: &[ChangeRow]) -> Vec<&[ChangeRow]> {
    waiting
        .chunk_by(|row, next| row.request == next.request)
        .collect()
}

fn still_fitting(cx: Context<'_>, group: &Group, rows: &[ChangeRow]) -> Vec<ListChange> {
    let list = MemberList::of(cx, group);
    // A change never follows its number to a seat, or into another account.
    let fitting = |row: &ChangeRow| {
        let change = checked(cx, group, &list, row.parsed()?).ok()?;
        (change.member.0 == row.number).then_some(change)
    };
    rows.iter().filter_map(fitting).collect()
}

/// Two officers must not be able to silence a member, so she needs nobody's agreement to come back.
fn is_own_return(author: SeatId, changes: &[ListChange]) -> bool {
    matches!(changes, [ListChange { member, change: EntryChange::Restore }] if *member == author)
}

/// Applies the requests that have been agreed, and returns those that the caller may answer.
pub(super) async fn settle(cx: Context<'_>, group: &Group) -> Result<Vec<Pending>, Error> {
    let stored = require_reader(cx, group)?;
    let own = cx.member_of(group)?.seat;
    let mut pending = Vec::new();
    let (waiting, _) = stored.changes();
    for rows in requests(waiting) {
        let first = &rows[0];
        let author = SeatId(first.author);
        let mut endorsements = Endorsements::load(cx, group, &subject(&first.request)).await?;
        endorsements.count_as_first(author);
        let changes = still_fitting(cx, group, rows);
        if changes.is_empty() {
            discard(cx, group, &first.request).await?;
        } else if endorsements.is_agreed() {
            let seconder = endorsements
                .endorsers()
                .into_iter()
                .find(|seat| *seat != author);
            Box::pin(apply(
                cx,
                group,
                first,
                Agreement::Given(seconder),
                &changes,
            ))
            .await?;
        } else {
            let is_keeper = cx.may(group, Operation::DownloadRegister);
            let may_confirm =
                endorsements.may_endorse(cx) && (endorsements.asks(cx, first.at) || author == own);
            if may_confirm || is_keeper || author == own {
                pending.push(Pending {
                    id: first.request.clone(),
                    author,
                    changes,
                    may_confirm,
                });
            }
        }
    }
    Ok(pending)
}

pub async fn waiting(cx: Context<'_>, group: &Group) -> Result<Vec<ListRequest>, Error> {
    let mut all = Vec::new();
    for Pending {
        id,
        author,
        changes,
        may_confirm,
    } in settle(cx, group).await?
    {
        let details = Box::pin(wording::requested(cx, group, &changes)).await?;
        all.push(ListRequest {
            id,
            author,
            changes,
            details,
            may_confirm,
        });
    }
    Ok(all)
}

/// Returns the changes in the order of their numbers.
async fn check_all(
    cx: Context<'_>,
    group: &Group,
    changes: Vec<ListChange>,
) -> Result<Vec<ListChange>, Error> {
    let refuse = |sentence: String| Err(Error::invalid("refused").because(sentence));
    let most = MAX_INVITATIONS as usize;
    if !(1..=most).contains(&changes.len()) {
        return refuse(say!(
            cx.words,
            "fault-row-count",
            least = 1_usize,
            most = most,
            count = changes.len()
        ));
    }
    let list = MemberList::of(cx, group);
    let lost = lost_names(cx, group).await?;
    let mut by_member = BTreeMap::new();
    for change in changes {
        let change = checked(cx, group, &list, change)?;
        let member = change.member;
        // Otherwise two members could turn any expired invitation into a new member, without an admission.
        let is_nameless = list.get(member).is_some_and(|entry| entry.has_lost_name());
        if is_nameless
            && matches!(change.change, EntryChange::Confirm { .. })
            && !lost.contains(&member)
        {
            return Err(Error::missing("no-such-account").because(member));
        }
        if by_member.insert(member, change).is_some() {
            return refuse(say!(
                cx.words,
                "fault-entry-twice",
                name = list.label(cx.words, member)
            ));
        }
    }
    Ok(by_member.into_values().collect())
}

/// Stores changes until a second member has confirmed them. Repeating a request changes nothing.
pub async fn request(
    cx: Context<'_>,
    group: &Group,
    changes: Vec<ListChange>,
) -> Result<ListChanged, Error> {
    cx.require(group, permission_for(cx, group, &changes))?;
    require_session(cx)?;
    cx.require_active(group.address())?;
    let author = cx.member_of(group)?.seat;
    settle(cx, group).await?;
    let changes = Box::pin(check_all(cx, group, changes)).await?;
    let id = random_token();
    let rows: Vec<_> = changes
        .iter()
        .map(|change| ChangeRow {
            request: id.clone(),
            number: change.member.0,
            change: json!(change.change).to_string(),
            author: author.0,
            seconder: 0,
            sequence: 0,
            at: cx.now(),
        })
        .collect();
    if is_own_return(author, &changes) {
        Box::pin(apply(cx, group, &rows[0], Agreement::Unneeded, &changes)).await?;
        return Ok(ListChanged { is_waiting: false });
    }
    if !store_unless_waiting(cx, group, &rows).await? {
        return Ok(ListChanged { is_waiting: true });
    }
    MemberList::load(cx.db, cx.registers, cx.chain, group).await?;
    // A keeper needn't have a vote, but then can't act alone.
    match require_voter(cx, group) {
        Ok(_) => confirm(cx, group, &id).await,
        Err(_) => Ok(ListChanged { is_waiting: true }),
    }
}

/// Whether the caller can ask to end a membership.
pub fn may_end(cx: Context<'_>, group: &Group) -> bool {
    cx.may(group, Operation::EndMembership) || cx.may(group, Operation::DownloadRegister)
}

fn permission_for(cx: Context<'_>, group: &Group, changes: &[ListChange]) -> Operation {
    let [ListChange { member, change }] = changes else {
        return Operation::DownloadRegister;
    };
    let account = MemberList::of(cx, group).account(*member);
    let is_own = cx.member_of(group).is_ok_and(|own| own.seat == account);
    match change {
        // Detaching takes effect only with a removal, which any voter can propose.
        EntryChange::Detach => Operation::ProposeInvitations,
        EntryChange::Restore if is_own => Operation::ReadInvitations,
        EntryChange::End if !cx.may(group, Operation::DownloadRegister) => Operation::EndMembership,
        _ => Operation::DownloadRegister,
    }
}

/// Returns false if the same changes are waiting already.
async fn store_unless_waiting(
    cx: Context<'_>,
    group: &Group,
    rows: &[ChangeRow],
) -> Result<bool, Error> {
    let mut transaction = cx.db.begin_write().await?;
    let db = transaction.connection();
    // This comes first, because it also locks out simultaneous requests.
    note_change(db, group.address()).await?;
    let select = sqlx::query_as(
        "SELECT * FROM member_changes WHERE grp = $1 AND sequence = 0 ORDER BY request, number",
    );
    let waiting: Vec<ChangeRow> = select.bind(group.address()).fetch_all(&mut *db).await?;
    let others = requests(&waiting);
    let is_same = |other: &&[ChangeRow]| {
        let own = rows.iter().map(ChangeRow::parsed);
        own.eq(other.iter().map(ChangeRow::parsed))
    };
    if others.iter().any(is_same) {
        return Ok(false);
    }
    if others.len() >= MAX_WAITING {
        let sentence = say!(cx.words, "fault-corrections-waiting", limit = MAX_WAITING);
        return Err(Error::invalid("refused").because(sentence));
    }
    ChangeRow::insert_all(db, group.address(), rows).await?;
    transaction.commit().await?;
    Ok(true)
}

async fn confirm(cx: Context<'_>, group: &Group, id: &str) -> Result<ListChanged, Error> {
    endorse(cx, group, &subject(id)).await?;
    let pending = settle(cx, group).await?;
    Ok(ListChanged {
        is_waiting: pending.iter().any(|request| request.id == id),
    })
}

pub async fn answer(
    cx: Context<'_>,
    group: &Group,
    answer: ListAnswer,
) -> Result<ListChanged, Error> {
    if !may_end(cx, group) {
        require_voter(cx, group)?;
    }
    require_session(cx)?;
    cx.require_active(group.address())?;
    let pending = settle(cx, group).await?;
    let found = pending.iter().find(|request| request.id == answer.id);
    let request = found.ok_or_else(|| Error::missing("not-waiting"))?;
    if !answer.confirm {
        discard(cx, group, &request.id).await?;
        return Ok(ListChanged { is_waiting: false });
    }
    if !request.may_confirm {
        return Err(Error::forbidden("correction-needs-another"));
    }
    confirm(cx, group, &request.id).await
}
