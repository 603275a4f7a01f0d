//! The checkbox "Also vote Yes", on the page for signing a proposal.
//!
//! The vote is part of the signed text, so changing the checkbox replaces the signing request.

use askama::Template;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_services::deciding::own_vote;
use folkmoot_services::preflight::Checked;

use super::request::{SigningKind, SigningRequest};
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;

/// The ID of the checkbox's form.
pub(crate) const FORM: &str = "own-vote";
/// The checkbox, which a browser leaves out unless it is ticked.
const FIELD: &str = "also-vote";

#[derive(Template)]
#[template(path = "components/own_vote.html")]
pub(crate) struct OwnVote<'v> {
    req: &'v RequestContext,
    is_cast: bool,
    /// False once somebody has signed, and on another device.
    is_changeable: bool,
}

impl askama::filters::HtmlSafe for OwnVote<'_> {}

impl<'v> OwnVote<'v> {
    pub(crate) fn of(req: &'v RequestContext, request: &SigningRequest) -> Option<Self> {
        let SigningKind::Order {
            order, may_vote, ..
        } = &request.kind
        else {
            return None;
        };
        let is_cast = own_vote::is_cast(&order.act);
        let is_changeable = *may_vote && request.is_changeable(req);
        (is_cast || is_changeable).then_some(Self {
            req,
            is_cast,
            is_changeable,
        })
    }
}

/// Returns the state of the checkbox, if this request has sent its form.
pub(super) fn posted(req: &RequestContext) -> Option<bool> {
    (req.form_value("form") == FORM).then(|| !req.form_value(FIELD).is_empty())
}

/// Whether the checkbox starts ticked. It does for a bill that goes to an office, and for a meeting's results.
pub(super) fn is_usual(req: &RequestContext, group: &Group, proposal: &Checked) -> bool {
    own_vote::is_bill(group, &proposal.order.act)
        || is_meeting_results(group.address(), req.local_url())
}

/// Whether a URL is the page on which a group confirms a meeting's results.
pub(crate) fn is_meeting_results(group: &str, url: &str) -> bool {
    let path = url.split('?').next().unwrap_or_default();
    path.starts_with(&paths::below(group, "meetings/")) && path.ends_with("/results")
}

/// Returns the order to sign, and whether the proposer can vote with it. `plain` has no vote.
pub(super) async fn add_if_wanted(
    req: &RequestContext,
    group: &Group,
    wallet: &Wallet,
    plain: Checked,
    is_wanted: bool,
) -> Result<(Checked, bool), Refusal> {
    let relayer = req.relayer();
    let attempt = own_vote::try_with(req.services(), &relayer, group, wallet, &plain.order.act);
    Ok(match Box::pin(attempt).await? {
        Some(mut voting) if is_wanted => {
            voting.warnings = plain.warnings;
            (voting, true)
        }
        voting => (plain, voting.is_some()),
    })
}
