//! The five cooperatives and their network, with helpers for acting on their behalf.

use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_api::charter::{CharterSpec, Covers, Delegating, Procedure, Round, Stage};
use folkmoot_api::msg::{DelegationView, ExecuteMsg, ProposalSpec, QueryMsg, SeatSpec};
use folkmoot_commons::wire::{Personal, Request};
use folkmoot_commons::{
    Arrangements, Caller, Fact, GovernanceModel, Head, Registration, Status, Tender, Uuid,
};
use folkmoot_hub::Hub;
use folkmoot_rules::{Choice, Fallback, Resolving, Rule, SeatId, Seconds};
use futures::future::try_join_all;

use crate::charters::{INTERNAL, JOINT, simple};
use crate::client::group::Group;
use crate::error::{Context, StoryError, StoryResult, expect};
use crate::host::{Account, Host};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Reporter, Step};
use crate::people::{Person, fund_accounts};

/// Each cooperative's starting balance in cents.
pub(super) const TREASURY: u128 = 300_000;
/// The Grocery needs a supermajority to spend more than this many cents.
const BUDGET: u128 = 50_000;

/// A cooperative's name, number of members, number of voters, governance model and voting rule.
type Profile = (&'static str, usize, usize, GovernanceModel, Rule);

const GROCERY: Profile = (
    "Grocery",
    120,
    61,
    GovernanceModel::Majority,
    Rule::majority(),
);
const FARM: Profile = (
    "Farm",
    27,
    18,
    GovernanceModel::Supermajority,
    Rule::supermajority(),
);
const COURIERS: Profile = (
    "Couriers",
    6,
    6,
    GovernanceModel::ConsensusMinusOne,
    Rule::consensus_minus_one(),
);
const BAKERY: Profile = (
    "Bakery",
    4,
    4,
    GovernanceModel::Consensus,
    Rule::consensus(),
);
const WORKSHOP: Profile = (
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
    profile: Profile,
}

pub(super) struct Network<'h> {
    pub narrator: Narrator<'h>,
    pub hub: Arc<Hub>,
    pub group: Group<'h>,
    /// Grocery, Farm, Couriers, Bakery, Workshop.
    pub coops: [Coop<'h>; 5],
}

/// Returns a cooperative's members. The first three have chain accounts, and the others have Ethereum wallets.
fn people(host: &dyn Host, (name, members, ..): Profile) -> StoryResult<Vec<Person>> {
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
        .context("creating keys")
}

impl<'h> Coop<'h> {
    async fn create(host: &'h dyn Host, profile: Profile) -> StoryResult<Self> {
        let ((name, .., model, rule), people) = (profile, people(host, profile)?);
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
            // A block can be overridden only after a period for resolving it.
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
        fund_accounts(host, &people).await?;
        let group = Group::create(
            host,
            name,
            charter,
            people.iter().map(Person::seat).collect(),
        )
        .await?;
        group.fund(host.purse(), TREASURY).await?;
        Ok(Self {
            id: Uuid::nil(),
            group,
            people,
            profile,
        })
    }

    pub fn voters(&self) -> Vec<&Person> {
        self.people.iter().take(self.profile.2).collect()
    }

    /// Passes and executes a proposal with this many yes votes. Returns the name of the procedure that applied.
    pub async fn pass(&self, voters: usize, proposal: ProposalSpec) -> StoryResult<String> {
        let ballots: Vec<_> = self
            .people
            .iter()
            .take(voters)
            .map(|person| (person, Choice::Yes))
            .collect();
        let proposal = self
            .group
            .propose(self.steward().own_account()?, proposal)
            .await?;
        proposal.vote(&ballots).await?;
        self.group
            .host
            .settle()
            .await
            .context("carrying out the decision")?;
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
    pub async fn create(host: &'h dyn Host, reporter: &'h dyn Reporter) -> StoryResult<Self> {
        let (narrator, create) = (Narrator::begin(host, reporter).await?, |profile| {
            Coop::create(host, profile)
        });
        let coops = [
            create(GROCERY).await?,
            create(FARM).await?,
            create(COURIERS).await?,
            create(BAKERY).await?,
            create(WORKSHOP).await?,
        ];
        let seats = coops.iter().map(|coop| coop.group.seat(INTERNAL)).collect();
        let group = Group::create(
            host,
            "Valley Network",
            simple(Rule::majority_of_all(), JOINT),
            seats,
        )
        .await?;
        for coop in &coops {
            coop.group
                .pass_and_execute(
                    &coop.voters(),
                    "Join the network",
                    vec![
                        coop.group.join_action(&group, INTERNAL),
                        Action::appoint(SeatId(1)),
                    ],
                )
                .await?;
        }
        let hub = host
            .commons(&group.address)
            .await
            .context("starting the shared resources service")?;
        let mut world = Self {
            narrator,
            hub,
            group,
            coops,
        };
        let told = "Five cooperatives join the Valley Network, and each keeps its own way of deciding. The Grocery \
                    (120 members) needs a majority, and the Farm (27) needs two thirds. The Couriers (6) can \
                    override one objection, the Bakery (4) needs everyone to agree, and the Workshop (3) resolves \
                    objections before going ahead.";
        world.tell("founded", told).await?;
        for nth in 0..world.coops.len() {
            world.coops[nth].id = world.register(&world.coops[nth]).await?;
        }
        let told = "Each cooperative votes to share resources, and lets its members make bookings of up to 200.00 \
                    EUR without a vote. All 160 members sign up.";
        world.tell("registered", told).await?;
        Ok(world)
    }

    async fn register(&self, coop: &Coop<'_>) -> StoryResult<Uuid> {
        let domain = format!("{}.example", coop.group.name.to_lowercase());
        let registration = Registration {
            legal_name: coop.group.name.clone(),
            domain: domain.clone(),
            governance_model: coop.profile.3,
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
            .record(coop, Fact::CooperativeProposed(registration))
            .await?;
        let proposal = self.hub.proposal_for(&self.head(id)?, id)?;
        coop.pass(coop.profile.2, proposal).await?;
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

    pub async fn delegate(&self) -> StoryResult<()> {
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
                .context("delegating")?;
        }
        let graph: Vec<DelegationView> = grocery
            .group
            .query(&QueryMsg::Delegations {
                start_after: None,
                limit: None,
            })
            .await?;
        expect("the Grocery's delegations", &graph.len(), &2)?;
        let told = "Two members of the Grocery choose a third to vote for them whenever they don't vote themselves. \
                    Everyone can see who they chose.";
        self.tell("delegated", told).await
    }

    pub fn caller(&self, person: &Person) -> StoryResult<Caller> {
        Ok(self.hub.caller(person.wallet().key(), None)?)
    }

    /// Submits a request as a cooperative's steward. Returns the aggregate's ID.
    pub async fn record(&self, coop: &Coop<'_>, request: impl Into<Request>) -> StoryResult<Uuid> {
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

    /// Has each of these cooperatives record the same fact about an aggregate.
    pub async fn confirm(&self, sides: &[&Coop<'_>], id: Uuid, fact: Fact) -> StoryResult<()> {
        for side in sides {
            self.record(side, Request::about(id, fact.clone())).await?;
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

    /// Has each of these cooperatives pass an aggregate's motion under its own rules.
    pub async fn adopt(&self, deciders: &[&Coop<'_>], id: Uuid) -> StoryResult<()> {
        let head = &self.head(id)?;
        let decisions = deciders.iter().map(|coop| async move {
            let proposal = self.hub.proposal_for(head, coop.id)?;
            coop.pass(coop.profile.2, proposal).await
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
        Account::named(&format!("{name}, account"), host.setting()).context("creating keys")?;
    let farm = Group {
        host,
        address: address.ok_or_else(|| StoryError::Missing { what: name.clone() })?,
        name,
        account,
    };
    farm.pass_and_execute(
        &people(host, FARM)?.iter().collect::<Vec<_>>(),
        "Admit a visitor",
        vec![Action::AdmitSeat { seat }],
    )
    .await
    .map(drop)
}
