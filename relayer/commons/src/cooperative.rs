//! A group takes part by its own decision.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::state::unknown;
use crate::step::{Step, check_name};
use crate::{Currency, Fact, Money, Proof, Refusal, State, Status, ensure};

crate::words! {
    /// The five ways to decide that the ICN names. The charter on chain has the exact rule.
    GovernanceModel {
        /// Nobody blocks.
        Consensus = "consensus",
        /// At most one blocks.
        ConsensusMinusOne = "consensus_minus_one",
        /// More than half.
        Majority = "majority",
        /// More than that.
        Supermajority = "supermajority",
        /// Nobody objects.
        SociocraticCircles = "sociocratic_circles",
    }
}

/// What a group decides when it takes part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Registration {
    /// Its name.
    pub legal_name: String,
    /// Its name on the internet, in lower case. No two have the same.
    pub domain: String,
    /// How it decides.
    pub governance_model: GovernanceModel,
    /// Its contract, which has a seat in the network's.
    pub group: String,
    /// How it is paid.
    pub tender: Tender,
    /// What later decisions may change.
    pub arrangements: Arrangements,
}

/// The coin that a treasury takes for its currency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Tender {
    /// What its prices are in.
    pub currency: Currency,
    /// The coin's denomination.
    pub denom: String,
    /// So many of it are the currency's smallest unit.
    pub units_per_cent: u64,
}

/// How a cooperative takes part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Arrangements {
    /// The origin of its server, such as `https://commons.example.coop`.
    pub server: String,
    /// The seats that give roles.
    pub stewards: Vec<u32>,
    /// With a mandate its members book and work across cooperatives without a vote, as long as one booking can cost it
    /// no more than this. Without one every dealing is voted on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mandate: Option<Money>,
}

/// A group that takes part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Cooperative {
    /// With the arrangements in force.
    pub registration: Registration,
    /// Arrangements that it is deciding on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposed: Option<Arrangements>,
    /// The mandate of each of its decisions, in the order of its proofs.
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
    /// Checks that no cooperative but this one has its group or its domain.
    ///
    /// # Errors
    /// One has.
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

/// A cooperative's latest mandate with its decision; or the one that an event names, which was the latest in its time.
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
