//! The key ceremony, with an honest and a dishonest host.

use folkmoot_api::ballot_box::Request;
use folkmoot_booth::{BoothError, CeremonyRecord, Memory, Selection, Warning, encrypt, key_step};
use folkmoot_rules::SeatId;

use crate::coop::Coop;
use crate::keys::code;

/// Runs the first steps of the same ceremony with these codes, off the chain.
fn imitate(real: &CeremonyRecord, codes: [u32; 3], steps: usize) -> CeremonyRecord {
    let mut fake = real.clone();
    fake.view.steps = vec![Vec::new(); 3];
    for index in [0, 1, 2].repeat(steps) {
        let step = key_step(
            &fake,
            fake.view.tellers.seats[index],
            &code(codes[index]),
            &Memory::default(),
        );
        let Request::KeyStep { data, .. } = step.unwrap().request else {
            panic!("not a key step")
        };
        fake.view.steps[index].push(data);
    }
    fake
}

#[test]
fn a_teller_is_told_what_to_check_and_when_to_wait() {
    let mut coop = Coop::new(true);
    let step = |coop: &Coop, seat, secret| {
        key_step(&coop.ceremony(), SeatId(seat), &code(secret), &coop.memory)
            .map(|step| step.warnings)
    };
    assert_eq!(step(&coop, 4, 4), Err(BoothError::NotATeller(SeatId(4))));
    assert_eq!(
        step(&coop, 1, 1),
        Ok(vec![Warning::FirstUse { members: 8 }])
    );
    coop.take_step(1);
    assert_eq!(step(&coop, 1, 1), Err(BoothError::Waiting { step: 1 }));
    coop.take_step(2);
    coop.take_step(3);
    assert_eq!(step(&coop, 1, 2), Err(BoothError::WrongCode));
    let fingerprint = coop.ceremony().fingerprint().unwrap();
    assert_eq!(
        step(&coop, 1, 1),
        Ok(vec![Warning::CompareFingerprint { fingerprint }])
    );
    for seat in [1, 2, 3].repeat(2) {
        coop.take_step(seat);
    }
    assert_eq!(step(&coop, 1, 1), Err(BoothError::KeyReady));
}

#[test]
fn a_teller_never_deals_again_to_substituted_transport_keys() {
    let coop = Coop::with_key();
    let fake = imitate(&coop.ceremony(), [1, 20, 30], 1);
    assert_ne!(fake.fingerprint(), coop.ceremony().fingerprint());
    assert_eq!(
        key_step(&fake, SeatId(1), &code(1), &coop.memory)
            .unwrap_err()
            .code(),
        "ceremony_changed"
    );
}

#[test]
fn a_voter_encrypts_only_to_the_key_that_the_fingerprint_stands_for() {
    let real = Coop::voting(0).paper(1, 1);
    let mut paper = real.clone();
    paper.ceremony = imitate(&real.ceremony, [10, 20, 30], 3);
    assert_eq!(
        encrypt(&paper, &Selection::Yes, [1; 32]),
        Err(BoothError::OtherKey)
    );
    for (fake, real) in paper
        .ceremony
        .view
        .steps
        .iter_mut()
        .zip(&real.ceremony.view.steps)
    {
        fake[0] = real[0].clone();
    }
    assert_eq!(paper.ceremony.fingerprint(), real.check().ok());
    assert!(
        paper
            .check()
            .unwrap_err()
            .to_string()
            .contains("doesn't match their commitment")
    );
}
