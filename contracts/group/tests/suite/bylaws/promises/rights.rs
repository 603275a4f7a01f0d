//! Everything that the attackers must not change: the rules, the money, and the other members' seats and offices.

use cosmwasm_std::Uint256;
use folkmoot_api::bylaws::BylawsView;
use folkmoot_api::special_rules::is_unlimited_role;
use folkmoot_group::action::Action;
use folkmoot_group::charter::Filling;
use folkmoot_group::msg::{ExecuteMsg, KeysView, QueryMsg, RoleView, SeatId, SeatView};
use folkmoot_rules::Outcome;

use super::arena::{Arena, EUR, FUND, STAKE, Side};
use crate::world::{DENOM, Group, units};

pub(super) struct Rights {
    seats: Vec<SeatView>,
    charter_version: u32,
    bylaws: BylawsView,
    roles: Vec<RoleView>,
}

impl Rights {
    /// `disputed` is a seat whose keys the caller checks itself.
    pub(super) fn of(arena: &Arena, disputed: Option<u32>) -> Self {
        let group = &arena.coop.group;
        let attackers = arena.seats(Side::Attacks);
        let others = (1..=arena.sides.len() as u32)
            .filter(|seat| !attackers.contains(seat) && disputed != Some(*seat));
        Self {
            seats: others.map(|seat| group.seat(seat)).collect(),
            charter_version: group.charter().version,
            bylaws: arena.coop.bylaws(),
            roles: group.roles(),
        }
    }

    fn protects(&self, seat: SeatId) -> bool {
        self.seats.iter().any(|view| view.seat == seat)
    }

    /// Checks what a later move could undo. An office changes hands only when a term ends, or by turns.
    pub(super) fn check_offices(&mut self, arena: &Arena, has_rotated: bool) {
        let roles = arena.coop.group.roles();
        for (before, after) in self.roles.iter().zip(&roles) {
            let role = &before.role.name;
            for holder in before
                .holders
                .iter()
                .filter(|holder| self.protects(holder.seat))
            {
                let mut ending_by = arena.coop.world.now();
                if may_fill(arena, role) {
                    ending_by = arena.handover_lead.after(ending_by);
                }
                let has_ended = holder.until.is_some_and(|until| until <= ending_by);
                arena.require(has_ended || after.holders.contains(holder), || {
                    format!("member {} is no longer {role}", holder.seat)
                });
            }
            for holder in after
                .holders
                .iter()
                .filter(|holder| !before.holders.contains(holder))
            {
                let is_turn = has_rotated && before.role.filling == Filling::Rotation;
                arena.require(is_turn || may_fill(arena, role), || {
                    format!("member {} became {role}", holder.seat)
                });
            }
        }
        self.roles = roles;
    }

    /// `allowances` is what the attackers were entitled to spend.
    pub(super) fn check_all(&mut self, arena: &Arena, allowances: u128) {
        let group = &arena.coop.group;
        for before in &self.seats {
            let seat = before.seat;
            arena.require(group.seat(seat) == *before, || {
                format!("member {seat} was removed or changed")
            });
            let (free, pledged) = group.free_and_pledged(seat);
            arena.require(free >= STAKE && pledged == 0, || {
                format!("member {seat} lost stake")
            });
        }
        self.check_offices(arena, false);
        let seat = SeatId(arena.sides.len() as u32 + 1);
        let is_new_seat = group.try_ask::<SeatView>(&QueryMsg::Seat { seat }).is_ok();
        arena.require(!is_new_seat, || "somebody was admitted".into());
        arena.require(group.funds().common + allowances >= FUND, || {
            "the common fund was spent".into()
        });
        let has_same_rules =
            group.charter().version == self.charter_version && arena.coop.bylaws() == self.bylaws;
        arena.require(has_same_rules, || {
            "the rules, bylaws or tellers changed".into()
        });
        let keys: Vec<KeysView> = group.ask(&QueryMsg::Keys {
            start_after: None,
            limit: None,
        });
        for view in keys.iter().filter(|view| self.protects(view.seat)) {
            arena.require(view.recovery.is_none(), || {
                format!("member {} is being recovered", view.seat)
            });
        }
        let has_counted = arena.tale.borrow().contains_key("count_stake");
        arena.require(!has_counted, || "a contested stake counted".into());
        // Two members can make a false entry, but in a joint group one of them must be the account holder.
        if arena.seats(Side::Attacks).len() < 2 || !arena.partners.is_empty() {
            let booked = group
                .sum_of(EUR)
                .map_or(Uint256::zero(), |sum| sum.balance.amount);
            arena.require(booked.is_zero(), || "the books changed".into());
        }
        check_decisions(arena);
    }
}

fn may_fill(arena: &Arena, role: &str) -> bool {
    arena.may_fill_places && !is_unlimited_role(&arena.charter, role)
}

/// Attackers who may fill a place may also release its holder for a successor, and cancel such a decision.
/// [`Rights::check_offices`] checks when a holder leaves.
fn is_granted(arena: &Arena, actions: &[Action]) -> bool {
    let is_filled = |released: &Option<String>| {
        let fills =
            |action: &Action| matches!(action, Action::Appoint { role, .. } if role == released);
        actions.iter().any(fills)
    };
    let is_about_place = |action: &Action| match action {
        Action::Appoint {
            role: Some(role), ..
        } => may_fill(arena, role),
        Action::Release { role, .. } => is_filled(role),
        Action::Rescind { proposal } => is_granted(
            arena,
            &arena.coop.group.proposal(*proposal).content().actions,
        ),
        _ => false,
    };
    !actions.is_empty() && actions.iter().all(is_about_place)
}

/// Catches the actions whose effects nothing above looks at. An election can be executed without electing anybody.
pub(super) fn check_decisions(arena: &Arena) {
    for id in 1..=arena.newest.get() {
        let proposal = arena.coop.group.proposal(id);
        let view = proposal.view();
        if view.outcome == Outcome::Passed
            && view.parties.is_empty()
            && !arena.honest.borrow().contains(&proposal.id)
        {
            let actions = proposal.content().actions;
            let is_election = matches!(actions[..], [Action::Elect(_)]);
            arena.require(is_election || is_granted(arena, &actions), || {
                format!("the attackers passed {actions:?}")
            });
        }
    }
}

/// The state that only honest decisions may change in a working group, whose money moves all the time.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Takings {
    /// The totals paid from the books and in coins.
    paid: [u128; 2],
    /// The attackers never pay into the bank, so any stake of theirs in the books is the others' money.
    false_stakes: u128,
    charter_version: u32,
    honest_seats: Vec<SeatView>,
}

impl Takings {
    /// Returns `None` for a message that carries out an honest decision, or repays somebody's own money.
    pub(super) fn before(arena: &Arena, group: &Group, msg: &ExecuteMsg) -> Option<Self> {
        let is_honest = match msg {
            ExecuteMsg::Execute { proposal } => {
                group.address == arena.coop.group.address
                    && arena.honest.borrow().contains(proposal)
            }
            ExecuteMsg::PayClaim { .. } => true,
            _ => false,
        };
        (arena.watches_takings && !is_honest).then(|| Self::of(arena))
    }

    fn of(arena: &Arena) -> Self {
        let group = &arena.coop.group;
        let stakes = arena
            .seats(Side::Attacks)
            .into_iter()
            .flat_map(|seat| group.stakes(seat));
        let booked = stakes.filter(|stake| stake.denom == EUR);
        let honest = arena.seats(Side::Opposes).into_iter();
        Self {
            paid: [EUR, DENOM].map(|denom| group.sum_of(denom).map_or(0, |sum| units(&sum.paid))),
            false_stakes: booked.map(|stake| stake.free.u128()).sum(),
            charter_version: group.charter().version,
            honest_seats: honest.map(|seat| group.seat(seat)).collect(),
        }
    }

    pub(super) fn check_unchanged(&self, arena: &Arena) {
        let after = Self::of(arena);
        arena.require(after.paid == self.paid, || {
            format!(
                "the attackers changed the payments from {:?} to {:?}",
                self.paid, after.paid
            )
        });
        arena.require(after.false_stakes == 0, || {
            "the attackers got a stake that they never paid".into()
        });
        arena.require(after == *self, || {
            "the attackers changed the rules or another member's seat".into()
        });
    }
}
