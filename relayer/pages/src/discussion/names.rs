//! The names of those who take part in a group's discussion.

use folkmoot_journal::Group;
use folkmoot_services::discussion::{Author, PartnerAuthors};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Avatar, Text};

pub(super) struct Names<'a> {
    req: &'a RequestContext,
    pub(super) group: &'a Group,
    pub(super) partners: PartnerAuthors,
}

impl<'a> Names<'a> {
    pub(super) async fn load(req: &'a RequestContext, group: &'a Group) -> Result<Self, Refusal> {
        let partners = PartnerAuthors::load(req.services(), group).await?;
        Ok(Self {
            req,
            group,
            partners,
        })
    }

    pub(super) fn short(&self, author: &Author) -> String {
        match self.partners.get(author) {
            Some(member) => self.req.words.foreign(&member.name),
            None if author.is_direct() => self.req.member_name(self.group, author.seat),
            None => self.req.t("author-former"),
        }
    }

    /// Adds the group of a partner's member to their name.
    pub(super) fn full(&self, author: &Author) -> String {
        let name = self.short(author);
        match self.partners.get(author) {
            Some(member) => say!(
                self.req.words,
                "author-of-group",
                name = name,
                group = member.group.as_str()
            ),
            None => name,
        }
    }

    pub(super) fn avatar(&self, author: &Author) -> Avatar {
        Avatar::person(&self.short(author))
    }

    pub(super) fn exported(&self, author: &Author) -> Text {
        match author.is_direct() {
            true => self.req.seat_link(self.group, author.seat),
            false => self.full(author).into(),
        }
    }
}
