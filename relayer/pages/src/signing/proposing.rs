//! Submits a proposal to the visitor's own group, or through it to a joint group at any level.

use folkmoot_api::msg::{ExecuteMsg, ProposalSpec};
use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use folkmoot_services::membership::{Membership, proposer};
use folkmoot_services::preflight::may_propose;
use folkmoot_words::say;

use super::prepare::order;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::Page;

/// The longest proposal text, in bytes. It must still fit in a request after URL encoding.
pub(crate) const MAX_TEXT: usize = 16_000;

impl RequestContext {
    /// Returns the membership through which the visitor proposes in a group. Their signature proves it later.
    pub(crate) fn proposer_in(&self, group: &Group) -> Result<Membership<'_>, Refusal> {
        let found = self
            .wallet
            .as_ref()
            .and_then(|wallet| proposer(&self.model, wallet.key(), group.address()));
        found.ok_or_else(|| Refusal::forbidden("not-a-member"))
    }

    /// Says how the visitor's proposal reaches a joint group. Returns `None` in their own group.
    pub(crate) fn proposing_note(&self, group: &Group) -> Option<String> {
        let words = &self.words;
        let membership = self.proposer_in(group).ok()?;
        let (_, between) = membership.path.split_last()?;
        let key = if membership.is_representative() {
            "as-representative"
        } else {
            "through-own-group"
        };
        let mut sentences = vec![say!(
            words,
            key,
            group = words.quoted(membership.home.name())
        )];
        for joint in between {
            sentences.push(say!(
                words,
                "through-joint-group",
                group = words.quoted(joint.name())
            ));
        }
        Some(sentences.join(" "))
    }
}

/// Tells a member who can't propose before they fill in a form. Sending the form gives the same sentence as its error.
pub(crate) fn warn_unless_proposer(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let member = req.proposer_in(group);
    if req.posted.is_empty() && member.is_ok_and(|member| !may_propose(&member, req.now())) {
        page.warning(req.t("problem-may-not-propose"));
    }
}

/// Prepares a proposal, and redirects to the page for signing it.
pub(crate) async fn propose(req: &RequestContext, group: &Group, spec: ProposalSpec) -> Reply {
    let membership = req.proposer_in(group)?;
    if !may_propose(&membership, req.now()) {
        return Err(Refusal::forbidden("may-not-propose"));
    }
    let act = membership.proposal_message(spec);
    prepare(req, membership.home, act, "page-propose").await
}

/// Like [`propose`], for a new version of a proposal.
pub(crate) async fn amend(
    req: &RequestContext,
    group: &Group,
    proposal: ProposalId,
    spec: ProposalSpec,
) -> Reply {
    let membership = req.proposer_in(group)?;
    let act = amendment(membership.path.len(), group.address(), proposal, spec);
    let act = act.ok_or_else(|| Refusal::conflict("amend-too-far"))?;
    prepare(req, membership.home, act, "propose-amend").await
}

/// `levels` counts the links between the member's own group and `group`. The contract passes an amendment up only one.
pub fn amendment(
    levels: usize,
    group: &str,
    proposal: ProposalId,
    spec: ProposalSpec,
) -> Option<ExecuteMsg> {
    match levels {
        0 => Some(ExecuteMsg::Amend { proposal, spec }),
        1 => Some(ExecuteMsg::AmendUpstream {
            group: group.to_owned(),
            proposal,
            spec,
        }),
        _ => None,
    }
}

async fn prepare(req: &RequestContext, home: &Group, act: ExecuteMsg, name: &str) -> Reply {
    let wallet = req.wallet.as_ref().ok_or_else(Refusal::members_only)?;
    order(req, home, wallet, act, name.to_owned(), Vec::new()).await
}
