//! A meeting counts exactly the members who attend, and those whose proxy is in force on the day.

use std::collections::BTreeMap;

use folkmoot_api::meetings::MeetingSpec;
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, SeatId};
use folkmoot_rules::{Choice, Outcome, Seconds};
use test_support::dice::Dice;

use super::arena::Side;
use super::cooperative::{Cooperative, Defence};
use super::meetings::LOOSEST;
use super::moves::Mover;
use super::voting::formalities;
use crate::bylaws::YES;
use crate::world::{Proposal, spec};

/// The first members always attend, and hold the others' proxies.
const REGULARS: u32 = 4;

/// For each member who takes part, the member who casts the ballot.
type Attendance = BTreeMap<u32, u32>;

impl Cooperative {
    pub(super) fn hold_meeting(&mut self, dice: &Dice) {
        if self.defence != Defence::Majority {
            return self.pay_bill(dice);
        }
        let members = self.arena.seats(Side::Opposes);
        let mut attendance: Attendance = members.iter().map(|seat| (*seat, *seat)).collect();
        self.give_proxies(dice, &mut attendance);
        let motion = self.give_notice(dice);
        for seat in self.arena.seats(Side::Attacks) {
            let request = Mover::new(&self.arena, dice, seat).request_on(motion.id);
            self.arena
                .attempt(self.member(seat), self.group(), &request);
        }
        self.attack(dice);
        self.arena.wait(Seconds::days(7), || {});
        self.give_proxies(dice, &mut attendance);
        if dice.one_in(4) {
            let (absent, _) = attendance.pop_last().unwrap();
            drop(self.member(absent).ends_delegation(self.group()));
        }
        self.wait_until(formalities(&motion).opens_at);
        self.vote_at_meeting(&motion, &attendance);

        let view = motion.view();
        // An attacker's own proxy counts too.
        let attackers = self.arena.seats(Side::Attacks).into_iter();
        let carried = attackers.filter(|seat| motion.ballot_of(*seat).is_some());
        let yes = motion.weights()[0] - carried.count() as u128;
        self.arena.require(view.outcome == Outcome::Passed && yes == attendance.len() as u128, || {
            let secret = formalities(&motion).secret;
            format!("motion {} (secret: {secret}) is {:?} with {yes} votes, after Yes from {attendance:?}", motion.id, view.status)
        });
        self.arena.execute(&motion);
        self.arena.note("meeting");
        for seat in members {
            drop(self.member(seat).ends_delegation(self.group()));
        }
    }

    fn give_notice(&self, dice: &Dice) -> Proposal {
        let opens_at = Seconds::days(35).after(self.group().world().now());
        let meeting = MeetingSpec::new(1, SeatId(1), opens_at, opens_at + 7_200);
        let actions = dice.pick(&[vec![], vec![Action::SetMeetingRules(Some(LOOSEST))]]);
        let proposal = spec("A motion", actions);
        assert!(self.sends(1, &ExecuteMsg::ProposeMotion { proposal, meeting }));
        let motion = self.support_newest();
        self.arena
            .live
            .borrow_mut()
            .retain(|live| live.id != motion.id);
        motion
    }

    fn give_proxies(&self, dice: &Dice, attendance: &mut Attendance) {
        let staying_home = dice.pick(&[0, 2, usize::MAX]);
        for (seat, voter) in attendance
            .iter_mut()
            .skip(REGULARS as usize)
            .take(staying_home)
        {
            let holder = 1 + seat % REGULARS;
            let given = self.member(*seat).tries_to_delegate(
                self.group(),
                holder,
                &[],
                Seconds::days(90).0,
            );
            if given.outcome().is_ok() {
                *voter = holder;
                self.arena
                    .log
                    .borrow_mut()
                    .push(format!("member {seat} gives a proxy to {holder}"));
            }
        }
    }

    fn vote_at_meeting(&self, motion: &Proposal, attendance: &Attendance) {
        let coop = &self.arena.coop;
        let is_secret = formalities(motion).secret;
        for (seat, voter) in attendance {
            if is_secret {
                let ballot = coop.secret_vote(motion, *seat, 1, YES);
                coop.group
                    .carry_orders(vec![coop.order(motion, *voter, ballot)]);
            } else if seat == voter {
                drop(coop.member(*seat).tries_to_vote(motion, Choice::Yes));
            }
        }
        if is_secret {
            self.wait_until(formalities(motion).closes_at);
            self.arena.count(motion);
        }
        self.wait_until(motion.deadline());
    }

    pub(super) fn wait_until(&self, time: u64) {
        let left = time.saturating_sub(self.group().world().now());
        self.arena.wait(Seconds(left), || {});
    }
}
