//! Bank details, with a button that copies each line into a bank's form.

use askama::Template;
use folkmoot_rules::visible;
use folkmoot_words::say;

use crate::request::RequestContext;

#[derive(Template)]
#[template(path = "components/payment_details.html")]
pub(crate) struct PaymentDetails {
    copy: String,
    copied: String,
    /// Each line, and its value without a label such as `IBAN: `. A sentence has no value.
    lines: Vec<(String, String)>,
}

impl askama::filters::HtmlSafe for PaymentDetails {}

impl RequestContext {
    pub(crate) fn payment_details(&self, details: &str) -> PaymentDetails {
        let words = &self.words;
        let lines = details
            .lines()
            .map(str::trim)
            .filter(|line| !line.is_empty());
        let lines = lines.map(|line| (words.foreign(line), visible(value_in(line), false)));
        PaymentDetails {
            copy: say!(words, "copy-detail"),
            copied: say!(words, "link-copied"),
            lines: lines.collect(),
        }
    }
}

/// Returns the part of a line that a bank's form asks for. A sentence has none.
fn value_in(line: &str) -> &str {
    let last_word = line.rsplit(' ').next().unwrap_or_default();
    // A name can end in an abbreviation, such as `e.V.` or `Inc.`.
    let is_abbreviation = last_word.len() <= 5 && last_word.contains(char::is_uppercase);
    if line.ends_with('.') && !is_abbreviation {
        return "";
    }
    let is_label = |word: &str| ["IBAN", "BIC", "SWIFT"].contains(&word.to_uppercase().as_str());
    let labelled = line.split_once(": ").or_else(|| {
        line.split_once([' ', ':'])
            .filter(|(word, _)| is_label(word))
    });
    labelled.map_or(line, |(_, value)| value.trim())
}
