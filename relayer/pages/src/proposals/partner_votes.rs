//! Says whether the votes of partners on other sites match their records, and offers the files for checking them.

use askama::Template;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_services::trust::findings::{self, CheckedVote, Finding};
use folkmoot_services::trust::reported;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::register::Privacy;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Link, Page};

#[derive(Template)]
#[template(path = "screens/partner_votes.html")]
pub(super) struct PartnerVotes {
    /// A sentence about each vote, and its file.
    rows: Vec<(String, Link)>,
}

impl askama::filters::HtmlSafe for PartnerVotes {}

impl PartnerVotes {
    /// Also puts a warning at the top of the page for each vote that is flagged.
    pub(crate) async fn of(
        page: &mut Page<'_>,
        group: &Group,
        proposal: &Proposal,
    ) -> Result<Self, Refusal> {
        let req = page.req;
        // A partner on this site sees the joint decision on the page of its own vote.
        let original = req.model.original(group, proposal);
        let (asker, asked) = original.unwrap_or((group, proposal));
        let id = asked.view.proposal;
        let path = format!("{}/partner-vote.json", paths::proposal(asker.address(), id));
        let mut rows = Vec::new();
        for vote in findings::votes(req.services(), asker, id).await? {
            let sentence = sentence(req, &vote);
            if vote.is_flagged {
                page.warning(sentence.clone());
            }
            let href = paths::with(&path, &[("partner", vote.partner.address())]);
            rows.push((sentence, req.nav_link("partner-vote-download", href)));
        }
        for (partner, vote) in reported::votes(req.services(), asker, asked) {
            let name = req.words.quoted(&vote.name);
            let sentence = say!(req.words, "partner-vote-reported", group = name);
            let href = paths::with(&path, &[("partner", partner.address())]);
            rows.push((sentence, req.nav_link("reported-vote-download", href)));
        }
        if has_left_site(group, proposal) && req.seat_in(group).is_some() {
            let path = paths::proposal(group.address(), proposal.view.proposal);
            let link = req.nav_link("own-record-download", format!("{path}/vote-record.json"));
            let key = if req.profile(group).privacy == Privacy::Members {
                "own-record-totals"
            } else {
                "own-record-sent"
            };
            rows.push((req.t(key), link));
        }
        Ok(Self { rows })
    }
}

/// Whether a proposal has become a vote or a veto on another site.
fn has_left_site(group: &Group, proposal: &Proposal) -> bool {
    let view = &proposal.view;
    let vote = proposal.mirrors().filter(|_| view.roll_up.is_some());
    let veto = proposal
        .content
        .veto()
        .filter(|_| view.status == Status::Executed);
    vote.or(veto)
        .is_some_and(|(other, _)| group.proxy(other).is_some())
}

fn sentence(req: &RequestContext, vote: &CheckedVote<'_>) -> String {
    let key = match vote.finding {
        Finding::Recounted => "partner-vote-recounted",
        Finding::TotalsOnly => "partner-vote-totals",
        Finding::Mismatch(_) => "partner-vote-mismatch",
        Finding::NoRecord if vote.is_flagged => "partner-vote-overdue",
        Finding::NoRecord => "partner-vote-waiting",
    };
    say!(req.words, key, group = req.words.quoted(&vote.partner.name))
}

pub(crate) async fn download(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    let (id, partner) = (proposal.view.proposal, req.query_param("partner"));
    let mut unsigned = reported::votes(req.services(), group, proposal).into_iter();
    let file = match unsigned.find(|(voter, _)| voter.address() == partner) {
        Some((_, vote)) => serde_json::json!({ "reported_vote": vote }),
        None => {
            let vote = findings::partner_vote(req.services(), group, id, partner).await?;
            serde_json::json!({ "partner_vote": vote })
        }
    };
    let name = format!("partner-vote-{id}.json");
    Ok(Answer::File(name, format!("{file:#}").into()))
}

pub(crate) async fn download_own(req: &RequestContext) -> Reply {
    let (group, mirror) = req.proposal()?;
    let id = mirror.view.proposal;
    let record = findings::own_record(req.services(), group, id).await?;
    Ok(Answer::File(
        format!("vote-record-{id}.json"),
        record.into(),
    ))
}
