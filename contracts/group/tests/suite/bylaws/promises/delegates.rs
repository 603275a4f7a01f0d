//! A federation's people change at random. Nobody gets a seat or an office without the consent that it needs, and two co-ops of
//! three can always fill an office again.

use folkmoot_api::changes::RuleChange;
use folkmoot_api::special_rules::{SpecialRule, SpecialRules, Topic};
use folkmoot_group::action::Action;
use folkmoot_group::charter::Round;
use folkmoot_group::msg::{ExecuteMsg, Resolution, SeatId};
use folkmoot_presets::officers::{CHAIR, Offices, TREASURER, add_offices};
use folkmoot_presets::{DUES_FEDERATION, Preset, Setting};
use folkmoot_rules::{Choice, Fallback, Resolving, Rule, Seconds};
use test_support::dice::Dice;

use super::search;
use crate::delegates::{Federation, MILL, inviting};
use crate::world::roles::{appoint, release, role};
use crate::world::{Attempt, Person, Tale, actions, charter};

const WAIT: Seconds = Seconds::days(7);
const LEAD_TIME: Seconds = Seconds::days(10);
const ENVOY: &str = "envoy";

pub(super) fn presets() -> impl Iterator<Item = Preset> {
    [DUES_FEDERATION].into_iter()
}

#[test]
fn a_seat_or_an_office_changes_hands_only_with_consent_and_can_always_be_filled_again() {
    let expected = [
        "by the delegate",
        "by officers",
        "contested",
        "Action::AppointInvited",
        "elected",
    ];
    search(presets(), 30, &expected, attack);
}

/// What the contract should know about the Mill's seat.
struct Model {
    federation: Federation,
    holder: Person,
    /// The successor whom the officers have named, and when.
    named: Option<(Person, u64)>,
    is_contested: bool,
    batches: u32,
    tale: Tale<String>,
}

pub(super) fn attack(preset: Preset, _: &Dice, moves: &[u64]) -> Tale<String> {
    let mut charter = preset.charter(&Setting::default());
    add_offices(
        &mut charter,
        Offices {
            board: None,
            rotation: false,
        },
    );
    let federation = Federation::under(charter);
    let holder = federation.delegates[0].clone();
    let mut model = Model {
        federation,
        holder,
        named: None,
        is_contested: false,
        batches: 0,
        tale: Tale::new(),
    };
    model.federation.decides(vec![Action::appoint(MILL)]);
    for (turn, seed) in moves.iter().enumerate() {
        let newcomer = model.federation.person(&format!("Newcomer {turn}"));
        model.play(&Dice::new(*seed), &newcomer);
        assert_eq!(model.holder.seat_in(model.federation.group()), MILL);
    }
    model.officers_replace_the_delegate();
    model.coops_elect_an_outsider(&Dice::new(0), &model.federation.person("The last winner"));
    model.an_envoy_votes_for_the_federation();
    model.the_federation_withdraws_a_block();
    model.the_mill_joins_as_a_group();
    model.tale
}

impl Model {
    fn note(&mut self, event: &str) {
        *self.tale.entry(event.to_owned()).or_default() += 1;
    }

    fn play(&mut self, dice: &Dice, newcomer: &Person) {
        let federation = &self.federation;
        let group = federation.group().clone();
        match dice.below(8) {
            0 => {
                let handover = federation.hands_over(&self.holder, MILL, newcomer);
                assert_eq!(handover.outcome().is_ok(), self.named.is_none());
                if self.named.is_none() {
                    self.passed_to(newcomer, "by the delegate");
                }
            }
            1 => {
                // Only one of these is an officer.
                for sender in [
                    &federation.coop.sue,
                    &federation.coop.sue,
                    &federation.delegates[1],
                    newcomer,
                ] {
                    drop(federation.hands_over(sender, MILL, newcomer));
                }
                assert_eq!(
                    federation.recovery_from(MILL).is_some(),
                    self.named.is_some()
                );
            }
            2 => drop(self.officers_name(newcomer)),
            3 if self.named.is_some() && !self.is_contested => {
                self.holder
                    .sends(&group, &ExecuteMsg::ContestRecovery {})
                    .ok();
                self.is_contested = true;
                self.note("contested");
            }
            4 => self.successor_tries(),
            5 => self.coops_end_the_contest(),
            6 if dice.one_in(3) => self.coops_elect_an_outsider(dice, newcomer),
            _ => group.world().advance(Seconds::days(dice.pick(&[1, 8]))),
        }
    }

    fn passed_to(&mut self, successor: &Person, how: &str) {
        assert!(
            !self.federation.has_representative(),
            "the successor inherited an office"
        );
        self.holder = successor.clone();
        self.named = None;
        self.note(how);
        self.note("ExecuteMsg::HandOver");
        self.federation.decides(vec![Action::appoint(MILL)]);
    }

    fn officers_name(&mut self, successor: &Person) -> Attempt {
        let federation = &self.federation;
        // Their terms may have ended.
        federation.decides(vec![appoint(1, CHAIR), appoint(2, TREASURER)]);
        drop(federation.hands_over(&federation.coop.sue, MILL, successor));
        let now = federation.coop.world.now();
        let second = federation.hands_over(&federation.tess, MILL, successor);
        if !self.is_contested {
            self.named = Some((successor.clone(), now));
        }
        second
    }

    fn successor_tries(&mut self) {
        let Some((successor, since)) = self.named.clone() else {
            return;
        };
        let now = self.federation.coop.world.now();
        if self
            .federation
            .completes(MILL, &successor)
            .outcome()
            .is_ok()
        {
            assert!(
                !self.is_contested && now >= WAIT.after(since),
                "the seat was taken"
            );
            self.passed_to(&successor, "by officers");
        }
    }

    fn coops_end_the_contest(&mut self) {
        if self.is_contested {
            self.federation.decides(vec![Action::SettleRecovery {
                seat: MILL,
                wallet: None,
            }]);
            (self.named, self.is_contested) = (None, false);
        }
    }

    fn officers_replace_the_delegate(&mut self) {
        self.coops_end_the_contest();
        let successor = self.federation.person("The last delegate");
        self.officers_name(&successor).ok();
        self.federation
            .coop
            .world
            .advance_to(self.federation.recovery_from(MILL).unwrap());
        self.successor_tries();
        assert!(
            self.named.is_none(),
            "the officers can't replace a silent delegate"
        );
    }

    /// The winner's link may be stolen, so she takes office only when two earlier members confirm her.
    fn coops_elect_an_outsider(&mut self, dice: &Dice, winner: &Person) {
        let federation = &self.federation;
        let (coop, group) = (&federation.coop, federation.group());
        federation.decides(vec![appoint(2, TREASURER)]);
        federation.decides([vec![release(2, TREASURER)], inviting(TREASURER, 2)].concat());
        self.batches += 1;
        let accomplice = federation.person(&format!("{}'s friend", winner.name));
        let links = coop.issues(self.batches, 0..2);
        for (position, person) in [winner, &accomplice].into_iter().enumerate() {
            coop.joins(&links, position, &person.name).ok();
        }
        let [_, dana, eve] = &federation.delegates;
        for _ in 0..dice.below(6) {
            drop(
                dice.pick(&[winner, &accomplice, dana])
                    .confirms_officers(group, &[winner]),
            );
            assert!(
                group.holders(TREASURER).is_empty(),
                "one earlier member was enough"
            );
        }
        drop(dana.confirms_officers(group, &[winner]));
        eve.confirms_officers(group, &[winner]).ok();
        assert_eq!(group.holders(TREASURER), [winner.seat_in(group)]);
        for person in [winner, &accomplice] {
            person.leaves(group).ok();
        }
        for event in [
            "elected",
            "Action::AppointInvited",
            "ExecuteMsg::ConfirmOfficers",
        ] {
            self.note(event);
        }
    }

    /// The envoy's vote is personal: after a handover, it returns to all the co-ops.
    fn an_envoy_votes_for_the_federation(&mut self) {
        let federation = &self.federation;
        let (group, world) = (federation.group(), &federation.coop.world);
        let (period, host) = (Seconds::days(60), federation.person("Host"));
        let rules = charter()
            .decides(Rule::majority(), period)
            .upstream(Rule::majority(), period);
        let lead_time = Seconds::days(30);
        let founding = world.group("Confederation").charter(&rules).people([&host]);
        let parent = founding.group_seat(group, lead_time).found();
        let topics = vec![Topic::JointVote(parent.address.to_string())];
        let rule = SpecialRule::for_office(
            ENVOY,
            ENVOY,
            topics,
            Round::new(Rule::majority(), Seconds::days(3)),
        );
        let round = Round::new(Rule::majority(), WAIT);
        let recall = SpecialRule::for_members("recall", vec![Topic::Recall], round);
        let changes = vec![
            RuleChange::replace_special_rules(
                SpecialRules::default(),
                SpecialRules::new(vec![rule, recall]),
            ),
            RuleChange::Role(role(ENVOY)),
        ];
        let version = group.charter().version;
        federation.decides(vec![
            actions::join(&parent, lead_time),
            Action::ChangeRules { version, changes },
            appoint(MILL, ENVOY),
        ]);
        let voters = || {
            let joint = host.proposes(&parent, "Together", vec![]);
            joint.fan_out().ok();
            let mirror = group.mirror_of(&joint);
            [MILL, SeatId(4)].map(|seat| mirror.weight_of(seat))
        };
        assert_eq!(voters(), [1, 0]);
        let successor = federation.person("The envoy's successor");
        federation.hands_over(&self.holder, MILL, &successor).ok();
        assert_eq!(voters(), [1, 1]);
        self.holder = successor;
    }

    /// No delegate lifts the federation's block alone.
    fn the_federation_withdraws_a_block(&mut self) {
        let federation = &self.federation;
        let (group, world) = (federation.group(), &federation.coop.world);
        let (period, lead_time) = (Seconds::days(60), Seconds::days(30));
        let (host, fallback) = (
            federation.person("Convener"),
            Fallback::Rule {
                rule: Rule::majority_of_all(),
                period,
            },
        );
        let consensus = Round {
            resolving: Some(Resolving {
                period: Seconds::days(30),
                fallback,
            }),
            ..Round::new(Rule::consensus(), period)
        };
        let rules = charter()
            .decides_in(consensus)
            .upstream(Rule::majority(), period);
        let founding = world.group("Network").charter(&rules).people([&host]);
        let parent = founding.group_seat(group, lead_time).found();
        federation.decides(vec![actions::join(&parent, lead_time)]);
        let joint = host.proposes(&parent, "Together", vec![]);
        joint.fan_out().ok();
        host.votes(&joint, Choice::Yes);
        let mirror = group.mirror_of(&joint);
        mirror.is_voted([], &federation.delegates[1..]);
        world.advance(lead_time);
        mirror.roll_up().ok();
        world.advance(lead_time);
        drop(self.holder.resolves(&joint, Resolution::Withdrawn));
        assert_eq!(joint.view().tally.seats.block, 1);
        federation.decides(vec![Action::WithdrawObjection { mirror: mirror.id }]);
        assert_eq!(joint.view().tally.seats.block, 0);
        self.note("Action::WithdrawObjection");
    }

    /// An offer of the seat ends with the delegate who made it.
    fn the_mill_joins_as_a_group(&mut self) {
        let federation = &self.federation;
        let (group, miller) = (federation.group(), federation.person("Miller"));
        let mill = group.world().group("Mill").people([&miller]).found();
        let offer = ExecuteMsg::OfferSeat(mill.seat_spec(LEAD_TIME));
        self.holder.sends(group, &offer).ok();
        let successor = federation.person("The offerer's successor");
        federation.hands_over(&self.holder, MILL, &successor).ok();
        let joining = mill.passes(&[&miller], "Join", vec![actions::join(group, LEAD_TIME)]);
        drop(joining.execution());
        assert_eq!(group.seat(MILL).left_at, None);
        self.note("ExecuteMsg::OfferSeat");
    }
}
