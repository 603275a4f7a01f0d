//! A joint group on a bakery's site, with a farm on another site as its second partner.

use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec};
use folkmoot_proxy::terms::{LinkKind, Terms};
use folkmoot_rules::{Rule, Seconds};

use crate::sites::{End, LEAD, pair, rules, site, sync, terms, wait};
use crate::world::{CharterBuilder, Group, Person, Proposal, actions, spec};

pub struct Venture {
    pub joint: End,
    pub farm: End,
    pub bakery: Group,
    pub bakers: Vec<Person>,
    pub farmers: Vec<Person>,
}

pub fn joint_rules() -> CharterBuilder {
    let week = Seconds::days(7);
    rules("Joint")
        .decides(Rule::majority_of_all(), week)
        .upstream(Rule::majority_of_all(), week)
        .buffer(Seconds::days(4))
}

impl Venture {
    /// Founds the joint group with both seats on offer. `founding` can add messages from its founder.
    pub fn offered(
        charter: &CharterBuilder,
        change_terms: impl FnOnce(&mut Terms),
        founding: impl FnOnce(&Self) -> Option<ExecuteMsg>,
    ) -> Self {
        let town = site("town-1", 900_000, 0);
        let country = site("country-1", 100, 120);
        let bakers = town.crowd("baker", 2);
        let farmers = country.crowd("farmer", 2);
        let bakery = town.group("Bakery").people(&bakers).found();
        let farm = country
            .group("Farm")
            .charter(&rules("Farm"))
            .people(&farmers)
            .found();
        let joint = town
            .group("Joint")
            .charter(charter)
            .group_seat(&bakery, LEAD)
            .unfinished();
        let founder = joint.founder();
        let joint = joint.found();
        let mut terms = terms(LinkKind::Membership, &joint, &farm);
        change_terms(&mut terms);
        let (joint, farm) = pair(&terms, &joint, &farm);
        let venture = Self {
            joint,
            farm,
            bakery,
            bakers,
            farmers,
        };
        let seats = vec![venture.joint.proxy.seat_spec(LEAD)];
        for msg in [
            Some(ExecuteMsg::AddSeats { seats }),
            founding(&venture),
            Some(ExecuteMsg::Found {}),
        ]
        .iter()
        .flatten()
        {
            town.attempt(&founder, &venture.joint.group.address, msg)
                .ok();
        }
        venture
    }

    pub fn joined(self) -> Self {
        self.bakery_decides(vec![
            actions::join(&self.joint.group, LEAD),
            Action::appoint(1),
        ]);
        self.farm_decides(vec![
            actions::join(&self.farm.proxy, LEAD),
            Action::appoint(1),
        ]);
        self.sync();
        self.joint.group.receives(1_000_000);
        self
    }

    pub fn new() -> Self {
        Self::offered(&joint_rules(), |_| {}, |_| None).joined()
    }

    #[track_caller]
    pub fn sync(&self) {
        sync(&self.joint, &self.farm);
    }

    pub fn wait(&self, time: Seconds) {
        wait(&self.joint, &self.farm, time);
    }

    #[track_caller]
    pub fn farm_decides(&self, actions: Vec<Action>) -> Proposal {
        self.farm
            .group
            .decides(&Vec::from_iter(&self.farmers), "A decision", actions)
    }

    #[track_caller]
    pub fn bakery_decides(&self, actions: Vec<Action>) -> Proposal {
        self.bakery
            .decides(&Vec::from_iter(&self.bakers), "A decision", actions)
    }

    pub fn payment(&self, amount: u128) -> ProposalSpec {
        let caterer = self.joint.world.account("caterer");
        spec(
            &format!("Pay {amount}"),
            vec![actions::spend(&caterer, amount)],
        )
    }

    pub fn paid(&self) -> u128 {
        self.joint
            .world
            .balance(&self.joint.world.account("caterer"))
    }

    /// Opens a joint proposal for the bakery, and asks both partners.
    #[track_caller]
    pub fn open(&self, proposal: ProposalSpec) -> Proposal {
        self.bakers[0]
            .tries_to_propose_upstream(&self.bakery, &self.joint.group, proposal)
            .ok();
        self.ask()
    }

    /// Asks both partners about the newest joint proposal. The bakery votes yes.
    #[track_caller]
    pub fn ask(&self) -> Proposal {
        let joint = self.joint.group.newest();
        joint.fan_out().ok();
        let mirror = self.bakery.mirror_of(&joint);
        mirror.is_voted(&self.bakers, []);
        mirror.roll_up().ok();
        joint
    }

    /// Decides the farm's newest mirror.
    #[track_caller]
    pub fn farm_votes(&self, is_yes: bool) -> Proposal {
        let mirror = self.farm.group.newest();
        self.decide(&mirror, is_yes);
        mirror
    }

    #[track_caller]
    pub fn decide(&self, mirror: &Proposal, is_yes: bool) {
        if is_yes {
            mirror.is_voted(&self.farmers, [])
        } else {
            mirror.is_voted([], &self.farmers)
        }
        mirror.roll_up().ok();
    }
}
