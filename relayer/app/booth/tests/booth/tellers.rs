//! What a teller's booth does with the records of a host that wants to read a ballot.

use folkmoot_api::ballot_box::VoteStage;
use folkmoot_booth::{BoothError, Delegation, Memory, Record, Warning, share};
use folkmoot_rules::SeatId;

use crate::coop::{Coop, seats};
use crate::keys::{Key, code};

fn closed(voters: u32) -> (Coop, Record) {
    let mut coop = Coop::voting(voters);
    coop.end_period();
    let record = coop.record();
    (coop, record)
}

#[test]
fn an_honest_count_needs_confirming_only_on_a_new_device() {
    let (mut coop, record) = closed(5);
    assert_eq!(coop.share(9, &record), Err(BoothError::WrongCode));
    let prepared = coop.share(2, &record).unwrap();
    assert_eq!((prepared.seat, prepared.warnings.len()), (SeatId(2), 0));

    let elsewhere = share(&record, &code(1), &Memory::default(), coop.now()).unwrap();
    let fingerprint = coop.ceremony().fingerprint().unwrap();
    assert_eq!(
        elsewhere.warnings,
        [
            Warning::CompareFingerprint { fingerprint },
            Warning::FirstUse { members: 8 }
        ]
    );
    assert_eq!(elsewhere.fingerprint, prepared.fingerprint);
    coop.submit(prepared);
    assert_eq!(
        coop.share(2, &coop.record()),
        Err(BoothError::NoShareNeeded)
    );
}

#[test]
fn a_vote_that_the_host_closes_early_needs_confirming() {
    let coop = Coop::voting(5);
    let (mut record, seconds) = (coop.record(), 864_000);
    assert_eq!(
        coop.share(1, &record),
        Err(BoothError::StillOpen { seconds })
    );
    record.vote.stage = VoteStage::Counting;
    record.time += seconds;
    assert_eq!(
        coop.share(1, &record).unwrap().warnings,
        [Warning::ClockBehind { seconds }]
    );

    record.vote.formalities.closes_at = coop.now();
    record.vote.question.as_mut().unwrap().closes_at = coop.now();
    assert!(matches!(
        coop.share(1, &record),
        Err(BoothError::Ballot { .. })
    ));
}

#[test]
fn too_few_ballots_are_never_opened() {
    let (coop, mut record) = closed(4);
    record.vote.stage = VoteStage::Counting;
    assert_eq!(
        coop.share(1, &record),
        Err(BoothError::TooFewBallots { min: 5, found: 4 })
    );
    record.vote.question.as_mut().unwrap().min_ballots = 1;
    assert!(
        coop.share(1, &record)
            .unwrap_err()
            .to_string()
            .contains("must require at least 5")
    );
}

#[test]
fn a_second_record_that_lacks_one_ballot_is_refused() {
    let (mut coop, mut record) = closed(6);
    let first = coop.share(1, &record).unwrap();
    coop.memory = first.memory.clone();
    assert_eq!(coop.share(1, &record), Ok(first), "a retry is harmless");
    record.ballots.pop();
    record.vote.turnout -= 1;
    assert_eq!(coop.share(1, &record).unwrap_err().code(), "other_sum");
}

#[test]
fn invented_voters_and_wallets_are_named() {
    let (coop, mut record) = closed(5);
    record.ballots.truncate(1);
    for (index, seat) in (4..).zip(seats(&[5, 6, 20, 21])) {
        let key = Key(100 + seat.0);
        record.electorate[index].seat = seat;
        record.electorate[index].wallets = vec![key.wallet()];
        record.ballots.push(key.ballot(&record, seat, seat, 0));
    }
    let expected = [
        Warning::NewVoters {
            seats: seats(&[20, 21]),
        },
        Warning::ChangedWallets {
            seats: seats(&[5, 6]),
        },
        Warning::FewKnownVoters { known: 1 },
    ];
    assert_eq!(coop.share(1, &record).unwrap().warnings, expected);
}

#[test]
fn a_key_that_signed_nothing_is_not_learnt() {
    let (coop, mut record) = closed(5);
    let honest = coop.share(1, &record).unwrap();
    for member in &mut record.electorate {
        member.wallets.push(Key(100).wallet());
    }
    assert_eq!(coop.share(1, &record).unwrap().memory, honest.memory);
}

#[test]
fn invented_delegations_to_an_accomplice_are_noticed() {
    let (coop, mut record) = closed(5);
    record.ballots.truncate(2);
    for seat in seats(&[3, 4, 5]) {
        record.delegations.push(Delegation {
            seat,
            to: SeatId(2),
        });
        record
            .ballots
            .push(Key(2).ballot(&record, seat, SeatId(2), 0));
    }
    assert_eq!(
        coop.share(1, &record).unwrap_err().code(),
        "too_few_ballots"
    );
}
