//! `folkmoot verify` on signed minutes. The browser test checks a file from the web app.

use folkmoot_chain::keystore::EthereumSigner;
use k256::ecdsa::SigningKey;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::cli::harness::{CommandOutput, assert_has, program};

fn minutes(text: &str) -> Value {
    let mut file = json!({ "group": "wasm1shop", "text": text });
    for (seat, office) in [(1, "chair"), (2, "secretary")] {
        let key = EthereumSigner::from_key(SigningKey::from_slice(&[seat; 32]).unwrap());
        let message = format!(
            "Folkmoot minutes\nGroup: wasm1shop\nSeat: {seat}\nSigned as: {office}\nSHA-256: {:x}",
            Sha256::digest(text)
        );
        let signature = folkmoot_wallets::sign_eip191(&key, &message).unwrap();
        file[office] = json!({ "seat": seat, "message": message, "signatures": [signature] });
    }
    file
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
