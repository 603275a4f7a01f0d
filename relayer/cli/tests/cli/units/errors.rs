//! Recognising and printing errors.

use std::io;

use folkmoot::CliError;
use serde_json::json;

#[test]
fn a_non_member_is_recognised_by_type_by_code_or_by_an_older_contracts_sentence() {
    let own = CliError::NotAMember {
        wallet: "wasm1a".to_owned(),
        group: "Club".to_owned(),
    };
    for error in [
        own,
        CliError::contract("", "permission.not_a_member sender=\"wasm1a\""),
        CliError::contract("", "wasm1a holds no seat in this group"),
    ] {
        assert!(error.is_not_a_member());
        assert!(CliError::other("part 1 of 2 was not opened", error).is_not_a_member());
    }
    assert!(!CliError::refused("wasm1a is not a member of Club").is_not_a_member());
}

#[test]
fn a_groups_refusal_has_its_code_in_json() {
    let refusal = CliError::contract("", "permission.not_a_member sender=\"wasm1a\"");
    assert_eq!(refusal.json()["code"], "permission.not_a_member");
    let wrapped = CliError::other("part 1 of 2 was not opened", refusal);
    assert_eq!(wrapped.json()["code"], "permission.not_a_member");
}

#[test]
fn an_error_lists_its_causes_without_repetition() {
    let error = CliError::other("the relayer stopped", "port 8080 is taken");
    assert_eq!(error.chain(), "the relayer stopped: port 8080 is taken");
    assert_eq!(
        error.json(),
        json!({"error": "the relayer stopped", "causes": ["port 8080 is taken"]})
    );
    let lost = CliError::file("a.json")(io::Error::other("no such disk"));
    assert_eq!(lost.chain(), "a.json: no such disk");
}
