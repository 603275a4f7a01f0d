//! Finding a contract's error in a node's log.

use folkmoot::CliError;

#[test]
fn the_contracts_own_error_message_is_reported() {
    let table = [
        (
            "wallet 'a' is malformed: kind: Other, error: Wrong bech32 prefix",
            "wallet 'a' is malformed: Wrong bech32 prefix",
        ),
        (
            "failed to execute message; message index: 0: wasm1a holds no seat: execute wasm contract failed",
            "wasm1a holds no seat",
        ),
        (
            "rpc error: code = Unknown desc = kind: Other, error: there is no proposal 9: query wasm contract failed",
            "there is no proposal 9",
        ),
        (
            "failed to execute message; message index: 0: seat.unknown seat=9: execute wasm contract failed",
            "there is no seat 9",
        ),
        (
            "insufficient fees; got: 1ustake required: 5ustake",
            "insufficient fees; got: 1ustake required: 5ustake",
        ),
    ];
    for (log, words) in table {
        assert_eq!(CliError::contract("", log).to_string(), words);
    }
}
