//! Requests to join, which anybody with a group's link can make. Members turn them into invitations.

use std::collections::HashSet;

use folkmoot_api::msg::Standing;
use folkmoot_journal::Group;

use super::lists::{ProposedList, propose_list};
use super::members::retain_invited;
use super::routes::JoinRequest;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::people::invitee::Invitee;
use crate::base::permissions::Operation;
use crate::base::register::add_texts;
use crate::base::secret::random_token;
use crate::governance::founding::Person;

/// The most requests that wait in one group.
const MAX_WAITING: usize = 500;

/// Returns the group, as the chain has it, whose link for asking to join has this token.
pub async fn group_of_link<'a>(cx: Context<'a>, token: &str) -> Result<&'a Group, Error> {
    cx.registers.refresh(cx.db).await?;
    let profiles = cx.registers.profiles();
    let mut all = profiles.values();
    let found = all.find(|profile| !token.is_empty() && profile.request_token == token);
    let group = found.and_then(|profile| cx.chain.group(&profile.group));
    group.ok_or_else(|| Error::missing("invitation-unknown"))
}

/// Gives the same answer whether or not the address is known, so that asking reveals nobody's membership.
pub async fn ask(cx: Context<'_>, token: &str, name: &str, email: &str) -> Result<(), Error> {
    let group = group_of_link(cx, token).await?;
    cx.require_active(group.address())?;
    if load(cx, group).await?.len() >= MAX_WAITING {
        return Err(Error::new(429, "too-many-join-requests"));
    }
    sqlx::query(
        "INSERT INTO join_requests (grp, id, name, email, at) VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING",
    )
    .bind(group.address())
    .bind(random_token())
    .bind(name)
    .bind(email)
    .bind(cx.now().cast_signed())
    .execute(cx.db.writer())
    .await?;
    Ok(())
}

async fn load(cx: Context<'_>, group: &Group) -> Result<Vec<JoinRequest>, Error> {
    let rows: Vec<(String, String, String, i64)> = sqlx::query_as(
        "SELECT id, name, email, at FROM join_requests WHERE grp = $1 ORDER BY at, email",
    )
    .bind(group.address())
    .fetch_all(cx.db.readers())
    .await?;
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let mut invited: Vec<Invitee> = sqlx::query_as(
        "SELECT * FROM invitees WHERE grp = $1 AND lower(email) IN \
         (SELECT lower(email) FROM join_requests WHERE grp = $1)",
    )
    .bind(group.address())
    .fetch_all(cx.db.readers())
    .await?;
    retain_invited(cx, group, &mut invited);
    let invited = invited.iter().map(|invitee| invitee.email.to_lowercase());
    let invited: HashSet<String> = invited.collect();
    let requests = rows.into_iter().map(|(id, name, email, at)| JoinRequest {
        id,
        name,
        email,
        asked_at: at.cast_unsigned(),
    });
    Ok(Vec::from_iter(requests.filter(|request| {
        !invited.contains(&request.email.to_lowercase())
    })))
}

/// Returns the requests of people who aren't on a list that the group has approved or is voting on, oldest first.
pub async fn waiting(cx: Context<'_>, group: &Group) -> Result<Vec<JoinRequest>, Error> {
    cx.require(group, Operation::ManageJoinRequests)?;
    load(cx, group).await
}

/// Returns a page of the [`waiting`] requests. A cursor stays valid after its request has been handled.
pub async fn page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<JoinRequest>, Error> {
    let mut requests = waiting(cx, group).await?;
    let page = PageRequest::<String>::new(query)?;
    let key = |request: &JoinRequest| format!("{:020}-{}", request.asked_at, request.id);
    requests.sort_by_cached_key(key);
    requests.retain(|request| Some(key(request)) > page.after);
    Ok(page.take(requests, key))
}

async fn chosen(cx: Context<'_>, group: &Group, ids: &[String]) -> Result<Vec<JoinRequest>, Error> {
    let mut requests = waiting(cx, group).await?;
    let ids: HashSet<&String> = ids.iter().collect();
    requests.retain(|request| ids.contains(&request.id));
    Ok(requests)
}

/// Stores a list of the people who made some requests. An ID that isn't waiting is skipped.
pub async fn approve(
    cx: Context<'_>,
    group: &Group,
    ids: &[String],
) -> Result<ProposedList, Error> {
    let person = |request: JoinRequest| Person {
        name: request.name,
        email: request.email,
        standing: Standing::Core,
    };
    let people = chosen(cx, group, ids).await?.into_iter().map(person);
    propose_list(cx, group, people.collect()).await
}

/// Deletes requests. An ID that isn't waiting is skipped.
pub async fn decline(cx: Context<'_>, group: &Group, ids: &[String]) -> Result<(), Error> {
    let requests = chosen(cx, group, ids).await?;
    let mut transaction = cx.db.begin_write().await?;
    for request in &requests {
        sqlx::query("DELETE FROM join_requests WHERE grp = $1 AND id = $2")
            .bind(group.address())
            .bind(&request.id)
            .execute(transaction.connection())
            .await?;
    }
    Ok(transaction.commit().await?)
}

/// Returns the link for asking to join, while it is turned on.
pub fn link(cx: Context<'_>, group: &Group, origin: &str) -> Result<Option<String>, Error> {
    cx.require(group, Operation::ManageJoinRequests)?;
    let token = cx.profile(group).request_token;
    Ok((!token.is_empty()).then(|| format!("{origin}/ask-to-join/{token}")))
}

/// Turns the group's link on or off. A link that is turned on again is a new one.
pub async fn set_link(cx: Context<'_>, group: &Group, is_on: bool) -> Result<(), Error> {
    cx.require(group, Operation::ManageJoinRequests)?;
    let mut transaction = cx.db.begin_write().await?;
    add_texts(transaction.connection(), group.address(), &[], cx.now()).await?;
    sqlx::query(
        "UPDATE registers SET request_token = $1 WHERE grp = $2 AND ($1 = '' OR request_token = '')",
    )
    .bind(if is_on { random_token() } else { String::new() })
    .bind(group.address())
    .execute(transaction.connection())
    .await?;
    transaction.commit().await?;
    Ok(cx.registers.refresh(cx.db).await?)
}
