//! Serves the standalone booth, and the files that either booth reads. They have the names that the visitor may see.

use std::sync::LazyLock;

use axum::http::StatusCode;
use folkmoot_audit::{AuditError, BOOTH_HTML};
use folkmoot_booth::Member;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use serde::Serialize;
use sha2::{Digest, Sha256};

use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};

/// The SHA-256 hash of the standalone booth, in hexadecimal.
pub(super) static BOOTH_CHECKSUM: LazyLock<String> =
    LazyLock::new(|| hex::encode(Sha256::digest(BOOTH_HTML)));

pub(crate) async fn booth(req: RequestContext) -> axum::response::Response {
    req.respond(Ok(Answer::Download(
        "booth.html".to_owned(),
        BOOTH_HTML.into(),
    )))
}

/// The ballot paper of the visitor, or of the member in the `for` parameter.
pub(crate) async fn paper(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    let own = req
        .seat_in(group)
        .ok_or_else(|| Refusal::forbidden("not-a-member"))?
        .seat;
    let (id, seat) = (
        proposal.view.proposal,
        req.query_param("for").parse().map_or(own, SeatId),
    );
    if !proposal.electorate.contains(seat) {
        return Err(Refusal::forbidden("not-in-electorate"));
    }
    let mut paper =
        folkmoot_audit::read_paper(&req.site.client, group.address(), id, seat, own).await?;
    paper.title.clone_from(&proposal.view.title);
    paper.names = (paper.question.candidates.iter())
        .map(|seat| req.member_name(group, *seat))
        .collect();
    file(format!("ballot-paper-{id}-{seat}.json"), &paper)
}

/// Everything that is needed to count a vote, or to check its count.
pub(crate) async fn ballots(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    let id = proposal.view.proposal;
    let mut record = folkmoot_audit::read_record(&req.site.client, group.address(), id).await?;
    record.display_title = Some(proposal.view.title.clone()).filter(|title| *title != record.title);
    name_members(group, &mut record.electorate);
    file(format!("ballots-{id}.json"), &record)
}

pub(crate) async fn ceremony(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut record = folkmoot_audit::read_ceremony(&req.site.client, group.address()).await?;
    name_members(group, &mut record.members);
    file(format!("tellers-{}.json", record.proposal), &record)
}

fn name_members(group: &Group, members: &mut [Member]) {
    for member in members {
        if let Some(seat) = group.state.seats.get(member.seat) {
            member.name.clone_from(&seat.name);
        }
    }
}

fn file(name: String, content: &impl Serialize) -> Reply {
    let failed =
        |error| Refusal::new(StatusCode::INTERNAL_SERVER_ERROR, "try-later").because(error);
    Ok(Answer::File(
        name,
        serde_json::to_vec(content).map_err(failed)?,
    ))
}

impl From<AuditError> for Refusal {
    fn from(error: AuditError) -> Self {
        match error {
            AuditError::NotInBox(_) | AuditError::NoTellers => Self::missing("no-such-path"),
            AuditError::NotVoting(_) => Self::conflict("not-voting"),
            // A node's errors can contain its address, which visitors must not learn.
            AuditError::Chain(_) | AuditError::Changing(_) => {
                Self::new(StatusCode::SERVICE_UNAVAILABLE, "try-later")
            }
            other => Self::conflict("ballots-unreadable").because(other),
        }
    }
}
