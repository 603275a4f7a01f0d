//! Moves the details of a proposal's effects out of the reader's way: the full terms, and the exact actions.

use folkmoot_api::action::Action;

use super::{Effect, Effects};
use crate::request::RequestContext;
use crate::ui::{Sentence, Text};

impl<'a> Effects<'a> {
    /// Describes actions that are shown beside other effects, which have the fold for verifying both.
    pub(super) fn nested(req: &'a RequestContext, group: &str, actions: &[Action]) -> Self {
        Self {
            has_verify_fold: false,
            ..Self::listing(req, group, actions)
        }
    }

    /// Shows a summary in place of the actions that it covers, and returns those for the fold with the full terms.
    /// Returns `None` if this kind of proposal has no summary.
    pub(crate) fn summarise(&mut self) -> Option<Self> {
        let summary = self.summary.as_ref()?;
        let mut full = Self {
            actions: Vec::new(),
            ..Self::nested(self.req, "", &[])
        };
        for (position, action) in std::mem::take(&mut self.actions).into_iter().enumerate() {
            if summary.covered.contains(&position) {
                full.actions.push(action);
            } else {
                self.actions.push(action);
            }
        }
        if !summary.holders.is_empty() {
            self.holders.clone_from(&summary.holders);
        }
        let is_replaced = |note: &Text| summary.replaced_notes.contains(&note.text);
        (full.notes, self.notes) = std::mem::take(&mut self.notes)
            .into_iter()
            .partition(is_replaced);
        self.exact_notes.extend(full.exact_lines());
        self.is_summarised = true;
        Some(full)
    }

    pub(crate) fn fold_addresses(&mut self) {
        self.folds_addresses = true;
        for action in &mut self.actions {
            action.fold_summary(self.req);
        }
        for note in &mut self.notes {
            let short = Sentence::folded(&self.req.words, note.text.clone()).text;
            if short != note.text {
                let exact = std::mem::replace(&mut note.text, short);
                self.exact_notes.push(exact.into());
            }
        }
        let nested = self.actions.iter_mut().flat_map(|one| &mut one.proposes);
        nested.for_each(|(_, effects)| effects.fold_addresses());
    }

    /// Returns the lines for the page's own fold for verifying, and leaves the effects without such a fold.
    pub(crate) fn take_exact_lines(&mut self) -> Vec<Text> {
        self.has_verify_fold = false;
        let mut lines = self.exact_lines();
        // A result can replace the effects with ones that hide these.
        if !self.folds_addresses {
            lines.extend(self.payees());
        }
        lines
    }

    /// Returns the addresses of the payees who have no seat, each with its payment.
    pub(crate) fn payees(&self) -> Vec<Text> {
        let mut payees = Vec::new();
        for action in &self.actions {
            payees.extend(action.payee());
            if let Some((_, nested)) = &action.proposes {
                payees.extend(nested.payees());
            }
        }
        payees
    }

    /// Returns the keys, hashes and addresses that the effects leave out.
    pub(super) fn exact_lines(&self) -> Vec<Text> {
        let mut lines = Vec::new();
        for action in &self.actions {
            lines.extend(action.exact.clone().map(Text::from));
            lines.extend(action.payee().filter(|_| self.folds_addresses));
            if let Some((_, nested)) = &action.proposes {
                lines.extend(nested.exact_lines());
            }
        }
        lines.extend(self.exact_notes.iter().cloned());
        lines
    }
}

impl Effect<'_> {
    fn payee(&self) -> Option<Text> {
        Some(Text::code(self.address.as_ref()?).noted(self.summary.clone()))
    }
}
