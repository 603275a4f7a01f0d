//! Checks amounts against the running balance, which also shows the order of the rows.

use jiff::civil::Date;

use super::context::sum;

/// The most balances of the first day that are tried as its last.
const MAX_TRIES: usize = 64;

/// What one row does to the balance.
#[derive(Debug, Clone, Copy)]
pub struct Step {
    pub line: usize,
    pub date: Date,
    pub change: i64,
    pub balance: Option<i64>,
}

/// The balances that rows of their own state, each with its line.
#[derive(Debug, Clone, Copy, Default)]
pub struct Stated {
    pub opening: Option<(usize, i64)>,
    pub closing: Option<(usize, i64)>,
}

/// An order of the rows that agrees with every balance.
pub struct Fit {
    /// Indexes of the steps, oldest first.
    pub order: Vec<usize>,
    /// `None` if the file has no balance, or if two orders fit and disagree about it.
    pub opening: Option<i64>,
    /// Whether one balance was checked against another.
    pub is_checked: bool,
}

/// The first balance that the amounts don't explain.
#[derive(Debug, Clone, Copy)]
pub struct Mismatch {
    pub line: usize,
    pub expected: i64,
    pub found: i64,
    /// How many rows came before it.
    reached: usize,
}

/// Returns the orders that a bank may have meant. The first two are by date, with each day read down or up.
pub fn orders(steps: &[Step]) -> [Vec<usize>; 4] {
    let mut likely: Vec<_> = (0..steps.len()).collect();
    if steps.first().map(|step| step.date) > steps.last().map(|step| step.date) {
        likely.reverse();
    }
    let opposite: Vec<_> = likely.iter().rev().copied().collect();
    let by_date = |order: &[usize]| {
        let mut order = order.to_vec();
        order.sort_by_key(|index| steps[*index].date);
        order
    };
    [by_date(&likely), by_date(&opposite), likely, opposite]
}

pub fn fit(steps: &[Step], stated: Stated) -> Result<Fit, Mismatch> {
    let orders = orders(steps);
    let stated_count = stated.opening.iter().chain(&stated.closing).count();
    let is_checked = steps.iter().filter_map(|step| step.balance).count() + stated_count >= 2;
    let results = orders.each_ref().map(|order| follow(steps, order, stated));
    let fit = |index: usize, opening| Fit {
        order: orders[index].clone(),
        opening,
        is_checked,
    };
    let spans_days = steps.iter().any(|step| step.date != steps[0].date);
    match results {
        // Only the days can show whether the file runs down or up.
        [Ok(down), Ok(up), ..] if down != up && !spans_days => Ok(fit(0, None)),
        [Ok(opening), ..] => Ok(fit(0, opening)),
        [_, Ok(opening), ..] => Ok(fit(1, opening)),
        [_, _, Ok(opening), _] => Ok(fit(2, opening)),
        [.., Ok(opening)] if !spans_days || steps.len() > 2 => Ok(fit(3, opening)),
        [Err(first), Err(second), ..] => match by_days(steps, &orders[0], stated) {
            Some(opening) => Ok(fit(0, Some(opening))),
            None if second.reached > first.reached => Err(second),
            None => Err(first),
        },
    }
}

/// Returns the opening balance, if every balance follows from the one before it.
fn follow(steps: &[Step], order: &[usize], stated: Stated) -> Result<Option<i64>, Mismatch> {
    let mut opening = stated.opening.map(|(_, balance)| balance);
    let mut moved = 0_i64;
    let rows = order.iter().map(|index| steps[*index]);
    let rows = rows.map(|step| (step.line, step.change, step.balance));
    let closing = stated
        .closing
        .map(|(line, balance)| (line, 0, Some(balance)));
    for (reached, (line, change, balance)) in rows.chain(closing).enumerate() {
        moved = moved.saturating_add(change);
        let Some(found) = balance else { continue };
        let expected = opening
            .get_or_insert(found.saturating_sub(moved))
            .saturating_add(moved);
        if expected != found {
            return Err(Mismatch {
                line,
                expected,
                found,
                reached,
            });
        }
    }
    Ok(opening)
}

/// Returns the opening balance of a file whose rows are in any order within each day.
fn by_days(steps: &[Step], order: &[usize], stated: Stated) -> Option<i64> {
    let sorted: Vec<_> = order.iter().map(|index| steps[*index]).collect();
    let days: Vec<_> = sorted.chunk_by(|one, next| one.date == next.date).collect();
    let change = |day: &[Step]| sum(day.iter().map(|step| step.change));
    let fits = |opening: &i64| {
        let mut balance = *opening;
        let is_explained = days.iter().all(|day| {
            let start = balance;
            balance = start.saturating_add(change(day));
            // Some banks give every row the balance at the end of its day.
            let is_daily = days.len() > 1
                && day
                    .iter()
                    .filter_map(|step| step.balance)
                    .all(|found| found == balance);
            is_daily || is_chain(day, start, balance)
        });
        is_explained
            && stated.opening.is_none_or(|(_, stated)| stated == *opening)
            && stated.closing.is_none_or(|(_, stated)| stated == balance)
    };
    let first = days.first()?;
    let ends = first.iter().filter_map(|step| step.balance).take(MAX_TRIES);
    ends.map(|end| end.saturating_sub(change(first))).find(fits)
}

/// Whether the rows lead from `start` to `end` in some order: each balance is the one before another row.
fn is_chain(day: &[Step], start: i64, end: i64) -> bool {
    let before = day
        .iter()
        .map(|step| step.balance.map(|after| after.saturating_sub(step.change)));
    let mut before: Vec<_> = before.chain([Some(end)]).collect();
    let mut after: Vec<_> = day
        .iter()
        .map(|step| step.balance)
        .chain([Some(start)])
        .collect();
    before.sort_unstable();
    after.sort_unstable();
    !before.contains(&None) && before == after
}

/// Returns the indexes of the steps at which the balance jumps, each with the amount that is missing before it. Returns
/// `None` unless the amounts explain at least half of the changes.
pub fn gaps(steps: &[Step], order: &[usize]) -> Option<Vec<(usize, i64)>> {
    let mut gaps = Vec::new();
    for pair in order.windows(2) {
        let (before, step) = (steps[pair[0]], steps[pair[1]]);
        let change = step.balance?.saturating_sub(before.balance?);
        let missing = change.saturating_sub(step.change);
        gaps.extend((missing != 0).then_some((pair[1], missing)));
    }
    (gaps.len() * 2 < order.len()).then_some(gaps)
}

/// For amounts without signs, returns whether each raised the balance. The oldest is `None` without an opening balance.
pub fn directions(steps: &[Step], stated: Stated) -> Option<Vec<Option<bool>>> {
    let in_order = |order: Vec<usize>| {
        let mut raised = vec![None; steps.len()];
        let mut previous = stated.opening.map(|(_, balance)| balance);
        for index in order {
            let balance = steps[index].balance?;
            if let Some(change) = previous.map(|before| balance.saturating_sub(before)) {
                (change.saturating_abs() == steps[index].change).then_some(())?;
                raised[index] = Some(change > 0);
            }
            previous = Some(balance);
        }
        raised.iter().any(Option::is_some).then_some(raised)
    };
    // Equal amounts fit either way up, with opposite signs. The days then have to show the order.
    let spans_days = steps.iter().any(|step| step.date != steps[0].date);
    let [down, up, ..] = orders(steps).map(in_order);
    match (down, up) {
        (Some(down), Some(up)) if down != up && !spans_days => None,
        (down, up) => down.or(up),
    }
}
