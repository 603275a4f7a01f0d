//! Says what a proposal would do to the books and to a partner's part, before the members vote.

use cosmwasm_std::{Coin, Uint128};
use folkmoot_api::accounts::{Accounts, Exit};
use folkmoot_api::action::Action;
use folkmoot_api::joint_books::VentureStage;
use folkmoot_api::limits::MAX_PARTNERS_AT_ONCE;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::accounts::unpaid_by;
use crate::books::balances::load::{balances_of, preview};
use crate::books::balances::{notes, parts, settlement_notes};
use crate::books::common::access::{belongs_to, is_running, require_books};
use crate::books::common::names::partner_named;
use crate::books::funding::proposals;
use crate::books::history::amounts::total;
use crate::books::history::periods;
use crate::books::joint::shares::partners;
use crate::books::ledger::cancellations;
use crate::books::ledger::records::Income;
use crate::books::payments::repeats;
use crate::books::recording::entries;

/// The consequences of an action, for a page that shows the figures first.
#[derive(Default)]
pub struct Outlook {
    /// Every sentence that has an amount, or moves money.
    pub figures: Vec<String>,
    /// The sentences that are the same for every venture.
    pub conditions: Vec<String>,
}

impl Outlook {
    fn sentences(mut self) -> Vec<String> {
        self.figures.append(&mut self.conditions);
        self.figures
    }
}

/// Like [`consequences`], with the general conditions of leaving or closing set apart.
pub fn outlook(cx: Context<'_>, group: &Group, action: &Action) -> Outlook {
    let found = match action {
        Action::Leave { group: joint } => {
            let joint = cx.chain.group(joint);
            joint.map(|joint| departure(cx, joint, group))
        }
        Action::CloseVenture {} => refunds(cx, group, None, Exit::Closed),
        _ => Some(Outlook {
            figures: consequences(cx, group, action),
            conditions: Vec::new(),
        }),
    };
    found.unwrap_or_default()
}

/// Says what an action of a group would do to the books today: the refunds of a departure, or the income to confirm.
pub fn consequences(cx: Context<'_>, group: &Group, action: &Action) -> Vec<String> {
    let inviting = |address: &str| {
        cx.chain
            .group(address)
            .filter(|joint| joint.state.seats.of(group.address()).is_some())
    };
    let sentences = match action {
        Action::Join { group: joint, .. } => inviting(joint).map(|joint| joining(cx, joint)),
        Action::PayShare {
            group: joint,
            amount,
        } => inviting(joint).and_then(|joint| paying_in(cx, joint, group, amount)),
        Action::Leave { .. } | Action::CloseVenture {} => {
            Some(outlook(cx, group, action).sentences())
        }
        Action::RemoveSeat { seat } => {
            let seat = group.state.seats.get(*seat);
            seat.and_then(|seat| {
                refunds(cx, group, Some(seat.holder.keys().first()?), Exit::Removed)
                    .map(Outlook::sentences)
            })
        }
        Action::AcceptStake(stake) => {
            Some(proposals::doubts(cx, group, stake).into_iter().collect())
        }
        Action::OpenCycle { denom, .. } => {
            Some(proposals::round_terms(cx, denom).into_iter().collect())
        }
        Action::Spend { .. } => Some(repeats::of_request(cx, group, action).into_iter().collect()),
        Action::CancelPayment(cancellation) => {
            Some(vec![cancellations::describe(cx, group, cancellation)])
        }
        Action::ConfirmEntry(entry) => Income::find(cx, group, &entry.reference, &entry.amount)
            .map(|income| income.in_words(cx, group, &entry.amount.denom)),
        _ => None,
    };
    sentences.unwrap_or_default()
}

/// Names the dues that a venture still owes, if an action of this group would change that venture's partners.
///
/// Call it before [`consequences`], for which it also reads the venture's transfers.
pub async fn unpaid_dues(
    cx: Context<'_>,
    group: &Group,
    action: &Action,
) -> Result<Vec<String>, Error> {
    let address = match action {
        Action::Join { group: joint, .. } | Action::Leave { group: joint } => joint.as_str(),
        Action::AdmitSeat { .. } | Action::RemoveSeat { .. } | Action::CloseVenture {} => {
            group.address()
        }
        _ => return Ok(Vec::new()),
    };
    let Some(joint) = cx
        .chain
        .group(address)
        .filter(|joint| joint.accounts().is_some())
    else {
        return Ok(Vec::new());
    };
    let balances = balances_of(cx, joint).await?;
    let has_seat = address == group.address() || joint.state.seats.of(group.address()).is_some();
    if !has_seat || !belongs_to(cx, group) {
        return Ok(Vec::new());
    }
    let unpaid = match joint.remote() {
        Some(_) => balances.unpaid_dues.clone(),
        None => Box::pin(unpaid_by(cx, joint)).await?,
    };
    let sentences = unpaid.iter().map(|dues| {
        say!(
            cx.words,
            "balance-unpaid-dues",
            amount = cx.words.money(&Coin::new(dues.owed, &dues.denom)),
            group = cx.words.quoted(&dues.creditor)
        )
    });
    Ok(sentences.collect())
}

fn joining(cx: Context<'_>, joint: &Group) -> Vec<String> {
    let mut all = Vec::new();
    if let Some(accounts) = joint.accounts() {
        let amount = joint
            .joint_books()
            .map(|books| cx.words.money(&books.coin(accounts.current.total.u128())));
        all.push(say!(
            cx.words,
            "parts-would-join",
            amount = amount.unwrap_or_default()
        ));
    }
    all.extend(notes::before_change(cx, joint));
    all.extend(settlement_notes::rule(cx, joint));
    all
}

/// Returns the accounts as they will be once this partner has joined, and any other founders have agreed.
fn with_partner(cx: Context<'_>, joint: &Group, partner: &str) -> Option<Accounts> {
    let books = joint.joint_books()?;
    if matches!(books.stage, VentureStage::Forming { .. })
        && books.partners.len() as u64 <= MAX_PARTNERS_AT_ONCE
    {
        let mut accounts = Accounts::open(books, 0);
        for other in books.partners.iter().filter(|other| other.group != partner) {
            accounts.approve(&other.group, other.requested, cx.now());
        }
        return Some(accounts);
    }
    let mut accounts = preview(cx, joint).fair_accounts(joint.accounts()?);
    if accounts.current.partner(partner).is_none() {
        accounts.join(joint.state.seats.of(partner)?.seat, partner, cx.now());
    }
    Some(accounts)
}

/// A partner's place in a venture that has yet to start.
pub struct FoundingShare {
    /// The partner's address.
    pub group: String,
    pub amount: Coin,
    /// Its fraction of income and costs, such as `2/3`.
    pub fraction: String,
}

/// Returns each partner's share once this one has paid and all have agreed, this one's first. Returns `None` unless the
/// venture is still forming, and this is the share that it has asked for.
pub fn founding_shares(
    cx: Context<'_>,
    joint: &Group,
    partner: &Group,
    share: &Coin,
) -> Option<Vec<FoundingShare>> {
    let books = joint.joint_books()?;
    let own = books
        .partners
        .iter()
        .find(|one| one.group == partner.address())?;
    let is_forming = matches!(books.stage, VentureStage::Forming { .. });
    if !is_forming || !own.paid_in.is_zero() || books.coin(own.requested.u128()) != *share {
        return None;
    }
    let mut accounts = with_partner(cx, joint, partner.address())?;
    accounts.approve(partner.address(), own.requested, cx.now());
    let period = &accounts.current;
    let ratio = periods::ratio(period);
    let all = total(ratio.iter().copied());
    let mut shares = Vec::new();
    for ((account, part), number) in period.accounts.iter().zip(period.parts()).zip(&ratio) {
        shares.push(FoundingShare {
            group: account.group.clone(),
            amount: books.coin(part.kept.u128()),
            fraction: format!("{number}/{all}"),
        });
    }
    shares.sort_by_key(|share| share.group != partner.address());
    Some(shares)
}

fn paying_in(cx: Context<'_>, joint: &Group, partner: &Group, share: &Coin) -> Option<Vec<String>> {
    let words = cx.words;
    let money = |amount: Uint128| words.money(&Coin::new(amount, &share.denom));
    let amount = Uint128::try_from(share.amount).ok()?;
    let Some(mut accounts) = with_partner(cx, joint, partner.address()) else {
        return Some(
            settlement_notes::rule(cx, joint)
                .into_iter()
                .collect::<Vec<_>>(),
        );
    };
    let index = accounts
        .current
        .accounts
        .iter()
        .position(|account| account.stays() && account.group == partner.address())?;
    let before = accounts.current.parts().get(index)?.kept;
    accounts.approve(partner.address(), amount, cx.now());
    let after = accounts.current.parts().get(index)?.kept;
    let ratio = periods::ratio(&accounts.current);
    let fraction = format!("{}/{}", ratio.get(index)?, total(ratio.iter().copied()));
    let mut all = vec![say!(
        words,
        "parts-would-pay-in",
        group = words.quoted(partner.name()),
        before = money(before),
        after = money(after),
        fraction = fraction
    )];
    let absorbed = before.saturating_add(amount).saturating_sub(after);
    if !absorbed.is_zero() {
        all.push(say!(
            words,
            "parts-would-fill-deficit",
            amount = money(absorbed)
        ));
    }
    Some(all)
}

/// Says what a partner gets back, and what its members can no longer read. The last partner keeps its access.
fn departure(cx: Context<'_>, joint: &Group, leaver: &Group) -> Outlook {
    let mut outlook = refunds(cx, joint, Some(leaver.address()), Exit::Left).unwrap_or_default();
    if joint.state.seats.held_count() > 1 {
        let name = cx.words.quoted(joint.name());
        let sentence = say!(cx.words, "books-would-lose-access", group = name);
        outlook.conditions.push(sentence);
    }
    outlook
}

/// Describes one partner's departure, or everybody's.
fn refunds(cx: Context<'_>, joint: &Group, leaver: Option<&str>, exit: Exit) -> Option<Outlook> {
    let words = cx.words;
    let books = joint.joint_books().filter(|_| is_running(joint))?;
    let money = |amount: Uint128| words.money(&books.coin(amount.u128()));
    let name = |address: &str| words.quoted(&partner_named(cx, joint, address).name);
    let mut leavers = partners(cx, joint);
    let hands_over = leaver == Some(books.account_holder.as_str()) && leavers.len() > 1;
    leavers.retain(|partner| leaver.is_none_or(|address| address == partner.address));
    let mut all = Vec::new();
    let balances = preview(cx, joint);
    for partner in &leavers {
        let amount = money(parts::fair_refund(joint, &balances, &partner.address, exit));
        all.push(say!(
            words,
            "books-would-get-back",
            group = name(&partner.address),
            amount = amount
        ));
        let part = parts::fair_refund(joint, &balances, &partner.address, Exit::Closed);
        if settlement_notes::rule(cx, joint).is_some()
            && joint.accounts().is_some()
            && part > parts::fair_refund(joint, &balances, &partner.address, exit)
        {
            all.push(say!(
                words,
                "balance-capped-refund",
                group = name(&partner.address),
                part = money(part)
            ));
        }
    }
    for refund in parts::settlement(joint, &leavers.first()?.address, exit).unwrap_or_default() {
        let Some(debt) = refund.debt else {
            continue;
        };
        let message = if debt.debtor == refund.group {
            "parts-would-set-off"
        } else {
            "parts-would-owe"
        };
        all.push(say!(
            words,
            message,
            debtor = name(&debt.debtor),
            creditor = name(&refund.group),
            amount = money(refund.amount)
        ));
    }
    all.extend(notes::before_change(cx, joint));
    all.extend(hands_over.then(|| say!(words, "books-would-hand-over")));
    Some(with_conditions(cx, joint, exit, all))
}

fn with_conditions(
    cx: Context<'_>,
    joint: &Group,
    exit: Exit,
    mut figures: Vec<String>,
) -> Outlook {
    let mut conditions = vec![say!(cx.words, "parts-would-keep-debts")];
    let is_waiting = joint.history.pending_entries().next().is_some()
        || periods::live(joint).any(|period| !period.payments.is_empty());
    if is_waiting && joint.accounts().is_some() {
        figures.push(say!(cx.words, "parts-would-wait"));
        figures.extend(waiting(cx, joint));
    }
    conditions.extend(settlement_notes::rule(cx, joint).filter(|_| exit != Exit::Closed));
    Outlook {
        figures,
        conditions,
    }
}

/// Names the entries and payments that a refund would wait for, if the caller may read the books.
fn waiting(cx: Context<'_>, joint: &Group) -> Vec<String> {
    let words = cx.words;
    let joint = cx.model.group(joint.address()).unwrap_or(joint);
    let Ok(denom) = require_books(cx, joint) else {
        return Vec::new();
    };
    let mut all = Vec::new();
    for entry in entries::list(cx, joint, &[]) {
        let entry = match entry.details.as_slice() {
            [only] => format!("{} ({only})", entry.heading),
            _ => entry.heading,
        };
        all.push(say!(words, "parts-waiting-entry", entry = entry));
    }
    for payment in periods::live(joint).flat_map(|period| &period.payments) {
        if let Some(proposal) = joint.proposal(payment.proposal) {
            all.push(say!(
                words,
                "parts-waiting-payment",
                amount = words.money(&Coin::new(payment.amount, &denom)),
                title = words.quoted(&cx.resolver().shown(&proposal.view.title))
            ));
        }
    }
    all
}
