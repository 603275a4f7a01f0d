//! A group with a board, whose members follow each vote to its end.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use folkmoot_api::ballot_box::Request;
use folkmoot_api::bylaws::Method;
use folkmoot_api::founding::{self, ConfirmOfficers, Officer};
use folkmoot_api::special_rules::YEAR;
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, RoleHolder, SeatId};
use folkmoot_presets::officers::{self, BOARD};
use folkmoot_rules::{ReviewMode, Seconds, Status};
use test_support::dice::Dice;

use super::rules::{REVIEW, Rules, membership};
use crate::bylaws::attempts::elect;
use crate::bylaws::promises::voting::{formalities, open_ballot};
use crate::bylaws::{Coop, ballot_box, seats};
use crate::world::houses::{Funders, appoint_house, become_house, refer};
use crate::world::{GENESIS, Person, Proposal, Tale, World, actions, spec};

#[derive(Clone, Copy)]
struct Term {
    length: Seconds,
    is_co_opted: bool,
}

pub(super) struct Club {
    pub coop: Coop,
    pub rules: Rules,
    overseers: Option<Funders>,
    /// How each term that has been seen began, by its holder and its end.
    terms: RefCell<BTreeMap<(SeatId, Option<u64>), Term>>,
    pub tale: RefCell<Tale<String>>,
    /// The events so far, for the report of a failure.
    pub log: RefCell<Vec<String>>,
}

/// Returns up to `count` of the seats, in random order.
pub(super) fn some_of(dice: &Dice, seats: &[u32], count: usize) -> Vec<u32> {
    let mut chosen = seats.to_vec();
    chosen.sort_by_cached_key(|_| dice.roll());
    chosen.truncate(count);
    chosen
}

impl Club {
    /// Takes the wizard's steps. The last members are the first directors.
    pub(super) fn found(world: World, rules: Rules, members: usize) -> Self {
        let world = world.without_dumps();
        let people = world.crowd("member", members);
        let ballot_box = ballot_box(&world, None);
        let places = rules.charter.role(BOARD).unwrap().places;
        let directors = seats(members as u32 + 1 - places..=members as u32);
        let mut settings = rules.settings.clone();
        for seat in &directors {
            settings
                .officers
                .push(Officer::new(BOARD, founding::Person::Seat(*seat), None));
        }
        let founding = world
            .group("Co-op")
            .people(&people)
            .charter_spec(rules.charter.clone());
        let founder = founding.founder();
        let group = founding.unfinished().found();
        let bylaws = officers::bylaws(&rules.charter, ballot_box.as_str());
        let steps: [ExecuteMsg; 3] = [
            ExecuteMsg::SetBylaws(bylaws.into()),
            settings.into(),
            ExecuteMsg::Found {},
        ];
        for step in steps {
            world.attempt(&founder, &group.address, &step).ok();
        }
        let confirmation = ExecuteMsg::from(ConfirmOfficers::new(directors));
        for person in &people[..2] {
            person.sends(&group, &confirmation).ok();
        }
        let summary = format!(
            "{members} members, {places} places, electing: {:?}, recalling: {:?}",
            rules.electing, rules.recalling
        );
        Self {
            coop: Coop {
                world,
                group,
                ballot_box,
                people,
                orders: Cell::new(0),
            },
            rules,
            overseers: None,
            terms: RefCell::default(),
            tale: RefCell::default(),
            log: RefCell::new(vec![summary]),
        }
    }

    /// Lets another group veto decisions about members and officers.
    pub(super) fn accept_overseers(&mut self) {
        let response_time = Seconds::days(3);
        let member = self.coop.world.cosmos("An overseer");
        let group = self.coop.world.group("Overseers").people([&member]).found();
        group.decides(
            &[&member],
            "Oversee",
            vec![become_house(&self.coop.group, response_time)],
        );
        let mut current = self.coop.group.charter();
        let review = refer(&group, ReviewMode::Optimistic, REVIEW);
        membership(&mut current.charter).stages.push(review);
        let agreement = vec![
            appoint_house(&group, response_time),
            actions::amend(current.version, current.charter),
        ];
        self.all_decide(agreement).unwrap();
        self.overseers = Some(Funders { group, member });
    }

    pub(super) fn note(&self, event: &str) {
        *self.tale.borrow_mut().entry(event.to_owned()).or_default() += 1;
        self.record(event.to_owned());
    }

    pub(super) fn record(&self, mut entry: String) {
        let day = (self.coop.world.now() - GENESIS) / Seconds::days(1).0;
        entry.insert_str(0, &format!("day {day}: "));
        self.log.borrow_mut().push(entry);
    }

    /// Puts the chain and its clock back afterwards, so that one history can have several endings.
    pub(super) fn then_undo<T>(&self, ending: impl FnOnce() -> T) -> T {
        let world = &self.coop.world;
        let records = world.dump();
        let block = world.app(|app| app.block_info());
        let entries = self.log.borrow().len();
        let result = ending();
        world.restore(&records);
        world.app(|app| app.set_block(block));
        self.log.borrow_mut().truncate(entries);
        result
    }

    pub(super) fn voters(&self) -> Vec<u32> {
        let seats = 1..=self.coop.people.len() as u32;
        seats
            .filter(|seat| self.coop.group.seat(*seat).left_at.is_none())
            .collect()
    }

    pub(super) fn board(&self) -> Vec<u32> {
        let mut board: Vec<_> = self
            .coop
            .group
            .holders(BOARD)
            .iter()
            .map(|seat| seat.0)
            .collect();
        board.sort_unstable();
        board
    }

    /// Notes the terms that have begun since the last call. Call it before the role's term changes again.
    pub(super) fn note_new_terms(&self, is_co_opted: bool) {
        let board = self.coop.group.role(BOARD);
        let mut length = board.role.term.unwrap();
        if is_co_opted {
            length = length.min(YEAR);
        }
        for holder in board.holders {
            let mut terms = self.terms.borrow_mut();
            let term = terms.entry((holder.seat, holder.until));
            term.or_insert(Term {
                length,
                is_co_opted,
            });
        }
    }

    fn term_of(&self, holder: &RoleHolder) -> Term {
        self.terms.borrow()[&(holder.seat, holder.until)]
    }

    /// Returns a fifth of the holder's own term, or of the role's if that has become shorter, in seconds.
    pub(super) fn fifth_of_term(&self, holder: &RoleHolder) -> u64 {
        let usual = self.coop.group.role(BOARD).role.term.unwrap();
        self.term_of(holder).length.min(usual).0 / 5
    }

    pub(super) fn was_co_opted(&self, holder: &RoleHolder) -> bool {
        self.term_of(holder).is_co_opted
    }

    /// The person to whom a decision may give a member's seat.
    pub(super) fn new_holder(&self) -> Person {
        self.coop.world.cosmos("A new holder")
    }

    pub(super) fn places(&self) -> usize {
        self.coop.group.role(BOARD).role.places as usize
    }

    fn wait_until(&self, time: u64) {
        self.coop.world.advance_to(time.max(self.coop.world.now()));
    }

    /// Waits until the last term ends, or so much longer that the board can't act.
    pub(super) fn end_terms(&self, dice: &Dice) {
        for holder in self.coop.group.role(BOARD).holders {
            self.wait_until(holder.until.unwrap());
        }
        self.coop
            .world
            .advance(Seconds::days(dice.pick(&[0, 10, 400])));
        if self.board().len() > self.places() {
            self.note("too many holders");
        }
    }

    pub(super) fn propose(&self, actions: Vec<Action>) -> Result<Proposal, String> {
        self.record(format!("{:.300}", serde_json::to_string(&actions).unwrap()));
        let proposer = self.coop.member(self.voters()[0]);
        proposer
            .tries_to_propose(&self.coop.group, spec("A proposal", actions))
            .outcome()?;
        Ok(self.coop.group.newest())
    }

    pub(super) fn all_decide(&self, actions: Vec<Action>) -> Result<(), String> {
        self.decide(actions, self.coop.people.len())
    }

    pub(super) fn decide(&self, actions: Vec<Action>, supporters: usize) -> Result<(), String> {
        self.finish(&self.put_to_vote(actions, supporters)?)
    }

    /// All but the supporters vote No or object, starting with the directors.
    pub(super) fn put_to_vote(
        &self,
        actions: Vec<Action>,
        supporters: usize,
    ) -> Result<Proposal, String> {
        let proposal = self.propose(actions)?;
        let new_holder = self.new_holder();
        let given_away = self.coop.group.seat_of(new_holder.address.as_str());
        let board = self.board();
        let mut voters = self.voters();
        voters.sort_by_key(|seat| board.contains(seat));
        self.wait_until(formalities(&proposal).opens_at);
        while proposal.status() == Status::Open {
            let view = proposal.view();
            for (position, seat) in voters.iter().enumerate() {
                let ballot = open_ballot(&view, position < supporters);
                let voter = match &given_away {
                    Some(view) if view.seat == *seat => &new_holder,
                    _ => self.coop.member(*seat),
                };
                if let Err(reason) = voter.sends(&proposal.group, &ballot).outcome() {
                    self.record(format!("member {seat} can't vote: {reason}"));
                }
            }
            if proposal.status() == Status::Open {
                self.wait_until(proposal.deadline());
            }
            if let Status::Resolving { until } = proposal.status() {
                self.note("fallback");
                self.wait_until(until);
            }
        }
        Ok(proposal)
    }

    /// Waits for every stage, and executes the proposal.
    pub(super) fn finish(&self, proposal: &Proposal) -> Result<(), String> {
        for _ in 0..10 {
            match proposal.status() {
                Status::Open => self.wait_until(proposal.deadline()),
                Status::Delayed { until } | Status::Resolving { until } => self.wait_until(until),
                Status::Referred { .. } => self.review(proposal),
                Status::Passed => drop(proposal.execution().outcome()?),
                Status::Executed => return Ok(()),
                _ => break,
            }
        }
        let view = proposal.view();
        Err(format!(
            "proposal {} is {}: {:?}",
            proposal.id, view.status, view.failure
        ))
    }

    /// The overseers stay silent, unless a rule change needs their Yes.
    fn review(&self, proposal: &Proposal) {
        let overseers = self.overseers.as_ref().unwrap();
        self.note("review");
        drop(proposal.refer());
        if let Some(mirror) = overseers.group.notice_of(proposal).mirror {
            assert!(matches!(
                proposal.content().actions[..],
                [Action::ChangeRules { .. }]
            ));
            let ratification = overseers.group.proposal(mirror);
            ratification.is_voted([&overseers.member], []);
            ratification.roll_up().ok();
        } else if let Status::Referred { until } = proposal.status() {
            self.wait_until(until);
        }
    }

    /// Checks that the overseers can stop a decision that has no delay.
    pub(super) fn veto_if_overseen(
        &self,
        actions: Vec<Action>,
        supporters: usize,
    ) -> Result<(), String> {
        if let Some(overseers) = &self.overseers {
            let proposal = self.put_to_vote(actions, supporters)?;
            overseers.veto(&proposal);
            assert!(proposal.execution().outcome().is_err());
            self.note("veto");
        }
        Ok(())
    }

    /// Elects the whole board, with any run-off. Everybody who is on a ballot stands.
    pub(super) fn elect(&self, method: Method, ballots: &[Vec<u32>]) -> Result<(), String> {
        let action = elect(BOARD, self.places() as u32, method, &self.board());
        let election = self
            .propose(vec![action])
            .map_err(|reason| format!("no election can be called: {reason}"))?;
        self.note("election");
        for seat in self.voters() {
            if ballots.iter().any(|ballot| ballot.contains(&seat)) {
                self.request(&election, seat, Request::Stand(String::new()))?;
            }
        }
        self.mark(&election, ballots)?;
        let runoff = self.coop.group.newest();
        if runoff.id != election.id {
            self.note("run-off");
            self.mark(&runoff, ballots)?;
        }
        Ok(())
    }

    /// Casts the part of each ballot that this vote allows. An election may fail, which the board afterwards shows.
    fn mark(&self, election: &Proposal, ballots: &[Vec<u32>]) -> Result<(), String> {
        self.wait_until(formalities(election).opens_at);
        let vote = self.coop.vote(election);
        let marks = match vote.formalities.election.unwrap().method {
            Method::UpTo(marks) => marks as usize,
            _ => usize::MAX,
        };
        for (voter, ballot) in self.voters().into_iter().zip(ballots) {
            let mut candidates = seats(ballot.iter().copied());
            candidates.retain(|seat| {
                vote.candidates
                    .iter()
                    .any(|candidate| candidate.seat == *seat)
            });
            candidates.truncate(marks);
            let request = Request::Vote {
                seat: SeatId(voter),
                revision: 1,
                candidates,
            };
            self.request(election, voter, request)?;
        }
        let outcome = self.finish(election);
        self.record(format!("ballots {ballots:?}: {outcome:?}"));
        Ok(())
    }

    fn request(&self, election: &Proposal, seat: u32, request: Request) -> Result<(), String> {
        let msg = ExecuteMsg::BallotBox {
            proposal: election.id,
            request,
        };
        self.coop
            .member(seat)
            .sends(&election.group, &msg)
            .outcome()
            .map(drop)
    }
}
