//! Bylaws: the formalities that the law or a cooperative's own constitution adds to its charter.

use folkmoot_rules::{ProposalId, Ratio, SeatId, Seconds};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::action::ActionKind;

/// The rules for notice, secret ballots, elections, proxies and recusal. A group without bylaws has none of these.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Bylaws {
    /// The address of the ballot box, which counts elections and secret ballots. It must have no admin.
    pub ballot_box: String,
    /// The seconds between a proposal and the start of its vote. Candidates stand during this time.
    pub notice: Seconds,
    /// The kinds of decision that need notice. Elections always do.
    pub notice_for: Vec<ActionKind>,
    /// The seconds that tellers have to count a secret ballot.
    pub counting: Seconds,
    /// The kinds of decision that are always secret, apart from elections.
    pub secret_for: Vec<ActionKind>,
    /// Whether elections are always secret. That rules out `scottish_stv`.
    pub secret_elections: bool,
    /// Whether members decide the group's vote in a joint group by secret ballot.
    pub secret_upstream: bool,
    /// The share of the voters that can demand a secret ballot during the notice period, if there are at least 9.
    /// Default: nobody can.
    #[serde(default)]
    pub secret_on_demand: Option<Ratio>,
    /// The share of all ballots, blank ones included, that must mark or rank a candidate for the candidate to win.
    pub min_support: Ratio,
    /// The most members that one delegate can vote for, up to 50.
    pub max_proxies: u32,
    /// Whether members have no vote on their own removal, on a change to their seat, or on their release from a role.
    pub recusal: bool,
}

/// The members who share the key to secret ballots.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Tellers {
    /// 3 to 9 different members. A teller's index in the key ceremony is their position here.
    pub seats: Vec<SeatId>,
    /// How many it takes to count: more than half, but not all.
    pub threshold: u8,
}

/// A group's bylaws and tellers.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[derive(Default)]
pub struct BylawsView {
    /// Null if the group has adopted none.
    pub bylaws: Option<Bylaws>,
    /// Null if the group has appointed none.
    pub tellers: Option<Tellers>,
    /// The proposal that appointed the tellers, which identifies their key ceremony. 0 without tellers.
    pub appointed_by: ProposalId,
    /// Whether the tellers have completed the key ceremony.
    pub key_ready: bool,
}

/// An election to one or more places in a role.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Election {
    /// The name of a role in the charter.
    pub role: String,
    /// At least 1, and at most the role's places less the holders who aren't outgoing.
    pub places: u32,
    /// How members vote, and how the votes are counted.
    pub method: Method,
    /// The holders whose places are up for election. They may stand again. Winners replace rejected holders first,
    /// then co-opted ones, then overdue ones, and otherwise those listed last.
    /// Replacing a holder before the last fifth of their term takes as many votes as releasing them.
    #[serde(default)]
    pub outgoing: Vec<SeatId>,
}

/// What an election changed. It can differ from the count, for example if a winner has left.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, Default, PartialEq, Eq,
)]
#[non_exhaustive]
pub struct Seating {
    /// The winners who began a term.
    pub seated: Vec<SeatId>,
    /// The outgoing holders whom they replaced.
    pub released: Vec<SeatId>,
    /// The outgoing holders who keep the rest of their term.
    pub staying: Vec<SeatId>,
}

/// A voting method for elections.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Method {
    /// Voters mark any number of candidates, and those with the most marks win.
    Approval,
    /// Like `approval`, with at most this many marks. Fewer marks than places protect minorities.
    UpTo(u32),
    /// Voters rank candidates, and the Scottish rules for the single transferable vote apply. It can't be secret.
    ScottishStv,
}

/// What the bylaws require of one proposal. They are applied when it opens. Deployed ballot boxes read this type, so it
/// can never gain a field.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[derive(Default)]
pub struct Formalities {
    /// When the notice period ends and voting starts, in Unix seconds.
    pub opens_at: u64,
    /// When voting ends, in Unix seconds. A secret ballot is counted between then and the proposal's deadline.
    pub closes_at: u64,
    /// The most members that one delegate can vote for.
    pub max_proxies: u32,
    /// The member who has no vote, because the proposal is about them.
    pub recused: Option<SeatId>,
    /// Whether ballots are secret. A demand can change this until voting starts.
    pub secret: bool,
    /// The ballot box's address. Empty if the proposal can't need one.
    pub ballot_box: String,
    /// The proposal that appointed the tellers. Null if the vote can't be secret.
    pub tellers: Option<ProposalId>,
    /// The counting period that a successful demand adds to the deadline, in seconds.
    pub counting: Seconds,
    /// The share of the voters that can demand a secret ballot. Null if they can't.
    pub secret_on_demand: Option<Ratio>,
    /// Set if the proposal is an election.
    pub election: Option<Election>,
    /// In an election, the share of the ballots that a winner needs. For an amendment to a motion, the share of the
    /// voters that must take part, unless the quorum is higher.
    pub min_support: Option<Ratio>,
    /// The election whose tied candidates this one decides between.
    pub runoff_of: Option<ProposalId>,
}

impl Formalities {
    /// Whether ballots go to the ballot box. The group then rejects `vote` and `cast_ballots`.
    #[must_use]
    pub const fn uses_box(&self) -> bool {
        self.secret || self.election.is_some()
    }
}
