//! A vote must follow from its record.

use folkmoot_api::action::Ground;
use folkmoot_api::msg::{Cast, ExecuteMsg, HouseSays, NoticeSpec};
use folkmoot_protocol::links::proxy::statement::{Body, Statement, hash};
use folkmoot_rules::{Choice, ProposalId, ReviewMode, SeatId, Signal, UpstreamBallot};
use folkmoot_services::trust::record::{Ballots, Support, VoteRecord, check};
use folkmoot_services::trust::signed::Vote;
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

fn statement(message: ExecuteMsg, question: Option<&str>) -> String {
    let statement = Statement {
        number: 5,
        previous: None,
        time: 1,
        height: 1,
        reply_to: question.map(hash),
        body: Body::Message(Box::new(message)),
    };
    json!(statement).to_string()
}

#[test]
fn a_veto_must_follow_from_its_record() {
    let proposal = ProposalId(7);
    let notice = NoticeSpec {
        proposal,
        version: 1,
        content_hash: record().content_hash,
        title: "Hire a stall".to_owned(),
        mode: ReviewMode::Ratify,
        until: 1,
        min_height_delta: 0,
    };
    let question = statement(ExecuteMsg::TakeNotice(notice), None);
    let says = HouseSays::Veto {
        ground: Ground::CaptureOrMalice,
    };
    let veto = statement(ExecuteMsg::HearHouse { proposal, says }, Some(&question));
    let vote = Vote::read(&question, &veto).unwrap();
    let checked = |record: &VoteRecord| check(&json!(record).to_string(), "wasm1market", &vote);
    let mut record = record();
    assert!(
        checked(&record)
            .unwrap_err()
            .contains("another kind of vote")
    );
    record.veto = Some(hash("the proposal to veto"));
    assert_eq!(checked(&record), Ok(Support::Ballots));
    record.electorate.seats = 50;
    record.electorate.weight = 50;
    assert!(
        checked(&record)
            .unwrap_err()
            .contains("the veto didn't pass")
    );
}
