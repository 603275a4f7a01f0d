//! The messages that appear above a page's screen.
#![expect(unused_qualifications, reason = "askama's derive for enums")]

use askama::Template;
use askama::filters::HtmlSafe;
use folkmoot_detail::Detail;
use folkmoot_words::{Language, Words};

use super::form::Form;
use super::text::{Buttons, Text};

#[derive(Template)]
#[template(path = "components/notice.html")]
pub(crate) enum Notice<'v> {
    Alert(Alert),
    /// A warning, and links to the ways of dealing with it.
    Warning(String, Buttons),
    Success(String),
    /// Something that the visitor typed and the site couldn't use, for them to copy.
    Unsent(Text),
    /// Asks the visitor to do something first, such as signing in.
    Prompt(String, Buttons, Option<Form<'v>>),
}

/// An error message.
#[derive(Template)]
#[template(path = "components/alert.html")]
pub(crate) struct Alert {
    sentence: String,
    detail: String,
    /// The language of `detail`, which is English if the catalogs have no translation.
    language: Language,
}

impl Alert {
    pub(crate) fn new(words: &Words, sentence: String, reason: impl Into<Detail>) -> Self {
        let (detail, language) = words.reason_for_members(reason);
        Self {
            sentence,
            detail: words.foreign(&detail),
            language,
        }
    }

    pub(super) fn plain_text(&self) -> String {
        format!("{} {}", self.sentence, self.detail)
            .trim_end()
            .to_owned()
    }
}

impl HtmlSafe for Notice<'_> {}
impl HtmlSafe for Alert {}
