//! Finding a contract's error in a node's log.

use folkmoot::internal::contract_message;
use folkmoot_chain::Refusal;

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
            "insufficient fees; got: 1ustake required: 5ustake",
            "insufficient fees; got: 1ustake required: 5ustake",
        ),
    ];
    for (log, words) in table {
        let refusal = Refusal {
            code: 5,
            codespace: "wasm".to_owned(),
            log: log.to_owned(),
        };
        assert_eq!(contract_message(&refusal), words);
    }
}
