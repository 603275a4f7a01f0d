//! Cooperatives: groups that have voted to join the commons.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::state::unknown;
use crate::step::{Step, check_name};
use crate::{Currency, Fact, Money, Proof, Refusal, State, Status, ensure};

crate::words! {
    /// The five decision models that the ICN defines. The on-chain charter has the exact rule.
    GovernanceModel {
        /// Passes if nobody blocks.
        Consensus = "consensus",
        /// Passes if at most one member blocks.
        ConsensusMinusOne = "consensus_minus_one",
        /// Passes with more than half of the votes.
        Majority = "majority",
        /// Passes with a threshold above a simple majority.
        Supermajority = "supermajority",
        /// Passes if nobody objects.
        SociocraticCircles = "sociocratic_circles",
    }
}

/// The details that a group adopts when it joins the commons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Registration {
    /// The cooperative's official name.
    pub legal_name: String,
    /// Its internet domain, in lower case. Must be unique.
    pub domain: String,
    /// How it makes decisions.
    pub governance_model: GovernanceModel,
    /// The address of its group contract, which has a seat in the network's group.
    pub group: String,
    /// The currency and coin in which it is paid.
    pub tender: Tender,
    /// The settings that later decisions can change.
    pub arrangements: Arrangements,
}

/// The coin that a treasury accepts for its currency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Tender {
    /// The currency of its prices.
    pub currency: Currency,
    /// The coin's denomination.
    pub denom: String,
    /// How many units of the coin equal the currency's smallest unit.
    pub units_per_cent: u64,
}

/// The settings of a cooperative that it can change by a vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Arrangements {
    /// The origin of its server, such as `https://commons.example.coop`.
    pub server: String,
    /// The seats that can assign roles.
    pub stewards: Vec<u32>,
    /// The most that one booking can cost the cooperative without a vote. A mandate lets members book and work across
    /// cooperatives. Without one, every agreement needs a vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mandate: Option<Money>,
}

/// A group that has joined the commons, or is voting on joining.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Cooperative {
    /// Includes the arrangements currently in force.
    pub registration: Registration,
    /// New arrangements that it is voting on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposed: Option<Arrangements>,
    /// The mandate that each of its decisions set, in the order of its proofs.
    pub mandates: Vec<Option<Money>>,
}

impl Arrangements {
    fn check(&self, tender: &Tender) -> Result<(), Refusal> {
        let host = self
            .server
            .strip_prefix("https://")
            .or_else(|| self.server.strip_prefix("http://"));
        let is_host = |host: &str| {
            !host.is_empty()
                && host
                    .chars()
                    .all(|sign| sign.is_ascii_alphanumeric() || ".-:[]".contains(sign))
        };
        ensure!(
            host.is_some_and(is_host),
            Invalid,
            "server is {:?}, and must be an origin such as https://commons.example.coop",
            self.server
        );
        ensure!(
            !self.stewards.is_empty(),
            Invalid,
            "stewards is empty, and needs at least one seat"
        );
        self.mandate
            .iter()
            .try_for_each(|most| most.check("mandate", tender.currency).map(drop))
    }
}

impl Cooperative {
    pub(crate) fn open(step: &mut Step<'_>, registration: &Registration) -> Result<Self, Refusal> {
        let Registration {
            legal_name,
            domain,
            tender,
            arrangements,
            ..
        } = registration;
        step.by(&[step.head.id])?;
        step.titled("legal_name", legal_name)?;
        check_name("domain", domain)?;
        let is_label = |label: &str| {
            !label.is_empty()
                && label
                    .chars()
                    .all(|sign| matches!(sign, 'a'..='z' | '0'..='9' | '-'))
        };
        ensure!(
            domain.contains('.') && domain.split('.').all(is_label),
            Invalid,
            "domain is {domain:?}, and must be in lower case like bakery.coop"
        );
        check_name("denom", &tender.denom)?;
        ensure!(
            tender.units_per_cent > 0,
            Invalid,
            "units_per_cent is 0, and must be 1 or more"
        );
        arrangements.check(tender)?;
        step.head.public = true;
        step.propose("registration", registration);
        Ok(Self {
            registration: registration.clone(),
            proposed: None,
            mandates: Vec::new(),
        })
    }

    pub(crate) fn advance(&mut self, step: &mut Step<'_>) -> Result<(), Refusal> {
        match (&step.command.fact, step.head.status, &self.proposed) {
            (Fact::ArrangementsProposed(arrangements), Status::Active, None) => {
                arrangements.check(&self.registration.tender)?;
                step.propose("arrangements", arrangements);
                step.head.status = Status::Active;
                self.proposed = Some(arrangements.clone());
            }
            (Fact::CooperativeRegistered(_), ..) => {
                self.registration.check_unique(step.state, step.head.id)?;
                step.carry()?;
                step.becomes(Status::Active);
                if let Some(arrangements) = self.proposed.take() {
                    self.registration.arrangements = arrangements;
                }
                self.mandates.push(self.registration.arrangements.mandate);
            }
            (Fact::Withdrawn(_) | Fact::Lapsed(_), _, Some(_)) => {
                step.becomes(Status::Active);
                self.proposed = None;
            }
            (Fact::Lapsed(_), ..) => step.becomes(Status::Lapsed),
            _ => return Err(step.out_of_turn()),
        }
        Ok(())
    }
}

impl Registration {
    /// Checks that no cooperative other than `own` has this group or domain.
    ///
    /// # Errors
    /// Another cooperative has the same group or domain.
    pub fn check_unique(&self, state: &State, own: Uuid) -> Result<(), Refusal> {
        for (
            _,
            Cooperative {
                registration: other,
                ..
            },
        ) in state.cooperatives().filter(|(id, _)| *id != own)
        {
            ensure!(
                other.group != self.group,
                Duplicate,
                "group {} takes part already, as {}",
                self.group,
                other.legal_name
            );
            ensure!(
                other.domain != self.domain,
                Duplicate,
                "the domain {} is that of {}",
                self.domain,
                other.legal_name
            );
        }
        Ok(())
    }
}

/// Returns a cooperative's latest mandate, and the decision that set it. A replayed event passes the decision that was
/// the latest at the time as `named`.
pub(crate) fn mandate<'s>(
    state: &'s State,
    id: Uuid,
    named: Option<&Proof>,
) -> Result<(&'s Proof, Option<Money>), Refusal> {
    let proofs = state.get(id).into_iter().flat_map(|one| &one.head.proofs);
    let decided = proofs.zip(state.cooperative(id)?.mandates.iter().copied());
    decided
        .filter(|(proof, _)| named.is_none_or(|named| named == *proof))
        .last()
        .ok_or_else(|| unknown("such decision of cooperative", id))
}
