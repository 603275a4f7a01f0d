//! Takes a decision as far as the deployer can.
//!
//! If the deployer has a seat, it opens the proposal and votes yes. As a member group's representative, it opens the
//! proposal. It executes a proposal that has passed.

use folkmoot_api::msg::{
    ExecuteMsg, ProposalId, ProposalSpec, ProposalView, SeatView, Standing, Text,
};
use folkmoot_api::wallet::Holder;
use folkmoot_chain::execute;
use folkmoot_rules::{Choice, Outcome, Status};

use super::decisions::Decision;
use super::instructions::{MemberOptions, how_to_vote};
use super::reports::DecisionState;
use super::wait::is_waiting;
use crate::ballot_box::progress;
use crate::chain::events::attribute;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Sent;
use crate::commands::propose::upstream::{if_readable, member_groups};
use crate::output::print_stderr;
use crate::{CliError, display};

/// A decision's proposal, if it has been opened, and its state.
pub type Progress = (Option<ProposalId>, DecisionState);

impl Decision {
    /// Proposes, votes and executes, as far as the deployer is able to.
    pub async fn advance(
        &self,
        session: &Session,
        options: &MemberOptions,
    ) -> Result<Progress, CliError> {
        let reader = Reader::new(&session.client, &self.address);
        if self.proposal.is_none()
            && let Some(how) = self.how_to_vote_on_request(&reader, options).await?
        {
            return Ok((None, DecisionState::Waits(how)));
        }
        let seat = reader.seat_of(&session.address).await?.filter(can_vote);
        let id = match self.proposal {
            Some(id) => id,
            None => match self.propose(session, &reader, seat.is_some()).await? {
                Some(id) => id,
                None => {
                    let how = self.how_to_propose(&reader, options).await?;
                    return Ok((None, DecisionState::Waits(how)));
                }
            },
        };
        // Somebody else's proposal may make the same edit together with actions that aren't in the file.
        let is_own = self.proposal.is_none() || reader.content(id).await?.actions == self.actions;
        if let Some(seat) = seat.as_ref().filter(|_| is_own) {
            self.vote(session, &reader, id, seat).await?;
        }
        let view = reader.proposal(id).await?;
        if view.status == Status::Executed {
            return Ok((Some(id), DecisionState::Done));
        }
        if is_executable(&view) {
            return self.execute_proposal(session, &reader, id).await;
        }
        let have_all_voted = view.tally.seats.present() >= u128::from(view.electorate.seats);
        let how = match view.status {
            Status::Open if have_all_voted => format!(
                "Its members have voted on proposal {id}, and the vote runs until {}.",
                display::instant(view.deadline)
            ),
            Status::Open => how_to_vote(&reader, id, options).await?,
            status => format!("Its proposal {id} is {}.", status.as_str()),
        };
        Ok((Some(id), DecisionState::Waits(how)))
    }

    /// Returns `None` if the deployer can't open the proposal.
    async fn propose(
        &self,
        session: &Session,
        reader: &Reader<'_>,
        has_seat: bool,
    ) -> Result<Option<ProposalId>, CliError> {
        if is_waiting(reader).await {
            return Ok(None);
        }
        let proposal = ProposalSpec {
            title: self.title.clone(),
            text: Text::None,
            actions: self.actions.clone(),
            parties: vec![],
        };
        let (sender, msg) = if has_seat {
            (self.address.clone(), ExecuteMsg::Propose { proposal })
        } else if let Some(member) = represented_group(reader, &session.address).await? {
            let group = self.address.clone();
            (member, ExecuteMsg::ProposeUpstream { group, proposal })
        } else {
            return Ok(None);
        };
        let msg = Box::pin(session.sources().seal(&sender, msg, false)).await?;
        let call = execute(&session.address, &sender, &msg, Vec::new())?;
        let sent = match session.send(vec![call]).await {
            // The rules may let only officers propose this.
            Err(error @ CliError::Contract { .. }) => {
                let reason = format!(
                    "warning: the deployer can't propose \"{}\": {}",
                    self.title,
                    error.chain()
                );
                print_stderr(&display::line(&reason));
                return Ok(None);
            }
            sent => sent?,
        };
        let id = attribute(sent.events(), &self.address, "proposal_opened", "proposal");
        id.and_then(|id| id.parse().ok()).map(Some).ok_or_else(|| {
            CliError::refused(format!(
                "\"{}\" was opened, but the chain did not report its number",
                self.title
            ))
        })
    }

    async fn vote(
        &self,
        session: &Session,
        reader: &Reader<'_>,
        proposal: ProposalId,
        seat: &SeatView,
    ) -> Result<(), CliError> {
        let view = reader.proposal(proposal).await?;
        let has_not_voted = reader.ballot(proposal, seat.seat).await?.is_none();
        if view.status != Status::Open || view.outcome != Outcome::Undecided || !has_not_voted {
            return Ok(());
        }
        // The deployer can't vote during a notice period, and must not vote openly in a secret ballot.
        if progress::Progress::read(reader, proposal)
            .await?
            .is_some_and(|vote| vote.replaces_tally())
        {
            return Ok(());
        }
        let msg = ExecuteMsg::Vote {
            proposal,
            choice: Choice::Yes,
            reason: None,
        };
        self.send(session, &msg).await.map(|_| ())
    }

    async fn execute_proposal(
        &self,
        session: &Session,
        reader: &Reader<'_>,
        proposal: ProposalId,
    ) -> Result<Progress, CliError> {
        let sent = self.send(session, &ExecuteMsg::Execute { proposal }).await;
        let view = reader.proposal(proposal).await?;
        let state = match view.status {
            // A relayer may have been faster, so that the transaction was refused.
            Status::Executed => DecisionState::Done,
            _ => {
                sent?;
                let reason = folkmoot_api::error::with_sentence(&view.failure.unwrap_or_default());
                DecisionState::Waits(format!(
                    "Its proposal {proposal} can't be executed: {reason}"
                ))
            }
        };
        Ok((Some(proposal), state))
    }

    async fn send(&self, session: &Session, msg: &ExecuteMsg) -> Result<Sent, CliError> {
        let call = execute(&session.address, &self.address, msg, Vec::new())?;
        session.send(vec![call]).await
    }
}

/// Returns the address of a member group whose representative has this wallet.
async fn represented_group(joint: &Reader<'_>, wallet: &str) -> Result<Option<String>, CliError> {
    for address in member_groups(joint).await? {
        let representatives = if_readable(joint.of(&address).representatives().await)?;
        if representatives
            .iter()
            .flatten()
            .any(|seat| seat.holder.keys().contains(&wallet))
        {
            return Ok(Some(address));
        }
    }
    Ok(None)
}

/// Whether this seat can propose and vote with a single signature.
fn can_vote(seat: &SeatView) -> bool {
    let signs = matches!(seat.holder, Holder::Keys { signatures: 1, .. });
    signs && seat.standing == Standing::Core && seat.left_at.is_none()
}

/// Whether the proposal can be executed now.
fn is_executable(view: &ProposalView) -> bool {
    let early = view.status == Status::Open && view.outcome == Outcome::Passed && view.early_finish;
    early || matches!(view.status, Status::Passed | Status::ExecutionFailed)
}
