//! Proposes to repay share capital, or dues that were overpaid. Once approved, it is paid like any other payment.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::directory::require_account;
use super::load::{Purpose, load};
use super::reading::Repayment;
use super::types::{AccountAmount, Fund};
use super::wording::money;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::{PrivateText, Reference};
use crate::books::common::access::require_running;
use crate::books::common::amounts::{total, units};
use crate::books::common::decisions::{proposal_of, propose};
use crate::books::common::input::invalid;
use crate::books::common::types::Order;
use crate::books::ledger::records::{Party, Payment};
use crate::signing::preflight::require_proposer;

/// Sums the repayments that are being voted on, or have yet to be carried out.
fn proposed(cx: Context<'_>, group: &Group, account: SeatId, fund: Fund) -> i64 {
    let actions = group
        .unfinished()
        .flat_map(|proposal| &proposal.content.actions);
    total(actions.filter_map(|action| {
        let Action::Spend { to, amount, .. } = action else {
            return None;
        };
        let record: Repayment = cx.record(group.address(), Reference::from_address(to)?)?;
        let is_same = record.repays == Some(fund) && record.payment.payee == Party::Member(account);
        is_same.then(|| total(amount.iter().map(units)))
    }))
}

pub async fn propose_repayment(
    cx: Context<'_>,
    group: &Group,
    part: AccountAmount,
) -> Result<Order, Error> {
    let denom = require_running(cx, group)?;
    let account = require_account(cx, group, part.account)?;
    require_proposer(cx, group)?;
    let ledger = load(cx, group, Purpose::Balances).await?;
    let held = match part.fund {
        Fund::Dues => ledger.balance(account).owed().saturating_neg(),
        Fund::Capital => ledger.capital(account),
    };
    let limit = held
        .saturating_sub(proposed(cx, group, account, part.fund))
        .max(0);
    if part.amount <= 0 {
        return Err(invalid(format!(
            "the amount is {}, and must be above 0",
            part.amount
        )));
    }
    if part.amount > limit {
        let amount = money(cx, group, part.amount);
        return Err(invalid(say!(
            cx.words,
            "fault-repayment-limit",
            amount = amount,
            limit = money(cx, group, limit)
        )));
    }
    // The title has no name, which erasure couldn't remove.
    let title = match part.fund {
        Fund::Dues => say!(cx.words, "dues-title-repay"),
        Fund::Capital => say!(cx.words, "capital-title-repay"),
    };
    let payment = Payment {
        payee: Party::Member(account),
        description: title.clone(),
        bank_details: String::new(),
        member_details: None,
        receipt: None,
        receipt_digest: None,
        is_write_off: false,
    };
    let record = PrivateText::record(&Repayment {
        payment,
        repays: Some(part.fund),
    });
    let to = record.reference().address(cx.prefix).unwrap_or_default();
    cx.keep_private(group.address(), &[record]).await?;
    let amount = vec![Coin::new(part.amount.unsigned_abs(), denom)];
    propose(
        cx,
        group,
        proposal_of(
            &title,
            Action::Spend {
                to,
                amount,
                cycle: None,
            },
        ),
    )
}
