//! Short formats for screens. The exact ones, for records and the command line, are in `time` and `money`.

use cosmwasm_std::Coin;
use folkmoot_rules::Threshold;
use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;

use crate::catalog::Language;
use crate::say;
use crate::words::Words;

const SYMBOLS: [(&str, &str); 4] = [("EUR", "€"), ("GBP", "£"), ("JPY", "¥"), ("USD", "$")];

impl Words {
    /// Formats the day of a Unix time, such as `today`, `Fri 12 June` or, in another year, `12 June 2025`.
    pub fn day(&self, at: u64, now: u64) -> String {
        let Some((then, now)) = self.civil(at).zip(self.civil(now)) else {
            return say!(self, "end-of-time");
        };
        let number = |value: i8| u32::from(value.unsigned_abs());
        let (day, month) = (number(then.day()), number(then.month()));
        let month = say!(self, "format-month", number = month);
        match (then.date() - now.date()).get_days() {
            -1 => say!(self, "format-yesterday"),
            0 => say!(self, "format-today"),
            1 => say!(self, "format-tomorrow"),
            _ if then.year() == now.year() => {
                let weekday = number(then.weekday().to_monday_one_offset());
                let weekday = say!(self, "format-weekday", number = weekday);
                say!(
                    self,
                    "format-day",
                    weekday = weekday,
                    day = day,
                    month = month
                )
            }
            _ => {
                let year = then.year().to_string();
                say!(
                    self,
                    "format-day-with-year",
                    day = day,
                    month = month,
                    year = year
                )
            }
        }
    }

    /// Formats the time of day, such as `8 pm`. UTC is named, because it stands in for an unknown zone.
    pub fn time_of_day(&self, at: u64) -> String {
        let time = self.civil(at).unwrap_or_default();
        let time = time.strftime(match self.language {
            Language::English if time.minute() == 0 => "%-I %P",
            Language::English => "%-I:%M %P",
            Language::Spanish => "%-H:%M",
        });
        let zone = if self.zone == TimeZone::UTC {
            " UTC"
        } else {
            ""
        };
        format!("{time}{zone}")
    }

    /// Formats a Unix time to the minute, such as `today, 8 pm` or `Fri 12 June, 10:30 am`.
    pub fn moment(&self, at: u64, now: u64) -> String {
        match self.civil(at) {
            Some(_) => say!(
                self,
                "format-moment",
                day = self.day(at, now),
                time = self.time_of_day(at)
            ),
            None => say!(self, "end-of-time"),
        }
    }

    /// Formats a day with its year, for a text that may be read much later.
    pub fn full_date(&self, at: u64) -> String {
        self.day(at, 0)
    }

    /// Like [`Words::moment`], with the year and the zone, for mail and other texts that may be read much later.
    pub fn full_moment(&self, at: u64) -> String {
        let moment = self.moment(at, 0);
        match self.zone.iana_name().filter(|_| self.zone != TimeZone::UTC) {
            Some(zone) => format!("{moment} ({zone})"),
            None => moment,
        }
    }

    /// Formats the time until a deadline in its largest unit, rounded down, such as `2 days left`.
    pub fn time_left(&self, until: u64, now: u64) -> String {
        say!(
            self,
            "format-time-left",
            time = self.units(until.saturating_sub(now), 1)
        )
    }

    /// Formats a coin as `€2,600` or `€12.50`. A currency without a well-known symbol gives `2,600 CHF`.
    pub fn money(&self, Coin { amount, denom }: &Coin) -> String {
        let name = self.denomination(denom);
        // Anybody can name a token "EUR", so only a known denomination gets a symbol.
        let is_known = self.known(denom).is_some();
        self.short_amount(&self.amount(*amount, denom), &name, is_known)
    }

    /// Formats a currency like [`Words::money`]. An unknown denomination stays as a charter file has it: `1000 ustake`.
    pub(crate) fn rule_amount(&self, coin: &Coin) -> String {
        match self.known(&coin.denom) {
            Some(_) => self.money(coin),
            None => self.coin(coin),
        }
    }

    /// Like [`Words::money`], for an amount in the smallest unit of an ISO 4217 currency.
    pub fn price(&self, units: i64, decimals: usize, currency: &str) -> String {
        let exact = self.decimal(&units.unsigned_abs().to_string(), decimals, decimals);
        let sign = if units < 0 { "-" } else { "" };
        format!("{sign}{}", self.short_amount(&exact, currency, true))
    }

    fn short_amount(&self, exact: &str, name: &str, may_use_symbol: bool) -> String {
        let mark = self.decimal_mark();
        let (whole, fraction) = exact.split_once(mark).unwrap_or((exact, ""));
        let mut amount = String::new();
        for (place, digit) in whole.char_indices() {
            if place > 0 && (whole.len() - place).is_multiple_of(3) {
                amount.push(if mark == '.' { ',' } else { '.' });
            }
            amount.push(digit);
        }
        if fraction.bytes().any(|digit| digit != b'0') {
            amount = format!("{amount}{mark}{fraction}");
        }
        match SYMBOLS
            .iter()
            .find(|(code, _)| may_use_symbol && *code == name)
        {
            Some((_, symbol)) => say!(self, "format-money", symbol = symbol, amount = amount),
            None => format!("{amount} {name}"),
        }
    }

    /// Formats the share of yes votes that a rule requires, such as `more than half`.
    pub fn required_share(&self, rule: &Threshold) -> String {
        if rule.threshold.is_one() && !rule.strict {
            say!(self, "ratio-percent", percent = 100_u32)
        } else {
            self.bar(rule.threshold, rule.strict)
        }
    }

    fn civil(&self, seconds: u64) -> Option<DateTime> {
        let instant = Timestamp::from_second(seconds.try_into().ok()?).ok()?;
        Some(self.zone.to_datetime(instant))
    }
}

#[cfg(test)]
mod tests {
    use folkmoot_api::action::Action;

    use super::*;

    /// Friday 15 January 2027, 08:00 UTC.
    const NOW: u64 = 1_800_000_000;
    const HOUR: u64 = 3_600;

    fn readers() -> [Words; 2] {
        Language::ALL.map(|language| Words {
            language,
            zone: TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap(),
            denominations: ["ueur:6:EUR".parse().unwrap()].into(),
            ..Words::default()
        })
    }

    #[test]
    fn a_moment_follows_the_readers_calendar() {
        for (at, expected) in [
            (NOW + 11 * HOUR, ["today, 8 pm", "hoy, 20:00"]),
            (
                NOW + 15 * HOUR + 300,
                ["tomorrow, 12:05 am", "mañana, 0:05"],
            ),
            (
                NOW + 72 * HOUR,
                ["Mon 18 January, 9 am", "lun 18 de enero, 9:00"],
            ),
            (
                NOW - 720 * HOUR,
                ["16 December 2026, 9 am", "16 de diciembre de 2026, 9:00"],
            ),
        ] {
            assert_eq!(readers().map(|words| words.moment(at, NOW)), expected);
        }
        assert_eq!(Words::default().moment(NOW, NOW), "today, 8 am UTC");
        assert_eq!(
            Words::default().full_moment(NOW),
            "15 January 2027, 8 am UTC"
        );
        assert_eq!(
            Words::default().moment(u64::MAX, NOW),
            Words::default().instant(u64::MAX)
        );
        assert_eq!(
            Words::default().time_left(NOW + 71 * HOUR, NOW),
            "2 days left"
        );
    }

    #[test]
    fn an_action_on_a_screen_has_the_readers_formats() {
        let [english, spanish] = readers();
        let pledge = Action::Pledge {
            group: "federation".into(),
            amount: Coin::new(2_600_000_000_u128, "ueur"),
        };
        assert!(spanish.action_summary(&pledge).contains("2.600\u{a0}€"));
        assert!(english.action(&pledge).contains("2600.00 EUR"));
        let round = Action::OpenCycle {
            denom: "ueur".into(),
            ends_at: NOW,
        };
        assert!(
            english
                .action_summary(&round)
                .contains("15 January 2027, 9 am")
        );
    }

    #[test]
    fn money_is_short_but_never_rounded() {
        for (units, denom, expected) in [
            (2_600_000_000_u128, "ueur", ["€2,600", "2.600\u{a0}€"]),
            (12_500_000, "ueur", ["€12.50", "12,50\u{a0}€"]),
            (1, "ueur", ["€0.000001", "0,000001\u{a0}€"]),
            (1_234_567, "EUR", ["1,234,567 EUR", "1.234.567 EUR"]),
        ] {
            let coin = Coin::new(units, denom);
            assert_eq!(readers().map(|words| words.money(&coin)), expected);
        }
        let words = Words::default();
        assert_eq!(words.price(-123_450, 2, "EUR"), "-€1,234.50");
        assert_eq!(words.price(12_000, 3, "KWD"), "12 KWD");
    }
}
