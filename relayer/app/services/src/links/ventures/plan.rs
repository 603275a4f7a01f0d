//! A plan as it is stored. Its JSON can only gain optional fields.

use cosmwasm_std::{Coin, Uint128};
use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Model};
use folkmoot_protocol::links::{Party, Terms, fingerprint};
use folkmoot_protocol::site_api::ventures::{
    OversightSide, PartnerLink, PartnerState, PlanStage, SharingTerms, VentureVotes,
};
use folkmoot_rules::{SeatId, Seconds};
use serde::{Deserialize, Serialize};

/// The inviting group's number among the partners.
pub const INVITER: usize = 0;
/// The most groups that one plan invites.
pub const MAX_INVITED: usize = 19;
pub(crate) const LINK_LIFETIME: Seconds = Seconds::days(14);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    pub id: String,
    pub name: String,
    /// `None` for a venture without books.
    pub denom: Option<String>,
    pub votes: VentureVotes,
    /// A partner's number. An admission leaves the account holder as it is.
    pub account_holder: usize,
    /// The members' time to vote, plus the time to relay at one level.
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
    /// The total that an overseen team can pay each month without a review.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub small_payments: Option<Coin>,
    /// Set if this is a copy of a plan on the inviting group's site. `venture` is then the joint group's proxy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub original: Option<Original>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sharing: Option<SharingTerms>,
    /// Set if the inviting group is a federation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub federation: Option<FederationTerms>,
}

/// Other sites read these terms, so they can only gain optional fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FederationTerms {
    /// The co-op's dues when the plan was made.
    pub dues: Option<Dues>,
    /// The delegate whose vote the invited group takes over. That delegate acts alone for the federation.
    pub delegate: Option<SeatId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dues {
    pub amount: Coin,
    /// Such as `month` or `half-year`.
    pub every: String,
}

/// The inviting site's last report about its plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Original {
    pub kind: PlanKind,
    /// The number of this site's group.
    pub number: usize,
    pub stage: PlanStage,
    /// When this site learned of the stage.
    pub since: u64,
    pub is_our_turn: bool,
    /// The name and votes of each partner that a newcomer would join.
    pub earlier: Vec<(String, u64)>,
    /// The name of a running venture's account holder.
    pub holder: Option<String>,
    /// The numerator and denominator of a newcomer's fraction of later income and costs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fraction: Option<(i64, i64)>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub forwarded: Option<Box<Forwarded>>,
}

/// A member's answer for a joint group on another site, with that site's last report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Forwarded {
    pub link: String,
    /// The hash of the terms that the member saw.
    pub terms: String,
    pub state: PartnerState,
    /// The joint group's next proposal, with the addresses of its own chain.
    pub actions: Vec<Action>,
    pub fingerprint: Option<String>,
    /// The error's code, if the joint group's site couldn't answer.
    pub refusal: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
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
    pub(crate) const fn is_asked_by_team(self) -> bool {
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
    /// Set if the partner is on another site. `group` is then its proxy, if it has one here.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remote: Option<Remote>,
}

impl Partner {
    pub const fn has_answered(&self) -> bool {
        self.group.is_some() || self.remote.is_some()
    }
}

/// A partner on another site, as that site describes it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remote {
    pub name: String,
    pub site: String,
    pub members: u64,
    pub state: PartnerState,
    /// When this site learned of the state.
    pub since: u64,
    /// A copy of a plan has a link only with the inviting group's site.
    pub link: Option<RemoteLink>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemoteLink {
    pub terms: Terms,
    /// Whether this site has the joint group or the oversight group.
    pub is_upper: bool,
    /// Determines the address of this site's proxy.
    pub salt: String,
    /// The account that signs the other site's notes.
    pub signer: String,
    /// The time in the last note that changed anything.
    pub heard_at: u64,
    pub time_to_decide: Seconds,
    /// Whether the proxy exists, and has all that a decision to link needs.
    pub is_ready: bool,
}

impl RemoteLink {
    /// Returns the address that the other group has on this site's chain.
    pub fn proxy(&self) -> &str {
        if self.is_upper {
            &self.terms.upper.proxy
        } else {
            &self.terms.lower.proxy
        }
    }

    pub const fn partner(&self) -> &Party {
        if self.is_upper {
            &self.terms.lower
        } else {
            &self.terms.upper
        }
    }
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
        match &self.original {
            Some(original) => original.kind == PlanKind::Admission,
            None => self.venture.as_deref() == Some(self.inviter()),
        }
    }

    /// Returns the delegate who is passing a vote on, if the federation is on this site.
    pub fn delegate(&self) -> Option<SeatId> {
        let delegate = self.federation.as_ref()?.delegate;
        delegate.filter(|_| self.original.is_none())
    }

    /// Whether the invited group takes over a delegate's vote, on any site.
    pub fn replaces_delegate(&self) -> bool {
        self.federation
            .as_ref()
            .is_some_and(|terms| terms.delegate.is_some())
    }

    /// Whether a group has a seat in the joint group already. A delegate can repeat an offer that wasn't accepted.
    pub(crate) fn has_seated(&self, joint: &Group, address: &str) -> bool {
        joint.state.seats.of(address).is_some_and(|seat| {
            let own_offer = self.delegate().map(|delegate| (delegate, seat.seat));
            !own_offer.is_some_and(|offer| joint.seat_offers().contains(&offer))
        })
    }

    pub fn forwarded(&self) -> Option<&Forwarded> {
        self.original.as_ref()?.forwarded.as_deref()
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
        Some(if self.oversight?.team == number {
            OversightSide::Team
        } else {
            OversightSide::Overseer
        })
    }

    /// Whether the plan is for one of these groups to oversee the other.
    pub(crate) fn is_oversight_between(&self, group: &str, other: &str) -> bool {
        self.oversight.is_some()
            && self.number_of(group).is_some()
            && self.number_of(other).is_some()
    }

    pub fn address_of(&self, number: usize) -> Option<&str> {
        self.partners.get(number)?.group.as_deref()
    }

    /// Returns `None` for a partner on another site.
    pub fn group_of<'m>(&self, chain: &'m Model, number: usize) -> Option<&'m Group> {
        let group = chain.group(self.address_of(number)?);
        group.filter(|_| self.remote(number).is_none())
    }

    pub fn remote(&self, number: usize) -> Option<&Remote> {
        self.partners.get(number)?.remote.as_ref()
    }

    pub fn link_with(&self, number: usize) -> Option<&RemoteLink> {
        self.remote(number)?.link.as_ref()
    }

    /// Returns the code that this site and a partner's site both show.
    pub fn fingerprint(&self, number: usize) -> Option<String> {
        if let Some(forwarded) = self.forwarded().filter(|_| number == INVITER) {
            return forwarded.fingerprint.clone();
        }
        let id = self.link_with(number)?.terms.link_id().ok()?;
        Some(fingerprint(&id))
    }

    pub fn crosses_sites(&self) -> bool {
        self.partners.iter().any(|partner| partner.remote.is_some())
    }

    /// Whether a group of this site will itself link with a proxy. A new venture does that for its partners here.
    pub(crate) fn links_with_proxy(&self) -> bool {
        self.crosses_sites() && (self.original.is_some() || self.kind() != PlanKind::Venture)
    }

    /// Whether every proxy that the plan needs on this site is ready.
    pub(crate) fn has_proxies(&self) -> bool {
        let is_ready = |number| self.link_with(number).map(|link| link.is_ready);
        match self.original {
            Some(_) => is_ready(INVITER) == Some(true),
            None => (0..self.partners.len()).all(|number| is_ready(number) != Some(false)),
        }
    }

    pub(crate) fn mark_ready(&mut self, number: usize) {
        let partner = self.partners.get_mut(number);
        let remote = partner.and_then(|partner| partner.remote.as_mut());
        if let Some(link) = remote.and_then(|remote| remote.link.as_mut()) {
            link.is_ready = true;
        }
    }

    pub fn number_of(&self, group: &str) -> Option<usize> {
        (0..self.partners.len()).find(|number| self.address_of(*number) == Some(group))
    }

    /// Returns the name of the group that answered, or else the name on the invitation.
    pub fn name_of<'a>(&'a self, chain: &'a Model, number: usize) -> &'a str {
        if let Some(remote) = self.remote(number) {
            return &remote.name;
        }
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
            .filter(|partner| !partner.has_answered())
            .count()
    }

    /// Returns `None` if the venture is on another site.
    pub fn venture_in<'m>(&self, chain: &'m Model) -> Option<&'m Group> {
        let venture = chain.group(self.venture.as_deref()?);
        venture.filter(|_| self.original.is_none())
    }
}
