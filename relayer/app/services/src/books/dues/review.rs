//! Lists the payments for the treasurer, and suggests whose the unclear ones are.

use std::collections::{HashMap, HashSet};

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use jiff::Span;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::permissions::Operation;
use crate::books::account_lines::directory::Directory;
use crate::books::account_lines::item::{Basis, Item};
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::line::Event;
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::types::{AccountAmount, AccountChange, Fund, MemberPayment};
use crate::books::common::access::require_books;
use crate::books::common::payer::{by_reference, suggests_dues};
use crate::books::history::amounts::total;
use crate::books::history::movements;
use crate::books::ledger::records::{Income, IncomeItem, describe};

/// How many days after a member's payment a charge of the same amount may be its return.
const RETURN_DAYS: i32 = 90;

/// Marks the new items that may be a member's payment or its return. Only officers then read their wording.
pub(in crate::books) async fn protect(
    cx: Context<'_>,
    group: &Group,
    items: Vec<&mut IncomeItem>,
    is_charge: bool,
) -> Result<(), Error> {
    let ledger = load(cx, group, Purpose::Balances).await?;
    if !ledger.has_dues() {
        return Ok(());
    }
    let mut amounts: HashSet<i64> = ledger
        .rates
        .usual()
        .iter()
        .rev()
        .take(2)
        .map(|rate| rate.units())
        .collect();
    if is_charge {
        let since = ledger
            .offset
            .day_of(cx.now())
            .saturating_sub(Span::new().days(RETURN_DAYS));
        let recent = ledger
            .items
            .iter()
            .filter(|item| item.date >= since && item.basis != Basis::None);
        amounts.extend(recent.map(|item| item.amount));
    }
    let directory = Directory::new(cx, group);
    for item in items {
        item.may_be_dues = item.may_be_dues
            || amounts.contains(&item.amount.cast_signed())
            || !directory.named_in(&item.description).is_empty();
    }
    Ok(())
}

/// Returns the indices of the items in question, without those that a waiting correction answers.
pub(crate) fn open_questions(ledger: &Ledger) -> Vec<usize> {
    let mut answered = HashSet::new();
    for index in ledger.waiting.values() {
        if let Event::Requested {
            change: AccountChange::Credit(credits),
            ..
        } = &ledger.lines[*index].event
        {
            answered.extend(credits.iter().map(|credit| credit.id.as_str()));
        }
    }
    let questions = ledger.questions.iter().copied();
    questions
        .filter(|index| ledger.has_dues() && !answered.contains(ledger.items[*index].id.as_str()))
        .collect()
}

fn unsigned(mut parts: Vec<AccountAmount>) -> Vec<AccountAmount> {
    for part in &mut parts {
        part.amount = part.amount.saturating_abs();
    }
    parts
}

struct Reviewer<'a> {
    cx: Context<'a>,
    group: &'a Group,
    ledger: &'a Ledger,
    directory: Directory<'a>,
    /// By the movement's index. One record has all the rows of a statement.
    records: HashMap<usize, Option<Income>>,
}

impl<'a> Reviewer<'a> {
    fn new(cx: Context<'a>, group: &'a Group, ledger: &'a Ledger) -> Self {
        Self {
            cx,
            group,
            ledger,
            directory: Directory::new(cx, group),
            records: HashMap::new(),
        }
    }

    fn description(&mut self, item: &Item) -> String {
        let Self { cx, group, .. } = *self;
        let (index, place) = item.position;
        let Some(movement) = movements::get(group, index) else {
            return String::new();
        };
        if matches!(item.basis, Basis::Repaid(_)) {
            return say!(cx.words, "dues-line-repaid");
        }
        let record = self
            .records
            .entry(index)
            .or_insert_with(|| Income::find(cx, group, &movement.other, &movement.coin));
        match record.as_ref().and_then(|record| record.items.get(place)) {
            Some(item) => item.description.clone(),
            None => describe(cx, &movement.other),
        }
    }

    /// Splits an amount by the accounts' debts if those add up to it, and otherwise equally.
    fn split(&self, amount: i64, accounts: &[SeatId]) -> Vec<AccountAmount> {
        let owed = |account: &SeatId| self.ledger.balance(*account).owed().max(0);
        let pays_debts = total(accounts.iter().map(owed)) == amount;
        let count = accounts.len() as i64;
        let parts = (0_i64..)
            .zip(accounts)
            .map(|(place, account)| AccountAmount {
                account: *account,
                fund: Fund::Dues,
                amount: if pays_debts {
                    owed(account)
                } else {
                    amount.abs() / count + i64::from(place < amount.abs() % count)
                },
            });
        parts.filter(|part| part.amount > 0).collect()
    }

    /// Returns the key of the question, and the likely answer.
    fn question(&self, item: &Item, description: &str) -> (&'static str, Vec<AccountAmount>) {
        let ledger = self.ledger;
        if let Some(index) = item.returns {
            let parts = ledger.parts(&ledger.items[index]);
            return ("dues-ask-returned", parts);
        }
        let mut accounts = by_reference(self.group, description);
        let has_several_references = accounts.len() > 1;
        if !has_several_references && let Some(payer) = item.payer {
            accounts = vec![payer];
        } else if accounts.is_empty() {
            accounts = self.directory.named_in(description);
            // Namesakes, or a name in passing: only the treasurer can tell.
            if accounts.len() > 1 {
                accounts.clear();
            }
        }
        let key = match item.basis {
            _ if item.amount < 0 => "dues-ask-returned",
            _ if has_several_references => "dues-ask-references",
            _ if !ledger.lines_about(item).is_empty() => "dues-ask-early",
            Basis::NameAlone => {
                let is_a_rate = ledger
                    .rates
                    .usual()
                    .iter()
                    .any(|rate| rate.units() == item.amount);
                accounts.retain(|_| is_a_rate || suggests_dues(description));
                "dues-ask-name-alone"
            }
            _ => "dues-ask-whose",
        };
        (key, self.split(item.amount, &accounts))
    }

    fn view(&mut self, item: &Item) -> MemberPayment {
        let description = self.description(item);
        let question = self
            .ledger
            .is_question(item)
            .then(|| self.question(item, &description));
        let (key, suggested) = question.unzip();
        MemberPayment {
            id: item.id.clone(),
            date: item.date.to_string(),
            amount: item.amount,
            description,
            parts: unsigned(self.ledger.parts(item)),
            question: key.map(|key| say!(self.cx.words, key)),
            suggested: suggested.unwrap_or_default(),
        }
    }
}

/// Returns a page of the confirmed income and charges, newest first.
pub async fn payments_page(
    cx: Context<'_>,
    group: &Group,
    only_questions: bool,
    query: &PageQuery,
) -> Result<Paged<MemberPayment>, Error> {
    require_books(cx, group)?;
    cx.require(group, Operation::ReadArrears)?;
    let page = PageRequest::<usize>::new(query)?;
    let ledger = load(cx, group, Purpose::Payments).await?;
    let indices = if only_questions {
        open_questions(&ledger)
    } else {
        (0..ledger.items.len()).collect()
    };
    let rest = indices.into_iter().rev().filter(|index| {
        page.after.is_none_or(|after| *index < after) && !ledger.items[*index].is_reversed
    });
    let mut reviewer = Reviewer::new(cx, group, &ledger);
    Ok(page
        .take(rest, |index| *index)
        .map(|index| reviewer.view(&ledger.items[index])))
}

pub async fn payment(cx: Context<'_>, group: &Group, id: &str) -> Result<MemberPayment, Error> {
    require_books(cx, group)?;
    cx.require(group, Operation::ReadArrears)?;
    let ledger = load(cx, group, Purpose::Payments).await?;
    let item = ledger
        .item(id)
        .ok_or_else(|| Error::missing("no-such-payment"))?;
    Ok(Reviewer::new(cx, group, &ledger).view(item))
}
