//! Checks a correction, and turns it into lines.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use jiff::civil::Date;

use super::billing::{Billing, cut};
use super::item::Basis;
use super::ledger::Ledger;
use super::line::{Batch, Event, Line};
use super::opening::{callers_offset, first_lines};
use super::period::Offset;
use super::reading::proposed;
use super::types::{AccountAmount, AccountChange, DuesRate, Fund, OwnRate, PaymentCredit};
use super::wording::money;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::people::invited;
use crate::base::register::members;
use crate::books::common::input::{check_amount, day_of_dues, first_day_of_dues, invalid};
use crate::books::history::amounts::total;

/// The most accounts or payments that one correction lists.
pub const MAX_PARTS: usize = 1_000;
/// The most changes of the group's rate.
const MAX_RATES: usize = 100;

#[derive(Clone, Copy)]
pub(crate) struct Effects<'a> {
    pub(crate) cx: Context<'a>,
    pub(crate) group: &'a Group,
    pub(crate) ledger: &'a Ledger,
}

impl Effects<'_> {
    /// Returns a correction's lines. Those that open the accounts have no author.
    pub(crate) fn of(
        self,
        change: &AccountChange,
        by: Option<SeatId>,
        reason: &str,
    ) -> Result<Vec<Line>, Error> {
        let mut lines = match change {
            AccountChange::Add(parts) => self.add(parts)?,
            AccountChange::Charge {
                account,
                first_day,
                amount,
            } => self.charge(*account, first_day, *amount)?,
            AccountChange::Overlap { first_day, from } => self.overlap(first_day, from)?,
            AccountChange::Rate { account, rate } => {
                self.rate(*account, &rate.first_day, Some(rate.clone()))?
            }
            AccountChange::Rates(rates) => self.own_rates(rates)?,
            AccountChange::UsualRate { account, first_day } => {
                self.rate(Some(*account), first_day, None)?
            }
            AccountChange::Credit(credits) => self.credit_all(credits)?,
        };
        self.check_capital(&lines)?;
        for line in &mut lines {
            line.by = by;
            if !matches!(line.event, Event::Charge { .. } | Event::Reviewed(_)) {
                reason.clone_into(&mut line.reason);
            }
        }
        let now = self.cx.now();
        let today = self.offset().day_of(now);
        let first_day = lines.iter().find_map(|line| match line.event {
            Event::Rate { from, .. } => Some(from.min(today)),
            Event::Added if line.fund == Fund::Dues => Some(today),
            _ => None,
        });
        if let Some(day) = first_day {
            if !self.ledger.has_dues() {
                lines.extend(first_lines(self.ledger, day, now));
            }
            lines.push(Line::new(Event::Billed(self.offset()), now));
        }
        Ok(lines)
    }

    fn offset(self) -> Offset {
        if self.ledger.has_dues() {
            self.ledger.offset
        } else {
            callers_offset(self.cx)
        }
    }

    fn account(self, number: SeatId) -> Result<SeatId, Error> {
        if !invited::is_known(self.group, number) {
            return Err(invalid(detail!("no-such-member", member = number)));
        }
        Ok(members::account(self.cx, self.group, number))
    }

    pub(crate) fn check_count(self, count: usize) -> Result<(), Error> {
        match count {
            1..=MAX_PARTS => Ok(()),
            _ => Err(invalid(say!(
                self.cx.words,
                "fault-row-count",
                least = 1_usize,
                most = MAX_PARTS,
                count = count
            ))),
        }
    }

    /// Parses the day of a charge, which may be older than any rate that can be set.
    fn day(self, text: &str) -> Result<Date, Error> {
        day_of_dues(self.cx, text, 100).map_err(invalid)
    }

    fn add(self, parts: &[AccountAmount]) -> Result<Vec<Line>, Error> {
        let mut lines = Vec::new();
        for part in parts {
            check_amount(part.amount.unsigned_abs())?;
            let account = self.account(part.account)?;
            lines.push(Line::of_part(
                Event::Added,
                AccountAmount { account, ..*part },
                self.cx.now(),
            ));
        }
        Ok(lines)
    }

    fn charge(
        self,
        only: Option<SeatId>,
        first_day: &str,
        amount: u64,
    ) -> Result<Vec<Line>, Error> {
        check_amount(amount.max(1))?;
        let first = self.day(first_day)?;
        let accounts = match only {
            Some(number) => vec![self.account(number)?],
            None => self.ledger.accounts.keys().copied().collect(),
        };
        let mut batch = Batch::default();
        let mut is_found = false;
        for account in accounts {
            let mut charges = self.ledger.charges(account).into_iter();
            let Some(charge) = charges.find(|charge| charge.period.first == first) else {
                continue;
            };
            is_found = true;
            let is_own = only.is_some();
            let difference = amount.cast_signed().saturating_sub(charge.amount);
            if difference != 0 && (is_own || !charge.is_own || amount == 0) {
                batch.add(
                    account,
                    Event::Changed {
                        period: charge.period,
                        is_own,
                    },
                    difference,
                );
            }
        }
        if !is_found {
            return Err(invalid(say!(
                self.cx.words,
                "fault-no-charge",
                day = first.to_string()
            )));
        }
        Ok(batch.into_lines(self.cx.now()))
    }

    fn overlap(self, first_day: &str, from: &str) -> Result<Vec<Line>, Error> {
        let first = self.day(first_day)?;
        let from = self.day(from)?;
        if from <= first {
            return Err(invalid(detail!("overlap-too-early", from, first)));
        }
        let mut batch = Batch::default();
        for &account in self.ledger.accounts.keys() {
            for mut charge in self.ledger.charges(account) {
                if charge.period.first == first {
                    cut(&mut batch, account, &mut charge, from);
                }
            }
        }
        Ok(batch.into_lines(self.cx.now()))
    }

    fn rate(
        self,
        account: Option<SeatId>,
        first_day: &str,
        mut rate: Option<DuesRate>,
    ) -> Result<Vec<Line>, Error> {
        let account = account.map(|number| self.account(number)).transpose()?;
        let from = first_day_of_dues(self.cx, first_day).map_err(invalid)?;
        if let Some(rate) = &mut rate {
            check_amount(rate.amount.max(1))?;
            rate.first_day = from.to_string();
        }
        let mut rates = self.ledger.rates.clone();
        rates.set(account, from, rate.clone());
        if rates.usual().len() > MAX_RATES {
            return Err(invalid(say!(
                self.cx.words,
                "fault-dues-changes",
                limit = MAX_RATES
            )));
        }
        if rates
            .first_difference(&self.ledger.rates, account)
            .is_none()
        {
            return Ok(Vec::new());
        }
        let now = self.cx.now();
        let mut lines = vec![Line::new(Event::Rate { from, rate }, now).for_account(account)];
        lines.extend(
            Billing::new(self.group, self.ledger, &rates, self.offset(), now).after_change(account),
        );
        Ok(lines)
    }

    fn own_rates(self, rates: &[OwnRate]) -> Result<Vec<Line>, Error> {
        self.check_count(rates.len())?;
        let mut seen = BTreeSet::new();
        let mut lines = Vec::new();
        for OwnRate { account, rate } in rates {
            if !seen.insert(self.account(*account)?) {
                return Err(invalid(detail!("member-listed-twice", member = account)));
            }
            lines.extend(self.rate(Some(*account), &rate.first_day, Some(rate.clone()))?);
        }
        Ok(lines)
    }

    fn credit_all(self, credits: &[PaymentCredit]) -> Result<Vec<Line>, Error> {
        self.check_count(credits.iter().map(|credit| credit.parts.len().max(1)).sum())?;
        let mut seen = BTreeSet::new();
        let mut lines = Vec::new();
        for credit in credits {
            if !seen.insert(&credit.id) {
                return Err(invalid(detail!(
                    "payment-listed-twice",
                    id = format!("{:?}", credit.id)
                )));
            }
            lines.extend(self.credit(credit)?);
        }
        Ok(lines)
    }

    fn credit(self, credit: &PaymentCredit) -> Result<Vec<Line>, Error> {
        let Self { cx, group, ledger } = self;
        let item = ledger
            .item(&credit.id)
            .ok_or_else(|| Error::missing("no-such-payment"))?;
        let repays_capital =
            item.amount < 0 && credit.parts.iter().any(|part| part.fund == Fund::Capital);
        // A payment for a share can bounce like any other.
        let mut shares = ledger.capital_items.iter();
        let may_have_bounced = shares.any(|index| ledger.items[*index].amount == -item.amount);
        if (repays_capital && !may_have_bounced) || matches!(item.basis, Basis::Repaid(_)) {
            return Err(Error::conflict("repayment-needs-decision"));
        }
        let mut after = Vec::new();
        for part in &credit.parts {
            if part.amount <= 0 {
                return Err(invalid(detail!("part-not-positive", amount = part.amount)));
            }
            after.push(AccountAmount {
                account: self.account(part.account)?,
                fund: part.fund,
                amount: part.amount * item.amount.signum(),
            });
        }
        let sum = total(credit.parts.iter().map(|part| part.amount));
        if sum > item.amount.abs() {
            let amount = money(cx, group, item.amount);
            return Err(invalid(say!(
                cx.words,
                "fault-parts-total",
                total = money(cx, group, sum),
                amount = amount
            )));
        }
        let mut lines = Line::carrying(&item.id, &ledger.parts(item), &after, cx.now());
        if !lines.is_empty() || ledger.is_question(item) {
            lines.push(Line::new(Event::Reviewed(item.id.clone()), cx.now()));
        }
        Ok(lines)
    }

    fn check_capital(self, lines: &[Line]) -> Result<(), Error> {
        let mut changes: BTreeMap<SeatId, i64> = BTreeMap::new();
        for line in lines.iter().filter(|line| line.fund == Fund::Capital) {
            for account in line.accounts() {
                let change = changes.entry(account).or_default();
                *change = change.saturating_add(line.amount);
            }
        }
        for (account, change) in changes {
            let name =
                || members::MemberList::of(self.cx, self.group).label(self.cx.words, account);
            if change < 0 && self.ledger.capital(account).saturating_add(change) < 0 {
                let amount = money(self.cx, self.group, change);
                return Err(invalid(say!(
                    self.cx.words,
                    "fault-capital-negative",
                    member = name(),
                    amount = amount
                )));
            }
            if change >= 0 {
                continue;
            }
            let repaying = proposed(self.cx, self.group, account, Fund::Capital);
            if self.ledger.capital(account).saturating_add(change) < repaying {
                return Err(invalid(say!(
                    self.cx.words,
                    "fault-capital-repaying",
                    member = name(),
                    amount = money(self.cx, self.group, repaying)
                )));
            }
        }
        Ok(())
    }
}
