//! Gives each column a role, by what it holds and by its heading.

use std::collections::BTreeSet;

use super::context::Books;
use super::layout::Role;
use super::money::{Mark, Money, is_unit};
use super::profile::{Kind, Profile, are_exclusive, explains};
use super::table::{SAMPLE, Table};
use super::vocabulary as known;
use crate::fold::{mentions, words};

/// The most columns without a known heading that are tried as amounts and balances.
const MAX_CANDIDATES: usize = 8;
/// How many rows, with how many different words, must name purchases to prove that a column is money out. One word proves
/// nothing, because a shop's own card takings also say `POS`.
const MIN_PURCHASES: usize = 10;
const MIN_PURCHASE_WORDS: usize = 3;

struct Guess<'a> {
    profiles: &'a [Profile<'a>],
    roles: Vec<Role>,
    is_sure: bool,
}

/// Returns a role for each column, and whether the roles are certain enough to go on without asking.
pub(crate) fn infer(table: &Table, books: Books<'_>) -> (Vec<Role>, bool) {
    let sample = || table.rows.iter().take(SAMPLE);
    let mut rows: Vec<_> = sample().filter(|row| row.is_data()).collect();
    if rows.is_empty() {
        rows.extend(sample());
    }
    let headings = table.headings.iter().enumerate();
    let profiles: Vec<_> = headings
        .map(|(at, heading)| Profile::new(at, heading, &rows))
        .collect();
    let mut guess = Guess {
        profiles: &profiles,
        roles: vec![Role::Ignored; profiles.len()],
        is_sure: true,
    };
    guess.date();
    guess.amounts(books);
    guess.fee();
    guess.balance();
    guess.money_by_content();
    guess.currency(books);
    guess.status();
    guess.direction();
    guess.texts();
    let is_sure = guess.is_sure && is_complete(&guess.roles) && !guess.has_unexplained_money();
    (guess.roles, is_sure)
}

/// Whether the roles give one date and one way to the amount, and repeat no role that must be single.
pub fn is_complete(roles: &[Role]) -> bool {
    let count = |role| roles.iter().filter(|other| **other == role).count();
    let may_repeat = |role| matches!(role, Role::Ignored | Role::Party | Role::Description);
    let has_sides = count(Role::MoneyIn) + count(Role::MoneyOut) > 0;
    count(Role::Date) == 1
        && (count(Role::Amount) == 1) != has_sides
        && (Role::ALL.into_iter()).all(|role| may_repeat(role) || count(role) <= 1)
}

impl<'a> Guess<'a> {
    fn unused(&self) -> impl Iterator<Item = &'a Profile<'a>> {
        (self.profiles.iter()).filter(|column| self.roles[column.index] == Role::Ignored)
    }

    fn column(&self, role: Role) -> Option<&'a Profile<'a>> {
        (self.profiles.iter()).find(|column| self.roles[column.index] == role)
    }

    fn assign(&mut self, role: Role, column: Option<&Profile<'_>>) {
        if let Some(column) = column {
            self.roles[column.index] = role;
        }
    }

    fn date(&mut self) {
        let is_candidate = |column: &&Profile<'_>| {
            column.kind == Kind::Dates
                || column.kind != Kind::Empty && column.is_called(known::PLAIN_DATE)
        };
        let rank = |column: &&Profile<'_>| match () {
            () if column.is_called(known::PLAIN_DATE) => 0,
            () if column.mentions(known::BOOKING_DATE) => 1,
            () if column.mentions(known::VALUE_DATE) => 3,
            () if column.mentions(known::DATE) => 2,
            () => 4,
        };
        let best = self.unused().filter(is_candidate).min_by_key(rank);
        self.assign(Role::Date, best);
    }

    fn named(&self, role: Role) -> Vec<&'a Profile<'a>> {
        self.unused()
            .filter(|one| one.money_role() == Some(role))
            .collect()
    }

    fn amounts(&mut self, books: Books<'_>) {
        let mut amounts = self.named(Role::Amount);
        let ins = self.named(Role::MoneyIn);
        let outs = self.named(Role::MoneyOut);
        let has_fees = !self.named(Role::Fee).is_empty();
        let rank = |column: &Profile<'_>| match () {
            () if column.names_currency(books) => 0,
            () if column.mentions(known::GROSS) && has_fees => 1,
            () if column.mentions(known::GROSS) => 4,
            () if column.is_called(known::PLAIN_AMOUNT) => 1,
            () if column.mentions(known::WEAK_AMOUNT) => 5,
            () if column.mentions(known::NET) => 3,
            () => 2,
        };
        amounts.sort_by_key(|column| rank(column));
        let amount = amounts.first().copied();
        let is_signed = amount.is_some_and(|column| column.amounts().any(Money::is_negative));
        let has_sides = !ins.is_empty() && !outs.is_empty();
        let is_filled = ins.iter().chain(&outs).any(|one| one.kind != Kind::Empty);
        let mut rivals: Vec<&Profile<'_>> = Vec::new();
        if is_filled && (amount.is_none() || has_sides && !is_signed) {
            self.assign(Role::MoneyIn, ins.first().copied());
            self.assign(Role::MoneyOut, outs.first().copied());
            rivals.extend(
                ins.iter()
                    .skip(1)
                    .chain(outs.iter().skip(1))
                    .filter(|one| one.kind != Kind::Empty),
            );
            // With one side only, the other may be under an unknown heading.
            let has_gaps = |column: &&Profile<'_>| column.cells.contains(&"");
            self.is_sure &= has_sides || !ins.iter().chain(&outs).any(has_gaps);
        } else if let Some(amount) = amount {
            self.assign(Role::Amount, Some(amount));
            let is_rival = |other: &&&Profile<'_>| {
                rank(other) == rank(amount) && other.values() != amount.values()
            };
            rivals.extend(amounts.iter().filter(is_rival));
        }
        self.is_sure &= rivals.is_empty();
    }

    /// A net amount already includes its fee.
    fn fee(&mut self) {
        if self
            .column(Role::Amount)
            .is_some_and(|column| column.mentions(known::NET))
        {
            return;
        }
        let fees = self.named(Role::Fee);
        let is_charged =
            |fee: &&Profile<'_>| fee.values().iter().flatten().any(|value| *value != 0);
        let charged: Vec<_> = fees.iter().copied().filter(is_charged).collect();
        self.is_sure &= charged.len() <= 1;
        self.assign(Role::Fee, charged.first().or(fees.first()).copied());
    }

    fn balance(&mut self) {
        let mut balances = self.named(Role::Balance);
        balances.retain(|column| !self.is_constant_balance(column));
        let running = balances.into_iter().min_by_key(|column| {
            let is_available = column.mentions("available disponible");
            (column.kind == Kind::Empty, is_available)
        });
        self.assign(Role::Balance, running);
    }

    /// Some banks repeat today's balance on every row. Several days with one balance show that.
    fn is_constant_balance(&self, balance: &Profile<'_>) -> bool {
        let dates = self.column(Role::Date).map(|column| &column.cells[..]);
        let rows = dates.unwrap_or_default().iter().zip(&balance.cells);
        let days: BTreeSet<_> = rows
            .filter(|(_, cell)| !cell.is_empty())
            .map(|(day, _)| day)
            .collect();
        days.len() >= 3 && balance.filled().collect::<BTreeSet<_>>().len() == 1
    }

    /// Finds the amounts and the balance under unknown headings.
    fn money_by_content(&mut self) {
        let numbers = self
            .unused()
            .filter(|one| one.kind == Kind::Numbers && one.may_hold_money());
        let mut numbers: Vec<_> = numbers.filter(|one| one.money_role().is_none()).collect();
        let looks_like_money =
            |column: &&Profile<'_>| column.amounts().any(Money::looks_like_money);
        let all = numbers.clone();
        if numbers.iter().any(looks_like_money) {
            numbers.retain(looks_like_money);
        }
        numbers.truncate(MAX_CANDIDATES);
        let sides = [Role::Amount, Role::MoneyIn, Role::MoneyOut];
        let known: Vec<_> = sides
            .into_iter()
            .filter_map(|role| Some((role, self.column(role)?)))
            .collect();
        let mut choices = vec![known.clone()];
        if known.is_empty() {
            let full = numbers.iter().filter(|column| !column.cells.contains(&""));
            choices = full
                .map(|column| vec![(Role::Amount, *column)])
                .collect::<Vec<_>>();
            for (first, second) in numbers
                .iter()
                .flat_map(|one| numbers.iter().map(move |other| (*one, *other)))
            {
                if are_exclusive(first, second) {
                    choices.push(vec![(Role::MoneyIn, first), (Role::MoneyOut, second)]);
                }
            }
        }
        let balances = match self.column(Role::Balance) {
            Some(balance) => vec![balance],
            None => all.into_iter().take(2 * MAX_CANDIDATES).collect::<Vec<_>>(),
        };
        let explained = |choice: &Vec<(Role, &'a Profile<'a>)>| {
            let balance = balances.iter().find(|balance| explains(choice, balance))?;
            Some((choice.clone(), *balance))
        };
        let proven: Vec<_> = choices.iter().filter_map(explained).collect();
        let choice = match &proven[..] {
            [(choice, balance)] => {
                self.assign(Role::Balance, Some(balance));
                choice.clone()
            }
            _ if !known.is_empty() => return,
            _ => self.without_proof(&numbers),
        };
        for (role, column) in choice {
            self.assign(role, Some(column));
        }
    }

    /// Returns how many of a column's amounts are in rows that name a purchase, and how many different words do so.
    fn purchases(&self, column: &Profile<'_>) -> (usize, usize) {
        let texts = || self.profiles.iter().filter(|one| one.kind == Kind::Text);
        let mut rows = 0;
        let mut named = BTreeSet::new();
        for (row, value) in column.values().into_iter().enumerate() {
            if value.is_some_and(|value| value != 0) {
                let words: Vec<_> = texts().flat_map(|text| words(text.cells[row])).collect();
                let listed = known::PURCHASES.split_ascii_whitespace();
                let found: Vec<_> = listed.filter(|word| mentions(&words, word)).collect();
                rows += usize::from(!found.is_empty());
                named.extend(found);
            }
        }
        (rows, named.len())
    }

    /// Whether a column is money out: only it is negative, or it has nearly all of many purchases.
    fn is_money_out(&self, column: &Profile<'_>, other: &Profile<'_>) -> bool {
        let is_negative = |one: &Profile<'_>| one.amounts().all(Money::is_negative);
        if is_negative(column) || is_negative(other) {
            return !is_negative(other);
        }
        let (rows, different_words) = self.purchases(column);
        let (refunds, _) = self.purchases(other);
        rows >= MIN_PURCHASES * refunds.max(1) && different_words >= MIN_PURCHASE_WORDS
    }

    /// Accepts the only column of money, or two columns of which one is evidently money out.
    fn without_proof(&mut self, numbers: &[&'a Profile<'a>]) -> Vec<(Role, &'a Profile<'a>)> {
        match *numbers {
            [first, second] if are_exclusive(first, second) => {
                let is_second_out = self.is_money_out(second, first);
                self.is_sure &= is_second_out || self.is_money_out(first, second);
                if is_second_out {
                    vec![(Role::MoneyIn, first), (Role::MoneyOut, second)]
                } else {
                    vec![(Role::MoneyOut, first), (Role::MoneyIn, second)]
                }
            }
            [first, ..] => {
                self.is_sure &= numbers.len() == 1 && !first.cells.contains(&"");
                vec![(Role::Amount, first)]
            }
            [] => Vec::new(),
        }
    }

    fn currency(&mut self, books: Books<'_>) {
        let sides = [Role::Amount, Role::MoneyIn, Role::MoneyOut];
        let amount = sides.into_iter().find_map(|role| self.column(role));
        let Some(amount) = amount.filter(|column| !column.names_currency(books)) else {
            return;
        };
        let is_candidate = |column: &&Profile<'_>| {
            let is_named = column.mentions(known::CURRENCY);
            let holds_codes =
                column.kind == Kind::Currencies && (is_named || column.filled().all(is_unit));
            (holds_codes || is_named && column.kind == Kind::Empty)
                && !column.mentions(known::FOREIGN)
        };
        let best = self.unused().filter(is_candidate).min_by_key(|column| {
            let distance = column.index.abs_diff(amount.index);
            (
                column.kind == Kind::Empty,
                !column.mentions(known::CURRENCY),
                distance,
                column.index < amount.index,
            )
        });
        // The column has names or numbers of currencies, which only the treasurer can check.
        let unknown = self
            .unused()
            .find(|column| column.is_called(known::CURRENCY) && column.kind != Kind::Dates);
        self.is_sure &= best.is_some() || unknown.is_none();
        self.assign(Role::Currency, best.or(unknown));
    }

    fn status(&mut self) {
        let named = self.unused().find(|column| column.is_called(known::STATUS));
        let best = named.or_else(|| self.unused().find(|column| column.may_hold_statuses()));
        self.assign(Role::Status, best);
    }

    /// Finds a column of known directions. If no amount has a sign, it also takes a column that may be one.
    fn direction(&mut self) {
        let Some(amount) = self.column(Role::Amount) else {
            return;
        };
        let is_possible = |column: &&Profile<'_>| {
            column.filled().next().is_some()
                && !matches!(column.kind, Kind::Dates | Kind::Currencies)
                && (!column.is_identifier() || column.mentions("code"))
        };
        let is_receipts = self.column(Role::Fee).is_some()
            && self
                .profiles
                .iter()
                .any(|column| column.mentions(known::RECEIPTS));
        let is_unsigned = !amount.amounts().any(Money::is_negative) && !is_receipts;
        let is_unmarked = is_unsigned && amount.amounts().all(|money| money.mark == Mark::None);
        let candidates = || self.unused().filter(is_possible);
        let best = (candidates().find(|column| column.holds_directions()))
            .filter(|column| is_unsigned || column.filled().count() == column.cells.len())
            .or_else(|| candidates().find(|column| is_unmarked && column.may_hold_directions()))
            .or_else(|| self.senders().filter(|_| is_unmarked));
        self.assign(Role::Direction, best);
    }

    /// Returns a `From` column in which the account's owner appears, as they do in `To`. It is all that shows the direction.
    fn senders(&self) -> Option<&'a Profile<'a>> {
        let mut parties = self
            .unused()
            .filter(|column| column.mentions(known::PARTY) || column.is_called("from to"));
        let senders = parties.next()?;
        let recipients = parties.next()?.different_cells();
        (!senders.different_cells().is_disjoint(&recipients)).then_some(senders)
    }

    /// Without a balance, nothing shows whether another column of money matters. It could hold fees.
    fn has_unexplained_money(&self) -> bool {
        let is_unexplained = |column: &Profile<'_>| {
            column.may_hold_money()
                && column.money_role().is_none()
                && column.amounts().any(|money| money.decimal_mark().is_some())
                && column.values().iter().flatten().any(|value| *value != 0)
        };
        self.column(Role::Balance).is_none() && self.unused().any(is_unexplained)
    }

    fn texts(&mut self) {
        let is_text = |column: &&Profile<'_>| {
            !matches!(column.kind, Kind::Dates | Kind::Currencies) && !column.is_identifier()
        };
        let columns: Vec<_> = self.unused().filter(is_text).collect();
        // Beside `Counterparty name`, a plain `Name` is the account's owner.
        let has_party_name =
            (columns.iter()).any(|one| one.mentions(known::PARTY) && one.mentions(known::NAME));
        for column in &columns {
            let is_party = column.mentions(known::PARTY)
                || column.is_called("from to")
                || !has_party_name && column.mentions(known::NAME);
            if column.mentions(known::DESCRIPTION) {
                self.assign(Role::Description, Some(column));
            } else if is_party && column.kind != Kind::Numbers {
                self.assign(Role::Party, Some(column));
            }
        }
        let is_described = |column: &&Profile<'_>| {
            self.roles[column.index] != Role::Ignored && column.kind == Kind::Text
        };
        if !columns.iter().any(is_described) {
            for column in columns
                .into_iter()
                .filter(|column| column.kind == Kind::Text)
            {
                self.assign(Role::Description, Some(column));
            }
        }
    }
}
