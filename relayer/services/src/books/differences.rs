//! Prepares the entry or the decision that brings the books to the bank when an amount will never be transferred.

use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::access::{record_order, require_books, require_recorder};
use super::decisions::{proposal_of, propose};
use super::input::date_of;
use super::obligation_types::{ObligationSide, Role};
use super::obligation_views::{heading, parties};
use super::records::{EntryKind, Income, IncomeItem, Party, Payment};
use super::shares::unspent;
use super::transfer_steps::Target;
use super::transfers::TransferKind;
use super::types::{DraftEntry, Order};
use super::{income, obligations};
use crate::context::Context;
use crate::error::Error;
use crate::preflight::require_proposer;
use crate::register::PrivateText;
use crate::secret::random_token;

impl Target<'_> {
    /// Only a creditor writes off: a payee that is short, or a payer that has paid too much.
    pub(super) fn can_write_off(self) -> bool {
        self.side.signed(self.side.owed()) > 0
            && !self.is_due_share()
            && !self.is_write_off_proposed()
    }

    pub(super) fn is_write_off_proposed(self) -> bool {
        let proposals = self.side.books(self.cx).unfinished();
        let mut actions = proposals.flat_map(|proposal| &proposal.content.actions);
        actions.any(
            |action| matches!(action, Action::Spend { to, .. } if self.side.drafts.contains(to)),
        )
    }

    /// Says which obligation a record is about. It names no member, because a record can't be erased.
    fn subject(self) -> String {
        let Self { cx, obligation, .. } = self;
        say!(
            cx.words,
            "transfer-subject",
            amount = cx.words.money(&obligation.amount),
            day = cx.words.full_date(obligation.at)
        )
    }
}

/// Proposes to give up what the caller's side is owed. The books count that as spending, so the proposal is a payment,
/// with a payment's threshold and review. Nobody transfers it.
///
/// If the books have too little for that, the order first enters the claim itself. Call this again once that is confirmed.
pub async fn propose_write_off(
    cx: Context<'_>,
    group: &Group,
    wanted: &ObligationSide,
) -> Result<Order, Error> {
    require_books(cx, group)?;
    let list = obligations::all(cx, group).await?;
    let target = Target::new(
        cx,
        obligations::find(&list, group, &wanted.id)?,
        wanted.role,
    )?;
    let Target {
        obligation, side, ..
    } = target;
    target.require_treasurer()?;
    if target.is_due_share() {
        return Err(Error::conflict("share-is-due"));
    }
    if !target.can_write_off() {
        return Err(Error::conflict("not-the-creditor"));
    }
    let books = side.books(cx);
    require_proposer(cx, books)?;
    let amount = obligation.coin(side.owed());
    if side.lacks() > 0 && unspent(books, &amount.denom) < amount.amount {
        return enter_claim(target).await;
    }
    let title = match side.role {
        Role::Payer => "transfer-title-excess",
        Role::Payee => "transfer-title-write-off",
    };
    let title = say!(
        cx.words,
        title,
        amount = cx.words.money(&amount),
        subject = target.subject(),
        payer = parties(cx, obligation).0
    );
    let record = PrivateText::record(&Payment {
        payee: Party::Named(say!(cx.words, "transfer-no-payee")),
        description: title.clone(),
        bank_details: String::new(),
        member_details: None,
        receipt: None,
        receipt_digest: None,
        is_write_off: true,
    });
    let to = record.reference().address(cx.prefix).unwrap_or_default();
    cx.keep_private(books.address(), &[record]).await?;
    target
        .add(TransferKind::WrittenOff, side.owed(), &to)
        .await?;
    let action = Action::Spend {
        to,
        amount: vec![amount],
        cycle: None,
    };
    propose(cx, books, proposal_of(&title, action))
}

async fn enter_claim(target: Target<'_>) -> Result<Order, Error> {
    let Target {
        cx,
        obligation,
        side,
    } = target;
    let Some(between) = &obligation.between else {
        return Ok(enter(target, side.lacks(), &random_token()).await?.order);
    };
    if between.recorded().is_some() {
        return Err(Error::conflict("claim-awaits-entry"));
    }
    let recorder = require_recorder(cx, between.payee)?;
    let entry = between.entry.clone();
    target
        .add(TransferKind::WrittenOff, side.owed(), &entry.reference)
        .await?;
    Ok(record_order(cx, between.payee, recorder, entry))
}

/// Records the income or the charge that is left after a side has ended. A second member confirms it as usual.
pub async fn enter_difference(
    cx: Context<'_>,
    group: &Group,
    wanted: &ObligationSide,
    key: &str,
) -> Result<DraftEntry, Error> {
    require_books(cx, group)?;
    let list = obligations::all(cx, group).await?;
    let target = Target::new(
        cx,
        obligations::find(&list, group, &wanted.id)?,
        wanted.role,
    )?;
    target.require_treasurer()?;
    enter(target, target.side.to_enter(), key).await
}

async fn enter(target: Target<'_>, amount: i64, key: &str) -> Result<DraftEntry, Error> {
    let Target {
        cx,
        obligation,
        side,
    } = target;
    let kind = match side.signed(amount) {
        0 => return Err(Error::missing("not-waiting")),
        1.. => EntryKind::Income,
        _ => EntryKind::Charge,
    };
    let item = IncomeItem {
        date: date_of(cx, cx.now()).to_string(),
        amount: amount.unsigned_abs(),
        payer: None,
        description: say!(cx.words, "transfer-difference", subject = target.subject()),
        is_imported: false,
        may_be_dues: false,
    };
    let key = format!("{key} {}", obligation.id());
    let mut draft = income::draft(cx, side.books(cx), &Income::of(kind, vec![item]), &key).await?;
    if !side.drafts.contains(&draft.entry.reference) {
        target
            .add(TransferKind::Entered, amount, &draft.entry.reference)
            .await?;
    }
    draft.details.push(heading(cx, obligation));
    Ok(draft)
}
