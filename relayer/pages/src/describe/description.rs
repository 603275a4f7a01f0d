//! A proposal's description.
#![expect(unused_qualifications, reason = "askama's derive for enums")]

use askama::Template;
use cosmwasm_std::HexBinary;
use folkmoot_api::msg::{Text as Written, TextView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_words::say;

use crate::request::RequestContext;
use crate::ui::{Facts, Prose, Sentence, Text};

#[derive(Default, Template)]
#[template(path = "components/description.html")]
pub(crate) enum Description {
    #[default]
    None,
    Prose(Prose),
    /// A description among the site's own sentences, from which it must stand out.
    Quote(Text),
    /// Explains that the site has only the description's hash.
    Missing(Sentence),
    /// The link, the label of the fold, and the hash.
    Linked(Text, String, Facts),
}

impl askama::filters::HtmlSafe for Description {}

/// With a summary, a description with more characters of HTML than this joins the full terms.
const MAX_BESIDE_SUMMARY: usize = 400;

impl Description {
    /// Returns this for the fold with the full terms, and leaves nothing behind, unless it is short.
    pub(crate) fn take_if_long(&mut self) -> Self {
        if self.to_string().chars().count() > MAX_BESIDE_SUMMARY {
            std::mem::take(self)
        } else {
            Self::None
        }
    }

    /// A mirror has the description of its original.
    pub(crate) fn of(req: &RequestContext, group: &Group, proposal: &Proposal) -> Self {
        let model = req.model_with_original(group, proposal);
        let content = model.content(group, proposal);
        match content.map(|(_, content)| &content.text) {
            Some(TextView::Stored { text }) => Self::Prose(Prose::plain(text)),
            Some(TextView::Carried { sha256 }) => {
                let text = say!(req.words, "text-is-carried", hash = sha256.to_hex());
                Self::Missing(Sentence::folded(&req.words, text))
            }
            Some(TextView::Linked { uri, sha256 }) => Self::linked(req, uri, sha256),
            Some(TextView::None {}) | None => Self::None,
        }
    }

    pub(super) fn quoted(req: &RequestContext, text: &Written) -> Self {
        match text {
            Written::None => Self::None,
            Written::Stored(text) | Written::Carried(text) => Self::Quote(Text::quote(text)),
            Written::Linked { uri, sha256 } => Self::linked(req, uri, sha256),
        }
    }

    fn linked(req: &RequestContext, uri: &str, sha256: &HexBinary) -> Self {
        let uri = &req.site.current_link(uri);
        let mut link = Text::uri(uri);
        if uri.starts_with(&format!("{}/", req.site.settings.origin)) {
            link = req.link("read-full-text", uri);
        }
        let hash = req.facts([("hash", Text::code(sha256))]);
        Self::Linked(link, req.t("verify-sentence"), hash)
    }
}
