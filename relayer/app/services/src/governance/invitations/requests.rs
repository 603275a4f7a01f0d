//! Requests to join, which anybody with a group's link can make. Members turn them into invitations.

use std::cell::LazyCell;
use std::collections::{HashMap, HashSet};

use folkmoot_api::msg::Standing;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::continuing::{Invitable, name_key};
use super::lists::{ProposedList, invite_members, person_of, propose_list_of};
use super::members::retain_invited;
use super::routes::JoinRequest;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::people::invitee::Invitee;
use crate::base::permissions::Operation;
use crate::base::register::add_texts;
use crate::base::register::members::{
    ListKind, MemberList, ask_to_sign_in, forget_sign_in_requests,
};
use crate::base::secret::random_token;
use crate::governance::founding::Person;

/// The most requests that wait in one group.
const MAX_WAITING: usize = 500;
/// Starts the ID of a member's request to sign in. Her entry's number follows.
const MEMBER_PREFIX: &str = "member-";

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
    let list = MemberList::load(cx.db, cx.registers, cx.chain, group).await?;
    let earlier = load(cx, group).await?.len();
    if earlier >= MAX_WAITING {
        return Err(Error::new(429, "too-many-join-requests"));
    }
    let key = name_key(name);
    let member = list
        .without_seats()
        .find(|entry| entry.email.eq_ignore_ascii_case(email) && name_key(entry.name) == key);
    if let Some(member) = member {
        return Ok(ask_to_sign_in(cx.db, group.address(), member.number, cx.now()).await?);
    }
    // Requests of one block have the same time, so the ID keeps their order.
    let id = format!("{earlier:03}{}", random_token());
    sqlx::query(
        "INSERT INTO join_requests (grp, id, name, email, at) VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING",
    )
    .bind(group.address())
    .bind(id)
    .bind(name)
    .bind(email)
    .bind(cx.now().cast_signed())
    .execute(cx.db.writer())
    .await?;
    Ok(())
}

async fn load(cx: Context<'_>, group: &Group) -> Result<Vec<JoinRequest>, Error> {
    let rows: Vec<(String, String, String, i64)> =
        sqlx::query_as("SELECT id, name, email, at FROM join_requests WHERE grp = $1")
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
    let list = MemberList::of(cx, group);
    let register = cx.registers.load(cx.db, group.address()).await?;
    let mut names_at: HashMap<String, Vec<String>> = HashMap::new();
    for invitee in &invited {
        let names = names_at.entry(invitee.email.to_lowercase()).or_default();
        names.push(name_key(register.name(&invitee.name)));
    }
    let mut requests = Vec::new();
    for (id, name, email, at) in rows {
        let key = name_key(&name);
        let sharing = names_at.get(&email.to_lowercase());
        let namesakes = list.named(&name);
        let is_listed = namesakes
            .iter()
            .any(|entry| entry.email.eq_ignore_ascii_case(&email));
        if is_listed || sharing.is_some_and(|names| names.contains(&key)) {
            continue;
        }
        let note = match namesakes.first() {
            Some(member) => Some(say!(
                cx.words,
                "request-from-namesake",
                name = cx.words.foreign(member.name)
            )),
            None => sharing.map(|_| say!(cx.words, "review-address-known")),
        };
        requests.push(JoinRequest {
            id,
            name,
            email,
            asked_at: at.cast_unsigned(),
            note,
        });
    }
    Ok(requests)
}

/// Returns the requests of the members who need a place with which to sign in.
fn from_members(cx: Context<'_>, group: &Group) -> Vec<JoinRequest> {
    let list = MemberList::of(cx, group);
    let invitable = LazyCell::new(|| Invitable::new(cx, group));
    let is_keeper = cx.may(group, Operation::DownloadRegister);
    let asking = list.asking().filter(|(entry, _)| invitable.includes(entry));
    let requests = asking.map(|(entry, asked_at)| JoinRequest {
        id: format!("{MEMBER_PREFIX}{}", entry.number),
        name: entry.name.to_owned(),
        email: if is_keeper { entry.email } else { "" }.to_owned(),
        asked_at,
        note: Some(say!(cx.words, "request-from-member")),
    });
    requests.collect()
}

impl JoinRequest {
    /// Whether admitting the person could give a member a second entry.
    pub fn is_doubtful(&self) -> bool {
        self.note.is_some() && member_in(self).is_none()
    }
}

fn member_in(request: &JoinRequest) -> Option<SeatId> {
    request.id.strip_prefix(MEMBER_PREFIX)?.parse().ok()
}

/// Also the cursor of a page. It appears in URLs, so it has no name or email address.
fn sort_key(request: &JoinRequest) -> String {
    format!("{:020}-{}", request.asked_at, request.id)
}

/// Returns the requests of people who aren't on a list that the group has approved or is voting on, oldest first.
pub async fn waiting(cx: Context<'_>, group: &Group) -> Result<Vec<JoinRequest>, Error> {
    cx.require(group, Operation::ManageJoinRequests)?;
    let mut requests = load(cx, group).await?;
    requests.extend(from_members(cx, group));
    requests.sort_by_cached_key(sort_key);
    Ok(requests)
}

/// Returns a page of the [`waiting`] requests. A cursor stays valid after its request has been handled.
pub async fn page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<JoinRequest>, Error> {
    let mut requests = waiting(cx, group).await?;
    let page = PageRequest::<String>::new(query)?;
    requests.retain(|request| Some(sort_key(request)) > page.after);
    Ok(page.take(requests, sort_key))
}

async fn chosen(cx: Context<'_>, group: &Group, ids: &[String]) -> Result<Vec<JoinRequest>, Error> {
    let mut requests = waiting(cx, group).await?;
    let ids: HashSet<&String> = ids.iter().collect();
    requests.retain(|request| ids.contains(&request.id));
    Ok(requests)
}

/// Stores a list of the people who made some requests. Its approval makes them members. An ID that isn't waiting is skipped.
pub async fn approve(
    cx: Context<'_>,
    group: &Group,
    ids: &[String],
) -> Result<ProposedList, Error> {
    let requests = chosen(cx, group, ids).await?;
    if let Some(members) = requests.iter().map(member_in).collect::<Option<Vec<_>>>() {
        return invite_members(cx, group, &members).await;
    }
    let list = MemberList::of(cx, group);
    let person =
        |request: JoinRequest| match member_in(&request).and_then(|number| list.get(number)) {
            Some(entry) => person_of(&entry),
            None => Person {
                name: request.name,
                email: request.email,
                standing: Standing::Core,
            },
        };
    let people = requests.into_iter().map(person).collect();
    propose_list_of(cx, group, people, ListKind::Members, Vec::new()).await
}

/// Deletes requests. An ID that isn't waiting is skipped.
pub async fn decline(cx: Context<'_>, group: &Group, ids: &[String]) -> Result<(), Error> {
    let requests = chosen(cx, group, ids).await?;
    let members: Vec<_> = requests.iter().filter_map(member_in).collect();
    forget_sign_in_requests(cx.db, group.address(), &members).await?;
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
