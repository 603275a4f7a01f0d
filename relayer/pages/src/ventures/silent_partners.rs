//! The form that removes a joint group's silent partners together, so that none of them can block another's removal.

use folkmoot_api::action::Action;
use folkmoot_api::limits::{MAX_ACTIONS, MAX_TITLE};
use folkmoot_api::msg::{ProposalSpec, Text};
use folkmoot_journal::Group;
use folkmoot_services::ventures::silence;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::signing::MAX_TEXT;
use crate::ui::Form;

pub(crate) fn read(form: &mut Form<'_>, joint: &Group) -> Result<Option<ProposalSpec>, Refusal> {
    let req = form.req;
    let mut seats = silence::removable(req.services(), joint);
    seats.truncate(MAX_ACTIONS);
    if seats.is_empty() {
        return Err(Refusal::missing("no-silent-partner"));
    }
    let names = req
        .words
        .list(seats.iter().map(|seat| req.member_name(joint, *seat)));
    let title = say!(req.words, "silent-removal-title", groups = names);
    form.preset("title", title.replace(['\u{2068}', '\u{2069}'], ""));
    let title = form.line("title", MAX_TITLE);
    let text = form.optional(|form| form.lines("text", MAX_TEXT));
    let removals = seats.into_iter().map(|seat| Action::RemoveSeat { seat });
    Ok(title.map(|title| ProposalSpec {
        title,
        text: text.map_or(Text::None, Text::Stored),
        actions: removals.collect(),
        parties: Vec::new(),
    }))
}
