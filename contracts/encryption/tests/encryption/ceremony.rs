//! Mistakes and cheating in the key ceremony.

use folkmoot_encryption::{Ceremony, Error, Marks, Teller};

use crate::fixture::{CEREMONY_ID, PANEL, Panel, code};

#[test]
fn impossible_thresholds_are_refused() {
    for (tellers, threshold) in [(0, 0), (0, 1), (3, 0), (3, 4)] {
        assert_eq!(
            Ceremony::new(CEREMONY_ID, tellers, threshold),
            Err(Error::Threshold { tellers, threshold })
        );
    }
}

#[test]
fn unknown_tellers_are_refused() {
    let Panel { ceremony, key, .. } = &*PANEL;
    let sum = Marks::zero(1);
    for result in [
        Teller::new(&code(0), ceremony, 5).map(drop),
        ceremony.check_dealing(5, &PANEL.commitments[0], &PANEL.dealings[0]),
        ceremony.check_confirmation(key, 5, &PANEL.confirmations[0]),
        key.check_share(5, &sum, &[0; 96]),
        key.check_totals(&sum, &[(5, [0; 96])], &[0]),
    ] {
        assert_eq!(
            result,
            Err(Error::UnknownTeller {
                teller: 5,
                tellers: 5
            })
        );
    }
}

#[test]
fn every_step_needs_all_tellers() {
    let (teller, dealings) = (PANEL.teller(4), &PANEL.dealings[..4]);
    for (what, error) in [
        ("commitments", teller.dealing(&PANEL.commitments[..4]).err()),
        ("dealings", teller.confirmation(dealings).err()),
        ("dealings", teller.share(dealings, &Marks::zero(1)).err()),
        ("dealings", PANEL.ceremony.joint_key(dealings).err()),
    ] {
        assert_eq!(
            error,
            Some(Error::Count {
                what,
                expected: 5,
                actual: 4
            })
        );
    }
}

#[test]
fn a_dealing_fits_one_commitment_teller_and_ceremony() {
    let other = Ceremony::new([9; 32], 5, 3).unwrap();
    for (ceremony, teller, dealer) in [
        (&PANEL.ceremony, 0, 1),
        (&PANEL.ceremony, 1, 0),
        (&other, 0, 0),
    ] {
        let result = ceremony.check_dealing(teller, &PANEL.commitments[0], &PANEL.dealings[dealer]);
        assert_eq!(result, Err(Error::CommitmentMismatch { teller }));
    }
}

#[test]
fn a_dealing_needs_a_valid_proof() {
    let mut dealing = PANEL.dealings[0].clone();
    dealing[4 * 32] ^= 1;
    let result = PANEL
        .ceremony
        .check_dealing(0, &PANEL.commitments[0], &dealing);
    assert_eq!(result, Err(Error::DealingProof { teller: 0 }));
}

#[test]
fn a_confirmation_fits_one_teller_and_ceremony() {
    let check = |ceremony: &Ceremony, key, teller| {
        ceremony
            .check_confirmation(key, teller, &PANEL.confirmations[0])
            .unwrap_err()
    };
    let other = Panel::new([9; 32], 5, 3);
    assert_ne!(other.key.public_key(), PANEL.key.public_key());
    assert_eq!(
        check(&PANEL.ceremony, &PANEL.key, 1),
        Error::ConfirmationProof { teller: 1 }
    );
    assert_eq!(
        check(&other.ceremony, &other.key, 0),
        Error::ConfirmationProof { teller: 0 }
    );
    assert_eq!(check(&other.ceremony, &PANEL.key, 0), Error::OtherCeremony);
}

#[test]
fn a_damaged_part_names_its_dealer() {
    let mut dealings = PANEL.dealings.clone();
    *dealings[2].last_mut().unwrap() ^= 1;
    assert_eq!(
        PANEL.teller(4).confirmation(&dealings),
        Err(Error::BadPart { dealer: 2 })
    );
}

#[test]
fn a_substituted_transport_key_stops_the_ceremony() {
    let mut shown = PANEL.commitments.clone();
    shown[4] = Teller::new(&code(9), &PANEL.ceremony, 4)
        .unwrap()
        .commitment();
    let mut dealings = PANEL.dealings.clone();
    dealings[2] = PANEL.teller(2).dealing(&shown).unwrap();
    let first_ephemeral_key = |dealing: &[u8]| dealing[256..288].to_vec();
    assert_ne!(
        first_ephemeral_key(&dealings[2]),
        first_ephemeral_key(&PANEL.dealings[2])
    );
    let error = |teller| PANEL.teller(teller).confirmation(&dealings).unwrap_err();
    assert_eq!(error(0), Error::BadPart { dealer: 2 });
    assert_eq!(error(2), Error::AlteredDealing { teller: 2 });
}

#[test]
fn unusable_transport_keys_are_refused() {
    let mut modulus = [0xff; 64];
    (modulus[0], modulus[31]) = (0xed, 0x7f);
    for commitment in [[0; 64], [0xff; 64], modulus] {
        assert_eq!(
            PANEL.ceremony.check_commitment(&commitment),
            Err(Error::Malformed { what: "commitment" })
        );
    }
    let mut low_order = PANEL.commitments.clone();
    low_order[3].fill(0);
    low_order[3][0] = 1;
    assert_eq!(
        PANEL.teller(0).dealing(&low_order),
        Err(Error::TransportKey { teller: 3 })
    );
}

#[test]
fn the_wrong_code_is_not_blamed_on_a_dealer() {
    let teller = Teller::new(&code(9), &PANEL.ceremony, 1).unwrap();
    let wrong = Err(Error::WrongCode { teller: 1 });
    assert_eq!(teller.dealing(&PANEL.commitments), wrong);
    assert_eq!(teller.confirmation(&PANEL.dealings), wrong);
    assert_eq!(teller.share(&PANEL.dealings, &Marks::zero(1)), wrong);
}
