//! Follows a proposal that a member has sent to a joint group on another site, for its receipt.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Model;
use folkmoot_protocol::links::Answer;
use folkmoot_words::say;

use super::request::{SigningKind, SigningRequest};
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

pub(crate) enum Crossing {
    /// Has the sentence that says so.
    OnItsWay(String),
    /// Links to this site's copy of the proposal.
    Opened(Link),
    /// Links to the joint group, whose page gives the reason.
    Refused(String, Link),
}

impl Crossing {
    /// Returns `None` unless the request was for such a proposal.
    pub(crate) fn of(
        req: &RequestContext,
        model: &Model,
        request: &SigningRequest,
    ) -> Option<Self> {
        let SigningKind::Order { order, .. } = &request.kind else {
            return None;
        };
        let (group, proposal) = order.act.upstream_proposal()?;
        let sent = model.proxy(group)?.requests.iter().rfind(|sent| {
            matches!(&sent.message, ExecuteMsg::Propose { proposal: other } if other == proposal)
        });
        let words = &req.words;
        let joint = model.group(group)?;
        let name = words.foreign(joint.name());
        match sent.and_then(|sent| sent.answer.as_ref()) {
            Some(Answer::Proposed(opened)) if joint.proposal(opened.proposal).is_some() => {
                let path = paths::proposal(group, opened.proposal);
                Some(Self::Opened(req.nav_link("to-the-proposal", path)))
            }
            Some(Answer::Refused { .. }) => {
                let link = Link {
                    label: say!(words, "forming-open", group = name),
                    href: paths::group(group),
                };
                let sentence = say!(words, "receipt-other-site-refused", group = name);
                Some(Self::Refused(sentence, link))
            }
            _ => Some(Self::OnItsWay(say!(
                words,
                "receipt-other-site",
                group = name
            ))),
        }
    }
}
