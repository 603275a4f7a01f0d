//! Prepares a member's request to the ballot box for signing.

use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;

use crate::describe::status;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::signing;
use crate::ui::{Control, Form, Page};

pub(super) async fn prepare(
    req: &RequestContext,
    group: &Group,
    proposal: ProposalId,
    request: Request,
) -> Reply {
    let wallet = req
        .wallet
        .as_ref()
        .ok_or_else(|| Refusal::forbidden("not-a-member"))?;
    let (name, mut summary) = describe(req, group, &request);
    if let Some(found) = group.proposal(proposal) {
        summary.insert(0, ("proposal", req.words.foreign(&found.view.title)));
    }
    let act = ExecuteMsg::BallotBox { proposal, request };
    signing::order(req, group, wallet, act, name.to_owned(), summary).await
}

/// Returns the key of the request's name, and the fields that the sign screen shows.
fn describe(
    req: &RequestContext,
    group: &Group,
    request: &Request,
) -> (&'static str, Vec<(&'static str, String)>) {
    let member = |field, seat| (field, req.member_name(group, seat));
    match request {
        Request::Nominate(seat) => ("submit-nominate-candidate", vec![member("nominee", *seat)]),
        Request::Stand(text) if text.is_empty() => ("submit-stand", Vec::new()),
        Request::Stand(text) => (
            "submit-stand",
            vec![("candidate-statement", req.words.aside(text))],
        ),
        Request::Decline => ("submit-decline-candidacy", Vec::new()),
        Request::DemandSecrecy => ("submit-demand-secrecy", Vec::new()),
        Request::Vote {
            seat, candidates, ..
        } => {
            let chosen = if candidates.is_empty() {
                req.t("ballot-blank")
            } else {
                status::names(req, group, candidates)
            };
            (
                "submit-ballot",
                vec![member("voter", *seat), ("candidates", chosen)],
            )
        }
        Request::SecretVote { seat, .. } => ("cast-secret-ballot", vec![member("voter", *seat)]),
        Request::KeyStep { .. } => ("page-tellers", Vec::new()),
        Request::Share(_) => ("page-count", Vec::new()),
    }
}

/// Handles the booth's output, which a script has posted or the member has pasted. Returns the form for pasting it.
pub(super) async fn from_booth<'a>(
    page: &mut Page<'a>,
    group: &Group,
    proposal: ProposalId,
    is_expected: fn(&Request) -> bool,
) -> Form<'a> {
    let req = page.req;
    let mut form = Form::new(req, "booth");
    let request = form.field("booth-output", Control::Area, |text| {
        let request = serde_json::from_slice(text.as_bytes())
            .ok()
            .filter(is_expected);
        request.ok_or_else(|| req.t("fault-booth-output"))
    });
    if let Some(request) = form.submitted(request) {
        page.attempt(prepare(req, group, proposal, request).await);
    }
    page.check(&form);
    form
}
