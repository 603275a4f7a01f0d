//! The chain library's types encode as that library encodes them.
#![cfg(feature = "cosmwasm")]
#![expect(clippy::unwrap_used, reason = "tests")]

use std::fmt::Debug;

use cosmwasm_std::{Addr, Binary, Coin, Decimal, HexBinary, Timestamp, Uint128, Uint256};
use folkmoot_wire::{Decode, Encode, from_json, from_record, to_json, to_record};
use serde::Serialize;

/// Asserts that a value round-trips through both formats, and that its JSON matches the library's.
fn travels<T: Encode + Decode + Serialize + PartialEq + Debug>(value: &T, length: usize) {
    let json = to_json(value);
    assert_eq!(json, serde_json::to_vec(value).unwrap());
    assert_eq!(from_json::<T>(&json).as_ref(), Ok(value));
    let record = to_record(value, vec![]);
    assert_eq!(record.len(), length, "{value:?}");
    assert_eq!(from_record::<T>(&record, 1).as_ref(), Ok(value));
}

#[test]
fn cosmwasm_types_round_trip_as_json_and_as_records() {
    travels(&Uint128::new(u128::MAX), 40);
    travels(&Uint256::from(u128::MAX), 40);
    travels(&Decimal::percent(75), 5);
    travels(&Timestamp::from_nanos(1_800_000_000_000_000_001), 20);
    travels(&Addr::unchecked("wasm1abc"), 9);
    travels(&Coin::new(500_u128, "ustake"), 11);
    travels(&Binary::from(b"\0\xff\x01"), 4);
    travels(&HexBinary::from(b"\0\xff\x01"), 4);
    travels(&Binary::default(), 0);
}

#[test]
fn invalid_cosmwasm_values_are_refused_with_the_librarys_error() {
    let refused = |error: Result<(), String>, words: &str| {
        let error = error.unwrap_err();
        assert!(error.contains(words), "{error}");
    };
    fn read<T: Decode>(json: &str) -> Result<(), String> {
        from_json::<T>(json.as_bytes())
            .map(drop)
            .map_err(|error| error.to_string())
    }
    refused(read::<Uint128>("\"-1\""), "invalid digit");
    refused(read::<Uint128>("1"), "expected a string, found a number");
    refused(read::<Timestamp>("\"now\""), "invalid digit");
    refused(read::<Binary>("\"&\""), "Invalid symbol");
    refused(read::<HexBinary>("\"abc\""), "Odd number of digits");
    refused(read::<Coin>(r#"{"denom":"u","amount":"x"}"#), "amount: ");
    refused(
        read::<Vec<Coin>>(r#"[{"denom":"u"}]"#),
        "[0]: missing field `amount`",
    );
}
