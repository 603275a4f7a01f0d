//! The rules screen, which shows who decides what, and explains every rule.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_rules::Status;
use folkmoot_words::{Words, say};

use super::forms::draft::Draft;
use super::table::{Controls, RulesTable};
use crate::describe::diff::Changes;
use crate::describe::preview::seated;
use crate::describe::review_state;
use crate::request::{Reply, RequestContext};
use crate::ui::{Page, RuleSection};

#[derive(Template)]
#[template(path = "screens/rules.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    version: String,
    table: RulesTable,
    sections: Vec<RuleSection>,
    last_change: Option<Changes>,
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let group = req
        .group()
        .or_else(|refusal| inviting_group(req).ok_or(refusal))?;
    let words = &req.words;
    let charter = &group.state.about.charter;
    let draft = Draft::of(req, group);
    let sections = words.explain_rules(
        &charter.charter,
        &draft.rules.special,
        draft.rules.bylaws.as_ref(),
        Some(seated(group)),
    );
    let controls = if req.only_reads(group) {
        Controls::None
    } else {
        Controls::Links(group.address())
    };
    let mut page = Page::named(req, "charter");
    super::low_shares::warn_on_rules(&mut page, group, &draft);
    for warning in review_state::skipped_reviews(req, group) {
        page.warning(warning);
    }
    page.screen(&Screen {
        req,
        version: say!(words, "rules-version", version = charter.version),
        table: RulesTable::in_full(req, &draft, controls),
        sections: sections
            .into_iter()
            .map(|section| RuleSection::new(words, section))
            .collect(),
        last_change: last_change(words, group),
    });
    page.finish()
}

/// The chain keeps earlier charters, but only a proposal has the special rules that it replaced.
fn last_change(words: &Words, group: &Group) -> Option<Changes> {
    let about = &group.state.about;
    let before = about.earlier_charters.last()?;
    let executed = group
        .proposals()
        .rev()
        .filter(|proposal| proposal.view.status == Status::Executed);
    let mut actions = executed.flat_map(|proposal| &proposal.content.actions);
    match actions.find(|action| action.changes_charter()) {
        Some(action @ Action::ChangeRules { changes, .. })
            if changes
                .iter()
                .any(|change| change.special_rules().is_some()) =>
        {
            Some(Changes::named(words, Some(group), action).1)
        }
        _ => Some(Changes::of_charter(
            words,
            &before.charter,
            &about.charter.charter,
        )),
    }
}

/// Returns the private group in the path, if it has invited one of the visitor's groups. They may read its rules.
fn inviting_group(req: &RequestContext) -> Option<&Group> {
    req.signed_in()?;
    let joint = req.chain.group(req.segment("group"))?;
    let mut memberships = req.memberships().into_iter();
    memberships
        .any(|membership| joint.state.seats.of(membership.group().address()).is_some())
        .then_some(joint)
}
