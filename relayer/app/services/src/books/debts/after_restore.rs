//! Warns of transfers that may have been made already, above all in the period that a restore lost.

use folkmoot_api::books::Entry;
use folkmoot_journal::{Group, Movement};
use folkmoot_rules::Status;
use folkmoot_words::say;

use super::set_off::is_refund_of;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::restores::{self, Restore};
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::custody::is_same;
use crate::books::history::amounts::total;
use crate::books::history::key::Key;
use crate::books::joint::holder_evidence::own_entries;
use crate::books::ledger::group_payment::{GroupPayment, lost_entries};
use crate::books::obligations::obligation::Obligation;

/// How many of a group's newest proposals are searched for an earlier attempt at a payment.
const MAX_SEARCHED: usize = 100;
/// How long after a restore a joint group's partners may still repeat a lost proposal, in seconds.
const JOINT_DELAY: u64 = 28 * 86_400;

/// The records that may show an obligation to be a repeat.
pub(crate) struct Repeats<'a> {
    pub(crate) cx: Context<'a>,
    pub(crate) list: &'a [Obligation<'a>],
    overpaid: Vec<&'a Obligation<'a>>,
    restores: Vec<Restore>,
}

impl<'a> Repeats<'a> {
    pub(crate) async fn among(cx: Context<'a>, list: &'a [Obligation<'a>]) -> Result<Self, Error> {
        let restores = restores::all(cx.db).await?;
        let overpaid = list
            .iter()
            .filter(|obligation| obligation.sides.iter().any(|side| side.owed() < 0));
        Ok(Self {
            cx,
            list,
            overpaid: overpaid.collect(),
            restores,
        })
    }

    pub(crate) fn warning(&self, obligation: &Obligation<'_>) -> Option<String> {
        let words = self.cx.words;
        let mut all = Vec::new();
        if obligation.to_pay() > 0 {
            if !self.is_only_payee(obligation) {
                all.extend(self.for_payer(obligation));
            }
            all.extend(self.bounced_share(obligation));
        }
        if obligation.sides.iter().any(|side| side.owed() > 0) && self.has_twin(obligation) {
            all.push(say!(words, "transfer-maybe-repeated"));
        }
        all.extend(self.changed_own_refund(obligation));
        all.extend(obligation.check.warning.clone());
        all.extend(
            obligation
                .pay_to
                .as_ref()
                .and_then(|account| account.warning.clone()),
        );
        (!all.is_empty()).then(|| all.join(" "))
    }

    /// Whether the caller belongs to the group whose bank account receives the money, and not to the group that sends it.
    fn is_only_payee(&self, obligation: &Obligation<'_>) -> bool {
        let belongs_to = |role| {
            let side = obligation.side(role);
            side.is_some_and(|side| self.cx.member_of(side.bank).is_ok())
        };
        belongs_to(Role::Payee) && !belongs_to(Role::Payer)
    }

    fn for_payer(&self, obligation: &Obligation<'_>) -> Vec<String> {
        let cx = self.cx;
        let payer = obligation.payer;
        let mut due_at = obligation
            .movement()
            .map_or(obligation.at, |payment| earliest_due(payer, payment));
        if payer.joint_books().is_some() {
            due_at = due_at.saturating_sub(JOINT_DELAY);
        }
        let mut all: Vec<_> = maybe_paid(cx, &self.restores, due_at).into_iter().collect();
        let [sent, received] = obligation.sides.as_slice() else {
            return all;
        };
        if received.paid() > sent.paid() {
            let amount = cx.words.money(&obligation.coin(received.paid()));
            all.push(say!(cx.words, "transfer-has-arrived", amount = amount));
        }
        if let Some(between) = obligation
            .between
            .as_ref()
            .filter(|between| !sent.is_stated && between.booked == 0)
        {
            let mut entries = between.payee.history.entries().iter();
            if was_recorded(cx, between) {
                all.push(say!(cx.words, "transfer-recorded-before"));
            } else if entries
                .any(|recorded| recorded.entry == between.entry && between.is_by_payer(recorded))
            {
                all.push(say!(cx.words, "transfer-was-discarded"));
            }
        }
        all
    }

    /// A share that wasn't reversed before its partner left counts towards that partner's refund.
    fn bounced_share(&self, refund: &Obligation<'_>) -> Option<String> {
        if refund.kind != ObligationKind::Refund {
            return None;
        }
        let shares = self.list.iter().filter(|share| {
            share.payer.address() == refund.payee_address()
                && share.payee_address() == refund.payer.address()
        });
        let can_deduct = shares.clone().any(|share| is_refund_of(refund, share));
        let received = shares
            .filter_map(|share| share.side(Role::Payee))
            .filter(|side| side.is_stated);
        let missing =
            total(received.map(|side| side.unbooked().saturating_neg().min(side.owed()).max(0)));
        if missing == 0 {
            return None;
        }
        let words = self.cx.words;
        let amount = words.money(&refund.coin(missing));
        let mut sentences = vec![say!(words, "transfer-refund-after-bounce", amount = amount)];
        sentences.extend(can_deduct.then(|| say!(words, "transfer-deduct-bounce")));
        Some(sentences.join(" "))
    }

    /// An account holder's own refund has no transfer that would show it to be a repeat.
    fn changed_own_refund(&self, refund: &Obligation<'_>) -> Option<String> {
        let between = refund
            .between
            .as_ref()
            .filter(|between| between.is_internal())?;
        refund
            .awaited_entry()
            .filter(|_| refund.kind == ObligationKind::Refund)?;
        let (_, earlier) = lost_entries(between).into_iter().next()?;
        let words = self.cx.words;
        Some(say!(
            words,
            "transfer-own-refund-changed",
            amount = words.money(earlier)
        ))
    }

    fn has_twin(&self, obligation: &Obligation<'_>) -> bool {
        let is_overpaid = self.overpaid.iter().any(|other| {
            is_same(other.payer, obligation.payer)
                && other.key != obligation.key
                && other.resembles(obligation)
        });
        let mut entries = obligation.between.iter().flat_map(lost_entries);
        is_overpaid
            || entries.any(|(_, amount)| {
                *amount == obligation.amount || obligation.kind == ObligationKind::Refund
            })
    }
}

/// Whether this site has already recorded a share for the same decision, which the other site doesn't list.
fn was_recorded(cx: Context<'_>, between: &GroupPayment<'_>) -> bool {
    let decision = |entry: &Entry| {
        Key::of_entry(&entry.reference, "", entry.amount.amount).map(|(_, key)| key.proposal)
    };
    let is_own = between.payer.remote().is_none();
    let proxy = between
        .payee
        .remote()
        .and_then(|remote| cx.chain.proxy(&remote.proxy));
    between.is_from_partner()
        && between.from_bank.remote().is_none()
        && own_entries(cx, between.payee)
            .into_iter()
            .any(|(path, entry)| {
                let is_own_share =
                    proxy.is_some_and(|proxy| entry.reference.starts_with(&proxy.partner().proxy));
                is_own == (path.is_empty() && is_own_share)
                    && entry.amount == between.entry.amount
                    && decision(entry) == decision(&between.entry)
            })
}

/// Returns a warning if a transfer that has been due since `due_at` may have been made before a restore.
fn maybe_paid(cx: Context<'_>, restores: &[Restore], due_at: u64) -> Option<String> {
    let later = restores.iter().filter(|one| due_at <= one.restored_at);
    let backup_at = later.map(|one| one.backup_at).min()?;
    let day = cx.words.full_date(backup_at);
    Some(say!(cx.words, "maybe-paid", day = day))
}

/// Returns the earliest time at which a payment could have been due. A proposal that was still open in the backup may
/// have been approved and paid in the lost period. After the restore it is approved again, or fails and is repeated.
fn earliest_due(payer: &Group, payment: &Movement) -> u64 {
    let Some(approved) = payment.proposal.and_then(|id| payer.proposal(id)) else {
        return payment.at;
    };
    let newest = payer.proposals().rev().take(MAX_SEARCHED);
    let failed_attempts = newest.filter(|other| {
        other.view.status != Status::Executed && other.content.actions == approved.content.actions
    });
    let times = failed_attempts.map(|attempt| attempt.view.opened_at);
    times.fold(approved.view.opened_at, u64::min)
}
