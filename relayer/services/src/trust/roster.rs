//! A joint group's rules and partners, as far as a partner's site has established them.
//!
//! They start from the terms that this site's group voted on, or else from the first roster. Afterwards the joint group's
//! host can't change the rules or weights, add a voter, replace a partner's keys or drop a partner by saying so: that takes
//! a checked decision, or the partner's own signature.

use folkmoot_api::action::Action;
use folkmoot_api::changes::apply_rules;
use folkmoot_api::charter::{Basis, CharterSpec};
use folkmoot_api::msg::SeatSpec;
use folkmoot_protocol::links::proxy::limits::RETIRED_KEYS_LAST;
use folkmoot_protocol::links::{SignedStatement, Terms};
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::items::{MAX_SEATS, Roster, RosterSeat};
use super::signed::{Change, is_signed, members_in, voter};
use crate::ventures::agreed::Agreed;

/// Times are this site's, in Unix seconds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Established {
    /// The address by which the joint group knows this site's group.
    pub own: String,
    pub charter: CharterSpec,
    /// The charter before the latest change. A proposal that opened under it can still pass.
    pub former_charter: Option<(CharterSpec, u64)>,
    pub partners: Vec<Partner>,
    /// The oversight groups on third sites.
    pub overseers: Vec<Overseer>,
    /// The groups that a checked decision has admitted, and that no roster has listed yet.
    admitted: Vec<SeatSpec>,
    /// Whether a decision has been checked. Until then, founding partners may still be joining.
    #[serde(default)]
    has_decided: bool,
    /// Whether this site's group has left by its own decision or a checked one, and not just on the other host's word.
    #[serde(default)]
    pub has_own_left: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Partner {
    pub seat: SeatId,
    pub group: Option<String>,
    /// False until a checked decision admits it, unless it was there from the start.
    pub is_admitted: bool,
    /// When it was first reported to have a vote.
    pub votes_since: Option<u64>,
    /// When it lost its vote. Only a checked decision gives the vote back.
    pub votes_until: Option<u64>,
    pub has_left: bool,
    /// Whether a roster has listed it with a vote. A founder may join after the first one.
    has_joined: bool,
    /// False if the joint group's own site hosts it, and so speaks for it.
    pub is_elsewhere: bool,
    pub link: Option<PartnerLink>,
    /// Its votes under fixed weights.
    pub fixed_weight: Option<u64>,
    /// Its members when it joined.
    pub members: Option<u64>,
    /// Its members according to its own signed profile.
    pub signed_members: Option<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Overseer {
    pub link: PartnerLink,
    pub has_left: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartnerLink {
    pub terms: Terms,
    pub accounts: Vec<String>,
    /// Earlier accounts, each set with the time of its replacement.
    pub retired: Vec<(Vec<String>, u64)>,
    pub changes_read: usize,
}

impl Established {
    fn empty(own: &str, charter: CharterSpec) -> Self {
        Self {
            own: own.to_owned(),
            charter,
            former_charter: None,
            partners: Vec::new(),
            overseers: Vec::new(),
            admitted: Vec::new(),
            has_decided: false,
            has_own_left: false,
        }
    }

    /// Takes the first roster on trust.
    pub fn first(own: &str, roster: &Roster) -> Self {
        let mut first = Self::empty(own, roster.charter.clone());
        first.update(roster, 0);
        for partner in &mut first.partners {
            partner.is_admitted = true;
        }
        // This site's own group always has a vote, even if the roster leaves it out.
        let is_listed = |partner: &Partner| partner.group.as_deref() == Some(own);
        if !first.partners.iter().any(is_listed) {
            first.partners.push(Partner {
                is_admitted: true,
                ..Partner::new(SeatId(0), Some(own.to_owned()))
            });
        }
        first
    }

    /// Starts from the terms that this site's group voted on. The first roster adds only addresses and keys.
    pub fn founded(own: &str, agreed: &Agreed, roster: &Roster) -> Self {
        let charter = CharterSpec {
            weighting: agreed.charter.weighting,
            procedures: agreed.charter.procedures.clone(),
            upstream: agreed.charter.upstream.clone(),
            ..roster.charter.clone()
        };
        let mut first = Self::empty(own, charter);
        for (seat, founder) in (1..).map(SeatId).zip(&agreed.founders) {
            let reported = roster.seats.iter().find(|reported| reported.seat == seat);
            let other = reported.and_then(|reported| reported.group.as_deref());
            let group = match founder.is_own {
                true => own,
                false => other.filter(|other| *other != own).unwrap_or_default(),
            };
            first.partners.push(Partner {
                is_admitted: true,
                votes_since: Some(0),
                is_elsewhere: founder.is_elsewhere,
                fixed_weight: Some(founder.weight),
                members: Some(founder.members),
                ..Partner::new(seat, Some(group.to_owned()))
            });
        }
        first.update(roster, 0);
        first
    }

    /// Takes in what a later roster proves, and ignores the rest.
    pub fn update(&mut self, roster: &Roster, now: u64) {
        for seat in &roster.seats {
            let is_new = self.partners.iter().all(|known| known.seat != seat.seat);
            if is_new && self.partners.len() < MAX_SEATS {
                self.partners
                    .push(Partner::new(seat.seat, seat.group.clone()));
            }
            let mut partners = self.partners.iter_mut();
            if let Some(partner) = partners.find(|known| known.seat == seat.seat) {
                partner.note_vote(seat, roster.charter.weighting.basis, now);
                if partner.group.as_ref() != Some(&self.own) {
                    partner.follow_link(seat, now);
                }
            }
        }
        for reported in &roster.overseers {
            let address = &reported.terms.lower.proxy;
            if self.overseer(address).is_none() && self.overseers.len() < MAX_SEATS {
                self.overseers.push(Overseer {
                    link: PartnerLink::new(&reported.terms),
                    has_left: false,
                });
            }
            if let Some(known) = self.overseer_mut(address) {
                known.has_left |= known.link.read_changes(&reported.changes, now);
            }
        }
        self.match_admissions();
    }

    /// Returns `None` for an oversight group on the joint group's own site.
    pub fn overseer(&self, address: &str) -> Option<&Overseer> {
        let mut overseers = self.overseers.iter();
        overseers.find(|known| known.link.terms.lower.proxy == address)
    }

    fn overseer_mut(&mut self, address: &str) -> Option<&mut Overseer> {
        let mut overseers = self.overseers.iter_mut();
        overseers.find(|known| known.link.terms.lower.proxy == address)
    }

    /// Whether a group is or was a partner, from the start or by a checked decision.
    pub fn has_admitted(&self, group: &str) -> bool {
        let mut partners = self.partners.iter();
        partners.any(|partner| partner.is_admitted && partner.group.as_deref() == Some(group))
    }

    /// Returns the groups that are still partners.
    pub fn remaining(&self) -> impl Iterator<Item = &str> {
        let partners = self.partners.iter();
        partners
            .filter(|partner| partner.is_admitted && !partner.has_left)
            .filter(|partner| partner.votes_since.is_some())
            .filter_map(|partner| partner.group.as_deref())
            .filter(|group| !self.has_own_left || *group != self.own)
    }

    /// Whether a group was a partner, and is one no longer.
    pub fn has_departed(&self, group: &str) -> bool {
        let mut partners = self.partners.iter();
        let has_left = match group == self.own {
            true => self.has_own_left,
            false => {
                partners.all(|partner| partner.has_left || partner.group.as_deref() != Some(group))
            }
        };
        has_left && self.has_admitted(group)
    }

    /// Applies an action of a checked decision.
    pub fn apply(&mut self, action: &Action, now: u64) {
        if !std::mem::replace(&mut self.has_decided, true) {
            for partner in &mut self.partners {
                if partner.is_admitted && partner.votes_since.is_none() {
                    partner.votes_until = Some(0);
                }
            }
        }
        let charter = match action {
            Action::AmendCharter { charter, .. } => Some((**charter).clone()),
            Action::ChangeRules { changes, .. } => apply_rules(&self.charter, changes).ok(),
            _ => None,
        };
        if let Some(charter) = charter {
            self.former_charter = Some((std::mem::replace(&mut self.charter, charter), now));
        }
        match action {
            Action::AdmitSeat { seat } if seat.holder.is_group() => {
                self.admitted.push(seat.clone());
                self.match_admissions();
            }
            Action::RemoveSeat { seat } => self.remove(|partner| partner.seat == *seat, now),
            Action::CloseVenture {} => self.remove(|_| true, now),
            Action::ChangeSeat {
                seat,
                standing,
                weight,
                ..
            } => {
                let mut partners = self.partners.iter_mut();
                if let Some(partner) = partners.find(|partner| partner.seat == *seat) {
                    partner.fixed_weight = weight.or(partner.fixed_weight);
                    match standing {
                        Some(standing) if standing.is_core() => {
                            partner.votes_until = None;
                            partner.has_left = false;
                        }
                        Some(_) => partner.votes_until = partner.votes_until.or(Some(now)),
                        None => {}
                    }
                }
            }
            Action::DismissHouse { group } => {
                if let Some(overseer) = self.overseer_mut(group) {
                    overseer.has_left = true;
                }
            }
            _ => {}
        }
    }

    fn remove(&mut self, is_removed: impl Fn(&Partner) -> bool, now: u64) {
        for partner in &mut self.partners {
            if is_removed(partner) {
                partner.leave(now);
                self.has_own_left |= partner.group.as_ref() == Some(&self.own);
            }
        }
    }

    fn match_admissions(&mut self) {
        let waiting = self.partners.iter_mut();
        for partner in waiting.filter(|partner| !partner.is_admitted) {
            let is_for_partner =
                |spec: &SeatSpec| partner.group == Some(spec.holder.keys().concat());
            if let Some(place) = self.admitted.iter().position(is_for_partner) {
                let spec = self.admitted.remove(place);
                if !spec.standing.is_core() {
                    partner.votes_until = Some(0);
                }
                partner.fixed_weight = Some(spec.weight.unwrap_or(1));
                partner.is_admitted = true;
            }
        }
    }
}

impl Partner {
    const fn new(seat: SeatId, group: Option<String>) -> Self {
        Self {
            seat,
            group,
            is_admitted: false,
            votes_since: None,
            votes_until: None,
            has_left: false,
            has_joined: false,
            is_elsewhere: false,
            link: None,
            fixed_weight: None,
            members: None,
            signed_members: None,
        }
    }

    /// The first weight that is reported stands.
    fn note_vote(&mut self, reported: &RosterSeat, basis: Basis, now: u64) {
        if !reported.votes {
            return;
        }
        self.has_joined = true;
        self.votes_since.get_or_insert(now);
        let weight = Some(reported.weight.unwrap_or(1));
        match basis {
            Basis::Fixed => self.fixed_weight = self.fixed_weight.or(weight),
            Basis::ByMembers => self.members = self.members.or(weight),
            Basis::Equal | Basis::ByContribution => {}
        }
    }

    fn follow_link(&mut self, reported: &RosterSeat, now: u64) {
        let terms = reported.terms.as_ref();
        let terms = terms.filter(|terms| Some(&terms.upper.proxy) == self.group.as_ref());
        if let (None, Some(terms)) = (&self.link, terms) {
            self.is_elsewhere = true;
            self.link = Some(PartnerLink::new(terms));
        }
        let has_left = match &mut self.link {
            Some(link) => link.read_changes(&reported.changes, now),
            None => !self.is_elsewhere && self.has_joined && !reported.votes,
        };
        if has_left {
            self.leave(now);
        }
        if let (Some(link), Some(size)) = (&self.link, &reported.size)
            && link.has_signed(size, 0)
        {
            self.signed_members = members_in(size);
        }
    }

    fn leave(&mut self, now: u64) {
        self.has_left = true;
        self.votes_until.get_or_insert(now);
    }
}

impl PartnerLink {
    fn new(terms: &Terms) -> Self {
        Self {
            terms: terms.clone(),
            accounts: voter(terms).accounts.clone(),
            retired: Vec::new(),
            changes_read: 0,
        }
    }

    /// Follows the key changes that the current keys have signed. Returns true if the partner has signed its farewell.
    fn read_changes(&mut self, changes: &[SignedStatement], now: u64) -> bool {
        let mut has_left = false;
        for signed in changes.iter().skip(self.changes_read) {
            if !is_signed(&self.terms, &self.accounts, signed) {
                break;
            }
            match Change::read(signed) {
                Some(Change::Accounts(accounts)) => {
                    let former = std::mem::replace(&mut self.accounts, accounts);
                    self.retired.push((former, now));
                }
                Some(Change::Farewell) => has_left = true,
                None => break,
            }
            self.changes_read += 1;
        }
        has_left
    }

    /// Whether keys that were valid when a vote opened, or later, signed the statement.
    pub fn has_signed(&self, signed: &SignedStatement, opened_at: u64) -> bool {
        let retired = self.retired.iter();
        let recent = retired.filter(|(_, at)| opened_at <= RETIRED_KEYS_LAST.after(*at));
        let mut all = recent.map(|(accounts, _)| accounts).chain([&self.accounts]);
        all.any(|accounts| is_signed(&self.terms, accounts, signed))
    }
}
