//! A plan as it is stored. Its JSON can only gain optional fields.

use cosmwasm_std::{Coin, Uint128};
use folkmoot_journal::{Group, Model};
use folkmoot_protocol::site_api::ventures::{OversightSide, PartnerLink, VentureVotes};
use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};

/// The inviting group's number among the partners.
pub const INVITER: usize = 0;
/// The most groups that one plan invites.
pub const MAX_INVITED: usize = 19;
pub(super) const LINK_LIFETIME: Seconds = Seconds::days(14);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    pub id: String,
    pub name: String,
    /// `None` for a venture without books.
    pub denom: Option<String>,
    pub votes: VentureVotes,
    /// A partner's number. An admission leaves the account holder as it is.
    pub account_holder: usize,
    pub voting_period: Seconds,
    pub is_public: bool,
    pub partners: Vec<Partner>,
    /// Set just before the venture is created. From then on, its partners can't change.
    pub venture: Option<String>,
    pub created_at: u64,
    /// First for the answers, and then for the decisions.
    pub deadline: u64,
    pub cancelled_at: Option<u64>,
    /// Set if one of the two partners will oversee the other. Such a plan creates no venture.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub oversight: Option<Oversight>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PlanKind {
    Venture,
    Admission,
    Oversight,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Oversight {
    /// The number of the partner whose payments are reviewed.
    pub team: usize,
    pub review_period: Seconds,
    /// Whether the oversight group's members become observers in the team.
    pub has_funders: bool,
}

impl Oversight {
    pub const fn is_asked_by_team(self) -> bool {
        self.team == INVITER
    }

    /// Returns the number of the partner that reviews.
    pub const fn overseer(self) -> usize {
        if self.is_asked_by_team() { 1 } else { INVITER }
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Partner {
    /// As the inviter typed it.
    pub name: String,
    pub share: Uint128,
    /// Its votes, if they are fixed.
    pub weight: Option<u64>,
    pub group: Option<String>,
    pub answered_at: Option<u64>,
    /// Empty without a link. It stays after an answer, so that the link can say that it has been used.
    pub link_hash: String,
    pub link_expires: u64,
    pub links_issued: u32,
}

/// A plan with the links that were just made for it.
pub struct Issued {
    pub plan: Plan,
    pub links: Vec<PartnerLink>,
}

impl Plan {
    pub fn inviter(&self) -> &str {
        self.address_of(INVITER).unwrap_or_default()
    }

    /// Whether an existing joint group is inviting a further partner.
    pub fn is_admission(&self) -> bool {
        self.venture.as_deref() == Some(self.inviter())
    }

    pub fn kind(&self) -> PlanKind {
        match self.oversight {
            Some(_) => PlanKind::Oversight,
            None if self.is_admission() => PlanKind::Admission,
            None => PlanKind::Venture,
        }
    }

    /// Returns `None` unless the plan is for oversight.
    pub fn side_of(&self, number: usize) -> Option<OversightSide> {
        Some(match self.oversight?.team == number {
            true => OversightSide::Team,
            false => OversightSide::Overseer,
        })
    }

    /// Whether the plan is for one of these groups to oversee the other.
    pub fn is_oversight_between(&self, group: &str, other: &str) -> bool {
        self.oversight.is_some()
            && self.number_of(group).is_some()
            && self.number_of(other).is_some()
    }

    pub fn address_of(&self, number: usize) -> Option<&str> {
        self.partners.get(number)?.group.as_deref()
    }

    pub fn group_of<'m>(&self, chain: &'m Model, number: usize) -> Option<&'m Group> {
        chain.group(self.address_of(number)?)
    }

    pub fn number_of(&self, group: &str) -> Option<usize> {
        (0..self.partners.len()).find(|number| self.address_of(*number) == Some(group))
    }

    /// Returns the name of the group that answered, or else the name on the invitation.
    pub fn name_of<'a>(&'a self, chain: &'a Model, number: usize) -> &'a str {
        let invited = self
            .partners
            .get(number)
            .map_or("", |partner| &partner.name);
        self.group_of(chain, number).map_or(invited, Group::name)
    }

    /// Returns `None` for a partner that puts in nothing.
    pub fn share_of(&self, number: usize) -> Option<Coin> {
        let share = self.partners.get(number)?.share;
        let denom = self.denom.as_deref()?;
        (!share.is_zero()).then(|| Coin::new(share, denom))
    }

    pub fn unanswered(&self) -> usize {
        self.partners
            .iter()
            .filter(|partner| partner.group.is_none())
            .count()
    }

    pub fn venture_in<'m>(&self, chain: &'m Model) -> Option<&'m Group> {
        chain.group(self.venture.as_deref()?)
    }
}
