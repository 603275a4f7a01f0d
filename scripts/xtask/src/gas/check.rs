//! Compares a new measurement with the committed figures and the goals.

use std::collections::BTreeMap;

use anyhow::Result;

use super::goal::VOTE_TOLERANCE_PERCENT;
use super::operation::Operation;
use super::rows::Rows;

/// A figure may drift by one part in this many, because numbers in the chain's records vary in length.
const DRIFT_DIVISOR: u64 = 100;

/// Returns one line for each problem. `file` is the path of the committed figures.
pub fn check(rows: &Rows, committed: &BTreeMap<String, u64>, file: &str) -> Result<Vec<String>> {
    let mut problems = drift(&rows.by_name()?, committed, file);
    problems.extend(missed(rows));
    problems.extend(
        [false, true]
            .iter()
            .filter_map(|pinned| uneven(rows, *pinned)),
    );
    Ok(problems)
}

fn drift(
    fresh: &BTreeMap<String, u64>,
    committed: &BTreeMap<String, u64>,
    file: &str,
) -> Vec<String> {
    let mut problems = vec![];
    for (name, gas) in fresh {
        match committed.get(name) {
            None => problems.push(format!("{name}: {gas}, but {file} has no such operation")),
            Some(old) if gas.abs_diff(*old) * DRIFT_DIVISOR > *old => {
                problems.push(format!("{name}: {gas}, in {file} {old}"));
            }
            Some(_) => {}
        }
    }
    let gone = committed.keys().filter(|name| !fresh.contains_key(*name));
    problems.extend(gone.map(|name| format!("{name}: listed in {file}, but not measured")));
    problems
}

fn missed(rows: &Rows) -> Vec<String> {
    let problems = rows.iter().filter_map(|row| {
        let (goal, name, gas) = (row.operation.goal(row.pinned)?, row.name(), row.gas);
        (gas > goal).then(|| format!("{name}: {gas}, the goal is {goal}"))
    });
    problems.collect()
}

/// Reports if the cost of a vote varies too much with text size, group size or the number of earlier votes.
fn uneven(rows: &Rows, pinned: bool) -> Option<String> {
    let votes = rows
        .iter()
        .filter(|row| row.pinned == pinned && matches!(row.operation, Operation::Vote(..)));
    let least = votes.clone().min_by_key(|row| row.gas)?;
    let most = votes.max_by_key(|row| row.gas)?;
    (most.gas * 100 > least.gas * (100 + VOTE_TOLERANCE_PERCENT)).then(|| {
        let (least, most) = ((least.name(), least.gas), (most.name(), most.gas));
        format!(
            "{}: {}, more than {VOTE_TOLERANCE_PERCENT} % above {}: {}",
            most.0, most.1, least.0, least.1
        )
    })
}

#[cfg(test)]
mod tests {
    use super::super::operation::{Size, VotePosition};
    use super::*;

    fn rows(last: u64) -> Rows {
        let mut rows = Rows::default();
        let size = Size {
            members: 3,
            text: 0,
        };
        rows.record_gas(Operation::Vote(VotePosition::First, size), 130_000, vec![]);
        rows.record_gas(Operation::Vote(VotePosition::Last, size), last, vec![]);
        rows
    }

    fn committed(last: u64) -> BTreeMap<String, u64> {
        rows(last).by_name().unwrap()
    }

    #[test]
    fn a_percent_is_let_pass_and_no_more() {
        assert_eq!(
            check(&rows(131_000), &committed(130_000), "gas.json").unwrap(),
            [""; 0]
        );
        let problems = check(&rows(132_000), &committed(130_000), "gas.json").unwrap();
        assert_eq!(
            problems,
            ["last vote, 3 members, 0 kB: 132000, in gas.json 130000"]
        );
    }

    #[test]
    fn a_missed_goal_is_named_even_where_nothing_has_drifted() {
        let problems = check(&rows(141_000), &committed(141_000), "gas.json").unwrap();
        assert_eq!(problems.len(), 2, "{problems:?}");
        assert!(
            problems[0].ends_with("141000, the goal is 133500"),
            "{problems:?}"
        );
        assert!(
            problems[1].contains("more than 2 % above first vote"),
            "{problems:?}"
        );
    }

    #[test]
    fn what_only_one_side_names_is_named() {
        let mut old = committed(130_000);
        old.insert("gone".to_owned(), 1);
        old.remove("last vote, 3 members, 0 kB");
        let problems = check(&rows(130_000), &old, "gas.json").unwrap();
        assert_eq!(problems.len(), 2, "{problems:?}");
    }
}
