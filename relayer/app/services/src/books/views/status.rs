//! Reports the outstanding work in a group's books.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::currency;
use folkmoot_journal::Group;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::accounts::Directory;
use crate::books::balances::load::balances_of;
use crate::books::balances::{claims, settlement_notes};
use crate::books::bank_transfers::types::{ObligationView, Role};
use crate::books::common::access::{recorder, require_books};
use crate::books::common::custody::{bank_of, is_same, with_held};
use crate::books::common::names::named;
use crate::books::common::types::{
    AccountHandover, Debt, EntryToConfirm, HeldBalance, JointSummary, PaymentToMake,
    PaymentToReturn, Reconciliation, RequestToPayIn,
};
use crate::books::common::unreadable;
use crate::books::debts::after_restore::Repeats;
use crate::books::debts::{list as obligations, views as obligation_views};
use crate::books::history::amounts::{total, units};
use crate::books::joint::confirmation::PaymentToCheck;
use crate::books::joint::shares;
use crate::books::joint_steps::{figures, handover_steps};
use crate::books::obligations::obligation::Obligation;
use crate::books::payments::paying::Due;
use crate::books::payments::{cancelling, debts, paying as payments};
use crate::books::recording::entries;
use crate::books::statements::reconcile;

/// The outstanding work in a group's books.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct Status {
    pub currency: String,
    pub balance: Uint256,
    /// Whether the caller may record income.
    pub may_record: bool,
    pub to_confirm: Vec<EntryToConfirm>,
    /// Includes the payments of the joint groups and committees whose money this group holds.
    pub to_pay: Vec<PaymentToMake>,
    /// The payments that another site reports, and that wait for two members. Omitted if empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub to_check: Vec<PaymentToCheck>,
    /// The heading of each payment in `to_check`. Omitted if empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unconfirmed: Vec<String>,
    /// The cancelled payments whose money has yet to return to the books.
    pub to_return: Vec<PaymentToReturn>,
    pub debts: Vec<Debt>,
    /// The obligations outside `to_pay` whose transfers are short, too large, disputed or lost. Omitted if empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub differences: Vec<ObligationView>,
    pub share_requests: Vec<RequestToPayIn>,
    pub handovers: Vec<AccountHandover>,
    /// The joint groups and committees whose money is in this group's bank account.
    pub held: Vec<HeldBalance>,
    /// Set once a bank statement has been imported.
    pub bank: Option<Reconciliation>,
    /// Set for a joint group.
    pub joint: Option<JointSummary>,
    /// Sentences about refunds that are waiting or capped, here or in a venture that the group has left. Omitted if empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub settlements: Vec<String>,
    /// Set if stored records can't be read, so that figures may be incomplete.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unreadable: Option<String>,
}

impl Status {
    /// Whether `to_pay` has this debt too, so that a list of both would show it twice.
    pub fn is_listed_to_pay(&self, debt: &Debt) -> bool {
        let mut payments = self.to_pay.iter();
        payments.any(|payment| payment.debt.as_ref() == Some(&debt.id))
    }
}

pub async fn status(cx: Context<'_>, group: &Group) -> Result<Status, Error> {
    let denom = require_books(cx, group)?;
    // An account holder that has left must still make the payments that were approved before.
    let readable = &cx.readable.including_former();
    let with_former = Context { readable, ..cx };
    let open = obligations::open(with_former, group).await?;
    let repeats = Repeats::among(with_former, &open).await?;
    let directory = Directory::new(with_former, group);
    let mut to_check = Vec::new();
    let mut differences = Vec::new();
    for obligation in &open {
        let differs = obligation.sides.iter().any(|side| obligation.differs(side));
        if let Some(mut payment) = obligation.check.to_check.clone() {
            payment.warning = repeats.warning(obligation);
            to_check.push(payment);
        } else if differs
            && Due::of(group, obligation).is_none()
            && obligation.open_balance(Role::Payer, group).is_none()
        {
            differences.push(obligation_views::view(&repeats, &directory, obligation).await?);
        }
    }
    let unconfirmed = to_check
        .iter()
        .map(|payment| payment.heading.clone())
        .collect();
    Ok(Status {
        currency: currency(&denom).unwrap_or_default().to_owned(),
        balance: group.common_fund(&denom),
        may_record: recorder(cx, group).is_some(),
        to_confirm: entries::list(cx, group, &open),
        held: held(cx, group, &denom, &open).await?,
        to_pay: payments::list(&repeats, group).await?,
        unconfirmed,
        to_check,
        differences,
        to_return: cancelling::to_return(cx, group).await?,
        debts: debts::list(&repeats, group),
        share_requests: shares::requests(cx, group),
        handovers: handover_steps::list(&repeats),
        bank: reconcile::report(cx, group, &denom).await?,
        unreadable: unreadable::warning(cx, group.address()).await?,
        joint: Box::pin(figures::joint_summary(cx, group)).await?,
        settlements: settlement_notes::of(cx, group).await?,
    })
}

/// Returns the joint groups and committees whose money is in this group's bank account.
pub async fn held_balances(cx: Context<'_>, group: &Group) -> Result<Vec<HeldBalance>, Error> {
    let denom = require_books(cx, group)?;
    let open = obligations::open(cx, group).await?;
    held(cx, group, &denom, &open).await
}

/// An approved payment has left the joint books, but stays in the account until it is made. Part of a share is in
/// the account before it is in the books.
async fn held(
    cx: Context<'_>,
    group: &Group,
    denom: &str,
    open: &[Obligation<'_>],
) -> Result<Vec<HeldBalance>, Error> {
    let mut all = Vec::new();
    for joint in with_held(cx.chain, group).into_iter().skip(1) {
        let uncorrected = balances_of(cx, joint).await?.unbooked;
        let sides = open.iter().flat_map(|obligation| &obligation.sides);
        let own = sides.filter(|side| is_same(side.group, joint) && is_same(side.bank, group));
        let own_part =
            claims::last_known_refund(cx, joint).map_or(0, |refund| units(&refund.amount));
        let balance = units(&Coin::new(joint.common_fund(denom), denom)) - own_part;
        let unbooked = total(own.map(|side| side.signed(side.unbooked())));
        let amount = total([balance, uncorrected, unbooked]);
        if is_same(bank_of(cx.chain, joint), group) && amount > 0 {
            all.push(HeldBalance {
                venture: named(joint),
                money: (&Coin::new(amount.unsigned_abs(), denom)).into(),
            });
        }
    }
    Ok(all)
}
