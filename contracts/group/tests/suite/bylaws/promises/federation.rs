//! The cooperative forms a federation with a neighbour, pays in, decides and leaves.

use cosmwasm_std::coin;
use folkmoot_api::joint_books::{BooksTerms, EntryStep, JointBooks, ShareRequest};
use folkmoot_group::action::Action;
use folkmoot_group::books::Entry;
use folkmoot_group::msg::{ExecuteMsg, QueryMsg, SeatId};
use folkmoot_rules::{Choice, Rule, Seconds};
use test_support::dice::Dice;

use super::arena::{EUR, LEAD_TIME, STAKE};
use super::chores::income;
use super::cooperative::Cooperative;
use crate::world::{DENOM, Group, Person, actions, charter, money, spec};

const TIME_TO_AGREE: Seconds = Seconds::days(30);

#[derive(Clone)]
pub(super) struct Federation {
    group: Group,
    /// The other partner, a group of one, which holds the bank account.
    neighbour: Group,
    person: Person,
}

impl Federation {
    fn entry(&self, step: EntryStep, entry: &Entry) -> ExecuteMsg {
        ExecuteMsg::JointEntry {
            path: vec![self.group.address.to_string()],
            step,
            entry: entry.clone(),
        }
    }

    fn records(&self, entry: &Entry) {
        drop(
            self.person
                .sends(&self.neighbour, &self.entry(EntryStep::Record, entry)),
        );
    }
}

impl Cooperative {
    pub(super) fn form_federation(&mut self, dice: &Dice) {
        let world = self.group().world().clone();
        let person = world.cosmos("A neighbour");
        let neighbour = world.group("Neighbours").people([&person]).found();
        let rules = charter()
            .decides(Rule::majority_of_all(), Seconds::days(20))
            .upstream(Rule::majority_of_all(), Seconds::days(20));
        let founding = world
            .group("Federation")
            .charter(&rules)
            .group_seat(&neighbour, LEAD_TIME)
            .unfinished();
        let (founder, group) = (founding.founder(), founding.found());
        let share = ShareRequest::new(self.group().address.as_str(), STAKE);
        let terms = BooksTerms::new(EUR, neighbour.address.as_str(), vec![share]);
        let seats = vec![self.group().seat_spec(LEAD_TIME)];
        let agree_by = TIME_TO_AGREE.after(world.now());
        for msg in [
            ExecuteMsg::AddSeats { seats },
            ExecuteMsg::SetVentureTerms { terms, agree_by },
            ExecuteMsg::Found {},
        ] {
            world.attempt(&founder, &group.address, &msg).ok();
        }
        self.arena.neighbours.push(group.clone());

        let joining = vec![actions::join(&group, LEAD_TIME), Action::appoint(1)];
        let pay_share = Action::PayShare {
            group: group.address.to_string(),
            amount: coin(STAKE, EUR),
        };
        let has_joined = self.decide(dice, vec![joining[0].clone(), pay_share]);
        if !has_joined || self.is_under_attack && dice.one_in(3) {
            self.wait_until(agree_by);
            return drop(person.sends(&group, &ExecuteMsg::CallOffVenture { refusal: None }));
        }
        neighbour.decides(&[&person], "Join", joining);
        self.decide(dice, vec![Action::appoint(1)]);
        let federation = Federation {
            group,
            neighbour,
            person,
        };
        let books: JointBooks = federation.group.ask(&QueryMsg::JointBooks {});
        for due in books.due {
            federation.records(&due.entry);
            self.sends(1, &federation.entry(EntryStep::Confirm, &due.entry));
        }
        self.federation = Some(federation);
    }

    pub(super) fn federate(&mut self, dice: &Dice) {
        let Some(federation) = self.federation.clone() else {
            return self.form_federation(dice);
        };
        match dice.below(6) {
            0 => self.decide_jointly(dice, &federation, self.bill(100)),
            1 => {
                let shares = vec![ShareRequest::new(self.group().address.as_str(), STAKE)];
                let denom = EUR.into();
                self.decide_jointly(dice, &federation, Action::RequestShares { denom, shares });
            }
            2 => self.stake_coins(dice, &federation),
            3 => self.propose_and_withdraw(dice, &federation),
            4 => {
                self.decide_jointly(dice, &federation, Action::CloseVenture {});
                self.federation = None;
            }
            _ => {
                self.decide(dice, vec![actions::leave(&federation.group)]);
                let entry = income(50, "Interest");
                federation.records(&entry);
                self.decide_jointly(dice, &federation, Action::ConfirmEntry(entry.into()));
                self.federation = None;
            }
        }
    }

    fn decide_jointly(&self, dice: &Dice, federation: &Federation, action: Action) {
        let Federation {
            group,
            neighbour,
            person,
        } = federation;
        let propose = ExecuteMsg::ProposeUpstream {
            group: group.address.to_string(),
            proposal: spec("Together", vec![action]),
        };
        if person.sends(neighbour, &propose).outcome().is_err() {
            return;
        }
        let joint = group.newest();
        joint.fan_out().ok();
        let theirs = neighbour.mirror_of(&joint);
        person.votes(&theirs, Choice::Yes);
        theirs.roll_up().ok();
        if let Some(ours) = self.group().mirror(&joint) {
            self.support_newest();
            self.attack(dice);
            self.wait_until(ours.deadline());
            drop(ours.roll_up());
        }
        drop(joint.execution());
        let weighing = ExecuteMsg::RefreshWeight { seat: SeatId(2) };
        drop(person.sends(group, &weighing));
    }

    fn stake_coins(&self, dice: &Dice, federation: &Federation) {
        let group = || federation.group.address.to_string();
        let amount = || coin(50, DENOM);
        self.decide(
            dice,
            vec![Action::Stake {
                group: group(),
                amount: money(100),
            }],
        );
        self.decide(
            dice,
            vec![Action::Pledge {
                group: group(),
                amount: amount(),
            }],
        );
        self.decide(
            dice,
            vec![Action::TakeStake {
                group: group(),
                amount: amount(),
            }],
        );
    }

    /// Does so by a decision, and then through the representative.
    fn propose_and_withdraw(&self, dice: &Dice, federation: &Federation) {
        let group = || federation.group.address.to_string();
        let idea = spec("An idea", vec![]);
        if self.decide(
            dice,
            vec![Action::ProposeUpstream {
                group: group(),
                proposal: idea.clone().into(),
            }],
        ) {
            let proposal = federation.group.newest().id;
            self.decide(
                dice,
                vec![Action::WithdrawUpstream {
                    group: group(),
                    proposal,
                }],
            );
        }
        if self.sends(
            1,
            &ExecuteMsg::ProposeUpstream {
                group: group(),
                proposal: idea,
            },
        ) {
            let proposal = federation.group.newest().id;
            self.sends(
                1,
                &ExecuteMsg::WithdrawUpstream {
                    group: group(),
                    proposal,
                },
            );
        }
    }
}
