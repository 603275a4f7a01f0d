//! Querying, voting on and checking a proposal or mirror.

use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::msg::{
    AskView, BallotView, Cast, ExecuteMsg, ObjectionState, ObjectionView, ProposalId, ProposalView,
    QueryMsg, Receipt, RollUpView, SignedBallot,
};
use folkmoot_rules::{Choice, Outcome as Decided, Status, UpstreamBallot};
use futures::future::try_join_all;

use super::group::Group;
use crate::error::{Context, HostError, StoryError, StoryResult, expect};
use crate::host::{Account, BallotOutcome, Outcome};
use crate::people::{BallotSubject, Person};

/// A handle to a proposal in a group.
#[derive(Clone)]
pub struct Proposal<'h> {
    /// The group that votes on the proposal.
    pub group: Group<'h>,
    /// The proposal's number in that group.
    pub id: ProposalId,
}

/// The number of ballots cast by each method.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Turnout {
    /// Sent in the voter's own transaction.
    pub by_transaction: usize,
    /// Signed by the voter and submitted by someone else.
    pub by_signature: usize,
    /// Refused because the proposal was already decided.
    pub too_late: usize,
}

impl<'h> Proposal<'h> {
    /// Returns the proposal's current state.
    pub async fn view(&self) -> StoryResult<ProposalView> {
        self.group
            .query(&QueryMsg::ProposalView { proposal: self.id })
            .await
    }

    /// Returns the end of voting in Unix seconds.
    pub async fn deadline(&self) -> StoryResult<u64> {
        Ok(self.view().await?.deadline)
    }

    /// Returns the Unix time of the latest ballot.
    pub(crate) async fn last_ballot_at(&self) -> StoryResult<u64> {
        let query = QueryMsg::Ballots {
            proposal: self.id,
            start_after: None,
            limit: Some(MAX_PAGE),
        };
        let ballots: Vec<BallotView> = self.group.query(&query).await?;
        let last = ballots.iter().map(|ballot| ballot.at).max();
        last.ok_or_else(|| StoryError::Missing {
            what: format!("ballot on proposal {} of {}", self.id, self.group.name),
        })
    }

    /// Casts this mirror's result as a vote in the parent group.
    pub async fn roll_up(&self, by: &Account) -> Result<Outcome, HostError> {
        let msg = ExecuteMsg::RollUp { mirror: self.id };
        self.group.call(by, msg).await
    }

    /// Checks that the proposal passed, but that execution failed with a recorded reason.
    pub(crate) async fn expect_execution_failed(&self, title: &str) -> StoryResult<()> {
        let view = self.view().await?;
        let what = format!("the result of \"{title}\" in {}", self.group.name);
        let found = (view.status, view.failure.is_some());
        expect(what, &found, &(Status::ExecutionFailed, true))
    }

    fn describe(&self, what: &str) -> String {
        format!("the {what} of proposal {} of {}", self.id, self.group.name)
    }

    /// Fails unless the proposal has this status.
    pub(crate) async fn expect_status(&self, status: Status) -> StoryResult<()> {
        let found = self.view().await?.status;
        expect(self.describe("status"), &found, &status)
    }

    /// Fails unless the proposal currently has this outcome.
    pub(crate) async fn expect_outcome(&self, outcome: Decided) -> StoryResult<()> {
        let found = self.view().await?.outcome;
        expect(self.describe("outcome"), &found, &outcome)
    }

    /// Fails unless [`Self::weights`] returns these values.
    pub(crate) async fn expect_weights(&self, weights: [u128; 4]) -> StoryResult<()> {
        let found = self.weights().await?;
        expect(self.describe("votes"), &found, &weights)
    }

    /// Fails unless [`Self::vote_of`] returns this vote for the group.
    pub(crate) async fn expect_vote_of(
        &self,
        group: &Group<'h>,
        vote: Option<(UpstreamBallot, bool)>,
    ) -> StoryResult<()> {
        let found = self.vote_of(group).await?;
        expect(format!("the vote of {}", group.name), &found, &vote)
    }

    /// Returns the contract's record of the decision.
    pub async fn receipt(&self) -> StoryResult<Receipt> {
        self.group
            .query(&QueryMsg::Receipt { proposal: self.id })
            .await
    }

    /// Returns the fan-out state of each group seat.
    pub async fn asks(&self) -> StoryResult<Vec<AskView>> {
        let query = QueryMsg::Asks {
            proposal: self.id,
            start_after: None,
            limit: None,
        };
        self.group.query(&query).await
    }

    /// Returns the weights of yes, no, abstain and not cast.
    pub async fn weights(&self) -> StoryResult<[u128; 4]> {
        let cast = self.view().await?.tally.weight;
        let parts = [cast.yes, cast.no, cast.abstain, cast.not_cast];
        Ok(parts.map(|part| part / folkmoot_rules::UNITS_PER_WEIGHT))
    }

    /// Returns the reason and state of each objection.
    pub async fn objections(&self) -> StoryResult<Vec<(String, ObjectionState)>> {
        let query = QueryMsg::Objections {
            proposal: self.id,
            start_after: None,
            limit: None,
        };
        let objections: Vec<ObjectionView> = self.group.query(&query).await?;
        let summarise = |it: ObjectionView| (it.reason, it.state);
        Ok(objections.into_iter().map(summarise).collect())
    }

    /// Returns a group's vote in this joint proposal, and whether that group's account submitted it.
    pub async fn vote_of(&self, group: &Group<'h>) -> StoryResult<Option<(UpstreamBallot, bool)>> {
        let seat = self.group.seat_id_of(&group.address).await?;
        let query = QueryMsg::Ballot {
            proposal: self.id,
            seat,
        };
        let ballot: Option<BallotView> = self.group.query(&query).await?;
        Ok(ballot.and_then(|ballot| match ballot.cast {
            Cast::Upstream {
                ballot,
                by_group_account,
                ..
            } => Some((ballot, by_group_account)),
            Cast::Choice(_) | Cast::Absent {} | Cast::Carried { .. } => None,
        }))
    }

    /// Returns the result of rolling up this mirror.
    pub(crate) async fn roll_up_result(&self) -> StoryResult<RollUpView> {
        self.view()
            .await?
            .roll_up
            .ok_or_else(|| StoryError::Missing {
                what: format!(
                    "result passed on for proposal {} in {}",
                    self.id, self.group.name
                ),
            })
    }

    /// Returns the details that a ballot's signature covers.
    pub async fn subject(&self) -> StoryResult<BallotSubject> {
        let view = self.view().await?;
        let content_hash = <[u8; 32]>::try_from(view.content_hash.as_slice()).map_err(|error| {
            StoryError::Answer {
                what: format!(
                    "the content hash of proposal {} of {}",
                    self.id, self.group.name
                ),
                reason: error.to_string(),
            }
        })?;
        Ok(BallotSubject {
            chain_id: self.group.host.setting().chain_id.clone(),
            group: self.group.address.clone(),
            proposal: self.id,
            title: view.title,
            content_hash,
            deadline: view.deadline,
        })
    }

    /// Casts ballots: by transaction for people with an account, and as signed ballots for the others.
    pub async fn vote(&self, ballots: &[(&Person, Choice)]) -> StoryResult<Turnout> {
        let sent = ballots
            .iter()
            .filter_map(|(person, choice)| Some((person.account()?, *choice)));
        // Send them concurrently: none of them decides the proposal alone, and time is short on a real-time chain.
        let sent = sent.map(|(account, choice)| self.send_vote(account, choice, None));
        let mut turnout = Turnout {
            by_transaction: try_join_all(sent).await?.len(),
            ..Turnout::default()
        };
        let signed = self.sign_ballots(ballots).await?;
        if signed.is_empty() {
            return Ok(turnout);
        }
        let what = format!("submitting votes in {}", self.group.name);
        let host = self.group.host;
        let results = host
            .carry(&self.group.address, self.id, signed)
            .await
            .context(what)?;
        self.count(&mut turnout, results).await?;
        Ok(turnout)
    }

    /// Has each person block the proposal with a reason, by transaction.
    pub async fn block(&self, blocks: &[(&Person, &str)]) -> StoryResult<()> {
        let blocks = blocks.iter().map(|(person, reason)| async move {
            let account = person.own_account()?;
            self.send_vote(account, Choice::Block, Some((*reason).to_owned()))
                .await
        });
        try_join_all(blocks).await.map(|_| ())
    }

    async fn send_vote(
        &self,
        by: &Account,
        choice: Choice,
        reason: Option<String>,
    ) -> StoryResult<()> {
        let msg = ExecuteMsg::Vote {
            proposal: self.id,
            choice,
            reason,
        };
        let what = format!("{} votes {choice} in {}", by.name, self.group.name);
        self.group.call(by, msg).await.context(what).map(|_| ())
    }

    /// Returns the signed ballots of the people who have no account.
    pub(crate) async fn sign_ballots(
        &self,
        ballots: &[(&Person, Choice)],
    ) -> StoryResult<Vec<SignedBallot>> {
        let subject = self.subject().await?;
        let sign =
            |(person, choice): &(&Person, Choice)| person.sign(&subject, *choice).transpose();
        let signed: Result<Vec<_>, _> = ballots.iter().filter_map(sign).collect();
        signed.context(format!("signing votes in {}", self.group.name))
    }

    /// Adds the results to the turnout. A ballot may be refused only if earlier ballots have decided the proposal.
    async fn count(&self, turnout: &mut Turnout, results: Vec<BallotOutcome>) -> StoryResult<()> {
        for result in results {
            match result {
                BallotOutcome::Counted => turnout.by_signature += 1,
                BallotOutcome::Refused(reason) => {
                    let decided = self.view().await?.outcome != Decided::Undecided;
                    let what = format!(
                        "whether the proposal was already decided when {} refused a vote ({reason})",
                        self.group.name
                    );
                    expect(what, &decided, &true)?;
                    turnout.too_late += 1;
                }
            }
        }
        Ok(())
    }
}
