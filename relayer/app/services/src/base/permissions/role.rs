//! Works out how the caller relates to a group.

use folkmoot_api::books::TREASURER_ROLE;
use folkmoot_api::invitation::MEMBERSHIP_ROLE;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::membership::{Membership, last_membership, memberships, offers_to};
use crate::base::register::members::has_ended;

/// The preset role that keeps the register.
const SECRETARY_ROLE: &str = "secretary";

/// A column of the permission table. A caller's own seat decides their role, or else their group's.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// Signed out, or signed in with a key that the group doesn't know.
    Visitor,
    /// A member of a group that has been offered a seat. A person's invitation link gives no more than this.
    Invited,
    /// An observer, a contributor, or somebody whose membership has ended although she still has a seat.
    Observer,
    Member,
    /// A member who holds the [`Office`] that the operation needs.
    Officer,
    /// A voting member of one of a joint group's partners, at any depth.
    PartnersMember,
    /// A partner's member without a vote, or any member of a closed joint group's last partners.
    PartnersObserver,
    /// A member of one of the group's oversight groups, or of a committee's parent. This adds to any other role.
    Overseer,
    /// A member whose account is being recovered, so that the key may be a thief's.
    Frozen,
    Former,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Office {
    /// The treasurer, or any core member while the office is neither filled nor reserved.
    Treasurer,
    /// The secretary or a membership officer. While there is neither, the latest inviter who is still a member, or else
    /// any core member.
    Secretary,
    /// The inviter of a batch that is still open.
    Inviter,
    /// The holder of any role. Until a role is first filled, the longest-standing core member, who is usually the
    /// founder. A later vacancy passes the office to nobody.
    Any,
}

impl Role {
    pub const ALL: [Self; 10] = [
        Self::Visitor,
        Self::Invited,
        Self::Observer,
        Self::Member,
        Self::Officer,
        Self::PartnersMember,
        Self::PartnersObserver,
        Self::Overseer,
        Self::Frozen,
        Self::Former,
    ];

    pub fn of(cx: Context<'_>, group: &Group, office: Option<Office>) -> Self {
        let Some(wallet) = cx.caller.wallet() else {
            return Self::Visitor;
        };
        if let Some(seat) = group.state.seats.of(wallet) {
            return Self::of_seat(cx, group, seat, office);
        }
        let address = group.address();
        let found = memberships(cx.chain, wallet, address);
        if found.iter().any(has_vote) {
            return Self::PartnersMember;
        }
        if !found.is_empty() || last_membership(cx.chain, wallet, address).is_some() {
            return Self::PartnersObserver;
        }
        if group.state.seats.last_of(wallet).is_some() {
            return Self::Former;
        }
        if is_invited(cx, wallet, address) {
            Self::Invited
        } else {
            Self::Visitor
        }
    }

    /// Returns the role of a current member.
    pub fn of_seat(
        cx: Context<'_>,
        group: &Group,
        seat: &SeatView,
        office: Option<Office>,
    ) -> Self {
        let now = cx.now();
        if group.is_frozen(seat.seat, now) {
            Self::Frozen
        } else if has_ended(cx, group, seat.seat) {
            // Her office passes to nobody, because two members could otherwise take its powers by ending her membership.
            Self::Observer
        } else if office.is_some_and(|office| office.is_held_by(group, seat, now)) {
            Self::Officer
        } else if acts_as_member(group, seat, now) {
            Self::Member
        } else {
            Self::Observer
        }
    }
}

/// Whether a seat has a voting member's permissions. A federation's officers do, although only its co-ops vote.
pub(crate) fn acts_as_member(group: &Group, seat: &SeatView, now: u64) -> bool {
    seat.standing.is_core()
        || group.is_federation() && Office::Any.holders(group, now).contains(&seat.seat)
}

fn has_vote(membership: &Membership<'_>) -> bool {
    membership.seat.standing.is_core()
}

/// Whether the caller has a vote in the group, or in one of its partners.
pub(super) fn votes_in(cx: Context<'_>, group: &Group) -> bool {
    let wallet = cx.caller.wallet().unwrap_or_default();
    memberships(cx.chain, wallet, group.address())
        .iter()
        .any(has_vote)
}

fn is_invited(cx: Context<'_>, wallet: &str, joint: &str) -> bool {
    let mut own_groups = cx.chain.seats_of(wallet);
    own_groups.any(|(own, seat)| {
        let offers = offers_to(cx.chain, own.address());
        seat.left_at.is_none() && offers.iter().any(|(group, _)| group.address() == joint)
    })
}

impl Office {
    pub fn is_held_by(self, group: &Group, seat: &SeatView, now: u64) -> bool {
        let holders = self.holders(group, now);
        if !holders.is_empty() {
            return holders.contains(&seat.seat);
        }
        let is_stand_in =
            || longest_standing(group) == Some(seat.seat) && !has_had_officers(group, now);
        match self {
            Self::Any => is_stand_in(),
            Self::Inviter => false,
            Self::Treasurer if group.is_reserved(TREASURER_ROLE, now) => false,
            Self::Treasurer if group.is_federation() && !seat.standing.is_core() => is_stand_in(),
            _ => seat.standing.is_core(),
        }
    }

    /// Like [`Self::holders`], without those whose membership has ended.
    pub(crate) fn serving(self, cx: Context<'_>, group: &Group) -> Vec<SeatId> {
        let mut holders = self.holders(group, cx.now());
        holders.retain(|seat| !has_ended(cx, group, *seat));
        holders
    }

    /// Returns the members who hold the office by name. If there are none, every core member is treasurer or secretary.
    pub fn holders(self, group: &Group, now: u64) -> Vec<SeatId> {
        match self {
            Self::Treasurer => group.holders_of(TREASURER_ROLE, now),
            Self::Secretary => {
                let mut holders = appointed_keepers(group, now);
                if holders.is_empty() {
                    holders.extend(latest_inviter(group));
                }
                holders
            }
            Self::Any => {
                let roles = group.state.about.roles.iter();
                roles
                    .flat_map(|view| group.holders_of(&view.role.name, now))
                    .collect()
            }
            Self::Inviter => {
                let batches = group.batches().iter();
                let open = batches.filter(|batch| group.is_open(batch, now));
                open.map(|batch| batch.spec.inviter).collect()
            }
        }
    }
}

fn has_had_officers(group: &Group, now: u64) -> bool {
    let mut roles = group.state.about.roles.iter();
    roles.any(|view| group.last_ended_term(&view.role.name, now).is_some())
}

/// A federation's voters stand for its co-ops, so its founder counts without a vote.
fn longest_standing(group: &Group) -> Option<SeatId> {
    let mut members = group.state.seats.held();
    let is_founder = |seat: &SeatView| group.is_federation() && seat.seat == SeatId(1);
    let first = members
        .find(|seat| (seat.standing.is_core() || is_founder(seat)) && !seat.holder.is_group());
    first.map(|seat| seat.seat)
}

fn appointed_keepers(group: &Group, now: u64) -> Vec<SeatId> {
    let roles = [SECRETARY_ROLE, MEMBERSHIP_ROLE];
    roles.map(|role| group.holders_of(role, now)).concat()
}

/// Whether the inviter of the next batch will keep the register, because no role does.
pub(crate) fn register_passes_to_inviter(group: &Group, now: u64) -> bool {
    appointed_keepers(group, now).is_empty()
}

/// Returns who issued the latest list of invitations, unless they have left.
fn latest_inviter(group: &Group) -> Option<SeatId> {
    let inviter = group.batches().last()?.spec.inviter;
    let seat = group.state.seats.get(inviter)?;
    seat.left_at.is_none().then_some(inviter)
}
