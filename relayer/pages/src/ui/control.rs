//! The kinds of field that a form can have.

use super::components::MemberSearch;
use super::list_questions::ListQuestions;

/// How a field is shown.
pub(crate) enum Layout {
    Plain,
    /// The field is sent but not shown, because there is nothing to choose.
    Hidden,
    /// A choice among members.
    People,
    /// The control appears inside a sentence, between these two parts.
    Sentence(String, String),
    /// A file input that refuses a file of more bytes than this before it is sent.
    SizeLimit(u64),
    /// Like `SizeLimit`, but a large photo is shrunk instead of being refused.
    Photo(u64),
    /// A list of people, followed by the questions about it.
    List(ListQuestions),
}

/// The HTML control of a field.
pub(crate) enum Control {
    /// A text input, with suggested values and their labels.
    Line(Vec<(String, String)>),
    Number,
    /// Its value is never shown again.
    Password,
    Date,
    Minute,
    Area,
    File,
    /// Radio buttons or a drop-down list, with values and their labels.
    Choice(Vec<(String, String)>),
    /// The field name, label and state of each checkbox.
    Checkboxes(Vec<(String, String, bool)>),
    Members(MemberSearch),
}
