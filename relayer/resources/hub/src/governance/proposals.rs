//! Presents on-chain proposals and their votes in the format of the commons API.

use std::ops::Bound::{Excluded, Unbounded};
use std::sync::Arc;
use std::time::Duration;

use folkmoot_api::charter::Delegating;
use folkmoot_api::msg::{BallotView, Cast, ContentView, Origin, ProposalView, TextView};
use folkmoot_commons::wire::{GovernanceRules, Results, Vote};
use folkmoot_commons::{Caller, GovernanceModel, Member, Motion, Permission, Refusal, Rule};
use folkmoot_detail::detail;
use folkmoot_journal::{Group, GroupCache, Model, Proposal};
use folkmoot_rules::{ProposalId, Ratio, SeatId, Silence};
use serde_json::json;
use uuid::Uuid;

use super::content::{adopted_motion, cited};
use super::proposal_index::ProposalIndex;
use super::settlement::SettledCost;
use crate::chain::{ChainReader, GroupAccounts, Tenure};
use crate::event_store::EventStore;
use crate::relayer::Relayer;
use crate::time::utc;

/// The bits of an id that hold the proposal's number. The others are a hash of its group.
const NUMBER_MASK: u128 = (1 << 48) - 1;
/// The most proposals of one group that are listed for an aggregate. Any member can open more.
const MAX_LISTED: usize = 50;
/// How long a request waits for the journal to read a new proposal.
const JOURNAL_TIMEOUT: Duration = Duration::from_secs(10);

/// Returns the UUID by which the commons API identifies a group's proposal.
pub fn proposal_id(group: &str, proposal: u64) -> Uuid {
    Uuid::from_u128(
        Uuid::new_v5(&Uuid::NAMESPACE_URL, group.as_bytes()).as_u128() & !NUMBER_MASK
            | u128::from(proposal) & NUMBER_MASK,
    )
}

pub(crate) struct Proposals {
    chain: Arc<ChainReader>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
    indexes: Arc<GroupCache<ProposalIndex>>,
    relayer: Arc<dyn Relayer>,
}

impl Proposals {
    pub(super) fn new(
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
        indexes: &Arc<GroupCache<ProposalIndex>>,
        relayer: &Arc<dyn Relayer>,
    ) -> Self {
        Self {
            chain: Arc::clone(chain),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
            indexes: Arc::clone(indexes),
            relayer: Arc::clone(relayer),
        }
    }

    /// Returns a proposal's status, rule and votes.
    pub fn results(&self, caller: &Caller, id: Uuid) -> Result<Results, Refusal> {
        caller.needs(Permission::Read)?;
        let (model, number) = (self.chain.model(), (id.as_u128() & NUMBER_MASK) as u64);
        let group = model
            .groups
            .values()
            .find(|group| proposal_id(group.address(), number) == id);
        let found = group.and_then(|group| {
            let proposal = group.proposal(ProposalId(number))?;
            (self.may_read(caller, group.address()) || self.concerns(caller, proposal))
                .then(|| self.results_for(caller, group, proposal))
        });
        found.ok_or_else(|| Rule::Unknown.because(detail!("no-proposal", id)))
    }

    pub(crate) fn may_read(&self, caller: &Caller, group: &str) -> bool {
        self.relayer.may_read(&caller.wallet, group)
    }

    /// Whether a proposal is about a record that the caller may read.
    fn concerns(&self, caller: &Caller, proposal: &Proposal) -> bool {
        let costs = SettledCost::all_in(&proposal.content).into_iter();
        let about = cited(&proposal.content).map(|(id, _)| id);
        let mut records = costs.map(|cost| cost.id).chain(about);
        records.any(|id| self.store.aggregate(caller, id).is_ok())
    }

    /// Of a group that the caller may not read, they get the outcome without its texts and ballots.
    fn results_for(&self, caller: &Caller, group: &Group, proposal: &Proposal) -> Results {
        let results = self.results_of(group, proposal);
        if self.may_read(caller, group.address()) {
            return results;
        }
        Results {
            title: String::new(),
            description: None,
            initiator_id: None,
            votes: Vec::new(),
            ..results
        }
    }

    /// Like [`Self::results`], but waits for the journal if only the chain has the proposal yet.
    pub(crate) async fn current_results(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Results, Refusal> {
        let unknown = match self.results(caller, id) {
            Err(refusal) if refusal.rule == Rule::Unknown => refusal,
            other => return other,
        };
        let number = ProposalId((id.as_u128() & NUMBER_MASK) as u64);
        let model = self.chain.model();
        let Some(group) = model
            .groups
            .keys()
            .find(|group| proposal_id(group, number.0) == id && self.may_read(caller, group))
        else {
            return Err(unknown);
        };
        let contract = self.chain.contract(group);
        if ChainReader::optional(contract.proposal(number))
            .await?
            .is_none()
        {
            return Err(unknown);
        }
        let mut models = self.chain.subscribe();
        let is_read = |model: &Arc<Model>| {
            model
                .group(group)
                .is_some_and(|group| group.proposal(number).is_some())
        };
        let waiting = async { models.wait_for(is_read).await.is_ok() };
        match tokio::time::timeout(JOURNAL_TIMEOUT, waiting).await {
            Ok(true) => self.results(caller, id),
            _ => Err(Rule::Unavailable.because(detail!("server-starting"))),
        }
    }

    /// Lists the proposals of the caller's group after a proposal number, oldest first.
    pub fn list(&self, caller: &Caller, after: u64, limit: usize) -> Result<Vec<Results>, Refusal> {
        let (model, own) = (self.chain.model(), self.own_group(caller)?);
        let all = model.group(&own).into_iter().flat_map(|group| {
            let later = group
                .state
                .proposals
                .range((Excluded(ProposalId(after)), Unbounded));
            later.map(move |(_, one)| (group, one))
        });
        Ok(all
            .take(limit)
            .map(|(group, one)| self.results_for(caller, group, one))
            .collect())
    }

    /// Lists the proposals that cite an aggregate, in its parties' groups and the network's, oldest first.
    pub fn about(&self, caller: &Caller, id: Uuid) -> Result<Vec<Results>, Refusal> {
        let (head, model) = (self.store.aggregate(caller, id)?.head, self.chain.model());
        let parties = head.participants.iter();
        let addresses = parties.filter_map(|party| self.store.group_of(*party).ok());
        let mut found = Vec::new();
        for address in addresses.chain([self.chain.network.clone()]) {
            let Some(group) = model.groups.get(&address) else {
                continue;
            };
            let index = self.indexes.get(group, ProposalIndex::of);
            let newest_first = index.about(id).iter().rev();
            let about = newest_first.filter_map(|number| group.proposal(*number));
            found.extend(
                about
                    .take(MAX_LISTED)
                    .map(|one| self.results_for(caller, group, one)),
            );
        }
        found.sort_by_key(|one| (one.created_at, one.proposal));
        Ok(found)
    }

    /// Returns the group of the caller's cooperative, or else an unregistered group in which they have a seat.
    pub fn own_group(&self, caller: &Caller) -> Result<String, Refusal> {
        match caller.acting() {
            Ok(actor) => self.store.group_of(actor.cooperative),
            Err(refusal) => self
                .accounts
                .groups_of(&caller.wallet, Tenure::Current)
                .pop()
                .ok_or(refusal),
        }
    }

    pub(crate) fn results_of(&self, group: &Group, proposal: &Proposal) -> Results {
        let (view, cooperative, model) = (
            &proposal.view,
            self.store.cooperative_of(group.address()),
            self.chain.model(),
        );
        let member = |seat: SeatId| cooperative.map(|id| Member::id(id, seat.0));
        let vote = |ballot: &BallotView| {
            let vote_type = match &ballot.cast {
                Cast::Choice(choice) | Cast::Carried { choice, .. } => choice.as_str(),
                Cast::Upstream { ballot, .. } => ballot.signal().as_str(),
                Cast::Absent {} => return None,
            };
            Some(Vote {
                seat: ballot.seat.0,
                voter_id: member(ballot.seat),
                vote_type: vote_type.to_owned(),
                reasoning: ballot.reason.clone(),
                vote_weight: ballot.weight,
                cast_at: utc(ballot.at),
            })
        };
        let content = model
            .content(group, proposal)
            .map_or(&proposal.content, |(_, content)| content);
        Results {
            id: proposal_id(group.address(), view.proposal.0),
            group: group.address().to_owned(),
            proposal: view.proposal.0,
            title: view.title.clone(),
            description: match &content.text {
                TextView::Stored { text } => Some(text.clone()),
                _ => None,
            },
            initiator_id: match view.origin {
                Origin::Own { seat } => member(seat),
                _ => None,
            },
            related_event_id: self.related_event(content),
            voting_rules: rules_of(group, view),
            status: view.status.as_str().to_owned(),
            outcome: view.outcome.as_str().to_owned(),
            created_at: utc(view.opened_at),
            deadline: utc(view.deadline),
            electorate: view.electorate.seats,
            votes: group
                .ballots(proposal)
                .iter()
                .filter(|ballot| !ballot.lapsed)
                .filter_map(vote)
                .collect(),
        }
    }

    /// The event whose motion a proposal adopts or pays. A payment names only the aggregate and the hash of its terms.
    fn related_event(&self, content: &ContentView) -> Option<Uuid> {
        let event_of = |document: &str| document.strip_prefix(Motion::PREFIX)?.parse().ok();
        if let Some(document) = content.actions.iter().find_map(adopted_motion) {
            return event_of(document);
        }
        let (id, hash) = cited(content)?;
        self.store.read(|state| {
            let head = &state.get(id)?.head;
            let open = head.motion.iter().map(|one| (&one.sha256, &one.document));
            let paid = head.proofs.iter().map(|one| (&one.sha256, &one.document));
            let (_, document) = open.chain(paid).find(|(sha256, _)| **sha256 == hash)?;
            event_of(document)
        })
    }
}

fn rules_of(group: &Group, view: &ProposalView) -> GovernanceRules {
    let share = |ratio: Ratio| ratio.numerator() as f64 / ratio.denominator() as f64;
    let (model, quorum, approval) = match view.rule {
        folkmoot_rules::Rule::Threshold(rule) => {
            let model = if share(rule.threshold) > 0.5 {
                GovernanceModel::Supermajority
            } else {
                GovernanceModel::Majority
            };
            (model, Some(rule.quorum), Some(rule.threshold))
        }
        folkmoot_rules::Rule::Consent(rule) => {
            let model = match (rule.max_objections, rule.silence) {
                (1.., _) => GovernanceModel::ConsensusMinusOne,
                (0, Silence::Lazy) => GovernanceModel::SociocraticCircles,
                (0, _) => GovernanceModel::Consensus,
            };
            (model, rule.quorum, None)
        }
    };
    GovernanceRules {
        model,
        quorum_threshold: quorum.map_or(0.0, share).into(),
        approval_threshold: approval.map(share).into(),
        voting_period_hours: view.deadline.saturating_sub(view.opened_at).div_ceil(3_600),
        delegate_voting_allowed: match group.state.about.charter.charter.delegation {
            Delegating::Nowhere => false,
            Delegating::InVotes => approval.is_some(),
            Delegating::Everywhere => true,
        },
        rule: json!(view.rule),
    }
}
