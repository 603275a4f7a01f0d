//! The fixture for oversight: a group, and the group that reviews its decisions.

use folkmoot_group::action::{Action, Ground};
use folkmoot_group::charter::{Refer, Round, Stage};
use folkmoot_group::msg::{ExecuteMsg, NoticeView, QueryMsg};
use folkmoot_rules::{Choice, Fallback, ProposalId, Resolving, ReviewMode, Rule, Seconds, Status};

use crate::builders::{charter, member, spend};
use crate::world::World;

const WEEK: Seconds = Seconds::days(7);

/// Ann's group, `cell`, and Bob's oversight group, `house`, which reviews its decisions.
pub struct Oversight {
    pub world: World,
    pub cell: String,
    pub house: String,
}

impl Oversight {
    pub async fn new(mode: ReviewMode) -> Self {
        let names = [
            "founder",
            "carrier",
            "Ann",
            "Bob",
            "cell's relayer",
            "house's relayer",
        ];
        let world = World::with(&names).await;
        let cell = world
            .create_group("cell", charter(3), vec![member("Ann")])
            .await;
        let house = world
            .create_group("house", charter(3), vec![member("Bob")])
            .await;
        world.contribute(&cell, 100).await;
        let oversight = Self { world, cell, house };
        let (cell, house) = (oversight.cell.clone(), oversight.house.clone());
        let appoint = Action::AppointHouse {
            group: house.clone(),
            response_time: WEEK,
        };
        oversight.decides("Ann", &cell, appoint).await;
        let agree = Action::BecomeHouse {
            group: cell.clone(),
            response_time: WEEK,
        };
        oversight.decides("Bob", &house, agree).await;
        let mut next = charter(3);
        if mode == ReviewMode::Escalate {
            let round = Round {
                resolving: Some(Resolving {
                    period: Seconds::days(2),
                    fallback: Fallback::Escalate,
                }),
                ..Round::new(Rule::consensus(), Seconds::days(3))
            };
            next.procedures[0].stages = vec![Stage::Decide(round)];
        }
        next.procedures[0].stages.push(Stage::Refer(Refer {
            house,
            mode,
            window: Seconds::days(14),
            min_height_delta: 0,
        }));
        let amend = Action::AmendCharter {
            version: 1,
            charter: Box::new(next),
        };
        oversight.decides("Ann", &cell, amend).await;
        oversight
    }

    /// Has one member propose, pass and execute an action.
    async fn decides(&self, who: &str, group: &str, action: Action) {
        let world = &self.world;
        let id = world.propose(who, group, "A decision", vec![action]).await;
        world.vote(who, group, id, Choice::Yes).await;
        let execute = ExecuteMsg::Execute { proposal: id };
        world.call(who, group, &execute).await.unwrap();
        assert_eq!(world.proposal(group, id).await.status, Status::Executed);
    }

    pub async fn notice(&self, proposal: ProposalId) -> Option<NoticeView> {
        let query = QueryMsg::Notice {
            group: self.cell.clone(),
            proposal,
        };
        let client = self.world.contract(&self.house).client();
        client.smart(&self.house, &query).await.unwrap()
    }

    pub async fn passes_a_spend(&self) -> ProposalId {
        let world = &self.world;
        let pay = vec![spend(&world.address("Bob"), 10)];
        let id = world.propose("Ann", &self.cell, "Pay Bob", pay).await;
        world.vote("Ann", &self.cell, id, Choice::Yes).await;
        id
    }

    /// Has Bob propose a veto of one of the cell's decisions.
    pub async fn vetoes(&self, proposal: ProposalId) -> ProposalId {
        let veto = Action::Veto {
            group: self.cell.clone(),
            proposal,
            ground: Ground::BreachOfAgreement,
        };
        let world = &self.world;
        world
            .propose("Bob", &self.house, "Stop it", vec![veto])
            .await
    }

    pub async fn held_by(&self, proposal: ProposalId) -> Option<ProposalId> {
        self.notice(proposal).await.expect("a notice").veto
    }
}
