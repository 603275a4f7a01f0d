//! Compiles a recurrence rule into a pattern of dates, and lists its occurrences.

use chrono::NaiveDate;
use chrono_tz::Tz;
use folkmoot_detail::detail;

use super::parser::{Parsed, Parser};
use super::pattern::{Pattern, date_of};
use super::period::Period;
use super::recurrence::Recurrence;
use super::time_zone::{instant, local, zone};
use crate::{MAX_LIST, Refusal, Rule};

impl Recurrence {
    /// Lists every occurrence.
    ///
    /// # Errors
    /// The rule is invalid, or has no occurrences or more than [`MAX_LIST`].
    pub fn all(&self) -> Result<Vec<Period>, Refusal> {
        let (zone, pattern) = self.compile()?;
        let days = pattern.all().take(MAX_LIST + 1);
        let all: Vec<_> = days.filter_map(|day| self.on(zone, date_of(day))).collect();
        if all.len() <= MAX_LIST {
            return Ok(all);
        }
        let parsed = Parser {
            recurrence: self,
            zone,
        }
        .read()?;
        let last = local(zone, all[MAX_LIST - 1].start).date();
        Err(match (parsed.rule.get_count(), parsed.until) {
            (Some(count), _) => {
                Rule::Invalid.because(detail!("series-count-too-high", count, max_list = MAX_LIST))
            }
            (None, Some(_)) => Rule::Invalid.because(detail!(
                "series-until-too-late",
                rule = self.rrule,
                max_list = MAX_LIST,
                last
            )),
            (None, None) => Rule::Invalid.because(detail!(
                "series-endless",
                rule = self.rrule,
                max_list = MAX_LIST
            )),
        })
    }

    pub(crate) fn check(&self) -> Result<(), Refusal> {
        self.compile().map(drop)
    }

    /// Returns the number of days that compiling the rule examines.
    pub(crate) fn cost(&self) -> usize {
        self.compile_stored().1
    }

    /// Checks everything but the rule's text.
    pub(crate) fn check_first_period(&self) -> Result<Tz, Refusal> {
        let [start, end] = [self.start, self.end].map(|at| at.and_utc());
        Period { start, end }.check()?;
        zone(&self.time_zone)
    }

    fn compile(&self) -> Result<(Tz, Pattern), Refusal> {
        let zone = self.check_first_period()?;
        let (pattern, _) = self.pattern(
            &Parser {
                recurrence: self,
                zone,
            }
            .read()?,
        );
        let no_date = || Rule::Invalid.because(detail!("rule-has-no-date", rule = self.rrule));
        Ok((zone, pattern.ok_or_else(no_date)?))
    }

    /// Also accepts the rules of earlier releases, and returns the number of days that it examined.
    pub(super) fn compile_stored(&self) -> (Option<(Tz, Pattern)>, usize) {
        let zone = self.check_first_period().ok();
        let parsed = zone.and_then(|zone| {
            Parser {
                recurrence: self,
                zone,
            }
            .read_stored()
        });
        let (pattern, examined) = parsed.map_or((None, 0), |parsed| self.pattern(&parsed));
        (zone.zip(pattern), examined)
    }

    fn pattern(&self, parsed: &Parsed) -> (Option<Pattern>, usize) {
        Pattern::new(
            &parsed.rule,
            self.start.date(),
            parsed.until,
            &parsed.excluded,
        )
    }

    /// Returns the occurrence on a date. One that starts in an hour that the clocks skip starts an hour later. It
    /// keeps its local end, so that it fits opening hours with the same times, or its length if nothing would be left.
    fn on(&self, zone: Tz, date: NaiveDate) -> Option<Period> {
        let (first, length) = (date.and_time(self.start.time()), self.end - self.start);
        let start = instant(zone, first)?;
        let end = instant(zone, first + length).filter(|end| *end > start);
        Some(Period {
            start,
            end: end.unwrap_or(start + length),
        })
    }
}
