//! Recovery: the same person gets a new wallet and keeps everything, and nobody else gains by it.

mod attacks;
mod disputes;
mod lost;

use folkmoot_group::action::Action;
use folkmoot_group::charter::GUARDIAN_ROLE;
use folkmoot_group::msg::{ExecuteMsg, KeysView, QueryMsg, Recovery, RecoveryPlan};
use folkmoot_rules::{SeatId, Seconds};

use crate::world::roles::{appoint, role};
use crate::world::{Attempt, Group, Person, World, charter, open_cycle};

const NOTICE: Seconds = Seconds::days(7);
const ANN: SeatId = SeatId(1);
const FROZEN: &str = "its money and wallets are frozen";

/// Five members. Ann has 4,000 free and 6,000 in a cycle. `old` is the wallet in her seat, and `new` is in no seat.
struct Club {
    world: World,
    group: Group,
    old: Person,
    new: Person,
    code: Person,
    /// Seats 2 to 5.
    others: [Person; 4],
    cycle_ends_at: u64,
}

impl Club {
    fn new() -> Self {
        let world = World::new();
        let [old, new, code] =
            ["Ann", "Ann's new phone", "Ann's code"].map(|name| world.cosmos(name));
        let others = ["Ben", "Cleo", "Dan", "Eve"].map(|name| world.cosmos(name));
        let mut guardian = role(GUARDIAN_ROLE);
        guardian.places = 3;
        let rules = charter().role(guardian).role(role("chair"));
        let rules = rules.delegation(folkmoot_group::charter::Delegating::InVotes);
        let founding = world.group("Club").people([&old]).people(&others);
        let group = founding.charter(&rules).found();
        old.stakes(&world, &group, 10_000);
        old.pledges(&group, 6_000).ok();
        let cycle_ends_at = world.now() + Seconds::days(300).0;
        let club = Self {
            world,
            group,
            old,
            new,
            code,
            others,
            cycle_ends_at,
        };
        club.decides(vec![open_cycle(cycle_ends_at)]);
        club
    }

    fn voters(&self) -> Vec<&Person> {
        self.others.iter().collect()
    }

    #[track_caller]
    fn decides(&self, actions: Vec<Action>) {
        self.group.decides(&self.voters(), "A decision", actions);
    }

    #[track_caller]
    fn can_not_do(&self, action: Action, reason: &str) {
        self.group.can_not_do(&self.voters(), vec![action], reason);
    }

    /// Sets Ann's recovery code and these guardians, and waits out the notice.
    fn with_plan(self, guardians: &[u32]) -> Self {
        let plan = plan(guardians, Some(&self.code));
        self.old.sends(&self.group, &plan).ok();
        self.world.advance(NOTICE);
        self
    }

    fn with_charter_guardians(self) -> Self {
        self.decides([2, 3, 4].map(|seat| appoint(seat, GUARDIAN_ROLE)).into());
        self
    }

    fn approves(&self, guardian: usize, wallet: &Person) -> Attempt {
        self.others[guardian - 2].sends(&self.group, &approve(wallet))
    }

    fn uses_code(&self, wallet: &Person) -> Attempt {
        let (seat, wallet) = (ANN, wallet.wallet());
        let msg = ExecuteMsg::RecoverWithCode { seat, wallet };
        self.code.sends(&self.group, &msg)
    }

    fn contests(&self) -> Attempt {
        self.old.sends(&self.group, &ExecuteMsg::ContestRecovery {})
    }

    fn completes(&self, wallet: &Person) -> Attempt {
        wallet.sends(&self.group, &ExecuteMsg::CompleteRecovery { seat: ANN })
    }

    /// Takes all of Ann's money out with this wallet, and checks that it receives all of it.
    #[track_caller]
    fn all_goes_to(&self, wallet: &Person) {
        let Self { world, group, .. } = self;
        wallet.takes_back(group, 4_000).ok();
        world.advance_to(self.cycle_ends_at);
        group.settles(world, ANN).ok();
        let claimant = folkmoot_group::msg::Claimant::Seat(ANN);
        group.pays(world, &claimant).ok();
        assert_eq!((wallet.balance(), group.balance()), (10_000, 0));
    }
}

/// Returns the `keys` entry of seat 1.
pub fn keys(group: &Group) -> Option<KeysView> {
    let all: Vec<KeysView> = group.ask(&QueryMsg::Keys {
        start_after: None,
        limit: None,
    });
    all.into_iter().find(|view| view.seat == ANN)
}

fn recovery(group: &Group) -> Option<Recovery> {
    keys(group)?.recovery
}

pub fn plan(guardians: &[u32], code: Option<&Person>) -> ExecuteMsg {
    ExecuteMsg::SetRecoveryPlan {
        plan: RecoveryPlan {
            guardians: guardians.iter().copied().map(SeatId).collect(),
            code: code.map(Person::wallet),
        },
    }
}

fn approve(wallet: &Person) -> ExecuteMsg {
    let (seat, wallet) = (ANN, wallet.wallet());
    ExecuteMsg::ApproveRecovery { seat, wallet }
}

fn recover(wallet: &Person) -> Action {
    let (seat, wallet) = (ANN, wallet.wallet());
    Action::RecoverSeat { seat, wallet }
}

fn settle(wallet: Option<&Person>) -> Action {
    let (seat, wallet) = (ANN, wallet.map(Person::wallet));
    Action::SettleRecovery { seat, wallet }
}

fn hand_over(group: &Group, seat: u32, to: &Person) -> Action {
    Action::ChangeSeat {
        seat: SeatId(seat),
        revision: group.seat(seat).revision,
        name: None,
        standing: None,
        holder: Some(to.seat().holder),
        weight: None,
    }
}
