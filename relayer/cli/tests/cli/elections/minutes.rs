//! `folkmoot verify` on signed minutes. The browser test checks a file from the web app.

use folkmoot_chain::keystore::EthereumSigner;
use k256::ecdsa::SigningKey;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::cli::harness::{CommandOutput, assert_has, program};

fn minutes(text: &str) -> Value {
    let mut file = json!({ "group": "wasm1shop", "text": text });
    for (seat, office) in [(1, "chair"), (2, "secretary")] {
        file[office] = signer("wasm1shop", seat, office, text);
    }
    file
}

fn signer(group: &str, seat: u8, office: &str, text: &str) -> Value {
    let key = EthereumSigner::from_key(SigningKey::from_slice(&[seat; 32]).unwrap());
    let message = format!(
        "Folkmoot minutes\nGroup: {group}\nSeat: {seat}\nSigned as: {office}\nSHA-256: {:x}",
        Sha256::digest(text)
    );
    let signature = folkmoot_wallets::sign_eip191(&key, &message).unwrap();
    json!({ "seat": seat, "message": message, "signatures": [signature] })
}

fn verify(file: &Value) -> CommandOutput {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("minutes.json"), file.to_string()).unwrap();
    let output = program(folder.path())
        .args(["verify", "minutes.json"])
        .output();
    CommandOutput::of(&output.unwrap())
}

#[test]
fn minutes_are_valid_only_as_both_officers_signed_them() {
    let (file, other) = (minutes("Ann was elected"), minutes("Bob was elected"));
    assert_has(
        &verify(&file).text(),
        &["Ann was elected", "as secretary by member 2"],
    );
    for (field, value, reason) in [
        ("/text", &other["text"], "was changed"),
        ("/group", &json!("wasm1other"), "was changed"),
        ("/chair/seat", &json!(3), "was changed"),
        ("/chair/seat", &json!(-1), "can't be read"),
        ("/secretary", &file["chair"], "was changed"),
        ("/secretary", &Value::Null, "secretary has not signed"),
        ("/chair/signatures", &json!([]), "chair has not signed"),
        (
            "/chair/signatures",
            &other["chair"]["signatures"],
            "signature is invalid",
        ),
    ] {
        let mut changed = file.clone();
        *changed.pointer_mut(field).unwrap() = value.clone();
        let output = verify(&changed);
        assert_eq!(output.code, 1, "{field}");
        assert_has(&output.stdout, &[reason]);
    }
}

#[test]
fn a_joint_meetings_chair_can_belong_to_another_group() {
    let mut file = minutes("We share a van");
    file["chair"] = signer("wasm1farm", 1, "chair", "We share a van");
    file["chair"]["home"] = json!("wasm1farm");
    assert_has(
        &verify(&file).text(),
        &[
            "as chair by member 1 of group wasm1farm, with",
            "as secretary by member 2, with",
        ],
    );

    file["chair"]["home"] = json!("wasm1other");
    let output = verify(&file);
    assert_eq!(output.code, 1);
    assert_has(&output.stdout, &["was changed"]);
}

#[test]
fn the_group_of_joint_minutes_is_not_reported_as_signed() {
    let mut file = minutes("We share a van");
    assert_has(&verify(&file).text(), &["Minutes of group wasm1shop."]);
    for (office, home) in [("chair", "wasm1farm"), ("secretary", "wasm1mill")] {
        file[office] = signer(home, 1, office, "We share a van");
        file[office]["home"] = json!(home);
    }

    for group in ["wasm1shop", "wasm1farm", "wasm1other"] {
        file["group"] = json!(group);
        let report = verify(&file).text();
        let caveat = format!("names group {group}, but the signatures don't prove that");
        assert_has(&report, &[&caveat]);
        assert!(!report.contains("Minutes of group"), "{report}");
    }
}
