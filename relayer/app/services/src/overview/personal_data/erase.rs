//! Erases the caller's data in one group.

use folkmoot_journal::Group;

use super::commons::Commons;
use super::routes::Erased;
use super::subject::Subject;
use super::{books, contact, notifications, posts, texts, tokens};
use crate::base::api_tokens;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members::MemberList;
use crate::base::register::{Reference, TextKind, Withdrawal, add_texts, unsigned};
use crate::forum::discussion::documents;
use crate::governance::members::erase_entry;

/// Erases the data of all the caller's memberships of a group, including those that have ended. After an error it is
/// safe to call again.
///
/// `browser` identifies the caller's browser, for the forms that it posted while signed out.
pub async fn erase(
    cx: Context<'_>,
    group: &str,
    browser: Option<&str>,
    commons: Option<&dyn Commons>,
) -> Result<Erased, Error> {
    let group = find_group(cx, group)?;
    let subjects = Subject::all_in(group, cx.wallet()?);
    // The email address is how a member hears of a recovery, so whoever has their phone mustn't remove it.
    if subjects.iter().copied().any(is_being_recovered) && cx.may(group, Operation::EraseOwnData) {
        return Err(Error::conflict("erase-during-recovery"));
    }
    require_eraser(cx, group, &subjects)?;
    let mut member_numbers = Vec::new();
    for subject in subjects {
        if let Some(commons) = commons {
            commons.erase(subject.address(), subject.seat.seat).await?;
        }
        erase_membership(cx, subject, browser).await?;
        member_numbers.push(subject.seat.seat.0);
    }
    Ok(Erased { member_numbers })
}

/// Deletes what the caller has prepared in a group and not submitted, to free their quota. Their signing requests go
/// too, so that nothing is signed without its texts.
pub async fn discard_unsigned(cx: Context<'_>, group: &str) -> Result<(), Error> {
    let group = find_group(cx, group)?;
    let subjects = Subject::all_in(group, cx.wallet()?);
    require_eraser(cx, group, &subjects)?;
    for subject in subjects {
        let requests = tokens::own_requests(cx.db, subject).await?;
        let mut transaction = cx.db.begin_write().await?;
        let db = transaction.connection();
        tokens::erase(db, &requests).await?;
        unsigned::discard(db, subject.address(), subject.seat.seat, subject.since()).await?;
        transaction.commit().await?;
    }
    Ok(())
}

/// A former member may not read the group.
fn find_group<'a>(cx: Context<'a>, address: &str) -> Result<&'a Group, Error> {
    cx.chain
        .group(address)
        .map_or_else(|| cx.group(address), Ok)
}

fn require_eraser(cx: Context<'_>, group: &Group, subjects: &[Subject<'_>]) -> Result<(), Error> {
    // A former member who now belongs through a partner has that role in the table.
    if subjects
        .last()
        .is_some_and(|last| last.seat.left_at.is_some())
    {
        Ok(())
    } else {
        cx.require(group, Operation::EraseOwnData)
    }
}

fn is_being_recovered(subject: Subject<'_>) -> bool {
    let keys = subject.group.state.seats.keys(subject.seat.seat);
    keys.is_some_and(|keys| {
        keys.recovery.is_some() || !keys.approvals.is_empty() || !keys.handovers.is_empty()
    })
}

async fn erase_membership(
    cx: Context<'_>,
    subject: Subject<'_>,
    browser: Option<&str>,
) -> Result<(), Error> {
    let list = MemberList::load(cx.db, cx.registers, cx.chain, subject.group).await?;
    let invitation = subject.invitation(cx.db, &list).await?;
    let invited_as = invitation.as_ref().map_or("", |row| &row.name);
    let email = invitation.as_ref().map_or("", |row| &row.email).to_owned();
    let own_texts = texts::find(cx, subject, invited_as).await?;
    let mut names = names(subject, &own_texts);
    let own_list = invitation.as_ref().map_or("", |row| &row.list);
    let mut invitations =
        contact::unused_invitations(cx, subject, &names, &email, own_list).await?;
    for unused in &invitations {
        names.push(texts::resolve(cx.db, subject, &unused.name, TextKind::Name).await?);
    }
    invitations.extend(invitation);
    let own_tokens = tokens::to_erase(cx.db, subject, &names, &email, browser).await?;
    let mut own_posts = posts::posts(cx.db, subject).await?;
    own_posts.retain(|post| !documents::is_group_record(cx, post));
    let mut withdrawals = Vec::new();
    for post in &own_posts {
        withdrawals.extend(Withdrawal::of(cx, post).await?);
    }
    let answers = posts::answers_to_erase(cx, subject).await?;

    let mut transaction = cx.db.begin_write().await?;
    let db = transaction.connection();
    texts::erase(db, &own_texts).await?;
    unsigned::erase_member(db, subject.address(), subject.seat.seat, subject.since()).await?;
    contact::erase(db, subject, &invitations, &email).await?;
    tokens::erase(db, &own_tokens).await?;
    for wallet in subject.own_keys(cx.wallet()?) {
        api_tokens::erase(db, wallet, subject.address()).await?;
    }
    for answer in &answers {
        posts::erase_answer(db, answer).await?;
    }
    for post in &own_posts {
        posts::erase_post(db, post).await?;
    }
    // These are only hidden, because the relayer may have accepted an order for one that the chain doesn't have yet.
    for withdrawal in &withdrawals {
        withdrawal.hide(db).await?;
    }
    notifications::erase(db, subject).await?;
    books::erase(db, subject).await?;
    if let Some(entry) = subject.entry(&list) {
        erase_entry(db, subject.group, &list, &entry, cx.now()).await?;
    }
    // Raises the register's version, so that cached copies are dropped.
    add_texts(db, subject.address(), &[], cx.now()).await?;
    Ok(transaction.commit().await?)
}

/// Returns all the member's names as people write them.
fn names(subject: Subject<'_>, own_texts: &[texts::OwnText]) -> Vec<String> {
    let private = own_texts.iter().filter(|text| text.is_name());
    let mut names: Vec<_> = private.map(|text| text.body.clone()).collect();
    if Reference::parse(&subject.seat.name).is_none() {
        names.push(subject.seat.name.clone());
    }
    names
}
