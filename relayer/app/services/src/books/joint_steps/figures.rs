//! The figures beside a group's balance. Every page and every check of a payment reads them here.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::balances::load::balances_of;
use crate::books::balances::parts;
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::access::{is_running, require_books};
use crate::books::common::custody::{bank_of, is_same};
use crate::books::common::types::JointSummary;
use crate::books::debts::list as obligations;
use crate::books::history::amounts::total;
use crate::books::history::periods::spendable;

/// Returns the payments that have passed and are still in the balance, for example during a review.
pub fn waiting(group: &Group, denom: &str) -> Coin {
    let mut sum = Uint256::zero();
    for proposal in group.approved() {
        // A pledge uses coins that are already staked in another group.
        let actions = proposal.content.actions.iter();
        let spending = actions
            .filter(|action| action.cycle().is_none() && !matches!(action, Action::Pledge { .. }));
        for coin in spending.flat_map(Action::coins) {
            if coin.denom == denom {
                sum = sum.saturating_add(coin.amount);
            }
        }
    }
    Coin::new(sum, denom)
}

/// Returns the group's own payments that have left the balance, and have yet to be transferred. It is `None` for a
/// caller who may not read the books.
pub async fn unpaid(cx: Context<'_>, group: &Group) -> Result<Option<Coin>, Error> {
    let Ok(denom) = require_books(cx, group) else {
        return Ok(None);
    };
    let mut sum = 0_i64;
    for obligation in Box::pin(obligations::unsettled(cx, group)).await? {
        let own = obligation
            .side(Role::Payer)
            .filter(|side| is_same(side.group, group) && obligation.amount.denom == denom);
        if let Some(side) = own {
            sum = sum.saturating_add(obligation.unpaid(side, side.owed()));
        }
    }
    Ok(Some(Coin::new(sum.unsigned_abs(), denom)))
}

/// Returns the amount of the partners' shares that is in a venture's books, but has gone back at the bank.
async fn bounced(cx: Context<'_>, joint: &Group) -> Result<u64, Error> {
    if joint.accounts().is_none() || !is_running(joint) {
        return Ok(0);
    }
    let bank = bank_of(cx.chain, joint);
    let all = Box::pin(obligations::unsettled(cx, joint)).await?;
    let missing = all
        .iter()
        .filter(|obligation| obligation.kind == ObligationKind::Share)
        .filter_map(|share| share.side(Role::Payee))
        .filter(|side| side.is_stated && is_same(side.group, joint) && is_same(side.bank, bank))
        .map(|side| side.unbooked().min(0));
    Ok(total(missing).unsigned_abs())
}

/// The money that the contract would let a venture spend, although it isn't there to spend.
#[derive(Default)]
struct Withheld {
    owed_to_partners: u64,
    bounced: u64,
}

impl Withheld {
    async fn of(cx: Context<'_>, joint: &Group) -> Result<Self, Error> {
        if joint.joint_books().is_none() {
            return Ok(Self::default());
        }
        let reserved = balances_of(cx, joint).await?.reserved;
        Ok(Self {
            owed_to_partners: reserved.max(0).unsigned_abs(),
            bounced: bounced(cx, joint).await?,
        })
    }

    const fn total(&self) -> u64 {
        self.owed_to_partners.saturating_add(self.bounced)
    }
}

pub struct Available {
    /// The most that a new payment from the books can be.
    pub amount: Coin,
    /// The partners' shares that `amount` leaves out, because they have gone back at the bank.
    pub bounced: Coin,
}

fn free(group: &Group, denom: &str, withheld: u64) -> Coin {
    let waiting = waiting(group, denom).amount;
    let uncommitted = group.common_fund(denom).saturating_sub(waiting);
    let most = spendable(group, denom).min(uncommitted);
    Coin::new(most.saturating_sub(Uint256::from(withheld)), denom)
}

/// An outsider gets the contract's figure, because entries' dates and transfers are private.
pub async fn available(cx: Context<'_>, group: &Group, denom: &str) -> Result<Available, Error> {
    let withheld = if cx.readable.contains_key(group.address()) {
        Box::pin(Withheld::of(cx, group)).await?
    } else {
        Withheld::default()
    };
    Ok(Available {
        amount: free(group, denom, withheld.total()),
        bounced: Coin::new(withheld.bounced, denom),
    })
}

/// Refuses a payment that would take money which the venture owes to a partner, or which has bounced.
pub(crate) async fn require_free(
    cx: Context<'_>,
    joint: &Group,
    payment: &Coin,
) -> Result<(), Error> {
    let withheld = Box::pin(Withheld::of(cx, joint)).await?.total();
    let limit = free(joint, &payment.denom, withheld);
    if withheld == 0 || payment.amount <= limit.amount {
        return Ok(());
    }
    Err(Error::conflict("above-free-money").because(say!(
        cx.words,
        "balance-free-limit",
        amount = cx.words.money(payment),
        limit = cx.words.money(&limit)
    )))
}

/// Like [`require_free`], for the shares that a venture would put into a larger one.
pub(crate) async fn require_free_shares(
    cx: Context<'_>,
    joint: &Group,
    actions: &[Action],
) -> Result<(), Error> {
    for action in actions {
        if let Action::PayShare { amount, .. } = action {
            require_free(cx, joint, amount).await?;
        }
    }
    Ok(())
}

/// Returns `None` unless the group keeps joint books.
pub async fn joint_summary(cx: Context<'_>, joint: &Group) -> Result<Option<JointSummary>, Error> {
    let summary = parts::summary(cx, joint).await?;
    let Some((mut summary, books)) = summary.zip(joint.joint_books()) else {
        return Ok(None);
    };
    let free = available(cx, joint, &books.denom).await?;
    summary.reserved = summary.available.saturating_sub(free.amount.amount);
    Ok(Some(summary))
}
