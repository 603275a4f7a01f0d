//! Encrypting and verifying ballots.

use std::collections::HashSet;

use folkmoot_encryption::{Error, MARK_LEN, Marks, Question};

use crate::fixture::{PANEL, Panel, QUESTION_ID, choice};

fn ballot(question: &Question, text: &str) -> Vec<u8> {
    question.encrypt(7, 1, &choice(text), [3; 32]).unwrap()
}

#[test]
fn ballots_have_a_fixed_length_and_begin_with_their_marks() {
    for (marks, max_marks) in [(1, 1), (2, 1), (3, 3), (10, 3), (20, 14), (255, 254)] {
        let question = PANEL.question(marks, max_marks);
        for count in [0, max_marks] {
            let choice: Vec<_> = (0..marks).map(|mark| mark < count).collect();
            let ballot = question.encrypt(7, 1, &choice, [3; 32]).unwrap();
            assert_eq!(ballot.len(), question.ballot_len());
            let verified = question.verify(7, 1, &ballot).unwrap();
            let start = &ballot[..choice.len() * MARK_LEN];
            assert_eq!(verified.to_bytes(), start);
            assert_eq!(Marks::from_bytes(start), Ok(verified));
        }
    }
}

#[test]
fn copied_and_replayed_ballots_are_refused() {
    let question = PANEL.question(2, 1);
    let ballot = ballot(&question, "x.");
    let refused = Err(Error::MarkProof { mark: 0 });
    assert_eq!(question.verify(8, 1, &ballot), refused);
    assert_eq!(question.verify(7, 2, &ballot), refused);
    let other_id = Question::new([9; 32], &PANEL.key.public_key(), 2, 1).unwrap();
    assert_eq!(other_id.verify(7, 1, &ballot), refused);
    let other_key = Panel::new([9; 32], 1, 1).question(2, 1);
    assert_eq!(other_key.verify(7, 1, &ballot), refused);
}

#[test]
fn a_mark_and_its_proof_cannot_move_to_another_ballot() {
    let question = PANEL.question(2, 2);
    let (mut first, second) = (ballot(&question, "x."), ballot(&question, ".x"));
    for range in [64..128, 224..320] {
        first[range.clone()].copy_from_slice(&second[range]);
    }
    assert_eq!(
        question.verify(7, 1, &first),
        Err(Error::MarkProof { mark: 0 })
    );
}

#[test]
fn a_reused_seed_repeats_no_randomness() {
    let question = PANEL.question(2, 1);
    assert_eq!(ballot(&question, "x."), ballot(&question, "x."));
    let mut seen = HashSet::new();
    for (seat, revision, text, seed) in [
        (7, 1, "x.", 3),
        (8, 1, "x.", 3),
        (7, 2, "x.", 3),
        (7, 1, ".x", 3),
        (7, 1, "x.", 4),
    ] {
        let ballot = question.encrypt(seat, revision, &choice(text), [seed; 32]);
        for word in ballot.unwrap().chunks(32) {
            assert!(seen.insert(word.to_vec()));
        }
    }
}

#[test]
fn invalid_choices_are_not_encrypted() {
    let question = PANEL.question(3, 1);
    let error = |text| {
        question
            .encrypt(7, 1, &choice(text), [3; 32])
            .unwrap_err()
            .to_string()
    };
    assert_eq!(
        error("xx."),
        "the ballot has 2 marks set, but the limit is 1"
    );
    assert_eq!(error("x."), "expected 3 marks, but got 2");
}

#[test]
fn invalid_questions_are_refused() {
    for (marks, max_marks) in [(0, 0), (0, 1), (2, 0), (2, 3)] {
        let question = Question::new(QUESTION_ID, &PANEL.key.public_key(), marks, max_marks);
        assert_eq!(question.unwrap_err(), Error::MarkLimit { marks, max_marks });
    }
    for key in [&[0; 32][..], &[0xff; 32], &[0; 31], &[]] {
        assert!(Question::new(QUESTION_ID, key, 2, 1).is_err());
    }
}

#[test]
fn a_ballot_without_its_limit_proofs_is_refused() {
    let question = PANEL.question(2, 1);
    let error = question.verify(7, 1, &ballot(&question, "x.")[..320]);
    assert_eq!(
        error.unwrap_err().to_string(),
        "the ballot must be 672 bytes long, but has 320"
    );
}

#[test]
fn every_point_and_scalar_must_be_canonical() {
    let question = PANEL.question(2, 1);
    let valid = ballot(&question, "x.");
    for last_byte in (31..valid.len()).step_by(32) {
        let mut ballot = valid.clone();
        ballot[last_byte] |= 0x80;
        assert_eq!(
            question.verify(7, 1, &ballot),
            Err(Error::Malformed { what: "ballot" })
        );
    }
}

#[test]
fn marks_are_bounded_and_unequal_lengths_are_padded() {
    for actual in [63, 65, 256 * MARK_LEN] {
        assert_eq!(
            Marks::from_bytes(&vec![0; actual]),
            Err(Error::MarksLength { actual })
        );
    }
    let marks = PANEL.sum(1, &["x."]);
    let mut sum = Marks::zero(1);
    sum += &marks;
    assert_eq!(sum, marks);
    sum -= &marks;
    assert_eq!(sum.to_bytes(), [0; 2 * MARK_LEN]);
}
