//! Measures a joint decision, both step by step and in as few transactions as possible.

use anyhow::{Context, Result, ensure};
use cosmos_sdk_proto::Any;
use folkmoot_api::msg::{ExecuteMsg, GroupView, ProposalView, QueryMsg, Text};
use folkmoot_chain::TxResult;
use folkmoot_rules::{ProposalId, Status};

use super::federation::{Federation, MemberGroup, ballots};
use super::lifecycle::{Fixture, PRICE};
use super::operation::{Batching, Operation, Step};
use super::rows::Rows;

/// A transaction's result, and its step if it contains exactly one.
type StepResult = (Option<Step>, TxResult);

impl Federation<'_> {
    /// Measures a whole decision, and checks that it ends with the payment.
    pub async fn decide(
        &self,
        batching: Batching,
        fixture: &Fixture<'_>,
        rows: &mut Rows,
    ) -> Result<()> {
        let before = fixture.chain.balance(fixture.payee).await?;
        let (number, mut results) = self.open(batching, fixture).await?;
        let mut last = vec![];
        for child in &self.children {
            let mirror = self.mirror(fixture, child, ProposalId(number)).await?;
            if batching == Batching::Ballots {
                last.push(ballots(fixture, child, &mirror)?);
            } else {
                let votes = self.vote(fixture, child, &mirror).await?;
                let steps = [Step::FirstVote, Step::DecidingVote];
                results.extend(steps.map(Some).into_iter().zip(votes));
            }
            let roll_up = ExecuteMsg::RollUp {
                mirror: mirror.proposal,
            };
            last.push(child.group.call(&fixture.relayer.address, &roll_up)?);
        }
        let execute = ExecuteMsg::Execute {
            proposal: ProposalId(number),
        };
        last.push(self.joint.call(&fixture.relayer.address, &execute)?);
        results.extend(self.finish(batching, fixture, last).await?);
        let count = results.len();
        ensure!(
            count == batching.transactions(),
            "{batching} took {count} transactions"
        );
        self.check(fixture, number, before).await?;
        record(batching, &results, rows);
        Ok(())
    }

    /// Has the representative open the joint proposal, and fans it out. Unless measuring step by step, both share a
    /// transaction.
    async fn open(
        &self,
        batching: Batching,
        fixture: &Fixture<'_>,
    ) -> Result<(u64, Vec<StepResult>)> {
        let first = self.children.first().context("a family without groups")?;
        let by = first.representative()?;
        let view: GroupView = self.joint.query(fixture.chain, &QueryMsg::Group {}).await?;
        let number = view.proposals + 1;
        let propose = ExecuteMsg::ProposeUpstream {
            group: self.joint.address.clone(),
            proposal: fixture.proposal(Text::None),
        };
        let fan_out = ExecuteMsg::FanOut {
            proposal: ProposalId(number),
            seats: None,
        };
        let propose = first.group.call(&by.address, &propose)?;
        if batching == Batching::StepByStep {
            let opened = fixture
                .chain
                .send_and_wait(by, "proposing upstream", vec![propose])
                .await?;
            let fan_out = self.joint.call(&fixture.relayer.address, &fan_out)?;
            let asked = fixture
                .chain
                .send_and_wait(fixture.relayer, "fan-out", vec![fan_out])
                .await?;
            let steps = [(Step::Propose, opened), (Step::FanOut, asked)];
            let results = steps.map(|(step, result)| (Some(step), result));
            return Ok((number, results.to_vec()));
        }
        let both = vec![propose, self.joint.call(&by.address, &fan_out)?];
        let opened = fixture
            .chain
            .send_and_wait(by, "proposing upstream, and fan-out", both)
            .await?;
        Ok((number, vec![(None, opened)]))
    }

    async fn mirror(
        &self,
        fixture: &Fixture<'_>,
        child: &MemberGroup<'_>,
        proposal: ProposalId,
    ) -> Result<ProposalView> {
        let query = QueryMsg::MirrorOf {
            group: self.joint.address.clone(),
            proposal,
        };
        let view: Option<ProposalView> = child.group.query(fixture.chain, &query).await?;
        view.with_context(|| format!("{} was not asked", child.group.address))
    }

    /// Sends the relayer's final messages, in one transaction or one each.
    async fn finish(
        &self,
        batching: Batching,
        fixture: &Fixture<'_>,
        last: Vec<Any>,
    ) -> Result<Vec<StepResult>> {
        let groups = self.children.len();
        let mut results = vec![];
        if batching != Batching::StepByStep {
            let result = fixture
                .chain
                .send_and_wait(fixture.relayer, "the relayer's part", last)
                .await?;
            return Ok(vec![(None, result)]);
        }
        for (place, message) in last.into_iter().enumerate() {
            let step = if place < groups {
                Step::RollUp
            } else {
                Step::Execute
            };
            let what = step.to_string();
            let result = fixture
                .chain
                .send_and_wait(fixture.relayer, &what, vec![message])
                .await?;
            results.push((Some(step), result));
        }
        Ok(results)
    }

    async fn check(&self, fixture: &Fixture<'_>, number: u64, before: u128) -> Result<()> {
        let view = self
            .joint
            .proposal(fixture.chain, ProposalId(number))
            .await?;
        let (yes, groups) = (view.tally.seats.yes, self.children.len());
        ensure!(
            view.status == Status::Executed,
            "the joint proposal is {:?}",
            view.status
        );
        let paid = fixture.chain.balance(fixture.payee).await? - before;
        ensure!(
            paid == PRICE,
            "the joint group paid {paid}, expected {PRICE}"
        );
        ensure!(
            yes == u128::try_from(groups)?,
            "{yes} of {groups} groups' votes were counted"
        );
        Ok(())
    }
}

/// Records the total. When measuring step by step, also records the first transaction of each step.
fn record(batching: Batching, results: &[StepResult], rows: &mut Rows) {
    if batching == Batching::StepByStep {
        let mut recorded = vec![];
        for (step, result) in results {
            let Some(step) = step.filter(|step| !recorded.contains(step)) else {
                continue;
            };
            rows.record(Operation::Joint(step), result);
            recorded.push(step);
        }
    }
    let whole = results.iter().map(|(_, result)| result.gas_used).sum();
    let hashes = results.iter().map(|(_, result)| result.hash).collect();
    rows.record_gas(Operation::Decision(batching), whole, hashes);
}
