//! Prepares the entry or the decision that brings the books to the bank when an amount will never be transferred.

use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::income;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::PrivateText;
use crate::base::secret::random_token;
use crate::books::accounts::Directory;
use crate::books::bank_transfers::transfers::TransferKind;
use crate::books::bank_transfers::types::{ObligationKind, ObligationSide, Role};
use crate::books::common::access::{joint_order, record_order, require_books, require_recorder};
use crate::books::common::decisions::{proposal_of, propose};
use crate::books::common::input::date_of;
use crate::books::common::types::{DraftEntry, Order};
use crate::books::debts::list as obligations;
use crate::books::debts::transfer_steps::Target;
use crate::books::debts::views::{heading, parties};
use crate::books::history::key::Key;
use crate::books::history::periods::spendable;
use crate::books::joint::holder_evidence::own_entries;
use crate::books::ledger::records::{EntryKind, Income, IncomeItem, Party, Payment};
use crate::books::obligations::adjustment::Adjustment;
use crate::signing::preflight::require_proposer;
use cosmwasm_std::Coin;
use folkmoot_api::joint_books::EntryStep;

impl Target<'_> {
    /// Only a creditor writes off: a payee that is short, or a payer that has paid too much.
    pub(crate) fn can_write_off(self) -> bool {
        self.side.signed(self.side.owed()) > 0
            && !self.is_due_share()
            && !self.is_write_off_proposed()
    }

    /// Whether this is the debtor's side of a claim that its members haven't agreed to pay.
    pub(crate) fn needs_approval(self) -> bool {
        self.obligation.kind == ObligationKind::Claim
            && self.side.role == Role::Payer
            && self.side.owed() > 0
            && self.side.lacks() > 0
    }

    pub(crate) fn can_propose_paying(self) -> bool {
        self.needs_approval() && !self.is_write_off_proposed()
    }

    pub(crate) fn is_write_off_proposed(self) -> bool {
        let proposals = self.side.books(self.cx).unfinished();
        let mut actions = proposals.flat_map(|proposal| &proposal.content.actions);
        actions.any(
            |action| matches!(action, Action::Spend { to, .. } if self.side.drafts.contains(to)),
        )
    }

    /// Names the group on the other side, if there is one.
    fn describe_difference(self) -> String {
        let words = self.cx.words;
        let text = say!(words, "transfer-difference", subject = self.subject());
        let mut sides = self.obligation.sides.iter();
        match sides.find(|other| other.role != self.side.role) {
            Some(other) => format!("{text} ({})", other.group.name()),
            None => text,
        }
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
    if side.role == Role::Payee
        && (side.lacks() > 0 || obligation.awaited_entry().is_some())
        && spendable(books, &amount.denom) < amount.amount
    {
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
        payer = parties(cx, &Directory::new(cx, obligation.payer), obligation).0
    );
    let payee =
        overpaid_party(target).unwrap_or_else(|| Party::Named(say!(cx.words, "transfer-no-payee")));
    propose_spending(target, TransferKind::WrittenOff, payee, &title, amount).await
}

/// Proposes that the caller's group pays its balance back to a venture, or pays another partner's claim.
pub async fn propose_paying_claim(
    cx: Context<'_>,
    group: &Group,
    wanted: &ObligationSide,
) -> Result<Order, Error> {
    require_books(cx, group)?;
    let list = obligations::open(cx, group).await?;
    let obligation = obligations::find(&list, group, &wanted.id)?;
    let target = Target::new(cx, obligation, wanted.role)?;
    target.require_treasurer()?;
    if !target.can_propose_paying() {
        return Err(Error::missing("not-waiting"));
    }
    require_proposer(cx, target.side.books(cx))?;
    let amount = obligation.coin(target.side.lacks());
    let creditor = cx
        .chain
        .group(obligation.payee_address())
        .unwrap_or(obligation.payer)
        .name();
    let title = say!(
        cx.words,
        "parts-title-pay-claim",
        amount = cx.words.money(&amount),
        group = creditor,
        venture = obligation.payer.name()
    );
    propose_spending(
        target,
        TransferKind::Entered,
        Party::Named(creditor.to_owned()),
        &title,
        amount,
    )
    .await
}

/// Proposes a payment that is no obligation of its own, and adds the row that counts once it has passed.
async fn propose_spending(
    target: Target<'_>,
    kind: TransferKind,
    payee: Party,
    title: &str,
    amount: Coin,
) -> Result<Order, Error> {
    let Target { cx, side, .. } = target;
    let books = side.books(cx);
    let payment = Payment {
        payee,
        description: title.to_owned(),
        bank_details: String::new(),
        member_details: None,
        receipt: None,
        receipt_digest: None,
        is_write_off: true,
    };
    let waived_by = (kind == TransferKind::WrittenOff).then_some(side.role);
    let record = PrivateText::record(&Adjustment { payment, waived_by });
    let to = record.reference().address(cx.prefix).unwrap_or_default();
    cx.keep_private(books.address(), &[record]).await?;
    let counted = match kind {
        TransferKind::Entered => side.lacks(),
        _ => side.owed(),
    };
    target.add(kind, counted, &to).await?;
    let action = Action::Spend {
        to,
        amount: vec![amount],
        cycle: None,
    };
    propose(cx, books, proposal_of(title, action))
}

async fn enter_claim(target: Target<'_>) -> Result<Order, Error> {
    let Target {
        cx,
        obligation,
        side,
    } = target;
    if let Some(handover) = &obligation.handover
        && let Some(entry) = handover.waiting
    {
        target
            .add(TransferKind::WrittenOff, side.owed(), &entry.reference)
            .await?;
        return Ok(joint_order(
            cx,
            handover.joint,
            handover.successor,
            EntryStep::AcceptHandover,
            entry.clone(),
        ));
    }
    let Some(between) = &obligation.between else {
        return Ok(enter(target, side.lacks(), &random_token()).await?.order);
    };
    if between.waiting().is_some() {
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
    match release_share(target) {
        Some(draft) => Ok(draft),
        None => enter(target, target.side.to_enter(), key).await,
    }
}

/// Takes back a former partner's word that it has paid its share. Its own site then returns the share to its books.
fn release_share(target: Target<'_>) -> Option<DraftEntry> {
    let Target {
        cx,
        obligation,
        side,
    } = target;
    let share = obligation.between.as_ref().filter(|share| {
        side.role == Role::Payer && share.is_dropped_share() && side.to_enter() == -share.due
    })?;
    let own_address = &cx.chain.proxy(share.payee.address())?.partner().proxy;
    let reference = Key::parse(&obligation.key)?.entry_reference(own_address);
    own_entries(cx, share.payee)
        .into_iter()
        .find(|(_, entry)| entry.reference == reference)?;
    Some(DraftEntry {
        order: joint_order(
            cx,
            share.payee,
            share.payer,
            EntryStep::Discard,
            share.entry.clone(),
        ),
        entry: share.entry.clone(),
        details: vec![say!(cx.words, "books-share-cancelled")],
        warning: None,
    })
}

pub(crate) async fn enter(target: Target<'_>, amount: i64, key: &str) -> Result<DraftEntry, Error> {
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
        description: if obligation.kind == ObligationKind::Claim || side.enters_transfers {
            say!(
                cx.words,
                "parts-claim-entry",
                venture = obligation.payer.name()
            )
        } else {
            target.describe_difference()
        },
        is_imported: false,
        may_be_dues: false,
        opening: None,
        is_correction: false,
    };
    let key = format!("{key} {}", obligation.id());
    let mut draft = income::draft(cx, side.books(cx), &Income::of(kind, vec![item]), &key).await?;
    if !side.drafts.contains(&draft.entry.reference) {
        target
            .add(TransferKind::Entered, amount, &draft.entry.reference)
            .await?;
    }
    let directory = Directory::new(cx, obligation.payer);
    draft.details.push(heading(cx, &directory, obligation));
    draft.details.push(if draft.entry.reversal {
        say!(cx.words, "transfer-enter-charge")
    } else {
        say!(cx.words, "transfer-enter-income")
    });
    Ok(draft)
}

/// Returns the payee who keeps an excess.
fn overpaid_party(target: Target<'_>) -> Option<Party> {
    let Target {
        cx,
        obligation,
        side,
    } = target;
    if side.role == Role::Payee {
        return None;
    }
    let address = obligation.payee_address();
    if let Some(group) = cx.chain.group(address) {
        return Some(Party::Named(group.name().to_owned()));
    }
    // A member's number means somebody else in another group's books.
    let is_own = side.books(cx).address() == obligation.payer.address();
    let payee = Payment::find(cx, obligation.payer, address).map(|payment| payment.payee);
    let known = payee.filter(|payee| is_own || matches!(payee, Party::Named(_)));
    Some(known.unwrap_or_else(|| Party::Named(say!(cx.words, "transfer-unknown-payee"))))
}
