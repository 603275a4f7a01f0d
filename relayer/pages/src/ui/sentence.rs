//! Sentences about rules and actions, with their addresses and hashes folded away.

use askama::Template;
use askama::filters::HtmlSafe;
use folkmoot_api::charter::CharterSpec;
use folkmoot_services::group_names;
use folkmoot_services::rules::Rulebook;
use folkmoot_words::{Section, Words, say};

/// The length of a SHA-256 hash in hexadecimal.
const HASH_DIGITS: usize = 64;
/// No address or key is shorter than this.
const MIN_ADDRESS: usize = 38;
const PUNCTUATION: [char; 7] = ['(', ')', '.', ',', ':', ';', ' '];
const FOLDED_ADDRESS: &str = "folded-address";

#[derive(Template)]
#[template(path = "components/sentence.html")]
pub(crate) struct Sentence {
    pub(crate) text: String,
    /// The fold's label and the exact sentence, if `text` leaves something out.
    exact: Option<(String, String)>,
}

/// A section of a charter's explanation.
pub(crate) struct RuleSection {
    pub(crate) title: String,
    pub(crate) lines: Vec<Sentence>,
}

/// A charter in plain language.
#[derive(Template)]
#[template(path = "components/rules.html")]
pub(crate) struct Rules(Vec<RuleSection>);

impl HtmlSafe for Sentence {}
impl HtmlSafe for Rules {}

impl Sentence {
    pub(crate) fn verbatim(text: String) -> Self {
        Self { text, exact: None }
    }

    pub(crate) fn folded(words: &Words, exact: String) -> Self {
        let has_several_addresses = unnamed_addresses(&exact) > 1;
        let mut text = String::new();
        for word in without_block_count(words, &exact).split_inclusive(' ') {
            let code = word.trim_matches(PUNCTUATION);
            match (placeholder(code), word.split_once(')')) {
                (None, _) => text.push_str(word),
                // An address in brackets follows its owner's name.
                (Some(_), Some((_, rest))) if word.starts_with('(') => {
                    text.truncate(text.trim_end().len());
                    text.push_str(rest);
                }
                (Some(FOLDED_ADDRESS), _) if has_several_addresses => {
                    let ending = group_names::code(code);
                    let name = say!(words, "folded-address-ending", ending = ending);
                    text.push_str(&word.replace(code, &name));
                }
                (Some(key), _) => text.push_str(&word.replace(code, &say!(words, key))),
            }
        }
        let exact = (text != exact).then(|| (say!(words, "verify-sentence"), exact));
        Self { text, exact }
    }

    /// Shows `text`, with the exact sentence in a fold.
    pub(crate) fn shortened(words: &Words, text: String, exact: String) -> Self {
        let exact = Some((say!(words, "verify-sentence"), exact));
        Self { text, exact }
    }
}

/// Counts the addresses that don't follow their owner's name.
fn unnamed_addresses(text: &str) -> usize {
    let words = text.split(' ').filter(|word| !word.starts_with('('));
    words
        .filter(|word| placeholder(word.trim_matches(PUNCTUATION)) == Some(FOLDED_ADDRESS))
        .count()
}

/// Rewords the sentence about a review's minimum number of blocks, wherever a text has it.
fn without_block_count(words: &Words, text: &str) -> String {
    let template = say!(words, "refer-blocks", blocks = "|");
    let reworded = template.split_once('|').and_then(|(start, end)| {
        let (before, rest) = text.split_once(start)?;
        let (_, after) = rest.split_once(end)?;
        Some(format!("{before}{}{after}", say!(words, "refer-outage")))
    });
    reworded.unwrap_or_else(|| text.to_owned())
}

/// Returns the message that stands in for a hash, an address or a key.
fn placeholder(word: &str) -> Option<&'static str> {
    if word.len() == HASH_DIGITS && word.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return Some("folded-hash");
    }
    let is_address = word.len() >= MIN_ADDRESS
        && (bech32::decode(word).is_ok() || folkmoot_wallets::wallet_of(word).is_ok());
    is_address.then_some(FOLDED_ADDRESS)
}

impl RuleSection {
    pub(crate) fn new(words: &Words, Section { title, lines }: Section) -> Self {
        let lines: Vec<_> = lines
            .into_iter()
            .map(|line| Sentence::folded(words, line))
            .collect();
        Self { title, lines }
    }
}

impl Rules {
    pub(crate) fn new(words: &Words, charter: &CharterSpec) -> Self {
        Self::of_sections(words, words.explain(charter, None))
    }

    /// Includes a board's powers and the election rules.
    pub(crate) fn in_full(words: &Words, rules: &Rulebook) -> Self {
        let bylaws = rules.bylaws.as_ref();
        let sections = words.explain_rules(&rules.charter, &rules.special, bylaws, None);
        Self::of_sections(words, sections)
    }

    fn of_sections(words: &Words, sections: Vec<Section>) -> Self {
        let sections = sections.into_iter();
        Self(sections.map(|one| RuleSection::new(words, one)).collect())
    }
}
