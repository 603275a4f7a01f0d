//! Casts a ballot in an election or a secret vote. No query here depends on the voter's choice.

use clap::Args;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::msg::{ProposalId, SeatId};
use folkmoot_booth::{BallotPaper, Selection, encrypt, next_revision};
use folkmoot_rules::Status;
use rand::Rng;
use rand::rngs::OsRng;

use super::sender::{Details, Sender, SenderArgs};
use crate::args::ProposalArgs;
use crate::chain::reader::Reader;
use crate::output::bold;
use crate::{CliError, Output};

/// Whose ballot it is, and who signs it.
#[derive(Args, Debug)]
pub struct VoterArgs {
    /// In an election or a secret vote, cast the ballot of a member who has delegated to you
    #[arg(long = "for", value_name = "SEAT")]
    pub proxy_for: Option<SeatId>,
    #[command(flatten)]
    pub sender: SenderArgs,
}

/// A choice that hasn't left this device.
pub struct BoxBallot<'a> {
    pub on: &'a ProposalArgs,
    pub formalities: &'a Formalities,
    pub proxy_for: Option<SeatId>,
    pub selection: Selection,
}

impl BoxBallot<'_> {
    /// Sends the ballot, after encrypting it if the vote is secret.
    pub async fn cast(self, sender: &Sender, output: &mut Output) -> Result<(), CliError> {
        let (group, proposal) = (self.on.group.as_str(), self.on.proposal);
        let (reader, voter) = (sender.reader(group), sender.seat(group).await?.seat);
        let is_open = reader.proposal(proposal).await?.status == Status::Open;
        if !is_open || reader.now().await? >= self.formalities.closes_at {
            return Err(CliError::refused(format!(
                "proposal {proposal} is no longer open for voting"
            )));
        }
        let seat = self.proxy_for.unwrap_or(voter);
        let proxies = proxies(&reader, proposal, voter, seat).await?;
        let (request, mut details) = match self.selection {
            Selection::Candidates(candidates) if !self.formalities.secret => {
                let earlier = reader
                    .ballot_box(&self.formalities.ballot_box)
                    .ballot(proposal, seat)
                    .await?;
                let revision = next_revision(earlier.as_ref(), voter);
                (
                    Request::Vote {
                        seat,
                        revision,
                        candidates,
                    },
                    Details::default(),
                )
            }
            selection => {
                let paper =
                    folkmoot_audit::read_paper(reader.client(), group, proposal, seat, voter)
                        .await?;
                let ballot = encrypt(&paper, &selection, OsRng.r#gen())?;
                let details =
                    (!sender.is_dry_run()).then(|| tracking(&paper, ballot.tracking_code));
                (ballot.request, details.unwrap_or_default())
            }
        };
        match self.proxy_for {
            Some(seat) => details.lines.push(format!("This is the ballot of member {seat}.")),
            None => details.lines.extend(proxies.iter().map(|seat| format!("Member {seat} has delegated to you. To cast their ballot, vote with --for {seat}."))),
        }
        sender.send(group, proposal, request, details, output).await
    }
}

/// Checks that `voter` may cast the ballot of `seat`, and returns the members whom they represent.
async fn proxies(
    reader: &Reader<'_>,
    proposal: ProposalId,
    voter: SeatId,
    seat: SeatId,
) -> Result<Vec<SeatId>, CliError> {
    let votes = reader.weight_view(proposal, voter).await?;
    let proxies: Vec<SeatId> = votes.carries.iter().map(|proxy| proxy.seat).collect();
    if votes.weight == 0 {
        return Err(CliError::refused(format!(
            "member {voter} has no vote on proposal {proposal}"
        )));
    }
    if seat != voter && !proxies.contains(&seat) {
        return Err(CliError::refused(format!(
            "member {voter} is not the delegate of member {seat} on proposal {proposal}"
        )));
    }
    Ok(proxies)
}

fn tracking(paper: &BallotPaper, code: String) -> Details {
    let (group, proposal) = (&paper.question.group, paper.question.proposal);
    let fingerprint = paper.ceremony.fingerprint().unwrap_or_default();
    Details {
        lines: vec![
            format!(
                "Your tracking code is {}. To check that your ballot was counted:",
                bold(&code)
            ),
            format!(
                "  folkmoot verify --group {group} --proposal {proposal} --tracking-code {code}"
            ),
            format!(
                "The tellers' key has the fingerprint {fingerprint}. Secret ballots are experimental."
            ),
        ],
        tracking_code: Some(code),
        fingerprint,
    }
}
