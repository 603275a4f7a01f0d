//! The honest members' ordinary work. An attacker may spoil a step, so the long search checks that each sometimes succeeds.

use cosmwasm_std::coin;
use folkmoot_api::meetings::MeetingSpec;
use folkmoot_group::action::Action;
use folkmoot_group::books::{Cancellation, Entry};
use folkmoot_group::msg::{
    ExecuteMsg, QueryMsg, SeatId, SeatSpec, SignedOrder, Standing, SubgroupSpec, SubgroupView,
};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::{Choice, Seconds};
use test_support::dice::Dice;

use super::arena::{EUR, STAKE, Side};
use super::cooperative::{Cooperative, PERIOD};
use super::moves::Mover;
use crate::bylaws::key;
use crate::world::roles::{appoint, release};
use crate::world::{DENOM, Person, actions, charter, money, spec};

type Chore = (&'static str, fn(&mut Cooperative, &Dice));

pub(super) const CHORES: &[Chore] = &[
    ("pay a bill", Cooperative::pay_bill),
    ("hold a meeting", Cooperative::hold_meeting),
    ("hold a meeting", Cooperative::hold_meeting),
    ("hold a meeting", Cooperative::hold_meeting),
    ("admit somebody", |coop, dice| {
        coop.admit(dice, Standing::Core)
    }),
    ("raise funds", Cooperative::raise_funds),
    ("use their committee", Cooperative::use_committee),
    ("work in their federation", Cooperative::federate),
    ("work in their federation", Cooperative::federate),
    ("fill an office", Cooperative::fill_office),
    ("look after their keys", Cooperative::look_after_keys),
    ("run a circle", Cooperative::run_circle),
    ("sign orders", Cooperative::sign_orders),
    ("do paperwork", Cooperative::do_paperwork),
    ("change their minds", Cooperative::change_minds),
    ("answer their funders", Cooperative::answer_funders),
];

pub(super) fn income(amount: u128, reference: &str) -> Entry {
    Entry {
        amount: coin(amount, EUR),
        reference: reference.into(),
        reversal: false,
    }
}

impl Cooperative {
    pub(super) fn bill(&self, amount: u128) -> Action {
        Action::Spend {
            to: self.group().world().account("A supplier").into(),
            amount: vec![coin(amount, EUR)],
            cycle: None,
        }
    }

    pub(super) fn receive(&self, amount: u128, reference: &str) {
        self.sends(1, &ExecuteMsg::RecordEntry(income(amount, reference)));
        self.sends(2, &ExecuteMsg::ConfirmEntry(income(amount, reference)));
    }

    pub(super) fn pay_bill(&mut self, dice: &Dice) {
        let reference = format!("invoice-{}", dice.roll());
        self.receive(STAKE, &reference);
        if self.decide(dice, vec![self.bill(STAKE)]) && dice.one_in(4) {
            let cancellation = Cancellation::new(reference, coin(STAKE, EUR), None);
            self.decide(dice, vec![Action::CancelPayment(cancellation.into())]);
        }
    }

    /// At most one voter joins, so that a hostile majority stays one.
    fn has_room(&self) -> bool {
        self.arena.sides.len() as u32 <= self.funder
    }

    fn newcomer(&self) -> Person {
        self.group()
            .world()
            .cosmos(&format!("newcomer {}", self.arena.sides.len()))
    }

    /// A relayer carries the order, and a copy in another member's name.
    fn sign_orders(&mut self, dice: &Dice) {
        let act = ExecuteMsg::TakeStake {
            amount: coin(1, DENOM),
        };
        let order = self.group().order(4, dice.roll() >> 32, act);
        let signed = order.signed_by(&[&key(4)]);
        let forged = SignedOrder {
            seat: SeatId(5),
            ..signed.clone()
        };
        self.group().carry_orders(vec![signed, forged]);
    }

    pub(super) fn admit(&mut self, dice: &Dice, standing: Standing) {
        let seat = self.arena.sides.len() as u32 + 1;
        let person = self.newcomer();
        let newcomer = SeatSpec {
            holder: Holder::person(vec![person.wallet(), key(seat).wallet()]),
            ..person.seat_as(standing)
        };
        if self.has_room() && self.decide(dice, vec![actions::admit(newcomer)]) {
            self.arena.coop.people.push(person);
            self.arena.sides.push(if standing.is_core() {
                Side::Opposes
            } else {
                Side::Absent
            });
        }
    }

    fn raise_funds(&mut self, dice: &Dice) {
        let seat = SeatId(self.funder);
        let record = ExecuteMsg::RecordStake {
            seat,
            amount: coin(7 * STAKE, EUR),
            pledge: (5 * STAKE).into(),
        };
        self.sends(self.funder, &record);
        self.sends(self.funder, &ExecuteMsg::DiscardStake { seat });
        if !self.sends(self.funder, &record) {
            return;
        }
        let mut waiting = self.group().pending_stakes().into_iter();
        let stake = waiting
            .find(|pending| pending.stake.seat == seat)
            .unwrap()
            .stake;
        if dice.one_in(2) && self.sends(1, &ExecuteMsg::ConfirmStake(stake.clone())) {
            return self.arena.wait(Seconds::days(8), || {});
        }
        let round = Action::OpenCycle {
            denom: EUR.into(),
            ends_at: Seconds::days(60).after(self.group().world().now()),
        };
        self.decide(dice, vec![Action::AcceptStake(stake.into()), round]);
    }

    /// Tops the committee up and lets it spend, or founds the next one if it has ended.
    pub(super) fn use_committee(&mut self, dice: &Dice) {
        let world = self.group().world().clone();
        let budget = vec![coin(STAKE, EUR)];
        if let Some(committee) = &self.committee {
            let top_up = Action::Contribute {
                group: committee.address.to_string(),
                amount: budget.clone(),
                cycle: None,
            };
            let proposal = spec("Supplies", vec![self.bill(100)]);
            if self.decide(dice, vec![top_up])
                && self
                    .member(2)
                    .tries_to_propose(committee, proposal)
                    .outcome()
                    .is_ok()
            {
                self.member(2).votes(&committee.newest(), Choice::Yes);
                return committee.newest().executes();
            }
        }
        let rules =
            charter().with(|rules| rules.sunset = Some(Seconds::days(120).after(world.now())));
        let founding = SubgroupSpec {
            name: "Committee".into(),
            charter: rules.spec(),
            seats: vec![self.member(2).seat()],
            funds: budget,
        };
        if self.decide(dice, vec![Action::FoundSubgroup(founding.into())]) {
            let all: Vec<SubgroupView> = self.group().ask(&QueryMsg::Subgroups {
                start_after: None,
                limit: None,
            });
            let committee = world.group_at("Committee", &all.last().unwrap().group);
            self.arena.neighbours.push(committee.clone());
            self.committee = Some(committee);
        }
    }

    fn fill_office(&mut self, dice: &Dice) {
        let group = self.group();
        drop(self.member(2).nominates(group, "gardener", 2));
        self.decide(dice, vec![appoint(1, "buyer")]);
        drop(group.acclaims("gardener", 2));
        drop(
            self.member(1)
                .spends(group, "buyer", &group.world().account("A shop"), 10),
        );
        self.decide(dice, vec![release(1, "buyer")]);
        drop(self.member(2).resigns(group, "gardener"));
    }

    /// A member announces changes, and cancels them again.
    fn look_after_keys(&mut self, dice: &Dice) {
        let wallet = key(3).wallet();
        let address = self.member(4).address.to_string();
        self.sends(
            3,
            &ExecuteMsg::DropWallet {
                wallet: wallet.clone(),
            },
        );
        self.sends(3, &ExecuteMsg::NamePayOut { address });
        self.attack(dice);
        self.sends(3, &ExecuteMsg::KeepWallet { wallet });
        self.sends(3, &ExecuteMsg::KeepPayOut {});
    }

    fn do_paperwork(&mut self, dice: &Dice) {
        let secretary = Mover::new(&self.arena, dice, 3);
        let action = secretary.action_among(&[
            "AdoptDocument",
            "ChangeRules",
            "ChangeBylaws",
            "AppointTellers",
            "Upgrade",
            "Invite",
        ]);
        let invites = matches!(action, Action::Invite(_));
        if self.decide(dice, vec![action]) && invites {
            // The batch has one link, which the attackers know, so it is issued only if it is claimed at once.
            let issue = secretary.message_among(&["IssueInvitations"]);
            let person = self.newcomer();
            let claim = ExecuteMsg::ClaimInvitation(secretary.claim(person.wallet()).into());
            if self.has_room() && self.sends(3, &issue) && self.sends(3, &claim) {
                self.arena.coop.people.push(person);
                self.arena.sides.push(Side::Absent);
            }
            self.decide(dice, vec![Action::CancelInvitations { batch: 1 }]);
        }
    }

    /// The funder asks for a payment against a deposit, and a motion is rescinded before its meeting.
    fn change_minds(&mut self, dice: &Dice) {
        let (world, funder) = (self.group().world(), &self.member(self.funder).address);
        let proposal = spec("Expenses", vec![self.bill(10)]);
        world.mint(funder, 1);
        let request = ExecuteMsg::Propose {
            proposal: proposal.clone(),
        };
        if world
            .attempt_raw(funder, &self.group().address, &request, &money(1))
            .outcome()
            .is_ok()
        {
            let proposal = self.support_newest().id;
            self.sends(self.funder, &ExecuteMsg::Withdraw { proposal });
            self.sends(1, &ExecuteMsg::ReturnDeposit { proposal });
        }
        let opens_at = Seconds::days(30).after(world.now());
        let meeting = MeetingSpec::new(2, SeatId(1), opens_at, opens_at + 7_200);
        if self.sends(2, &ExecuteMsg::ProposeMotion { proposal, meeting }) {
            let proposal = self.support_newest().id;
            self.decide(dice, vec![Action::Rescind { proposal }]);
        }
    }

    /// A funder doubts a payment, gets an answer, and then votes against the veto.
    fn answer_funders(&mut self, dice: &Dice) {
        let Some(funders) = &self.arena.funders else {
            return;
        };
        let Some(payment) = self.propose(vec![self.bill(STAKE)]) else {
            return;
        };
        self.wait_until(payment.deadline() + 1);
        let (funder, house) = (&funders.member, &funders.group);
        drop(funder.raises_concern(house, &payment, "Why so much?"));
        let answer = Action::AnswerConcern {
            house: house.address.to_string(),
            proposal: payment.id,
            seat: SeatId(1),
            text: "Prices have risen".into(),
        };
        let rescission = Action::Rescind {
            proposal: payment.id,
        };
        self.decide(dice, vec![dice.pick(&[answer, rescission])]);
        drop(funder.withdraws_concern(house, &payment));
        if funder.tries_to_veto(house, &payment).outcome().is_ok() {
            let veto = house.newest();
            funder.votes(&veto, Choice::No);
            self.arena.wait(PERIOD, || {});
            drop(veto.report_veto());
        }
        self.see_through(&payment);
    }
}
