//! Turns an aggregate's motion into proposals, and finds the proposals that decide it.

use std::collections::BTreeMap;
use std::sync::Arc;

use cosmwasm_std::{Coin, HexBinary};
use folkmoot_api::action::Action;
use folkmoot_api::document::{DocumentKind, DocumentSpec};
use folkmoot_api::error::VentureError;
use folkmoot_api::msg::{ContentView, ExecuteMsg, ProposalSpec, ProposalView, Text};
use folkmoot_api::reserved::PAYMENT_LIMIT;
use folkmoot_commons::wire::{Decision, DecisionState, ToSign};
use folkmoot_commons::{Head, Motion, Payment, Refusal, Rule, State, ensure};
use folkmoot_detail::{Detail, detail};
use folkmoot_journal::{GroupCache, Proposal};
use folkmoot_rules::{Outcome, Status};
use uuid::Uuid;

use super::content::{adopted_motion, linked_content, linked_hash};
use super::proposal_index::ProposalIndex;
use super::proposals::proposal_id;
use super::settlement::{self, SettledCost, claimed_costs, short_hash};
use super::titles::proposal_title;
use crate::chain::ChainReader;
use crate::event_store::EventStore;

/// One payment for several of a cooperative's costs.
#[derive(Debug)]
pub struct Settlement {
    /// The total.
    pub payment: Payment,
    /// The number of costs. Those that don't fit in one proposal are left for the next.
    pub costs: usize,
    /// The proposal to open in the payer's group.
    pub proposal: ProposalSpec,
}

pub(crate) struct Motions {
    origin: String,
    indexes: Arc<GroupCache<ProposalIndex>>,
    chain: Arc<ChainReader>,
    store: Arc<EventStore>,
}

impl Motions {
    pub(super) fn new(
        origin: &str,
        chain: &Arc<ChainReader>,
        store: &Arc<EventStore>,
        indexes: &Arc<GroupCache<ProposalIndex>>,
    ) -> Self {
        Self {
            origin: origin.to_owned(),
            indexes: Arc::clone(indexes),
            chain: Arc::clone(chain),
            store: Arc::clone(store),
        }
    }

    fn no_decision_needed(&self, head: &Head, cooperative: Uuid) -> Refusal {
        let name = self.store.read(|state| {
            let found = state.get(cooperative)?.cooperative()?;
            Some(found.registration.legal_name.clone())
        });
        let name = name.unwrap_or_else(|| cooperative.to_string());
        Rule::OutOfTurn.because(detail!(
            "no-decision-awaited",
            title = format!("{:?}", head.title),
            name
        ))
    }

    /// Builds the proposal by which a cooperative adopts an aggregate's motion or pays its share.
    ///
    /// A proposal without payments may instead be opened in the network's group, between the parties.
    pub fn proposal_for(&self, head: &Head, cooperative: Uuid) -> Result<ProposalSpec, Refusal> {
        let motion = head
            .motion
            .as_ref()
            .filter(|motion| motion.deciders.contains(&cooperative));
        let motion = motion.ok_or_else(|| self.no_decision_needed(head, cooperative))?;
        self.require_undecided(motion, cooperative)?;
        let title = self.store.read(|state| {
            let Some(about) = state.get(head.id) else {
                return Ok(None);
            };
            ensure!(
                !state.has_lost_days(about),
                Taken,
                "days-lost",
                title = head.title
            );
            Ok::<_, Refusal>(Some(proposal_title(about, motion, cooperative)))
        })?;
        let (title, uri, sha256) = (
            title.unwrap_or_else(|| motion.title.clone()),
            format!("{}/commons/{}", self.origin, head.id),
            HexBinary::from_hex(&motion.sha256).unwrap_or_default(),
        );
        if motion.payments.is_empty() {
            let document = DocumentSpec {
                kind: DocumentKind::Other(motion.document.clone()),
                title: title.clone(),
                uri,
                sha256,
                answers: Vec::new(),
            };
            return Ok(ProposalSpec {
                title,
                text: Text::None,
                actions: vec![Action::AdoptDocument(Box::new(document))],
                parties: Vec::new(),
            });
        }
        // Link the terms as the text, because a charter may have different procedures for documents and for spending.
        let own = payments_of(motion, cooperative);
        Ok(ProposalSpec {
            title,
            text: Text::Linked { uri, sha256 },
            actions: self.spend_actions(&own)?,
            parties: Vec::new(),
        })
    }

    fn require_undecided(&self, motion: &Motion, cooperative: Uuid) -> Result<(), Refusal> {
        let earlier = self.deciding(motion, cooperative);
        if let Some(earlier) = earlier.filter(|one| is_alive(one)) {
            return Err(already_proposed(&earlier));
        }
        if self.paid_within_limit(motion, cooperative).is_some() {
            return Err(already_paid());
        }
        Ok(())
    }

    /// Returns the short hash of each cost that a message would pay. Fails if its group has paid one, or is voting on it.
    pub fn check_payment(&self, group: &str, act: &ExecuteMsg) -> Result<Vec<String>, Refusal> {
        let model = self.chain.model();
        let Some((payer, group)) = self.store.cooperative_of(group).zip(model.group(group)) else {
            return Ok(Vec::new());
        };
        if let ExecuteMsg::SpendAllowance { role, reason, .. } = act
            && role.as_str() == PAYMENT_LIMIT
        {
            let hash = short_hash(reason).to_owned();
            for proposal in group.proposals().filter(|one| is_alive(one)) {
                let claimed = claimed_costs(&proposal.content);
                if claimed.iter().any(|(_, other)| *other == hash) {
                    return Err(already_proposed(proposal));
                }
            }
            return Ok(vec![hash]);
        }
        let claimed = linked_content(act).map(|content| claimed_costs(&content));
        let mut hashes = Vec::new();
        for (id, hash) in claimed.unwrap_or_default() {
            let head = self.store.read(|state| Some(state.get(id)?.head.clone()));
            let Some(head) = head else { continue };
            let is_paid = head.proofs.iter().any(|proof| {
                proof.cooperative == payer && short_hash(&proof.sha256) == hash.as_str()
            });
            if is_paid {
                return Err(already_paid());
            }
            let motion = head.motion.as_deref();
            if let Some(motion) = motion.filter(|motion| motion.sha256.starts_with(&hash)) {
                self.require_undecided(motion, payer)?;
            }
            hashes.push(hash);
        }
        Ok(hashes)
    }

    /// Returns the payee's group and the amount, if a cooperative owes one payment under a motion.
    pub(super) fn sole_payment(&self, motion: &Motion, payer: Uuid) -> Option<(String, Coin)> {
        let owed = payments_of(motion, payer);
        let mut all = self.store.read(|state| spends(state, &owed)).ok()?;
        let (to, mut coins) = all.pop().filter(|_| owed.len() == 1)?;
        Some((to, coins.pop()?))
    }

    /// Returns the height at which a cooperative paid its share without a vote, according to the journal.
    pub(super) fn paid_within_limit(&self, motion: &Motion, payer: Uuid) -> Option<u64> {
        let model = self.chain.model();
        let group = model.group(&self.store.group_of(payer).ok()?)?;
        let paid = group
            .paid_costs()
            .iter()
            .rfind(|cost| cost.reason == motion.sha256)?;
        let (to, amount) = self.sole_payment(motion, payer)?;
        (paid.to == to && paid.amount == amount).then_some(paid.height)
    }

    /// Builds the treasurer's message that pays a cost, if the rest of the payer's limit covers it. A cost that is
    /// disputed, or has been put to a vote, is left to the members.
    pub fn payment_within_limit(&self, head: &Head, payer: Uuid) -> Option<ExecuteMsg> {
        let motion = head.motion.as_deref()?;
        let model = self.chain.model();
        let group = model.group(&self.store.group_of(payer).ok()?)?;
        let left = group.payment_limit_left(model.now.at)?;
        let (to, amount) = self.sole_payment(motion, payer)?;
        let is_undisputed = self.store.read(|state| {
            state
                .get(head.id)
                .is_some_and(|one| state.held_by(one).is_none())
        });
        let vote = self.deciding(motion, payer);
        let is_payable = is_undisputed
            && amount.denom == left.denom
            && amount.amount <= left.amount
            && vote.is_none_or(|vote| vote.view.status == Status::Withdrawn)
            && group
                .paid_costs()
                .iter()
                .all(|cost| cost.reason != motion.sha256)
            && self.chain.are_partners(group.address(), &to);
        is_payable.then(|| ExecuteMsg::SpendAllowance {
            role: PAYMENT_LIMIT.to_owned(),
            to,
            amount,
            reason: motion.sha256.clone(),
        })
    }

    fn spend_actions(&self, payments: &[Payment]) -> Result<Vec<Action>, Refusal> {
        let all = self
            .store
            .read(|state| spends(state, payments))?
            .into_iter();
        let actions = all.map(|(to, amount)| Action::Spend {
            to,
            amount,
            cycle: None,
        });
        Ok(actions.collect())
    }

    /// Returns a settlement for each payee to whom a cooperative owes several costs that are neither disputed nor
    /// already put to a vote.
    pub fn settlements(&self, payer: Uuid) -> Vec<Settlement> {
        let owing: Vec<Head> = self.store.read(|state| {
            let own = state.pending().filter(|one| {
                one.head.owed().iter().any(|owed| owed.from == payer)
                    && state.held_by(one).is_none()
            });
            own.map(|one| one.head.clone()).collect()
        });
        let mut by_payee: BTreeMap<Uuid, (Payment, Vec<SettledCost>)> = BTreeMap::new();
        for head in &owing {
            let is_unproposed = |motion: &&Motion| {
                self.deciding(motion, payer)
                    .is_none_or(|vote| !is_alive(&vote))
                    && self.paid_within_limit(motion, payer).is_none()
            };
            let Some(motion) = head.motion.as_deref().filter(is_unproposed) else {
                continue;
            };
            for payment in payments_of(motion, payer) {
                let (_, costs) = by_payee.entry(payment.to).or_insert((payment, Vec::new()));
                costs.push(SettledCost {
                    id: head.id,
                    cents: payment.amount.cents,
                    short_hash: short_hash(&motion.sha256).to_owned(),
                });
            }
        }
        let all = by_payee.into_values();
        all.filter_map(|(first, costs)| self.settlement(first, costs))
            .collect()
    }

    fn settlement(&self, first: Payment, mut costs: Vec<SettledCost>) -> Option<Settlement> {
        let text = settlement::link(&self.origin, &mut costs);
        let payment = total(first, &costs).filter(|_| costs.len() > 1)?;
        let proposal = ProposalSpec {
            title: format!("Pay {} for {} shared costs", payment.amount, costs.len()),
            text,
            actions: self.spend_actions(&[payment]).ok()?,
            parties: Vec::new(),
        };
        Some(Settlement {
            payment,
            costs: costs.len(),
            proposal,
        })
    }

    /// Finds the proposal or mirror in a cooperative's group that fulfils a motion, according to the journal.
    ///
    /// Prefers an executed proposal, then one that can still be executed, then the latest.
    pub fn deciding(&self, motion: &Motion, cooperative: Uuid) -> Option<Arc<Proposal>> {
        let model = self.chain.model();
        let group = model.groups.get(&self.store.group_of(cooperative).ok()?)?;
        let fits = |one: &Proposal| {
            model.original(group, one).is_some_and(|(above, original)| {
                // A mirror is executed whatever its outcome, so it counts only while its original can bind the
                // cooperative.
                let may_bind = motion.payments.is_empty()
                    && above.address() == self.chain.network
                    && !original.view.parties.is_empty()
                    && is_alive(original);
                (one.mirrors().is_none() || may_bind)
                    && self.fulfils(motion, cooperative, &original.content)
            })
        };
        let index = self.indexes.get(group, ProposalIndex::of);
        let network = model.groups.get(&self.chain.network);
        let is_joint = network.is_some_and(|network| {
            let index = self.indexes.get(network, ProposalIndex::of);
            !index.citing(motion).is_empty()
        });
        let mirrors = is_joint.then_some(&index.mirrors).into_iter().flatten();
        index
            .citing(motion)
            .iter()
            .chain(mirrors)
            .filter_map(|id| group.state.proposals.get(id))
            .filter(|one| fits(one))
            .max_by_key(|one| {
                (
                    one.view.status == Status::Executed,
                    is_alive(one),
                    one.view.proposal,
                )
            })
            .cloned()
    }

    /// Returns a proposal to sign for each decider that hasn't put the aggregate's motion to a vote yet.
    pub fn to_sign(&self, head: &Head) -> Vec<ToSign> {
        let deciders = head
            .motion
            .iter()
            .flat_map(|motion| motion.deciders.iter().copied());
        deciders
            .filter_map(|cooperative| {
                let proposal = self.proposal_for(head, cooperative).ok()?;
                Some(ToSign {
                    cooperative,
                    group: self.store.group_of(cooperative).ok()?,
                    act: serde_json::json!(ExecuteMsg::Propose { proposal }),
                })
            })
            .collect()
    }

    /// Returns true if a proposal does everything that a motion requires of a cooperative.
    ///
    /// One decision proves only one event, so the proposal must not adopt any other motion.
    pub fn fulfils(&self, motion: &Motion, cooperative: Uuid, content: &ContentView) -> bool {
        let (actions, has_motion_hash) = (&content.actions, |hash: &HexBinary| {
            hash.to_hex() == motion.sha256
        });
        let mut adopted = actions.iter().filter_map(adopted_motion);
        if motion.payments.is_empty() {
            let has_hash = |action: &Action| {
                matches!(action, Action::AdoptDocument(one) if has_motion_hash(&one.sha256))
                    && adopted_motion(action).is_some()
            };
            return adopted.eq([&motion.document]) && actions.iter().any(has_hash);
        }
        let is_paid = |(payee, coins): &(String, Vec<Coin>)| {
            actions.iter().any(|action| matches!(action, Action::Spend { to, amount, .. } if to == payee && amount == coins))
        };
        let owed = payments_of(motion, cooperative);
        let payments = if linked_hash(content).is_some_and(has_motion_hash) {
            Some(owed)
        } else {
            settled_with_others(motion, &owed, content).map(|total| vec![total])
        };
        adopted.next().is_none()
            && payments.is_some_and(|payments| {
                let due = self.store.read(|state| spends(state, &payments));
                due.is_ok_and(|all| all.iter().all(is_paid))
            })
    }

    /// Returns each decider's progress with the aggregate's current motion, or nothing if it has none.
    pub fn decisions(&self, head: &Head) -> Vec<Decision> {
        let Some(motion) = &head.motion else {
            return Vec::new();
        };
        let decision = |&cooperative: &Uuid| {
            let proposal = self.deciding(motion, cooperative);
            let status = proposal.as_ref().map(|one| one.view.status);
            let group = self.store.group_of(cooperative).ok();
            Decision {
                cooperative,
                state: proposal
                    .as_ref()
                    .map_or(DecisionState::NotProposed, |one| state_of(&one.view)),
                proposal_id: proposal
                    .zip(group)
                    .map(|(one, group)| proposal_id(&group, one.view.proposal.0)),
                proposal_status: status.map(|status| status.as_str().to_owned()),
            }
        };
        motion.deciders.iter().map(decision).collect()
    }
}

fn already_proposed(earlier: &Proposal) -> Refusal {
    let ProposalView {
        proposal, status, ..
    } = earlier.view;
    Rule::Duplicate.because(detail!("already-proposed", proposal, status))
}

fn payments_of(motion: &Motion, payer: Uuid) -> Vec<Payment> {
    let all = motion.payments.iter().copied();
    all.filter(|payment| payment.from == payer).collect()
}

/// Returns a payment between the same cooperatives as `like`, for the sum of the costs.
fn total(mut like: Payment, costs: &[SettledCost]) -> Option<Payment> {
    like.amount.cents = costs
        .iter()
        .try_fold(0_i64, |sum, cost| sum.checked_add(cost.cents))?;
    Some(like)
}

/// Returns the total that a proposal must pay, if it lists what is owed under a motion among its costs.
fn settled_with_others(
    motion: &Motion,
    owed: &[Payment],
    content: &ContentView,
) -> Option<Payment> {
    let &[owed] = owed else {
        return None;
    };
    let costs = SettledCost::all_in(content);
    let is_listed = costs
        .iter()
        .any(|cost| cost.cents == owed.amount.cents && cost.is_for(motion));
    total(owed, &costs).filter(|_| is_listed)
}

/// Returns each payee's group, and the coins that it accepts for a payment.
fn spends(state: &State, payments: &[Payment]) -> Result<Vec<(String, Vec<Coin>)>, Refusal> {
    payments
        .iter()
        .map(|payment| {
            let payee = &state.cooperative(payment.to)?.registration;
            let units = u128::from(payment.amount.cents.unsigned_abs())
                * u128::from(payee.tender.units_per_cent);
            Ok((
                payee.group.clone(),
                cosmwasm_std::coins(units, &payee.tender.denom),
            ))
        })
        .collect()
}

/// Returns true if a proposal was executed or still can be.
fn is_alive(proposal: &Proposal) -> bool {
    proposal.view.status == Status::Executed || !proposal.view.status.is_final()
}

fn state_of(proposal: &ProposalView) -> DecisionState {
    match (proposal.status, proposal.outcome) {
        (Status::Withdrawn, _) => DecisionState::NotProposed,
        (Status::Executed, _) => DecisionState::Approved,
        // A lost vote stays open until its deadline, but no ballot can change it.
        (Status::Open, Outcome::Rejected | Outcome::NoQuorum) => DecisionState::Rejected,
        (status, _) if status.is_final() => DecisionState::Rejected,
        _ => DecisionState::Pending,
    }
}

fn already_paid() -> Refusal {
    Rule::Duplicate.because(Detail::of_contract(&VentureError::CostPaid))
}
