//! Measures actions other than voting: delegation, stakes and cycles, leaving, and review by an oversight group.

use anyhow::{Context, Result, ensure};
use folkmoot_api::action::{Action, Ground};
use folkmoot_api::charter::{CharterSpec, Covers, Delegating, Procedure, Refer, Round, Stage};
use folkmoot_api::msg::{Claimant, ExecuteMsg, ProposalSpec, SeatId, SeatSpec, Text};
use folkmoot_api::wallet::Wallet;
use folkmoot_chain::{Node, TxResult, attribute, coin, execute};
use folkmoot_rules::{Choice, ProposalId, ReviewMode, Rule, Seconds, Status};

use super::accounts;
use super::chain::Sender;
use super::groups::{Founder, Group, INTERNAL, charter};
use super::lifecycle::{Fixture, PRICE};
use super::operation::{MemberAction, Operation};
use super::rows::Rows;

/// The minimum time that the oversight group has to respond.
const RESPONSE: Seconds = Seconds::days(7);
/// The window for a notice or a ratification. It allows for the response time plus the relay buffer.
const WINDOW: Seconds = Seconds::days(14);
/// The amount that a member stakes, and the part of it that they pledge.
const STAKE: u128 = 1_000;
const PLEDGE: u128 = 600;
/// The common fund's initial balance.
const TREASURY: u128 = 100_000;
const DAY: u64 = 86_400;

/// A group and its members' accounts.
struct GroupWithMembers<'m> {
    group: Group,
    members: &'m [Sender],
}

/// The members of both groups.
pub struct Members {
    /// The members of the overseen group. The last one leaves.
    pub operation: Vec<Sender>,
    /// The members of the oversight group.
    pub house: Vec<Sender>,
}

/// A group and its oversight group.
pub struct OverseenGroup<'a> {
    fixture: &'a Fixture<'a>,
    operation: GroupWithMembers<'a>,
    house: GroupWithMembers<'a>,
}

impl<'a> OverseenGroup<'a> {
    /// Creates both groups.
    pub async fn create(
        founder: &Founder<'_>,
        fixture: &'a Fixture<'a>,
        members: &'a Members,
    ) -> Result<Self> {
        let account = &fixture.relayer.address;
        let operating = CharterSpec {
            delegation: Delegating::InVotes,
            ..charter(INTERNAL, account)
        };
        let operation = create_group(founder, "operation", operating, &members.operation).await?;
        let house =
            create_group(founder, "house", charter(INTERNAL, account), &members.house).await?;
        let funding = operation
            .group
            .contribute(account, TREASURY, &fixture.chain.denom)?;
        let what = "filling the operation's treasury";
        fixture
            .chain
            .send_and_wait(fixture.relayer, what, vec![funding])
            .await?;
        Ok(Self {
            fixture,
            operation,
            house,
        })
    }

    /// Measures each action once.
    pub async fn measure(&self, rows: &mut Rows) -> Result<()> {
        self.delegation(rows).await?;
        self.treasury(rows).await?;
        self.link_oversight().await?;
        self.reviews(rows).await
    }

    /// The second member delegates to the first for one vote.
    async fn delegation(&self, rows: &mut Rows) -> Result<()> {
        let [first, second, ..] = self.operation.members else {
            anyhow::bail!("the operation has to have two members");
        };
        let until = self.now().await? + DAY;
        let delegate = |to| ExecuteMsg::Delegate {
            to,
            procedures: vec![],
            until,
        };
        let group = &self.operation.group;
        let result = self.call(second, group, &delegate(Some(SeatId(1)))).await?;
        rows.record(Operation::MemberAction(MemberAction::Delegate), &result);
        let proposal = self.proposed(&self.operation, vec![self.payment()]).await?;
        let result = self.vote(first, group, proposal).await?;
        rows.record(Operation::MemberAction(MemberAction::CarryingVote), &result);
        self.call(second, group, &delegate(None)).await?;
        Ok(())
    }

    /// The last member stakes, pledges, and leaves.
    async fn treasury(&self, rows: &mut Rows) -> Result<()> {
        let group = &self.operation.group;
        let denom = &self.fixture.chain.denom;
        let leaver = self.operation.members.last().context("nobody can leave")?;
        let seat = SeatId(u32::try_from(self.operation.members.len())?);
        let stake = execute(
            &leaver.address,
            &group.address,
            &ExecuteMsg::Stake {},
            vec![coin(STAKE, denom)],
        )?;
        let result = self
            .fixture
            .chain
            .send_and_wait(leaver, "staking", vec![stake]);
        rows.record(Operation::MemberAction(MemberAction::Stake), &result.await?);
        let pledge = ExecuteMsg::Pledge {
            amount: cosmwasm_std::coin(PLEDGE, denom),
        };
        self.call(leaver, group, &pledge).await?;
        let cycle = Action::OpenCycle {
            denom: denom.clone(),
            ends_at: self.now().await? + 30 * DAY,
        };
        let (_, result) = self.decided(&self.operation, vec![cycle]).await?;
        rows.record(Operation::MemberAction(MemberAction::OpenCycle), &result);
        let result = self.call(leaver, group, &ExecuteMsg::Leave {}).await?;
        rows.record(Operation::MemberAction(MemberAction::Exit), &result);
        let claim = ExecuteMsg::PayClaim {
            claimant: Claimant::Seat(seat),
            denom: denom.clone(),
        };
        let result = self.call(self.fixture.relayer, group, &claim).await?;
        rows.record(Operation::MemberAction(MemberAction::Claim), &result);
        Ok(())
    }

    /// Both groups agree to the oversight link, and the overseen group adds it to its charter.
    async fn link_oversight(&self) -> Result<()> {
        let (operation, house) = (&self.operation.group, &self.house.group);
        let become_house = Action::BecomeHouse {
            group: operation.address.clone(),
            response_time: RESPONSE,
        };
        self.decided(&self.house, vec![become_house]).await?;
        let appoint = Action::AppointHouse {
            group: house.address.clone(),
            response_time: RESPONSE,
        };
        self.decided(&self.operation, vec![appoint]).await?;
        let amend = Action::AmendCharter {
            version: 1,
            charter: Box::new(self.charter_with_oversight()),
        };
        self.decided(&self.operation, vec![amend]).await?;
        Ok(())
    }

    /// The charter with oversight: statements need ratification, and every other decision is referred with a notice.
    fn charter_with_oversight(&self) -> CharterSpec {
        let stages = |mode| {
            vec![
                Stage::Decide(Round::new(Rule::majority(), INTERNAL)),
                Stage::Refer(Refer {
                    house: self.house.group.address.clone(),
                    mode,
                    window: WINDOW,
                    min_height_delta: 0,
                }),
            ]
        };
        let round = Round::new(Rule::majority(), INTERNAL);
        let statement = Covers::Kinds(vec![folkmoot_api::action::ActionKind::Statement]);
        let everything = Covers::Everything {};
        CharterSpec {
            procedures: vec![
                Procedure {
                    stages: stages(ReviewMode::Ratify),
                    ..Procedure::new("statements", statement, round.clone())
                },
                Procedure {
                    stages: stages(ReviewMode::Optimistic),
                    ..Procedure::new("ordinary", everything, round)
                },
            ],
            ..charter(INTERNAL, &self.fixture.relayer.address)
        }
    }

    /// Refers one decision for ratification. Refers another with a notice, then raises a concern and vetoes it.
    async fn reviews(&self, rows: &mut Rows) -> Result<()> {
        let (operation, relayer) = (&self.operation.group, self.fixture.relayer);
        let statement = self.passed(&self.operation, vec![]).await?;
        let refer = |proposal| ExecuteMsg::Refer { proposal };
        let result = self.call(relayer, operation, &refer(statement)).await?;
        rows.record(Operation::MemberAction(MemberAction::Refer), &result);
        let proposal = self.passed(&self.operation, vec![self.payment()]).await?;
        let result = self.call(relayer, operation, &refer(proposal)).await?;
        rows.record(Operation::MemberAction(MemberAction::Notice), &result);
        let concern = ExecuteMsg::RaiseConcern {
            group: operation.address.clone(),
            proposal,
            text: "What is it for?".to_owned(),
        };
        let by = self
            .house
            .members
            .first()
            .context("the oversight group has no members")?;
        let result = self.call(by, &self.house.group, &concern).await?;
        rows.record(Operation::MemberAction(MemberAction::Concern), &result);
        let veto = Action::Veto {
            group: operation.address.clone(),
            proposal,
            ground: Ground::BreachOfAgreement,
        };
        let (_, result) = self.decided(&self.house, vec![veto]).await?;
        rows.record(Operation::MemberAction(MemberAction::Veto), &result);
        let status = operation
            .proposal(self.fixture.chain, proposal)
            .await?
            .status;
        ensure!(
            status == Status::Vetoed,
            "the vetoed proposal is {status:?}"
        );
        Ok(())
    }

    fn payment(&self) -> Action {
        Action::Spend {
            to: self.fixture.payee.to_owned(),
            amount: cosmwasm_std::coins(PRICE, &self.fixture.chain.denom),
            cycle: None,
        }
    }

    /// Has the first member open a proposal.
    async fn proposed(
        &self,
        by: &GroupWithMembers<'_>,
        actions: Vec<Action>,
    ) -> Result<ProposalId> {
        let proposal = ProposalSpec {
            title: "T".to_owned(),
            text: Text::None,
            actions,
            parties: vec![],
        };
        let first = by.members.first().context("the group has no members")?;
        let propose = ExecuteMsg::Propose { proposal };
        let result = self.call(first, &by.group, &propose).await?;
        let number = attribute(&result.events, "wasm-proposal_opened", "proposal");
        Ok(number.context("the event has no proposal id")?.parse()?)
    }

    /// Opens a proposal and has a majority vote yes.
    async fn passed(&self, by: &GroupWithMembers<'_>, actions: Vec<Action>) -> Result<ProposalId> {
        let proposal = self.proposed(by, actions).await?;
        for voter in by.members.iter().take(by.members.len() / 2 + 1) {
            self.vote(voter, &by.group, proposal).await?;
        }
        Ok(proposal)
    }

    /// Passes and executes a proposal. Returns its id and the result of the execution.
    async fn decided(
        &self,
        by: &GroupWithMembers<'_>,
        actions: Vec<Action>,
    ) -> Result<(ProposalId, TxResult)> {
        let proposal = self.passed(by, actions).await?;
        let execute = ExecuteMsg::Execute { proposal };
        let result = self.call(self.fixture.relayer, &by.group, &execute).await?;
        let view = by.group.proposal(self.fixture.chain, proposal).await?;
        let failure = view.failure.unwrap_or_default();
        ensure!(
            view.status == Status::Executed,
            "a decision is {:?}: {failure}",
            view.status
        );
        Ok((proposal, result))
    }

    async fn vote(&self, by: &Sender, group: &Group, proposal: ProposalId) -> Result<TxResult> {
        let vote = ExecuteMsg::Vote {
            proposal,
            choice: Choice::Yes,
            reason: None,
        };
        self.call(by, group, &vote).await
    }

    async fn call(&self, by: &Sender, group: &Group, msg: &ExecuteMsg) -> Result<TxResult> {
        let call = group.call(&by.address, msg)?;
        let what = format!("{msg:?}");
        self.fixture
            .chain
            .send_and_wait(by, &what, vec![call])
            .await
    }

    /// The latest block time, in Unix seconds.
    async fn now(&self) -> Result<u64> {
        Ok(self.fixture.chain.client.status().await?.time)
    }
}

async fn create_group<'m>(
    founder: &Founder<'_>,
    name: &str,
    charter: CharterSpec,
    members: &'m [Sender],
) -> Result<GroupWithMembers<'m>> {
    let seats = members.iter().enumerate().map(|(place, member)| {
        accounts::seat(place + 1, vec![Wallet::Cosmos(member.address.clone())])
    });
    let seats: Vec<SeatSpec> = seats.collect();
    let (group, _) = founder.found(name, charter, seats).await?;
    Ok(GroupWithMembers { group, members })
}
