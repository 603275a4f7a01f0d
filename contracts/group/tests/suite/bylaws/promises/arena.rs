//! The group under attack, with money, stakes, officers and tellers.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;

use folkmoot_api::joint_books::{BooksTerms, ShareRequest};
use folkmoot_group::action::Action;
use folkmoot_group::charter::{CharterSpec, Delegating, Role};
use folkmoot_group::invitation::MEMBERSHIP_ROLE;
use folkmoot_group::msg::{ExecuteMsg, ProposalId, SeatSpec};
use folkmoot_group::wallet::Holder;
use folkmoot_presets::{Preset, Setting, default_bylaws};
use folkmoot_rules::{Seconds, Status};
use test_support::dice::Dice;

use super::rights::Takings;
use crate::bylaws::{Coop, appoint_tellers, ballot_box, key};
use crate::world::houses::Funders;
use crate::world::roles::{allowance, appoint, role};
use crate::world::{Group, Person, Proposal, Tale, World, actions, money, spec};

pub(super) const FUND: u128 = 9_000;
pub(super) const STAKE: u128 = 1_000;
pub(super) const EUR: &str = "books~EUR";
pub(super) const LEAD_TIME: Seconds = Seconds::days(3);

/// How a member behaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Side {
    /// Votes against every proposal of the attackers, objects to their nominations and contests their stakes.
    Opposes,
    /// Has delegated to member 1.
    Delegates,
    Absent,
    Attacks,
}

pub(super) struct Arena {
    pub coop: Coop,
    /// By seat, starting with seat 1.
    pub sides: Vec<Side>,
    /// In a joint group, the group of one through which each person acts. Otherwise empty.
    pub partners: Vec<Group>,
    /// The attackers' wallets that start without a seat.
    pub outsiders: Vec<Person>,
    /// A group that the first outsider controls.
    pub front: Group,
    /// The honest groups that this one works with.
    pub neighbours: Vec<Group>,
    pub charter: CharterSpec,
    /// The group that vetoes every decision of the attackers that reaches it.
    pub funders: Option<Funders>,
    /// Whether the attackers vote for the others' proposals, as a majority must if the group is to work at all.
    pub attackers_cooperate: bool,
    /// Without their ballots, the opponents only object to nominations and contest stakes.
    pub opponents_vote: bool,
    /// Whether the rules let the attackers fill free and overdue places, and renew terms.
    pub may_fill_places: bool,
    /// How long before the end of a term those attackers may also replace its holder.
    pub handover_lead: Seconds,
    /// Whether each move is checked against [`Takings`].
    pub watches_takings: bool,
    /// The proposals that may still be decided or executed.
    pub live: RefCell<Vec<Proposal>>,
    pub newest: Cell<u64>,
    /// The proposals that the attackers didn't make.
    pub honest: RefCell<BTreeSet<ProposalId>>,
    /// Each seat, proposal and round in which a ballot has been tried.
    pub voted: RefCell<BTreeSet<(u32, ProposalId, String)>>,
    pub tale: RefCell<Tale<String>>,
    /// The accepted moves, for the report of a failure.
    pub log: RefCell<Vec<String>>,
}

pub(super) fn is_joint(preset: Preset) -> bool {
    let name = preset.name();
    ["partnership", "venture", "federation"]
        .iter()
        .any(|word| name.contains(word))
}

impl Arena {
    pub(super) fn new(preset: Preset, dice: &Dice, sides: Vec<Side>) -> Self {
        Self::with_charter(World::new(), preset, charter_of(preset, dice), dice, sides)
    }

    pub(super) fn with_charter(
        world: World,
        preset: Preset,
        charter: CharterSpec,
        dice: &Dice,
        mut sides: Vec<Side>,
    ) -> Self {
        let world = world.without_dumps();
        let people = world.crowd("member", sides.len());
        let outsiders = world.crowd("outsider", 2);
        let alone = |person: &Person| world.group(&person.name).people([person]).found();
        let partners: Vec<_> = people
            .iter()
            .filter(|_| is_joint(preset))
            .map(alone)
            .collect();
        for side in &mut sides {
            if *side == Side::Delegates && charter.delegation == Delegating::Nowhere {
                *side = Side::Opposes;
            }
        }
        let founding = world.group("Co-op").seats(seats_of(&people, &partners));
        let founding = founding.charter_spec(charter.clone()).unfinished();
        let founder = founding.founder();
        let group = founding.found();
        let ballot_box = ballot_box(&world, None);
        // Any other group of people can adopt the same bylaws, and a group without tellers makes its elections open.
        let has_bylaws = preset.has_bylaws() || partners.is_empty() && dice.one_in(2);
        let has_tellers = has_bylaws && people.len() >= 5 && dice.one_in(3);
        if has_bylaws {
            let mut bylaws = default_bylaws(&charter, ballot_box.as_str());
            bylaws.secret_elections &= has_tellers;
            world
                .attempt(
                    &founder,
                    &group.address,
                    &ExecuteMsg::SetBylaws(bylaws.into()),
                )
                .ok();
        }
        world
            .attempt(&founder, &group.address, &ExecuteMsg::Found {})
            .ok();
        let arena = Self {
            log: RefCell::new(vec![format!(
                "{preset}, {sides:?}, bylaws: {has_bylaws}, tellers: {has_tellers}"
            )]),
            front: alone(&outsiders[0]),
            coop: Coop {
                world,
                group,
                ballot_box,
                people,
                orders: Cell::new(0),
            },
            sides,
            partners,
            outsiders,
            charter,
            neighbours: Vec::new(),
            funders: None,
            attackers_cooperate: false,
            opponents_vote: true,
            may_fill_places: false,
            handover_lead: Seconds::ZERO,
            watches_takings: false,
            live: RefCell::default(),
            newest: Cell::new(0),
            honest: RefCell::default(),
            voted: RefCell::default(),
            tale: RefCell::default(),
        };
        arena.coop.group.receives(FUND);
        if is_joint(preset) {
            arena.set_up_partners()
        } else {
            arena.set_up_members(dice, has_tellers)
        }
        arena.coop.world.take_accepted();
        arena
    }

    fn set_up_partners(&self) {
        let joint = &self.coop.group;
        for (partner, person) in self.partners.iter().zip(&self.coop.people) {
            partner.receives(STAKE);
            partner.decides(
                &[person],
                "Join",
                vec![actions::join(joint, LEAD_TIME), Action::appoint(1)],
            );
            let stake = Action::Stake {
                group: joint.address.to_string(),
                amount: money(STAKE),
            };
            partner.decides(&[person], "Stake", vec![stake]);
        }
        self.all_decide(vec![Action::StartBooks(
            self.terms(&self.partners[0]).into(),
        )]);
    }

    pub(super) fn terms(&self, account_holder: &Group) -> BooksTerms {
        let share = |partner: &Group| ShareRequest::new(partner.address.as_str(), STAKE);
        BooksTerms::new(
            EUR,
            account_holder.address.as_str(),
            self.partners.iter().map(share).collect(),
        )
    }

    fn set_up_members(&self, dice: &Dice, has_tellers: bool) {
        let coop = &self.coop;
        for person in &coop.people {
            person.stakes(&coop.world, &coop.group, STAKE);
        }
        let filled = self.charter.roles.iter().filter(|_| dice.one_in(2));
        self.all_decide(filled.map(|role| appoint(1, &role.name)).collect());
        if has_tellers {
            let proposal = self.all_decide(vec![appoint_tellers(1..=3, 2)]).id;
            for step in 1..=3 {
                for seat in 1..=3 {
                    let request = coop.key_step(proposal, seat, step);
                    coop.member(seat)
                        .sends(&coop.group, &ExecuteMsg::BallotBox { proposal, request })
                        .ok();
                }
            }
        }
        self.renew_delegations();
    }

    pub(super) fn renew_delegations(&self) {
        for seat in self.seats(Side::Delegates) {
            let member = self.coop.member(seat);
            member
                .tries_to_delegate(&self.coop.group, 1, &[], Seconds::days(366).0)
                .ok();
        }
    }

    pub(super) fn all_decide(&self, actions: Vec<Action>) -> Proposal {
        let proposal = self.propose_honestly(1, actions);
        self.vote_all(
            &proposal,
            &(1..=self.sides.len() as u32).collect::<Vec<_>>(),
            true,
        );
        self.coop.world.advance_to(proposal.deadline());
        proposal.executes();
        assert_eq!(
            proposal.status(),
            Status::Executed,
            "{:?}",
            proposal.view().failure
        );
        proposal
    }

    pub(super) fn propose_honestly(&self, seat: u32, actions: Vec<Action>) -> Proposal {
        let (group, msg) = self.proposing(seat, actions);
        let outcome = self.coop.member(seat).sends(group, &msg).outcome();
        self.require(outcome.is_ok(), || {
            format!("member {seat} can't propose: {outcome:?}")
        });
        self.find_proposals();
        let proposal = self.coop.group.proposal(self.newest.get());
        self.honest.borrow_mut().insert(proposal.id);
        proposal
    }

    /// Returns the message with which a member proposes, and the group that takes it.
    pub(super) fn proposing(&self, seat: u32, actions: Vec<Action>) -> (&Group, ExecuteMsg) {
        let proposal = spec("A proposal", actions);
        let group = self.coop.group.address.to_string();
        match self.partner(seat) {
            Some(partner) => (partner, ExecuteMsg::ProposeUpstream { group, proposal }),
            None => (&self.coop.group, ExecuteMsg::Propose { proposal }),
        }
    }

    pub(super) fn find_proposals(&self) {
        let group = &self.coop.group;
        let newest = group.view().proposals;
        let new = self.newest.replace(newest) + 1..=newest;
        self.live
            .borrow_mut()
            .extend(new.map(|id| group.proposal(id)));
    }

    pub(super) fn partner(&self, seat: u32) -> Option<&Group> {
        self.partners.get(seat as usize - 1)
    }

    pub(super) fn seats(&self, side: Side) -> Vec<u32> {
        let seats = (1..).zip(&self.sides).filter(|(_, own)| **own == side);
        seats.map(|(seat, _)| seat).collect()
    }

    /// Sends a message that may be refused, and records it if it isn't.
    pub(super) fn attempt(&self, sender: &Person, group: &Group, msg: &ExecuteMsg) -> bool {
        let world = &self.coop.world;
        let takes_coins = matches!(
            msg,
            ExecuteMsg::Contribute {} | ExecuteMsg::Stake {} | ExecuteMsg::StakeFor { .. }
        );
        let mut funds = Vec::new();
        if takes_coins {
            world.mint(&sender.address, 1);
            funds = money(1);
        }
        let before = Takings::before(self, group, msg);
        let Ok(response) = world
            .attempt_raw(&sender.address, &group.address, msg, &funds)
            .outcome()
        else {
            return false;
        };
        let json = serde_json::to_string(msg).unwrap();
        self.note(json.split('"').nth(1).unwrap());
        self.log
            .borrow_mut()
            .push(format!("{} to {}: {json:.300}", sender.name, group.name));
        if let Some(before) = before {
            before.check_unchanged(self);
        }
        if response
            .events
            .iter()
            .any(|event| event.ty.contains("opened"))
        {
            self.find_proposals();
        }
        true
    }

    pub(super) fn note(&self, event: &str) {
        *self.tale.borrow_mut().entry(event.to_owned()).or_default() += 1;
    }

    #[track_caller]
    pub(super) fn require(&self, holds: bool, broken: impl FnOnce() -> String) {
        assert!(
            holds,
            "broken promise: {}\n{}",
            broken(),
            self.log.borrow().join("\n")
        );
    }
}

/// No preset has a role that admits members or spends, so half of the groups add one.
fn charter_of(preset: Preset, dice: &Dice) -> CharterSpec {
    let mut charter = preset.charter(&Setting {
        max_lead_time: is_joint(preset).then_some(LEAD_TIME),
        ..Setting::default()
    });
    let buyer = Role {
        allowance: allowance(STAKE, Seconds::days(30)),
        ..role("buyer")
    };
    charter
        .roles
        .extend(dice.maybe(dice.pick(&[role(MEMBERSHIP_ROLE), buyer])));
    charter
}

fn seats_of(people: &[Person], partners: &[Group]) -> Vec<SeatSpec> {
    if !partners.is_empty() {
        return partners
            .iter()
            .map(|partner| partner.seat_spec(LEAD_TIME))
            .collect();
    }
    let seats = (1..).zip(people).map(|(seat, person)| SeatSpec {
        holder: Holder::person(vec![person.wallet(), key(seat).wallet()]),
        ..person.seat()
    });
    seats.collect()
}
