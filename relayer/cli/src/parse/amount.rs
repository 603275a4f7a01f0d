//! Amounts with their unit, such as `500ustake` or `12,50EUR`.

use std::convert::Infallible;

use cosmwasm_std::Coin;
use folkmoot_api::limits::MAX_COINS;
use folkmoot_chain::is_denom;
use folkmoot_commons::{Currency, Money};
use folkmoot_input::{AmountError, AmountFormat, currencies_of_symbol};
use folkmoot_words::Words;

use super::error::{ParseError, invalid};
use crate::display;

const WHOLE_UNITS: &str = "write a whole number and a denomination, such as 500ustake";
const DENOMINATION_HINT: &str =
    "To write 12.50EUR, name the coin first, such as FOLKMOOT_DENOMINATIONS=ueur:6:EUR";

/// Reads coins such as `500ustake,3uatom`. A comma separates coins only after a number and its unit.
pub fn coins(text: &str) -> Result<Vec<Coin>, ParseError> {
    let (mut has_number, mut has_unit) = (false, false);
    let ends_coin = |character: char| {
        has_number |= character.is_numeric();
        has_unit |= has_number && !is_numeric(character);
        let is_end = character == ',' && has_unit;
        if is_end {
            (has_number, has_unit) = (false, false);
        }
        is_end
    };
    let coins = text
        .split(ends_coin)
        .map(coin)
        .collect::<Result<Vec<_>, _>>()?;
    if coins.len() > MAX_COINS {
        let expected = format!("at most {MAX_COINS} coins, not {}", coins.len());
        return Err(invalid("amount", text, expected));
    }
    for (index, coin) in coins.iter().enumerate() {
        if coins[..index].iter().any(|other| other.denom == coin.denom) {
            return Err(invalid(
                "amount",
                text,
                format!("{} appears twice", coin.denom),
            ));
        }
    }
    Ok(coins)
}

/// Reads one coin above zero, as `500ustake`, or as `12.50EUR` if the chain, the site or `FOLKMOOT_DENOMINATIONS` names that unit.
pub fn coin(text: &str) -> Result<Coin, ParseError> {
    match coin_or_none(text)? {
        coin if coin.amount.is_zero() => Err(invalid("amount", text, "it must be above 0")),
        coin => Ok(coin),
    }
}

/// Reads a denomination, or the name by which it is shown.
pub fn denom(text: &str) -> Result<String, Infallible> {
    Ok(display::locale()
        .denom_called(text)
        .unwrap_or(text)
        .to_owned())
}

/// Like [`coin`], but allows zero.
pub fn coin_or_none(text: &str) -> Result<Coin, ParseError> {
    coin_in(display::locale(), text)
}

/// Splits `12,50 €` or `€12,50` into the number and the unit.
fn split_unit(text: &str) -> (&str, &str) {
    let (number, unit) = text.split_at(text.find(|character| !is_numeric(character)).unwrap_or(0));
    let (symbol, rest) = text.split_at(text.find(is_numeric).unwrap_or(0));
    match currencies_of_symbol(symbol) {
        [] => (number, unit.trim_end()),
        _ => (rest, symbol),
    }
}

/// Returns the denomination that a unit is the display name or the symbol of.
fn named_denom<'a>(words: &'a Words, number: &str, unit: &str) -> Option<&'a str> {
    // An amount in the chain's own denomination is always in its smallest unit.
    let called = |name: &str| {
        words
            .denom_called(name)
            .filter(|denom| *denom != name && *denom != unit)
    };
    let codes = currencies_of_symbol(unit).iter();
    let of_symbol: Vec<&str> = codes.copied().filter_map(called).collect();
    // `500atom` could be a denomination of the chain, but `12,5atom` can only mean ATOM.
    let has_decimals = number.contains(['.', ',', '．', '，'])
        && AmountFormat::new(unit, 0, '.').read(number).is_err();
    match of_symbol[..] {
        [denom] => Some(denom),
        _ if has_decimals => called(unit).or_else(|| called(&unit.to_uppercase())),
        _ => called(unit),
    }
}

pub fn coin_in(words: &Words, text: &str) -> Result<Coin, ParseError> {
    let (number, unit) = split_unit(text);
    if let Some(denom) = named_denom(words, number, unit) {
        return words
            .parse_coin(number, denom)
            .map_err(|fault| invalid("amount", text, fault));
    }
    let how_to_write = || match words.example_amount() {
        Some(example) => format!("write the number and then its unit, such as {example}"),
        None => WHOLE_UNITS.to_owned(),
    };
    let expected = match AmountFormat::new(unit, 0, '.').read(number) {
        _ if !currencies_of_symbol(unit).is_empty() => {
            format!("it isn't clear which coin {unit} means, so {WHOLE_UNITS}. {DENOMINATION_HINT}")
        }
        _ if !is_denom(unit) => how_to_write(),
        Ok(amount) => return Ok(Coin::new(amount, unit)),
        Err(AmountError::TooPrecise) if number.trim_matches(['0', '.']).is_empty() => {
            return Ok(Coin::new(0_u128, unit));
        }
        Err(AmountError::TooPrecise) => {
            format!("{unit} has no decimals here, so {WHOLE_UNITS}. {DENOMINATION_HINT}")
        }
        Err(AmountError::TooLarge) => format!("at most {}", u128::MAX),
        Err(AmountError::Ambiguous { thousands, .. }) => {
            format!("if you mean {thousands}{unit}, write it without a thousands separator")
        }
        Err(_) => how_to_write(),
    };
    Err(invalid("amount", text, expected))
}

/// Reads an amount of an ISO 4217 currency, such as `12.50EUR`, `12,50 eur`, `12,50 €` or `EUR 12.50`.
pub fn money(text: &str) -> Result<Money, ParseError> {
    let symbol =
        text.trim_matches(|character: char| is_numeric(character) || "+-−".contains(character));
    let code = match currencies_of_symbol(symbol) {
        [code] => (*code).to_owned(),
        _ => text
            .trim_matches(|character: char| !character.is_alphabetic())
            .to_uppercase(),
    };
    let currency: Currency = code.parse().map_err(|_| {
        invalid(
            "amount",
            text,
            "write a number and a currency code, such as 12.50EUR",
        )
    })?;
    let cents = display::locale().parse_money(text, &code, currency.decimals());
    Ok(currency.cents(cents.map_err(|fault| invalid("amount", text, fault))?))
}

fn is_numeric(character: char) -> bool {
    character.is_numeric() || character.is_whitespace() || ".,'’．，".contains(character)
}
