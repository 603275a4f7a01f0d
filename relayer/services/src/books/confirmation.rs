//! Keeps an account holder from paying on the word of another site.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use folkmoot_words::say;

use super::cancellations::key_in;
use super::payment_reference::PaymentReference;
use super::records::{EntryKind, Income, Payment};
use super::transfers::{self, Transfer};
use super::types::{DebtStep, Status};
use super::{debts, handovers, store};
use crate::context::Context;
use crate::error::Error;
use crate::trust::approvals::{self, Approvals};
use crate::trust::findings;
use crate::ventures::agreed::Agreed;

/// Decides which of a group's payments may be listed.
pub(super) struct Confirmation<'a> {
    cx: Context<'a>,
    payer: &'a Group,
    /// `None` for a group on this site.
    approvals: Option<Approvals<'a>>,
}

impl<'a> Confirmation<'a> {
    /// For the payments that are to be made. One that has been marked, recorded or returned has used up its approval,
    /// even if the joint group's site has since dropped or renamed it.
    pub(super) async fn of(cx: Context<'a>, payer: &'a Group) -> Result<Self, Error> {
        let mut confirmation = Self::after_marks(cx, payer, true).await?;
        if let Some(approvals) = &mut confirmation.approvals {
            approvals.take_recorded();
        }
        Ok(confirmation)
    }

    async fn after_marks(
        cx: Context<'a>,
        payer: &'a Group,
        counts_cancelled: bool,
    ) -> Result<Self, Error> {
        let payer = cx.chain.group(payer.address()).unwrap_or(payer);
        let approvals = Approvals::of(cx.db, cx.chain, payer).await?;
        let mut confirmation = Self {
            cx,
            payer,
            approvals,
        };
        if confirmation.approvals.is_none() {
            return Ok(confirmation);
        }
        let mut used: Vec<String> = Vec::new();
        for (_, entry) in own_entries(cx, payer) {
            let record = Income::find(cx, payer, &entry.reference, &entry.amount);
            if let Some(EntryKind::Return(id)) = record.map(|record| record.kind) {
                used.extend(key_in(&id).map(str::to_owned));
            }
        }
        for (key, mark) in store::made(cx.db, payer.address()).await? {
            if (counts_cancelled || !mark.cancelled) && !used.contains(&key) {
                used.push(key);
            }
        }
        for key in used {
            confirmation.take(&key, None);
        }
        Ok(confirmation)
    }

    /// Whether the payment with this key is confirmed. A confirmation covers one payment, in one currency.
    pub(super) fn take(&mut self, key: &str, denom: Option<&str>) -> bool {
        let Some(approvals) = &mut self.approvals else {
            return true;
        };
        let Some((payee, proposal, amount)) = parse_key(key) else {
            return false;
        };
        // The other site chooses the addresses of its groups, and could give one a record with its own bank details.
        let is_disguised = self.cx.chain.group(payee).is_some()
            && Payment::find(self.cx, self.payer, payee).is_some();
        approvals.take(proposal, payee, amount, denom) && !is_disguised
    }
}

/// Call this before the treasurer records or confirms an entry. If it returns a cancelled payment to joint books on another
/// site, it raises the limit on payments only if this site had approved that payment and hasn't made it.
pub(super) async fn note_return(
    cx: Context<'_>,
    books: &Group,
    entry: &Entry,
    kind: &EntryKind,
) -> Result<(), Error> {
    let (Some(remote), EntryKind::Return(id)) = (books.remote(), kind) else {
        return Ok(());
    };
    let is_signed = own_entries(cx, books).iter().any(|(_, own)| *own == entry);
    if entry.reversal || is_signed {
        return Ok(());
    }
    let key = key_in(id).unwrap_or_default();
    let coin = &entry.amount;
    let is_same_amount = parse_key(key).is_some_and(|(_, _, amount)| amount == coin.amount);
    let mut confirmation = Confirmation::after_marks(cx, books, false).await?;
    let was_approved = is_same_amount && confirmation.take(key, Some(&coin.denom));
    approvals::note_return(cx.db, remote, &entry.reference, was_approved, cx.now()).await
}

fn parse_key(key: &str) -> Option<(&str, ProposalId, Uint256)> {
    let mut parts = key.split('-');
    let payee = parts.next()?;
    let proposal = parts.nth(1)?.parse().ok()?;
    Some((payee, ProposalId(proposal), parts.next()?.parse().ok()?))
}

/// Returns the entries that this site has recorded or confirmed through a copy's link, and hasn't discarded. Each has its
/// path from the link's joint group.
fn own_entries<'a>(cx: Context<'a>, copy: &Group) -> Vec<(&'a [String], &'a Entry)> {
    let proxy = copy
        .remote()
        .and_then(|remote| cx.chain.proxy(&remote.proxy));
    let mut all: Vec<(&[String], &Entry)> = Vec::new();
    for request in proxy.into_iter().flat_map(|proxy| &proxy.requests) {
        if let ExecuteMsg::PartnerEntry { path, step, entry } = &request.message {
            let own = (path.as_slice(), entry);
            all.retain(|other| *other != own);
            if matches!(step, EntryStep::Record | EntryStep::Confirm) {
                all.push(own);
            }
        }
    }
    all
}

/// Whether a payment to a joint group may be listed for the treasurer who is to make it.
async fn is_confirmed(cx: Context<'_>, transfer: &Transfer<'_>) -> Result<bool, Error> {
    let Transfer { payer, payee, .. } = *transfer;
    if payer.remote().is_none() {
        // The agreed account holder keeps its own share, whomever the other site now names.
        if payee.remote().is_none() || transfer.is_internal() {
            return Ok(true);
        }
        let agreed = Agreed::of(cx.db, payer.address(), payee.address()).await?;
        return Ok(agreed.is_none_or(|agreed| !agreed.is_holder));
    }
    let mut confirmation = Confirmation::after_marks(cx, payer, true).await?;
    let Some(approvals) = &mut confirmation.approvals else {
        return Ok(true);
    };
    for other in transfers::between(cx, payer, payee) {
        let coin = &other.payment.coin;
        let proposal = other.payment.proposal.unwrap_or(ProposalId(0));
        let is_approved = approvals.take(proposal, payee.address(), coin.amount, Some(&coin.denom));
        if other.entry == transfer.entry {
            return Ok(is_approved);
        }
    }
    Ok(false)
}

/// Whether the debt with this ID, which the caller is asked to pay, may be listed.
pub(super) async fn is_debt_confirmed(
    cx: Context<'_>,
    group: &Group,
    id: &str,
) -> Result<bool, Error> {
    match debts::find(cx, group, id) {
        Some(transfer) => is_confirmed(cx, &transfer).await,
        None => Ok(false),
    }
}

/// Whether this site has already recorded a transfer for the same decision, which the other site doesn't list.
fn was_recorded(cx: Context<'_>, transfer: &Transfer<'_>) -> bool {
    let decision = |entry: &Entry| {
        PaymentReference::parse(&entry.reference).map(|reference| reference.proposal)
    };
    let is_own = transfer.payer.remote().is_none();
    let proxy = transfer
        .payee
        .remote()
        .and_then(|remote| cx.chain.proxy(&remote.proxy));
    own_entries(cx, transfer.payee)
        .into_iter()
        .any(|(path, entry)| {
            let is_own_share =
                proxy.is_some_and(|proxy| entry.reference.starts_with(&proxy.partner().proxy));
            is_own == (path.is_empty() && is_own_share)
                && entry.amount == transfer.entry.amount
                && decision(entry) == decision(&transfer.entry)
        })
}

/// Returns the IDs of the handovers that another site asks this site's group to make, and that this site can't confirm.
pub(super) async fn unconfirmed_handovers(
    cx: Context<'_>,
    group: &Group,
) -> Result<Vec<String>, Error> {
    let mut unconfirmed = Vec::new();
    let mut current: Option<(&str, Option<Approvals<'_>>)> = None;
    for handover in handovers::concerning(cx.chain, group) {
        let (Some(id), Some(entry)) = (handover.id(), handover.waiting) else {
            continue;
        };
        let joint = handover.joint;
        if current
            .as_ref()
            .is_none_or(|(address, _)| *address != joint.address())
        {
            current = Some((
                joint.address(),
                Approvals::of(cx.db, cx.chain, joint).await?,
            ));
        }
        if let Some((_, Some(approvals))) = &mut current
            && handover.from_bank.remote().is_none()
            && !approvals.take_handover(
                handover.successor.address(),
                &entry.amount,
                handover.amount.amount,
            )
        {
            unconfirmed.push(id);
        }
    }
    Ok(unconfirmed)
}

/// Says that a joint group's site asks for a payment that isn't listed.
pub(super) fn sentence(cx: Context<'_>, venture: &str, coin: &Coin) -> String {
    let words = cx.words;
    say!(
        words,
        "payment-unconfirmed",
        venture = words.quoted(venture),
        amount = words.money(coin)
    )
}

/// Withholds the transfers that rest on another site's word alone, and warns about doubtful ones.
pub(super) async fn review(
    cx: Context<'_>,
    group: &Group,
    status: &mut Status,
) -> Result<(), Error> {
    let words = cx.words;
    for payment in &mut status.to_pay {
        let payer = cx.chain.group(&payment.payer.address);
        let Some((payer, proposal)) = payer.zip(payment.proposal) else {
            continue;
        };
        let votes = findings::votes(cx, payer, proposal).await?;
        for vote in votes.iter().filter(|vote| vote.is_flagged) {
            let group = words.quoted(&vote.partner.name);
            prepend(
                &mut payment.warning,
                say!(words, "payment-vote-flagged", group = group),
            );
        }
    }
    for mut debt in std::mem::take(&mut status.debts) {
        let is_to_pay = debt.step == Some(DebtStep::Pay);
        if let Some(transfer) = is_to_pay
            .then(|| debts::find(cx, group, &debt.id))
            .flatten()
        {
            if !is_confirmed(cx, &transfer).await? {
                status
                    .unconfirmed
                    .push(sentence(cx, &debt.payee.name, &debt.money.coin()));
                continue;
            }
            if debt.needs_transfer && was_recorded(cx, &transfer) {
                prepend(&mut debt.warning, say!(words, "transfer-recorded-before"));
            }
        }
        status.debts.push(debt);
    }
    if status.handovers.is_empty() {
        return Ok(());
    }
    let unconfirmed = unconfirmed_handovers(cx, group).await?;
    for handover in std::mem::take(&mut status.handovers) {
        match unconfirmed.contains(&handover.id) {
            true => status.unconfirmed.push(sentence(
                cx,
                &handover.venture.name,
                &handover.money.coin(),
            )),
            false => status.handovers.push(handover),
        }
    }
    Ok(())
}

fn prepend(warning: &mut Option<String>, sentence: String) {
    *warning = Some(match warning.take() {
        Some(earlier) => format!("{sentence} {earlier}"),
        None => sentence,
    });
}
