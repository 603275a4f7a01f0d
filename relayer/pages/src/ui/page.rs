//! A page under construction: its screen, the notices above it, and its exports.

use std::hash::{DefaultHasher, Hash, Hasher};

use askama::Template;
use axum::http::StatusCode;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::form::Form;
use super::notice::{Alert, Notice};
use super::suspension;
use super::text::{Buttons, Text};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext, Values};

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

pub(crate) struct Page<'v> {
    pub(crate) req: &'v RequestContext,
    pub(crate) title: String,
    /// A sentence under the title, for a page that has notices but no screen.
    pub(crate) lead: Option<String>,
    /// The group whose navigation is shown.
    pub(super) group: Option<&'v Group>,
    /// The heading of a section of the site, for pages outside a group.
    pub(crate) heading: Option<Text>,
    /// Whether the header and tabs of the group or section are shown.
    pub(crate) shows_section: bool,
    /// The number of things that need the visitor, if the page knows it. Otherwise the frame counts those on the chain.
    pub(crate) waiting: Option<usize>,
    /// Where signing in leads, if not to this page's own URL.
    pub(crate) return_to: Option<String>,
    pub(super) notices: Vec<Notice<'v>>,
    field_errors: Vec<String>,
    /// The HTML of the page's screen.
    pub(super) screen: Option<String>,
    pub(super) exports: Vec<Export>,
    pub(super) is_live: bool,
    /// Whether the page would ask the visitor to sign in, if it knew that they haven't.
    pub(super) needs_session: bool,
    /// Whether the page needs permission to run WebAssembly.
    pub(crate) runs_booth: bool,
    /// Whether tables show all their rows instead of being paginated.
    pub(crate) shows_all_rows: bool,
    /// Whether the screen has its own fold for verifying, so that the footer needs none.
    pub(crate) has_verify_fold: bool,
    pub(crate) status: StatusCode,
    /// A response to send instead of the page, such as a redirect or an export.
    pub(super) replacement: Option<Answer>,
}

impl<'v> Page<'v> {
    pub(crate) fn new(req: &'v RequestContext, title: String) -> Self {
        let group = req.group().ok();
        let mut page = Self {
            req,
            title,
            lead: None,
            group,
            heading: None,
            shows_section: true,
            waiting: None,
            return_to: None,
            notices: Vec::new(),
            field_errors: Vec::new(),
            screen: None,
            exports: Vec::new(),
            is_live: false,
            needs_session: false,
            runs_booth: false,
            shows_all_rows: false,
            has_verify_fold: false,
            status: StatusCode::OK,
            replacement: None,
        };
        if group.is_some_and(|group| req.model.unread.contains_key(group.address())) {
            page.warning(say!(req.words, "may-be-old"));
        }
        if let Some(group) = group {
            page.notices.extend(suspension::notices(req, group));
            // The tabs of a dropped group lead nowhere.
            page.shows_section = !req.site.registers.restrictions.is_dropped(group.address());
        }
        // Only the pages that lead to a proposal need to say why there can't be one yet.
        let deciding = group.filter(|_| {
            matches!(
                req.section(),
                "" | "proposals" | "propose" | "payments" | "invitations"
            )
        });
        if let Some(text) = deciding.and_then(|group| super::waiting_notice(req, group)) {
            page.warning(text);
        }
        page
    }

    /// Creates a page whose title is the message `page-{name}`.
    pub(crate) fn named(req: &'v RequestContext, name: &str) -> Self {
        Self::new(req, req.words.term("page", name))
    }

    /// Makes a screen the page's body. The screen has its own `h1`. Notices appear above it.
    pub(crate) fn screen(&mut self, screen: &impl Template) {
        match screen.render() {
            Ok(html) => {
                self.report_unsent(&html);
                self.screen = Some(html);
            }
            Err(error) => self.refusal(
                &Refusal::new(StatusCode::INTERNAL_SERVER_ERROR, "try-later").because(error),
            ),
        }
    }

    /// Says what became of a form that was posted before signing in. The screen may no longer offer that form, for
    /// example because voting has closed.
    fn report_unsent(&mut self, screen: &str) {
        let req = self.req;
        let Some(form) = req.unsent.get("form") else {
            return;
        };
        if screen.contains(&format!(r#"name="form" value="{form}""#)) {
            self.warning(req.t("unsent-restored"));
        } else if self.group.is_none_or(|group| req.belongs_to(group)) {
            self.warning(req.t("unsent-not-restored"));
            self.quote_fields(&req.unsent);
        }
    }

    /// Shows what the visitor typed into a form, for them to copy.
    pub(crate) fn quote_fields(&mut self, values: &Values) {
        for (name, typed) in values {
            if !typed.is_empty() && self.req.words.knows(&format!("field-{name}")) {
                self.notice(Notice::Unsent(Text::quote(typed)));
            }
        }
    }

    pub(crate) fn notice(&mut self, notice: Notice<'v>) {
        if self.req.is_session_unknown && matches!(notice, Notice::Prompt(..)) {
            self.needs_session = true;
        } else {
            self.notices.push(notice);
        }
    }

    pub(crate) fn warning(&mut self, text: String) {
        self.notice(Notice::Warning(text, Buttons::default()));
    }

    pub(crate) fn success(&mut self, text: String) {
        self.notice(Notice::Success(text));
    }

    /// Tells a member whose seat is frozen why some buttons are missing.
    pub(crate) fn warn_if_frozen(&mut self, group: &Group) {
        if self.req.is_frozen_in(group) {
            self.warning(say!(self.req.words, "own-seat-frozen"));
        }
    }

    /// Reports a form's errors at the top of the page. Call this for each form that a screen shows.
    pub(crate) fn check(&mut self, form: &Form<'_>) {
        if form.has_errors() {
            self.field_errors.extend(form.errors());
            self.refusal(&Refusal::new(StatusCode::UNPROCESSABLE_ENTITY, "form"));
        }
        self.is_live |= form.is_checked_live;
    }

    /// Shows an error at the top of the page, and sets the HTTP status.
    pub(crate) fn refusal(&mut self, refusal: &Refusal) {
        let words = &self.req.words;
        self.status = refusal.status;
        let alert = Alert::new(words, refusal.sentence(words), &refusal.detail);
        self.notices.insert(0, Notice::Alert(alert));
    }

    /// Returns the page's most specific errors as plain text.
    pub(super) fn error_text(&self) -> String {
        if !self.field_errors.is_empty() {
            return self.field_errors.join(" ");
        }
        let alerts = self.notices.iter().filter_map(|notice| match notice {
            Notice::Alert(alert) => Some(alert.plain_text()),
            _ => None,
        });
        alerts.collect::<Vec<_>>().join(" ")
    }

    /// Handles the result of an action. Success replaces this page, and an error is shown on it.
    pub(crate) fn attempt(&mut self, reply: Reply) {
        match reply {
            Ok(answer) => self.replacement = Some(answer),
            Err(refusal) => self.refusal(&refusal),
        }
    }

    /// Whether another response will be sent, so that the rest of the page needn't be built.
    pub(crate) const fn is_replaced(&self) -> bool {
        self.replacement.is_some()
    }

    /// Like [`Self::attempt`], for a service's result that was mapped to the path of the next page.
    pub(crate) fn redirect_after(
        &mut self,
        next: Result<impl Into<String>, folkmoot_services::Error>,
    ) {
        self.attempt(next.map(Answer::redirect).map_err(Refusal::from));
    }

    /// Returns the result of a service's permission check. If it failed and the form was posted anyway, shows why.
    pub(crate) fn permitted<T>(
        &mut self,
        form: &Form<'_>,
        check: Result<T, folkmoot_services::Error>,
    ) -> Option<T> {
        if let Err(error) = &check
            && form.is_sent()
        {
            self.refusal(&error.clone().into());
        }
        check.ok()
    }

    /// Wraps content in a live region that is polled `every` so many seconds, if given. The browser replaces it only when
    /// it has changed, because a screen reader announces each replacement.
    pub(crate) fn live_region(&mut self, every: Option<u32>, content: &impl Template) -> Live {
        self.live_region_with(every, content, "")
    }

    /// Like [`Self::live_region`], for a page whose answer to a poll also has `more`, outside the region.
    pub(crate) fn live_region_with(
        &mut self,
        every: Option<u32>,
        content: &impl Template,
        more: &str,
    ) -> Live {
        let (html, mut hasher) = (content.to_string(), DefaultHasher::new());
        (&html, every, more).hash(&mut hasher);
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
