//! Fuzzes the reader of signed minutes: no change to a file causes a panic, or alters what is reported as signed.

use folkmoot::internal::{RecoveryCode, check_json};
use folkmoot_api::msg::{SeatId, WalletSignature};
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_protocol::minutes::signed_text;
use k256::ecdsa::SigningKey;
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};
use serde::Deserialize;
use serde_json::{Value, json};

use super::recovery_code::CODE;

/// The chair signs with an Ethereum key, and the secretary with a passkey.
fn signed_minutes() -> Value {
    let (group, text) = ("wasm1shop", "Annual meeting\nCleo Muñoz was elected.");
    let chair = signed_text(group, SeatId(1), "chair", text);
    let secretary = signed_text(group, SeatId(2), "secretary", text);
    let key = EthereumSigner::from_key(SigningKey::from_slice(&[1; 32]).unwrap());
    let by_chair = folkmoot_wallets::sign_eip191(&key, &chair).unwrap();
    let by_secretary = RecoveryCode::parse(CODE).unwrap().sign(&secretary).unwrap();
    json!({
        "group": group,
        "text": text,
        "chair": { "seat": 1, "message": chair, "signatures": [by_chair] },
        "secretary": { "seat": 2, "message": secretary, "signatures": [by_secretary] },
    })
}

/// Replaces a few bytes with random ones, or a longer range with a copy of another.
fn mutate(bytes: &[u8], random: &mut StdRng) -> Vec<u8> {
    let longest = if random.gen_bool(0.7) { 2 } else { bytes.len() };
    let [removed, copied] = [(); 2].map(|()| {
        let start = random.gen_range(0..bytes.len());
        start..bytes.len().min(start + random.gen_range(0..=longest))
    });
    let mut inserted = bytes[copied].to_vec();
    if longest == 2 {
        random.fill(inserted.as_mut_slice());
    }
    [&bytes[..removed.start], &inserted, &bytes[removed.end..]].concat()
}

#[test]
fn fuzzed_minutes_are_refused_or_report_the_same() {
    let (file, mut random) = (signed_minutes().to_string(), StdRng::seed_from_u64(1));
    let original = check_json(&file, None).unwrap().unwrap();
    for _ in 0..3_000 {
        let changed = mutate(file.as_bytes(), &mut random);
        let changed = String::from_utf8_lossy(&changed);
        if let Some(Ok(report)) = check_json(&changed, None) {
            assert_eq!(report, original, "{changed}");
        }
    }
}

#[test]
fn fuzzed_signatures_are_refused() {
    let (file, mut random) = (signed_minutes(), StdRng::seed_from_u64(2));
    for office in ["chair", "secretary"].repeat(500) {
        let mut changed = file.clone();
        let field = &mut changed[office]["signatures"][0];
        let mut signed = WalletSignature::deserialize(&*field).unwrap();
        signed.signature = mutate(signed.signature.as_slice(), &mut random).into();
        *field = json!(signed);
        let verdict = check_json(&changed.to_string(), None).unwrap();
        assert_eq!(verdict.is_ok(), changed == file, "{changed}");
    }
}
