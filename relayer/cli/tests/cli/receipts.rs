//! `folkmoot verify` on a receipt that no site has signed.

use folkmoot_chain::keystore::EthereumSigner;
use k256::ecdsa::SigningKey;
use serde_json::json;

use super::harness::{CommandOutput, assert_has, program};

/// Anybody can compute such a signature from an account's public key.
#[test]
fn a_signature_of_an_empty_digest_proves_no_receipt() {
    let key = EthereumSigner::from_key(SigningKey::from_slice(&[1; 32]).unwrap());
    let signed = folkmoot_wallets::sign_eip712(&key, &[0; 32]).unwrap();
    let receipt = json!({
        "receipt": "made-up",
        "group": "wasm1shop",
        "proposal": 1,
        "seat": 2,
        "height": 3,
        "proof": { "chain_id": "shop", "block_hash": "AB", "signed": signed },
    });
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("receipt.json"), receipt.to_string()).unwrap();

    let output = program(folder.path())
        .args(["verify", "receipt.json"])
        .output();
    let output = CommandOutput::of(&output.unwrap());
    assert_eq!(output.code, 1, "{}", output.stdout);
    assert_has(&output.stdout, &[&key.address()]);
}
