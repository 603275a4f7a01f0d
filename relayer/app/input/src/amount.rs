//! Reads amounts of money, with either decimal mark and with or without thousands separators.

use thiserror::Error;

use crate::clean;
use crate::fold::{is_listed, key};

/// Currency symbols, and the units that each may stand for.
const SYMBOLS: [(char, &[&str]); 4] = [
    ('€', &["EUR"]),
    ('£', &["GBP"]),
    ('¥', &["JPY", "CNY"]),
    (
        '$',
        &["USD", "CAD", "AUD", "NZD", "MXN", "ARS", "CLP", "COP"],
    ),
];

/// The everyday names of the currencies that have a symbol.
const NAMES: [(&str, &str); 4] = [
    ("€", "euro euros"),
    ("£", "pound pounds libra libras"),
    ("¥", "yen yenes"),
    ("$", "dollar dollars dolar dolares"),
];

/// The abbreviations that spreadsheets write for currencies without a symbol, in lower case.
const ABBREVIATIONS: [(&str, &[&str]); 6] = [
    ("kr", &["SEK", "NOK", "DKK", "ISK"]),
    ("zł", &["PLN"]),
    ("kč", &["CZK"]),
    ("ft", &["HUF"]),
    ("fr", &["CHF"]),
    ("lei", &["RON"]),
];

/// Returns the currency codes that a symbol such as `€` may stand for. Any other text has none.
pub fn currencies_of_symbol(text: &str) -> &'static [&'static str] {
    let found = SYMBOLS
        .into_iter()
        .find(|(symbol, _)| text.chars().eq([*symbol]));
    found.map(|(_, codes)| codes).unwrap_or_default()
}

/// What an amount is counted in, and how its writer marks decimals.
///
/// `12.50`, `12,50`, `1,234.50`, `1.234,50` and `1 234,50` are read in every language. `1,500` could be either 1500 or 1.5.
/// It is 1.5 only if the comma is the writer's decimal mark and the unit has three decimals or more. If the comma is the
/// writer's thousands mark, it is 1500 beside its unit, and in any currency with fewer than three decimals.
#[derive(Debug, Clone, Copy)]
pub struct AmountFormat<'a> {
    unit: &'a str,
    decimals: usize,
    decimal_mark: char,
}

/// Why an amount was refused.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum AmountError {
    /// The text isn't a number, or names another unit.
    #[error("it isn't a number")]
    Malformed,
    /// The amount is finer than the smallest unit.
    #[error("it has too many decimals")]
    TooPrecise,
    /// The number of smallest units overflows.
    #[error("it is too large")]
    TooLarge,
    /// The only separator could mark either thousands or decimals.
    #[error("it is ambiguous: write {thousands} if the separator marks thousands")]
    Ambiguous {
        /// How to write the larger meaning.
        thousands: String,
        /// How to write the smaller meaning, if the unit has enough decimals for it.
        decimal: Option<String>,
    },
}

impl<'a> AmountFormat<'a> {
    /// `unit` is the name that people know, such as `EUR`. They may write it before or after the number.
    pub const fn new(unit: &'a str, decimals: usize, decimal_mark: char) -> Self {
        Self {
            unit,
            decimals,
            decimal_mark,
        }
    }

    /// Returns the amount in the smallest unit. Nothing is rounded.
    ///
    /// # Errors
    /// The text is negative, ambiguous or not an amount in this unit.
    pub fn read(self, text: &str) -> Result<u128, AmountError> {
        let text: String = clean(text).chars().map(to_ascii).collect();
        let number = self.without_unit(&text);
        let has_unit = number != text.trim();
        let (whole, fraction) = self.split(without_dash(number), has_unit)?;
        if self.decimals == 0 && !fraction.is_empty() {
            return Err(AmountError::TooPrecise);
        }
        let (fraction, decimals) = (fraction.trim_end_matches('0'), self.decimals);
        if fraction.len() > decimals {
            return Err(AmountError::TooPrecise);
        }
        format!("0{whole}{fraction:0<decimals$}")
            .parse()
            .map_err(|_| AmountError::TooLarge)
    }

    /// Like [`read`](Self::read), but allows a sign, as in `+20`, `-€20`, `€ -20`, `20-` or `(€20)`.
    ///
    /// # Errors
    /// The text is ambiguous or not an amount in this unit.
    pub fn read_signed(self, text: &str) -> Result<i64, AmountError> {
        let text = clean(text);
        let (sign, digits) = self.split_sign(text.trim());
        let units = i64::try_from(self.read(&digits)?).map_err(|_| AmountError::TooLarge)?;
        Ok(sign * units)
    }

    /// Like [`read_signed`](Self::read_signed), for a spreadsheet that may be in another language. A cell that
    /// has its currency, such as `1.500 €`, has been formatted, so its three last digits aren't mistyped cents.
    pub fn read_cell(self, cell: &str) -> Result<i64, AmountError> {
        let (_, unsigned) = self.split_sign(cell.trim());
        let is_formatted = self.decimals < 3 && self.without_unit(&unsigned) != unsigned;
        let decimal_mark = match self.decimal_mark {
            '.' if is_formatted && cell.contains('.') => ',',
            ',' if is_formatted && cell.contains(',') => '.',
            own => own,
        };
        Self {
            decimal_mark,
            ..self
        }
        .read_signed(cell)
    }

    /// Returns 1 or -1, and the text without its sign.
    fn split_sign(self, text: &str) -> (i64, String) {
        let number = self.without_unit(text);
        let in_brackets = number
            .strip_prefix('(')
            .and_then(|rest| rest.strip_suffix(')'));
        let negated = in_brackets
            .or_else(|| number.strip_prefix(['-', '−']))
            .or_else(|| without_dash(number).strip_suffix('-'));
        match negated {
            Some(digits) => (-1, text.replacen(number, digits, 1)),
            None => (1, text.strip_prefix('+').unwrap_or(text).to_owned()),
        }
    }

    fn is_called(self, word: &str) -> bool {
        let names_unit = |(symbol, names): &(&str, &str)| {
            currencies_of_symbol(symbol).contains(&self.unit) && is_listed(names, &key(word))
        };
        NAMES.iter().any(names_unit)
    }

    /// Removes `kr` or `kr.` from either end.
    fn without_abbreviation(self, text: &str) -> Option<&str> {
        let (own, _) = ABBREVIATIONS
            .iter()
            .find(|(_, units)| units.contains(&self.unit))?;
        let is_own = |word: &str| word.to_lowercase() == *own;
        let after = text.trim_start_matches(char::is_alphabetic);
        if is_own(&text[..text.len() - after.len()]) {
            return Some(after.strip_prefix('.').unwrap_or(after).trim());
        }
        let text = text.strip_suffix('.').unwrap_or(text);
        let before = text.trim_end_matches(char::is_alphabetic);
        is_own(&text[before.len()..]).then(|| before.trim())
    }

    fn without_unit(self, text: &str) -> &str {
        let text = text.trim();
        if let Some(number) = self.without_abbreviation(text) {
            return number;
        }
        let before_word = text.trim_end_matches(char::is_alphabetic);
        if self.is_called(&text[before_word.len()..]) {
            return before_word.trim();
        }
        let is_symbol = |character| {
            let is_ours = |units: &[&str]| units.contains(&self.unit);
            (SYMBOLS.iter()).any(|(symbol, units)| *symbol == character && is_ours(units))
        };
        let is_unit = |part: &str| part.eq_ignore_ascii_case(self.unit);
        let before = text.split_at_checked(self.unit.len());
        let after = text.split_at_checked(text.len().saturating_sub(self.unit.len()));
        match (before, after) {
            (Some((unit, number)), _) if is_unit(unit) => number.trim(),
            (_, Some((number, unit))) if is_unit(unit) => number.trim(),
            _ => text.trim_matches(is_symbol).trim(),
        }
    }

    /// Returns the digits before and after the decimal mark.
    fn split(self, number: &str, has_unit: bool) -> Result<(String, &str), AmountError> {
        let last_mark = number.rmatch_indices(['.', ',']).next();
        // A mark that appears twice can only separate thousands.
        let decimal_mark = last_mark.filter(|(at, mark)| !number[..*at].contains(mark));
        let (whole, fraction) = match decimal_mark {
            Some((at, _)) => (&number[..at], &number[at + 1..]),
            None => (number, ""),
        };
        if !is_digits(fraction) || whole.is_empty() && fraction.is_empty() {
            return Err(AmountError::Malformed);
        }
        let may_be_thousands = fraction.len() == 3 && is_first_group(whole);
        let is_own_mark = decimal_mark.is_some_and(|(_, mark)| mark.starts_with(self.decimal_mark));
        let is_printed_form = has_unit || self.decimals < 3 && self.is_currency();
        if may_be_thousands && !is_own_mark && is_printed_form {
            return Ok((format!("{whole}{fraction}"), ""));
        }
        if may_be_thousands && !(is_own_mark && self.decimals >= 3) {
            return Err(self.ambiguous(whole, fraction));
        }
        Ok((ungrouped(whole).ok_or(AmountError::Malformed)?, fraction))
    }

    /// Whether the unit looks like a currency's code. A chain's denomination has no decimals only because they are unknown.
    fn is_currency(self) -> bool {
        self.unit.len() == 3 && self.unit.bytes().all(|byte| byte.is_ascii_uppercase())
    }

    fn ambiguous(self, whole: &str, fraction: &str) -> AmountError {
        let needed = fraction.trim_end_matches('0');
        let decimal = match needed {
            "" => whole.to_owned(),
            _ => format!("{whole}{}{needed}", self.decimal_mark),
        };
        AmountError::Ambiguous {
            thousands: format!("{whole}{fraction}"),
            decimal: (needed.len() <= self.decimals).then_some(decimal),
        }
    }
}

/// Removes the dash that stands for no cents in `60,-`.
fn without_dash(number: &str) -> &str {
    let before = number.trim_end_matches(['-', '–', '—']);
    if before.ends_with([',', '.']) {
        before
    } else {
        number
    }
}

/// Removes thousands separators. The groups must be regular, as in `1,234,567` or India's `12,34,567`.
fn ungrouped(whole: &str) -> Option<String> {
    let Some(separator) = whole.chars().find(|character| !character.is_ascii_digit()) else {
        return Some(whole.to_owned());
    };
    let groups: Vec<&str> = whole.split(separator).collect();
    let [first, middle @ .., last] = groups.as_slice() else {
        return None;
    };
    let all_have = |length| middle.iter().all(|group| group.len() == length);
    let is_indian = separator == ',' && first.len() <= 2 && all_have(2);
    let is_regular = is_first_group(first) && last.len() == 3 && (all_have(3) || is_indian);
    Some(groups.concat())
        .filter(|digits| is_regular && ",. '".contains(separator) && is_digits(digits))
}

fn is_first_group(digits: &str) -> bool {
    (1..=3).contains(&digits.len()) && is_digits(digits) && !digits.starts_with('0')
}

fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Maps the digits, marks and spaces of other keyboards to ASCII.
fn to_ascii(character: char) -> char {
    let digit = |zero| char::from_digit(u32::from(character) - u32::from(zero), 10);
    let mapped = match character {
        '０'..='９' => digit('０'),
        '\u{660}'..='\u{669}' => digit('\u{660}'),
        '\u{6f0}'..='\u{6f9}' => digit('\u{6f0}'),
        '．' | '\u{66b}' => Some('.'),
        '，' => Some(','),
        '’' | '\u{66c}' => Some('\''),
        '\u{a0}' | '\u{2009}' | '\u{202f}' => Some(' '),
        _ => None,
    };
    mapped.unwrap_or(character)
}
