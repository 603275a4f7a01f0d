//! The effects of actions as plain text.

use folkmoot_api::action::Action;
use folkmoot_services::group_names::without_group_addresses;
use folkmoot_words::say;

use super::{Effect, Effects};
use crate::describe::diff::Changes;
use crate::request::RequestContext;

impl Effects<'_> {
    /// Returns the heading and one line for each action, for an email.
    pub(crate) fn into_summaries(mut self) -> Vec<String> {
        self.fold_addresses();
        let heading = self.heading.map(|heading| format!("{heading}:"));
        let mut lines: Vec<_> = heading.into_iter().collect();
        for effect in self.actions {
            lines.push(format!("- {}", effect.summary));
            lines.extend(effect.address);
            if let Some((_, proposed)) = effect.proposes {
                lines.extend(proposed.into_summaries());
            }
        }
        lines
    }

    /// Describes actions in full as plain text, for a notice or for minutes.
    pub(crate) fn plain_lines(
        req: &RequestContext,
        group: &str,
        actions: &[Action],
    ) -> Vec<String> {
        let mut lines = Vec::new();
        for action in actions {
            let effect = Effect::new(req, group, action);
            let exact = effect
                .exact
                .filter(|_| matches!(action, Action::AdoptDocument(_)));
            let summary = without_group_addresses(&req.chain, &exact.unwrap_or(effect.summary));
            lines.push(say!(req.words, "minutes-action", action = summary));
            lines.extend(effect.address);
            lines.extend(effect.changes.into_iter().flat_map(Changes::into_lines));
            lines.extend(
                effect
                    .details
                    .into_iter()
                    .filter(|detail| detail.href.is_empty())
                    .map(|detail| detail.text),
            );
            if effect.rules.is_some() || effect.proposes.is_some() {
                lines.extend(req.words.action_in_full(action).into_iter().skip(1));
            }
        }
        lines
    }
}
