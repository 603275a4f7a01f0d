//! Amounts in a named unit.

use folkmoot::internal::parse::{coin_in, coins, money};
use folkmoot_words::Words;

fn naming(denominations: &[&str]) -> Words {
    Words {
        denominations: denominations
            .iter()
            .map(|one| one.parse().unwrap())
            .collect(),
        ..Words::default()
    }
}

#[test]
fn a_symbol_or_a_name_in_lower_case_is_read_if_it_has_one_meaning() {
    let words = naming(&["ueur:2:EUR", "uusd:2:USD", "ucad:2:CAD"]);
    let read = |text: &str| coin_in(&words, text).map(|coin| coin.to_string());
    for text in ["12,5eur", "12,50 €", "€12,50", "12.50EUR", "１２．５０EUR"] {
        assert_eq!(read(text).unwrap(), "1250ueur", "{text}");
    }
    assert_eq!(read("12eur").unwrap(), "12eur");
    let error = read("$12").unwrap_err().to_string();
    assert!(error.contains("which coin $ means"), "{error}");
    assert_eq!(money("12,50 €").unwrap(), money("12.50EUR").unwrap());
}

#[test]
fn a_malformed_amount_gets_an_example_in_the_named_unit() {
    let words = naming(&["ustake:2:EUR"]);
    for text in ["12,50", "12,-EUR", "12€50"] {
        let error = coin_in(&words, text).unwrap_err().to_string();
        assert!(error.ends_with("its unit, such as 12.50EUR"), "{error}");
    }
}

#[test]
fn an_unknown_unit_with_decimals_names_the_setting() {
    for text in ["12,5eur", "12,50 €", "€12,50"] {
        let error = coins(text).unwrap_err().to_string();
        assert!(error.starts_with(&format!("amount {text:?}")), "{error}");
        assert!(error.contains("FOLKMOOT_DENOMINATIONS="), "{error}");
    }
}
