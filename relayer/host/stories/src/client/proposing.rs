//! Opening, finding and passing a group's proposals.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalId, ProposalSpec, ProposalView, QueryMsg};
use folkmoot_rules::{Choice, Status};

use super::group::{Group, spec};
use super::proposal::{Proposal, Turnout};
use crate::error::{Context, HostError, StoryError, StoryResult, expect};
use crate::host::{Account, Outcome};
use crate::people::Person;

impl<'h> Group<'h> {
    /// Returns a handle to a proposal, without checking that it exists.
    pub fn proposal(&self, id: ProposalId) -> Proposal<'h> {
        Proposal {
            group: self.clone(),
            id,
        }
    }

    /// Returns the most recently opened proposal.
    pub(crate) async fn latest_proposal(&self) -> StoryResult<Proposal<'h>> {
        Ok(self.proposal(ProposalId(self.view().await?.proposals)))
    }

    /// Tries to open a proposal.
    pub(crate) async fn try_propose(
        &self,
        by: &Account,
        spec: ProposalSpec,
    ) -> Result<Outcome, HostError> {
        self.call(by, ExecuteMsg::Propose { proposal: spec }).await
    }

    /// Opens a proposal.
    pub async fn propose(&self, by: &Account, spec: ProposalSpec) -> StoryResult<Proposal<'h>> {
        let what = format!("{} proposes \"{}\" to {}", by.name, spec.title, self.name);
        self.try_propose(by, spec).await.context(what)?;
        self.latest_proposal().await
    }

    /// Has a representative open a proposal in a parent group.
    pub async fn propose_upstream(
        &self,
        by: &Account,
        above: &Group<'h>,
        spec: ProposalSpec,
    ) -> Result<Outcome, HostError> {
        let group = above.address.clone();
        self.call(
            by,
            ExecuteMsg::ProposeUpstream {
                group,
                proposal: spec,
            },
        )
        .await
    }

    /// Returns this group's mirror of a joint proposal, if there is one.
    pub async fn mirror(&self, joint: &Proposal<'h>) -> StoryResult<Option<Proposal<'h>>> {
        let query = QueryMsg::MirrorOf {
            group: joint.group.address.clone(),
            proposal: joint.id,
        };
        let view: Option<ProposalView> = self.query(&query).await?;
        Ok(view.map(|view| self.proposal(view.proposal)))
    }

    /// Returns this group's mirror of a joint proposal, or fails if there is none.
    pub async fn mirror_of(&self, joint: &Proposal<'h>) -> StoryResult<Proposal<'h>> {
        self.mirror(joint)
            .await?
            .ok_or_else(|| StoryError::Missing {
                what: format!(
                    "vote on proposal {} of {} in {}",
                    joint.id, joint.group.name, self.name
                ),
            })
    }

    /// Like [`Self::approve`], and checks that the proposal was executed.
    pub(crate) async fn pass_and_execute(
        &self,
        people: &[&Person],
        title: &str,
        actions: Vec<Action>,
    ) -> StoryResult<(Proposal<'h>, Turnout)> {
        let (proposal, turnout) = self.approve(people, title, actions).await?;
        let view = proposal.view().await?;
        let what = format!("the status of \"{title}\" in {}", self.name);
        let found = (view.status, view.failure);
        expect(what, &found, &(Status::Executed, None))?;
        Ok((proposal, turnout))
    }

    /// Like [`Self::approve`], and checks that execution failed with a recorded reason.
    pub(crate) async fn pass_and_expect_failure(
        &self,
        people: &[&Person],
        title: &str,
        actions: Vec<Action>,
    ) -> StoryResult<()> {
        let (proposal, _) = self.approve(people, title, actions).await?;
        proposal.expect_execution_failed(title).await
    }

    /// Opens a proposal as the first person with an account, has everyone vote yes, and waits for the relayer.
    pub async fn approve(
        &self,
        people: &[&Person],
        title: &str,
        actions: Vec<Action>,
    ) -> StoryResult<(Proposal<'h>, Turnout)> {
        let opener = people.iter().find_map(|person| person.account());
        let opener = opener.ok_or_else(|| StoryError::Missing {
            what: format!("account to open \"{title}\" with in {}", self.name),
        })?;
        let proposal = self.propose(opener, spec(title, actions)).await?;
        let ballots: Vec<_> = people.iter().map(|person| (*person, Choice::Yes)).collect();
        let turnout = proposal.vote(&ballots).await?;
        let settling = format!("processing the votes on \"{title}\"");
        self.host.settle().await.context(settling)?;
        Ok((proposal, turnout))
    }
}
