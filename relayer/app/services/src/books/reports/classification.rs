//! Classifies each line of the books. The year's report, its chart and the bookkeeper's files all read this.
//!
//! The members' accounts say whose a line is, with the treasurer's corrections. The line's own record decides the rest.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Movement};
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::books::accounts::{Credits, Directory, Fund, repaid_fund};
use crate::books::bank_transfers::types::Role;
use crate::books::common::category::{Category, LedgerPart};
use crate::books::debts::list::difference_entries;
use crate::books::history::dated::DatedLedger;
use crate::books::history::key::{Key, key};
use crate::books::history::movements::{self, ENTRY};
use crate::books::ledger::index::{self, signed};
use crate::books::ledger::lines::{Line, Source};
use crate::books::ledger::opening_entry::OpeningMarks;
use crate::books::ledger::position::LinePosition;
use crate::books::ledger::records::{EntryKind, Payer, payer_of};

pub(super) struct Part {
    pub(super) category: Category,
    /// Negative for money that left the books.
    pub(super) amount: i64,
    account: Option<SeatId>,
}

pub(super) struct Classifier<'a> {
    cx: Context<'a>,
    group: &'a Group,
    credits: Credits,
    marks: OpeningMarks,
    /// An entry for a difference corrects the payment or the receipt that it belongs to.
    differences: BTreeMap<String, Role>,
    ledger: Arc<DatedLedger>,
}

const fn of_fund(fund: Fund) -> Category {
    match fund {
        Fund::Dues => Category::Dues,
        Fund::Capital => Category::Capital,
    }
}

impl<'a> Classifier<'a> {
    pub(super) async fn load(cx: Context<'a>, group: &'a Group) -> Result<Self, Error> {
        Ok(Self {
            cx,
            group,
            credits: Credits::load(cx, group).await?,
            marks: OpeningMarks::load(cx, group).await?,
            differences: Box::pin(difference_entries(cx, group)).await?,
            ledger: index::of(cx, group),
        })
    }

    /// The parts add up to the line's amount, and are the same for every reader.
    pub(super) fn parts(&self, line: &Line<'_>) -> Vec<Part> {
        let credited = self.credits.of(LinePosition::of(line));
        let category = self.category(line, credited.is_some());
        let mut rest = signed(&line.movement);
        let mut parts = Vec::new();
        for credit in credited.unwrap_or_default() {
            rest = rest.saturating_sub(credit.amount);
            parts.push(Part {
                category: of_fund(credit.fund),
                amount: credit.amount,
                account: Some(credit.account),
            });
        }
        if rest != 0 {
            parts.push(Part {
                category,
                amount: rest,
                account: None,
            });
        }
        parts
    }

    /// Like [`Self::parts`], as the caller may see them. Only officers see how a payment is divided between members.
    pub(super) fn shown_parts(
        &self,
        line: &Line<'_>,
        directory: &Directory<'_>,
    ) -> Vec<LedgerPart> {
        let mut shown: Vec<LedgerPart> = Vec::new();
        for part in self.parts(line) {
            let account = part
                .account
                .filter(|_| self.cx.may(self.group, Operation::ReadArrears));
            let amount = part.amount.unsigned_abs();
            let same = shown.iter_mut().find(|other| {
                account.is_none() && other.member.is_none() && other.category == part.category
            });
            match same {
                Some(other) => other.amount = other.amount.saturating_add(amount),
                None => shown.push(LedgerPart {
                    category: part.category,
                    amount,
                    member: account.map(|account| directory.name(account)),
                }),
            }
        }
        shown
    }

    /// Classifies the amount that no member's account has. Once the accounts know a line, its record's payer is ignored.
    fn category(&self, line: &Line<'_>, is_in_accounts: bool) -> Category {
        let movement = movements::at(self.group, line.position.index);
        if let Source::Item { id, item, kind, .. } = &line.source {
            let side = self.differences.get(&movement.other);
            return match kind {
                _ if self.ledger.is_reversed(line) => Category::Reversed,
                _ if item.is_correction => Category::Partners,
                EntryKind::Return(payment) => self.of_cancelled(payment),
                _ if item.payer.is_some() && !is_in_accounts => Category::Dues,
                _ if side == Some(&Role::Payer) => Category::Spending,
                _ if side == Some(&Role::Payee) => Category::Income,
                EntryKind::Charge => Category::Spending,
                EntryKind::Income if movement.is_incoming && self.marks.is_opening(*id, item) => {
                    Category::Opening
                }
                EntryKind::Income => Category::Income,
            };
        }
        match movement.cause.as_str() {
            Movement::STAKE_RECEIVED | Movement::STAKE_RETURNED | Movement::CLAIM_PAID => {
                Category::Stakes
            }
            _ if is_partners_money(self.cx, self.group, line) => Category::Partners,
            Movement::PAYMENT_CANCELLED => self.of_cancelled(&movement.other),
            Movement::SHARE_RETURNED => Category::Spending,
            ENTRY => Category::Income,
            _ if movement.is_incoming => Category::Income,
            _ => self.of_payment(&movement.other),
        }
    }

    fn of_payment(&self, payee: &str) -> Category {
        repaid_fund(self.cx, self.group, payee).map_or(Category::Spending, of_fund)
    }

    fn of_cancelled(&self, payment: &str) -> Category {
        Key::parse(payment).map_or(Category::Spending, |key| self.of_payment(key.payee))
    }
}

/// Whether an entry is for a partner's ordinary payment, such as for tickets. Unlike a share, that is income.
fn is_purchase(cx: Context<'_>, joint: &Group, reference: &str) -> bool {
    if joint.remote().is_none() || joint.accounts().is_some() {
        let shares = &joint.history.settlements().share_references;
        return shares.iter().all(|(share, _)| share != reference);
    }
    // A site of release 0.1.1 doesn't list the shares, but this site knows its own group's decisions.
    let Some(Payer::Known(payer)) = payer_of(cx, reference) else {
        return false;
    };
    let pays =
        |action: &Action| matches!(action, Action::Spend { to, .. } if to == joint.address());
    let positions = movements::positions_to(cx, payer, joint.address());
    positions.into_iter().any(|position| {
        let payment = movements::at(payer, position.index);
        let key = key(payment, position);
        let proposal = payment.proposal.and_then(|id| payer.proposal(id));
        Key::parse(&key).is_some_and(|key| key.entry_reference(payer.address()) == reference)
            && proposal.is_some_and(|proposal| proposal.content.actions.iter().any(pays))
    })
}

/// Whether a line of joint books is a partner's share, its reversal or a refund.
fn is_partners_money(cx: Context<'_>, group: &Group, line: &Line<'_>) -> bool {
    let movement = movements::at(group, line.position.index);
    let payer = movement.other.split('/').next().unwrap_or_default();
    match movement.cause.as_str() {
        _ if group.joint_books().is_none() => false,
        Movement::PARTNER_SETTLED | Movement::DEBT_ASSIGNED => true,
        ENTRY => {
            group.state.seats.last_of(payer).is_some() && !is_purchase(cx, group, &movement.other)
        }
        _ => false,
    }
}
