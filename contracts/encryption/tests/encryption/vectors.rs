//! Pins the format. If a test here fails, stored ballots or printed codes would stop working.

use elastic_elgamal::RangeDecomposition;
use folkmoot_encryption::Marks;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::fixture::{CEREMONY_ID, PANEL, QUESTION_ID, choice, code};

fn pinned() -> Value {
    serde_json::from_str(include_str!("../vectors.json")).unwrap()
}

fn ceremony() -> Value {
    let encode = |list: &[Vec<u8>]| list.iter().map(hex::encode).collect::<Vec<_>>();
    json!({
        "id": hex::encode(CEREMONY_ID),
        "tellers": 5,
        "threshold": 3,
        "codes": (0..5).map(|index| code(index).printed()).collect::<Vec<_>>(),
        "commitments": encode(&PANEL.commitments),
        "dealings": encode(&PANEL.dealings),
        "confirmations": encode(&PANEL.confirmations),
        "joint_key": hex::encode(PANEL.key.to_bytes()),
    })
}

fn vote(max_marks: u8, choices: &[&str]) -> Value {
    let marks = choices[0].len() as u8;
    let question = PANEL.question(marks, max_marks);
    let mut sum = Marks::zero(marks);
    let mut ballots = Vec::new();
    for (seat, text) in (7..).zip(choices) {
        let seed = [seat as u8; 32];
        let ballot = question.encrypt(seat, 1, &choice(text), seed).unwrap();
        sum += &question.verify(seat, 1, &ballot).unwrap();
        ballots.push(json!({
            "seat": seat,
            "revision": 1,
            "choice": text,
            "seed": hex::encode(seed),
            "ballot": hex::encode(ballot),
        }));
    }
    let shares = PANEL.shares(&sum, &[0, 2, 4]);
    let totals = PANEL.key.find_totals(&sum, &shares, choices.len() as u64);
    let share = |(teller, share)| json!({ "teller": teller, "share": hex::encode(share) });
    json!({
        "id": hex::encode(QUESTION_ID),
        "marks": marks,
        "max_marks": max_marks,
        "ballots": ballots,
        "sum": hex::encode(sum.to_bytes()),
        "shares": shares.into_iter().map(share).collect::<Vec<_>>(),
        "totals": totals.unwrap(),
    })
}

fn votes() -> Value {
    json!([
        vote(1, &["x.", ".x", "x.", ".."]),
        vote(2, &["xx", ".x"]),
        vote(3, &["x.xx"]),
        vote(11, &["xx.xxx.x.xxx"]),
    ])
}

fn ranges_hash() -> String {
    let mut hash = Sha256::new();
    for size in 2..=255 {
        hash.update(format!("{}\n", RangeDecomposition::optimal(size)));
    }
    hex::encode(hash.finalize())
}

#[test]
fn the_ceremony_is_unchanged() {
    assert_eq!(ceremony(), pinned()["ceremony"]);
}

#[test]
fn ballots_and_shares_are_unchanged() {
    assert_eq!(votes(), pinned()["votes"]);
}

#[test]
fn the_rings_of_every_limit_are_unchanged() {
    assert_eq!(ranges_hash(), pinned()["ranges_sha256"]);
}
