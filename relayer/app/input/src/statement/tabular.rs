//! Reads a CSV file or a sheet, from its columns to a checked list of transactions.

use std::collections::BTreeSet;

use super::balance::{self, Fit, Mismatch, Stated};
use super::context::{Books, Stop, sum};
use super::layout::{Fees, Layout, Meaning, Role, Signs};
use super::money::{Mark, Money};
use super::outcome::{Doubt, Format, LeftOut, ReadError, Reading, Reason, Transaction};
use super::rows::{self, Entry, Label};
use super::signs::{Signer, meaning};
use super::table::Table;
use super::vocabulary::{BALANCE_LABEL, GROSS};
use crate::fold::{mentions, words};

/// Signed amounts and fees for every entry, which agree with the balances.
struct Solution {
    amounts: Vec<i64>,
    fees: Vec<i64>,
    fit: Fit,
    to_confirm: Option<Doubt>,
    gaps: Vec<usize>,
}

/// Completes `layout` with what it works out, even if it then has to ask.
pub fn read(
    table: &Table,
    format: Format,
    books: Books<'_>,
    layout: &mut Layout,
) -> Result<Reading, Stop> {
    let (all, mut left_out) = rows::read(table, books, layout)?;
    let mut leave_out = |entry: &Entry<'_>, reason| {
        left_out.push(LeftOut::new(entry.row.line, reason, &entry.row.text()));
    };
    let mut entries = Vec::new();
    for entry in &all {
        match reason(entry, layout) {
            Some(reason) => leave_out(entry, reason),
            None => entries.push(entry.clone()),
        }
    }
    let signer = Signer {
        table,
        entries: &entries,
        stated: stated(&all, layout),
        whole_unit: 10_i64.saturating_pow(books.decimals.try_into().unwrap_or(u32::MAX)),
    };
    // `Total` is also a petrol station, so a dated total must add up.
    let (totals, others): (Vec<_>, Vec<_>) = entries
        .iter()
        .cloned()
        .partition(|entry| entry.label.is_some());
    let without_totals = Signer {
        entries: &others,
        ..signer
    };
    let without_totals =
        (!totals.is_empty() && !others.is_empty()).then(|| solve(&without_totals, layout));
    let (entries, mut solution) = match without_totals {
        Some(Ok(solution))
            if totals
                .iter()
                .all(|total| is_total(total, &solution.amounts)) =>
        {
            totals
                .iter()
                .for_each(|total| leave_out(total, Reason::Total));
            (&others, solution)
        }
        Some(Err(Stop::Ask(doubt))) if !matches!(doubt, Doubt::Balance { .. }) => {
            return Err(doubt.into());
        }
        _ => (&entries, solve(&signer, layout)?),
    };
    settle_fees(&Signer { entries, ..signer }, &mut solution, layout)?;
    if !solution.fit.is_checked {
        let has_dropped_one = all.iter().filter(|entry| is_dropped(entry, layout)).count() == 1;
        ask_about_ends(entries, &solution.amounts, has_dropped_one, layout)?;
    }
    let transactions = transactions(entries, &solution);
    let mut reading = Reading::new(format, transactions, solution.fit.opening)?;
    left_out.sort_by_key(|row| row.line);
    reading.left_out = left_out;
    reading.is_balance_checked = solution.fit.is_checked;
    reading.to_confirm = solution.to_confirm;
    reading.gaps = solution.gaps;
    let mut rows = entries.iter().zip(&solution.amounts);
    layout.has_minus_signs |= rows.any(|(entry, amount)| entry.mark == Mark::Minus && *amount < 0);
    Ok(reading)
}

/// Asks whether the amounts include the fees, unless the balance shows it or the amounts are called gross.
fn settle_fees(
    signer: &Signer<'_>,
    solution: &mut Solution,
    layout: &mut Layout,
) -> Result<(), Doubt> {
    let has_fees = signer.entries.iter().any(|entry| entry.fee != 0);
    let Some(column) = layout.column(Role::Fee).filter(|_| has_fees) else {
        return Ok(());
    };
    let fits_with_fees = solution.fees.iter().any(|fee| *fee != 0);
    let without_fees = balance::fit(&signer.steps(&solution.amounts), signer.stated);
    let Some(fit) = without_fees.ok().filter(|_| fits_with_fees) else {
        // The balance has decided, so no answer applies.
        layout.fees = None;
        return Ok(());
    };
    let heading = layout
        .column(Role::Amount)
        .map(|amount| words(&signer.table.headings[amount]));
    if heading.is_some_and(|heading| mentions(&heading, GROSS)) {
        layout.fees.get_or_insert(Fees::Additional);
    }
    if layout.fees.ok_or(Doubt::Fees { column })? == Fees::Included {
        solution.fees.fill(0);
        solution.fit = fit;
    }
    Ok(())
}

/// Returns why a row that has been read isn't a transaction.
fn reason(entry: &Entry<'_>, layout: &Layout) -> Option<Reason> {
    let is_zero = [entry.transaction.amount, entry.money_out, entry.fee] == [0; 3];
    match entry.label {
        Some(Label::Opening | Label::Closing | Label::Balance) => Some(Reason::Balance),
        _ if is_zero => Some(Reason::NoAmount),
        _ if !entry.word.is_empty()
            && layout.words.get(&entry.word) == Some(&Meaning::NotBooked) =>
        {
            Some(Reason::NotBooked)
        }
        _ => is_dropped(entry, layout).then_some(Reason::Total),
    }
}

/// Whether the treasurer has said that rows with this description aren't transactions.
fn is_dropped(entry: &Entry<'_>, layout: &Layout) -> bool {
    let word = entry.transaction.description.to_lowercase();
    layout.words.get(&word) == Some(&Meaning::NotBooked)
}

/// Asks about a first or last row that may be a balance or a total in unknown words: it mentions a balance, or it is the
/// sum of the other rows. A file that has one such row often has the other.
fn ask_about_ends(
    entries: &[Entry<'_>],
    amounts: &[i64],
    has_dropped_one: bool,
    layout: &Layout,
) -> Result<(), Doubt> {
    let mut texts = layout.roles.iter();
    let Some(column) = texts.position(|role| matches!(role, Role::Party | Role::Description))
    else {
        return Ok(());
    };
    let whole = sum(amounts.iter().copied());
    let last = entries.len() - 1;
    let is_newest_first = entries[0].transaction.date > entries[last].transaction.date;
    let oldest = if is_newest_first { last } else { 0 };
    let is_settled = |index: usize| {
        layout
            .words
            .contains_key(&entries[index].transaction.description.to_lowercase())
    };

    for (index, others) in [(last, &amounts[..last]), (0, &amounts[1..])] {
        let description = &entries[index].transaction.description;
        let has_both_signs =
            others.iter().any(|amount| *amount < 0) && others.iter().any(|amount| *amount > 0);
        let is_sum = has_both_signs && whole.saturating_sub(amounts[index]) == amounts[index];
        let is_other_end = has_dropped_one && index == oldest;
        let is_named = mentions(&words(description), BALANCE_LABEL);
        if (is_sum || is_named || is_other_end) && !is_settled(index) {
            return Err(Doubt::Word {
                column,
                word: description.to_lowercase(),
                choices: vec![Meaning::Booked, Meaning::NotBooked],
            });
        }
    }
    Ok(())
}

fn is_total(entry: &Entry<'_>, amounts: &[i64]) -> bool {
    let money_in = sum(amounts.iter().map(|amount| *amount.max(&0)));
    let money_out = sum(amounts.iter().map(|amount| -amount.min(&0)));
    let totals = [0, money_in, money_out, (money_in - money_out).abs()];
    [entry.transaction.amount, entry.money_out]
        .iter()
        .all(|stated| totals.contains(&stated.abs()))
}

/// Returns the opening and closing balances that have rows of their own. A file that repeats them on each page has none.
fn stated(all: &[Entry<'_>], layout: &Layout) -> Stated {
    let only = |label| {
        let mut labelled = all.iter().filter(|entry| entry.label == Some(label));
        let entry = labelled.next().filter(|_| labelled.next().is_none())?;
        let amount = entry.transaction.amount - entry.money_out.abs();
        let is_debit = entry.word == "d"
            || meaning(&entry.word, layout) == Some(Meaning::Out) && !entry.word.is_empty();
        let amount = if is_debit { -amount.abs() } else { amount };
        Some((entry.row.line, entry.transaction.balance.unwrap_or(amount)))
    };
    Stated {
        opening: only(Label::Opening),
        closing: only(Label::Closing),
    }
}

fn solve(signer: &Signer<'_>, layout: &mut Layout) -> Result<Solution, Stop> {
    if signer.entries.is_empty() {
        return Err(ReadError::Empty.into());
    }
    let options = signer.options(layout)?;
    let mut mismatch = None;
    for amounts in &options.amounts {
        match check(signer, amounts, layout) {
            Ok(solution) if solution.fit.is_checked => return Ok(solution),
            Ok(solution) if options.doubt.is_none() => {
                let to_confirm = options.is_assumed.then(|| signer.ask_income());
                return Ok(Solution {
                    to_confirm,
                    ..solution
                });
            }
            Ok(_) => break,
            Err(found) => mismatch = mismatch.or(Some(found)),
        }
    }
    let likely = &options.amounts[0];
    let opposite: Vec<_> = likely.iter().map(|amount| -amount).collect();
    let has_plain_signs =
        layout.roles.contains(&Role::Amount) && !layout.roles.contains(&Role::Direction);
    if has_plain_signs && layout.signs.is_none() && check(signer, &opposite, layout).is_ok() {
        return Err(signer.ask_amounts(likely, layout).into());
    }
    if let Some(solution) = with_gaps(signer, likely).filter(|_| options.doubt.is_none()) {
        return Ok(solution);
    }
    Err(match (options.doubt, mismatch) {
        (Some(doubt), _) => doubt.into(),
        (
            None,
            Some(Mismatch {
                line,
                expected,
                found,
                ..
            }),
        ) => {
            if layout.roles.contains(&Role::Balance) {
                Doubt::Balance {
                    line,
                    expected,
                    found,
                }
                .into()
            } else {
                ReadError::Unbalanced {
                    line,
                    expected,
                    found,
                }
                .into()
            }
        }
        (None, None) => Doubt::Columns.into(),
    })
}

/// Accepts a file that leaves out transactions, if the balance confirms most amounts and no misreading explains a gap.
fn with_gaps(signer: &Signer<'_>, amounts: &[i64]) -> Option<Solution> {
    let steps = signer.steps(amounts);
    let [order, ..] = balance::orders(&steps);
    let gaps = balance::gaps(&steps, &order)?;
    // A gap may be an unread fee, or a row that was wrongly left out.
    let cells = signer.table.rows.iter().flat_map(|row| &row.cells);
    let decimals = signer.whole_unit.ilog10() as usize;
    let written = cells.filter_map(|cell| Money::parse(cell));
    let written = written.flat_map(|money| ['.', ','].map(|mark| money.units(decimals, mark)));
    let written: BTreeSet<_> = written.flatten().map(i64::abs).collect();
    let may_be_misread = |(index, missing): &(usize, i64)| {
        *missing == -2 * amounts[*index] || written.contains(&missing.saturating_abs())
    };
    let has_own_signs = signer.entries.iter().any(|entry| entry.mark == Mark::Minus);
    let has_other_sums = signer.entries.iter().any(|entry| entry.fee != 0)
        || signer.stated.opening.or(signer.stated.closing).is_some();
    (has_own_signs && !has_other_sums && !gaps.iter().any(may_be_misread)).then(|| Solution {
        amounts: amounts.to_vec(),
        fees: vec![0; amounts.len()],
        fit: Fit {
            order,
            opening: None,
            is_checked: false,
        },
        to_confirm: None,
        gaps: gaps.iter().map(|(index, _)| steps[*index].line).collect(),
    })
}

/// Checks amounts against the balances. Fees may or may not be part of the amounts.
fn check(signer: &Signer<'_>, amounts: &[i64], layout: &Layout) -> Result<Solution, Mismatch> {
    // Banks write fees with either sign. The rarer sign is a refund.
    let written: Vec<_> = signer.entries.iter().map(|entry| entry.fee).collect();
    let factor = if sum(written.iter().map(|fee| fee.signum())) < 0 {
        1
    } else {
        -1
    };
    let fees: Vec<_> = written.iter().map(|fee| fee * factor).collect();
    let changes: Vec<_> = amounts
        .iter()
        .zip(&fees)
        .map(|(amount, fee)| amount + fee)
        .collect();
    let solution = |fees, fit| Solution {
        amounts: amounts.to_vec(),
        fees,
        fit,
        to_confirm: None,
        gaps: Vec::new(),
    };
    let mut steps = signer.steps(&changes);
    let mismatch = match balance::fit(&steps, signer.stated) {
        Ok(fit) => return Ok(solution(fees, fit)),
        Err(mismatch) => mismatch,
    };
    if let Ok(fit) = balance::fit(&signer.steps(amounts), signer.stated) {
        return Ok(solution(vec![0; fees.len()], fit));
    }
    let mut stated = signer.stated;
    if layout.signs == Some(Signs::PositiveIsOut) {
        // A card's balance is a debt.
        steps
            .iter_mut()
            .for_each(|step| step.balance = step.balance.map(|debt| -debt));
        let balances = stated.opening.iter_mut().chain(&mut stated.closing);
        balances.for_each(|(_, debt)| *debt = -*debt);
    } else if steps.iter().any(|step| step.date != steps[0].date) {
        // Some banks give the balance before each row.
        steps
            .iter_mut()
            .for_each(|step| step.balance = step.balance.map(|before| before + step.change));
    }
    let fit = balance::fit(&steps, stated).map_err(|_| mismatch)?;
    Ok(solution(fees, fit))
}

fn transactions(entries: &[Entry<'_>], solution: &Solution) -> Vec<Transaction> {
    let mut transactions = Vec::new();
    for &index in &solution.fit.order {
        let transaction = Transaction {
            amount: solution.amounts[index],
            gap_line: Some(entries[index].row.line).filter(|line| solution.gaps.contains(line)),
            ..entries[index].transaction.clone()
        };
        let texts = [transaction.description.as_str()];
        let fee = Transaction {
            is_fee: true,
            ..Transaction::new(transaction.date, solution.fees[index], "", &texts)
        };
        transactions.extend([transaction, fee].into_iter().filter(|one| one.amount != 0));
    }
    transactions
}
