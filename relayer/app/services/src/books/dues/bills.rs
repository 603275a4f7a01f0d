//! Tells the members who haven't signed in what they owe, and how to pay.

use std::sync::Arc;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::RECENT;
use crate::base::people::invited;
use crate::base::register::members::MemberList;
use crate::base::secret::id_of;
use crate::books::account_lines::directory::has_accounts;
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::line::Event;
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::{unconfirmed, wording};
use crate::books::bank_account;
use crate::books::common::dues_reference;

pub struct Bill {
    pub(crate) account: SeatId,
    /// Changes with each charge, correction or returned payment, and once the group has a bank account.
    pub(crate) key: String,
    /// The member's payments that are waiting for a second member.
    recorded: i64,
    ledger: Arc<Ledger>,
    how_to_pay: Arc<str>,
}

impl Bill {
    /// Most bills have been mailed already, so they are worded only when needed.
    pub(crate) fn text(&self, cx: Context<'_>, group: &Group) -> String {
        let reference = dues_reference::printed(&self.ledger.reference(group, self.account));
        let paragraphs = [
            describe_debt(cx, group, &self.ledger, self.account, self.recorded),
            self.how_to_pay.to_string(),
            say!(cx.words, "letter-reference", reference = reference),
            say!(cx.words, "letter-paid-already"),
        ];
        paragraphs.join("\n\n")
    }
}

/// Leaves out a debt that a recorded payment will settle once it is confirmed. It checks no permission.
pub(crate) async fn bills(cx: Context<'_>, group: &Group) -> Result<Vec<Bill>, Error> {
    let mut all = Vec::new();
    if !has_accounts(cx, group) || group.remote().is_some() {
        return Ok(all);
    }
    let ledger = load(cx, group, Purpose::Balances).await?;
    if !ledger.has_dues() {
        return Ok(all);
    }
    // Members can have their own rates, so any day may bring a charge.
    let tomorrow = ledger.offset.day_of(cx.now()).tomorrow().ok();
    cx.note_deadline(tomorrow.map(|day| ledger.offset.start_of(day)));
    let (bank_details, warning) = bank_account::for_dues(cx, group).await?;
    let mut how_to_pay = match bank_details.as_str() {
        "" => vec![say!(cx.words, "letter-ask-treasurer")],
        details => vec![say!(cx.words, "letter-pay-to"), details.to_owned()],
    };
    how_to_pay.extend(warning);
    let how_to_pay = Arc::<str>::from(how_to_pay.join("\n"));
    let recorded = unconfirmed::by_account(cx, group);
    for &account in ledger.behind.range(invited::FIRST..) {
        let balance = ledger.balance(account);
        let recorded = recorded.get(&account).copied().unwrap_or_default();
        if balance.owed() <= recorded {
            continue;
        }
        let mut returned = 0_usize;
        for item in ledger.items_of(account) {
            returned += usize::from(item.returns.is_some());
        }
        let state = id_of(&format!(
            "{} {returned} {}",
            balance.due,
            bank_details.is_empty()
        ));
        all.push(Bill {
            account,
            key: format!("dues/{}", &state[..12]),
            recorded,
            ledger: Arc::clone(&ledger),
            how_to_pay: Arc::clone(&how_to_pay),
        });
    }
    Ok(all)
}

/// Returns the Unix time of the latest recent charge, if a member who gets no mail owes dues. It checks no permission.
pub(crate) async fn last_charge_on_paper(
    cx: Context<'_>,
    group: &Group,
) -> Result<Option<u64>, Error> {
    let list = MemberList::of(cx, group).index;
    if list.on_paper.is_empty() || !has_accounts(cx, group) || group.remote().is_some() {
        return Ok(None);
    }
    let ledger = load(cx, group, Purpose::Balances).await?;
    let mut debtors = list.on_paper.iter();
    if !ledger.has_dues() || !debtors.any(|account| ledger.behind.contains(account)) {
        return Ok(None);
    }
    let latest = ledger.lines.iter().rev();
    let mut recent = latest.take_while(|line| cx.now() < RECENT.after(line.at));
    let charge = recent.find(|line| matches!(line.event, Event::Charge { .. }));
    Ok(charge.map(|line| line.at))
}

fn describe_debt(
    cx: Context<'_>,
    group: &Group,
    ledger: &Ledger,
    account: SeatId,
    recorded: i64,
) -> String {
    let words = cx.words;
    let amount = wording::money(cx, group, ledger.balance(account).owed());
    let today = ledger.offset.day_of(cx.now());
    let mut sentences = vec![say!(
        words,
        "letter-owed",
        amount = amount,
        day = wording::day(cx, today)
    )];
    if let Some(rate) = ledger
        .rates
        .current(account, today)
        .filter(|rate| rate.amount > 0)
    {
        let every = say!(words, "dues-per", every = rate.every.as_str());
        sentences.push(say!(
            words,
            "letter-rate",
            amount = wording::money(cx, group, rate.units()),
            every = every
        ));
    }
    if recorded > 0 {
        sentences.push(say!(
            words,
            "dues-unconfirmed",
            amount = wording::money(cx, group, recorded)
        ));
    }
    sentences.join(" ")
}
