//! Proposes to repay share capital, or dues that were overpaid. Once approved, it is paid like any other payment.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::msg::Text;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_words::{Words, say};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::{PrivateText, Reference};
use crate::books::account_lines::directory::require_account;
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::reading::{Repayment, proposed};
use crate::books::account_lines::types::{AccountAmount, Fund};
use crate::books::account_lines::wording::money;
use crate::books::common::access::require_running;
use crate::books::common::decisions::{proposal_of, propose};
use crate::books::common::input::invalid;
use crate::books::common::types::Order;
use crate::books::history::amounts::{total, units};
use crate::books::ledger::records::{Party, Payment};
use crate::signing::preflight::require_proposer;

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
        return Err(invalid(detail!(
            "amount-not-positive",
            amount = part.amount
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
    let amount = vec![Coin::new(part.amount.unsigned_abs(), &denom)];
    let mut proposal = proposal_of(
        &title,
        Action::Spend {
            to,
            amount,
            cycle: None,
        },
    );
    if part.fund == Fund::Capital {
        proposal.text = Text::Stored(cover(cx, group, &ledger, &denom, part.amount));
    }
    propose(cx, group, proposal)
}

/// Compares all the share capital with the group's money, so that the voters see whether losses have used part of it.
fn cover(cx: Context<'_>, group: &Group, ledger: &Ledger, denom: &str, amount: i64) -> String {
    // A proposal's text can't contain invisible characters.
    let words = &Words {
        isolates: false,
        ..cx.words.clone()
    };
    let cx = Context { words, ..cx };
    let capital = total(ledger.accounts.values().map(|account| account.capital));
    let balance = units(&Coin::new(group.common_fund(denom), denom));
    let totals = say!(
        words,
        "capital-and-balance",
        day = words.full_date(cx.now()),
        capital = money(cx, group, capital),
        balance = money(cx, group, balance)
    );
    if balance >= capital {
        return totals;
    }
    let covered = i128::from(amount) * i128::from(balance) / i128::from(capital);
    let shortfall = say!(
        words,
        "capital-partly-covered",
        covered = money(cx, group, covered.try_into().unwrap_or(amount)),
        amount = money(cx, group, amount)
    );
    format!("{totals} {shortfall}")
}

fn record_at(cx: Context<'_>, group: &Group, address: &str) -> Option<Repayment> {
    cx.record(group.address(), Reference::from_address(address)?)
}

/// Returns the balance that a payment to this address repays, if any.
pub(crate) fn repaid_fund(cx: Context<'_>, group: &Group, address: &str) -> Option<Fund> {
    record_at(cx, group, address)?.repays
}

/// Warns of an approved repayment that exceeds the member's share capital, as it does once her payment is reversed.
pub(crate) async fn repayment_warning(
    cx: Context<'_>,
    group: &Group,
    address: &str,
) -> Result<Option<String>, Error> {
    let record =
        record_at(cx, group, address).filter(|record| record.repays == Some(Fund::Capital));
    let Some(Party::Member(seat)) = record.map(|record| record.payment.payee) else {
        return Ok(None);
    };
    let ledger = load(cx, group, Purpose::Balances).await?;
    let excess = ledger.capital(ledger.account_of(seat)).saturating_neg();
    Ok((excess > 0).then(|| {
        say!(
            cx.words,
            "capital-overdrawn",
            amount = money(cx, group, excess)
        )
    }))
}
