//! Form fields that are specific to the commons.

use std::str::FromStr;

use chrono::{DateTime, Utc};
use folkmoot_commons::{Currency, MAX_TEXT, Money, Uuid};
use folkmoot_words::{Words, say};

use crate::ui::{Control, Form};

impl Form<'_> {
    /// Makes an edit fail if somebody else has changed the aggregate since the form was shown. Returns the version that
    /// the visitor saw.
    pub(super) fn seen_version(&mut self, one: &folkmoot_commons::Aggregate) -> Option<u32> {
        self.hidden_field("seen-version", one.head.version)
            .parse()
            .ok()
    }

    /// A value that is parsed with `FromStr`. The field's hint describes the format.
    pub(super) fn parsed<T: FromStr>(&mut self, name: &'static str, control: Control) -> Option<T> {
        self.read_by(name, control, |text| text.parse().ok())
    }

    pub(super) fn read_by<T>(
        &mut self,
        name: &'static str,
        control: Control,
        read: impl FnOnce(&str) -> Option<T>,
    ) -> Option<T> {
        let error = say!(self.req.words, "fault-unreadable");
        self.field(name, control, |text| read(text).ok_or(error))
    }

    pub(super) fn money(
        &mut self,
        name: &'static str,
        currency: Option<Currency>,
    ) -> Option<Money> {
        let words = &self.req.words;
        let read = self.field(name, Control::Number, |text| amount(words, text, currency));
        if let Some(currency) = currency {
            self.in_unit(currency);
        }
        read
    }

    /// Fills in an amount with the visitor's decimal mark, so that `1.500` in dinars isn't ambiguous when it comes back.
    pub(super) fn preset_money(&mut self, name: &str, amount: Option<Money>) {
        let words = &self.req.words;
        let text = amount.map(|amount| words.minor_units(amount.cents, amount.currency.decimals()));
        self.preset(name, text.unwrap_or_default());
    }

    /// A date and time in the visitor's time zone.
    pub(super) fn minute(&mut self, name: &'static str) -> Option<DateTime<Utc>> {
        let words = &self.req.words;
        self.field(name, Control::Minute, |text| {
            if words.is_skipped_time(text) {
                return Err(say!(
                    words,
                    "fault-skipped-time",
                    value = words.quoted(text)
                ));
            }
            (words.read_date(text))
                .and_then(|at| DateTime::from_timestamp(at.cast_signed(), 0))
                .ok_or_else(|| say!(words, "fault-minute", value = words.quoted(text)))
        })
    }

    /// Reads a latitude and a longitude, separated by a comma.
    pub(super) fn coordinates(&mut self, name: &'static str) -> Option<(f64, f64)> {
        let words = &self.req.words;
        let degrees = |text: &str, most: f64| {
            let read = text.trim().parse::<f64>().ok();
            read.filter(|degrees| degrees.abs() <= most)
        };
        self.field(name, line(), |text| {
            text.split_once(',')
                .and_then(|(north, east)| degrees(north, 90.0).zip(degrees(east, 180.0)))
                .ok_or_else(|| say!(words, "fault-coordinates", value = words.quoted(text)))
        })
    }

    /// An optional text area.
    pub(super) fn optional_text(&mut self, name: &'static str) -> String {
        self.optional(|form| form.lines(name, MAX_TEXT))
            .unwrap_or_default()
    }

    /// An optional list with one entry per line.
    pub(super) fn entries(&mut self, name: &'static str) -> Vec<String> {
        self.optional_text(name)
            .lines()
            .map(str::trim)
            .filter(|line| !line.is_empty())
            .map(str::to_owned)
            .collect()
    }

    pub(super) fn yes_no(&mut self, name: &'static str) -> bool {
        self.preset(name, "no");
        let words = &self.req.words;
        self.choice(
            name,
            [(false, "no"), (true, "yes")]
                .map(|(is_so, word)| (is_so, word.to_owned(), words.term("whether", word))),
        ) == Some(true)
    }

    pub(super) fn cooperative(
        &mut self,
        name: &'static str,
        among: impl IntoIterator<Item = Uuid>,
    ) -> Option<Uuid> {
        let req = self.req;
        let options = among
            .into_iter()
            .map(|id| (id, id.to_string(), req.aggregate_link(id).text));
        self.choice(name, options)
    }
}

/// Reads an amount, or explains how to write it.
pub(super) fn amount(
    words: &Words,
    text: &str,
    currency: Option<Currency>,
) -> Result<Money, String> {
    let currency = currency.ok_or_else(|| say!(words, "fault-no-currency"))?;
    let cents = words.parse_money(text, currency.into(), currency.decimals())?;
    Ok(currency.cents(cents))
}

pub(super) fn line() -> Control {
    Control::Line(Vec::new())
}
