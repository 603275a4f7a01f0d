//! Who takes part, and how they do things.

use std::sync::Arc;

use folkmoot_commons::wire::{Personal, Request};
use folkmoot_commons::{
    Arrangements, Caller, Fact, GovernanceModel, Head, Registration, Status, Tender, Uuid,
};
use folkmoot_group::action::Action;
use folkmoot_group::charter::{CharterSpec, Covers, Delegating, Procedure, Round, Stage};
use folkmoot_group::msg::{DelegationView, ExecuteMsg, ProposalSpec, QueryMsg, SeatSpec};
use folkmoot_hub::Hub;
use folkmoot_rules::{Choice, Fallback, Resolving, Rule, SeatId, Seconds};
use futures::future::try_join_all;

use crate::charters::{INTERNAL, JOINT, simple};
use crate::error::{Doing, StoryError, StoryResult, expect};
use crate::group::Group;
use crate::host::Host;
use crate::narrator::Narrator;
use crate::people::{Account, Person, endow};
use crate::step::{Step, Teller};

/// Each treasury's coins. One is a cent.
pub(super) const TREASURY: u128 = 300_000;
/// The Grocery spends more than this only by supermajority.
const BUDGET: u128 = 50_000;

/// Name, members, those of them who vote, and how they decide.
type Cast = (&'static str, usize, usize, GovernanceModel, Rule);

const GROCERY: Cast = (
    "Grocery",
    120,
    61,
    GovernanceModel::Majority,
    Rule::majority(),
);
const FARM: Cast = (
    "Farm",
    27,
    18,
    GovernanceModel::Supermajority,
    Rule::supermajority(),
);
const COURIERS: Cast = (
    "Couriers",
    6,
    6,
    GovernanceModel::ConsensusMinusOne,
    Rule::consensus_minus_one(),
);
const BAKERY: Cast = (
    "Bakery",
    4,
    4,
    GovernanceModel::Consensus,
    Rule::consensus(),
);
const WORKSHOP: Cast = (
    "Workshop",
    3,
    3,
    GovernanceModel::SociocraticCircles,
    Rule::sociocratic_circles(),
);

pub(super) struct Coop<'h> {
    pub id: Uuid,
    pub group: Group<'h>,
    pub people: Vec<Person>,
    cast: Cast,
}

pub(super) struct Network<'h> {
    pub narrator: Narrator<'h>,
    pub hub: Arc<Hub>,
    pub group: Group<'h>,
    /// Grocery, Farm, Couriers, Bakery, Workshop.
    pub coops: [Coop<'h>; 5],
}

/// The first three have accounts, the others Ethereum wallets.
fn people(host: &dyn Host, (name, members, ..): Cast) -> StoryResult<Vec<Person>> {
    let person = |nth| {
        (if nth <= 3 {
            Person::cosmos
        } else {
            Person::ethereum
        })(&format!("{name} {nth}"), host.setting())
    };
    (1..=members)
        .map(person)
        .collect::<Result<_, _>>()
        .doing("making keys")
}

impl<'h> Coop<'h> {
    async fn found(host: &'h dyn Host, cast: Cast) -> StoryResult<Self> {
        let ((name, .., model, rule), people) = (cast, people(host, cast)?);
        let mut charter = simple(rule, INTERNAL);
        if model == GovernanceModel::Majority {
            let covers = Covers::SpendsAbove(cosmwasm_std::coins(BUDGET, &host.setting().denom));
            charter = CharterSpec {
                delegation: Delegating::InVotes,
                ..charter
            };
            charter.procedures.insert(
                0,
                Procedure::new(
                    "budget",
                    covers,
                    Round::new(Rule::supermajority(), INTERNAL),
                ),
            );
        }
        if model == GovernanceModel::ConsensusMinusOne {
            // a block is passed over only after it was heard
            let round = Round {
                resolving: Some(Resolving {
                    period: Seconds::days(1),
                    fallback: Fallback::Drop,
                }),
                ..Round::new(rule, Seconds::days(2))
            };
            charter.procedures[0].stages = vec![Stage::Decide(round.clone())];
            charter.upstream.round = round;
        }
        endow(host, &people).await?;
        let group = Group::found(
            host,
            name,
            charter,
            people.iter().map(Person::seat).collect(),
        )
        .await?;
        group.receives(host.purse(), TREASURY).await?;
        Ok(Self {
            id: Uuid::nil(),
            group,
            people,
            cast,
        })
    }

    pub fn voters(&self) -> Vec<&Person> {
        self.people.iter().take(self.cast.2).collect()
    }

    /// So many of its people carry a proposal. Gives the procedure that decided it.
    pub async fn carries(&self, voters: usize, proposal: ProposalSpec) -> StoryResult<String> {
        let ballots: Vec<_> = self
            .people
            .iter()
            .take(voters)
            .map(|person| (person, Choice::Yes))
            .collect();
        let proposal = self
            .group
            .proposed(self.steward().own_account()?, proposal)
            .await?;
        proposal.voted(&ballots).await?;
        self.group.host.settle().await.doing("executing")?;
        proposal
            .expect_status(folkmoot_rules::Status::Executed)
            .await?;
        Ok(proposal.view().await?.procedure)
    }

    pub fn steward(&self) -> &Person {
        &self.people[0]
    }
}

impl<'h> Network<'h> {
    pub async fn founded(host: &'h dyn Host, teller: &'h dyn Teller) -> StoryResult<Self> {
        let (narrator, found) = (Narrator::begin(host, teller).await?, |cast| {
            Coop::found(host, cast)
        });
        let coops = [
            found(GROCERY).await?,
            found(FARM).await?,
            found(COURIERS).await?,
            found(BAKERY).await?,
            found(WORKSHOP).await?,
        ];
        let seats = coops.iter().map(|coop| coop.group.seat(INTERNAL)).collect();
        let group = Group::found(
            host,
            "Valley Network",
            simple(Rule::majority_of_all(), JOINT),
            seats,
        )
        .await?;
        for coop in &coops {
            coop.group
                .decides(
                    &coop.voters(),
                    "Join the network",
                    vec![
                        coop.group.joining(&group, INTERNAL),
                        Action::appoint(SeatId(1)),
                    ],
                )
                .await?;
        }
        let hub = host
            .commons(&group.address)
            .await
            .doing("opening the commons")?;
        let mut told = Self {
            narrator,
            hub,
            group,
            coops,
        };
        told.tell("founded", "A grocery of 120 decides by majority, a farm of 27 by supermajority, six couriers by consensus minus one, four \
             bakers by consensus, and a workshop of three as a circle. Each takes a seat in the Valley Network.").await?;
        for nth in 0..told.coops.len() {
            told.coops[nth].id = told.register(&told.coops[nth]).await?;
        }
        told.tell("registered", "Each decides to take part in the commons, and that its members may book for up to 200.00 EUR without a vote. \
             All 160 register.").await?;
        Ok(told)
    }

    async fn register(&self, coop: &Coop<'_>) -> StoryResult<Uuid> {
        let domain = format!("{}.example", coop.group.name.to_lowercase());
        let registration = Registration {
            legal_name: coop.group.name.clone(),
            domain: domain.clone(),
            governance_model: coop.cast.3,
            group: coop.group.address.clone(),
            tender: Tender {
                currency: "EUR".parse()?,
                denom: self.group.host.setting().denom.clone(),
                units_per_cent: 1,
            },
            arrangements: Arrangements {
                server: self.hub.settings.origin.clone(),
                stewards: vec![1],
                mandate: Some("200EUR".parse()?),
            },
        };
        let id = self
            .records(coop, Fact::CooperativeProposed(registration))
            .await?;
        let proposal = self.hub.proposal_for(&self.head(id)?, id)?;
        coop.carries(coop.cast.2, proposal).await?;
        self.expect(id, Status::Active).await?;
        for (person, seat) in coop.people.iter().zip(1..) {
            self.hub
                .enrol(
                    &self.caller(person)?,
                    "first",
                    &Personal {
                        email: Some(format!("member{seat}@{domain}")),
                        skills: Vec::new(),
                    },
                )
                .await?;
        }
        Ok(id)
    }

    pub async fn delegating(&self) -> StoryResult<()> {
        let ([grocery, ..], month) = (
            &self.coops,
            self.group.host.setting().time.on_chain(Seconds::days(30)),
        );
        let until = month.after(self.narrator.now().await?);
        for person in &grocery.people[1..3] {
            grocery
                .group
                .call(
                    person.own_account()?,
                    ExecuteMsg::Delegate {
                        to: Some(SeatId(1)),
                        procedures: Vec::new(),
                        until,
                    },
                )
                .await
                .doing("delegating")?;
        }
        let graph: Vec<DelegationView> = grocery
            .group
            .ask(&QueryMsg::Delegations {
                start_after: None,
                limit: None,
            })
            .await?;
        expect("the Grocery's delegations", &graph.len(), &2)?;
        self.tell("delegated", "Two of the Grocery let a third vote for them when they stay away. Anybody can see who.").await
    }

    pub fn caller(&self, person: &Person) -> StoryResult<Caller> {
        Ok(self.hub.caller(person.wallet().key(), None)?)
    }

    /// A cooperative's steward asks for it. Gives the aggregate.
    pub async fn records(&self, coop: &Coop<'_>, request: impl Into<Request>) -> StoryResult<Uuid> {
        Ok(self
            .hub
            .submit(
                &self.caller(coop.steward())?,
                &self.hub.position().to_string(),
                request,
            )
            .await?
            .aggregate_id)
    }

    /// Each of them confirms a step.
    pub async fn confirm(&self, sides: &[&Coop<'_>], id: Uuid, fact: Fact) -> StoryResult<()> {
        for side in sides {
            self.records(side, Request::about(id, fact.clone())).await?;
        }
        Ok(())
    }

    pub fn head(&self, id: Uuid) -> StoryResult<Head> {
        self.hub
            .read(|state| state.get(id).map(|one| one.head.clone()))
            .ok_or_else(|| StoryError::Missing {
                what: format!("aggregate {id}"),
            })
    }

    /// Each of them adopts an aggregate's motion in its own way.
    pub async fn adopt(&self, deciders: &[&Coop<'_>], id: Uuid) -> StoryResult<()> {
        let head = &self.head(id)?;
        let decisions = deciders.iter().map(|coop| async move {
            let proposal = self.hub.proposal_for(head, coop.id)?;
            coop.carries(coop.cast.2, proposal).await
        });
        try_join_all(decisions).await?;
        Ok(self.hub.conclude().await?)
    }

    pub async fn expect(&self, id: Uuid, status: Status) -> StoryResult<()> {
        self.hub.conclude().await?;
        let head = self.head(id)?;
        expect(
            format!("the status of {}", head.title),
            &head.status,
            &status,
        )
    }

    pub async fn tell(&self, step: &'static str, told: &str) -> StoryResult<()> {
        self.narrator
            .tell_in(
                &self.group,
                Step {
                    step,
                    told: told.to_owned(),
                    ..Step::default()
                },
            )
            .await
    }
}

/// The Farm admits a visitor of the demo.
pub(crate) async fn welcome(host: &dyn Host, hub: &Hub, seat: SeatSpec) -> StoryResult<()> {
    let name = FARM.0.to_owned();
    let address = hub.read(|state| {
        state
            .cooperatives()
            .map(|(_, one)| &one.registration)
            .find(|one| one.legal_name == name)
            .map(|one| one.group.clone())
    });
    let account =
        Account::named(&format!("{name}, account"), host.setting()).doing("making keys")?;
    let farm = Group {
        host,
        address: address.ok_or_else(|| StoryError::Missing { what: name.clone() })?,
        name,
        account,
    };
    farm.decides(
        &people(host, FARM)?.iter().collect::<Vec<_>>(),
        "Admit a visitor",
        vec![Action::AdmitSeat { seat }],
    )
    .await
    .map(drop)
}
