//! Decides what a link's partner may read.

use std::collections::BTreeSet;

use folkmoot_api::msg::{ExecuteMsg, LinkSide, Origin};
use folkmoot_journal::{Group, Model, Proposal, Proxy};
use folkmoot_protocol::links::Stage;

use super::items::Place;
use crate::base::membership::{has_joined, joint_groups_of, stayed_to_the_end};
use crate::base::restrictions::Restrictions;
use crate::links::addresses::local_address;
use crate::links::overseers::reviewers;

/// The value of [`Scope::until`] while a link lasts.
const NO_END: u64 = i64::MAX.cast_unsigned();

/// One link, and the groups that each side shares on it.
pub(super) struct Scope<'m> {
    pub(super) chain: &'m Model,
    pub(super) proxy: &'m Proxy,
    pub(super) local: &'m Group,
    /// The groups whose records the partner's members read: a joint group and those above it, or a side of an oversight.
    pub(super) shared: Vec<&'m Group>,
    /// The Unix time from which nothing new is shared. It is 0 until the partner has joined.
    pub(super) until: u64,
    /// The address of the partner whose lines of the books are still shared after `until`.
    pub(super) reader: &'m str,
    restrictions: &'m Restrictions,
}

impl<'m> Scope<'m> {
    /// Returns `None` if no group in the model links with the proxy, or has proposed to.
    pub(super) fn of(
        chain: &'m Model,
        restrictions: &'m Restrictions,
        proxy: &str,
    ) -> Option<Self> {
        let proxy = chain.proxy(proxy)?;
        let local = chain.group(&proxy.own().group)?;
        let (shared, until) = match (proxy.side, proxy.stage) {
            (LinkSide::Above, _) => joint_groups(chain, local, proxy),
            (LinkSide::Below, _) | (_, Stage::Created | Stage::Offered) => (Vec::new(), NO_END),
            (_, Stage::Linked) => (vec![local], NO_END),
            (_, Stage::Ended) => (vec![local], ended_at(proxy)),
        };
        Some(Self {
            chain,
            proxy,
            local,
            shared,
            until,
            reader: proxy.address(),
            restrictions,
        })
    }

    /// Returns a former partner's scope for each higher venture that is no longer shared. The link's partner may hold the
    /// money of a group that has left such a venture, and must then see that group's shares, refunds and debts.
    pub(super) fn departures(&self) -> Vec<Self> {
        let mut found: Vec<Self> = Vec::new();
        if self.proxy.side != LinkSide::Above {
            return found;
        }
        for member in &self.shared {
            for (venture, _) in self.chain.seats_of(member.address()) {
                let shares_it = |scope: &Self| scope.shares(venture.address());
                let is_shared = shares_it(self) || found.iter().any(shares_it);
                if venture.joint_books().is_some() && !is_shared {
                    found.extend(self.departure(member, venture));
                }
            }
        }
        found
    }

    fn departure(&self, member: &'m Group, venture: &'m Group) -> Option<Self> {
        let mut seats = venture.state.seats.with_key(member.address());
        seats.retain(|seat| has_joined(seat));
        let seat = seats.iter().rfind(|seat| seat.since < self.until)?;
        let until = seat.left_at.unwrap_or(NO_END).min(self.until);
        // A former partner must not learn of the member's later dealings with a venture that it still belongs to.
        let has_left_first = until < self.until && seats.last()?.seat == seat.seat;
        (until != NO_END).then(|| Self {
            local: venture,
            shared: vec![venture],
            until,
            reader: if has_left_first {
                member.address()
            } else {
                self.reader
            },
            ..*self
        })
    }

    /// Whether the partner reads any of a group's books, including those of the [`Self::departures`].
    pub(super) fn shares_books(&self, address: &str) -> bool {
        let has_left = || self.departures().iter().any(|left| left.shares(address));
        self.shares(address) || has_left()
    }

    /// Anybody can create a proxy, so nothing is sent until the group has decided on the link.
    pub(super) fn has_agreed(&self) -> bool {
        self.proxy.stage != Stage::Created || !self.shared.is_empty()
    }

    pub(super) const fn is_former(&self) -> bool {
        self.until != 0 && self.until != NO_END
    }

    /// Whether the host has suspended the link's own group.
    pub(super) fn is_suspended(&self) -> bool {
        self.restrictions.is_suspended(self.local.address())
    }

    pub(super) fn shares(&self, address: &str) -> bool {
        self.shared.iter().any(|group| group.address() == address)
    }

    /// Whether a payment may be another member group's dues, so that the partner mustn't learn who made it.
    pub(super) fn hides_payer(&self, payer: &str, payee: &str) -> bool {
        let is_other = payer != self.proxy.address() && !self.shares(payer);
        is_other
            && self.shared.iter().any(|group| {
                group.address() == payee
                    && group.joint_books().is_none()
                    && group.state.seats.last_of(payer).is_some()
            })
    }

    /// Whether a group is a copy that came through this link.
    pub(super) fn is_received(&self, group: &Group) -> bool {
        let remote = group.remote();
        remote.is_some_and(|remote| remote.proxy == self.proxy.address())
    }

    /// Returns the copies in which this site's members write for the partner.
    pub(super) fn written_in(&self) -> Vec<&'m Group> {
        let takes_part = matches!(self.proxy.side, LinkSide::Below | LinkSide::House);
        let groups = self.chain.groups.values().map(AsRef::as_ref);
        groups
            .filter(|group: &&Group| takes_part && self.is_received(group))
            .collect()
    }

    /// Whether the partner may read a proposal of one of the shared groups.
    pub(super) fn shares_proposal(&self, group: &Group, proposal: &Proposal) -> bool {
        let partner = self.proxy.address();
        let is_about_partner = match self.proxy.side {
            LinkSide::Above => true,
            LinkSide::Below => false,
            LinkSide::Reviewed => reviewers(group, proposal).contains(&partner),
            LinkSide::House => match &proposal.view.origin {
                Origin::Review { group: team, .. } => team == partner,
                _ => (proposal.content.veto()).is_some_and(|(team, _)| team == partner),
            },
        };
        is_about_partner && proposal.view.opened_at < self.until
    }

    /// Names a group for the partner.
    pub(super) fn place(&self, group: &Group) -> Place {
        match group.remote().filter(|_| self.is_received(group)) {
            Some(remote) => Place::Receiver(remote.partner_address.clone()),
            None => Place::Sender(group.address().to_owned()),
        }
    }

    /// Returns this site's address for the group that the partner has named, if the partner may write there.
    pub(super) fn writable(&self, place: &Place) -> Option<String> {
        match place {
            Place::Receiver(address) => {
                let takes_part = matches!(self.proxy.side, LinkSide::Above | LinkSide::Reviewed);
                let is_open = self.until != 0 && !self.restrictions.is_suspended(address);
                (takes_part && is_open && self.shares(address)).then(|| address.clone())
            }
            Place::Sender(address) => {
                let copy = local_address(self.proxy, address);
                (self.proxy.side != LinkSide::Above && copy != self.local.address()).then_some(copy)
            }
        }
    }
}

/// Returns a joint group and those above it, and the time until which its partner reads them.
fn joint_groups<'m>(chain: &'m Model, joint: &'m Group, proxy: &Proxy) -> (Vec<&'m Group>, u64) {
    let seats = joint.state.seats.with_key(proxy.address());
    let joined = seats.iter().rfind(|seat| has_joined(seat));
    let Some(seat) = joined else {
        let groups = if seats.is_empty() {
            Vec::new()
        } else {
            vec![joint]
        };
        return (groups, 0);
    };
    if let Some(left_at) = seat.left_at.filter(|_| !stayed_to_the_end(joint, seat)) {
        return (vec![joint], left_at);
    }
    let mut seen = BTreeSet::from([joint.address()]);
    let mut found = vec![joint];
    let mut next = 0;
    while let Some(partner) = found.get(next).copied() {
        let seats = chain.seats_of(partner.address());
        let closed = seats.filter(|(higher, seat)| stayed_to_the_end(higher, seat));
        let higher = joint_groups_of(chain, partner).chain(closed.map(|(higher, _)| higher));
        found.extend(higher.filter(|higher| seen.insert(higher.address())));
        next += 1;
    }
    (found, NO_END)
}

/// Returns when a link ended, in Unix seconds: at this group's farewell, or else by its last message.
pub(super) fn ended_at(proxy: &Proxy) -> u64 {
    let mut requests = proxy.requests.iter();
    let farewell = requests.find(|request| matches!(request.message, ExecuteMsg::Unlink { .. }));
    let last = farewell.or(proxy.requests.last());
    last.map_or(1, |request| request.at + 1)
}
