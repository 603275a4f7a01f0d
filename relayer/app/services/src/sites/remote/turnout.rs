//! Ends a partner's silence for ballots that its proxy hasn't reported.
//!
//! The proxy of release 0.1.1 sends the same vote whether too few members took part or none did. The summary of the
//! members' vote has the turnout, even if the ballots were secret or the group had no vote on its own removal.

use std::collections::HashMap;

use folkmoot_journal::{Model, Proposal};
use folkmoot_protocol::links::{LinkError, Links, Subject};
use folkmoot_rules::{ProposalId, Status};
use tokio::sync::Mutex;

#[derive(Clone, Copy, PartialEq, Eq)]
struct Report {
    /// The partner's own vote that has ballots.
    mirror: ProposalId,
    /// The joint proposal that it was about.
    question: ProposalId,
    /// When the silence began, in Unix seconds.
    since: u64,
}

/// Has each proxy's last report, so that it is sent once.
#[derive(Default)]
pub(super) struct Reporter(Mutex<HashMap<String, Report>>);

impl Reporter {
    pub(super) async fn report(
        &self,
        links: &dyn Links,
        chain: &Model,
        proxy: &str,
    ) -> Result<(), LinkError> {
        let mut sent = self.0.lock().await;
        let Some(report) = find(chain, proxy).filter(|report| sent.get(proxy) != Some(report))
        else {
            return Ok(());
        };
        if let Some(question) = links
            .progress(proxy, Subject::Question(report.question))
            .await?
        {
            links
                .report_turnout(proxy, question.statement, report.mirror)
                .await?;
        }
        sent.insert(proxy.to_owned(), report);
        Ok(())
    }
}

fn find(chain: &Model, proxy: &str) -> Option<Report> {
    let joint = chain.group(&chain.proxy(proxy)?.own().group)?;
    let seat = joint.state.seats.of(proxy)?.seat;
    let mut silences = joint.state.seats.silent_groups().iter();
    let since = silences.find(|silence| silence.seat == seat)?.since;
    let mirror = chain.group(proxy)?.proposals().rfind(|vote| {
        let asker = vote
            .mirrors()
            .filter(|(asker, _)| *asker == joint.address());
        let question = asker.and_then(|(_, number)| joint.proposal(number));
        question.is_some_and(|question| question.view.opened_at >= since)
            && closed_with_ballots(vote)
    })?;
    let (_, question) = mirror.mirrors()?;
    Some(Report {
        mirror: mirror.view.proposal,
        question,
        since,
    })
}

fn closed_with_ballots(vote: &Proposal) -> bool {
    // Too few secret ballots are never counted, so the tally doesn't show them.
    let in_box = vote.box_vote().map_or(0, |secret| secret.turnout);
    vote.view.status != Status::Open && (in_box > 0 || vote.view.tally.seats.present() > 0)
}
