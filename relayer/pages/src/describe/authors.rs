//! The names of those who take part in a group's discussion.

use folkmoot_journal::Group;
use folkmoot_services::discussion::{Author, PartnerAuthors, Post};

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Avatar, Text};

pub(crate) struct Names<'a> {
    req: &'a RequestContext,
    pub(crate) group: &'a Group,
    pub(crate) partners: PartnerAuthors,
}

impl<'a> Names<'a> {
    pub(crate) const fn new(
        req: &'a RequestContext,
        group: &'a Group,
        partners: PartnerAuthors,
    ) -> Self {
        Self {
            req,
            group,
            partners,
        }
    }

    /// Loads the names of these posts' authors.
    pub(crate) async fn of(
        req: &'a RequestContext,
        group: &'a Group,
        posts: &[&Post],
    ) -> Result<Self, Refusal> {
        let partners = PartnerAuthors::of(req.services(), posts).await?;
        Ok(Self::new(req, group, partners))
    }

    pub(crate) fn short(&self, author: &Author) -> String {
        self.partners
            .short_name(&self.req.words, self.group, author)
    }

    /// Adds the group of a partner's member to their name.
    pub(crate) fn full(&self, author: &Author) -> String {
        self.partners.full_name(&self.req.words, self.group, author)
    }

    pub(crate) fn avatar(&self, author: &Author) -> Avatar {
        Avatar::person(&self.short(author))
    }

    pub(crate) fn exported(&self, author: &Author) -> Text {
        if author.is_direct() {
            self.req.seat_link(self.group, author.seat)
        } else {
            self.full(author).into()
        }
    }
}

/// Returns the title of a thread, a draft or a sharing round for display. It is empty if its author has deleted it.
pub(crate) fn shown_title(req: &RequestContext, title: &str) -> String {
    if title.is_empty() {
        req.t("deleted")
    } else {
        req.words.foreign(title)
    }
}
