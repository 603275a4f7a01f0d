//! The committed records in `tests/records`, which pin the format. The manual and the browser tests use them too.

use std::{env, fs};

use folkmoot_booth::Record;
use serde::Serialize;

pub const VOTE: &str = "secret-vote";
pub const ELECTION: &str = "secret-election";
pub const STV: &str = "open-stv-election";

fn path(name: &str) -> String {
    format!("{}/tests/records/{name}.json", env!("CARGO_MANIFEST_DIR"))
}

pub fn load(name: &str) -> Record {
    Record::from_json(&fs::read(path(name)).unwrap()).unwrap()
}

pub fn assert_matches(name: &str, value: &impl Serialize) {
    let json = serde_json::to_string_pretty(value).unwrap() + "\n";
    if env::var_os("UPDATE_RECORDS").is_some() {
        fs::write(path(name), &json).unwrap();
    }
    assert!(
        json == fs::read_to_string(path(name)).unwrap(),
        "{name}.json differs; UPDATE_RECORDS=1 rewrites it"
    );
}

#[test]
fn the_identifiers_are_those_in_the_manual() {
    let record = load(VOTE);
    assert_eq!(record.find_ballot("AWP3-B20V-7SQE-3BJC").unwrap().seat, 1);
    assert_eq!(
        record.ceremony.unwrap().fingerprint().unwrap(),
        "NQ4Z-771P-S9CJ-8F6P-YQ21-6T4Q-H4YD"
    );
    let id = cosmwasm_std::to_hex(record.vote.question.unwrap().id());
    assert_eq!(
        id,
        "200572d3e9faa819d17010c1bc911d80b24dc37650aacc6ed959f92a5425b13e"
    );
}
