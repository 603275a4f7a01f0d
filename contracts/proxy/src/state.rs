//! Storage. Every list is bounded and everything else is found by key, so no step costs more as the history grows.

use cosmwasm_std::{Addr, DepsMut, Env, Event, HexBinary, Response, StdResult, Storage};
use cw_storage_plus::{Item, Map};
use folkmoot_api::msg::{LinkSide, ProposalId};
use folkmoot_rules::UpstreamBallot;
use serde::{Deserialize, Serialize};

use crate::error::ProxyError;
use crate::msg::{Conflict, Position, Received, Sent, Stage, Subject};
use crate::statement::{Declined, Profile, Proposed};
use crate::terms::{Party, Terms, opposite};

pub(crate) const CONFIG: Item<Config> = Item::new("config");
pub(crate) const STATE: Item<State> = Item::new("state");
pub(crate) const PARTNER_PROFILE: Item<Profile> = Item::new("partner_profile");
/// The latest profile that was sent, and when.
pub(crate) const OWN_PROFILE: Item<(Profile, u64)> = Item::new("own_profile");

pub(crate) const SENT: Map<u64, Sent> = Map::new("sent");
pub(crate) const SENT_NUMBERS: Map<&[u8], u64> = Map::new("sent_numbers");
/// The number of the latest statement about each subject.
pub(crate) const SUBJECTS: Map<(u8, u64), u64> = Map::new("subjects");
/// The mirror whose vote a statement carries.
pub(crate) const MIRRORS: Map<u64, ProposalId> = Map::new("mirrors");
/// The statements that have had their final reply, after which further replies count towards the quota.
pub(crate) const SETTLED: Map<u64, ()> = Map::new("settled");
/// The vote that was counted on a question, by the question's statement.
pub(crate) const FIRST_VOTES: Map<u64, UpstreamBallot> = Map::new("first_votes");
/// The last known state of a proposal on the other site, by the statement that proposed it.
pub(crate) const HANDLES: Map<u64, Proposed> = Map::new("handles");

pub(crate) const RECEIVED: Map<&[u8], Received> = Map::new("received");
pub(crate) const ACCEPTED: Map<u64, HexBinary> = Map::new("accepted");
pub(crate) const CONFLICTS: Map<u64, Conflict> = Map::new("conflicts");
/// The partner's questions, by local proposal number and [`round`].
pub(crate) const QUESTIONS: Map<(u64, u64), HexBinary> = Map::new("questions");
/// The reference in the joint books of each promise that the group accepted.
pub(crate) const PROMISES: Map<&[u8], String> = Map::new("promises");
/// The partner's promises that haven't been returned, by that reference.
pub(crate) const SHARES: Map<&str, HexBinary> = Map::new("shares");
/// This group's shares that its treasurer has recorded or confirmed, by their reference in the joint books.
pub(crate) const PAID: Map<&str, ()> = Map::new("paid");
/// The paid shares that the joint group has tried to return: the local reference, by the one in the joint books.
pub(crate) const HELD_RETURNS: Map<&str, String> = Map::new("held_returns");
/// The hashes of the partner's statements that others check, each with the question that it answers.
pub(crate) const EVIDENCE: Map<u64, (Option<u64>, HexBinary)> = Map::new("evidence");
/// The latest proposal, share or entry with each content, which a restored partner may send a second time.
pub(crate) const EFFECTS: Map<&[u8], HexBinary> = Map::new("effects");
/// The reviews that were reported as cleared, by local proposal number.
pub(crate) const CLEARED: Map<u64, ()> = Map::new("cleared");
pub(crate) const DECLINED: Map<u64, Declined> = Map::new("declined");

/// A proposal has only one notice, so notices share one round.
pub(crate) const NOTICE_ROUND: u64 = 0;

/// Orders the questions about one proposal.
pub(crate) fn round(version: u32, fallback: bool) -> u64 {
    (u64::from(version) << 1) | u64::from(fallback)
}

pub(crate) const fn subject_key(subject: Subject) -> (u8, u64) {
    match subject {
        Subject::Question(id) => (0, id.0),
        Subject::Vote(id) => (1, id.0),
        Subject::Declined(id) => (2, id.0),
    }
}

#[derive(Serialize, Deserialize)]
pub(crate) struct Config {
    pub link_id: HexBinary,
    pub terms: Terms,
    pub side: LinkSide,
}

impl Config {
    pub const fn own(&self) -> &Party {
        self.terms.party(self.side)
    }

    pub const fn partner(&self) -> &Party {
        self.terms.party(opposite(self.side))
    }
}

#[derive(Serialize, Deserialize, Clone, PartialEq)]
pub(crate) struct State {
    pub stage: Stage,
    pub linked_height: Option<u64>,
    pub position: Position,
    pub own_accounts: Vec<String>,
    pub partner_accounts: Vec<String>,
    /// The partner's replaced accounts, each set with the time of its replacement.
    pub retired: Vec<(Vec<String>, u64)>,
    /// As reported, without the cap.
    pub partner_members: u64,
    pub usage: Usage,
}

#[derive(Serialize, Deserialize, Clone, Default, PartialEq)]
pub(crate) struct Usage {
    /// In days since 1970.
    pub day: u64,
    pub requests_today: u32,
    pub bytes: u64,
    /// The questions that the group hasn't answered, by local number, each with its deadline.
    pub open: Vec<(ProposalId, u64)>,
}

/// One call of the contract, which loads the state once and saves it if it has changed.
pub(crate) struct Context<'a> {
    pub deps: DepsMut<'a>,
    pub env: Env,
    pub config: Config,
    pub state: State,
    pub response: Response,
    loaded: State,
}

impl<'a> Context<'a> {
    pub fn load(deps: DepsMut<'a>, env: Env) -> StdResult<Self> {
        let state = STATE.load(deps.storage)?;
        Ok(Self {
            config: CONFIG.load(deps.storage)?,
            loaded: state.clone(),
            state,
            deps,
            env,
            response: Response::new(),
        })
    }

    pub fn finish(self) -> StdResult<Response> {
        if self.state != self.loaded {
            STATE.save(self.deps.storage, &self.state)?;
        }
        Ok(self.response)
    }

    pub fn storage(&self) -> &dyn Storage {
        &*self.deps.storage
    }

    pub fn now(&self) -> u64 {
        self.env.block.time.seconds()
    }

    /// A contract controls the call depth, so it could make the group appear to refuse a statement.
    pub fn refuse_contract(&self, sender: &Addr) -> Result<(), ProxyError> {
        match self.deps.querier.query_wasm_contract_info(sender) {
            Ok(_) => Err(ProxyError::DeliveredByContract),
            Err(_) => Ok(()),
        }
    }

    pub fn emit(&mut self, event: Event) {
        self.response.events.push(event);
    }
}
