//! The steps of a deployment that need a vote: accepting a seat in a joint group, appointing representatives, and
//! agreeing on oversight.
//!
//! If the deployer has a seat, it opens the proposal and votes yes. If that decides the proposal, it also executes it.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::{
    ExecuteMsg, LinkState, ProposalId, ProposalSpec, ProposalView, SeatView, Standing, Text,
};
use folkmoot_api::wallet::Holder;
use folkmoot_chain::execute;
use folkmoot_rules::{Choice, Outcome, Status};

use super::federation::Federation;
use super::group::Group;
use super::instructions::{MemberOptions, how_to_vote};
use super::reports::DecisionState;
use crate::ballot_box::progress;
use crate::chain::events::attribute;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Sent;
use crate::{CliError, display};

/// A proposal that a group has to pass to complete the deployment.
#[derive(Debug, Clone)]
#[doc(hidden)]
pub struct Decision {
    pub group: String,
    pub address: String,
    pub title: String,
    pub actions: Vec<Action>,
}

/// A decision's proposal, if it has been opened, and its state.
pub type Progress = (Option<ProposalId>, DecisionState);

/// Returns the decisions that the groups still have to make.
pub async fn pending_decisions(
    session: &Session,
    federation: &Federation,
    addresses: &BTreeMap<String, String>,
) -> Result<Vec<Decision>, CliError> {
    let mut decisions = Vec::new();
    for group in &federation.groups {
        let Some(address) = addresses.get(&group.name) else {
            continue;
        };
        let decision = |title: String, actions| Decision {
            group: group.name.clone(),
            address: address.clone(),
            title: fit_title(title),
            actions,
        };
        let (names, joins) = joins(session, federation, addresses, &group.name).await?;
        if !joins.is_empty() {
            decisions.push(decision(format!("Join {}", names.join(", ")), joins));
        }
        let reader = Reader::new(&session.client, address);
        let (names, appointments) = appointments(&reader, &group.representatives).await?;
        let verb = if names.len() == 1 { "speaks" } else { "speak" };
        if !appointments.is_empty() {
            let title = format!("{} {verb} for us", names.join(", "));
            decisions.push(decision(title, appointments));
        }
        decisions.extend(oversight(session, addresses, group, address).await?);
    }
    Ok(decisions)
}

/// Returns the decisions that a group and its oversight group still have to make.
async fn oversight(
    session: &Session,
    addresses: &BTreeMap<String, String>,
    group: &Group,
    address: &str,
) -> Result<Vec<Decision>, CliError> {
    let Some(oversight) = &group.oversight else {
        return Ok(Vec::new());
    };
    let overseer_address = oversight.address(addresses);
    let reviewed = Reader::new(&session.client, address);
    let overseer = Reader::new(&session.client, overseer_address);
    let overseer_name = overseer.group().await?.name;
    let appointment = Decision {
        group: group.name.clone(),
        address: address.to_owned(),
        title: fit_title(format!("Ask {overseer_name} to review our decisions")),
        actions: oversight.appointment(&reviewed, overseer_address).await?,
    };
    let acceptance = Decision {
        group: overseer_name,
        address: overseer_address.to_owned(),
        title: fit_title(format!("Review the decisions of {}", group.name)),
        actions: oversight.acceptance(&overseer, address).await?,
    };
    let mut decisions = vec![appointment, acceptance];
    decisions.retain(|decision| !decision.actions.is_empty());
    Ok(decisions)
}

/// Replaces a title that is too long for the contract.
fn fit_title(title: String) -> String {
    match title.len() {
        0..=MAX_TITLE => title,
        _ => "As the federation was deployed".to_owned(),
    }
}

async fn joins(
    session: &Session,
    federation: &Federation,
    addresses: &BTreeMap<String, String>,
    name: &str,
) -> Result<(Vec<String>, Vec<Action>), CliError> {
    let (mut names, mut joins) = (vec![], vec![]);
    for above in &federation.groups {
        let Some((_, lead_time)) = above.member_groups().find(|(member, _)| *member == name) else {
            continue;
        };
        let (Some(own), Some(address)) = (addresses.get(name), addresses.get(&above.name)) else {
            continue;
        };
        let seat = Reader::new(&session.client, address).seat_of(own).await?;
        // There is nothing to accept if the seat was removed or never offered.
        if seat.is_some_and(|seat| seat.link == Some(LinkState::Offered)) {
            names.push(above.name.clone());
            joins.push(Action::Join {
                group: address.clone(),
                lead_time,
            });
        }
    }
    Ok((names, joins))
}

async fn appointments(
    reader: &Reader<'_>,
    names: &[String],
) -> Result<(Vec<String>, Vec<Action>), CliError> {
    if names.is_empty() {
        return Ok((vec![], vec![]));
    }
    let appointed = reader.representatives().await?;
    let seats = reader.seats().await?;
    let missing = seats.iter().filter(|seat| {
        names.contains(&seat.name)
            && seat.left_at.is_none()
            && !appointed.iter().any(|other| other.seat == seat.seat)
    });
    Ok(missing
        .map(|seat| (seat.name.clone(), Action::appoint(seat.seat)))
        .unzip())
}

impl Decision {
    /// Proposes, votes and executes, as far as the deployer is able to.
    pub async fn advance(
        &self,
        session: &Session,
        options: &MemberOptions,
    ) -> Result<Progress, CliError> {
        let reader = Reader::new(&session.client, &self.address);
        let seat = reader.seat_of(&session.address).await?.filter(can_vote);
        let id = match (self.proposal(&reader).await?, &seat) {
            (Some(id), _) => id,
            (None, Some(_)) => self.propose(session).await?,
            (None, None) => {
                let how = self.how_to_propose(&reader, options).await?;
                return Ok((None, DecisionState::Waits(how)));
            }
        };
        if let Some(seat) = &seat {
            self.vote(session, &reader, id, seat).await?;
        }
        let view = reader.proposal(id).await?;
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

    /// Finds a live proposal with the same actions, whatever its title.
    async fn proposal(&self, reader: &Reader<'_>) -> Result<Option<ProposalId>, CliError> {
        for view in reader.proposals(false).await? {
            let content = reader.content(view.proposal).await?;
            if content.actions == self.actions {
                return Ok(Some(view.proposal));
            }
        }
        Ok(None)
    }

    async fn propose(&self, session: &Session) -> Result<ProposalId, CliError> {
        let proposal = ProposalSpec {
            title: self.title.clone(),
            text: Text::None,
            actions: self.actions.clone(),
            parties: vec![],
        };
        let msg = ExecuteMsg::Propose { proposal };
        let sent = self.send(session, &msg).await?;
        let id = attribute(sent.events(), &self.address, "proposal_opened", "proposal");
        id.and_then(|id| id.parse().ok()).ok_or_else(|| {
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
                let reason = view.failure.unwrap_or_default();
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
