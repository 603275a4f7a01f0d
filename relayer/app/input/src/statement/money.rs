//! Reads amounts as banks write them: `-$12.00`, `(12.00)`, `12,00-`, `12.00 DR` and `EUR +1.200,00`.

use super::context::Books;
use crate::amount::{AmountFormat, currencies_of_symbol};
use crate::fold::is_listed;

/// ISO 4217, with the codes that were withdrawn lately.
const CODES: &str = "AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BRL BSD BTN BWP BYN \
    BZD CAD CDF CHF CLP CNY COP CRC CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GNF GTQ \
    GYD HKD HNL HRK HTG HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD \
    LSL LTL LVL LYD MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB PEN PGK \
    PHP PKR PLN PYG QAR RON RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT TND \
    TOP TRY TTD TWD TZS UAH UGX USD UYU UZS VES VND VUV WST XAF XCD XCG XOF XPF YER ZAR ZMW ZWG";
/// Symbols, and the currencies that they may stand for besides those of [`currencies_of_symbol`].
const SYMBOLS: [(&str, &str); 27] = [
    ("€ euro euros", "EUR"),
    ("£", "EGP FKP GIP SHP"),
    ("¥ ￥ 円 元", "JPY CNY"),
    (
        "$",
        "BBD BMD BND BRL BSD BZD CUP DOP FJD GYD HKD JMD KYD LRD NAD SBD SGD SRD TTD TWD UYU XCD",
    ),
    ("us$", "USD"),
    ("c$ ca$", "CAD NIO"),
    ("a$ au$", "AUD"),
    ("nz$", "NZD"),
    ("s$", "SGD"),
    ("hk$", "HKD"),
    ("r$", "BRL"),
    ("kr kr.", "DKK ISK NOK SEK"),
    ("fr. sfr", "CHF"),
    ("zł", "PLN"),
    ("kč", "CZK"),
    ("ft", "HUF"),
    ("lei", "MDL RON"),
    ("₹ rs rs.", "INR LKR MUR NPR PKR"),
    ("₽ руб руб.", "RUB"),
    ("₴ грн", "UAH"),
    ("₺ tl", "TRY"),
    ("₦", "NGN"),
    ("₩ 원", "KRW"),
    ("₪", "ILS"),
    ("₱", "PHP"),
    ("ksh", "KES"),
    ("rp", "IDR"),
];
/// Amounts are read with this many decimals, and then converted exactly.
const PRECISION: usize = 18;
/// In the smallest unit.
const MAX_AMOUNT: u128 = 10_u128.pow(15);
const MAX_LENGTH: usize = 48;

/// How a cell shows the direction of its amount.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    None,
    Plus,
    Minus,
    Credit,
    Debit,
}

/// A cell that holds an amount.
#[derive(Debug, Clone, Copy)]
pub struct Money<'a> {
    /// The digits and their separators.
    number: &'a str,
    pub mark: Mark,
    /// A currency's code or symbol.
    pub unit: Option<&'a str>,
}

impl<'a> Money<'a> {
    pub fn parse(cell: &'a str) -> Option<Self> {
        let start = cell
            .find(char::is_numeric)
            .filter(|_| cell.len() <= MAX_LENGTH)?;
        let (before, rest) = cell.split_at(start);
        // The point in `.50` belongs to the number, but not the one in `Rs.50`.
        let stripped = before.strip_suffix(['.', ',']);
        let before =
            (stripped.filter(|text| !text.ends_with(char::is_alphabetic))).unwrap_or(before);
        let after = &rest[rest.trim_end_matches(|one: char| !one.is_numeric()).len()..];
        let mut money = Self {
            number: &cell[before.len()..cell.len() - after.len()],
            mark: Mark::None,
            unit: None,
        };
        // `12,-` is a whole amount, and not a negative one.
        let after = (after.strip_prefix(",-").or(after.strip_prefix(".-"))).unwrap_or(after);
        let after = after.trim_start_matches(['.', ',']);
        if before.contains('(') != after.contains(')') {
            return None;
        }
        money.read_affix(before)?;
        money.read_affix(after)?;
        money.scaled('.').or(money.scaled(',')).map(|_| money)
    }

    fn read_affix(&mut self, affix: &'a str) -> Option<()> {
        const MINUS: [char; 4] = ['-', '−', '–', '('];
        let mut marks = Vec::new();
        marks.extend(affix.matches(MINUS).map(|_| Mark::Minus));
        marks.extend(affix.matches('+').map(|_| Mark::Plus));
        let is_gap = |one: char| one.is_whitespace() || MINUS.contains(&one) || "+)".contains(one);
        for word in affix.split(is_gap).filter(|word| !word.is_empty()) {
            match word.to_lowercase().trim_end_matches('.') {
                "cr" | "c" | "h" => marks.push(Mark::Credit),
                "dr" | "db" | "d" | "s" | "od" => marks.push(Mark::Debit),
                _ if is_unit(word) => self.unit = Some(word),
                _ => return None,
            }
        }
        for mark in marks {
            self.mark = match (self.mark, mark) {
                (Mark::None, _) => mark,
                (Mark::Minus, Mark::Debit) => Mark::Debit,
                (Mark::Plus, Mark::Credit) => Mark::Credit,
                _ => return None,
            };
        }
        Some(())
    }

    /// Whether its only separator could mark either thousands or decimals, as in `1,500`.
    pub(crate) fn is_ambiguous(self) -> bool {
        let is_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
        (self.number.split_once(['.', ','])).is_some_and(|(whole, rest)| {
            let is_group = (1..=3).contains(&whole.len()) && !whole.starts_with('0');
            is_group && rest.len() == 3 && is_digits(whole) && is_digits(rest)
        })
    }

    /// Returns the decimal mark that the number proves.
    pub fn decimal_mark(self) -> Option<char> {
        let last = self.number.chars().rfind(|one| ".,".contains(*one))?;
        match self.number.matches(last).count() {
            _ if self.is_ambiguous() => None,
            1 => Some(last),
            _ if last == '.' => Some(','),
            _ => Some('.'),
        }
    }

    /// Whether it has a separator, a sign or a currency, unlike an account or cheque number.
    pub(crate) fn looks_like_money(self) -> bool {
        self.number.contains(['.', ',']) || self.mark != Mark::None || self.unit.is_some()
    }

    pub fn is_negative(self) -> bool {
        matches!(self.mark, Mark::Minus | Mark::Debit)
    }

    fn scaled(self, decimal_mark: char) -> Option<u128> {
        let format = AmountFormat::new("", PRECISION, decimal_mark);
        if self.is_ambiguous() && !self.number.contains(decimal_mark) {
            format.read(&self.number.replace(['.', ','], "")).ok()
        } else {
            format.read(self.number).ok()
        }
    }

    /// Returns the signed amount in the smallest unit, or `None` if it is finer than that or absurdly large.
    pub fn units(self, decimals: usize, decimal_mark: char) -> Option<i64> {
        let scaled = self.scaled(decimal_mark)?;
        let unit = 10_u128.pow(PRECISION.checked_sub(decimals)?.try_into().ok()?);
        let is_exact = scaled.is_multiple_of(unit) && scaled / unit <= MAX_AMOUNT;
        let units = i64::try_from(scaled / unit).ok().filter(|_| is_exact)?;
        Some(if self.is_negative() { -units } else { units })
    }
}

/// Reads an amount of OFX, CAMT.053 or MT940. These have no thousands separators.
pub fn exact(text: &str, books: Books<'_>) -> Option<i64> {
    let mark = if text.contains(',') { ',' } else { '.' };
    Money::parse(text)?.units(books.decimals, mark)
}

/// Whether a text is a currency's code, in either case, or its symbol.
pub(crate) fn is_unit(text: &str) -> bool {
    let is_symbol = || {
        let symbol = text.to_lowercase();
        SYMBOLS
            .iter()
            .any(|(symbols, _)| is_listed(symbols, &symbol))
    };
    text.len() == 3 && is_listed(CODES, &text.to_ascii_uppercase())
        || text.len() <= 7 && is_symbol()
}

/// Whether a code or symbol can stand for a currency.
pub(crate) fn stands_for(unit: &str, currency: &str) -> bool {
    let symbol = unit.to_lowercase();
    unit.eq_ignore_ascii_case(currency)
        || currencies_of_symbol(unit).contains(&currency)
        || (SYMBOLS.iter())
            .any(|(symbols, codes)| is_listed(symbols, &symbol) && is_listed(codes, currency))
}

/// Returns the currency in a heading such as `Amount (GBP)`, `Betrag in €` or `amount_usd`.
pub(crate) fn unit_in(heading: &str) -> Option<&str> {
    /// These codes are also ordinary words.
    const WORDS: &str = "all bob cup gel mad mop pen sos top try";
    let mut words = heading.split(|one: char| one.is_whitespace() || "()[]_/,:-".contains(one));
    let word = words.find(|word| is_unit(word) && !is_listed(WORDS, word));
    // As in `AmountUSD`.
    let ending = heading.split_at_checked(heading.len().saturating_sub(3));
    let ending = ending
        .filter(|(start, code)| start.ends_with(char::is_lowercase) && is_listed(CODES, code));
    word.or(ending.map(|(_, code)| code))
        .or_else(|| heading.matches(['€', '£', '$', '¥']).next())
}
