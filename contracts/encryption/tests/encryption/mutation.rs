//! Every parser refuses a changed message, or reads it as a different value, and never panics.

use std::sync::LazyLock;

use folkmoot_encryption::{JointKey, Marks, Question};
use proptest::prelude::*;
use proptest::sample::Index;

use crate::fixture::{PANEL, QUESTION_ID};

static SUM: LazyLock<Marks> = LazyLock::new(|| PANEL.sum(1, &["x.", ".x"]));
static SHARES: LazyLock<Vec<(u8, Vec<u8>)>> = LazyLock::new(|| PANEL.shares(&SUM, &[0, 1, 2]));
/// Ballots with no limit, a limit of one ring, and a limit of two rings.
static BALLOTS: LazyLock<[(Question, Vec<u8>); 3]> = LazyLock::new(|| {
    [(2, 2), (2, 1), (12, 11)].map(|(marks, max_marks)| {
        let question = PANEL.question(marks, max_marks);
        let ballot = question.encrypt(7, 1, &vec![false; marks.into()], [3; 32]);
        (question, ballot.unwrap())
    })
});

#[derive(Clone, Debug)]
enum Mutation {
    Flip(Index, u8),
    FillWord(Index, u8),
    Truncate(Index),
    Append(Vec<u8>),
}

impl Mutation {
    fn apply(&self, bytes: &[u8]) -> Vec<u8> {
        let (mut bytes, len) = (bytes.to_vec(), bytes.len());
        match self {
            Self::Flip(at, bit) => bytes[at.index(len)] ^= 1 << bit,
            Self::FillWord(at, byte) => bytes[at.index(len / 32) * 32..][..32].fill(*byte),
            Self::Truncate(at) => bytes.truncate(at.index(len)),
            Self::Append(extra) => bytes.extend(extra),
        }
        bytes
    }
}

fn mutation() -> impl Strategy<Value = Mutation> {
    let filler = prop::sample::select(vec![0, 0xff]);
    prop_oneof![
        4 => (any::<Index>(), 0..8_u8).prop_map(|(at, bit)| Mutation::Flip(at, bit)),
        2 => (any::<Index>(), filler).prop_map(|(at, byte)| Mutation::FillWord(at, byte)),
        1 => any::<Index>().prop_map(Mutation::Truncate),
        1 => prop::collection::vec(any::<u8>(), 1..100).prop_map(Mutation::Append),
    ]
}

proptest! {
    #[test]
    fn changed_ballots_are_refused(change in mutation(), shape: Index) {
        let (question, ballot) = shape.get(&*BALLOTS);
        prop_assert!(question.verify(7, 1, &change.apply(ballot)).is_err());
    }

    #[test]
    fn changed_public_keys_are_refused(change in mutation()) {
        let question = Question::new(QUESTION_ID, &change.apply(&PANEL.key.public_key()), 2, 2);
        prop_assert!(question.and_then(|question| question.verify(7, 1, &BALLOTS[0].1)).is_err());
    }

    #[test]
    fn marks_have_one_encoding(change in mutation()) {
        let bytes = change.apply(&SUM.to_bytes());
        if let Ok(marks) = Marks::from_bytes(&bytes) {
            prop_assert_ne!(&marks, &*SUM);
            prop_assert_eq!(marks.to_bytes(), bytes);
        }
    }

    #[test]
    fn changed_commitments_are_refused(change in mutation()) {
        let mut shown = PANEL.commitments.clone();
        shown[0] = change.apply(&shown[0]);
        prop_assert!(PANEL.ceremony.check_dealing(0, &shown[0], &PANEL.dealings[0]).is_err());
        prop_assert_ne!(PANEL.teller(1).dealing(&shown), Ok(PANEL.dealings[1].clone()));
    }

    #[test]
    fn changed_dealings_are_refused_in_public_or_by_the_recipient(change in mutation()) {
        let mut shown = PANEL.dealings.clone();
        shown[0] = change.apply(&shown[0]);
        if PANEL.ceremony.check_dealing(0, &PANEL.commitments[0], &shown[0]).is_ok() {
            let at = shown[0].iter().zip(&PANEL.dealings[0]).position(|(new, old)| new != old);
            let offset_in_parts = at.unwrap().checked_sub(256).unwrap();
            let recipient = PANEL.teller((offset_in_parts / 80) as u8);
            prop_assert!(recipient.confirmation(&shown).is_err());
        }
    }

    #[test]
    fn changed_confirmations_are_refused(change in mutation()) {
        let confirmation = change.apply(&PANEL.confirmations[0]);
        prop_assert!(PANEL.ceremony.check_confirmation(&PANEL.key, 0, &confirmation).is_err());
    }

    #[test]
    fn changed_joint_keys_are_refused(change in mutation()) {
        let key = JointKey::from_bytes(&change.apply(&PANEL.key.to_bytes()));
        prop_assert!(key.and_then(|key| key.check_share(0, &SUM, &SHARES[0].1)).is_err());
    }

    #[test]
    fn changed_shares_are_refused(change in mutation()) {
        let mut shares = SHARES.clone();
        shares[0].1 = change.apply(&shares[0].1);
        prop_assert!(PANEL.key.check_share(0, &SUM, &shares[0].1).is_err());
        if let Ok(totals) = PANEL.key.find_totals(&SUM, &shares, 2) {
            prop_assert_eq!(totals, [1, 1]);
        }
    }
}
