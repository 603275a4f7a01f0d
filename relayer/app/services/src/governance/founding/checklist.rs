//! A new group's first steps, and who has to take each.

use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use super::officers::{reservations, waits_until};
use super::record::{FOUNDING_BATCH, Record};
use super::types::{Checklist, ChecklistStep};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paths;
use crate::base::permissions::{Office, Operation};
use crate::books;
use crate::books::opening;

/// How long the list is shown. It stays longer while an office is reserved, or the books have drafts.
const FIRST_WEEKS: Seconds = Seconds::days(30);

pub async fn checklist(cx: Context<'_>, group: &Group) -> Result<Checklist, Error> {
    cx.require(group, Operation::ReadInvitations)?;
    if Record::of_new_group(cx.db, group, cx.now())
        .await?
        .is_none()
    {
        return Ok(Checklist::default());
    }
    let builder = Steps { cx, group };
    let drafts = opening::progress(cx, group).await?;
    let mut steps = vec![builder.members(), builder.officers()];
    steps.extend(books::denom(cx, group).map(|_| builder.books(drafts)));
    steps.push(builder.decision());
    let founded_at = group.state.about.group.founded_at.unwrap_or_default();
    let is_needed = cx.now() < FIRST_WEEKS.after(founded_at)
        || drafts != opening::Progress::Done
        || reservations(group, cx.now()).next().is_some();
    if !is_needed || steps.iter().all(|step| step.is_done) {
        steps.clear();
    }
    Ok(Checklist { steps })
}

#[derive(Clone, Copy)]
struct Steps<'a> {
    cx: Context<'a>,
    group: &'a Group,
}

impl Steps<'_> {
    /// `remaining` says what is left to do, unless the step is done.
    fn step(self, id: &str, page: &str, remaining: Option<String>) -> ChecklistStep {
        ChecklistStep {
            id: id.to_owned(),
            title: self.cx.words.term("first-step", id),
            is_done: remaining.is_none(),
            status: remaining.unwrap_or_default(),
            path: paths::below(self.group.address(), page),
        }
    }

    fn members(self) -> ChecklistStep {
        let words = self.cx.words;
        let Some(batch) = self.group.batches().first() else {
            let is_alone = self.group.state.seats.held_count() == 1;
            return self.step(
                "members",
                "invitations",
                is_alone.then(|| say!(words, "first-status-alone")),
            );
        };
        let status = match batch.revision {
            0 => say!(words, "first-status-unsent"),
            _ => say!(
                words,
                "first-status-joined",
                joined = batch.claimed,
                count = batch.spec.count
            ),
        };
        let is_open = batch.claimed < batch.spec.count && self.group.is_open(batch, self.cx.now());
        self.step(
            "members",
            &format!("invitations/{FOUNDING_BATCH}"),
            is_open.then_some(status),
        )
    }

    fn officers(self) -> ChecklistStep {
        let Self { cx, group } = self;
        let count = reservations(group, cx.now()).count();
        if count == 0 {
            let is_vacant = Office::Any.holders(group, cx.now()).is_empty();
            return self.step(
                "officers",
                "roles",
                is_vacant.then(|| say!(cx.words, "first-status-no-officers")),
            );
        }
        let absent = reservations(group, cx.now())
            .filter(|reservation| reservation.seat.is_none())
            .count();
        let mut sentences = Vec::new();
        if absent < count {
            sentences.push(say!(
                cx.words,
                "first-status-reserved",
                count = count - absent
            ));
        }
        if absent > 0 {
            sentences.push(say!(cx.words, "first-status-absent", count = absent));
        }
        let status = self.wait().unwrap_or_else(|| sentences.join(" "));
        self.step("officers", "officers", Some(status))
    }

    fn books(self, drafts: opening::Progress) -> ChecklistStep {
        let Self { cx, group } = self;
        // Until an entry has been confirmed, the discarded ones don't count.
        let first_entry = if group.history.movements.is_empty() {
            group.history.pending_entries().next()
        } else {
            group.history.entries().first()
        };
        let (page, status) = match (drafts, first_entry) {
            (opening::Progress::Drafted, _) if opening::require_keeper(cx, group).is_ok() => {
                ("opening", "first-status-drafted")
            }
            (opening::Progress::Drafted, _) => ("treasury", "first-status-drafted"),
            (opening::Progress::BalanceWaits, _) => ("books", "first-status-balance-waits"),
            (_, Some(entry)) if entry.ended.is_none() => ("books", "first-status-balance-waits"),
            (opening::Progress::Waiting, _) => ("dues", "first-status-accounts-wait"),
            (opening::Progress::Done, None) => ("books", "first-status-no-balance"),
            (opening::Progress::Done, Some(_)) => return self.step("books", "treasury", None),
        };
        self.step("books", page, Some(say!(cx.words, status)))
    }

    fn decision(self) -> ChecklistStep {
        if self.group.proposals().next().is_some() {
            return self.step("decision", "proposals", None);
        }
        let status = self
            .wait()
            .unwrap_or_else(|| say!(self.cx.words, "first-status-decision"));
        self.step("decision", "propose/statement", Some(status))
    }

    fn wait(self) -> Option<String> {
        if self.group.awaits_voters() {
            return Some(say!(self.cx.words, "first-status-waits-for-voters"));
        }
        let day = self
            .cx
            .words
            .day(waits_until(self.cx, self.group)?, self.cx.now());
        Some(say!(self.cx.words, "first-status-waits", day = day))
    }
}
