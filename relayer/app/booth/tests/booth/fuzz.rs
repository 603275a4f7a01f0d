//! No input causes a panic or changes a verified total.

use folkmoot_api::ballot_box::VoteStage;
use folkmoot_booth::{BallotPaper, CeremonyRecord, Memory, Record, key_step, share, verify};
use folkmoot_rules::SeatId;
use folkmoot_wire::from_json;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};
use serde_json::{Value, json};
use test_support::effort::cases;

use crate::counts::open_election;
use crate::keys::code;
use crate::samples::{ELECTION, STV, VOTE, load};

fn pointers(value: &Value, path: String, found: &mut Vec<String>) {
    for (key, field) in value.as_object().into_iter().flatten() {
        pointers(field, format!("{path}/{key}"), found);
    }
    for (index, item) in value.as_array().into_iter().flatten().enumerate() {
        pointers(item, format!("{path}/{index}"), found);
    }
    found.push(path);
}

/// Changes one value, and mostly keeps its type so that the result gets past the parser.
fn mutate(mut json: Value, (place, how): (Index, Index)) -> Vec<u8> {
    let mut paths = Vec::new();
    pointers(&json, String::new(), &mut paths);
    match json.pointer_mut(place.get::<String>(&paths)).unwrap() {
        Value::Number(number) => {
            *number = (*how.get(&[0, 1, 2, 9, 255, u32::MAX.into(), u64::MAX])).into()
        }
        Value::Bool(flag) => *flag = !*flag,
        Value::String(text) if text.is_ascii() && text.len() > 4 => {
            let at = how.index(text.len() - 4);
            text.replace_range(at..at + 4, ["", "0000", "00000000"][at % 3]);
        }
        Value::Array(items) if !items.is_empty() => {
            *items = items
                .iter()
                .cycle()
                .take(how.index(2 * items.len() + 1))
                .cloned()
                .collect()
        }
        other => *other = Value::Null,
    }
    json.to_string().into_bytes()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases(64, 256)))]

    #[test]
    fn arbitrary_bytes_are_refused(bytes in vec(any::<u8>(), 0..200)) {
        prop_assert!(Record::from_json(&bytes).is_err());
        prop_assert!(from_json::<BallotPaper>(&bytes).is_err());
        prop_assert!(from_json::<Memory>(&bytes).is_err());
    }

    #[test]
    fn a_changed_record_is_refused_or_keeps_its_totals(name in select(vec![VOTE, ELECTION, STV]), change: (Index, Index)) {
        let original = load(name);
        let json = mutate(json!(original), change);
        let record = Record::from_json(&json).ok();
        prop_assert_eq!(&record, &serde_json::from_slice::<Record>(&json).ok());
        if let Some(Ok(verified)) = record.as_ref().map(verify) {
            prop_assert_eq!(verified.totals, Some(original.vote.totals));
        }
    }

    #[test]
    fn a_changed_record_never_yields_the_share_of_another_sum(change: (Index, Index)) {
        let mut record = load(VOTE);
        let expected = std::mem::take(&mut record.vote.shares).remove(0).share;
        record.vote.stage = VoteStage::Counting;
        let changed = Record::from_json(&mutate(json!(record), change));
        if let Ok(prepared) = changed.and_then(|record| share(&record, &code(1), &Memory::default(), 0)) {
            prop_assert_eq!(json!(prepared.request), json!({"share": expected}));
        }
    }

    #[test]
    fn a_changed_ceremony_yields_the_same_step_or_another_fingerprint(taken in 1..3_usize, change: (Index, Index)) {
        let complete = load(VOTE).ceremony.unwrap();
        let mut ceremony = complete.clone();
        ceremony.view.steps.iter_mut().for_each(|steps| steps.truncate(taken));
        if let Ok(changed) = from_json::<CeremonyRecord>(&mutate(json!(ceremony), change))
            && let Ok(prepared) = key_step(&changed, SeatId(1), &code(1), &Memory::default())
            && Some(prepared.fingerprint) == complete.fingerprint()
        {
            let expected = &complete.view.steps[0][changed.view.steps[0].len()];
            prop_assert_eq!(&json!(prepared.request)["key_step"]["data"], &json!(expected));
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases(8, 32)))]

    #[test]
    fn the_booth_and_the_box_agree_on_the_winners(
        method in select(vec!["approval", "scottish_stv"]),
        outgoing in subsequence(vec![1, 2, 3], 0..=2).prop_shuffle(),
        ballots in vec(subsequence(vec![1, 2, 3, 4], 0..=4).prop_shuffle(), 5..=8),
    ) {
        let record = open_election(json!(method), &outgoing, &ballots);
        prop_assert_eq!(verify(&record).unwrap().election.unwrap().result, record.result.unwrap());
    }
}
