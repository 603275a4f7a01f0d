//! The part of a members-only group that concerns somebody who may not read it.
//!
//! | Who | What they get |
//! |---|---|
//! | A former member | Their seat, stake, payout address and claims |
//! | A wallet that is recovering a seat or was offered one, and a recovery code | That seat and its keys |
//! | A payee | Their claims |
//! | The members of an invited group | The rules, and their own group's seat |
//! | The readers of a joint group | The totals of a member group's votes on its proposals |

use folkmoot_api::json::{binary, parse};
use folkmoot_api::limits::MAX_BATCHED_QUERIES;
use folkmoot_api::msg::{ClaimView, Claimant, GroupView, KeysView, PendingChange, QueryMsg};
use folkmoot_chain::read_rule::{QueryAccess, QueryPart, ReadRule};
use folkmoot_journal::Group;
use folkmoot_rules::{Electorate, SeatId};

use super::ChainAccess;
use crate::base::membership::{all_memberships, has_joined};

pub(super) struct OwnPart<'a> {
    access: &'a ChainAccess,
    group: &'a Group,
    former_seats: Vec<SeatId>,
    /// The seats that the wallet may take over, or join.
    awaited_seats: Vec<SeatId>,
}

impl<'a> OwnPart<'a> {
    pub(super) fn new(access: &'a ChainAccess, group: &'a Group) -> Self {
        let mut part = Self {
            access,
            group,
            former_seats: Vec::new(),
            awaited_seats: Vec::new(),
        };
        if let Some(wallet) = access.wallet() {
            let seats = &group.state.seats;
            let held = seats.with_key(wallet).into_iter();
            let ended = held.filter(|seat| seat.left_at.is_some());
            part.former_seats = ended.map(|seat| seat.seat).collect();
            let awaited = seats.iter_keys().filter(|keys| awaits(keys, access));
            part.awaited_seats = awaited.map(|keys| keys.seat).collect();
        }
        part
    }

    pub(super) const fn has_seat(&self) -> bool {
        !self.former_seats.is_empty() || !self.awaited_seats.is_empty()
    }

    pub(super) fn query(&self, message: &[u8]) -> QueryAccess {
        let access = match parse(message) {
            Ok(QueryMsg::Batch { queries }) => self.batch(&queries),
            Ok(query) if self.allows(&query) => Some(QueryAccess::Allowed),
            Ok(query) => self.narrowed(&query).map(QueryAccess::Answered),
            Err(_) => None,
        };
        access.unwrap_or(QueryAccess::Denied)
    }

    /// Treats each query as if it came alone. Returns `None` if one is denied, as a nested batch always is.
    fn batch(&self, queries: &[QueryMsg]) -> Option<QueryAccess> {
        if queries.len() > MAX_BATCHED_QUERIES {
            return None;
        }
        let mut parts = Vec::new();
        for query in queries {
            parts.push(if self.allows(query) {
                QueryPart::Allowed(binary(query).into())
            } else {
                QueryPart::Answered(self.narrowed(query)?)
            });
        }
        Some(QueryAccess::List(parts))
    }

    /// Whether all of the contract's answer concerns the caller.
    fn allows(&self, query: &QueryMsg) -> bool {
        match query {
            QueryMsg::Seat { seat } => self.is_own(*seat),
            QueryMsg::Stakes { seat } | QueryMsg::PayOut { seat } => {
                self.former_seats.contains(seat)
            }
            QueryMsg::SeatOf { holder } if self.access.owns(holder) => self.has_seat(),
            QueryMsg::SeatOf { holder: group } | QueryMsg::Admission { group } => {
                self.invited_groups().contains(&group.as_str())
            }
            QueryMsg::Group {}
            | QueryMsg::Charter { version: None }
            | QueryMsg::SpecialRules {} => self.is_invited(),
            QueryMsg::MirrorOf { group, .. } => self.access.reads(group) && self.has_joined(group),
            _ => false,
        }
    }

    /// Answers from the model, without the other members' entries.
    fn narrowed(&self, query: &QueryMsg) -> Option<Vec<u8>> {
        if !self.has_seat() && self.claims().is_empty() {
            return None;
        }
        let seats = &self.group.state.seats;
        let is_listed = |seat: SeatId, start_after: &Option<SeatId>| {
            self.is_own(seat) && Some(seat) > *start_after
        };
        let answer = match query {
            QueryMsg::Group {} => binary(&without_counts(&self.group.state.about.group)),
            QueryMsg::Seats { start_after, .. } => {
                let own = seats.iter().filter(|one| is_listed(one.seat, start_after));
                binary(&own.cloned().collect::<Vec<_>>())
            }
            QueryMsg::Keys { start_after, .. } => {
                let all = seats.iter_keys();
                let own = all.filter(|one| is_listed(one.seat, start_after));
                binary(&own.cloned().collect::<Vec<_>>())
            }
            QueryMsg::Claims { start_after, .. } => {
                let mut claims = self.claims();
                claims.retain(|_| start_after.is_none());
                binary(&claims)
            }
            _ => return None,
        };
        Some(answer.into())
    }

    fn is_own(&self, seat: SeatId) -> bool {
        self.former_seats.contains(&seat) || self.awaited_seats.contains(&seat)
    }

    fn claims(&self) -> Vec<ClaimView> {
        let claims = self.group.state.treasury.claims.iter();
        let own = claims.filter(|claim| match &claim.claimant {
            Claimant::Seat(seat) => self.former_seats.contains(seat),
            Claimant::Address(address) => self.access.owns(address),
        });
        own.cloned().collect()
    }

    fn is_invited(&self) -> bool {
        !self.invited_groups().is_empty()
    }

    /// Returns the caller's groups to which this group has offered a seat or a review.
    fn invited_groups(&self) -> Vec<&str> {
        let Some(wallet) = self.access.wallet() else {
            return Vec::new();
        };
        let state = &self.group.state;
        let is_invited = |own: &&str| {
            let mut reviews = state.about.houses.iter().chain(&state.about.reviewed);
            state.seats.of(own).is_some() || reviews.any(|link| link.group == *own)
        };
        let memberships = all_memberships(&self.access.chain, wallet);
        let own = memberships.iter().map(|one| one.group().address());
        own.filter(is_invited).collect()
    }

    fn has_joined(&self, joint: &str) -> bool {
        self.access.chain.group(joint).is_some_and(|joint| {
            let seats = joint.state.seats.with_key(self.group.address());
            seats.into_iter().any(has_joined)
        })
    }
}

/// Whether a seat's keys name the caller as its next wallet, or as its recovery code.
fn awaits(keys: &KeysView, access: &ChainAccess) -> bool {
    let pending = keys.pending.iter().filter_map(|change| match change {
        PendingChange::Offer { wallet, .. } => Some(wallet),
        PendingChange::Plan { plan, .. } => plan.code.as_ref(),
        _ => None,
    });
    let approved = keys.approvals.iter().chain(&keys.handovers);
    let approved = approved.map(|approval| &approval.wallet);
    let recovering = keys.recovery.iter().map(|recovery| &recovery.wallet);
    let mut wallets = pending
        .chain(approved)
        .chain(recovering)
        .chain(&keys.plan.code);
    wallets.any(|wallet| access.owns(wallet.key()))
}

/// Keeps what a signed order needs: the name, the chain and the contract's version.
fn without_counts(view: &GroupView) -> GroupView {
    let nobody = Electorate {
        weight: 0,
        seats: 0,
    };
    GroupView {
        founder: String::new(),
        charter_version: 0,
        electorate: nobody,
        group_electorate: nobody,
        core_seats: 0,
        proposals: 0,
        ..view.clone()
    }
}
