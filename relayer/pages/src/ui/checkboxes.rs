//! Form fields in which several options can be chosen.

use super::form::{Control, Form};

impl Form<'_> {
    /// Adds checkboxes, and returns the chosen results. Each option has its result, form value, label and initial state.
    /// It is posted as `{name}-{value}`. The field needs the message `hint-{name}`, and is left out if it has no options.
    pub(crate) fn checkboxes<T>(
        &mut self,
        name: &'static str,
        options: impl IntoIterator<Item = (T, String, String, bool)>,
    ) -> Vec<T> {
        let (mut chosen, mut shown) = (Vec::new(), Vec::new());
        for (result, value, label, is_preset) in options {
            let field = format!("{name}-{value}");
            let is_checked = !self.raw(&field).is_empty() || (is_preset && !self.is_in_use());
            chosen.extend(is_checked.then_some(result));
            shown.push((field, label, is_checked));
        }
        if !shown.is_empty() {
            self.optional(|form| form.field(name, Control::Checkboxes(shown), |_| Ok(())));
            self.describe_as(name);
        }
        chosen
    }
}
