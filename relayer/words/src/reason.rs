//! The contract's reasons. It knows neither calendar nor zone, and tells times in seconds.

use crate::Words;

/// Stands behind one of the times in a reason.
const MARK: &str = " (unix seconds)";
/// What stands before its other times.
const LEADS: [&str; 3] = ["it is ", "after ", "not at "];

impl Words {
    /// A reason of the contract with dates for its times, and without what its libraries put into it.
    #[must_use]
    pub fn reason(&self, text: &str) -> String {
        dated(&text.replace("kind: Other, error: ", ""), |at| {
            self.instant(at)
        })
    }
}

fn dated(text: &str, date: impl Fn(u64) -> String) -> String {
    if !text.contains(MARK) {
        return text.to_owned();
    }
    let (mut told, mut rest) = (String::new(), text);
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let (before, from) = rest.split_at(start);
        let end = from
            .find(|c: char| !c.is_ascii_digit())
            .unwrap_or(from.len());
        let (digits, behind) = from.split_at(end);
        let is_time = behind.starts_with(MARK) || LEADS.iter().any(|lead| before.ends_with(lead));
        let time = digits.parse().ok().filter(|_| is_time);
        told.push_str(before);
        told.push_str(&time.map_or_else(|| digits.to_owned(), &date));
        rest = behind.strip_prefix(MARK).unwrap_or(behind);
    }
    told + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_become_dates_and_other_numbers_stay() {
        for (reason, told) in [
            (
                "proposal 3 rests until 9 (unix seconds), it is 7",
                "proposal 3 rests until <9>, it is <7>",
            ),
            (
                "ends after 1 and by 5 (unix seconds), not at 6",
                "ends after <1> and by <5>, not at <6>",
            ),
            (
                "may spend 4 until 9 (unix seconds), not 5",
                "may spend 4 until <9>, not 5",
            ),
            ("only blocks after 4", "only blocks after 4"),
        ] {
            assert_eq!(dated(reason, |at| format!("<{at}>")), told);
        }
    }
}
