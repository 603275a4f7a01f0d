//! The features that older group contracts lack. Only a group's members can upgrade its contract on a real chain.

use super::version::contract_numbers;

/// Something that the group contract hasn't always done.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Feature {
    /// The query `batch`.
    BatchedQueries,
    /// The actions `change_rules` and `change_bylaws`.
    NamedChanges,
    /// One decision joins a venture, pays a share and names a representative.
    JoiningWithShare,
    /// A committee is funded from a round, and its budget ends with that round.
    RoundBudgets,
    /// The members cancel a motion that waits for its meeting.
    RescindingMotions,
    /// One name stands for all of the group's own procedures in a delegation.
    DelegatingAllVotes,
    /// Documents of reserved kinds, such as a limit for paying shared costs, have an effect.
    ReservedDocuments,
    /// A request for shares keeps the earlier requests that are still open.
    AddingShareRequests,
    /// Two changes to different special rules don't conflict.
    MergingSpecialRules,
    /// A proposal carries its proposer's vote.
    ProposersVote,
    /// Special rules can have the topic `handover`, and can give an office a quorum below half.
    Handovers,
    /// A new group waits for the groups among its voters, without being asked to.
    WaitingForGroups,
    /// The last fifth of a term is measured on the holder's own term, if that is shorter than the role's.
    HoldersOwnTerms,
    /// The message `hand_over` and the actions `appoint_invited` and `withdraw_objection`.
    DelegateSuccession,
}

impl Feature {
    /// Returns the first version of the contract that has it.
    const fn introduced(self) -> [u64; 3] {
        match self {
            Self::NamedChanges | Self::JoiningWithShare => [0, 4, 1],
            Self::RoundBudgets
            | Self::RescindingMotions
            | Self::DelegatingAllVotes
            | Self::ReservedDocuments => [0, 4, 2],
            Self::AddingShareRequests | Self::MergingSpecialRules => [0, 4, 3],
            Self::ProposersVote | Self::Handovers => [0, 4, 4],
            Self::WaitingForGroups
            | Self::HoldersOwnTerms
            | Self::BatchedQueries
            | Self::DelegateSuccession => [0, 5, 0],
        }
    }

    /// `contract` is from the answer to the `group` query, such as `folkmoot-group 0.4.2`. One that can't be parsed
    /// counts as current.
    pub fn is_in(self, contract: &str) -> bool {
        contract_numbers(contract).is_none_or(|version| version >= self.introduced())
    }
}
