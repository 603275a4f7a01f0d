//! A joint group waits for its founding groups, so that the first to join can't decide alone.

use cosmwasm_std::{Addr, WasmMsg};
use folkmoot_api::founding::SetUp;
use folkmoot_api::special_rules::{SpecialRule, SpecialRules};
use folkmoot_group::action::Action;
use folkmoot_group::charter::{CharterSpec, Round};
use folkmoot_group::limits::{MAX_RETURNED_CONTRIBUTIONS, MAX_WAIT_SECONDS};
use folkmoot_group::msg::{Claimant, ExecuteMsg, ProposeUnder, QueryMsg, SeatSpec, SubgroupView};
use folkmoot_presets::officers::{CHAIR, office};
use folkmoot_presets::{Preset, Setting};
use folkmoot_rules::{Rule, SeatId, Seconds};

use super::{NewGroup, income};
use crate::world::roles::rotating;
use crate::world::{Attempt, CODE, Group, Person, World, actions, charter, spec, wasm};

const LEAD: Seconds = Seconds::days(5);
pub const YEAR: Seconds = Seconds(MAX_WAIT_SECONDS);
const PRESET: &str = "equal-partnership";
const TOO_EARLY: &str = "nobody has been able to decide";

/// A joint group of clubs that have one member each.
pub struct Stall {
    pub world: World,
    pub joint: Group,
    pub clubs: Vec<(Person, Group)>,
}

fn joint_charter(preset: &str) -> CharterSpec {
    let setting = Setting {
        max_lead_time: Some(LEAD),
        ..Setting::default()
    };
    preset.parse::<Preset>().unwrap().charter(&setting)
}

fn clubs(world: &World, count: usize) -> Vec<(Person, Group)> {
    let found = |person: Person| {
        let club = world.group(&person.name).people([&person]).found();
        (person, club)
    };
    world.crowd("club", count).into_iter().map(found).collect()
}

fn seats(clubs: &[(Person, Group)]) -> Vec<SeatSpec> {
    clubs.iter().map(|(_, club)| club.seat_spec(LEAD)).collect()
}

fn wait_until(time: u64) -> SetUp {
    let mut settings = SetUp::default();
    settings.wait_until = Some(time);
    settings
}

impl Stall {
    /// Founds the group in one message, or in several if it has `settings`. The `people` are voters too.
    pub fn found(
        world: World,
        preset: &str,
        count: usize,
        people: &[Person],
        settings: Option<SetUp>,
    ) -> Self {
        let clubs = clubs(&world, count);
        let founding = world
            .group("Stall")
            .charter_spec(joint_charter(preset))
            .seats(seats(&clubs))
            .people(people);
        let joint = match settings {
            None => founding.found(),
            Some(settings) => {
                let founder = founding.founder();
                let joint = founding.unfinished().found();
                for msg in [ExecuteMsg::from(settings), ExecuteMsg::Found {}] {
                    world.attempt(&founder, &joint.address, &msg).ok();
                }
                joint
            }
        };
        Self {
            world,
            joint,
            clubs,
        }
    }

    fn of(count: usize, settings: Option<SetUp>) -> Self {
        Self::found(World::new(), PRESET, count, &[], settings)
    }

    fn decides(&self, index: usize, action: Action) {
        let (person, club) = &self.clubs[index];
        club.decides(&[person], "Stall", vec![action]);
    }

    pub fn joins(&self, index: usize) {
        self.decides(index, actions::join(&self.joint, LEAD));
        self.decides(index, Action::appoint(SeatId(1)));
    }

    pub fn leaves(&self, index: usize) {
        self.decides(index, actions::leave(&self.joint));
    }

    pub fn contributes(&self, index: usize, amount: u128) {
        self.clubs[index].1.receives(amount);
        self.decides(index, actions::contribute(&self.joint, amount));
    }

    /// Has a club's representative propose a payment to himself.
    pub fn proposes(&self, index: usize) -> Attempt {
        let (person, club) = &self.clubs[index];
        let msg = ExecuteMsg::ProposeUpstream {
            group: self.joint.address.to_string(),
            proposal: spec("Pay me", vec![actions::spend(&person.address, 1)]),
        };
        person.sends(club, &msg)
    }

    pub fn is_wound_up(&self) -> Attempt {
        let msg = ExecuteMsg::WindUp { denoms: vec![] };
        self.world.cosmos("A stranger").sends(&self.joint, &msg)
    }

    fn upgrades(&self) {
        let address = &self.joint.address;
        let migrate = WasmMsg::Migrate {
            contract_addr: address.into(),
            new_code_id: self.world.store_group_code(CODE),
            msg: b"{}".into(),
        };
        self.world.attempt_msg(address, migrate.into()).ok();
    }

    fn due_to(&self, address: &Addr) -> u128 {
        self.joint.due_to(&Claimant::Address(address.into()))
    }
}

#[test]
fn the_first_of_two_groups_waits_for_the_second_whatever_time_the_founder_names() {
    let duration_by_mistake = Seconds::days(30).0;
    for time in [
        None,
        Some(duration_by_mistake),
        Some(World::new().now() + 1_000),
    ] {
        let stall = Stall::of(2, time.map(wait_until));
        stall.joins(0);
        stall.world.advance(Seconds::days(400));
        stall.proposes(0).refused("1 of 2");
        let absent = stall.joint.founding().absent.unwrap();
        assert_eq!((absent.needed(), absent.groups), (1, vec![SeatId(2)]));
        stall.joins(1);
        assert_eq!(stall.joint.founding().absent, None);
        stall.proposes(0).ok();
        assert_eq!(stall.joint.newest().view().electorate.seats, 2);
    }
}

#[test]
fn a_founder_can_turn_the_wait_off_and_a_representative_still_cannot_vote_by_proposing() {
    let mut settings = wait_until(0);
    let round = Round::new(Rule::unanimity(), Seconds::days(7));
    let major = SpecialRule::for_members("major", vec![], round);
    settings.special_rules = Some(SpecialRules::new(vec![major]));
    let stall = Stall::of(2, Some(settings));
    stall.joins(0);
    stall.proposes(0).ok();

    let (person, club) = &stall.clubs[0];
    let mut msg = ProposeUnder::new(spec("Ours", vec![]), "major");
    msg.group = Some(stall.joint.address.to_string());
    msg.vote = true;
    person
        .sends(club, &ExecuteMsg::from(msg))
        .refused("can't vote by proposing");
}

#[test]
fn people_who_have_no_vote_under_the_rules_do_not_make_up_the_majority() {
    let world = World::new();
    let officers = world.crowd("officer", 2);
    let stall = Stall::found(world, "federation", 2, &officers, None);
    stall.joins(0);
    stall.proposes(0).refused("1 of 2");
    stall.joins(1);
    stall.proposes(0).ok();
}

#[test]
fn a_subgroup_that_a_decision_creates_waits_too() {
    let world = World::new();
    let clubs = clubs(&world, 2);
    let (person, parent) = &clubs[0];
    parent.receives(600);
    let found = actions::found_subgroup("Stall", joint_charter(PRESET), seats(&clubs), 600);
    parent.decides(&[person], "A stall", vec![found]);
    let subgroups: Vec<SubgroupView> = parent.ask(&QueryMsg::Subgroups {
        start_after: None,
        limit: None,
    });
    let stall = Stall {
        joint: world.group_at("Stall", &subgroups[0].group),
        world,
        clubs,
    };
    stall.joins(1);
    stall.proposes(1).refused("1 of 2");
    stall.joins(0);
    stall.proposes(1).ok();
}

#[test]
fn a_person_who_waits_for_a_group_takes_no_office_and_keeps_no_books() {
    let world = World::new();
    let pat = world.cosmos("Pat");
    let mut rules = joint_charter(PRESET);
    rules.roles = vec![rotating("keeper", LEAD), office(CHAIR)];
    let seats = seats(&clubs(&world, 1));
    let founding = world.group("Stall").charter_spec(rules).people([&pat]);
    let joint = founding.seats(seats).found();
    let role = "keeper".to_owned();
    let nomination = ExecuteMsg::Nominate {
        role: CHAIR.into(),
        seat: SeatId(1),
    };
    let allowance = ExecuteMsg::SpendAllowance {
        role: role.clone(),
        to: pat.address.to_string(),
        amount: income("").amount,
        reason: "Mine".into(),
    };
    for msg in [
        ExecuteMsg::Rotate { role },
        nomination,
        allowance,
        ExecuteMsg::RecordEntry(income("Mine")),
        ExecuteMsg::Invite(crate::invitations::places(5)),
    ] {
        pat.sends(&joint, &msg).refused("1 of 2");
    }
    pat.gives(&joint, 70);
    pat.leaves(&joint).ok();
    assert_eq!(pat.balance(), 70);
}

#[test]
fn invited_people_count_as_voters_only_while_a_group_is_absent() {
    let world = World::new();
    let clubs = clubs(&world, 1);
    let mut seats = seats(&clubs);
    seats.insert(0, world.cosmos("Sue").seat());
    let coop = NewGroup::with_seats(world, joint_charter(PRESET), seats)
        .inviting(4, Seconds::ZERO)
        .found(SetUp::default());
    coop.welcomes(0);
    coop.proposes().refused("2 of 6");
    let (person, club) = &clubs[0];
    club.decides(&[person], "Join", vec![actions::join(&coop.group, LEAD)]);
    coop.proposes().ok();
}

#[test]
fn winding_up_returns_every_contribution_before_the_heir_gets_anything() {
    let stall = Stall::of(2, None);
    stall.joins(0);
    stall.contributes(0, 1_000);
    let donors = stall
        .world
        .crowd("donor", MAX_RETURNED_CONTRIBUTIONS as usize);
    for donor in &donors {
        donor.gives(&stall.joint, 5);
    }
    stall.world.mint(&stall.joint.address, 7);
    stall.is_wound_up().refused(TOO_EARLY);
    stall.world.advance(YEAR);

    let heir = stall.world.account("founder of Stall");
    assert_eq!(stall.joint.founding().abandoned_at, None);
    stall.is_wound_up().ok();
    assert!(stall.joint.founding().abandoned_at.is_some());
    assert_eq!(stall.due_to(&heir), 0);
    let (person, late) = &stall.clubs[1];
    late.can_not_do(
        &[person],
        vec![actions::join(&stall.joint, LEAD)],
        "ended at",
    );
    stall.is_wound_up().ok();
    assert!(donors.iter().all(|donor| donor.balance() == 5));
    assert_eq!(stall.clubs[0].1.balance(), 1_000);
    assert_eq!(stall.due_to(&heir), 7);
}

#[test]
fn an_upgrade_keeps_a_running_wait_and_starts_no_other() {
    for (wait, elapsed, keeps_waiting) in [
        (Some(30), 29, true),
        (Some(30), 30, false),
        (None, 0, false),
    ] {
        let world = World::with_code(wasm::alone("releases/0.4.4/folkmoot_group.wasm", CODE));
        let settings = wait.map(|days| {
            let mut settings = wait_until(Seconds::days(days).after(world.now()));
            settings.voters = Some(2);
            settings
        });
        let stall = Stall::found(world, PRESET, 2, &[], settings);
        stall.joins(0);
        stall.world.advance(Seconds::days(elapsed));
        stall.upgrades();
        stall.world.advance(Seconds::days(100));
        if keeps_waiting {
            stall.proposes(0).refused("1 of 2");
            stall.joins(1);
        }
        stall.proposes(0).ok();
    }
}

#[test]
fn the_relayer_that_creates_a_group_never_inherits_it() {
    let world = World::new();
    let ann = world.cosmos("Ann");
    let sister = world.account("A sister co-op");
    for first_heir in [Some(sister.to_string()), None] {
        let founding = world.group("Club").people([&ann]);
        let host = founding.founder();
        let unnamed = charter().with(|rules| rules.group_accounts = vec![host.to_string()]);
        let mut first = unnamed.spec();
        first.heir.clone_from(&first_heir);
        let group = founding.charter_spec(first).found();
        group.receives(50);
        group.decides(
            &[&ann],
            "New rules",
            vec![actions::amend(1, charter().spec())],
        );
        ann.leaves(&group).ok();
        let wound_up = ann.sends(&group, &ExecuteMsg::WindUp { denoms: vec![] });
        if let Some(heir) = first_heir {
            wound_up.ok();
            assert_eq!(group.due_to(&Claimant::Address(heir)), 50);
        } else {
            wound_up.refused("nothing is left");
        }
    }
}
