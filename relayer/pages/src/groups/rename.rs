//! The form that proposes a new name for a group.

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::{ProposalSpec, Text};
use folkmoot_api::reserved;
use folkmoot_words::{Words, say};

use crate::request::{Reply, RequestContext};
use crate::signing;
use crate::ui::{Form, FormScreen, Page};

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "rename");
    if req.proposer_in(group).is_err() {
        signing::keep_form_and_ask_for_wallet(&mut page).await;
        return page.finish();
    }
    signing::warn_unless_proposer(&mut page, group);
    let mut form = Form::new(req, "rename");
    form.preset("name", group.name());
    let name = form.member_group_name();
    form.mark_public("public-field");
    if form.is_sent() && name.as_deref() == Some(group.name()) {
        form.add_error("name", req.t("fault-same-group-name"));
    }
    if let Some(name) = form.submitted(name) {
        // The contract refuses the characters that isolate right-to-left text.
        let words = Words {
            isolates: false,
            ..req.words.clone()
        };
        // Members vote on a joint group's name on their own group's pages, so the title says which group it is.
        let mut title = say!(
            words,
            "rename-title",
            group = group.name(),
            name = name.as_str()
        );
        if title.len() > MAX_TITLE {
            title = req.t("page-rename");
        }
        let proposal = ProposalSpec {
            title,
            text: Text::None,
            actions: vec![reserved::rename(&name)],
            parties: Vec::new(),
        };
        page.attempt(signing::propose(req, group, proposal).await);
    }
    let founding_name = req.words.quoted(group.founding_name());
    FormScreen::new(form)
        .intro([
            req.t("rename-about"),
            say!(req.words, "rename-keeps", name = founding_name),
        ])
        .intro(req.proposing_note(group))
        .show_on(&mut page);
    page.finish()
}
