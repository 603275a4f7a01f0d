//! Offers to repeat a proposal that ended without a fair chance, in one step.

use folkmoot_api::msg::{ProposalSpec, Text, TextView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_services::deciding::cancelled::was_cancelled;
use folkmoot_services::proposal_content::repetition;

use crate::request::RequestContext;
use crate::ui::{Buttons, Form, Notice, Page};
use crate::{paths, signing};

/// Makes the offer for an office's decision that an election or a rule change has cancelled.
pub(super) async fn offer_if_outdated(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    if was_cancelled(group, proposal) {
        let text = page.req.t("board-outdated-again");
        offer(page, group, proposal, text).await;
    }
}

/// Shows `text` with a button that leads straight to signing the same proposal, unless somebody has repeated it.
pub(super) async fn offer(page: &mut Page<'_>, group: &Group, proposal: &Proposal, text: String) {
    let req = page.req;
    if let Some(new) = repetition(group, proposal) {
        let path = paths::proposal(group.address(), new.view.proposal);
        let link = req.link("proposed-again", path);
        return page.notice(Notice::Warning(text, Buttons::new([link])));
    }
    if req.proposer_in(group).is_err() {
        return page.warning(text);
    }
    let form = Form::new(req, "propose-again");
    if form.is_sent() {
        let spec = same_again(req, group, proposal);
        page.attempt(signing::propose(req, group, spec).await);
    }
    page.notice(Notice::Prompt(text, Buttons::default(), Some(form)));
}

fn same_again(req: &RequestContext, group: &Group, old: &Proposal) -> ProposalSpec {
    let text = match old.content.text.clone() {
        TextView::None {} => Text::None,
        TextView::Stored { text } => Text::Stored(text),
        TextView::Linked { uri, sha256 } => Text::Linked { uri, sha256 },
        // The site has only the hash of this text, so the new proposal points to the old one.
        TextView::Carried { sha256 } => {
            let path = paths::proposal(group.address(), old.view.proposal);
            let uri = format!("{}{path}", req.site.settings.origin);
            Text::Linked { uri, sha256 }
        }
    };
    ProposalSpec {
        title: old.view.title.clone(),
        text,
        actions: old.content.actions.clone(),
        parties: old.view.parties.clone(),
    }
}
