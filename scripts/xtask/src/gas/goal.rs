//! The gas goal for each operation, and its cost in cw3 and DAO DAO for comparison.

use super::operation::{Batching, Operation, Question, Size, Step};
use crate::key::SignatureFormat;

/// Gas with the code unpinned, then pinned.
type Pair = [u64; 2];

/// Gas for a text of 0, 10 and 25 kB.
type ByText = [Pair; 3];

/// The percentage by which a vote's cost may vary with text size, group size and the number of earlier votes.
pub const VOTE_TOLERANCE_PERCENT: u64 = 2;

impl Operation {
    /// The most gas that this operation should use.
    pub fn goal(self, pinned: bool) -> Option<u64> {
        let unpinned_only = |goal| (!pinned).then_some(goal);
        match self {
            Self::Vote(..) => Some(if pinned { 82_000 } else { 133_500 }),
            Self::Ballot(50) => unpinned_only(15_800),
            Self::SignedBallot(SignatureFormat::Eip712, 50) => unpinned_only(15_800),
            Self::SignedBallot(SignatureFormat::Adr036, 50) => unpinned_only(18_000),
            Self::SignedBallot(SignatureFormat::Passkey, 50) => unpinned_only(25_000),
            // Opening the same proposal by transaction was measured at 136,350.
            Self::Order(_, 20) => unpinned_only(136_350 - 60_000),
            Self::Propose(Size { text: 0, .. }) => unpinned_only(160_000),
            Self::ProposeCarried(Size { text: 25, .. }) => unpinned_only(450_000),
            Self::Execute(_) | Self::Joint(Step::Execute) => unpinned_only(158_260),
            Self::SecretBallot(Question::YesNo, 10) => unpinned_only(110_000),
            Self::SecretBallot(Question::ThreeOfTen, 10) => unpinned_only(300_000),
            Self::Instantiate(50) => unpinned_only(1_000_000),
            Self::Decision(Batching::Votes) => unpinned_only(1_400_000),
            Self::Decision(Batching::Ballots) => unpinned_only(700_000),
            _ => None,
        }
    }

    /// The cost in cw3-flex-multisig 2.0 with cw4-group 2.0.
    pub fn cw3(self, pinned: bool) -> Option<u64> {
        self.compared(pinned, &CW3)
    }

    /// The cost in DAO DAO 2.6.
    pub fn dao_dao(self, pinned: bool) -> Option<u64> {
        self.compared(pinned, &DAO_DAO)
    }

    fn compared(self, pinned: bool, other: &Other) -> Option<u64> {
        let pair = match self {
            Self::Instantiate(3) => return (!pinned).then_some(other.instantiate[0]),
            Self::Instantiate(50) => return (!pinned).then_some(other.instantiate[1]),
            Self::Propose(size) | Self::ProposeCarried(size) => by_text(&other.propose, size)?,
            Self::Vote(_, size) => by_text(&other.vote, size)?,
            Self::Execute(size) => by_text(&other.execute, size)?,
            Self::Decision(Batching::StepByStep | Batching::Votes) => other.decision,
            Self::Decision(Batching::Ballots) => other.fewest,
            _ => return None,
        };
        Some(pair[usize::from(pinned)])
    }
}

/// Another system's costs, measured in groups of 3. Group size changes them by less than 100 gas.
struct Other {
    instantiate: [u64; 2],
    propose: ByText,
    vote: ByText,
    execute: ByText,
    /// A whole joint decision, with votes sent by transaction.
    decision: Pair,
    /// The same decision in as few transactions as possible.
    fewest: Pair,
}

const CW3: Other = Other {
    instantiate: [399_199, 1_122_883],
    propose: [
        [149_148, 91_179],
        [551_943, 494_005],
        [1_156_144, 1_098_210],
    ],
    vote: [[209_804, 93_838], [542_567, 426_613], [1_041_685, 925_731]],
    execute: [[158_260, 100_327], [491_025, 433_103], [990_143, 932_221]],
    decision: [1_928_199, 1_058_220],
    fewest: [945_082, 597_082],
};

const DAO_DAO: Other = Other {
    instantiate: [711_800, 1_675_193],
    propose: [
        [356_346, 124_381],
        [760_929, 528_964],
        [1_367_785, 1_135_820],
    ],
    vote: [[345_947, 113_960], [678_712, 446_725], [1_177_830, 945_843]],
    execute: [[232_123, 116_136], [564_892, 448_905], [1_064_010, 948_024]],
    decision: [4_931_982, 1_799_983],
    fewest: [1_915_115, 987_115],
};

fn by_text(figures: &ByText, size: Size) -> Option<Pair> {
    let place = super::operation::TEXTS
        .iter()
        .position(|text| *text == size.text)?;
    figures.get(place).copied()
}
