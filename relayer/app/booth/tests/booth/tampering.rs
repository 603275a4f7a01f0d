//! Each change to a record is refused for its own reason.

use folkmoot_booth::{Record, verify};
use serde_json::{Value, json};

use crate::samples::{ELECTION, STV, VOTE, load};

/// Each case is a JSON pointer, its new value, and part of the error. A value that is itself a pointer is copied from there.
fn assert_refused(sample: &str, cases: &[(&str, Value, &str)]) {
    for (path, value, reason) in cases {
        let mut record = json!(load(sample));
        let value = value
            .as_str()
            .and_then(|from| record.pointer(from))
            .unwrap_or(value)
            .clone();
        *record.pointer_mut(path).expect(path) = value;
        let verdict =
            Record::from_json(record.to_string().as_bytes()).and_then(|record| verify(&record));
        let error = verdict.expect_err(path).to_string();
        assert!(error.contains(reason), "{path}: {error}");
    }
}

#[test]
fn altered_ballots_are_refused() {
    let signature = &json!(load(VOTE))["ballots"][0]["evidence"]["signatures"][0];
    assert_refused(
        VOTE,
        &[
            ("/ballots/1", json!("/ballots/0"), "each seat once"),
            (
                "/ballots/1/content",
                json!("/ballots/0/content"),
                "proof of the mark",
            ),
            (
                "/ballots/1/content/secret",
                json!("AAAA"),
                "128 bytes, but have 3",
            ),
            ("/ballots/5/seat", json!(7), "proof of the mark"),
            ("/ballots/6/seat", json!(9), "not in the electorate"),
            ("/ballots/4/revision", json!(1), "proof of the mark"),
            ("/ballots/6/cast_by", json!(8), "did not sign"),
            ("/ballots/0/evidence", Value::Null, "lacks"),
            ("/ballots/0/evidence/signatures", json!([]), "but has 0"),
            (
                "/ballots/0/evidence/signatures",
                json!([signature, signature]),
                "twice",
            ),
            ("/ballots/0/evidence/number", json!("7"), "did not sign"),
            ("/ballots/1/evidence/number", json!("7"), "did not sign"),
            ("/ballots/2/evidence/number", json!("7"), "did not sign"),
            ("/ballots/3/evidence/number", json!("7"), "did not sign"),
        ],
    );
}

#[test]
fn altered_settings_and_ceremonies_are_refused() {
    assert_refused(
        VOTE,
        &[
            ("/version", json!(2), "version 2"),
            ("/title", json!("Sell the oven"), "did not sign"),
            ("/proposal", json!(3), "another proposal"),
            ("/electorate", json!([]), "voters as 8"),
            (
                "/vote/formalities/recused",
                json!(2),
                "not in the electorate",
            ),
            ("/vote/formalities/closes_at", json!(1), "closing time"),
            ("/ceremony", Value::Null, "missing"),
            (
                "/ceremony/view/tellers/threshold",
                json!(1),
                "more than half",
            ),
            (
                "/ceremony/view/steps/0/2",
                json!("/ceremony/view/steps/1/2"),
                "confirmation",
            ),
        ],
    );
}

#[test]
fn wrong_shares_totals_and_winners_are_refused() {
    assert_refused(
        ELECTION,
        &[
            ("/vote/turnout", json!(9), "turnout as 9"),
            ("/vote/shares/0/teller", json!(1), "share of the teller"),
            (
                "/vote/shares/1",
                json!("/vote/shares/0"),
                "each teller once",
            ),
            ("/vote/shares", json!([]), "recount gives []"),
            ("/vote/stage", json!("not_counted"), "enough shares"),
            ("/vote/totals/0", json!(3), "recount gives [2,5,2,1]"),
            ("/vote/candidates/0/seat", json!(1), "other candidates"),
            ("/result/elected/0", json!(7), "the result"),
        ],
    );
    assert_refused(
        STV,
        &[
            ("/ballots/0/content/open", json!([2, 2]), "marked twice"),
            ("/ballots/0/content/open", json!([8]), "not a candidate"),
            ("/ballots/0/content/open", json!([3]), "the totals"),
            (
                "/vote/formalities/election/method",
                json!({"up_to": 1}),
                "limit is 1",
            ),
            ("/result/elected/1", json!(3), "the result"),
        ],
    );
}

#[test]
fn a_false_claim_of_too_few_ballots_is_refused() {
    let mut record = load(VOTE);
    record.vote.stage = folkmoot_api::ballot_box::VoteStage::TooFewBallots;
    record.vote.shares.clear();
    record.vote.totals.clear();
    let error = verify(&record).unwrap_err().to_string();
    assert!(error.contains("reported as having too few"), "{error}");
}
