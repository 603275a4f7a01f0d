//! The context of a commons page, which holds the caller and the command of a submitted form.

use folkmoot_api::msg::ProposalSpec;
use folkmoot_commons::wire::{Personal, Request, Reservation};
use folkmoot_commons::{Aggregate, Caller, Kind, Uuid};
use folkmoot_hub::{Filter, Hub};
pub(super) use folkmoot_services::paths::commons as path;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Form, Page};

/// The most aggregates that a page reads for one list.
pub(super) const MAX_LISTED: usize = 1_000;

pub(super) struct PageContext<'v> {
    pub req: &'v RequestContext,
    pub hub: &'v Hub,
    pub caller: Caller,
    pub page: Page<'v>,
    pub command: Option<FormCommand>,
}

/// The command that a submitted form asks for.
pub(super) enum FormCommand {
    Record(Box<Request>),
    Reserve(Uuid, Reservation),
    Enrol(Personal),
    Erase(Uuid),
    PayWithinLimit(Uuid),
    /// Open a proposal in the group with this address.
    Propose(String, ProposalSpec),
}

impl FormCommand {
    pub fn record(request: impl Into<Request>) -> Self {
        Self::Record(Box::new(request.into()))
    }
}

impl<'v> PageContext<'v> {
    /// Starts a page whose title is the message `page-{name}`.
    pub fn section(&mut self, name: &str) {
        self.begin(self.req.words.term("page", name));
    }

    pub fn begin(&mut self, title: String) {
        let req = self.req;
        self.page = Page::new(req, title);
        if self.caller.is_among(true, &[]) {
            let own = self
                .caller
                .cooperative()
                .map(|id| req.aggregate_link(id).text);
            let own = own.map(|name| say!(req.words, "share-acting-for", name = name));
            self.page.heading = Some(req.say("page-commons").noted(own.unwrap_or_default()));
        }
        if !req.query_param("recorded").is_empty() && req.posted.is_empty() {
            self.page.success(req.t("commons-recorded"));
        }
    }

    /// Builds a form, and saves its command if it was submitted without errors.
    pub fn form(
        &mut self,
        name: &'static str,
        fields: impl FnOnce(&mut Form<'v>) -> Option<FormCommand>,
    ) -> Form<'v> {
        let mut form = Form::new(self.req, name).with_idempotency_key();
        let command = fields(&mut form);
        self.command = form.submitted(command).or(self.command.take());
        form
    }

    /// Returns the matching aggregates that the caller may read, newest first. A page gets at most [`MAX_LISTED`] and says
    /// so, and an export gets them all.
    pub fn newest(&mut self, filter: Filter) -> Vec<Aggregate> {
        let is_export = !self.req.query_param("table").is_empty();
        let is_people = matches!(filter, Filter::Kind(Kind::Cooperative | Kind::Member, _));
        let limit = if is_export || is_people {
            usize::MAX - 1
        } else {
            MAX_LISTED
        };
        let mut found = self
            .hub
            .newest(&self.caller, filter, limit + 1)
            .unwrap_or_else(|refusal| {
                self.page.refusal(&refusal.into());
                Vec::new()
            });
        if found.len() > limit {
            found.truncate(limit);
            self.page
                .warning(say!(self.req.words, "commons-only-newest", count = limit));
        }
        found
    }
}

pub(super) fn require_hub(req: &RequestContext) -> Result<&Hub, Refusal> {
    req.site
        .commons()
        .ok_or_else(|| Refusal::missing("no-such-path"))
}
