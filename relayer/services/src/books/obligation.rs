//! An amount that one party owes another, with each side's bank transfers.
//!
//! A new kind needs a constructor that gives it a key and its sides, and a line in `obligations`. The arithmetic, the
//! forms and the check of a statement then apply to it. A party that isn't a group has no side.

use cosmwasm_std::Coin;
use folkmoot_api::books::Entry;
use folkmoot_api::funding::payee_seat;
use folkmoot_journal::{Group, Movement};

use super::access::{has_own_account, is_running};
use super::amounts::units;
use super::bank_account::PayTo;
use super::cancellations::has_return_entry;
use super::confirmation::Check;
use super::custody::{NOW, bank_for, holders, is_same};
use super::handovers::Handover;
use super::key::{Key, PaymentPosition, key};
use super::movements::{GroupPayment, has_earlier_entry, is_cancelled};
use super::obligation_types::{ObligationKind, Role};
use super::records::Payment;
use super::side::Side;
use super::transfers::{TransferKind, Transfers};
use crate::context::Context;
use crate::secret::id_of;

pub(super) struct Obligation<'a> {
    pub(super) kind: ObligationKind,
    /// The group whose books owe the money. With `key`, it identifies the obligation.
    pub(super) payer: &'a Group,
    pub(super) key: String,
    pub(super) amount: Coin,
    /// When it arose, in Unix seconds.
    pub(super) at: u64,
    /// Set for a payment in the payer's books.
    pub(super) position: Option<PaymentPosition>,
    /// Set if that payment is to a group with books.
    pub(super) between: Option<GroupPayment<'a>>,
    pub(super) handover: Option<Handover<'a>>,
    pub(super) is_cancelled: bool,
    /// The account holder's check of what another site reports.
    pub(super) check: Check,
    /// Set for a caller who is to transfer money to another group.
    pub(super) pay_to: Option<PayTo>,
    /// The payer's side comes first.
    pub(super) sides: Vec<Side<'a>>,
}

/// Returns a payment's ID in `to_pay`. That list can have several groups' payments.
pub(super) fn payment_id(payer: &Group, key: &str) -> String {
    match has_own_account(payer) {
        true => key.to_owned(),
        false => format!("{key}-{}", payer.address()),
    }
}

impl<'a> Obligation<'a> {
    pub(super) fn new(
        kind: ObligationKind,
        payer: &'a Group,
        key: String,
        amount: Coin,
        at: u64,
    ) -> Self {
        Self {
            kind,
            payer,
            key,
            amount,
            at,
            position: None,
            between: None,
            handover: None,
            is_cancelled: false,
            check: Check::default(),
            pay_to: None,
            sides: Vec::new(),
        }
    }

    pub(super) fn of_payment(
        cx: Context<'a>,
        payer: &'a Group,
        position: PaymentPosition,
        transfers: &Transfers,
    ) -> Self {
        let payment = &payer.history.movements[position.index];
        let between = GroupPayment::of(cx, payer, position);
        let kind = match &between {
            _ if payment.cause == Movement::PARTNER_SETTLED => ObligationKind::Refund,
            Some(between) if between.is_from_partner() => ObligationKind::Share,
            _ if payee_seat(&payment.other).is_some() => ObligationKind::Repayment,
            _ => ObligationKind::Expense,
        };
        let mut new = Self::new(
            kind,
            payer,
            key(payment, position),
            payment.coin.clone(),
            payment.at,
        );
        new.position = Some(position);
        new.is_cancelled = transfers.is_cancelled_by_payee(&new.key)
            || match is_cancelled(cx, payer, position) {
                true => new.accepts_cancellation(cx, payment, transfers),
                false => between.as_ref().is_some_and(GroupPayment::is_returned),
            };
        let stored = transfers.side(&new.key, "");
        let stays = match &between {
            // Nothing is owed to a joint group until all its partners have agreed.
            Some(between) => between.is_internal() || between.awaits_start(),
            None => {
                stored.is_empty()
                    && Payment::find(cx, payer, &payment.other)
                        .is_some_and(|record| record.is_write_off)
            }
        };
        let due = match new.is_cancelled || stays {
            true => 0,
            false => units(&payment.coin),
        };
        let bank = bank_for(cx.chain, payer, position.index);
        let mut sent = Side::new(cx, Role::Payer, (payer, bank), due, stored);
        if let Some(between) = &between {
            let received = new.payees_side(cx, between, transfers);
            if let Some(at) = between
                .paid_at()
                .filter(|_| received.sum(TransferKind::WrittenOff) == 0)
            {
                sent.imply(payer, &new.key, at);
            }
            new.sides.push(received);
        }
        new.sides.insert(0, sent);
        new.between = between;
        new
    }

    /// Where another group has the bank account, a decision can't cancel a payment that its treasurer has made.
    fn accepts_cancellation(
        &self,
        cx: Context<'_>,
        payment: &Movement,
        transfers: &Transfers,
    ) -> bool {
        let id = self.payment_id();
        has_own_account(self.payer)
            || transfers.paid(&self.key) == 0
            || holders(cx.chain, self.payer, NOW)
                .any(|books| has_return_entry(cx, books, &id, &payment.coin, payment.height))
    }

    fn payees_side(
        &self,
        cx: Context<'a>,
        between: &GroupPayment<'a>,
        transfers: &Transfers,
    ) -> Side<'a> {
        let recorded = between.recorded();
        let is_booked = recorded.is_some() || between.confirmation.is_some();
        let due = match !between.is_internal() && (is_booked || self.is_claimed(between)) {
            true => units(&self.amount),
            false => 0,
        };
        let stored = transfers.side(&self.key, between.to_bank.address());
        let mut side = Side::new(
            cx,
            Role::Payee,
            (between.payee, between.to_bank),
            due,
            stored,
        );
        if between.confirmation.is_none() {
            side.booked = 0;
        }
        // An entry that only prepares a write-off doesn't say that the money has arrived.
        side.is_stated |= side.drafts.contains(&between.entry.reference);
        let confirmed_at = between
            .confirmation
            .map(|index| between.payee.history.movements[index].at);
        // The debtor's own entry says nothing about the payee's bank account.
        let vouched =
            recorded.filter(|recorded| confirmed_at.is_some() || !between.is_by_payer(recorded));
        if let Some(at) = vouched.map(|recorded| recorded.at).or(confirmed_at) {
            side.imply(self.payer, &self.key, at);
        }
        side
    }

    /// Whether the payee's books expect an entry for a payment that they lack. The payer's cancellation doesn't change that.
    fn is_claimed(&self, between: &GroupPayment<'_>) -> bool {
        if between.is_returned_share() || !is_running(between.payee) || between.is_dropped_share() {
            return false;
        }
        self.kind != ObligationKind::Refund || !has_earlier_entry(between)
    }

    pub(super) fn of_handover(
        cx: Context<'a>,
        handover: Handover<'a>,
        transfers: &Transfers,
    ) -> Self {
        let joint = handover.joint;
        let mut new = Self::new(
            ObligationKind::Handover,
            joint,
            handover.key.clone(),
            handover.amount.clone(),
            handover.at,
        );
        let due = match is_same(handover.from_bank, handover.to_bank) {
            true => 0,
            false => units(&handover.amount),
        };
        for (role, group, bank, receiver) in [
            (Role::Payer, handover.from_bank, handover.from_bank, ""),
            (
                Role::Payee,
                joint,
                handover.to_bank,
                handover.to_bank.address(),
            ),
        ] {
            new.sides.push(Side::new(
                cx,
                role,
                (group, bank),
                due,
                transfers.side(&new.key, receiver),
            ));
        }
        let is_whole = new
            .sides
            .iter()
            .all(|side| side.sum(TransferKind::WrittenOff) == 0);
        if handover.waiting.is_none() && is_whole {
            for side in &mut new.sides {
                side.imply(joint, &new.key, handover.at);
            }
        }
        new.handover = Some(handover);
        new
    }

    /// Returns the ID that pages and routes use. Each kind keeps the form in which it was released.
    pub(super) fn id(&self) -> String {
        let payer = self.payer.address();
        if let Some(GroupPayment { entry, payee, .. }) = &self.between {
            return id_of(&format!(
                "{} {} {}",
                entry.reference,
                entry.amount,
                payee.address()
            ));
        }
        match (&self.handover, self.position) {
            (Some(handover), _) => id_of(&format!("{payer} {}", handover.reference)),
            (None, Some(_)) => self.payment_id(),
            (None, None) => {
                let receiver = self
                    .side(Role::Payee)
                    .map_or("", |side| side.bank.address());
                id_of(&format!("{payer} {} {receiver}", self.key))
            }
        }
    }

    pub(super) fn payment_id(&self) -> String {
        payment_id(self.payer, &self.key)
    }

    pub(super) fn payee_address(&self) -> &str {
        Key::parse(&self.key).map_or("", |key| key.payee)
    }

    /// Whether an excess on this obligation may really be the transfer for another of the same payer.
    pub(super) fn resembles(&self, other: &Obligation<'_>) -> bool {
        self.payee_address() == other.payee_address()
            || (self.kind == ObligationKind::Lost && self.amount == other.amount)
    }

    pub(super) fn movement(&self) -> Option<&'a Movement> {
        self.payer.history.movements.get(self.position?.index)
    }

    pub(super) fn coin(&self, amount: i64) -> Coin {
        Coin::new(amount.unsigned_abs(), &self.amount.denom)
    }

    pub(super) fn side(&self, role: Role) -> Option<&Side<'a>> {
        self.sides.iter().find(|side| side.role == role)
    }

    /// Whether this group or its bank account is on the given side.
    pub(super) fn has(&self, role: Role, group: &Group) -> bool {
        self.side(role).is_some_and(|side| side.belongs_to(group))
    }

    /// Returns the amount that the payer's treasurer has yet to transfer.
    pub(super) fn to_pay(&self) -> i64 {
        self.side(Role::Payer).map_or(0, |side| side.owed().max(0))
    }

    pub(super) fn bank_details(&self) -> Option<String> {
        self.pay_to.as_ref().map(|account| account.text.clone())
    }

    /// Whether it must not be paid until two members have confirmed it.
    pub(super) const fn is_withheld(&self) -> bool {
        self.check.to_check.is_some()
    }

    /// Returns the entry that the payee has yet to confirm or accept.
    pub(super) fn awaited_entry(&self) -> Option<&Entry> {
        self.side(Role::Payee).filter(|side| !side.is_ended)?;
        let Some(between) = &self.between else {
            return self.handover.as_ref()?.waiting;
        };
        (between.confirmation.is_none() && self.is_claimed(between)).then_some(&between.entry)
    }

    /// Whether a treasurer's figures speak against an entry for the whole amount. The contract accepts no other.
    pub(super) fn is_incomplete(&self) -> bool {
        match self.sides.as_slice() {
            [_, received] if received.due == 0 => false,
            [_, received] if received.is_stated => received.is_ended || received.owed() > 0,
            [sent, _] => self.is_cancelled || (sent.is_stated && sent.paid() != sent.due),
            _ => false,
        }
    }

    /// Whether a side needs more than one transfer of the whole amount and its entry.
    pub(super) fn differs(&self, side: &Side<'_>) -> bool {
        let is_unusual =
            side.is_stated || self.is_incomplete() || self.kind == ObligationKind::Claim;
        side.to_enter() != 0 || (side.owed() != 0 && is_unusual)
    }

    pub(super) fn is_open(&self) -> bool {
        self.sides.iter().any(Side::is_open) || self.awaited_entry().is_some()
    }

    /// Whether a group has ended its own part, whatever the other side still claims.
    pub(super) fn is_over_for(&self, group: &Group) -> bool {
        let mut own = self.sides.iter().filter(|side| side.belongs_to(group));
        own.all(|side| side.is_ended && !side.is_open())
    }
}
