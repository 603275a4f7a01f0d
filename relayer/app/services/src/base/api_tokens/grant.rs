//! Checks a token's permissions, and whether it is still valid.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_journal::{Group, Model};
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::routes::TokenAccess;
use crate::base::context::Caller;
use crate::base::membership::Membership;
use crate::base::register::{Readable, quoted_by};

#[derive(Debug, Clone)]
pub struct Grant {
    pub wallet: String,
    pub group: String,
    pub access: TokenAccess,
    /// The member's own seat, and then each partner's seat on the way up to `group`. A member or a partner who joins
    /// again gets a new seat, so the token doesn't return with them.
    pub(super) seats: Vec<HeldSeat>,
    /// The latest block when the token was created.
    pub(super) height: u64,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct HeldSeat {
    group: String,
    seat: SeatId,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Validity {
    Valid,
    Ended,
    /// This process hasn't caught up with the chain, or can't read one of the groups.
    Unknown,
}

impl Grant {
    pub(super) fn new(
        chain: &Model,
        wallet: &str,
        membership: &Membership<'_>,
        access: TokenAccess,
    ) -> Self {
        let mut seats = Vec::new();
        let mut holder = wallet;
        for group in [membership.home]
            .into_iter()
            .chain(membership.path.iter().copied())
        {
            seats.extend(group.state.seats.of(holder).map(|seat| HeldSeat {
                group: group.address().to_owned(),
                seat: seat.seat,
            }));
            holder = group.address();
        }
        Self {
            wallet: wallet.to_owned(),
            group: membership.group().address().to_owned(),
            access,
            seats,
            height: chain.now.height.0,
        }
    }

    /// Returns the address of the group in which the member has their seat.
    pub(super) fn home(&self) -> Option<&str> {
        Some(&self.seats.first()?.group)
    }

    pub fn caller(&self) -> Caller<'_> {
        Caller::Token {
            wallet: &self.wallet,
            group: &self.group,
        }
    }

    /// Drops the registers that the token's group doesn't need.
    pub fn narrow_registers(&self, chain: &Model, readable: &mut Readable) {
        readable.keep_only(&self.related_groups(chain));
    }

    /// Drops the groups that the token's group doesn't need, even public ones.
    pub fn narrow_model(&self, chain: &Model, mut model: Arc<Model>) -> Arc<Model> {
        let related = self.related_groups(chain);
        let groups = &mut Arc::make_mut(&mut model).groups;
        groups.retain(|address, _| related.contains(address.as_str()));
        model
    }

    /// Returns the token's group, the groups whose proposals it votes on, and those through which the member belongs to
    /// it. Operations still refuse the token in all but the first.
    fn related_groups<'a>(&'a self, chain: &'a Model) -> BTreeSet<&'a str> {
        let group = chain.group(&self.group);
        let mut related = group.map_or_else(BTreeSet::new, |group| quoted_by(chain, group));
        related.extend(self.seats.iter().map(|held| held.group.as_str()));
        related
    }

    pub(super) fn validity(&self, chain: &Model) -> Validity {
        let is_current = |held: &HeldSeat| {
            chain.group(&held.group).is_some() && !chain.unread.contains_key(&held.group)
        };
        if self.holds(chain) {
            Validity::Valid
        } else if chain.now.height.0 >= self.height && self.seats.iter().all(is_current) {
            Validity::Ended
        } else {
            Validity::Unknown
        }
    }

    fn holds(&self, chain: &Model) -> bool {
        let mut holder = self.wallet.as_str();
        for held in &self.seats {
            let is_kept = |group: &Group| self.has_kept(group, holder, held.seat, chain.now.at);
            if !chain.group(&held.group).is_some_and(is_kept) {
                return false;
            }
            holder = &held.group;
        }
        holder == self.group
    }

    /// Whether a wallet or a partner has held a seat without interruption since the token was created.
    fn has_kept(&self, group: &Group, holder: &str, seat: SeatId, now: u64) -> bool {
        let current = group.state.seats.of(holder);
        let succession = group.successions().remove(&seat);
        current.is_some_and(|current| current.seat == seat)
            && !group.is_frozen(seat, now)
            && !group.lost_access_after(seat, holder, self.height)
            && succession.is_none_or(|succession| succession.height <= self.height)
    }
}
