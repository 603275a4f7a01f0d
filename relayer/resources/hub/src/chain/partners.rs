//! Which groups share resources with each other.
//!
//! A server has one configured network. Without one, each joint group on its chain is a network, and a cooperative
//! shares with its partners in all of them.

use std::collections::BTreeSet;

use folkmoot_api::msg::{LinkState, SeatView};
use folkmoot_commons::{Aggregate, Body, Caller, Kind, Permission, Refusal, State};
use folkmoot_journal::{Group, Model};
use serde::Deserialize;
use uuid::Uuid;

use super::reader::{ChainReader, is_linked};

/// Whether to count the groups that have left.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tenure {
    Current,
    CurrentOrFormer,
}

/// Narrows what a caller's roles allow to the records of their own partners.
#[derive(Debug, Default)]
pub struct Audience {
    own: Option<Uuid>,
    /// The cooperatives whose offers and requests the caller may not read.
    pub(crate) hidden: Vec<Uuid>,
    /// The cooperatives that were never partners of the caller's groups, whose registrations are hidden too.
    strangers: Vec<Uuid>,
}

impl Audience {
    /// Whether an aggregate concerns only the caller's partners, or the caller. [`Caller::sees`] must hold too.
    pub fn admits(&self, aggregate: &Aggregate) -> bool {
        match aggregate.kind() {
            Kind::Cooperative => !self.strangers.contains(&aggregate.head.id),
            _ => self.admits_all(&aggregate.head.participants),
        }
    }

    fn admits_all(&self, participants: &[Uuid]) -> bool {
        self.own.is_some_and(|own| participants.contains(&own))
            || participants.iter().all(|id| !self.hidden.contains(id))
    }

    /// Like [`Self::admits`], for an event in JSON. An unreadable one is left for its reader to report.
    pub(crate) fn admits_event(&self, body: &str) -> bool {
        #[derive(Deserialize)]
        struct Parties {
            initiator: folkmoot_commons::Actor,
            participants: Vec<Uuid>,
        }
        if self.hidden.is_empty() {
            return true;
        }
        serde_json::from_slice(body.as_bytes()).map_or(true, |mut event: Parties| {
            event.participants.push(event.initiator.cooperative);
            self.admits_all(&event.participants)
        })
    }

    /// Removes the offers of help that came from the asker's other partners.
    pub(crate) fn redact(&self, mut aggregate: Aggregate) -> Aggregate {
        if let Body::MutualAid(aid) = &mut aggregate.body
            && self.own != Some(aggregate.head.home)
        {
            aid.offers.retain(|helper, _| !self.hidden.contains(helper));
        }
        aggregate
    }
}

fn have_overlapped(seat: &SeatView, other: &SeatView) -> bool {
    seat.left_at.is_none_or(|left_at| other.since <= left_at)
        && other.left_at.is_none_or(|left_at| seat.since <= left_at)
}

impl ChainReader {
    pub(super) fn networks<'m>(&self, model: &'m Model) -> Vec<&'m Group> {
        match self.configured() {
            Some(network) => model.group(network).into_iter().collect::<Vec<_>>(),
            None => model.groups.values().map(AsRef::as_ref).collect(),
        }
    }

    /// Returns a group and its partners. The members of a configured network go on reading those that have left.
    fn partners_of<'m>(
        &self,
        model: &'m Model,
        group: &'m str,
        tenure: Tenure,
    ) -> BTreeSet<&'m str> {
        let mut found = BTreeSet::from([group]);
        for network in self.networks(model) {
            let seats = &network.state.seats;
            let Some(own) = seats.last_of(group) else {
                continue;
            };
            let counts = |other: &&SeatView| match (own.left_at, tenure) {
                (None, _) if self.configured().is_some() => true,
                _ if own.link != Some(LinkState::Linked) => false,
                (_, Tenure::Current) => is_linked(own) && is_linked(other),
                (_, Tenure::CurrentOrFormer) => {
                    other.link == Some(LinkState::Linked) && have_overlapped(own, other)
                }
            };
            let partners = seats.of_groups().filter(counts);
            found.extend(partners.flat_map(|seat| seat.holder.keys()));
        }
        found
    }

    pub(crate) fn are_partners(&self, group: &str, other: &str) -> bool {
        let model = self.model();
        self.partners_of(&model, group, Tenure::Current)
            .contains(other)
    }

    pub fn audience(&self, state: &State, caller: &Caller) -> Audience {
        let own = caller.cooperative();
        let mut audience = Audience {
            own,
            ..Audience::default()
        };
        if caller.may_everywhere(Permission::Read) {
            return audience;
        }
        let model = self.model();
        let current = own
            .and_then(|id| state.group_of(id))
            .map(|group| self.partners_of(&model, group, Tenure::Current))
            .unwrap_or_default();
        // A member of several groups may have to vote on a registration in any of them.
        let known = std::cell::LazyCell::new(|| {
            let seats = model.seats_of(&caller.wallet);
            let held = seats.filter(|(_, seat)| seat.left_at.is_none());
            held.flat_map(|(group, _)| {
                self.partners_of(&model, group.address(), Tenure::CurrentOrFormer)
            })
            .collect::<BTreeSet<_>>()
        });
        for id in state.of(Kind::Cooperative).map(|one| one.head.id) {
            let group = state.group_of(id).unwrap_or_default();
            if !current.contains(group) {
                audience.hidden.push(id);
                audience
                    .strangers
                    .extend((!known.contains(group)).then_some(id));
            }
        }
        audience
    }

    /// Returns the cooperatives that began sharing in other joint groups, before the network was configured.
    pub fn outsiders(&self, state: &State) -> Result<Vec<Uuid>, Refusal> {
        let mut found = Vec::new();
        for one in state.of(Kind::Cooperative) {
            if let Some(cooperative) = one.cooperative()
                && cooperative.registration.real_domain().is_none()
                && !self.is_in_network(&cooperative.registration.group)
            {
                self.model_with_network()?;
                found.push(one.head.id);
            }
        }
        Ok(found)
    }
}
