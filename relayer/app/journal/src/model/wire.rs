//! The serialized form of a proposal, which is stored and crosses between sites.

use folkmoot_api::msg::{
    AskView, BallotView, ContentView, ObjectionView, ProposalView, Receipt, VersionView,
};
use folkmoot_api::special_rules::AppliedRule;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::bylaws::FormalVote;
use super::seats::SeatSet;
use super::state::Proposal;

#[derive(Serialize, Deserialize)]
struct ProposalRow {
    view: ProposalView,
    content: ContentView,
    versions: Vec<VersionView>,
    electorate: ElectorateRow,
    ballots: Vec<BallotView>,
    objections: Vec<ObjectionView>,
    asks: Vec<AskView>,
    receipt: Option<Receipt>,
}

/// It is a plain list unless the proposal has bylaws or special rules.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum ElectorateRow {
    Plain(SeatSet),
    Full {
        ranges: SeatSet,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        vote: Option<Box<FormalVote>>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        rule: Option<Box<AppliedRule>>,
    },
}

impl Serialize for Proposal {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let proposal = self.clone();
        let electorate = match (proposal.vote, proposal.rule) {
            (None, None) => ElectorateRow::Plain(proposal.electorate),
            (vote, rule) => ElectorateRow::Full {
                ranges: proposal.electorate,
                vote,
                rule,
            },
        };
        let row = ProposalRow {
            view: proposal.view,
            content: proposal.content,
            versions: proposal.versions,
            electorate,
            ballots: proposal.ballots,
            objections: proposal.objections,
            asks: proposal.asks,
            receipt: proposal.receipt,
        };
        row.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Proposal {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let row = ProposalRow::deserialize(deserializer)?;
        let (electorate, vote, rule) = match row.electorate {
            ElectorateRow::Plain(ranges) => (ranges, None, None),
            ElectorateRow::Full { ranges, vote, rule } => (ranges, vote, rule),
        };
        Ok(Self {
            view: row.view,
            content: row.content,
            versions: row.versions,
            electorate,
            vote,
            rule,
            ballots: row.ballots,
            objections: row.objections,
            asks: row.asks,
            receipt: row.receipt,
        })
    }
}
