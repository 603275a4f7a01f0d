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
        let lines = lines.map(|line| {
            let value = match line.split_once(": ") {
                _ if line.ends_with('.') => "",
                Some((_, value)) => value,
                None => line,
            };
            (words.foreign(line), visible(value, false))
        });
        PaymentDetails {
            copy: say!(words, "copy-detail"),
            copied: say!(words, "link-copied"),
            lines: lines.collect(),
        }
    }
}
