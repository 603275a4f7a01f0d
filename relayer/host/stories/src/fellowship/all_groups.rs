//! Helpers that act in all twelve groups at once.

use folkmoot_api::action::Action;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{Choice, Outcome as Decided, Status};
use futures::future::try_join_all;

use super::participants::{Fellowship, LocalGroup};
use crate::client::group::spec;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect};
use crate::narration::narrator::Narrator;
use crate::narration::step::Step;
use crate::people::Person;

impl<'h> Fellowship<'h> {
    /// Has one member of each group send a message to that group.
    pub(crate) async fn each_calls<'s>(
        &'s self,
        who: impl Fn(&'s LocalGroup<'h>) -> &'s Person,
        msg: impl Fn(&'s LocalGroup<'h>) -> ExecuteMsg,
    ) -> StoryResult<()> {
        let mut calls = vec![];
        for local in &self.locals {
            let (by, msg) = (who(local).own_account()?, msg(local));
            calls.push(async move {
                let what = format!("{} calls {}", by.name, local.group.name);
                local.group.call(by, msg).await.context(what)
            });
        }
        try_join_all(calls).await.map(|_| ())
    }

    /// Has each group pass and execute a proposal of its own.
    pub(crate) async fn each_decides(
        &self,
        title: &str,
        actions: impl Fn(&LocalGroup<'h>) -> Vec<Action>,
    ) -> StoryResult<Vec<Proposal<'h>>> {
        self.each_calls(
            |local| &local.first,
            |local| ExecuteMsg::Propose {
                proposal: spec(title, actions(local)),
            },
        )
        .await?;
        let newest = self
            .locals
            .iter()
            .map(|local| local.group.latest_proposal());
        let proposals = try_join_all(newest).await?;
        self.all_say_yes(&proposals).await?;
        let deciding = format!("deciding \"{title}\" in each group");
        self.settle_and_next_block(deciding).await?;
        for proposal in &proposals {
            proposal.expect_status(Status::Executed).await?;
        }
        Ok(proposals)
    }

    /// Waits for the relayer and then for a new block, in which new seats and roles take effect.
    async fn settle_and_next_block(&self, deciding: String) -> StoryResult<()> {
        self.host.settle().await.context(&deciding)?;
        self.host.next_block().await.context(deciding)
    }

    /// Has every member vote yes on their own group's proposal.
    async fn all_say_yes(&self, proposals: &[Proposal<'h>]) -> StoryResult<()> {
        let votes = self.locals.iter().zip(proposals);
        let votes = votes.map(|(local, proposal)| async move {
            let people = local.people().into_iter();
            let ballots: Vec<_> = people.map(|person| (person, Choice::Yes)).collect();
            proposal.vote(&ballots).await
        });
        try_join_all(votes).await.map(|_| ())
    }

    /// The first group's representative opens a proposal in the circle, every group votes yes, and it is executed.
    pub async fn groups_decide(
        &self,
        title: &str,
        actions: Vec<Action>,
    ) -> StoryResult<Proposal<'h>> {
        let bridge = self.bridge()?;
        let speaker = bridge.first.own_account()?;
        let opened = bridge
            .group
            .propose_upstream(speaker, &self.circle, spec(title, actions))
            .await;
        opened.context(format!("proposing \"{title}\" in the circle"))?;
        let joint = self.circle.latest_proposal().await?;
        let asking = format!("asking all groups about \"{title}\"");
        self.host.settle().await.context(asking)?;
        let mirrors = self
            .locals
            .iter()
            .map(|local| local.group.mirror_of(&joint));
        let mirrors = try_join_all(mirrors).await?;
        self.all_say_yes(&mirrors).await?;
        let deciding = format!("deciding \"{title}\" in the circle");
        self.settle_and_next_block(deciding).await?;
        // The last votes may reach the circle after it has decided, so check each group's own outcome.
        for mirror in &mirrors {
            mirror.expect_outcome(Decided::Passed).await?;
        }
        let view = joint.view().await?;
        let what = format!("the result of \"{title}\" in the circle");
        let found = (view.status, view.failure);
        expect(what, &found, &(Status::Executed, None))?;
        Ok(joint)
    }

    /// Returns a step for a decision that every group approved.
    pub(crate) async fn tally_step(
        &self,
        narrator: &Narrator<'_>,
        joint: &Proposal<'_>,
    ) -> StoryResult<Step> {
        let view = joint.view().await?;
        Ok(Step {
            proposal: Some(joint.id),
            yes: u64::try_from(self.locals.len()).ok(),
            electorate: Some(view.electorate.seats.into()),
            outcome: Some(view.outcome.as_str().to_owned()),
            ..narrator.step(&self.circle).await?
        })
    }
}
