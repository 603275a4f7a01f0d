//! A member's names and reasons in the registers.
//!
//! Most are stored with the member's seat. The others were stored before the seat existed, or in another group's
//! register, and are found through the chain. Anybody can put any reference on the chain, so such a text counts only if
//! nothing shows that it is somebody else's.

use std::collections::{BTreeSet, HashSet};

use folkmoot_api::action::Action;
use folkmoot_api::msg::{Origin, SeatSpec, TextView};
use folkmoot_api::wallet::Holder;
use folkmoot_database::internal::from_row;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use serde_json::json;
use sqlx::{AnyConnection, AssertSqlSafe};

use super::inventory;
use super::subject::Subject;
use super::types::OwnProposal;
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::people::delegates;
use crate::base::register::members::MemberList;
use crate::base::register::{Privacy, Reference, TextKind, add_texts};
use crate::overview::archive::references::shown_in;

pub(super) struct OwnText {
    group: String,
    hash: String,
    kind: String,
    pub(super) body: String,
    author: String,
}

from_row!(OwnText { group = "grp", hash, kind, body, author });

impl OwnText {
    /// Such a name may be in another member's proposal, which nobody else may see yet.
    pub(super) const fn is_unsigned(&self) -> bool {
        !self.author.is_empty()
    }

    pub(super) fn is_name(&self) -> bool {
        self.kind == TextKind::Name.as_str()
    }
}

/// `invited_as` is the name on the member's invitation, as the chain has it.
pub(super) async fn find(
    cx: Context<'_>,
    subject: Subject<'_>,
    invited_as: &str,
) -> sqlx::Result<Vec<OwnText>> {
    let mut found = Vec::new();
    // The wrong person's seat has the name of the member who was invited.
    let is_own = !MemberList::of(cx, subject.group).is_wrong_person(subject.seat.seat);
    for name in [invited_as, if is_own { &subject.seat.name } else { "" }] {
        found.extend(load(cx.db, subject.address(), name, TextKind::Name).await?);
    }
    for name in proposed_names(subject) {
        if !is_invitees_name(cx.db, subject, name).await? {
            found.extend(load(cx.db, subject.address(), name, TextKind::Name).await?);
        }
    }
    for (register, text) in objections_and_concerns(cx, subject) {
        found.extend(load(cx.db, register, text, TextKind::Text).await?);
    }
    let register = cx.registers.load(cx.db, subject.address()).await?;
    let tenure = delegates::tenure_at(subject.group, subject.seat.seat, cx.now());
    for name in register.delegate_names(&tenure) {
        found.extend(load(cx.db, subject.address(), &name.to_string(), TextKind::Name).await?);
    }
    let successors = successors_names(subject);
    let mut of_seat = stored_with_seat(cx.db, subject).await?;
    of_seat.retain(|text| !successors.contains(&text.hash));
    found.extend(of_seat);
    let mut seen = HashSet::new();
    found.retain(|text| seen.insert(text.hash.clone()));
    Ok(found)
}

async fn stored_with_seat(db: &Database, subject: Subject<'_>) -> sqlx::Result<Vec<OwnText>> {
    let select = format!(
        "SELECT grp, hash, kind, body, author FROM private_texts WHERE grp = $1 AND seat = $2 AND at >= $3 \
         AND kind IN (SELECT value FROM {}) ORDER BY at",
        db.dialect().json_strings(4)
    );
    sqlx::query_as(AssertSqlSafe(select))
        .bind(subject.address())
        .bind(subject.number())
        .bind(subject.since())
        .bind(json!(inventory::erased_text_kinds()).to_string())
        .fetch_all(db.readers())
        .await
}

/// Returns the text behind a reference, if it has the expected kind.
async fn load(
    db: &Database,
    group: &str,
    on_chain: &str,
    kind: TextKind,
) -> sqlx::Result<Option<OwnText>> {
    let Some(reference) = Reference::parse(on_chain) else {
        return Ok(None);
    };
    sqlx::query_as("SELECT grp, hash, kind, body, author FROM private_texts WHERE grp = $1 AND hash = $2 AND kind = $3")
        .bind(group)
        .bind(reference.hex())
        .bind(kind.as_str())
        .fetch_optional(db.readers())
        .await
}

async fn is_invitees_name(db: &Database, subject: Subject<'_>, name: &str) -> sqlx::Result<bool> {
    let row = sqlx::query("SELECT place FROM invitees WHERE grp = $1 AND name = $2 LIMIT 1")
        .bind(subject.address())
        .bind(name);
    Ok(row.fetch_optional(db.readers()).await?.is_some())
}

/// Returns the actions of every version of a proposal.
fn all_actions<'g>(group: &'g Group, proposal: &'g Proposal) -> Vec<&'g Action> {
    let mut actions: Vec<_> = proposal.content.actions.iter().collect();
    if let Some(timeline) = group.timeline(proposal.view.proposal) {
        actions.extend(
            timeline
                .contents
                .values()
                .flat_map(|content| &content.actions),
        );
    }
    actions
}

fn has_own_key(subject: Subject<'_>, holder: &Holder) -> bool {
    let own = subject.keys();
    holder.keys().iter().any(|key| own.contains(key))
}

/// Returns the names under which proposals would give the member a seat, whether or not they passed.
fn proposed_names(subject: Subject<'_>) -> BTreeSet<&str> {
    let mut names = BTreeSet::from_iter(admitted_as(subject));
    for proposal in subject.group.proposals() {
        let is_succession = (subject.succession)
            .is_some_and(|succession| succession.proposal == Some(proposal.view.proposal));
        for action in all_actions(subject.group, proposal) {
            match action {
                Action::AdmitSeat { seat } if has_own_key(subject, &seat.holder) => {
                    names.insert(seat.name.as_str());
                }
                Action::ChangeSeat {
                    seat,
                    name: Some(name),
                    holder: Some(holder),
                    ..
                } if has_own_key(subject, holder)
                    || is_succession && *seat == subject.seat.seat =>
                {
                    names.insert(name.as_str());
                }
                // A subgroup inherits its privacy with its members' names, so it needs at least one.
                Action::FoundSubgroup(subgroup)
                    if subgroup.seats.len() > 1 || proposal.view.status.is_final() =>
                {
                    let seats = subgroup.seats.iter();
                    let own = seats.filter(|seat| has_own_key(subject, &seat.holder));
                    names.extend(own.map(|seat| seat.name.as_str()));
                }
                _ => {}
            }
        }
    }
    for seat in subject.group.state.seats.iter() {
        names.remove(seat.name.as_str());
    }
    names
}

/// Finds the name under which a decision admitted the member, even if they have since replaced all their keys.
pub(super) fn admitted_as(subject: Subject<'_>) -> Option<&str> {
    let Subject {
        group,
        seat,
        succession,
    } = subject;
    if succession.is_some() || group.invitation_of(seat.seat).is_some() {
        return None;
    }
    let mut others: Vec<_> = group.state.seats.iter().collect();
    others.retain(|other| other.since == seat.since && other.seat != seat.seat);
    let is_of_other = |spec: &SeatSpec| {
        others.iter().any(|other| {
            other.name == spec.name || other.holder.keys().iter().any(|key| spec.brings(key))
        })
    };
    let mut candidates = Vec::new();
    for proposal in group.proposals() {
        if !was_executed_at(group, proposal, seat.since) {
            continue;
        }
        for action in &proposal.content.actions {
            if let Action::AdmitSeat { seat: spec } = action
                && !is_of_other(spec)
            {
                candidates.push(spec.name.as_str());
            }
        }
    }
    match candidates[..] {
        [name] => Some(name),
        _ => None,
    }
}

/// Returns the reference to a founding member's first name, which was stored before the seat existed, or else nothing.
pub(super) async fn founded_as(db: &Database, subject: Subject<'_>) -> sqlx::Result<String> {
    let name: Option<String> = sqlx::query_scalar(
        "SELECT 'private:' || hash FROM private_texts WHERE grp = $1 AND seat = $2 AND at <= $3 AND kind = 'name' \
         ORDER BY version LIMIT 1",
    )
    .bind(subject.address())
    .bind(subject.number())
    .bind(subject.seat.since.cast_signed())
    .fetch_optional(db.readers())
    .await?;
    Ok(name.unwrap_or_default())
}

fn was_executed_at(group: &Group, proposal: &Proposal, at: u64) -> bool {
    let timeline = group.timeline(proposal.view.proposal).into_iter();
    let mut steps = timeline.flat_map(|timeline| &timeline.steps);
    proposal.view.status == Status::Executed
        && steps.any(|step| step.kind == "proposal_executed" && step.at == at)
}

/// Returns the hashes of the names of the people to whom open proposals would hand the seat.
fn successors_names(subject: Subject<'_>) -> HashSet<String> {
    let mut hashes = HashSet::new();
    for proposal in subject.group.unfinished() {
        for action in &proposal.content.actions {
            if let Action::ChangeSeat {
                name: Some(name),
                holder: Some(holder),
                ..
            } = action
                && !has_own_key(subject, holder)
            {
                hashes.extend(Reference::parse(name).map(Reference::hex));
            }
        }
    }
    hashes
}

/// Returns the member's objections to nominations and concerns about other groups' decisions, each with the address of
/// its register. A text that is also used elsewhere, such as a proposal's title, is left out.
fn objections_and_concerns<'a>(cx: Context<'a>, subject: Subject<'a>) -> Vec<(&'a str, &'a str)> {
    let state = &subject.group.state;
    let is_own = |seat, at: u64| seat == subject.seat.seat && at.cast_signed() >= subject.since();
    let mut found = Vec::new();
    for nomination in state.about.roles.iter().flat_map(|role| &role.nominations) {
        if let Some(objection) = &nomination.objection
            && is_own(objection.seat, nomination.at)
        {
            found.push((subject.address(), objection.reason.as_str()));
        }
    }
    for notice in state.notices.iter() {
        let concerns = notice.concerns.iter();
        let own = concerns.filter(|concern| is_own(concern.seat, concern.at));
        // The oversight group keeps a concern about a team that publishes its texts.
        let team = notice.view.group.as_str();
        let register = match cx.registers.profile(team).privacy {
            Privacy::Members => team,
            Privacy::Names | Privacy::Public => subject.address(),
        };
        found.extend(own.map(|concern| (register, concern.text.as_str())));
    }
    if found.is_empty() {
        return found;
    }
    let mut groups: BTreeSet<_> = found.iter().map(|(register, _)| *register).collect();
    groups.insert(subject.address());
    let groups = groups
        .into_iter()
        .filter_map(|address| cx.chain.group(address));
    let uses: Vec<_> = groups.flat_map(shown_in).collect();
    found.retain(|(_, text)| {
        let reference = Reference::parse(text);
        uses.iter().filter(|used| Some(**used) == reference).count() == 1
    });
    found
}

/// Returns the proposals that the member made. They stay, because they are the group's record.
pub(super) async fn proposals(
    db: &Database,
    subject: Subject<'_>,
) -> sqlx::Result<Vec<OwnProposal>> {
    let mut proposals: Vec<_> = subject.group.proposals().collect();
    proposals.retain(|proposal| {
        matches!(proposal.view.origin, Origin::Own { seat } if seat == subject.seat.seat)
            && proposal.view.opened_at.cast_signed() >= subject.since()
    });
    let mut own = Vec::new();
    for proposal in proposals {
        let text = match &proposal.content.text {
            TextView::Stored { text } => resolve(db, subject, text, TextKind::Text).await?,
            _ => String::new(),
        };
        own.push(OwnProposal {
            number: proposal.view.proposal.0,
            title: resolve(db, subject, &proposal.view.title, TextKind::Text).await?,
            text,
        });
    }
    Ok(own)
}

/// Returns the text behind a reference in the member's group. Anything else is returned as it is.
pub(super) async fn resolve(
    db: &Database,
    subject: Subject<'_>,
    on_chain: &str,
    kind: TextKind,
) -> sqlx::Result<String> {
    let text = load(db, subject.address(), on_chain, kind).await?;
    Ok(text.map_or_else(|| on_chain.to_owned(), |text| text.body))
}

pub(super) async fn erase(db: &mut AnyConnection, texts: &[OwnText]) -> sqlx::Result<()> {
    let mut registers = BTreeSet::new();
    for text in texts {
        delete(db, &text.group, &text.hash).await?;
        registers.insert(text.group.as_str());
    }
    for group in registers {
        // Raises the register's version, so that cached copies are dropped.
        add_texts(db, group, &[], 0).await?;
    }
    Ok(())
}

pub(super) async fn delete(db: &mut AnyConnection, group: &str, hash: &str) -> sqlx::Result<()> {
    sqlx::query("DELETE FROM private_texts WHERE grp = $1 AND hash = $2")
        .bind(group)
        .bind(hash)
        .execute(db)
        .await
        .map(drop)
}
