//! An amount that one party owes another, with each side's bank transfers.
//!
//! A new kind needs a constructor that gives it a key and its sides, and a line in `list::gather`. The arithmetic, the
//! forms and the check of a statement then apply to it. A party that isn't a group has no side.

use cosmwasm_std::Coin;
use folkmoot_api::books::Entry;
use folkmoot_api::funding::payee_seat;
use folkmoot_journal::{Group, Movement};
use folkmoot_rules::SeatId;

use super::partial_shares::part_to_enter;
use crate::base::context::Context;
use crate::base::secret::id_of;
use crate::books::bank_account::PayTo;
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::{TransferKind, Transfers};
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::access::{has_own_account, is_running, payment_id, takes_late_income};
use crate::books::common::custody::{NOW, bank_for, holders, is_same};
use crate::books::history::amounts::{total, units};
use crate::books::history::key::{Key, PaymentPosition, key};
use crate::books::history::movements;
use crate::books::history::periods::debt_for;
use crate::books::joint::confirmation::Check;
use crate::books::joint::handovers::Handover;
use crate::books::ledger::cancellable::is_cancelled;
use crate::books::ledger::cancellations::has_return_entry;
use crate::books::ledger::committee_returns;
use crate::books::ledger::group_payment::{GroupPayment, earlier_entry};
use crate::books::ledger::records::Payment;

/// The member who owes dues.
pub(crate) struct Debtor {
    pub(crate) account: SeatId,
    /// The first day of the latest charge, such as `2027-01-01`.
    pub(crate) due_from: Option<String>,
    /// The ID of the latest returned payment.
    pub(crate) returned: Option<String>,
    /// The reference for her transfers.
    pub(crate) reference: String,
}

pub(crate) struct Obligation<'a> {
    pub(crate) kind: ObligationKind,
    /// The group whose books owe the money. With `key`, it identifies the obligation.
    pub(crate) payer: &'a Group,
    pub(crate) key: String,
    pub(crate) amount: Coin,
    /// When it arose, in Unix seconds.
    pub(crate) at: u64,
    /// Set for a payment in the payer's books.
    pub(crate) position: Option<PaymentPosition>,
    /// Set if that payment is to a group with books.
    pub(crate) between: Option<GroupPayment<'a>>,
    pub(crate) handover: Option<Handover<'a>>,
    /// Set for dues. A member has no side, so `payer` is then the group that she owes.
    pub(crate) member: Option<Debtor>,
    /// Says how a claim arose or that a correction is waiting, in the caller's language.
    pub(crate) explanation: Option<String>,
    pub(crate) is_cancelled: bool,
    /// Whether it is a partner's balance with a venture, which no contract records.
    pub(crate) is_balance: bool,
    /// Set for a refund or a handover whose amount a balance has changed.
    pub(crate) change: Option<i64>,
    /// The IDs of the refunds that a balance has replaced.
    pub(crate) earlier_ids: Vec<String>,
    /// Whether the next entry is for part of a share, or takes back a share that has bounced.
    pub(crate) is_partial: bool,
    /// The account holder's check of what another site reports.
    pub(crate) check: Check,
    /// Set for a caller who is to transfer money to another group.
    pub(crate) pay_to: Option<PayTo>,
    /// The payer's side comes first.
    pub(crate) sides: Vec<Side<'a>>,
}

impl<'a> Obligation<'a> {
    pub(crate) fn new(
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
            member: None,
            explanation: None,
            is_cancelled: false,
            is_balance: false,
            change: None,
            earlier_ids: Vec::new(),
            is_partial: false,
            check: Check::default(),
            pay_to: None,
            sides: Vec::new(),
        }
    }

    pub(crate) fn of_payment(
        cx: Context<'a>,
        payer: &'a Group,
        position: PaymentPosition,
        transfers: &Transfers,
    ) -> Self {
        let payment = movements::at(payer, position.index);
        let between = GroupPayment::of(cx, payer, position);
        let debt = debt_for(payer, position.index);
        let kind = match &between {
            _ if payment.cause == Movement::PARTNER_SETTLED || debt.is_some() => {
                ObligationKind::Refund
            }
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
            || if is_cancelled(cx, payer, position) {
                new.accepts_cancellation(cx, payment, transfers)
            } else {
                between.as_ref().is_some_and(GroupPayment::is_returned)
            };
        let stored = transfers.side(&new.key, "");
        let is_write_off =
            || Payment::find(cx, payer, &payment.other).is_some_and(|record| record.is_write_off);
        let due = match &between {
            _ if new.is_cancelled => 0,
            // Nothing is owed to a joint group until all its partners have agreed.
            Some(between) if between.awaits_start() => 0,
            Some(between) if between.is_internal() => between.booked_elsewhere,
            Some(between) => between.due,
            None if stored.is_empty() && is_write_off() => 0,
            None => units(&payment.coin),
        };
        let debtor = debt
            .and_then(|debt| cx.chain.group(&debt.debtor))
            .unwrap_or(payer);
        let bank = bank_for(cx.chain, payer, position.index);
        let sent = Side::new(cx, Role::Payer, (debtor, bank), due, stored);
        match between {
            Some(between) => new.add_both_sides(cx, sent, between, transfers),
            None => new.sides.push(sent),
        }
        new
    }

    fn add_both_sides(
        &mut self,
        cx: Context<'a>,
        mut sent: Side<'a>,
        mut between: GroupPayment<'a>,
        transfers: &Transfers,
    ) {
        let received = self.payees_side(cx, &between, transfers);
        // A partner's entry in the joint books counts as having paid.
        if between.payee.joint_books().is_some() && received.sum(TransferKind::WrittenOff) == 0 {
            let mark = between.waiting().or_else(|| between.disputed_mark());
            let amount = if between.is_internal() {
                between.booked_elsewhere
            } else {
                between.entered_with(mark)
            };
            if let Some(recorded) = mark.or_else(|| between.recorded()) {
                sent.imply(self.payer, &self.key, amount, recorded.at);
            }
        }
        if !self.is_cancelled && between.is_dropped_share() {
            sent.due = 0;
            sent.booked = units(&self.amount);
            sent.is_ended = sent.owed() == 0;
        }
        if let Some(part) = part_to_enter(cx, &between, &received) {
            between.entry.amount = self.coin(part);
            between.entry.reversal = part < 0;
            self.is_partial = true;
        }
        self.sides = vec![sent, received];
        self.between = Some(between);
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
            || committee_returns::is_decided(cx, self.payer, &self.key)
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
        let is_booked =
            (recorded.is_some() && !between.is_returned_share()) || between.confirmation.is_some();
        let due = if !between.is_internal() && (is_booked || self.is_claimed(between)) {
            between.due.saturating_sub(between.booked_elsewhere)
        } else {
            0
        };
        let stored = transfers.side(&self.key, between.to_bank.address());
        let mut side = Side::new(
            cx,
            Role::Payee,
            (between.payee, between.to_bank),
            due,
            stored,
        );
        if between.is_internal() {
            return side;
        }
        side.booked = between.booked.saturating_sub(between.booked_elsewhere);
        // An entry that only prepares a write-off doesn't say that the money has arrived.
        side.is_stated |= side.drafts.contains(&between.entry.reference);
        let confirmed_at = between
            .confirmation
            .map(|index| movements::at(between.payee, index).at);
        // The debtor's own entry says nothing about the payee's bank account.
        let vouched =
            recorded.filter(|recorded| recorded.ended.is_none() && !between.is_by_payer(recorded));
        if let Some(at) = recorded.map(|recorded| recorded.at).or(confirmed_at) {
            let amount = between
                .entered_with(vouched)
                .saturating_sub(between.booked_elsewhere);
            side.imply(self.payer, &self.key, amount, at);
        }
        side
    }

    /// Whether the payee's books expect an entry for a payment that they lack. The payer's cancellation doesn't change that.
    fn is_claimed(&self, between: &GroupPayment<'_>) -> bool {
        // The last settlement deals with the unpaid shares of closed books.
        let is_open = is_running(between.payee)
            || (takes_late_income(between.payee) && !between.is_divisible);
        if between.is_returned_share() || !is_open || between.is_dropped_share() {
            return false;
        }
        self.kind != ObligationKind::Refund || earlier_entry(between).is_none()
    }

    pub(crate) fn of_handover(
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
        let earlier = total(handover.earlier_parts.iter().map(|(_, amount)| *amount));
        let whole = if is_same(handover.from_bank, handover.to_bank) {
            earlier
        } else {
            units(&handover.amount)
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
            let due = match role {
                Role::Payer => whole,
                Role::Payee => whole.saturating_sub(earlier),
            };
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
        for side in &mut new.sides {
            side.is_stated |= side.drafts.contains(&handover.reference);
            if side.role == Role::Payee && !handover.is_accepted && handover.waiting.is_none() {
                side.booked = 0;
            }
            if handover.is_accepted && is_whole {
                side.imply(joint, &new.key, side.due, handover.at);
            }
        }
        new.handover = Some(handover);
        new
    }

    /// Returns the ID that pages and routes use. Each kind keeps the form in which it was released.
    pub(crate) fn id(&self) -> String {
        let payer = self.payer.address();
        if self.member.is_some() {
            return format!("{}-{}", self.key, id_of(payer));
        }
        if let Some(GroupPayment { entry, payee, .. }) = &self.between {
            return id_of(&format!(
                "{} {} {}",
                entry.reference,
                self.amount,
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

    pub(crate) fn payment_id(&self) -> String {
        payment_id(self.payer, &self.key)
    }

    /// Returns the group that has to pay. It is a partner if a joint group's settlement has left a debt between two of them.
    pub(crate) fn debtor(&self) -> &'a Group {
        self.side(Role::Payer).map_or(self.payer, |side| side.group)
    }

    pub(crate) fn payee_address(&self) -> &str {
        Key::parse(&self.key).map_or("", |key| key.payee)
    }

    /// Whether an excess on this obligation may really be the transfer for another of the same payer.
    pub(crate) fn resembles(&self, other: &Obligation<'_>) -> bool {
        if self.member.is_some() || other.member.is_some() {
            return false;
        }
        self.payee_address() == other.payee_address()
            || (self.kind == ObligationKind::Lost && self.amount == other.amount)
    }

    /// For a refund that stays in one bank account, returns the reference under which it was entered before a restore.
    pub(crate) fn earlier_own_refund(&self) -> Option<&'a String> {
        let between = self.between.as_ref()?;
        if self.kind != ObligationKind::Refund || !between.is_internal() || between.booked != 0 {
            return None;
        }
        earlier_entry(between)
    }

    pub(crate) fn movement(&self) -> Option<&'a Movement> {
        movements::get(self.payer, self.position?.index)
    }

    pub(crate) fn coin(&self, amount: i64) -> Coin {
        Coin::new(amount.unsigned_abs(), &self.amount.denom)
    }

    pub(crate) fn side(&self, role: Role) -> Option<&Side<'a>> {
        self.sides.iter().find(|side| side.role == role)
    }

    /// Returns the part of its claim that the payee has given up.
    pub(crate) fn written_off(&self) -> i64 {
        self.side(Role::Payee)
            .map_or(0, |side| side.sum(TransferKind::WrittenOff).max(0))
    }

    pub(crate) fn is_written_off(&self) -> bool {
        self.written_off() > 0
    }

    /// Whether this group or its bank account is on the given side.
    pub(crate) fn has(&self, role: Role, group: &Group) -> bool {
        self.side(role).is_some_and(|side| side.belongs_to(group))
    }

    /// Returns the amount that the payer's treasurer has yet to transfer, without any that the payee has written off.
    pub(crate) fn to_pay(&self) -> i64 {
        let owed = self.side(Role::Payer).map_or(0, Side::owed);
        owed.saturating_sub(self.written_off()).max(0)
    }

    /// Returns the part of an amount owed that counts as approved but not yet paid. Only a payment in the books has one.
    pub(crate) fn unpaid(&self, side: &Side<'_>, owed: i64) -> i64 {
        if side.role != Role::Payer || self.position.is_none() {
            return 0;
        }
        owed.saturating_sub(self.written_off()).max(0)
    }

    pub(crate) fn bank_details(&self) -> Option<String> {
        self.pay_to.as_ref().map(|account| account.text.clone())
    }

    /// Whether it must not be paid until two members have confirmed it.
    pub(crate) const fn is_withheld(&self) -> bool {
        self.check.to_check.is_some()
    }

    /// Returns the entry that the payee has yet to confirm or accept.
    pub(crate) fn awaited_entry(&self) -> Option<&Entry> {
        // Even a handover that was settled outside must be accepted, or the books couldn't enter the difference.
        let Some(between) = &self.between else {
            return self.handover.as_ref()?.waiting;
        };
        self.side(Role::Payee)
            .filter(|side| !side.is_ended && !side.enters_transfers)?;
        (self.is_partial || (between.rest() > 0 && self.is_claimed(between)))
            .then_some(&between.entry)
    }

    /// Whether only an unconfirmed entry says that the money has reached this side.
    pub(crate) fn awaits_confirmation(&self, side: &Side<'_>) -> bool {
        side.role == Role::Payee && !side.is_stated && self.awaited_entry().is_some()
    }

    /// Whether a treasurer's figures speak against the awaited entry.
    pub(crate) fn is_incomplete(&self) -> bool {
        match self.sides.as_slice() {
            [_, received] if received.due == 0 || self.is_partial => false,
            [_, received] if received.is_ended && self.handover.is_some() => false,
            [_, received] if received.is_stated => received.is_ended || received.owed() > 0,
            [sent, _] => self.is_cancelled || (sent.is_stated && sent.paid() != sent.due),
            _ => false,
        }
    }

    /// Whether a side needs more than one transfer of the whole amount and its entry.
    pub(crate) fn differs(&self, side: &Side<'_>) -> bool {
        let is_unusual = side.is_stated
            || side.owed() < 0
            || self.is_incomplete()
            || self.is_balance
            || side.enters_transfers
            || self.kind == ObligationKind::Claim;
        // A balance can grow after it was paid, and is then listed as a new payment.
        let is_listed = self.open_balance(side.role, side.group).is_some();
        side.to_enter() != 0 || (side.owed() != 0 && is_unusual && !is_listed)
    }

    pub(crate) fn is_open(&self) -> bool {
        self.sides.iter().any(Side::is_open) || self.awaited_entry().is_some()
    }

    /// Whether a group has ended its own part, whatever the other side still claims.
    pub(crate) fn is_over_for(&self, group: &Group) -> bool {
        let mut own = self.sides.iter().filter(|side| side.belongs_to(group));
        own.all(|side| {
            side.is_ended
                && !side.is_open()
                && (side.role == Role::Payer || self.awaited_entry().is_none())
        })
    }
}
