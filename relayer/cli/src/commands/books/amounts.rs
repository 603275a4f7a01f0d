//! Reads amounts in a currency, and compares them with the site's.

use cosmwasm_std::Coin;
use folkmoot_api::books;
use folkmoot_services::books::Status;
use folkmoot_words::Denomination;

use crate::{CliError, display};

pub fn read_amount(amount: &str, currency: &str) -> Result<Coin, CliError> {
    let denom = books::denom(&currency.to_uppercase());
    if Denomination::of_books(&denom).is_none() {
        let currency = display::line(currency);
        return Err(CliError::refused(format!(
            "{currency} is not the code of a currency, such as EUR"
        )));
    }
    let coin = display::locale().parse_coin(amount, &denom);
    coin.map_err(|why| CliError::refused(format!("amount {}: {why}", display::line(amount))))
}

/// Formats an amount of a currency such as `EUR`, given in its smallest unit.
pub fn price(units: i64, currency: &str) -> String {
    let (words, denom) = (display::locale(), books::denom(currency));
    words.price(units, words.decimals(&denom), &words.denomination(&denom))
}

/// Fails unless the site has read the amount in the same way, and in the same currency.
pub fn check_amount(asked: &Coin, prepared: &[Coin]) -> Result<(), CliError> {
    let asked = std::slice::from_ref(asked);
    if prepared != asked {
        return Err(CliError::refused(format!(
            "you entered {}, but the site prepared {}: use the currency of the group's books",
            display::coins(asked),
            display::coins(prepared)
        )));
    }
    Ok(())
}

/// Returns an amount in the smallest unit of the books' currency. Fails for another currency.
pub fn units(coin: &Coin, status: &Status) -> Result<u64, CliError> {
    check_amount(
        coin,
        &[Coin::new(coin.amount, books::denom(&status.currency))],
    )?;
    coin.amount.to_string().parse().map_err(|_| {
        let words = display::locale();
        let limit = words.money(&Coin::new(u64::MAX, &coin.denom));
        CliError::refused(format!(
            "the amount is {}, and the limit is {limit}",
            words.money(coin)
        ))
    })
}
