//! A vote must follow from its record.

use folkmoot_api::msg::Cast;
use folkmoot_protocol::links::proxy::statement::hash;
use folkmoot_rules::{Choice, SeatId, Signal, UpstreamBallot};
use folkmoot_services::trust::record::{Ballots, Support, VoteRecord, check};
use serde_json::json;

use super::partner_vote;

const SECRET_VOTE: &str = include_str!("../../../../booth/tests/records/secret-vote.json");

fn record() -> VoteRecord {
    serde_json::from_str(&partner_vote().record.unwrap()).unwrap()
}

fn checked(change: impl FnOnce(&mut VoteRecord)) -> Result<Support, String> {
    let file = partner_vote();
    let mut record = record();
    change(&mut record);
    let vote = file.check_signature().unwrap();
    check(&json!(record).to_string(), &file.terms.lower.group, &vote)
}

fn open_ballots(record: &mut VoteRecord) -> &mut Vec<(SeatId, Cast, u64)> {
    let Ballots::Open(ballots) = &mut record.ballots else {
        panic!("the ballots aren't open");
    };
    ballots
}

#[test]
fn an_open_vote_must_follow_from_its_ballots() {
    let refusal = |change: fn(&mut VoteRecord)| checked(change).unwrap_err();
    assert_eq!(checked(|_| {}), Ok(Support::Ballots));
    assert_eq!(
        checked(|record| record.ballots = Ballots::Withheld(hash("the whole record"))),
        Ok(Support::TotalsOnly)
    );
    assert_eq!(
        refusal(|record| {
            for totals in [&mut record.tally.weight, &mut record.tally.seats] {
                std::mem::swap(&mut totals.yes, &mut totals.no);
            }
        }),
        "the vote is yes, but its record gives no"
    );
    assert!(
        refusal(|record| open_ballots(record)[0].1 = Cast::Choice(Choice::No))
            .contains("don't add up")
    );
    assert!(refusal(|record| open_ballots(record)[3].0.0 = 4).contains("appears twice"));
    assert!(refusal(|record| record.electorate.seats = 3).contains("more votes than voters"));
    assert!(refusal(|record| record.content_hash = hash("other")).contains("other content"));
}

#[test]
fn a_secret_vote_must_follow_from_its_count() {
    let count = folkmoot_booth::Record::from_json(SECRET_VOTE.as_bytes()).unwrap();
    let (yes, no) = (count.vote.totals[0], count.vote.totals[1]);
    let abstain = count.ballots.len() as u64 - yes - no;
    assert!(yes > no);
    let checked = |totals: [u64; 3], count: &folkmoot_booth::Record| {
        let mut record = record();
        record.mirror = count.proposal;
        record.content_hash = count.vote.question.as_ref().unwrap().content_hash.clone();
        record.electorate.seats = count.vote.voters;
        record.electorate.weight = count.vote.voters.into();
        record.tally = Default::default();
        for (choice, ballots) in [Choice::Yes, Choice::No, Choice::Abstain]
            .into_iter()
            .zip(totals)
        {
            (0..ballots).for_each(|_| record.tally.add_ballot(choice, 1).unwrap());
        }
        record.ballots = Ballots::Secret(Box::new(count.clone()));
        let mut vote = partner_vote().check_signature().unwrap();
        vote.content_hash = record.content_hash.clone();
        vote.ballot = UpstreamBallot::Signal(Signal::Yes);
        check(&json!(record).to_string(), &count.group, &vote)
    };
    assert_eq!(checked([yes, no, abstain], &count), Ok(Support::Ballots));
    let inflated = [yes + no, 0, abstain];
    assert!(
        checked(inflated, &count)
            .unwrap_err()
            .contains("don't add up")
    );
    let mut altered = count.clone();
    altered.vote.totals = vec![yes + no, 0];
    assert!(
        checked(inflated, &altered)
            .unwrap_err()
            .contains("the totals")
    );
}
