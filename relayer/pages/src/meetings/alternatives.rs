//! Shows a motion's amendments together, each with its author and the words that it changes.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{Text, TextView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::visible;
use folkmoot_services::meetings;
use folkmoot_words::{Passage, changed_words, say};

use super::wording;
use crate::describe::cards;
use crate::describe::effects::Effects;
use crate::request::RequestContext;
use crate::ui::ProposalCard;

pub(super) struct Alternative {
    pub(super) card: ProposalCard,
    /// The title, the description and the effects, where they differ. Each has a CSS class, which marks members' texts
    /// as quotations.
    pub(super) changes: Vec<(&'static str, Vec<Passage>)>,
    /// Says whether the motion took this wording.
    pub(super) effect: Option<String>,
}

pub(super) fn of(req: &RequestContext, group: &Group, motion: &Proposal) -> Vec<Alternative> {
    let (old_title, original) = meetings::original_wording(group, motion);
    let effects =
        |actions: &[Action]| Effects::plain_lines(req, group.address(), actions).join("\n");
    let old_effects = original
        .map(|content| effects(&content.actions))
        .unwrap_or_default();
    let old_text = match original.map(|content| &content.text) {
        Some(TextView::Stored { text } | TextView::Linked { uri: text, .. }) => text.as_str(),
        _ => "",
    };
    let is_amendments_page = req
        .proposal()
        .is_ok_and(|(_, here)| here.amends().is_some());
    let mut alternatives = Vec::new();
    for amendment in meetings::amendments_to(group, motion) {
        let Some((_, new)) = amendment.amends() else {
            continue;
        };
        let new_text = match &new.text {
            Text::Stored(text) | Text::Carried(text) | Text::Linked { uri: text, .. } => {
                text.as_str()
            }
            Text::None => "",
        };
        let parts = [
            (
                "quote",
                visible(old_title, false),
                visible(&new.title, false),
            ),
            ("quote", visible(old_text, true), visible(new_text, true)),
            ("prose", old_effects.clone(), effects(&new.actions)),
        ];
        let changed = parts.into_iter().filter(|(_, old, new)| old != new);
        let mut card = card(req, group, amendment);
        // That page has its own ballot, and another Vote button would discard the member's choice.
        if is_amendments_page {
            card.action = None;
        }
        alternatives.push(Alternative {
            card,
            changes: changed
                .map(|(class, old, new)| (class, changed_words(&old, &new)))
                .collect(),
            effect: wording::effect_of_amendment(req, motion, amendment),
        });
    }
    alternatives
}

/// Amendments often share a title, so each card names its author.
pub(super) fn card(req: &RequestContext, group: &Group, amendment: &Proposal) -> ProposalCard {
    let mut card = cards::proposal(req, group, amendment);
    let name = wording::proposer(req, group, amendment).unwrap_or_default();
    card.details = vec![say!(req.words, "amendment-by", name = name)];
    if !amendment.is_in_notice() {
        let count = amendment.view.tally.seats.yes;
        card.details
            .push(say!(req.words, "amendment-yes-votes", count = count));
    }
    card
}
