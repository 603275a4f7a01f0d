//! Lists what a group owes and is owed. Every page, task and check of a statement filters this list.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::accounts;
use crate::books::balances::claims;
use crate::books::balances::load::balances_of;
use crate::books::balances::obligations::apply;
use crate::books::bank_transfers::transfer_cache::transfers_of;
use crate::books::bank_transfers::transfers::{self, Transfer, TransferKind, Transfers};
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::access::payment_id;
use crate::books::common::custody::{is_same, with_held};
use crate::books::common::second_member::Endorsements;
use crate::books::history::dated::ALL_TIMES;
use crate::books::history::movements::{find_payment, positions_to};
use crate::books::history::timeline::has_balances;
use crate::books::joint::confirmation::{Check, Checks};
use crate::books::joint::handovers;
use crate::books::obligations::obligation::Obligation;
use crate::books::obligations::payment_selection::Selection;
use crate::books::obligations::{debtor, lost};

/// Returns every obligation of a group and of its bank account, including those that have been met.
pub(crate) async fn all<'a>(
    cx: Context<'a>,
    group: &'a Group,
) -> Result<Vec<Obligation<'a>>, Error> {
    list(cx, group, &mut Selection::during(ALL_TIMES)).await
}

/// Like [`all`], with the dues that the caller may read. There can be thousands, so it adds only `count` of other members'
/// dues, starting at the ID or the cursor `from`.
pub(crate) async fn with_dues<'a>(
    cx: Context<'a>,
    group: &'a Group,
    from: &str,
    count: usize,
) -> Result<Vec<Obligation<'a>>, Error> {
    let last = accounts::account_in(from).unwrap_or(SeatId(u32::MAX));
    let mut found = all(cx, group).await?;
    found.extend(Box::pin(accounts::visible_dues(cx, group, last, count)).await?);
    Ok(found)
}

/// Returns the obligations that need a transfer, an entry or a decision. It doesn't read the payments that were simply
/// paid, so its cost doesn't grow with them.
pub(crate) async fn open<'a>(
    cx: Context<'a>,
    group: &'a Group,
) -> Result<Vec<Obligation<'a>>, Error> {
    let mut found = list(cx, group, &mut Selection::default()).await?;
    found.retain(|obligation| obligation.is_open() && !obligation.is_over_for(group));
    Ok(found)
}

/// Like [`open`], for adding up amounts. It leaves out the checks of other sites' reports and the payees' bank accounts.
pub(crate) async fn unsettled<'a>(
    cx: Context<'a>,
    group: &'a Group,
) -> Result<Vec<Obligation<'a>>, Error> {
    let mut found = gather(cx, group, &mut Selection::default()).await?;
    for obligation in &mut found {
        end_sides(cx, obligation).await?;
    }
    found.retain(|obligation| obligation.is_open() && !obligation.is_over_for(group));
    Ok(found)
}

/// Returns the open obligation with this [`Obligation::payment_id`], if there is one. It loads only that payment, unless
/// it is a refund or a balance, whose amount depends on its partner's other refunds.
pub(crate) async fn open_payment<'a>(
    cx: Context<'a>,
    group: &'a Group,
    id: &str,
) -> Result<Vec<Obligation<'a>>, Error> {
    let mut found = match held_payment(cx, group, id).await? {
        Some(payment) if payment.kind != ObligationKind::Refund => vec![payment],
        _ => gather(cx, group, &mut Selection::default()).await?,
    };
    found.retain(|obligation| obligation.payment_id() == id);
    complete(cx, &mut found).await?;
    found.retain(|obligation| obligation.is_open() && !obligation.is_over_for(group));
    Ok(found)
}

/// Finds a payment from the books whose money is in the group's bank account.
async fn held_payment<'a>(
    cx: Context<'a>,
    group: &'a Group,
    id: &str,
) -> Result<Option<Obligation<'a>>, Error> {
    for payer in with_held(cx.chain, group) {
        let payer = cx.model.group(payer.address()).unwrap_or(payer);
        let key = id.strip_suffix(&format!("-{}", payer.address()));
        let key = key.unwrap_or(id);
        if payment_id(payer, key) == id
            && let Some(position) = find_payment(payer, key)
        {
            let transfers = transfers_of(cx, payer).await?;
            return Ok(Some(Obligation::of_payment(
                cx, payer, position, &transfers,
            )));
        }
    }
    Ok(None)
}

/// Finds an obligation by any of its IDs.
pub(crate) fn find<'l, 'a>(
    list: &'l [Obligation<'a>],
    group: &Group,
    id: &str,
) -> Result<&'l Obligation<'a>, Error> {
    let found = list.iter().find(|obligation| {
        let is_own_payment = (obligation.position.is_some() || obligation.is_balance)
            && obligation.has(Role::Payer, group);
        obligation.id() == id
            || obligation.earlier_ids.iter().any(|earlier| earlier == id)
            || (is_own_payment && obligation.payment_id() == id)
    });
    found.ok_or_else(|| Error::missing("not-waiting"))
}

/// Returns the obligations of the selected payments, and all those of other kinds except dues.
pub(crate) async fn list<'a>(
    cx: Context<'a>,
    group: &'a Group,
    selection: &mut Selection<'_>,
) -> Result<Vec<Obligation<'a>>, Error> {
    let mut found = gather(cx, group, selection).await?;
    complete(cx, &mut found).await?;
    Ok(found)
}

/// Adds what depends on signatures, and the payee's bank account.
async fn complete(cx: Context<'_>, found: &mut [Obligation<'_>]) -> Result<(), Error> {
    let mut checks = Checks::new(cx);
    for obligation in found {
        end_sides(cx, obligation).await?;
        obligation.check = match (&obligation.handover, obligation.position) {
            _ if obligation.to_pay() == 0 => Check::default(),
            (Some(handover), _) => checks.handover(handover, obligation.change).await?,
            (None, Some(position)) => checks.payment(obligation.payer, position).await?,
            (None, None) => check_balance(&mut checks, obligation).await?,
        };
        obligation.pay_to = debtor::for_debtor(cx, obligation).await?;
    }
    Ok(())
}

/// A partner's members vote on paying from their own money. An account holder's check another site's figure instead.
async fn check_balance(
    checks: &mut Checks<'_>,
    obligation: &Obligation<'_>,
) -> Result<Check, Error> {
    match obligation.side(Role::Payer) {
        Some(sent) if obligation.is_balance && !sent.enters_transfers => {
            checks
                .balance(obligation.payer, sent, &obligation.key, &obligation.amount)
                .await
        }
        _ => Ok(Check::default()),
    }
}

/// Whether either side's figures say that a group has yet to pay a debt, or to return an excess. With `books`, only the
/// debts in those books count.
pub(crate) async fn has_to_transfer(
    cx: Context<'_>,
    group: &Group,
    books: Option<&Group>,
) -> Result<bool, Error> {
    let mut found = gather(cx, group, &mut Selection::default()).await?;
    found.retain(|obligation| books.is_none_or(|books| is_same(obligation.payer, books)));
    for mut obligation in found {
        end_sides(cx, &mut obligation).await?;
        for side in &obligation.sides {
            let sender = if side.owed() > 0 {
                Role::Payer
            } else {
                Role::Payee
            };
            if side.owed() != 0 && obligation.has(sender, group) {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// Returns the references of the entries that were drafted for a difference on a group's obligations, each with its side.
pub(crate) async fn difference_entries(
    cx: Context<'_>,
    group: &Group,
) -> Result<BTreeMap<String, Role>, Error> {
    let mut payers = with_held(cx.chain, group);
    let others = other_payers(cx, &payers).await?;
    payers.extend(others);
    let mut references = BTreeMap::new();
    for payer in payers {
        let transfers = transfers_of(cx, payer).await?;
        for row in transfers.by_key.values().flatten() {
            if row.kind == TransferKind::Entered && row.is_local() {
                let role = if row.receiver.is_empty() {
                    Role::Payer
                } else {
                    Role::Payee
                };
                references.insert(row.reference.clone(), role);
            }
        }
    }
    Ok(references)
}

/// The part of [`list`] that is the same for every caller.
async fn gather<'a>(
    cx: Context<'a>,
    group: &'a Group,
    selection: &mut Selection<'_>,
) -> Result<Vec<Obligation<'a>>, Error> {
    let held = with_held(cx.chain, group);
    let mut found = Vec::new();
    for payer in &held {
        let payer = cx.model.group(payer.address()).unwrap_or(payer);
        let transfers = transfers_of(cx, payer).await?;
        let mut own = owed_by(cx, payer, &transfers, selection);
        own.extend(claims::of(cx, payer, &transfers));
        own.extend(lost::beside(cx, payer, &own, &transfers));
        add_balances(cx, payer, &transfers, &mut own).await?;
        lost::reopen_handovers(&mut own);
        found.extend(own);
    }
    for payer in other_payers(cx, &held).await? {
        let transfers = transfers_of(cx, payer).await?;
        let mut own = claims::of(cx, payer, &transfers);
        // A partner can owe another's refund directly.
        let debts = payer.history.settlements().debts.iter();
        let mut payees: BTreeSet<_> = debts.map(|debt| debt.creditor.as_str()).collect();
        payees.extend(held.iter().map(|payee| payee.address()));
        for payee in payees {
            for position in selection.between(cx, payer, payee, &transfers) {
                own.push(Obligation::of_payment(cx, payer, position, &transfers));
            }
        }
        own.extend(lost::beside(cx, payer, &own, &transfers));
        add_balances(cx, payer, &transfers, &mut own).await?;
        found.extend(own);
    }
    found.retain(|obligation| {
        obligation.has(Role::Payer, group) || obligation.has(Role::Payee, group)
    });
    Ok(found)
}

async fn add_balances<'a>(
    cx: Context<'a>,
    payer: &'a Group,
    transfers: &Transfers,
    list: &mut Vec<Obligation<'a>>,
) -> Result<(), Error> {
    if has_balances(payer) {
        let balances = balances_of(cx, payer).await?;
        apply(cx, payer, &balances, transfers, list);
    }
    Ok(())
}

fn owed_by<'a>(
    cx: Context<'a>,
    payer: &'a Group,
    transfers: &Transfers,
    selection: &mut Selection<'_>,
) -> Vec<Obligation<'a>> {
    let mut found = Vec::new();
    for position in selection.of_payer(cx, payer, transfers) {
        found.push(Obligation::of_payment(cx, payer, position, transfers));
    }
    for handover in handovers::of(cx.chain, payer) {
        found.push(Obligation::of_handover(cx, handover, transfers));
    }

    found
}

/// Returns the other groups that may owe one of these groups money.
async fn other_payers<'a>(cx: Context<'a>, payees: &[&'a Group]) -> Result<Vec<&'a Group>, Error> {
    let mut found = BTreeMap::new();
    for payee in payees {
        let with_rows = transfers::payers_of(cx.db, payee.address()).await?;
        for payer in cx.chain.groups.values() {
            let payer: &Group = payer;
            let may_owe = with_rows.iter().any(|address| address == payer.address())
                || !positions_to(cx, payer, payee.address()).is_empty()
                || (payer.joint_books().is_some()
                    && payer.state.seats.last_of(payee.address()).is_some());
            if may_owe && !payees.iter().any(|own| is_same(own, payer)) {
                found.insert(payer.address(), payer);
            }
        }
    }
    Ok(found.into_values().collect())
}

/// Ends each side that two of its members have settled, or whose debt the other side has written off.
pub(crate) async fn end_sides(
    cx: Context<'_>,
    obligation: &mut Obligation<'_>,
) -> Result<(), Error> {
    let written_off = |role| {
        obligation
            .side(role)
            .map_or(0, |side| side.sum(TransferKind::WrittenOff))
    };
    let by_payer = written_off(Role::Payer);
    let by_payee = written_off(Role::Payee);
    for side in &mut obligation.sides {
        side.is_ended |= match side.role {
            // No entry of the contract stands for a claim, so all of it is entered as a difference.
            Role::Payee if obligation.kind == ObligationKind::Claim => side.owed() == 0,
            Role::Payer => (1..=by_payee).contains(&side.owed()),
            Role::Payee => (by_payer..0).contains(&side.owed()),
        };
        if let Some(subject) = side.settlement().map(Transfer::subject) {
            side.is_ended |= side.bank.remote().is_some()
                || Endorsements::load(cx, side.bank, &subject)
                    .await?
                    .is_agreed();
        }
    }
    // A debtor needn't answer a claim that its creditor has dropped.
    if let [debtor, creditor] = obligation.sides.as_mut_slice()
        && obligation.kind == ObligationKind::Claim
    {
        debtor.is_ended |= creditor.is_ended && creditor.paid() == 0 && debtor.paid() == 0;
    }
    Ok(())
}
