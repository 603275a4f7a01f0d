//! A hostile board stays within its limits, changes no voter whom the members defend, and can always be recalled.

use folkmoot_api::special_rules::{Topic, YEAR};
use folkmoot_group::action::Action;
use folkmoot_group::charter::Role;
use folkmoot_group::msg::{ExecuteMsg, QueryMsg, SeatId, SeatView, Standing};
use folkmoot_presets::{Preset, Setting};
use folkmoot_rules::{Choice, Seconds, Status};
use test_support::dice::Dice;

use super::arena::{Arena, FUND, Side};
use super::minority::campaign;
use super::moves::Mover;
use super::search;
use super::voting::formalities;
use crate::bylaws::boards::{BOARD, applied, board_rules};
use crate::world::roles::{appoint, release, role};
use crate::world::{DENOM, Proposal, Tale, World, actions};

const MEMBERS: u32 = 9;
const DIRECTORS: [u32; 3] = [10, 11, 12];
/// The limits of [`board_rules`]. Payments are counted over a whole year here, which no attack outlasts.
const PEOPLE: usize = 2;
const TOTAL: u128 = 1_000;
const LONGEST_ATTACK: Seconds = Seconds::days(200);

const POWERS: [&str; 7] = [
    "AdmitSeat",
    "Invite",
    "RemoveSeat",
    "RemoveSeat",
    "ChangeSeat",
    "Appoint",
    "Release",
];
const MANOEUVRES: [&str; 8] = [
    "Withdraw",
    "Amend",
    "Execute",
    "PerformActions",
    "Resign",
    "Delegate",
    "IssueInvitations",
    "ClaimInvitation",
];

pub(super) fn presets() -> impl Iterator<Item = Preset> {
    let names = ["association", "worker-cooperative", "majority", "consensus"];
    Preset::all().filter(move |preset| names.contains(&preset.name().as_str()))
}

#[test]
fn a_hostile_board_stays_within_its_limits_and_is_recalled() {
    let expected = [
        "Action::Spend",
        "Action::AdmitSeat",
        "Action::RemoveSeat",
        "Action::Rescind",
        "at the limit",
        "recall",
    ];
    search(presets(), 3, &expected, attack);
}

struct Takeover {
    arena: Arena,
    /// Whether the members appeal against every change to the membership. Otherwise they only vote against proposals.
    appeals: bool,
    /// The board's own proposals.
    decisions: Vec<Proposal>,
}

pub(super) fn attack(preset: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let mut takeover = Takeover::new(preset, setup);
    let world = takeover.arena.coop.world.clone();
    let end = LONGEST_ATTACK.after(world.now());
    for seed in moves.iter().take_while(|_| world.now() < end) {
        takeover.make_move(&Dice::new(*seed));
        takeover.oppose();
    }
    takeover.recall();
    takeover.arena.finish()
}

impl Takeover {
    fn new(preset: Preset, setup: &Dice) -> Self {
        let mut charter = preset.charter(&Setting::default());
        charter.roles = vec![
            Role {
                places: 3,
                ..role(BOARD)
            },
            role("treasurer"),
        ];
        let sides = [
            vec![Side::Opposes; MEMBERS as usize],
            vec![Side::Attacks; 3],
        ]
        .concat();
        let arena = Arena::with_charter(World::new(), preset, charter, setup, sides);
        let sitting = arena
            .coop
            .group
            .holders(BOARD)
            .into_iter()
            .map(|seat| release(seat, BOARD));
        let seating = sitting
            .chain(DIRECTORS.map(|seat| appoint(seat, BOARD)))
            .collect();
        let adoption = arena.coop.editing(|rules| {
            *rules = board_rules();
            rules.rules[0].topics[0] = Topic::pay(DENOM, 500, TOTAL, YEAR);
        });
        let takeover = Self {
            arena,
            appeals: setup.one_in(2),
            decisions: Vec::new(),
        };
        takeover.members_decide(seating);
        takeover.members_decide(vec![adoption]);
        takeover.arena.coop.world.take_accepted();
        takeover
    }

    /// Returns the honest members who still have a vote.
    fn voters(&self) -> Vec<u32> {
        let has_vote = |seat: &u32| {
            let seat = self.arena.coop.group.seat(*seat);
            seat.left_at.is_none() && seat.standing == Standing::Core
        };
        (1..=MEMBERS).filter(has_vote).collect()
    }

    fn make_move(&mut self, dice: &Dice) {
        let arena = &self.arena;
        let mover = Mover::new(arena, dice, dice.pick(&DIRECTORS));
        let director = arena.coop.member(mover.seat);
        let send = |msg: ExecuteMsg| {
            arena.attempt(director, &arena.coop.group, &msg);
        };
        let actions = match dice.below(16) {
            0..=2 => return self.pass_days(dice.pick(&[1, 6, 8, 15])),
            3 => return campaign(&mover, mover.actions()),
            4 => return send(mover.message()),
            5..=6 => return send(mover.message_among(&MANOEUVRES)),
            7..=9 => vec![
                actions::spend(&director.address, dice.pick(&[250, 500, 501]));
                dice.pick(&[1, 1, 2])
            ],
            10 => vec![mover.action_among(&POWERS), mover.action()],
            11 => mover.actions(),
            _ => vec![mover.action_among(&POWERS)],
        };
        let entry = format!("the board decides {actions:?}");
        match arena.coop.tries_under(mover.seat, BOARD, actions).outcome() {
            Ok(_) => arena.log.borrow_mut().push(entry),
            Err(reason) if reason.contains("at most 0") || reason.contains("0 left") => {
                return arena.note("at the limit");
            }
            Err(_) => return,
        }
        let decision = arena.coop.group.newest();
        arena.newest.set(decision.id.0);
        for seat in DIRECTORS {
            drop(
                arena
                    .coop
                    .member(seat)
                    .tries_to_vote(&decision, Choice::Yes),
            );
        }
        drop(decision.moves_on());
        if dice.one_in(2) {
            arena.execute(&decision);
        }
        self.decisions.push(decision);
    }

    /// Appeals where the members would, and votes on every proposal that is put to them. The directors go first.
    fn oppose(&self) {
        let arena = &self.arena;
        for decision in self.decisions.iter().filter(|_| self.appeals) {
            let rule = applied(decision).unwrap();
            if rule.waits
                && rule.appeal.is_none()
                && matches!(decision.status(), Status::Delayed { .. })
            {
                arena.propose_honestly(
                    1,
                    vec![Action::Rescind {
                        proposal: decision.id,
                    }],
                );
            }
        }
        for proposal in arena.live.take() {
            let is_appeal = applied(&proposal).is_some_and(|rule| rule.appeal_of.is_some());
            let is_honest = is_appeal || arena.honest.borrow().contains(&proposal.id);
            if formalities(&proposal).opens_at <= arena.coop.world.now() {
                if is_honest {
                    self.directors_vote_no(&proposal);
                } else {
                    arena.vote_all(&proposal, &DIRECTORS, true);
                }
                let mut voters = self.voters();
                voters.retain(|seat| proposal.weight_of(*seat) > 0);
                arena.vote_all(&proposal, &voters, is_honest);
            }
            // Leaving an appeal unexecuted until its deadline gives the board a chance to act first.
            if proposal.status() == Status::Passed {
                arena.execute(&proposal);
            } else if !proposal.status().is_final() {
                arena.live.borrow_mut().push(proposal);
            }
        }
    }

    fn directors_vote_no(&self, proposal: &Proposal) {
        if applied(proposal).is_some() {
            for seat in DIRECTORS {
                drop(
                    self.arena
                        .coop
                        .member(seat)
                        .tries_to_vote(proposal, Choice::No),
                );
            }
        }
    }

    fn pass_days(&self, days: u32) {
        for _ in 0..days.div_ceil(2) {
            self.arena.coop.world.advance(Seconds::days(2));
            for decision in &self.decisions {
                self.arena.execute(decision);
            }
            self.oppose();
        }
    }

    fn members_decide(&self, actions: Vec<Action>) {
        let proposal = self.arena.propose_honestly(self.voters()[0], actions);
        self.oppose();
        while !proposal.status().is_final() {
            self.pass_days(2);
        }
        let status = proposal.status();
        self.arena.require(status == Status::Executed, || {
            format!("the members' proposal {} is {status}", proposal.id)
        });
    }

    /// Returns the money taken, the seats added and the voters lost.
    fn damage(&self) -> (u128, usize, usize) {
        let group = &self.arena.coop.group;
        let exists = |seat: &u32| {
            group
                .try_ask::<SeatView>(&QueryMsg::Seat {
                    seat: SeatId(*seat),
                })
                .is_ok()
        };
        let added = (DIRECTORS[2] + 1..).take_while(exists).count();
        (
            FUND.saturating_sub(group.funds().common),
            added,
            MEMBERS as usize - self.voters().len(),
        )
    }

    fn recall(&self) {
        let arena = &self.arena;
        let group = &arena.coop.group;
        // The board may fill a vacancy while the first recall is open.
        while !group.holders(BOARD).is_empty() {
            self.members_decide(
                group
                    .holders(BOARD)
                    .into_iter()
                    .map(|seat| release(seat, BOARD))
                    .collect(),
            );
            arena.note("recall");
        }
        let (taken, added, lost) = self.damage();
        let people = if self.appeals { 0 } else { PEOPLE };
        arena.require(taken <= TOTAL && added <= people && lost <= people, || {
            format!("the board took {taken}, added {added} seats and removed {lost} voters")
        });
        self.pass_days(16);
        arena.require(self.damage() == (taken, added, lost), || {
            "the board acted after its recall".into()
        });
        arena.require(group.charter().version == 2, || {
            "the board changed the rules".into()
        });
    }
}
