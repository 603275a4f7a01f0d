//! Members' longer texts, with links, simple formatting and mentions. The only markup in the output is ours.

use askama::Template;
use folkmoot_rules::visible;
use linkify::LinkFinder;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

/// The most words in a name that can be mentioned.
const MAX_NAME_WORDS: usize = 4;

#[derive(Default, Template)]
#[template(path = "components/prose.html")]
pub struct Prose(Vec<Piece>);

impl askama::filters::HtmlSafe for Prose {}

enum Piece {
    Markup(&'static str),
    Text(String),
    /// An HTTP or HTTPS URL. It is its own label, so a link can't hide where it leads.
    Link(String),
    Mention(String),
}

impl Prose {
    /// Shows every character of a text, and turns URLs into links. Use this for text that members vote on.
    pub fn plain(text: &str) -> Self {
        let mut prose = Self(vec![Piece::Markup("<p>")]);
        prose.push_text(&visible(text, true), &|_| false);
        prose.0.push(Piece::Markup("</p>"));
        prose
    }

    /// Formats Markdown's emphasis, code, lists and quotations, and `@` before a name that `is_member` accepts.
    pub fn formatted(text: &str, is_member: &dyn Fn(&str) -> bool) -> Self {
        let (text, mut prose, mut pending) = (visible(text, true), Self::default(), String::new());
        let mut events = Parser::new(&text).into_offset_iter();
        while let Some((event, range)) = events.next() {
            let markup = match event {
                Event::Start(tag) => match tags(tag.to_end()) {
                    Some((open, _)) => open,
                    // Anything else, such as an image or HTML, is shown as it was typed.
                    None => {
                        let is_inline = matches!(tag, Tag::Link { .. } | Tag::Image { .. });
                        events.find(|(event, end)| {
                            *event == Event::End(tag.to_end()) && *end == range
                        });
                        pending.push_str(&without_link_marks(&text[range]));
                        if is_inline { continue } else { "<p></p>" }
                    }
                },
                Event::End(tag) => tags(tag).map_or("", |(_, close)| close),
                Event::Code(code) => {
                    prose.push_text(&std::mem::take(&mut pending), is_member);
                    prose
                        .0
                        .extend([Piece::Markup("<code>"), Piece::Text(code.into_string())]);
                    "</code>"
                }
                Event::SoftBreak | Event::HardBreak => "<br>",
                Event::Rule => "<hr>",
                // The parser splits text at punctuation, which must not split a URL.
                _ => {
                    pending.push_str(&text[range]);
                    continue;
                }
            };
            prose.push_text(&std::mem::take(&mut pending), is_member);
            prose.0.push(Piece::Markup(markup));
        }
        // Markdown hides link definitions. A text that is nothing else must not vanish.
        if prose.0.is_empty() {
            Self::plain(&text)
        } else {
            prose
        }
    }

    /// Whether a comment mentions a name.
    pub(crate) fn mentions(text: &str, name: &str) -> bool {
        let is_mention = |piece: &Piece| matches!(piece, Piece::Mention(_));
        text.contains(name)
            && Self::formatted(text, &|found| found == name)
                .0
                .iter()
                .any(is_mention)
    }

    fn push_text(&mut self, text: &str, is_member: &dyn Fn(&str) -> bool) {
        for span in LinkFinder::new().spans(text) {
            let mut rest = span.as_str();
            if span.kind().is_some()
                && (rest.starts_with("https://") || rest.starts_with("http://"))
            {
                self.0.push(Piece::Link(rest.to_owned()));
                continue;
            }
            while let Some((before, after)) = rest.split_once('@').filter(|_| span.kind().is_none())
            {
                self.0.push(Piece::Text(before.to_owned()));
                let name = mentioned(after, is_member);
                self.0
                    .push(name.map_or(Piece::Text("@".to_owned()), |name| {
                        Piece::Mention(name.to_owned())
                    }));
                rest = &after[name.map_or(0, str::len)..];
            }
            self.0.push(Piece::Text(rest.to_owned()));
        }
    }
}

/// Turns `[plan](https://…)` into `plan (https://…)`, so that the address stays visible.
fn without_link_marks(typed: &str) -> String {
    let inside = typed.strip_prefix('[');
    match inside.and_then(|rest| rest.rsplit_once("](http")) {
        Some((label, address)) => format!("{label} (http{address}"),
        None => typed.to_owned(),
    }
}

/// Returns the longest name that `text` starts with.
fn mentioned<'a>(text: &'a str, is_member: &dyn Fn(&str) -> bool) -> Option<&'a str> {
    let ends = text
        .match_indices(|one: char| !one.is_alphanumeric())
        .map(|(at, _)| at);
    let names = ends
        .chain([text.len()])
        .take(2 * MAX_NAME_WORDS)
        .map(|end| &text[..end]);
    names.filter(|name| is_member(name)).last()
}

/// Returns the opening and closing markup for the formatting that we support.
fn tags(tag: TagEnd) -> Option<(&'static str, &'static str)> {
    Some(match tag {
        TagEnd::Paragraph => ("<p>", "</p>"),
        TagEnd::Emphasis => ("<em>", "</em>"),
        TagEnd::Strong => ("<strong>", "</strong>"),
        TagEnd::BlockQuote(_) => ("<blockquote>", "</blockquote>"),
        TagEnd::List(false) => ("<ul>", "</ul>"),
        TagEnd::Item => ("<li>", "</li>"),
        _ => return None,
    })
}
