//! A federation changes its people: a delegate's successor, and an officer who is invited by the decision that elects her.

mod by_officers;
mod by_the_delegate;
mod invited_officers;

use folkmoot_api::founding::Reservation;
use folkmoot_api::reserved;
use folkmoot_group::action::Action;
use folkmoot_group::charter::{CharterSpec, Role};
use folkmoot_group::msg::{ExecuteMsg, KeysView, QueryMsg, SeatId, SeatView, Standing};
use folkmoot_presets::officers::{BOARD, CHAIR, TREASURER};
use folkmoot_rules::Status;

use crate::invitations::{Coop, places};
use crate::world::roles::{appoint, role};
use crate::world::{Attempt, Group, Person, Proposal, World, charter};

/// The seat of the Mill, whose delegate is Milo.
pub const MILL: SeatId = SeatId(3);

/// Sue chairs and Tess keeps the books, both without a vote. Milo, Dana and Eve are delegates.
pub struct Federation {
    pub coop: Coop,
    pub tess: Person,
    pub delegates: [Person; 3],
}

impl Federation {
    /// Milo is also a director.
    fn new() -> Self {
        Self::with_role(Role {
            places: 2,
            ..role(BOARD)
        })
    }

    fn with_role(board: Role) -> Self {
        let rules = charter()
            .role(role(CHAIR))
            .role(role(TREASURER))
            .role(board);
        let federation = Self::under(rules.spec());
        federation.decides(vec![appoint(MILL, BOARD)]);
        federation
    }

    pub fn under(charter: CharterSpec) -> Self {
        let world = World::new();
        let [sue, tess] = ["Sue", "Tess"].map(|name| world.cosmos(name));
        let delegates = ["Milo", "Dana", "Eve"].map(|name| world.cosmos(name));
        let group = world
            .group("Federation")
            .charter_spec(charter)
            .seats([&sue, &tess].map(|officer| officer.seat_as(Standing::Contributor)))
            .people(&delegates)
            .found();
        let federation = Self {
            coop: Coop { world, group, sue },
            tess,
            delegates,
        };
        federation.decides(vec![Action::AdoptDocument(
            Box::new(reserved::federation()),
        )]);
        federation.decides(vec![appoint(1, CHAIR), appoint(2, TREASURER)]);
        federation
    }

    pub const fn group(&self) -> &Group {
        &self.coop.group
    }

    pub fn person(&self, name: &str) -> Person {
        self.coop.world.cosmos(name)
    }

    /// Dana and Eve carry the vote.
    #[track_caller]
    pub fn passes(&self, actions: Vec<Action>) -> Proposal {
        let [_, dana, eve] = &self.delegates;
        self.group().passes(&[dana, eve], "A change", actions)
    }

    #[track_caller]
    pub fn decides(&self, actions: Vec<Action>) {
        let decision = self.passes(actions);
        if let Status::Delayed { until } = decision.status() {
            self.coop.world.advance_to(until);
        }
        decision.executes();
        assert_eq!(
            decision.status(),
            Status::Executed,
            "{:?}",
            decision.view().failure
        );
    }

    pub fn hands_over(&self, sender: &Person, seat: SeatId, to: &Person) -> Attempt {
        let wallet = to.wallet();
        sender.sends(self.group(), &ExecuteMsg::HandOver { seat, wallet })
    }

    /// Returns the result of the second officer's approval.
    #[track_caller]
    pub fn officers_hand_over(&self, seat: SeatId, to: &Person) -> Attempt {
        self.hands_over(&self.coop.sue, seat, to).ok();
        self.hands_over(&self.tess, seat, to)
    }

    pub fn completes(&self, seat: SeatId, successor: &Person) -> Attempt {
        successor.sends(self.group(), &ExecuteMsg::CompleteRecovery { seat })
    }

    pub fn keys(&self, seat: SeatId) -> Option<KeysView> {
        let (start_after, limit) = (None, None);
        let all: Vec<KeysView> = self.group().ask(&QueryMsg::Keys { start_after, limit });
        all.into_iter().find(|keys| keys.seat == seat)
    }

    /// Returns when a seat's recovery can be completed, if it has one.
    pub fn recovery_from(&self, seat: SeatId) -> Option<u64> {
        Some(self.keys(seat)?.recovery?.from)
    }

    pub fn has_representative(&self) -> bool {
        let all: Vec<SeatView> = self.group().ask(&QueryMsg::Representatives {});
        !all.is_empty()
    }

    pub fn reserved(&self) -> Vec<Reservation> {
        self.group().founding().reserved
    }
}

pub fn appoint_invited(role: &str, index: u32) -> Action {
    Action::AppointInvited {
        role: role.into(),
        list: places(1).list,
        index,
    }
}

/// Invites `count` people, and appoints the first.
pub fn inviting(role: &str, count: u32) -> Vec<Action> {
    vec![Action::Invite(places(count)), appoint_invited(role, 0)]
}
