//! A treasurer records what really moved in her own bank account, and corrects her mistakes.

use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::list as obligations;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::books::accounts;
use crate::books::bank_transfers::balance::carry;
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::{self, MAX_ROWS, Transfer, TransferKind};
use crate::books::bank_transfers::types::{ObligationKind, Role, TransferStep, TransferUpdate};
use crate::books::common::access::{keeper, not_the_treasurer, require_books};
use crate::books::common::custody::is_same;
use crate::books::common::input::{check_amount, check_line, checked_date, date_of, invalid};
use crate::books::common::{second_member, time_zone};
use crate::books::ledger::cancellations;
use crate::books::obligations::obligation::Obligation;

/// One side of an obligation, as the caller acts on it.
#[derive(Clone, Copy)]
pub(crate) struct Target<'a> {
    pub(crate) cx: Context<'a>,
    pub(crate) obligation: &'a Obligation<'a>,
    pub(crate) side: &'a Side<'a>,
}

impl<'a> Target<'a> {
    pub(crate) fn new(
        cx: Context<'a>,
        obligation: &'a Obligation<'a>,
        role: Role,
    ) -> Result<Self, Error> {
        let side = obligation
            .side(role)
            .ok_or_else(|| Error::missing("not-waiting"))?;
        Ok(Self {
            cx,
            obligation,
            side,
        })
    }

    pub(crate) fn is_treasurer(self) -> bool {
        let operation = match self.side.role {
            Role::Payer => Operation::MarkPaid,
            Role::Payee => Operation::KeepBooks,
        };
        keeper(self.cx, self.side.bank, operation).is_some()
    }

    pub(crate) fn require_treasurer(self) -> Result<(), Error> {
        if !self.is_treasurer() {
            return Err(not_the_treasurer(self.cx, self.side.bank));
        }
        Ok(())
    }

    /// A joint group can't give up a current partner's share, which would then count as paid in.
    pub(crate) fn is_due_share(self) -> bool {
        self.obligation.kind == ObligationKind::Share
            && self.side.role == Role::Payee
            && (self.side.owed() > 0 || self.obligation.awaited_entry().is_some())
    }

    pub(crate) fn can_settle(self) -> bool {
        let needs_bank = self.side.due != 0 || self.side.is_stated;
        // A waiting entry must first be confirmed or discarded, or its money would be entered twice.
        let between = self
            .obligation
            .between
            .as_ref()
            .filter(|_| self.side.role == Role::Payee);
        let has_entry = between.is_some_and(|between| between.waiting().is_some());
        needs_bank
            && !has_entry
            && self.obligation.is_open()
            && !self.side.is_ended
            && self.side.settlement().is_none()
            && !self.is_due_share()
    }

    pub(crate) fn may_take_back(self, row: &Transfer) -> bool {
        if self.obligation.member.is_some() && !self.cx.may(self.side.bank, Operation::ReadArrears)
        {
            return false;
        }
        match row.kind {
            // Such a row only repeats another obligation's transfer.
            TransferKind::Carried if row.number > self.side.next_number => false,
            TransferKind::Moved | TransferKind::Marked | TransferKind::Carried => {
                self.is_treasurer()
            }
            TransferKind::Settled => {
                self.is_treasurer()
                    || (!self.side.is_ended && self.cx.may(self.side.bank, Operation::ConfirmEntry))
            }
            _ => false,
        }
    }

    /// Returns the obligations whose excess in this bank account may be this obligation's transfer.
    pub(crate) fn earlier(self, list: &'a [Obligation<'a>]) -> Vec<Self> {
        let own = self.obligation;
        if self.side.owed() <= 0 {
            return Vec::new();
        }
        let others = list.iter().filter_map(|obligation| {
            let side = obligation
                .side(self.side.role)
                .filter(|side| side.owed() < 0)?;
            // A lost handover or direct refund is listed like a payment, so its sides name other books.
            let is_lost = obligation.kind == ObligationKind::Lost;
            let is_same_money = is_same(obligation.payer, own.payer)
                && (is_lost || is_same(side.group, self.side.group))
                && is_same(side.bank, self.side.bank);
            (obligation.resembles(own) && is_same_money).then_some(Self {
                obligation,
                side,
                ..self
            })
        });
        others.collect()
    }

    /// Builds the side's next row. A transfer that only an entry stood for is stored first, so that it still counts.
    fn rows(
        self,
        kind: TransferKind,
        amount: i64,
        reference: &str,
        at: u64,
    ) -> Result<Vec<Transfer>, Error> {
        let Self {
            cx,
            obligation,
            side,
        } = self;
        cx.require_active(side.bank.address())?;
        if side.next_number >= MAX_ROWS {
            return Err(invalid(say!(
                cx.words,
                "fault-transfer-rows",
                limit = MAX_ROWS.to_string()
            )));
        }
        let mut rows: Vec<_> = side.implied().cloned().into_iter().collect();
        rows.push(Transfer {
            amount,
            reference: reference.to_owned(),
            ..side.row(obligation.payer, &obligation.key, kind, at)
        });
        for (row, number) in rows.iter_mut().zip(side.next_number..) {
            row.number = number;
            row.seat = cx.member_of(side.bank)?.seat.0.into();
        }
        Ok(rows)
    }

    pub(crate) async fn add(
        self,
        kind: TransferKind,
        amount: i64,
        reference: &str,
    ) -> Result<(), Error> {
        store(self.cx, &self.rows(kind, amount, reference, self.cx.now())?).await
    }

    pub(crate) async fn record(
        self,
        amount: i64,
        date: Option<&str>,
        reference: &str,
    ) -> Result<(), Error> {
        let cx = self.cx;
        self.require_treasurer()?;
        check_amount(amount.unsigned_abs())?;
        if !reference.is_empty() {
            check_line("reference", reference, MAX_NAME)?;
        }
        if amount < 0 && self.side.paid().saturating_add(amount) < 0 {
            let money = |amount| cx.words.money(&self.obligation.coin(amount));
            return Err(invalid(say!(
                cx.words,
                "fault-transfer-back",
                amount = money(amount),
                limit = money(self.side.paid().max(0))
            )));
        }
        if amount > 0 && self.side.role == Role::Payer && self.side.owed() > 0 {
            if self.needs_approval() {
                return Err(Error::conflict("claim-needs-vote"));
            }
            require_payable(self.obligation)?;
        }
        let day = checked_date(cx, date)?;
        let words = &time_zone::words(cx, self.side.bank).await?;
        let today = date_of(Context { words, ..cx }, cx.now());
        let at = if date.is_none() || day == today {
            cx.now()
        } else {
            words.read_date(&day.to_string()).unwrap_or_default()
        };
        store(cx, &self.rows(TransferKind::Moved, amount, reference, at)?).await
    }

    async fn take_back(
        self,
        list: &'a [Obligation<'a>],
        number: u32,
        reason: &str,
    ) -> Result<(), Error> {
        let cx = self.cx;
        let row = self.side.rows.iter().find(|row| row.number == number);
        let row = row.ok_or_else(|| Error::missing("not-waiting"))?;
        if !self.may_take_back(row) {
            self.require_treasurer()?;
            return Err(Error::missing("not-waiting"));
        }
        if let Some(member) = &self.obligation.member {
            return Box::pin(accounts::take_back(
                cx,
                self.side.bank,
                member.account,
                number,
                reason,
            ))
            .await;
        }
        let mut rows = self.rows(TransferKind::TakenBack, number.into(), "", cx.now())?;
        if row.kind == TransferKind::Carried
            && let Some(other) = list.iter().find(|other| other.id() == row.reference)
        {
            for side in other
                .sides
                .iter()
                .filter(|side| is_same(side.bank, self.side.bank))
            {
                // Together, the two rows move nothing at the bank.
                let is_twin = |twin: &&Transfer| {
                    twin.kind == row.kind
                        && twin.at == row.at
                        && side.signed(twin.amount) == self.side.signed(row.amount).saturating_neg()
                };
                if let Some(twin) = side.rows.iter().find(is_twin) {
                    let other = Self::new(cx, other, side.role)?;
                    rows.extend(other.rows(
                        TransferKind::TakenBack,
                        twin.number.into(),
                        "",
                        cx.now(),
                    )?);
                }
            }
        }
        store(cx, &rows).await
    }

    async fn count_earlier(self, list: &'a [Obligation<'a>], id: &str) -> Result<(), Error> {
        self.require_treasurer()?;
        let earlier = self
            .earlier(list)
            .into_iter()
            .find(|other| other.obligation.id() == id);
        let earlier = earlier.ok_or_else(|| Error::missing("not-waiting"))?;
        let amount = self.side.owed().min(earlier.side.owed().saturating_neg());
        let now = self.cx.now();
        let own_id = self.obligation.id();
        let mut rows = Vec::new();
        for (changed, amount) in carry([(id, amount)], [(own_id.as_str(), amount)]) {
            let (target, other) = if changed == id {
                (earlier, own_id.as_str())
            } else {
                (self, id)
            };
            rows.extend(target.rows(TransferKind::Carried, amount, other, now)?);
        }
        store(self.cx, &rows).await
    }

    async fn set_off(self, list: &'a [Obligation<'a>]) -> Result<(), Error> {
        self.require_treasurer()?;
        let (other, amount) = self
            .opposite_debt(list)
            .ok_or_else(|| Error::missing("not-waiting"))?;
        let now = self.cx.now();
        let mut rows = self.rows(TransferKind::Carried, amount, &other.obligation.id(), now)?;
        rows.extend(other.rows(TransferKind::Carried, amount, &self.obligation.id(), now)?);
        store(self.cx, &rows).await
    }

    async fn settle(self, reason: &str) -> Result<(), Error> {
        self.require_treasurer()?;
        check_line("reason", reason, MAX_TITLE)?;
        if self.is_due_share() {
            return Err(Error::conflict("share-is-due"));
        }
        if !self.can_settle() {
            return Err(Error::missing("not-waiting"));
        }
        let rows = self.rows(
            TransferKind::Settled,
            self.side.owed(),
            reason,
            self.cx.now(),
        )?;
        if let Some(row) = rows.last() {
            second_member::endorse(self.cx, self.side.bank, &row.subject()).await?;
        }
        store(self.cx, &rows).await
    }

    async fn confirm_settlement(self) -> Result<(), Error> {
        let row = self
            .side
            .settlement()
            .ok_or_else(|| Error::missing("not-waiting"))?;
        second_member::endorse(self.cx, self.side.bank, &row.subject()).await?;
        Ok(())
    }
}

/// Refuses a payment that waits for two members, or for a vote on cancelling it.
pub(crate) fn require_payable(obligation: &Obligation<'_>) -> Result<(), Error> {
    match obligation.position {
        _ if obligation.is_withheld() => Err(Error::conflict("transfer-withheld")),
        Some(position) if cancellations::is_on_hold(obligation.payer, position) => {
            Err(Error::conflict("payment-on-hold"))
        }
        _ => Ok(()),
    }
}

async fn store(cx: Context<'_>, rows: &[Transfer]) -> Result<(), Error> {
    if !transfers::append(cx.db, rows).await? {
        return Err(Error::conflict("transfers-changed"));
    }
    Ok(())
}

/// Adds a row to the caller's own side of an obligation. It changes no balance.
pub async fn update_transfers(
    cx: Context<'_>,
    group: &Group,
    update: &TransferUpdate,
) -> Result<(), Error> {
    require_books(cx, group)?;
    let list = obligations::with_dues(cx, group, &update.id, 1).await?;
    let target = Target::new(
        cx,
        obligations::find(&list, group, &update.id)?,
        update.role,
    )?;
    if update.version != target.side.next_number {
        return Err(Error::conflict("transfers-changed"));
    }
    match &update.step {
        TransferStep::TakeBack { number, reason } => target.take_back(&list, *number, reason).await,
        _ if target.obligation.member.is_some() => Err(Error::conflict("dues-need-entry")),
        TransferStep::Record {
            amount,
            date,
            reference,
        } => target.record(*amount, date.as_deref(), reference).await,
        TransferStep::CountEarlier { id } => target.count_earlier(&list, id).await,
        TransferStep::SetOff {} => target.set_off(&list).await,
        TransferStep::Settle { reason } => target.settle(reason).await,
        TransferStep::ConfirmSettlement {} => target.confirm_settlement().await,
    }
}
