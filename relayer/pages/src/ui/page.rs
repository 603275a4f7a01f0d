//! A page under construction: a screen, a sequence of generic blocks, or both.

use std::hash::{DefaultHasher, Hash, Hasher};

use askama::Template;
use axum::http::StatusCode;
use folkmoot_journal::Group;
use folkmoot_words::{Language, Words, say};

use super::form::Form;
use super::prose::Prose;
use super::table::Table;
use super::{Figure, Text};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};

/// One piece of a page's content.
pub(crate) enum Block<'v> {
    Heading(Text),
    Paragraph(Text),
    List(Vec<Text>),
    /// A description list of labels and values.
    Facts(Vec<(String, Text)>),
    /// Links that are styled as buttons.
    Buttons(Vec<Text>),
    /// An error message, its details, and the language of the details.
    Alert(String, String, Language),
    /// Preformatted text that must be copied exactly.
    Verbatim(String),
    Prose(Prose),
    Table(Table),
    Form(Form<'v>),
    Figure(Figure),
    Island(Island),
    /// A collapsed section with its summary.
    Fold(String, Blocks<'v>),
    /// A list of nested groups of blocks.
    Cards(Vec<Blocks<'v>>),
    Live(Live),
}

/// A region that screen readers announce when it changes. A page can have only one.
#[derive(Template)]
#[template(path = "components/live.html")]
pub(crate) struct Live {
    /// The URL to poll and the interval in seconds, if the region refreshes itself.
    polling: Option<(String, u32)>,
    /// The value of `data-state`, for scripts.
    state: Option<&'static str>,
    html: String,
}

impl Live {
    pub(crate) fn with_state(self, state: &'static str) -> Self {
        let state = Some(state);
        Self { state, ..self }
    }
}

impl askama::filters::HtmlSafe for Live {}

/// The addresses from which one table can be downloaded.
pub(super) struct Export {
    pub(super) title: String,
    pub(super) csv: String,
    pub(super) json: String,
}

/// The element in which `assets/wallets.js` renders the wallet buttons.
pub(crate) struct Island {
    /// The script's configuration, as JSON.
    pub(crate) setup: String,
}

#[derive(Default, Template)]
#[template(path = "blocks.html")]
pub(crate) struct Blocks<'v>(Vec<Block<'v>>);

impl Block<'_> {
    pub(crate) fn alert(words: &Words, sentence: String, reason: &str) -> Self {
        match words.translated_reason(reason) {
            Some(reason) => Self::Alert(sentence, words.foreign(&reason), words.language),
            None => Self::Alert(
                sentence,
                words.foreign(&words.reason(reason)),
                Language::English,
            ),
        }
    }
}

impl askama::filters::HtmlSafe for Blocks<'_> {}

impl Blocks<'_> {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// A page under construction.
pub(crate) struct Page<'v> {
    pub(crate) req: &'v RequestContext,
    pub(super) title: String,
    /// The group whose navigation is shown.
    pub(super) group: Option<&'v Group>,
    /// The name and navigation links of a section of the site, for pages outside a group.
    pub(crate) sections: Option<(String, Vec<Text>)>,
    /// Whether the header and tabs of the group or section are shown.
    pub(crate) shows_section: bool,
    pub(super) blocks: Blocks<'v>,
    /// The HTML of the page's screen.
    pub(super) screen: Option<String>,
    pub(super) exports: Vec<Export>,
    pub(super) is_live: bool,
    /// Whether tables show all their rows instead of being paginated.
    pub(crate) shows_all_rows: bool,
    pub(super) status: StatusCode,
    /// A response to send instead of the page, such as a redirect or an export.
    pub(super) replacement: Option<Answer>,
}

impl<'v> Page<'v> {
    pub(crate) fn new(req: &'v RequestContext, title: String) -> Self {
        let group = req.group().ok();
        let mut page = Self {
            req,
            title,
            group,
            sections: None,
            shows_section: true,
            blocks: Blocks::default(),
            screen: None,
            exports: Vec::new(),
            is_live: false,
            shows_all_rows: false,
            status: StatusCode::OK,
            replacement: None,
        };
        if group.is_some_and(|group| req.model.unread.contains_key(group.address())) {
            page.warning(say!(req.words, "may-be-old"));
        }
        if !req.unsent.is_empty() {
            page.warning(say!(req.words, "unsent-restored"));
        }
        page
    }

    /// Creates a page whose title is the message `page-{name}`.
    pub(crate) fn named(req: &'v RequestContext, name: &str) -> Self {
        Self::new(req, req.words.term("page", name))
    }

    /// Makes a screen the page's body. The screen has its own `h1`. Blocks, such as alerts, appear above it.
    pub(crate) fn screen(&mut self, screen: &impl Template) {
        match screen.render() {
            Ok(html) => self.screen = Some(html),
            Err(error) => self.refusal(
                &Refusal::new(StatusCode::INTERNAL_SERVER_ERROR, "try-later").because(error),
            ),
        }
    }

    pub(crate) fn add(&mut self, block: Block<'v>) {
        self.blocks.0.push(block);
    }

    pub(crate) fn heading(&mut self, key: &str) {
        self.add(Block::Heading(self.req.say(key)));
    }

    /// Adds a paragraph with a message that takes no arguments.
    pub(crate) fn say(&mut self, key: &str) {
        self.text(self.req.say(key));
    }

    pub(crate) fn text(&mut self, text: impl Into<Text>) {
        self.add(Block::Paragraph(text.into()));
    }

    pub(crate) fn warning(&mut self, text: String) {
        self.text(Text::from(text).styled("warning"));
    }

    pub(crate) fn list(&mut self, items: impl IntoIterator<Item = impl Into<Text>>) {
        self.add_non_empty(items.into_iter().map(Into::into), Block::List);
    }

    /// Tells a member whose seat is frozen why some buttons are missing.
    pub(crate) fn warn_if_frozen(&mut self, group: &Group) {
        if self.req.is_frozen_in(group) {
            self.warning(say!(self.req.words, "own-seat-frozen"));
        }
    }

    /// Adds a row of buttons, skipping links without text.
    pub(crate) fn buttons(&mut self, links: impl IntoIterator<Item = Text>) {
        let links = links.into_iter().filter(|link| !link.text.is_empty());
        self.add_non_empty(links, Block::Buttons);
    }

    /// Adds a description list with the labels `col-{name}`, skipping empty values.
    pub(crate) fn facts(&mut self, facts: impl IntoIterator<Item = (&'static str, Text)>) {
        let (words, facts) = (
            &self.req.words,
            facts.into_iter().filter(|(_, fact)| !fact.text.is_empty()),
        );
        self.add_non_empty(
            facts.map(|(name, fact)| (words.term("col", name), fact)),
            Block::Facts,
        );
    }

    fn add_non_empty<T>(
        &mut self,
        all: impl IntoIterator<Item = T>,
        block: fn(Vec<T>) -> Block<'v>,
    ) {
        let all: Vec<T> = all.into_iter().collect();
        if !all.is_empty() {
            self.add(block(all));
        }
    }

    pub(crate) fn form(&mut self, form: Form<'v>) {
        self.check(&form);
        self.add(Block::Form(form));
    }

    /// Reports a form's errors at the top of the page. Call this for each form that a screen shows.
    pub(crate) fn check(&mut self, form: &Form<'_>) {
        if form.has_errors() {
            self.refusal(&Refusal::new(StatusCode::UNPROCESSABLE_ENTITY, "form"));
        }
        self.is_live |= form.is_checked_live;
    }

    /// Adds a filter. Returns false if the filter can't be read, in which case the page must show no results.
    #[must_use]
    pub(crate) fn filter(&mut self, form: Form<'v>) -> bool {
        let is_readable = !form.has_errors();
        self.form(form);
        is_readable
    }

    /// Shows an error at the top of the page, and sets the HTTP status.
    pub(crate) fn refusal(&mut self, refusal: &Refusal) {
        let words = &self.req.words;
        self.status = refusal.status;
        self.blocks.0.insert(
            0,
            Block::alert(words, refusal.sentence(words), &refusal.detail),
        );
    }

    /// Handles the result of an action. Success replaces this page, and an error is shown on it.
    pub(crate) fn attempt(&mut self, reply: Reply) {
        match reply {
            Ok(answer) => self.replacement = Some(answer),
            Err(refusal) => self.refusal(&refusal),
        }
    }

    /// Returns the blocks that `write` adds, for a screen to embed in an element of the class `blocks`.
    pub(crate) fn capture(&mut self, write: impl FnOnce(&mut Self)) -> Blocks<'v> {
        let outer = self.begin_capture();
        write(self);
        self.end_capture(outer)
    }

    /// The first half of [`Self::capture`], for asynchronous code. Pass the result to [`Self::end_capture`].
    pub(crate) fn begin_capture(&mut self) -> Blocks<'v> {
        std::mem::take(&mut self.blocks)
    }

    pub(crate) fn end_capture(&mut self, outer: Blocks<'v>) -> Blocks<'v> {
        std::mem::replace(&mut self.blocks, outer)
    }

    pub(crate) fn fold(&mut self, key: &str, write: impl FnOnce(&mut Self)) {
        let inner = self.capture(write);
        self.add(Block::Fold(say!(self.req.words, key), inner));
    }

    pub(crate) fn cards<T>(
        &mut self,
        items: impl IntoIterator<Item = T>,
        mut write: impl FnMut(&mut Self, T),
    ) {
        let cards: Vec<_> = items
            .into_iter()
            .map(|item| self.capture(|page| write(page, item)))
            .collect();
        self.add_non_empty(cards, Block::Cards);
    }

    /// Adds blocks as a [live region](Self::live_region).
    pub(crate) fn live(&mut self, every: Option<u32>, write: impl FnOnce(&mut Self)) {
        let inner = self.capture(write);
        let live = self.live_region(every, &inner);
        self.add(Block::Live(live));
    }

    /// Wraps content in a live region that is polled `every` so many seconds, if given. The browser replaces it only when
    /// it has changed, because a screen reader announces each replacement.
    pub(crate) fn live_region(&mut self, every: Option<u32>, content: &impl Template) -> Live {
        let (html, mut hasher) = (content.to_string(), DefaultHasher::new());
        html.hash(&mut hasher);
        let shown = format!("{:x}", hasher.finish());
        if self.req.query_param("shown") == shown {
            self.replacement = Some(Answer::Unchanged);
        }
        self.is_live |= every.is_some();
        Live {
            polling: every.map(|every| (self.url_with(&[("shown", &shown)]), every)),
            state: None,
            html,
        }
    }

    /// Returns this page's URL with some query parameters added or replaced.
    pub(crate) fn url_with(&self, more: &[(&str, &str)]) -> String {
        let query = self
            .req
            .query
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()));
        let kept = query.filter(|(name, _)| more.iter().all(|(other, _)| other != name));
        paths::with(
            self.req.uri.path(),
            &kept.chain(more.iter().copied()).collect::<Vec<_>>(),
        )
    }
}
