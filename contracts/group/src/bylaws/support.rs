//! Says when an election's winner needs as many votes as a decision would.

use cosmwasm_std::Storage;
use folkmoot_api::bylaws::Election;
use folkmoot_api::charter::GUARDIAN_ROLE;
use folkmoot_api::invitation::MEMBERSHIP_ROLE;
use folkmoot_rules::{Fallback, Ratio, Rule};

use crate::charter::ElectorateKind;
use crate::charter::charters::charter_in_force;
use crate::error::{ContractError, RoleError};
use crate::msg::SeatId;
use crate::proposals::decision::terms;
use crate::proposals::equal_votes::passes;
use crate::proposals::proposal::Proposal;
use crate::roles::roster::Roster;

/// The office that an election fills, as it is now.
pub(crate) struct Office {
    pub roster: Roster,
    pub places: usize,
    /// Whether its holders can admit members, recover seats, spend, or decide for the group.
    pub has_powers: bool,
    /// Replacing a holder whose term lasts beyond this time is a recall. In Unix seconds.
    end_of_term: u64,
    /// The rule by which a decision would overcome opposition.
    rule: Rule,
}

impl Office {
    #[inline(never)]
    pub(crate) fn load(
        storage: &dyn Storage,
        proposal: &Proposal,
        name: &str,
        closes_at: u64,
    ) -> Result<Self, ContractError> {
        let (_, charter) = charter_in_force(storage)?;
        let charter = charter.spec();
        let role = charter
            .role(name)
            .ok_or_else(|| RoleError::Unknown { role: name.into() })?;
        let mut electorates = charter
            .procedures
            .iter()
            .map(|procedure| &procedure.electorate);
        let decides =
            electorates.any(|voters| matches!(voters, ElectorateKind::Role(role) if role == name));
        let round = terms(storage, proposal)?.round;
        Ok(Self {
            roster: Roster::load(storage, Some(name))?,
            places: role.places as usize,
            has_powers: decides
                || name == MEMBERSHIP_ROLE
                || name == GUARDIAN_ROLE
                || role.allowance.is_some(),
            end_of_term: closes_at.saturating_add(role.term.map_or(0, |term| term.0 / 5)),
            rule: match round.resolving.map(|resolving| resolving.fallback) {
                Some(Fallback::Rule { rule, .. }) => rule,
                _ => round.rule,
            },
        })
    }

    pub(crate) fn is_mid_term(&self, seat: SeatId) -> bool {
        self.roster.is_in_term(seat, self.end_of_term)
    }

    /// Returns the share of the ballots that a candidate needs in the count.
    pub(crate) fn min_support(&self, election: &Election, usual: Ratio) -> Ratio {
        let needed = match self.rule {
            Rule::Threshold(rule) => rule.threshold,
            Rule::Consent(_) => Ratio::ONE,
        };
        let is_recall = election.outgoing.iter().any(|seat| self.is_mid_term(*seat));
        let is_higher = usual.reached_by(needed.numerator().into(), needed.denominator().into());
        match (is_recall || self.has_powers) && is_higher {
            true => needed,
            false => usual,
        }
    }

    /// Whether a decision would pass with these votes. Under a consent rule, a No is a block.
    pub(crate) fn would_pass(&self, proposal: &Proposal, yes: u32, no: u32) -> bool {
        (no == 0 || matches!(self.rule, Rule::Threshold(_)))
            && passes(&self.rule, proposal.electorate().seats, [yes, no, 0])
    }
}
