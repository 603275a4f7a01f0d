//! Stores a list of people, and returns the message that approves it or proposes to.

use std::collections::{BTreeMap, HashSet};

use folkmoot_api::action::Action;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::continuing::{Invitable, Namesakes};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::people::invitee::Invitee;
use crate::base::permissions::{Office, Operation, register_passes_to_inviter};
use crate::base::query::simplified;
use crate::base::register::Reference;
use crate::base::register::members::{Entry, ListKind, ListRecord, ListedFigures, MemberList};
use crate::base::secret::random_token;
use crate::books::accounts::{AccountAmount, Fund};
use crate::books::opening::check_part;
use crate::governance::founding::{ListTerms, NewList, Person, SHUFFLED_SALT_PREFIX, check_length};

pub struct ProposedList {
    pub spec: BatchSpec,
    /// A membership officer's approval, or anybody else's proposal.
    pub message: ExecuteMsg,
}

/// Whether the caller can approve a list without a vote.
pub fn is_membership_officer(cx: Context<'_>, group: &Group) -> bool {
    let officers = group.membership_officers(cx.now());
    cx.member_of(group)
        .is_ok_and(|own| officers.contains(&own.seat))
}

/// Like [`propose_list_of`], for people who are only invited.
pub async fn propose_list(
    cx: Context<'_>,
    group: &Group,
    people: Vec<Person>,
) -> Result<ProposedList, Error> {
    propose_list_of(cx, group, people, ListKind::Invited, Vec::new()).await
}

/// Stores a list whose inviter is the caller. It expires unless they sign the message. A person with the name and the
/// address of an entry without a seat continues that entry, and her figures are left out.
pub async fn propose_list_of(
    cx: Context<'_>,
    group: &Group,
    people: Vec<Person>,
    kind: ListKind,
    mut figures: Vec<ListedFigures>,
) -> Result<ProposedList, Error> {
    cx.require(group, Operation::ProposeInvitations)?;
    let list = MemberList::of(cx, group);
    let namesakes = Namesakes::of(&list);
    let invitable = Invitable::new(cx, group);
    let mut taken = HashSet::new();
    let continued: Vec<_> = people
        .iter()
        .map(|person| {
            let entry = namesakes.same(&person.name, &person.email)?;
            (invitable.includes(&entry) && taken.insert(entry.number)).then_some(entry.number)
        })
        .collect();
    for (figures, entry) in figures.iter_mut().zip(&continued) {
        if entry.is_some() {
            *figures = ListedFigures::default();
        }
        for (fund, amount) in [(Fund::Capital, figures.share), (Fund::Dues, figures.owed)] {
            check_part(AccountAmount {
                account: SeatId::default(),
                fund,
                amount,
            })?;
        }
    }
    let terms = ListTerms {
        kind,
        continued: &continued,
        figures: &figures,
    };
    store(cx, group, people, terms).await
}

/// Stores a list that gives members a place with which to sign in.
pub async fn invite_members(
    cx: Context<'_>,
    group: &Group,
    numbers: &[SeatId],
) -> Result<ProposedList, Error> {
    cx.require(group, Operation::ProposeInvitations)?;
    check_length(numbers.len())?;
    let list = MemberList::of(cx, group);
    let invitable = Invitable::new(cx, group);
    let mut people = BTreeMap::new();
    for number in numbers {
        let entry = list
            .get(*number)
            .filter(|entry| entry.is_member() && invitable.includes(entry));
        let entry = entry.ok_or_else(|| {
            let name = list.label(cx.words, *number);
            Error::invalid("refused").because(say!(
                cx.words,
                "fault-entry-not-invitable",
                name = name
            ))
        })?;
        people.insert(entry.number, person_of(&entry));
    }
    let continued: Vec<_> = people.keys().copied().map(Some).collect();
    let terms = ListTerms {
        continued: &continued,
        ..ListTerms::default()
    };
    store(cx, group, people.into_values().collect(), terms).await
}

pub(super) fn person_of(entry: &Entry<'_>) -> Person {
    Person {
        name: entry.name.to_owned(),
        email: entry.email.to_owned(),
        standing: entry.standing,
    }
}

/// Calls the people new only if none of them is a member.
fn title(cx: Context<'_>, group: &Group, count: usize, continued: &[Option<SeatId>]) -> String {
    let list = MemberList::of(cx, group);
    let entries = continued
        .iter()
        .flatten()
        .filter_map(|number| list.get(*number));
    let key = match entries.filter(Entry::is_member).count() {
        0 => "invite-title",
        members if members == count => "invite-title-listed",
        _ => "invite-title-mixed",
    };
    say!(cx.words, key, count = count)
}

async fn store(
    cx: Context<'_>,
    group: &Group,
    people: Vec<Person>,
    terms: ListTerms<'_>,
) -> Result<ProposedList, Error> {
    if people.is_empty() {
        return Err(Error::invalid("nobody-to-invite"));
    }
    let inviter = cx.member_of(group)?.seat;
    let title = title(cx, group, people.len(), terms.continued);
    let list = NewList::new(people, terms, cx.profile(group).privacy, &random_token());
    let mut transaction = cx.db.begin_write().await?;
    let db = transaction.connection();
    list.store_unsigned(cx, db, group.address()).await?;
    // An idle chain's latest block can be days old.
    let now = cx.current_time();
    list.await_signature(db, group.address(), inviter, now)
        .await?;
    transaction.commit().await?;
    let spec = list.spec(inviter);
    let message = if is_membership_officer(cx, group) {
        ExecuteMsg::Invite(spec.clone())
    } else {
        let proposal = ProposalSpec {
            title,
            text: Text::None,
            actions: vec![Action::Invite(spec.clone())],
            parties: Vec::new(),
        };
        ExecuteMsg::Propose { proposal }
    };
    Ok(ProposedList { spec, message })
}

/// Returns the people on a list that the caller stored in the last days, by name, so that they can edit it. Anybody else
/// gets no rows.
pub async fn own_list(cx: Context<'_>, group: &Group, list: &[u8]) -> Result<Vec<Person>, Error> {
    cx.require(group, Operation::ProposeInvitations)?;
    let mut invitees: Vec<Invitee> = sqlx::query_as(
        "SELECT * FROM invitees WHERE grp = $1 AND list = $2 AND EXISTS \
         (SELECT 1 FROM invitation_lists WHERE grp = $1 AND list = $2 AND author = $3 AND sign_by > 0)",
    )
    .bind(group.address())
    .bind(hex::encode(list))
    .bind(i64::from(cx.member_of(group)?.seat.0))
    .fetch_all(cx.db.readers())
    .await?;
    // The site may have filled in a member's address, which only the list's keeper may read.
    if !cx.may(group, Operation::DownloadRegister)
        && let Some(record) = record_of(cx, group.address(), list)
    {
        let continued = record.entries_by_place();
        invitees.retain(|invitee| !continued.contains_key(&invitee.place));
    }
    let resolver = cx.resolver();
    let person = |invitee: Invitee| Person {
        name: resolver.shown(&invitee.name),
        standing: invitee.standing(),
        email: invitee.email,
    };
    let mut people: Vec<_> = invitees.into_iter().map(person).collect();
    people.sort_by_cached_key(|person| simplified(&person.name));
    Ok(people)
}

fn record_of(cx: Context<'_>, group: &str, list: &[u8]) -> Option<ListRecord> {
    cx.record(group, Reference::from_bytes(list)?)
}

/// Tells a list's approvers whether its people become members at once, and how many continue an account.
pub fn about_list(cx: Context<'_>, group: &str, list: &[u8]) -> Vec<String> {
    let Some(record) = record_of(cx, group, list) else {
        return Vec::new();
    };
    let count = record.entries.len();
    let kind = record
        .kind
        .filter(|kind| *kind == ListKind::Members || count < record.names.len());
    let mut all: Vec<_> = kind
        .map(|kind| cx.words.term("list-kind-about", kind.as_str()))
        .into_iter()
        .collect();
    all.extend((count > 0).then(|| say!(cx.words, "list-continues", count = count)));
    all
}

/// Returns the names on a list, sorted. Anybody who can read the group's register can read a signed list.
pub fn names_on_list(cx: Context<'_>, group: &str, list: &[u8]) -> Option<Vec<String>> {
    let mut names = names_by_place(cx, group, list)?;
    names.sort_by_cached_key(|name| simplified(name));
    Some(names)
}

/// Like [`names_on_list`], for the person with one invitation.
pub fn name_on_list(cx: Context<'_>, group: &str, list: &[u8], index: u32) -> Option<String> {
    names_by_place(cx, group, list)?
        .into_iter()
        .nth(index as usize)
}

fn names_by_place(cx: Context<'_>, group: &str, list: &[u8]) -> Option<Vec<String>> {
    let record = record_of(cx, group, list)?;
    let resolver = cx.resolver();
    let names = record.names.iter().map(|name| {
        let public = Reference::parse(name).and_then(|name| cx.record::<String>(group, name));
        public.unwrap_or_else(|| resolver.shown(name))
    });
    Some(names.collect())
}

/// Whether approving a batch would make its inviter the keeper of the register, in somebody else's place.
pub fn hands_over_register(group: &Group, spec: &BatchSpec, now: u64) -> bool {
    let is_approved = group.batches().iter().any(|batch| batch.spec == *spec);
    !is_approved
        && register_passes_to_inviter(group, now)
        && Office::Secretary.holders(group, now) != [spec.inviter]
}

/// Whether a group that hides names has a list whose places follow its rows. Only members are told, because a stranger
/// could use the answer.
pub async fn order_may_reveal_names(cx: Context<'_>, group: &Group) -> Result<bool, Error> {
    if !cx.profile(group).privacy.hides_names() || !cx.may(group, Operation::ReadInvitations) {
        return Ok(false);
    }
    let mut lists = Vec::new();
    for batch in group.batches() {
        if batch.spec.count > 1 && (batch.claimed > 0 || group.is_open(batch, cx.now())) {
            lists.push(format!("'{}'", batch.spec.list.to_hex()));
        }
    }
    if lists.is_empty() {
        return Ok(false);
    }
    let lists = lists.join(", ");
    let select = format!("SELECT salt FROM private_texts WHERE grp = $1 AND hash IN ({lists})");
    let salts: Vec<String> = sqlx::query_scalar(sqlx::AssertSqlSafe(select))
        .bind(group.address())
        .fetch_all(cx.db.readers())
        .await?;
    Ok((salts.iter()).any(|salt| !salt.starts_with(SHUFFLED_SALT_PREFIX)))
}
