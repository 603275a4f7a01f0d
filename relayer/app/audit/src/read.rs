//! Assembles the booth's inputs from queries to a group and its ballot box.

use folkmoot_api::ballot_box::{BoxBallot, VoteStage, VoteView};
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::limits::{MAX_CANDIDATES, MAX_PAGE};
use folkmoot_api::msg::{ProposalId, SeatId};
use folkmoot_booth::{
    BallotPaper, CeremonyRecord, Delegation, Member, RECORD_VERSION, Record, RecordedBallot,
    next_revision,
};
use folkmoot_chain::{Client, Node};
use folkmoot_protocol::reader::{BoxReader, GroupReader};

use crate::error::AuditError;
use crate::evidence::read_evidence;

type Result<T> = std::result::Result<T, AuditError>;

const SNAPSHOT_ATTEMPTS: usize = 3;

/// Reads the ballot paper for a seat's next secret ballot. `cast_by` is that seat or its delegate.
pub async fn read_paper(
    client: &Client,
    group: &str,
    proposal: ProposalId,
    seat: SeatId,
    cast_by: SeatId,
) -> Result<BallotPaper> {
    let reader = GroupReader::new(client, group);
    let formalities = formalities(reader, proposal).await?;
    let ballot_box = BoxReader::new(client, &formalities.ballot_box, group);
    let vote = ballot_box.vote(proposal).await?;
    // An older box keeps the tellers that it first read, even if the group has replaced them.
    let (VoteStage::Voting, Some(question), Some(appointed_by)) =
        (vote.stage, vote.question, vote.formalities.tellers)
    else {
        return Err(AuditError::NotVoting(proposal));
    };
    let mut names = Vec::new();
    for candidate in question.candidates.iter().take(MAX_CANDIDATES) {
        names.push(reader.seat(*candidate).await?.name);
    }
    let ceremony = ceremony(reader, &formalities.ballot_box, appointed_by).await?;
    Ok(BallotPaper {
        group_name: ceremony.group_name.clone(),
        title: reader.proposal(proposal).await?.title,
        names,
        question,
        ceremony,
        seat,
        revision: next_revision(ballot_box.ballot(proposal, seat).await?.as_ref(), cast_by),
    })
}

/// Reads the current tellers' key ceremony, with the group's current members.
pub async fn read_ceremony(client: &Client, group: &str) -> Result<CeremonyRecord> {
    let reader = GroupReader::new(client, group);
    let state = reader.bylaws().await?;
    let (Some(bylaws), Some(_)) = (state.bylaws, state.tellers) else {
        return Err(AuditError::NoTellers);
    };
    let mut record = ceremony(reader, &bylaws.ballot_box, state.appointed_by).await?;
    let seats = reader.seats().await?.into_iter();
    record.members = seats
        .filter(|seat| seat.left_at.is_none())
        .map(Member::from)
        .collect();
    Ok(record)
}

/// Reads a secret vote or an open election, at any stage. The node must still have the blocks of the secret ballots.
pub async fn read_record(client: &Client, group: &str, proposal: ProposalId) -> Result<Record> {
    let reader = GroupReader::new(client, group);
    let formalities = formalities(reader, proposal).await?;
    let address = formalities.ballot_box.as_str();
    let ballot_box = BoxReader::new(client, address, group);
    let electorate = electorate(reader, proposal).await?;
    let (vote, stored) = snapshot(ballot_box, proposal, electorate.len()).await?;
    let (ceremony, ballots) = match (&vote.question, vote.formalities.tellers) {
        (Some(asked), Some(appointed_by)) => (
            Some(ceremony(reader, address, appointed_by).await?),
            read_evidence(client, address, asked, stored).await?,
        ),
        _ => (
            None,
            stored
                .into_iter()
                .map(|ballot| RecordedBallot::new(ballot, &[]))
                .collect(),
        ),
    };
    let result = match (vote.stage, &formalities.election) {
        (VoteStage::Counted, Some(_)) => Some(ballot_box.winners(proposal).await?),
        _ => None,
    };
    let delegations = reader.delegations().await?.into_iter();
    let delegations = delegations
        .map(|one| Delegation {
            seat: one.seat,
            to: one.to,
        })
        .collect();
    Ok(Record {
        version: RECORD_VERSION,
        chain: client.chain_id().into(),
        time: client.status().await?.time,
        group: group.into(),
        group_name: reader.group_view().await?.name,
        proposal,
        title: reader.proposal(proposal).await?.title,
        display_title: None,
        vote,
        ceremony,
        electorate,
        delegations,
        ballots,
        result,
    })
}

async fn formalities(reader: GroupReader<'_>, proposal: ProposalId) -> Result<Formalities> {
    let found = reader.formalities(proposal).await?;
    found
        .filter(Formalities::uses_box)
        .ok_or(AuditError::NotInBox(proposal))
}

async fn ceremony(
    reader: GroupReader<'_>,
    ballot_box: &str,
    proposal: ProposalId,
) -> Result<CeremonyRecord> {
    let group = reader.address();
    Ok(CeremonyRecord {
        ballot_box: ballot_box.into(),
        group: group.into(),
        group_name: reader.group_view().await?.name,
        proposal,
        view: BoxReader::new(reader.client(), ballot_box, group)
            .ceremony(proposal)
            .await?,
        members: Vec::new(),
    })
}

/// Returns a vote and its ballots that agree with each other, although members may be voting meanwhile.
async fn snapshot(
    ballot_box: BoxReader<'_>,
    proposal: ProposalId,
    voters: usize,
) -> Result<(VoteView, Vec<BoxBallot>)> {
    for _ in 0..SNAPSHOT_ATTEMPTS {
        let mut vote = ballot_box.vote(proposal).await?;
        let ballots = ballot_box.first_ballots(proposal, voters).await?;
        match vote.stage {
            // Only the turnout depends on the ballots yet.
            VoteStage::Voting if vote.formalities.secret => {
                vote.turnout = u32::try_from(ballots.len()).unwrap_or(u32::MAX)
            }
            VoteStage::Notice | VoteStage::Voting if ballot_box.vote(proposal).await? != vote => {
                continue;
            }
            _ => {}
        }
        return Ok((vote, ballots));
    }
    Err(AuditError::Changing(proposal))
}

/// Includes the members who have left since the proposal opened.
async fn electorate(reader: GroupReader<'_>, proposal: ProposalId) -> Result<Vec<Member>> {
    let mut members = Vec::new();
    for page in reader.seats().await?.chunks(MAX_PAGE as usize) {
        let seats = page.iter().map(|seat| seat.seat).collect();
        let votes = reader.seat_votes(proposal, seats).await?;
        let voters = page.iter().zip(votes).filter(|(_, vote)| vote.weight > 0);
        members.extend(voters.map(|(seat, _)| Member::from(seat.clone())));
    }
    Ok(members)
}
