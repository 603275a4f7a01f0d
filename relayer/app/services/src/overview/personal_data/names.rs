//! A member corrects their own name, and officers read the names that members had before.

use std::collections::BTreeSet;

use folkmoot_api::action::Action;
use folkmoot_api::msg::SeatView;
use folkmoot_api::wallet::Holder;
use folkmoot_input::members::has_email;
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Seconds, Status};
use folkmoot_words::say;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

use super::subject::Subject;
use super::texts;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::people::invitee::Invitee;
use crate::base::permissions::Operation;
use crate::base::query::simplified;
use crate::base::register::{Reference, Register, add_texts};
use crate::governance::ventures::name_fault;

/// The code of the error for a name that only a decision can give.
pub const NAME_TAKEN: &str = "name-needs-decision";
/// Each correction makes the site reload the register.
const MAX_PER_DAY: usize = 5;
/// Small letters, each followed by the Latin letter that it or its capital resembles.
const LOOK_ALIKES: &str = "аaвbеeкkмmнhоoрpсcтtуyхxіlјjѕsαaβbεeζzηhιlκkμmνnοoρpτtυyχxılil";

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct OwnName {
    /// One line of at most 100 bytes.
    pub name: String,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct FormerNames {
    pub number: u32,
    pub name: String,
    pub former_names: Vec<String>,
}

/// Changes the name under which the site shows the caller in a group.
pub async fn correct(cx: Context<'_>, group: &Group, name: &str) -> Result<(), Error> {
    cx.require(group, Operation::CorrectOwnName)?;
    let group = group.on_chain();
    let own = cx.member_of(group)?;
    let name = name.trim();
    check_form(cx, name)?;
    // A register that has texts can no longer be imported.
    if cx.registers.is_missing(group.address()) {
        return Err(Error::conflict("name-awaits-import"));
    }
    let register = cx.registers.load(cx.db, group.address()).await?;
    if register.name_of(own) == name {
        return Ok(());
    }
    let is_one_person = matches!(own.holder, Holder::Keys { signatures: 1, .. });
    if !is_one_person || is_taken(cx, group, &register, own, name).await? {
        return Err(Error::conflict(NAME_TAKEN));
    }
    let yesterday = cx.now().saturating_sub(Seconds::days(1).0);
    if register.corrected_names(own.seat, yesterday).len() >= MAX_PER_DAY {
        return Err(Error::new(429, "name-changed-often"));
    }
    let text = register.new_correction(own, name);
    let mut transaction = cx.db.begin_write().await?;
    add_texts(transaction.connection(), group.address(), &[text], cx.now()).await?;
    // Raises the register's generation, so that cached copies of the seats are dropped.
    add_texts(transaction.connection(), group.address(), &[], cx.now()).await?;
    transaction.commit().await?;
    Ok(cx.registers.refresh(cx.db).await?)
}

fn check_form(cx: Context<'_>, name: &str) -> Result<(), Error> {
    let fault = match name_fault(cx.words, name) {
        Some(fault) => fault,
        None if has_email(name) => say!(cx.words, "fault-email-in-name"),
        // Pages would show the text that a reference stands for.
        None if skeleton(name).is_empty() || Reference::parse(name).is_some() => {
            say!(cx.words, "fault-not-a-name")
        }
        None => return Ok(()),
    };
    Err(Error::new(422, "name-invalid").because(fault))
}

/// Whether a name looks like that of anybody else who is a member, was one or is invited.
async fn is_taken(
    cx: Context<'_>,
    group: &Group,
    register: &Register,
    own: &SeatView,
    name: &str,
) -> Result<bool, Error> {
    let wanted = skeleton(name);
    let spelled_out = skeleton(&name.replace('0', "o").replace(['1', '|'], "l"));
    let is_alike = |other: &str| {
        let other = skeleton(other);
        other == wanted || other == spelled_out
    };
    let others = || {
        group
            .state
            .seats
            .iter()
            .filter(|seat| seat.seat != own.seat)
    };
    if others().any(|seat| seat.left_at.is_none() && is_alike(register.name_of(seat))) {
        return Ok(true);
    }
    let earlier = all_names(cx, group, register, own).await?;
    if earlier.iter().any(|earlier| is_alike(earlier)) {
        return Ok(false);
    }
    Ok(register.names().any(is_alike) || others().any(|seat| is_alike(&seat.name)))
}

/// Keeps only what tells two names apart at a glance: no case, accents, digits, spaces or punctuation.
fn skeleton(name: &str) -> String {
    let latin = |letter: char| {
        let mut pairs = LOOK_ALIKES
            .chars()
            .zip(LOOK_ALIKES.chars().skip(1))
            .step_by(2);
        pairs
            .find(|pair| pair.0 == letter)
            .map_or(letter, |pair| pair.1)
    };
    let simple = simplified(&name.nfkc().collect::<String>());
    let letters = simple.chars().filter(|letter| letter.is_alphabetic());
    letters.map(latin).collect()
}

/// Lists the members who have had another name, by their numbers. A page may have fewer items than its limit.
pub async fn former(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<FormerNames>, Error> {
    cx.require(group, Operation::ReadFormerNames)?;
    let request = PageRequest::<u32>::new(query)?;
    let group = group.on_chain();
    let register = cx.registers.load(cx.db, group.address()).await?;
    let mut renamed: BTreeSet<_> = register.corrected_seats().collect();
    renamed.extend(decided_names(group).into_iter().map(|(seat, _)| seat));
    renamed.retain(|seat| Some(seat.0) > request.after);
    let page = request.take(renamed, |seat| seat.0);
    let mut items = Vec::new();
    for number in page.items {
        let Some(seat) = group.state.seats.get(number) else {
            continue;
        };
        let name = register.name_of(seat).to_owned();
        let mut former_names = all_names(cx, group, &register, seat).await?;
        let mut seen = BTreeSet::from([name.clone()]);
        former_names.retain(|former| seen.insert(former.clone()));
        if !former_names.is_empty() {
            items.push(FormerNames {
                number: number.0,
                name,
                former_names,
            });
        }
    }
    Ok(Paged {
        items,
        next: page.next,
    })
}

/// Returns the names that decisions have given to seats, as the chain has them.
fn decided_names(group: &Group) -> Vec<(SeatId, &str)> {
    let executed = group
        .proposals()
        .filter(|proposal| proposal.view.status == Status::Executed);
    let actions = executed.flat_map(|proposal| &proposal.content.actions);
    let names = actions.filter_map(|action| match action {
        Action::ChangeSeat { seat, name, .. } => Some((*seat, name.as_deref()?)),
        _ => None,
    });
    names.collect()
}

/// Returns the names that a seat's holder has had and hasn't erased. A name that was only proposed doesn't count.
async fn all_names(
    cx: Context<'_>,
    group: &Group,
    register: &Register,
    seat: &SeatView,
) -> Result<Vec<String>, Error> {
    let subject = Subject {
        group,
        seat,
        succession: group.successions().get(&seat.seat).copied(),
    };
    let invitation = Invitee::of_seat(cx.db, group, seat.seat).await?;
    let invited_as = invitation.map(|row| row.name).unwrap_or_default();
    let founded_as = texts::founded_as(cx.db, subject).await?;
    let mut on_chain = Vec::new();
    if subject.succession.is_none() {
        on_chain.extend([founded_as.as_str(), invited_as.as_str()]);
        on_chain.extend(texts::admitted_as(subject));
        let decided = decided_names(group).into_iter();
        on_chain.extend(decided.filter_map(|(other, name)| (other == seat.seat).then_some(name)));
    }
    on_chain.push(seat.name.as_str());
    let mut names: Vec<_> = on_chain
        .into_iter()
        .map(|name| register.name(name))
        .collect();
    names.extend(register.corrected_names(seat.seat, subject.since().cast_unsigned()));
    names.retain(|name| !name.is_empty());
    Ok(names.into_iter().map(str::to_owned).collect())
}
