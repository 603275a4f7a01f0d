//! A finished ceremony that the tests share.

use std::sync::LazyLock;

use folkmoot_encryption::{Ceremony, JointKey, Marks, Question, Teller, TellerCode};

pub const CEREMONY_ID: [u8; 32] = [1; 32];
pub const QUESTION_ID: [u8; 32] = [2; 32];

/// Five tellers with a threshold of three.
pub static PANEL: LazyLock<Panel> = LazyLock::new(|| Panel::new(CEREMONY_ID, 5, 3));

pub struct Panel {
    pub ceremony: Ceremony,
    pub commitments: Vec<Vec<u8>>,
    pub dealings: Vec<Vec<u8>>,
    pub confirmations: Vec<Vec<u8>>,
    pub key: JointKey,
}

impl Panel {
    /// Runs all three steps with their public checks.
    pub fn new(id: [u8; 32], tellers: u8, threshold: u8) -> Self {
        let ceremony = Ceremony::new(id, tellers, threshold).unwrap();
        let all = || (0..tellers).map(|index| teller(&ceremony, index));
        let commitments: Vec<_> = all().map(|teller| teller.commitment()).collect();
        let dealings: Vec<_> = all()
            .map(|teller| teller.dealing(&commitments).unwrap())
            .collect();
        let confirmations: Vec<_> = all()
            .map(|teller| teller.confirmation(&dealings).unwrap())
            .collect();
        let key = ceremony.joint_key(&dealings).unwrap();
        for (at, index) in (0..tellers).enumerate() {
            ceremony.check_commitment(&commitments[at]).unwrap();
            ceremony
                .check_dealing(index, &commitments[at], &dealings[at])
                .unwrap();
            ceremony
                .check_confirmation(&key, index, &confirmations[at])
                .unwrap();
        }
        Self {
            ceremony,
            commitments,
            dealings,
            confirmations,
            key,
        }
    }

    pub fn teller(&self, index: u8) -> Teller {
        teller(&self.ceremony, index)
    }

    pub fn question(&self, marks: u8, max_marks: u8) -> Question {
        Question::new(QUESTION_ID, &self.key.public_key(), marks, max_marks).unwrap()
    }

    /// Casts and adds up ballots such as `"x.x"`.
    pub fn sum(&self, max_marks: u8, choices: &[&str]) -> Marks {
        let marks = choices[0].len() as u8;
        let question = self.question(marks, max_marks);
        let mut sum = Marks::zero(marks);
        for (seat, text) in (0..).zip(choices) {
            let ballot = question.encrypt(seat, 1, &choice(text), [3; 32]).unwrap();
            sum += &question.verify(seat, 1, &ballot).unwrap();
        }
        sum
    }

    pub fn shares(&self, sum: &Marks, tellers: &[u8]) -> Vec<(u8, Vec<u8>)> {
        let share = |&index| {
            let share = self.teller(index).share(&self.dealings, sum).unwrap();
            self.key.check_share(index, sum, &share).unwrap();
            (index, share)
        };
        tellers.iter().map(share).collect()
    }
}

pub fn code(index: u8) -> TellerCode {
    TellerCode::from_entropy([index + 1; 16])
}

pub fn choice(text: &str) -> Vec<bool> {
    text.chars().map(|mark| mark == 'x').collect()
}

/// Starts from the printed code at every step, as a real teller does.
fn teller(ceremony: &Ceremony, index: u8) -> Teller {
    Teller::new(&code(index).printed().parse().unwrap(), ceremony, index).unwrap()
}
