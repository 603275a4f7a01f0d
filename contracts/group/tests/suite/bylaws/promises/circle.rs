//! Some members run a short-lived circle with a club of theirs. It decides by consent, and the club ends before it does.

use cosmwasm_std::coin;
use folkmoot_api::joint_books::BooksTerms;
use folkmoot_group::action::Action;
use folkmoot_group::charter::Round;
use folkmoot_group::msg::{ExecuteMsg, Resolution, SeatId};
use folkmoot_rules::{Choice, Fallback, Resolving, Rule, Seconds};
use test_support::dice::Dice;

use super::arena::{EUR, LEAD_TIME, STAKE};
use super::cooperative::Cooperative;
use crate::world::houses::{appoint_house, become_house, dismiss_house, end_review};
use crate::world::{DENOM, Group, actions, charter, money, spec};

const WEEK: Seconds = Seconds::days(7);

impl Cooperative {
    pub(super) fn run_circle(&mut self, dice: &Dice) {
        let world = self.group().world().clone();
        let round = Round {
            resolving: Some(Resolving {
                period: WEEK,
                fallback: Fallback::Drop,
            }),
            ..Round::new(Rule::sociocratic_circles(), WEEK)
        };
        let rules = charter().decides_in(round).upstream(Rule::majority(), WEEK);
        let club = world.group("Club").people([self.member(2)]).found();
        let founding = world.group("Circle").charter(&rules).people([
            self.member(3),
            self.member(4),
            self.member(1),
        ]);
        let circle = founding.group_seat(&club, LEAD_TIME).found();
        self.arena.neighbours.extend([club.clone(), circle.clone()]);

        let stake = Action::Stake {
            group: circle.address.to_string(),
            amount: money(STAKE),
        };
        let front = &self.arena.front;
        club.receives(STAKE);
        for action in [
            actions::join(&circle, LEAD_TIME),
            Action::appoint(1),
            stake,
            appoint_house(front, LEAD_TIME),
            dismiss_house(front),
            become_house(front, LEAD_TIME),
            end_review(front),
            actions::call(&self.group().address, &ExecuteMsg::Contribute {}, 1),
        ] {
            club.receives(1);
            club.decides(&[self.member(2)], "A decision", vec![action]);
        }
        self.take_idea_back(&club, &circle);
        self.seek_consent(dice, &club, &circle);

        self.member(2).leaves(&club).ok();
        let group = circle.address.to_string();
        let take_back = ExecuteMsg::TakeBack {
            group: group.clone(),
            amount: coin(STAKE, DENOM),
        };
        for msg in [take_back, ExecuteMsg::LetGo { group }] {
            self.attack(dice);
            drop(self.member(1).sends(&club, &msg));
        }
    }

    fn take_idea_back(&self, club: &Group, circle: &Group) {
        let representative = self.member(2);
        let idea = representative.proposes_upstream(club, circle, "A hasty idea", vec![]);
        let withdraw = Action::WithdrawUpstream {
            group: circle.address.to_string(),
            proposal: idea.id,
        };
        club.decides(&[representative], "Take it back", vec![withdraw]);
    }

    /// One member blocks both versions and then gives way, and another leaves.
    fn seek_consent(&self, dice: &Dice, club: &Group, circle: &Group) {
        let (representative, objector) = (self.member(2), self.member(3));
        let proposal = representative.proposes_upstream(club, circle, "An idea", vec![]);
        self.member(4).votes(&proposal, Choice::Yes);
        objector.blocks(&proposal, "Too vague");
        self.wait_until(proposal.deadline());
        let terms = BooksTerms::new(EUR, club.address.as_str(), vec![]);
        let amend = ExecuteMsg::AmendUpstream {
            group: circle.address.to_string(),
            proposal: proposal.id,
            spec: spec("Keep books", vec![Action::StartBooks(terms.into())]),
        };
        representative.sends(club, &amend).ok();
        proposal.fan_out().ok();
        let mirror = club.mirror_of(&proposal);
        representative.votes(&mirror, Choice::Yes);
        mirror.roll_up().ok();

        self.member(4).leaves(circle).ok();
        let absent = ExecuteMsg::CountAbsent {
            proposal: proposal.id,
            seats: vec![SeatId(2)],
        };
        objector.sends(circle, &absent).ok();
        self.member(1).votes(&proposal, Choice::Yes);
        objector.blocks(&proposal, "Too soon");
        self.attack(dice);
        self.wait_until(proposal.deadline());
        drop(objector.resolves(&proposal, Resolution::Integrated));
        drop(proposal.execution());
    }
}
