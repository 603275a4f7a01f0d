//! Reads a recurrence rule as people type it and as calendar programs export it.

use chrono::{NaiveDate, NaiveDateTime, TimeDelta, TimeZone, Timelike};
use chrono_tz::Tz;
use folkmoot_detail::detail;
use rrule::{Frequency, RRule, Unvalidated};

use super::Recurrence;
use super::time_zone::{instant, local, zone};
use crate::{MAX_TEXT, Refusal, Rule, ensure};

/// A rule whose times are all local.
pub(super) struct Parsed {
    pub rule: RRule<Unvalidated>,
    /// The last date on which a period can start.
    pub until: Option<NaiveDate>,
    pub excluded: Vec<NaiveDate>,
}

/// One line of iCalendar, such as `EXDATE;TZID=Europe/Madrid:20270302T090000`.
struct Line<'t> {
    name: String,
    parameters: &'t str,
    value: &'t str,
}

impl<'t> Line<'t> {
    /// A line without a name is a rule.
    fn of(text: &'t str) -> Self {
        let (head, value) = text.split_once(':').unwrap_or(("RRULE", text));
        let (name, parameters) = head.split_once(';').unwrap_or((head, ""));
        let (name, parameters, value) = if name.contains('=') {
            ("RRULE", "", text)
        } else {
            (name, parameters, value)
        };
        Self {
            name: name.trim().to_ascii_uppercase(),
            parameters,
            value: value.trim(),
        }
    }

    fn zone(&self) -> Result<Option<Tz>, Refusal> {
        let mut parameters = self.parameters.split(';');
        let named = parameters.find_map(|one| {
            let (name, value) = one.split_once('=')?;
            name.eq_ignore_ascii_case("TZID").then_some(value)
        });
        named.map(|name| zone(name.trim_matches('"'))).transpose()
    }
}

/// Reads the rule of one [`Recurrence`].
pub(super) struct Parser<'r> {
    pub recurrence: &'r Recurrence,
    pub zone: Tz,
}

impl Parser<'_> {
    pub fn read(&self) -> Result<Parsed, Refusal> {
        let text = &self.recurrence.rrule;
        ensure!(
            text.len() <= MAX_TEXT,
            Invalid,
            "field-too-long",
            what = "rrule",
            bytes = text.len(),
            limit = MAX_TEXT
        );
        ensure!(
            text.is_ascii(),
            Invalid,
            "rule-not-in-ascii",
            rule = format!("{text:?}")
        );
        let unfolded = unfold(text);
        let (mut rules, mut excluded) = (Vec::new(), Vec::new());
        for line in unfolded.iter().map(|line| Line::of(line)) {
            match line.name.as_str() {
                "RRULE" => rules.push(line.value),
                "DTSTART" => self.check_repeats(&line, self.recurrence.start)?,
                "DTEND" => self.check_repeats(&line, self.recurrence.end)?,
                "EXDATE" => excluded.extend(self.excluded(&line)?),
                other => {
                    return Err(
                        Rule::Invalid.because(detail!("rule-line-unsupported", name = other))
                    );
                }
            }
        }
        ensure!(
            rules.len() == 1,
            Invalid,
            "rule-needs-one-rrule",
            count = rules.len()
        );
        Ok(Parsed {
            excluded,
            ..self.rule(rules[0])?
        })
    }

    /// Earlier releases accepted whatever the `rrule` crate can parse, and such rules are stored.
    pub(crate) fn read_stored(&self) -> Option<Parsed> {
        self.read().ok().or_else(|| {
            let text = Some(&self.recurrence.rrule).filter(|text| text.is_ascii())?;
            let rule: RRule<Unvalidated> = text.parse().ok()?;
            let until = rule.get_until().map(|until| {
                if until.timezone().is_local() {
                    until.naive_local()
                } else {
                    local(self.zone, until.to_utc())
                }
            });
            Some(Parsed {
                rule,
                until: until.map(|until| self.last_date(until)),
                excluded: Vec::new(),
            })
        })
    }

    fn rule(&self, text: &str) -> Result<Parsed, Refusal> {
        let text = text.to_ascii_uppercase();
        let (mut parts, mut until) = (Vec::new(), None);
        for part in text.split(';').filter(|part| !part.trim().is_empty()) {
            let (name, values) = part.split_once('=').unwrap_or((part, ""));
            let values: Vec<_> = values.split(',').map(str::trim).collect();
            match (name.trim(), &values[..]) {
                ("UNTIL", [value]) if until.is_none() => {
                    until = Some(self.last_date(self.time("UNTIL", value, None)?));
                    continue;
                }
                ("UNTIL", _) => return Err(unreadable_time("UNTIL", &values.join(","))),
                ("BYDAY" | "BYWEEKDAY", days) => days.iter().try_for_each(|day| check_day(day))?,
                _ => {}
            }
            parts.push(format!("{}={}", name.trim(), values.join(",")));
        }
        let rule = format!("RRULE:{}", parts.join(";")).parse();
        let rule = rule.map_err(|error| self.unusable(&error))?;
        self.check(&rule)?;
        Ok(Parsed {
            rule,
            until,
            excluded: Vec::new(),
        })
    }

    fn check(&self, rule: &RRule<Unvalidated>) -> Result<(), Refusal> {
        let start = self.recurrence.start;
        let frequency = rule.get_freq();
        let is_numbered = |day: &rrule::NWeekday| matches!(day, rrule::NWeekday::Nth(..));
        ensure!(
            !matches!(
                frequency,
                Frequency::Hourly | Frequency::Minutely | Frequency::Secondly
            ),
            Invalid,
            "rule-too-frequent",
            frequency
        );
        // Some programs repeat the start's time of day in the rule.
        for (part, given, own) in [
            ("BYHOUR", rule.get_by_hour(), start.hour()),
            ("BYMINUTE", rule.get_by_minute(), start.minute()),
            ("BYSECOND", rule.get_by_second(), start.second()),
        ] {
            ensure!(
                given.iter().all(|one| u32::from(*one) == own),
                Invalid,
                "rule-time-differs",
                part,
                given = given
                    .iter()
                    .map(u8::to_string)
                    .collect::<Vec<_>>()
                    .join(","),
                own,
                start = start.time(),
                zone = self.zone
            );
        }
        ensure!(
            matches!(frequency, Frequency::Monthly | Frequency::Yearly)
                || !rule.get_by_weekday().iter().any(is_numbered),
            Invalid,
            "rule-numbered-day"
        );
        let checked = (rule.clone()).validate(rrule::Tz::UTC.from_utc_datetime(&start));
        checked.map(drop).map_err(|error| self.unusable(&error))
    }

    fn unusable(&self, error: &rrule::RRuleError) -> Refusal {
        Rule::Invalid.because(detail!(
            "rule-unusable",
            rule = format!("{:?}", self.recurrence.rrule),
            error
        ))
    }

    fn last_date(&self, until: NaiveDateTime) -> NaiveDate {
        until.date() - TimeDelta::days((until.time() < self.recurrence.start.time()).into())
    }

    /// `DTSTART` and `DTEND` can only repeat the first period.
    fn check_repeats(&self, line: &Line<'_>, own: NaiveDateTime) -> Result<(), Refusal> {
        let given = self.time(&line.name, line.value, line.zone()?)?;
        let is_date = line.value.len() <= "2027-03-01".len();
        ensure!(
            given == own || is_date && given.date() == own.date(),
            Invalid,
            "rule-start-differs",
            name = line.name,
            given,
            zone = self.zone,
            own
        );
        Ok(())
    }

    fn excluded(&self, line: &Line<'_>) -> Result<Vec<NaiveDate>, Refusal> {
        let (zone, start) = (line.zone()?, self.recurrence.start.time());
        let date = |value: &str| -> Result<NaiveDate, Refusal> {
            let given = self.time("EXDATE", value.trim(), zone)?;
            ensure!(
                given.time() == start,
                Invalid,
                "rule-exdate-misses",
                value,
                start,
                zone = self.zone
            );
            Ok(given.date())
        };
        line.value.split_terminator(',').map(date).collect()
    }

    /// Converts a date, a local time or a time in UTC to local time. A date takes the start's time of day.
    fn time(&self, name: &str, value: &str, zone: Option<Tz>) -> Result<NaiveDateTime, Refusal> {
        let text = value.to_ascii_uppercase().replace(['-', ':'], "");
        let (text, zone) = match text.strip_suffix('Z') {
            Some(text) => (text, Some(Tz::UTC)),
            None => (text.as_str(), zone),
        };
        let read = match text.len() {
            _ if !text.starts_with(|first: char| first.is_ascii_digit()) => None,
            8 => NaiveDate::parse_from_str(text, "%Y%m%d")
                .ok()
                .map(|date| date.and_time(self.recurrence.start.time())),
            15 => NaiveDateTime::parse_from_str(text, "%Y%m%dT%H%M%S")
                .ok()
                .and_then(|time| match zone.filter(|zone| *zone != self.zone) {
                    Some(other) => Some(local(self.zone, instant(other, time)?)),
                    None => Some(time),
                }),
            _ => None,
        };
        read.ok_or_else(|| unreadable_time(name, value))
    }
}

fn unreadable_time(name: &str, value: &str) -> Refusal {
    Rule::Invalid.because(detail!(
        "rule-time-unreadable",
        name,
        value = format!("{value:?}")
    ))
}

/// The `rrule` crate ignores anything before the last two letters, and would read `MO-FR` as Friday.
fn check_day(day: &str) -> Result<(), Refusal> {
    let number = &day[..day.len().saturating_sub(2)];
    ensure!(
        number.is_empty() || number.parse::<i16>().is_ok_and(|nth| nth != 0),
        Invalid,
        "rule-day-unreadable",
        value = format!("{day:?}")
    );
    Ok(())
}

/// Joins folded lines (RFC 5545, 3.1). An indented line that has a name of its own is not a continuation.
fn unfold(text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        let is_named = || line.contains(':') && line.trim_start().starts_with(char::is_alphabetic);
        match (line.strip_prefix([' ', '\t']), lines.last_mut()) {
            (Some(rest), Some(last)) if !is_named() => last.push_str(rest),
            _ => lines.push(line.trim_start().to_owned()),
        }
    }
    lines
}
