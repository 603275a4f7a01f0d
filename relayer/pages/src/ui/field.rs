//! One field of a form, as its template needs it.

use super::control::{Control, Layout};

/// A choice with more options than this is a drop-down list.
const MAX_RADIOS: usize = 5;

pub(super) struct Field {
    pub(super) name: &'static str,
    pub(super) label: String,
    pub(super) hint: String,
    pub(super) control: Control,
    pub(super) value: String,
    pub(super) is_required: bool,
    pub(super) error: String,
    pub(super) layout: Layout,
}

impl Field {
    /// A hidden field is shown after all if it has an error, so that the visitor can correct it.
    pub(super) fn is_hidden(&self) -> bool {
        matches!(self.layout, Layout::Hidden) && self.error.is_empty()
    }

    pub(super) fn radios(&self) -> Option<&[(String, String)]> {
        match &self.control {
            Control::Choice(options)
                if self.is_required && (2..=MAX_RADIOS).contains(&options.len()) =>
            {
                Some(options)
            }
            _ => None,
        }
    }

    /// A sentence reads badly with a blank in it, and its options include the saved value.
    pub(super) fn has_blank(&self) -> bool {
        !matches!(self.layout, Layout::Sentence(..))
    }

    pub(super) fn holds(&self, value: &str) -> bool {
        self.value == value
    }
}
