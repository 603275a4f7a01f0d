//! Collects the differences between the two chains, and filters out the deliberate ones.

use std::cell::RefCell;
use std::collections::BTreeSet;

use serde_json::Value;

use crate::shape::{Difference, differences};

/// The maximum number of characters that a report shows of each value.
const LONGEST: usize = 400;

/// A known and accepted difference.
#[derive(Debug, Clone, Copy)]
pub struct Deliberate {
    /// The test case's name. A leading or trailing `*` is a wildcard.
    pub case: &'static str,
    /// The path within the response. A leading or trailing `*` is a wildcard.
    pub place: &'static str,
    /// Why the difference is acceptable.
    pub reason: &'static str,
    /// The wasmd release that the difference is limited to, such as `0.70`, or `None` for all.
    pub release: Option<&'static str>,
}

impl Deliberate {
    fn is(&self, case: &str, place: &str) -> bool {
        let fits = |pattern: &str, text: &str| match (
            pattern.strip_suffix('*'),
            pattern.strip_prefix('*'),
        ) {
            (Some(beginning), _) => text.starts_with(beginning),
            (None, Some(end)) => text.ends_with(end),
            (None, None) => pattern == text,
        };
        fits(self.case, case) && fits(self.place, place)
    }
}

/// Collects the differences from many cases, so that one run shows them all.
#[derive(Debug)]
pub struct Report {
    deliberate: Vec<Deliberate>,
    used: RefCell<BTreeSet<usize>>,
    cases: RefCell<BTreeSet<String>>,
    found: RefCell<Vec<String>>,
}

impl Report {
    /// Creates a report that accepts the rows of `deliberate` that apply to this wasmd version.
    #[must_use]
    pub fn new(deliberate: &[Deliberate], version: &str) -> Self {
        let is_about = |row: &&Deliberate| {
            row.release
                .is_none_or(|release| version.starts_with(release))
        };
        Self {
            deliberate: deliberate.iter().filter(is_about).copied().collect(),
            used: RefCell::default(),
            cases: RefCell::default(),
            found: RefCell::default(),
        }
    }

    /// Compares wasmd's response with the embedded chain's, and records the differences.
    pub fn compare(&self, case: &str, real: &Value, embedded: &Value) {
        self.cases.borrow_mut().insert(case.to_owned());
        for Difference {
            place,
            real,
            embedded,
        } in differences(real, embedded)
        {
            let rows = self.deliberate.iter().enumerate();
            let mut rows = rows.filter(|(_, row)| row.is(case, &place));
            match rows.next() {
                Some((row, _)) => {
                    self.used.borrow_mut().insert(row);
                }
                None => {
                    let (real, embedded) = (cut(&real), cut(&embedded));
                    self.found.borrow_mut().push(format!(
                        "{case}: {place}\n    wasmd     {real}\n    embedded  {embedded}"
                    ));
                }
            }
        }
    }

    /// The number of distinct cases compared so far.
    #[must_use]
    pub fn cases(&self) -> usize {
        self.cases.borrow().len()
    }

    /// Lists the unexpected differences, and the deliberate ones that never occurred. An empty string means success.
    #[must_use]
    pub fn verdict(&self) -> String {
        let mut lines = self.found.borrow().clone();
        let used = self.used.borrow();
        let rows = self.deliberate.iter().enumerate();
        let idle = rows.filter(|(row, _)| !used.contains(row));
        lines.extend(idle.map(|(_, row)| {
            format!(
                "nothing differs any more at {} of {}: take the row out of the table",
                row.place, row.case
            )
        }));
        lines.join("\n")
    }
}

/// Truncates a text that may be very long, such as a Go stack trace.
fn cut(text: &str) -> String {
    let mut beginning: String = text.chars().take(LONGEST).collect();
    if beginning.len() < text.len() {
        beginning.push('…');
    }
    beginning.replace('\n', "⏎")
}
