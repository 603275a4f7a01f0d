//! Times the verification of a secret election with 5,000 voters and up to 3 marks among 10 candidates, on one thread.
//!
//! Run it with `cargo bench -p folkmoot-booth --bench verify -- [VOTERS]`.
//! The voters use the four signature formats in equal numbers.

#![expect(
    clippy::print_stdout,
    clippy::unwrap_used,
    reason = "a benchmark prints its figures, and may panic"
)]

#[path = "../tests/booth/keys.rs"]
mod keys;

use std::time::Instant;

use folkmoot_api::ballot_box::{BallotContent, Candidate, TellerShare, ceremony_id};
use folkmoot_api::bylaws::Method;
use folkmoot_booth::{Member, Record, count_election, verify};
use folkmoot_encryption::{Ceremony, Marks, Teller};
use folkmoot_rules::SeatId;
use keys::{Key, code};

const CANDIDATES: u8 = 10;

fn main() {
    // `cargo test --all-targets` also runs this, without the flag.
    let default = if std::env::args().any(|arg| arg == "--bench") {
        5_000
    } else {
        10
    };
    let chosen = std::env::args().find_map(|arg| arg.parse().ok());
    let voters = chosen.unwrap_or(default);
    let json = serde_json::to_vec(&counted(election(voters))).unwrap();
    let start = Instant::now();
    let verified = verify(&Record::from_json(&json).unwrap()).unwrap();
    println!(
        "verified {} ballots ({} bytes) in {:.1?}; the goal is 60s",
        verified.ballots,
        json.len(),
        start.elapsed()
    );
}

/// Enlarges the sample election.
fn election(voters: u32) -> Record {
    let mut record =
        Record::from_json(include_bytes!("../tests/records/secret-election.json")).unwrap();
    let vote = &mut record.vote;
    let asked = vote.question.as_mut().unwrap();
    asked.candidates = (1..=CANDIDATES.into()).map(SeatId).collect();
    (asked.max_marks, asked.voters, vote.voters, vote.turnout) = (3, voters, voters, voters);
    vote.formalities.election.as_mut().unwrap().method = Method::UpTo(3);
    vote.candidates = asked
        .candidates
        .iter()
        .map(|&seat| Candidate {
            seat,
            ..vote.candidates[0].clone()
        })
        .collect();
    vote.totals = vec![0; CANDIDATES.into()];
    (record.electorate, record.ballots) = (Vec::new(), Vec::new());
    for (number, mark) in (1..=voters).zip((0..CANDIDATES).cycle()) {
        let (seat, key) = (SeatId(number), Key(number));
        record.electorate.push(Member {
            seat,
            name: format!("Member {seat}"),
            wallets: vec![key.wallet()],
            signatures: 1,
        });
        record.ballots.push(key.ballot(&record, seat, seat, mark));
        record.vote.totals[usize::from(mark)] += 1;
    }
    record
}

/// Makes the shares without the booth, which would verify every ballot for each teller.
fn counted(mut record: Record) -> Record {
    let mut sum = Marks::zero(CANDIDATES);
    for ballot in &record.ballots {
        if let BallotContent::Secret(marks) = &ballot.content {
            sum += &Marks::from_bytes(marks).unwrap();
        }
    }
    let held = record.ceremony.as_ref().unwrap();
    let id = ceremony_id(
        &held.ballot_box,
        &held.group,
        held.proposal,
        &held.view.tellers,
    );
    let ceremony = Ceremony::new(id, 3, 2).unwrap();
    for TellerShare { teller, share } in &mut record.vote.shares {
        let teller = Teller::new(&code(u32::from(*teller) + 1), &ceremony, *teller).unwrap();
        *share = teller.share(&held.view.data_of(2), &sum).unwrap().into();
    }
    record.result = Some(count_election(&record.vote, &[]).unwrap().result);
    record
}
