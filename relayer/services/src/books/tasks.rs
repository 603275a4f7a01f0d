//! The steps in the books that are waiting for the caller.

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::access::{acts_for, denom, keeper, own_partners};
use super::custody::{bank_of, is_same, joint_groups};
use super::types::DebtStep;
use super::{
    bank_details, cancelling, confirmation, debts, dues, entries, handovers, payments, shares,
};
use crate::context::Context;
use crate::error::Error;
use crate::permissions::Operation;

pub struct Task<'a> {
    pub kind: TaskKind,
    /// The group in whose books the step is taken.
    pub group: &'a Group,
    /// Stays the same for as long as the task exists.
    pub key: String,
    /// An amount or a date, in the caller's language.
    pub label: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TaskKind {
    ConfirmEntry,
    Pay,
    ReturnPayment,
    PayDues,
    PayShare,
    RecordDebt,
    AnswerRequest,
    HandOver,
    AcceptHandover,
    BankDetails,
}

impl TaskKind {
    /// Members read the message `need-<name>`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::ConfirmEntry => "confirm-entry",
            Self::Pay => "pay",
            Self::ReturnPayment => "return-payment",
            Self::PayDues => "pay-dues",
            Self::PayShare => "pay-share",
            Self::RecordDebt => "record-debt",
            Self::AnswerRequest => "answer-share-request",
            Self::HandOver => "hand-over",
            Self::AcceptHandover => "accept-handover",
            Self::BankDetails => "bank-details",
        }
    }

    const fn task(self, group: &Group, key: String, label: String) -> Task<'_> {
        Task {
            kind: self,
            group,
            key,
            label,
        }
    }
}

/// Returns the tasks that come with the caller's seat in a group, including those in its joint groups' books.
pub async fn tasks<'a>(cx: Context<'a>, home: &'a Group) -> Result<Vec<Task<'a>>, Error> {
    let words = cx.words;
    let seat = cx.member_of(home)?;
    if denom(cx, home).is_none() {
        return Ok(Vec::new());
    }
    let mut all = Vec::new();
    if keeper(cx, home, Operation::KeepBooks).is_some() {
        for task in keepers_tasks(cx, home) {
            if is_confirmed(cx, &task).await? {
                all.push(task);
            }
        }
        for payment in payments::due(cx, home).await? {
            all.push(TaskKind::Pay.task(home, payment.id(), words.money(&payment.movement.coin)));
        }
        for payment in cancelling::to_return(cx, home).await? {
            let label = words.money(&payment.money.coin());
            all.push(TaskKind::ReturnPayment.task(home, payment.id, label));
        }
    } else if home.joint_books().is_none() {
        all = to_confirm(cx, home);
    }
    if let Some((period, owed)) = dues::reminder(cx, home).await? {
        all.push(TaskKind::PayDues.task(home, period, words.money(&owed)));
    }
    if let Some(from) = bank_details::load(cx, home, seat).await?.changes_at {
        let label = say!(words, "backup-from", at = words.moment(from, cx.now()));
        all.push(TaskKind::BankDetails.task(home, from.to_string(), label));
    }
    Ok(all)
}

/// False for a transfer that rests on another site's word alone.
async fn is_confirmed(cx: Context<'_>, task: &Task<'_>) -> Result<bool, Error> {
    Ok(match task.kind {
        TaskKind::PayShare => confirmation::is_debt_confirmed(cx, task.group, &task.key).await?,
        TaskKind::HandOver => {
            let unconfirmed = confirmation::unconfirmed_handovers(cx, task.group).await?;
            !unconfirmed.contains_key(&task.key)
        }
        _ => true,
    })
}

fn to_confirm<'a>(cx: Context<'a>, group: &'a Group) -> Vec<Task<'a>> {
    let waiting = group.history.pending_entries();
    let own = waiting.filter(|recorded| entries::is_asked(cx, group, recorded));
    let tasks = own.map(|recorded| {
        let entry = &recorded.entry;
        TaskKind::ConfirmEntry.task(
            group,
            entry.reference.clone(),
            cx.words.money(&entry.amount),
        )
    });
    tasks.collect()
}

fn keepers_tasks<'a>(cx: Context<'a>, home: &'a Group) -> Vec<Task<'a>> {
    let words = cx.words;
    // Somebody who keeps the books of two partners gets the joint group's tasks once.
    let joint = joint_groups(cx.model).filter(|joint| {
        let first = own_partners(cx, joint).first().copied();
        first.is_some_and(|partner| is_same(bank_of(cx.chain, partner), home))
    });
    let mut all = Vec::new();
    for group in std::iter::once(home).chain(joint) {
        all.extend(to_confirm(cx, group));
        for debt in debts::to_record(cx, group) {
            let kind = match debt.step {
                Some(DebtStep::Pay) => TaskKind::PayShare,
                _ => TaskKind::RecordDebt,
            };
            all.push(kind.task(group, debt.id, words.money(&debt.money.coin())));
        }
        for request in shares::requests(cx, group) {
            let partner = cx.chain.group(&request.partner.address);
            let is_asked =
                partner.is_some_and(|partner| !is_same(partner, group) && acts_for(cx, partner));
            if is_asked && request.proposal.is_none() {
                let key = format!(
                    "{}-{}",
                    request.partner.address,
                    group.history.shares_requested_height()
                );
                all.push(TaskKind::AnswerRequest.task(
                    group,
                    key,
                    words.money(&request.money.coin()),
                ));
            }
        }
    }
    for handover in handovers::list(cx, home, &[]) {
        let kind = match handover.to.address == home.address() {
            true => TaskKind::AcceptHandover,
            false => TaskKind::HandOver,
        };
        all.push(kind.task(home, handover.id, words.money(&handover.money.coin())));
    }
    all
}
