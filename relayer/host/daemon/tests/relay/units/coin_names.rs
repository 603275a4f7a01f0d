//! Which of a chain's names for its coins are used.

use cosmos_sdk_proto::cosmos::bank::v1beta1::{DenomUnit, Metadata};
use cosmwasm_std::coin;
use folkmoot_daemon::coin_names::merge;
use folkmoot_words::{Denomination, Words};

fn metadata(base: &str, display: &str, exponent: u32, symbol: &str) -> Metadata {
    let unit = |denom: &str, exponent| DenomUnit {
        denom: denom.to_owned(),
        exponent,
        aliases: Vec::new(),
    };
    Metadata {
        denom_units: vec![unit(base, 0), unit(display, exponent)],
        base: base.to_owned(),
        display: display.to_owned(),
        symbol: symbol.to_owned(),
        ..Metadata::default()
    }
}

#[test]
fn a_coin_gets_the_chains_name_unless_that_could_mislead() {
    let cases = [
        (metadata("ibc/498A", "usdc", 6, "USDC"), "25.00 USDC"),
        (metadata("uatom", "atom", 6, ""), "25.00 ATOM"),
        (
            metadata("factory/thief/x", "usdc", 6, "USDC"),
            "25000000 factory/thief/x",
        ),
        (
            metadata("ibc/0BAD", "transfer/channel-9/usdc", 0, "USDC"),
            "25000000 ibc/0BAD",
        ),
        (metadata("ibc/AAAA", "dai", 6, "DAI"), "25000000 ibc/AAAA"),
        (metadata("ibc/BBBB", "dai", 6, "Dai"), "25000000 ibc/BBBB"),
        (metadata("ustake", "stake", 6, "STAKE"), "250000.00 EUR"),
        (metadata("ueur", "eur", 6, "EUR"), "25000000 ueur"),
        (metadata("uodd", "odd", 6, "=1+1"), "25000000 uodd"),
        (metadata("mega", "big", 6, "uodd"), "25000000 mega"),
        (metadata("tiny", "huge", 99, "HUGE"), "25000000 tiny"),
    ];
    let configured: [Denomination; 1] = ["ustake:2:EUR".parse().unwrap()];
    let coins = cases.clone().map(|(coin, _)| coin);
    let words = Words {
        denominations: merge(&configured, &coins).into(),
        ..Words::default()
    };
    for (metadata, expected) in cases {
        assert_eq!(words.coin(&coin(25_000_000, metadata.base)), expected);
    }
    assert_eq!(words.denom_called("USDC"), Some("ibc/498A"));
}
