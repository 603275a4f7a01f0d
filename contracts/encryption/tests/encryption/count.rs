//! Shares and totals.

use curve25519_dalek::ristretto::CompressedRistretto;
use curve25519_dalek::{RistrettoPoint, Scalar};
use folkmoot_encryption::{Error, JointKey, Marks};

use crate::fixture::{CEREMONY_ID, PANEL, Panel};

#[test]
fn three_of_five_tellers_count_an_election() {
    let sum = PANEL.sum(3, &["xxx....", "x.x.x..", "x....x.", ".......", "xxx...."]);
    let key = JointKey::from_bytes(&PANEL.key.to_bytes()).unwrap();
    let totals = [4, 2, 3, 0, 1, 1, 0];
    for tellers in [&[0, 1, 2][..], &[4, 0, 3], &[3, 1, 4, 2]] {
        let shares = PANEL.shares(&sum, tellers);
        assert_eq!(key.find_totals(&sum, &shares, 5).unwrap(), totals);
        assert_eq!(key.check_totals(&sum, &shares, &totals), Ok(()));
    }
}

#[test]
fn other_numbers_of_tellers_and_thresholds_give_the_right_totals() {
    for (tellers, threshold) in [(1, 1), (3, 1), (3, 2), (4, 4)] {
        let panel = Panel::new(CEREMONY_ID, tellers, threshold);
        let sum = panel.sum(1, &["x.", ".x", "x."]);
        let shares = panel.shares(&sum, &(tellers - threshold..tellers).collect::<Vec<_>>());
        assert_eq!(panel.key.find_totals(&sum, &shares, 2), Ok(vec![2, 1]));
    }
}

#[test]
fn a_revised_ballot_replaces_the_earlier_one() {
    let mut sum = PANEL.sum(1, &["x.", "x.", ".x"]);
    sum -= &PANEL.sum(1, &["x."]);
    sum += &PANEL.sum(1, &[".x"]);
    let shares = PANEL.shares(&sum, &[0, 1, 2]);
    assert_eq!(PANEL.key.find_totals(&sum, &shares, 3), Ok(vec![1, 2]));
}

#[test]
fn no_ballots_count_as_zero() {
    let sum = Marks::zero(2);
    let shares = PANEL.shares(&sum, &[0, 1, 2]);
    assert_eq!(PANEL.key.find_totals(&sum, &shares, 0), Ok(vec![0, 0]));
}

#[test]
fn wrong_shares_are_refused() {
    let sum = PANEL.sum(1, &["x.", ".x"]);
    let other_sum = PANEL.sum(1, &["x."]);
    let (_, share) = PANEL.shares(&sum, &[0]).remove(0);
    let mut wrong_point = share.clone();
    wrong_point.copy_within(..32, 96);
    for (teller, sum, share) in [
        (1, &sum, &share),
        (0, &other_sum, &share),
        (0, &sum, &wrong_point),
    ] {
        assert_eq!(
            PANEL.key.check_share(teller, sum, share),
            Err(Error::ShareProof { teller })
        );
    }
}

#[test]
fn wrong_totals_are_refused() {
    let sum = PANEL.sum(1, &["x.", ".x", "x."]);
    let shares = PANEL.shares(&sum, &[0, 1, 2]);
    let check = |totals: &[u64]| PANEL.key.check_totals(&sum, &shares, totals).unwrap_err();
    for total in [0, 2, u64::MAX] {
        assert_eq!(check(&[2, total]), Error::WrongTotal { mark: 1, total });
    }
    assert_eq!(check(&[2]).to_string(), "expected 2 totals, but got 1");
    assert_eq!(
        PANEL.key.find_totals(&sum, &shares, 1),
        Err(Error::TotalNotFound { mark: 0, max: 1 })
    );
}

#[test]
fn a_count_needs_enough_different_tellers() {
    let sum = PANEL.sum(1, &["x."]);
    let check = |tellers| {
        PANEL
            .key
            .check_totals(&sum, &PANEL.shares(&sum, tellers), &[1, 0])
    };
    assert_eq!(
        check(&[0, 1]),
        Err(Error::TooFewShares {
            threshold: 3,
            actual: 2
        })
    );
    assert_eq!(check(&[0, 1, 0]), Err(Error::DuplicateShare { teller: 0 }));
}

#[test]
fn a_teller_who_is_shown_different_data_never_repeats_a_nonce() {
    let key = CompressedRistretto::from_slice(&PANEL.key.to_bytes()[66..98]).unwrap();
    let key = key.decompress().unwrap();
    let nonce_point = |proof: &[u8]| {
        let scalar =
            |bytes: &[u8]| Scalar::from_canonical_bytes(bytes.try_into().unwrap()).unwrap();
        RistrettoPoint::mul_base(&scalar(&proof[32..])) - key * scalar(&proof[..32])
    };
    let mut seen = vec![nonce_point(&PANEL.confirmations[0])];
    for sum in [PANEL.sum(1, &["x."]), PANEL.sum(1, &[".x"]), Marks::zero(2)] {
        for mark in PANEL.shares(&sum, &[0])[0].1.chunks(96) {
            let point = nonce_point(&mark[32..]);
            assert!(!seen.contains(&point));
            seen.push(point);
        }
    }
}
