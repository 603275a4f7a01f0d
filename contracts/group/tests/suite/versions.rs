//! Groups that run an earlier release's own wasm: upgraded in the middle of their decisions, or beside a current group.

use cosmwasm_std::{Checksum, WasmMsg};
use folkmoot_group::action::{Action, Ground};
use folkmoot_group::charter::Covers;
use folkmoot_rules::{Choice, ReviewMode, Rule, Seconds, Status};

use crate::world::houses::{appoint_house, become_house, refer};
use crate::world::{
    CODE, CharterBuilder, Group, Person, Proposal, World, actions, charter, money, spec, wasm,
};

const RELEASES: [&str; 5] = [
    "releases/0.4.0/folkmoot_group.wasm",
    "releases/0.4.1/folkmoot_group.wasm",
    "releases/0.4.2/folkmoot_group.wasm",
    "releases/0.4.3/folkmoot_group.wasm",
    LAST_RELEASE,
];
const LAST_RELEASE: &str = "releases/0.4.4/folkmoot_group.wasm";
/// The bytes from which the current code's checksum is computed.
const CURRENT: &[u8] = b"the current contract";
const THREE_DAYS: Seconds = Seconds::days(3);
const WEEK: Seconds = Seconds::days(7);

/// A co-op that is a member of a joint group, and whose large payments a group of funders reviews.
struct Network {
    world: World,
    current_code: u64,
    ann: Person,
    fay: Person,
    coop: Group,
    joint: Group,
    funders: Group,
}

fn trusting() -> CharterBuilder {
    let checksum = |code| Checksum::generate(code).as_slice().into();
    let rules = charter().decides(Rule::majority(), THREE_DAYS);
    let rules = rules.upstream(Rule::majority(), THREE_DAYS);
    rules.trusts(checksum(CODE)).trusts(checksum(CURRENT))
}

impl Network {
    /// The groups named in `current` run the current contract, and the others run the release.
    fn new(release: &'static str, current: &[&str]) -> Self {
        let world = World::with_code(wasm::alone(release, CODE));
        let current_code = world.store_group_code(CURRENT);
        let group = |name: &str| {
            let founding = world.group(name).charter(&trusting());
            if current.contains(&name) {
                founding.code(current_code, CURRENT)
            } else {
                founding
            }
        };
        let [ann, fay] = ["Ann", "Fay"].map(|name| world.cosmos(name));
        let coop = group("Co-op").people([&ann]).found();
        let funders = group("Funders").people([&fay]).found();
        let slower = trusting()
            .decides(Rule::majority(), Seconds::days(14))
            .upstream(Rule::majority(), WEEK);
        let joint = group("Joint")
            .charter(&slower)
            .group_seat(&coop, THREE_DAYS)
            .found();
        coop.receives(10_000);
        funders.decides(&[&fay], "Oversee", vec![become_house(&coop, WEEK)]);
        let reviewed = trusting()
            .procedure(
                "large",
                Covers::SpendsAbove(money(500)),
                Rule::majority(),
                THREE_DAYS,
            )
            .then("large", refer(&funders, ReviewMode::Optimistic, WEEK));
        let setting_up = vec![
            actions::join(&joint, THREE_DAYS),
            actions::contribute(&joint, 300),
            Action::appoint(ann.seat_in(&coop)),
            appoint_house(&funders, WEEK),
        ];
        coop.decides(&[&ann], "Join", setting_up);
        coop.decides(&[&ann], "Reviews", vec![actions::amend(1, reviewed.spec())]);
        Self {
            world,
            current_code,
            ann,
            fay,
            coop,
            joint,
            funders,
        }
    }

    fn payment(&self, payee: &str, amount: u128) -> Vec<Action> {
        vec![actions::spend(&self.world.account(payee), amount)]
    }

    fn paid(&self, payee: &str) -> u128 {
        self.world.balance(&self.world.account(payee))
    }

    fn under_review(&self, title: &str, payee: &str) -> Proposal {
        let decision = self
            .coop
            .passes(&[&self.ann], title, self.payment(payee, 1_000));
        decision.refer().ok();
        decision
    }

    fn opens_joint_vote(&self) -> Proposal {
        let proposal = spec("A tent", self.payment("the outfitter", 200));
        self.ann
            .tries_to_propose_upstream(&self.coop, &self.joint, proposal)
            .ok();
        let joint_vote = self.joint.newest();
        joint_vote.fan_out().ok();
        joint_vote
    }

    fn finishes_joint_vote(&self, joint_vote: &Proposal) {
        let mirror = self.coop.mirror_of(joint_vote);
        self.ann.votes(&mirror, Choice::Yes);
        mirror.roll_up().ok();
        joint_vote.executes();
        assert_eq!(self.paid("the outfitter"), 200);
    }

    fn passes_veto(&self, veto: &Proposal) {
        self.fay.votes(veto, Choice::Yes);
        veto.executes();
    }

    fn upgrade(&self, group: &Group) {
        let migrate = WasmMsg::Migrate {
            contract_addr: group.address.to_string(),
            new_code_id: self.current_code,
            msg: b"{}".into(),
        };
        self.world.attempt_msg(&group.address, migrate.into()).ok();
    }
}

#[test]
fn groups_of_each_release_finish_their_open_decisions_after_an_upgrade() {
    for release in RELEASES {
        let network = Network::new(release, &[]);
        let Network {
            ann,
            fay,
            coop,
            joint,
            funders,
            ..
        } = &network;
        let own_vote = ann.proposes(coop, "Pens", network.payment("the stationer", 10));
        let joint_vote = network.opens_joint_vote();
        let unopposed = network.under_review("A roof", "the roofer");
        let opposed = network.under_review("A hot tub", "the plumber");
        let veto = fay.vetoes(funders, &opposed, Ground::BreachOfAgreement);
        for group in [coop, joint, funders] {
            network.upgrade(group);
        }
        ann.votes(&own_vote, Choice::Yes);
        own_vote.executes();
        network.finishes_joint_vote(&joint_vote);
        network.passes_veto(&veto);
        assert_eq!(opposed.status(), Status::Vetoed, "{release}");
        network.world.advance(WEEK);
        unopposed.executes();
        let paid = ["the stationer", "the roofer", "the plumber"].map(|payee| network.paid(payee));
        assert_eq!(paid, [10, 1_000, 0], "{release}");
    }
}

#[test]
fn a_current_group_works_with_the_last_release_in_every_role() {
    for current in [&["Co-op"][..], &["Joint", "Funders"]] {
        let network = Network::new(LAST_RELEASE, current);
        let Network {
            ann,
            fay,
            coop,
            joint,
            funders,
            ..
        } = &network;
        network.finishes_joint_vote(&network.opens_joint_vote());
        let opposed = network.under_review("A hot tub", "the plumber");
        network.passes_veto(&fay.vetoes(funders, &opposed, Ground::BreachOfAgreement));
        assert_eq!(opposed.status(), Status::Vetoed);
        if current == ["Co-op"] {
            let reworded = network.under_review("A water feature", "the plumber");
            let ratification = funders.ratification_of(&reworded);
            fay.votes(&ratification, Choice::Yes);
            ratification.roll_up().ok();
            reworded.executes();
        } else {
            let same = network.under_review("A hot tub", "the plumber");
            assert!(funders.notice(&same).is_none());
        }
        coop.decides(&[ann], "Leave", vec![actions::leave(joint)]);
        assert_eq!(joint.view().core_seats, 0);
    }
}
